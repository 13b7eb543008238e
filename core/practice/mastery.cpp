// SPDX-License-Identifier: GPL-3.0-or-later
#include "practice/mastery.h"

#include <algorithm>
#include <bitset>
#include <cmath>
#include <set>
#include <utility>

namespace lockstep::practice {

namespace {

constexpr double priorKnowledge = 0.2;
constexpr double learningRate = 0.1;
constexpr double slipChance = 0.1;
// Partial knowledge beats a blind guess, even on a table with many blanks.
constexpr double minGuessChance = 0.2;
constexpr double maxGuessChance = 0.6;
// Without a limit, a long streak would hide the mistakes that follow it.
constexpr double maxKnowledge = 0.99;
constexpr double masteryThreshold = 0.95;
constexpr double reviewThreshold = 0.8;
// In days. The first review comes after about 3, and the second after 6.
constexpr double minHalfLife = 7;
constexpr double maxHalfLife = 448;

constexpr std::size_t recentProblems = 8;
constexpr double goodShare = 0.8;

// The odds that a student has stopped guessing, at the start or at some later
// answer. Each answer multiplies them by its likelihood ratio, which averages 1
// for a guesser. After 50 guesses their mean is therefore 0.5 + 50 * 0.01 = 1,
// and by Doob's inequality, the chance that they ever reach 100 is at most 1%.
class LuckTest {
public:
    void add(const Evidence& answer) {
        const double guess = std::clamp(answer.guessPercent / 100.0,
                                        minBlindGuess, maxGuessChance);
        odds_ += oddsPerAnswer;
        odds_ *= answer.isCorrect ? (1 - slipChance) / guess
                                  : slipChance / (1 - guess);
        odds_ = std::min(odds_, threshold);
    }
    bool rulesOutLuck() const { return odds_ >= threshold; }

private:
    static constexpr double initialOdds = 0.5;
    static constexpr double oddsPerAnswer = 0.01;
    static constexpr double threshold = 100;
    static constexpr double minBlindGuess = 0.125;

    double odds_ = initialOdds;
};

class KnowledgeTracer {
public:
    KnowledgeTracer(std::vector<SourceRecord> sources,
                    std::vector<RuleRecord> rules) {
        result_.rules = std::move(rules);
        result_.sources = std::move(sources);
        for (const SourceRecord& source : result_.sources)
            hasGenerator_ = hasGenerator_ || source.isGenerator;
    }

    void add(const Evidence& answer) {
        if (answer.origin == Evidence::Origin::otherSkill) {
            addFindings(result_.rules, answer.findings, false, position_ + 1);
            isMastered_ = isMastered_ && !holdsWrongRule();
            return;
        }
        const bool isNew = seen_.insert(answer.fingerprint).second &&
                           !repeatsFixedQuestion(answer);
        if (position_++ == 0) lastDay_ = spacedDay_ = answer.day;
        updateSources(answer);
        // Remembering an answer proves nothing, so it only postpones a review.
        if (!answer.isCorrect || (isNew && isInformative(answer))) {
            updateKnowledge(answer);
            luck_.add(answer);
        }
        if (isNew || !answer.isCorrect)
            addFindings(result_.rules, answer.findings, answer.isCorrect,
                        position_);
        lastPattern_ = answer.findings.pattern;
        updateHalfLife(answer);
        if (isNew) countAnswer(answer.isCorrect);
        if (!answer.isCorrect) {
            isMastered_ = false;
            streak_ = 0;
        } else if (isNew) {
            ++result_.correct;
            ++streak_;
            if (answer.origin == Evidence::Origin::exam)
                result_.hasPassedExam = true;
            isMastered_ =
                isMastered_ || meetsMastery(answer.isFromEarlierRelease);
        }
    }

    Mastery finish(lesson::Day today) {
        if (position_ == 0 && !holdsWrongRule()) return result_;
        result_.probability = knowledgeOn(today);
        result_.hasOpenMistake = hasMiss();
        result_.state = stateOn(today);
        while (knowledgeOn(today + result_.daysUntilReview) >=
                   reviewThreshold &&
               result_.daysUntilReview < maxHalfLife)
            ++result_.daysUntilReview;
        return result_;
    }

    // Adds correct answers, and returns how many it took.
    int answerUntilMastered(lesson::Day today) {
        const auto isMoreUrgent = [](const SourceRecord& a,
                                     const SourceRecord& b) {
            return std::pair(-a.misses, a.lastAsked) <
                   std::pair(-b.misses, b.lastAsked);
        };
        Findings testsAll;
        for (const RuleRecord& rule : result_.rules)
            testsAll.tested.push_back(rule.id);
        int count = 0;
        for (; hasGenerator_ && !isMastered_; ++count) {
            seen_.clear();
            const auto next = std::min_element(
                result_.sources.begin(), result_.sources.end(), isMoreUrgent);
            add({today,
                 Evidence::Origin::practice,
                 next->id,
                 0,
                 0,
                 true,
                 {},
                 testsAll});
        }
        return count;
    }

private:
    void countAnswer(bool isCorrect) {
        recent_[result_.answered++ % recentProblems] = isCorrect;
        result_.recentAnswered = std::min(result_.answered, recentProblems);
        result_.recentCorrect = recent_.count();
    }

    // False if the previous answer or a suspected rule would be correct too.
    bool isInformative(const Evidence& answer) const {
        const Findings& findings = answer.findings;
        if (findings.pattern != 0 && findings.pattern == lastPattern_)
            return false;
        return std::ranges::none_of(result_.rules, [&](const RuleRecord& rule) {
            return rule.isSuspected() &&
                   std::ranges::count(findings.tested, rule.id) == 0;
        });
    }

    // Rewording a lesson's question does not make it new.
    bool repeatsFixedQuestion(const Evidence& answer) const {
        return std::any_of(result_.sources.begin(), result_.sources.end(),
                           [&](const SourceRecord& one) {
                               return !one.isGenerator && one.lastAsked > 0 &&
                                      one.id == answer.source;
                           });
    }

    double knowledgeOn(lesson::Day day) const {
        if (knowledge_ <= priorKnowledge || day <= lastDay_) return knowledge_;
        const double retained = std::exp2((lastDay_ - day) / halfLife_);
        return priorKnowledge + (knowledge_ - priorKnowledge) * retained;
    }

    void updateKnowledge(const Evidence& answer) {
        const double guess = std::clamp(answer.guessPercent / 100.0,
                                        minGuessChance, maxGuessChance);
        const double before = knowledgeOn(answer.day);
        const double known =
            before * (answer.isCorrect ? 1 - slipChance : slipChance);
        const double unknown =
            (1 - before) * (answer.isCorrect ? guess : 1 - guess);
        const double after = known / (known + unknown);
        knowledge_ = std::min(after + (1 - after) * learningRate, maxKnowledge);
    }

    bool isSpaced(lesson::Day day) const {
        return day - spacedDay_ >= halfLife_ / 5;
    }

    void updateHalfLife(const Evidence& answer) {
        lastDay_ = std::max(lastDay_, answer.day);
        if (answer.isCorrect && !isSpaced(answer.day)) return;
        spacedDay_ = lastDay_;
        halfLife_ = std::clamp(halfLife_ * (answer.isCorrect ? 3 : 1.0 / 3),
                               minHalfLife, maxHalfLife);
    }

    // Any generated problem makes up for a mistake in a lesson.
    void updateSources(const Evidence& answer) {
        for (SourceRecord& source : result_.sources) {
            if (source.id != answer.source) continue;
            source.lastAsked = position_;
            source.misses = answer.isCorrect ? 0 : source.misses + 1;
            if (answer.isCorrect) otherMisses_.clear();
            return;
        }
        otherMisses_.erase(answer.source);
        if (!answer.isCorrect && hasGenerator_)
            otherMisses_.insert(answer.source);
    }

    bool holdsWrongRule() const {
        return std::ranges::any_of(result_.rules, &RuleRecord::isHeld);
    }

    bool hasMiss() const {
        return !otherMisses_.empty() ||
               std::any_of(result_.sources.begin(), result_.sources.end(),
                           [](const auto& one) { return one.misses > 0; });
    }

    bool meetsMastery(bool isLax) const {
        for (const SourceRecord& source : result_.sources)
            if (source.isGenerator && source.lastAsked == 0 &&
                !(isLax && source.isAdded))
                return false;
        const bool isConfirmed =
            luck_.rulesOutLuck() && result_.hasGoodRecord() &&
            std::ranges::all_of(result_.rules, &RuleRecord::isRuledOut);
        if (!isConfirmed && !isLax) return false;
        return knowledge_ >= masteryThreshold && streak_ >= 2 &&
               result_.correct >= 3 && !hasMiss();
    }

    bool needsWork() const {
        if (isMastered_) return false;
        if (holdsWrongRule() || result_.repeatsMistake()) return true;
        if (result_.hasGoodRecord()) return false;
        const std::size_t mistakes =
            result_.recentAnswered - result_.recentCorrect;
        return hasMiss() || (hasGenerator_ && mistakes > 1 &&
                             mistakes > result_.recentCorrect);
    }

    SkillState stateOn(lesson::Day today) const {
        if (needsWork()) return SkillState::needsWork;
        if (isMastered_ && result_.probability >= reviewThreshold)
            return SkillState::mastered;
        // Without new problems, repeating the old ones is the only review.
        const bool repeats = !hasGenerator_ && !result_.sources.empty() &&
                             result_.correct < result_.answered &&
                             isSpaced(today);
        return isMastered_ || repeats ? SkillState::due : SkillState::learning;
    }

    Mastery result_;
    std::set<std::uint32_t> seen_;
    std::set<std::string> otherMisses_;  // of sources that cannot be asked
    LuckTest luck_;
    std::bitset<recentProblems> recent_;
    std::uint32_t lastPattern_ = 0;
    std::size_t position_ = 0;
    double knowledge_ = priorKnowledge;  // on lastDay_
    double halfLife_ = minHalfLife;
    lesson::Day lastDay_ = 0;
    lesson::Day spacedDay_ = 0;  // when the half-life last changed
    int streak_ = 0;
    bool hasGenerator_ = false;
    bool isMastered_ = false;
};

}  // namespace

bool Mastery::hasGoodRecord() const {
    return static_cast<double>(recentCorrect) >=
           goodShare * static_cast<double>(recentAnswered);
}

bool Mastery::repeatsMistake() const {
    return std::ranges::any_of(
        sources, [](const SourceRecord& one) { return one.misses > 1; });
}

Mastery estimateMastery(const std::vector<Evidence>& history,
                        std::vector<SourceRecord> sources, lesson::Day today,
                        std::vector<RuleRecord> rules) {
    KnowledgeTracer tracer(std::move(sources), std::move(rules));
    for (const Evidence& answer : history)
        tracer.add(answer);
    Mastery mastery = tracer.finish(today);
    mastery.answersNeeded = tracer.answerUntilMastered(today);
    return mastery;
}

}  // namespace lockstep::practice

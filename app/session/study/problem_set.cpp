// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/study/problem_set.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/message.h"
#include "base/text.h"

namespace lockstep::session {

namespace {

// From 0 for the source that was asked last, to 1 for one that never was.
double stalenessOf(const SkillProgress& skill, std::size_t source) {
    const std::size_t last = skill.mastery.sources[source].lastAsked;
    if (last == 0) return 1;
    return std::min(0.6, static_cast<double>(skill.history.size() - last) / 10);
}

// Mistakes come first, then reviews, then whatever is not mastered yet.
double urgencyOf(const SkillProgress& skill, std::size_t source) {
    using practice::SkillState;
    const SkillState state = skill.mastery.state;
    if (skill.mastery.sources[source].misses > 0) return 120;
    double urgency = 50;
    if (state == SkillState::needsWork) urgency = 80;
    if (state == SkillState::due) urgency = 70;
    if (state == SkillState::mastered || (skill.isReady(source) && !skill.needsPractice() &&
                                          skill.mastery.sources[source].lastAsked > 0))
        urgency = 20 * (1 - skill.mastery.probability);
    return urgency + 15 * stalenessOf(skill, source);
}

// Mixes the skills, and puts other problems between a mistake and its retry.
double repetitionPenalty(const SetEntry& candidate, const std::vector<SetEntry>& asked) {
    double penalty = 0;
    for (std::size_t at = 0; at < asked.size(); ++at) {
        if (asked[at].skill != candidate.skill) continue;
        const std::size_t distance = asked.size() - at;
        penalty += distance == 1 ? 90 : distance == 2 ? 30 : 6;
        if (asked[at].source == candidate.source) penalty += distance == 1 ? 120 : 20;
    }
    return penalty;
}

// A role goes through all its rules, with one retry of each, so that a struggling student sees
// them.
double roleBonus(const practice::SourceRecord& rule, const std::vector<SetEntry>& asked) {
    const bool isRetry = rule.misses == 1 && (asked.empty() || asked.back().source != rule.id);
    return isRetry || rule.lastAsked == 0 ? 500 : 0;
}

double randomFraction(Random& random) { return static_cast<double>(random.below(1000)) / 1000; }

std::vector<SetEntry> highestFirst(const std::multimap<double, SetEntry>& scored) {
    std::vector<SetEntry> entries;
    for (auto entry = scored.rbegin(); entry != scored.rend(); ++entry)
        entries.push_back(entry->second);
    return entries;
}

// A quick exam takes each course's first skills, starting with those that are not yet demonstrated.
std::vector<const SkillProgress*> examinedSkills(const std::vector<SkillProgress>& skills,
                                                 const ExamOptions& options) {
    constexpr std::size_t quickLength = 10;
    std::map<std::string, std::size_t> countByCourse;
    std::multimap<std::size_t, const SkillProgress*> byRank;
    for (const bool isPlaced : {false, true}) {
        for (const SkillProgress& skill : skills)
            if (skill.hasGenerator() && skill.isPlaced() == isPlaced)
                byRank.emplace(countByCourse[skill.course]++, &skill);
    }
    std::vector<const SkillProgress*> chosen;
    for (const auto& [rank, skill] : byRank) {
        if (options.length == ExamLength::quick && rank > 0 && chosen.size() >= quickLength) break;
        chosen.push_back(skill);
    }
    return chosen;
}

}  // namespace

bool ProblemSet::hasWork() const {
    return std::any_of(entries.begin(), entries.end(),
                       [](const SetEntry& entry) { return entry.hasWork(); });
}

bool ProblemSet::covers(const std::string& key) const {
    return key.empty() || std::count(courses.begin(), courses.end(), key) > 0;
}

std::size_t ProblemSet::countSubmitted() const {
    return static_cast<std::size_t>(std::count_if(
        entries.begin(), entries.end(), [](const SetEntry& entry) { return entry.isSubmitted; }));
}

std::size_t ProblemSet::plannedCount() const {
    if (isExam || !isFinished) return std::max(length, entries.size());
    return entries.size() - (entries.empty() || entries.back().isSubmitted ? 0 : 1);
}

StudyAction ProblemSet::action() const {
    using Kind = StudyAction::Kind;
    const Kind kind = isExam ? Kind::openExam : isRole ? Kind::role : Kind::practice;
    return {kind, isExam && courses.size() == 1 ? courses.front() : course, target, {}, {}, id};
}

void ProblemSet::moveTo(std::size_t index) {
    if (std::exchange(current, index) != index) ++moves;
}

int creditPercentOf(const practice::Problem& problem, const std::string& answer) {
    return static_cast<int>(100 * problem.creditFor(answer));
}

ProblemSet planExam(const std::vector<SkillProgress>& skills, const ExamOptions& options,
                    Random& random) {
    std::multimap<double, SetEntry> shuffled;
    for (const SkillProgress* examined : examinedSkills(skills, options)) {
        const SkillProgress& skill = *examined;
        // A variable question usually covers more of a skill than a single rule does.
        std::multimap<double, SetEntry> scored;
        for (std::size_t at = 0; at < skill.sources.size(); ++at) {
            const practice::Source& source = skill.sources[at];
            scored.emplace(
                stalenessOf(skill, at) + randomFraction(random) - (source.role ? 0.5 : 0),
                SetEntry{skill.skill.id, source.id});
        }
        const std::vector<SetEntry> best = highestFirst(scored);
        shuffled.emplace(1 + randomFraction(random), best.front());
        if (options.length == ExamLength::thorough)
            shuffled.emplace(randomFraction(random), best[1 % best.size()]);
    }
    ProblemSet exam{.courses = options.courses, .entries = highestFirst(shuffled), .isExam = true};
    if (options.isTimed)
        exam.secondsLeft = static_cast<double>(exam.entries.size() * examMinutesPerProblem * 60);
    return exam;
}

std::string describeExam(SkillBook& book, const ExamOptions& options) {
    Random random;
    const std::size_t count =
        planExam(book.skillsOfAll(options.courses), options, random).entries.size();
    if (count == 0) return {};
    return text::message(
        options.isTimed ? "{problems} in {minutes} minutes"
                        : "{problems} · about {minutes} minutes",
        {{"problems", text::count(count, "problem")}, {"minutes", count * examMinutesPerProblem}});
}

std::vector<SetEntry> rankSources(const std::vector<SkillProgress>& skills,
                                  const StudyAction& scope, const std::vector<SetEntry>& asked,
                                  Random& random) {
    const exercises::Role* role =
        scope.kind == StudyAction::Kind::role ? findRole(scope.target) : nullptr;
    const auto isFromLesson = [](const practice::Evidence& answer) {
        return answer.origin == practice::Evidence::Origin::lesson;
    };
    const bool followsLessons =
        scope.target.empty() &&
        std::any_of(skills.begin(), skills.end(), [&](const SkillProgress& skill) {
            return std::any_of(skill.history.begin(), skill.history.end(), isFromLesson);
        });
    std::multimap<double, SetEntry> scored;
    for (const SkillProgress& skill : skills) {
        if (!role && !scope.target.empty() && skill.skill.id != scope.target) continue;
        for (std::size_t at = 0; at < skill.sources.size(); ++at) {
            const practice::Source& source = skill.sources[at];
            const SetEntry entry{skill.skill.id, source.id};
            const auto isSame = [&](const SetEntry& other) { return other.source == source.id; };
            if (role && source.role != role) continue;
            if (source.fixed && std::any_of(asked.begin(), asked.end(), isSame)) continue;
            double score =
                urgencyOf(skill, at) - repetitionPenalty(entry, asked) + 2 * randomFraction(random);
            // A mix stays within the lessons that the student has taken, if there are any.
            if (!skill.isReady(at)) score -= followsLessons ? 1000 : 5;
            if (role) score += roleBonus(skill.mastery.sources[at], asked);
            scored.emplace(score, entry);
        }
    }
    return highestFirst(scored);
}

const SkillProgress* findSkill(const std::vector<SkillProgress>& skills, const SetEntry& entry) {
    for (const SkillProgress& skill : skills)
        if (skill.skill.id == entry.skill) return &skill;
    return nullptr;
}

const practice::Source* findSource(const std::vector<SkillProgress>& skills,
                                   const SetEntry& entry) {
    const SkillProgress* skill = findSkill(skills, entry);
    if (!skill) return nullptr;
    for (const practice::Source& source : skill->sources)
        if (source.id == entry.source) return &source;
    return nullptr;
}

std::string skillTextOf(const std::vector<SkillProgress>& skills, const SetEntry& entry) {
    if (const SkillProgress* skill = findSkill(skills, entry)) return skill->skill.text;
    return entry.skillText.empty() ? entry.skill : entry.skillText;
}

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/study/problem_set.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "io/record_file.h"

namespace lockstep::session {

namespace {

constexpr const char* examFileName = "exam.txt";
constexpr std::size_t examMinutesPerProblem = 2;

std::uint32_t examNumber(const std::string& field, std::uint32_t limit = UINT32_MAX) {
    return static_cast<std::uint32_t>(
        std::min<unsigned long long>(std::strtoull(field.c_str(), nullptr, 10), limit));
}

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

ProblemSet loadExam(const LessonShelf& shelf) {
    ProblemSet exam{.isExam = true};
    for (const io::Record& line :
         io::decodeRecords(shelf.files().read(shelf.progressFolder() / examFileName, examFormat))) {
        if (line.size() >= 4 && line[0] == "exam") {
            exam.isFinished = line[1] == "finished";
            exam.current = examNumber(line[2]);
            if (line[3] != "untimed") exam.secondsLeft = examNumber(line[3], INT32_MAX);
            exam.courses.assign(line.begin() + 4, line.end());
        } else if (line.size() >= 12 && line[0] == "problem") {
            exam.entries.push_back({line[1], line[2], examNumber(line[3]), examNumber(line[4]),
                                    static_cast<int>(examNumber(line[5], 100)),
                                    static_cast<int>(examNumber(line[6], 100)), line[7], line[8],
                                    line[9], line[10], examNumber(line[11])});
        }
    }
    return exam;
}

void saveExam(SkillBook& book, const ProblemSet& exam) {
    using std::to_string;
    io::Record header{
        "exam", exam.isFinished ? "finished" : "open", to_string(exam.current),
        exam.secondsLeft ? to_string(static_cast<int>(*exam.secondsLeft)) : "untimed"};
    header.insert(header.end(), exam.courses.begin(), exam.courses.end());
    std::vector<io::Record> lines{header};
    for (const SetEntry& entry : exam.entries) {
        lines.push_back({"problem", entry.skill, entry.source, to_string(entry.seed),
                         to_string(entry.fingerprint), to_string(entry.guessPercent),
                         to_string(entry.creditPercent), entry.answer, entry.question,
                         entry.verdict, entry.blamed, to_string(entry.emptyBlanks)});
    }
    book.saveFile(examFileName, io::encodeRecords(lines));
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

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
#include "grading/class_summary.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "base/message.h"
#include "base/text.h"
#include "lesson/misconceptions.h"
#include "lesson/results.h"

namespace lockstep::grading {

namespace {

constexpr std::size_t summaryListLength = 5;

// The students who hold each misconception, by its id.
using Believers = std::map<std::string, std::set<const GradebookEntry*>>;

struct QuestionTally {
    const GradedLesson* graded = nullptr;
    lesson::PieceKey place;
    std::size_t attempted = 0;
    std::size_t missed = 0;
    std::size_t revealed = 0;
    std::map<std::string, std::size_t> wrongAnswers = {};  // by their text

    const lesson::Ask& ask() const {
        return *lesson::askAt(graded->lesson.pages[place.first], place.second);
    }
};

// Whole sheets rarely match, so they are grouped by their first mistake.
std::string firstMistakeIn(const exercises::Sheet& sheet,
                           const std::string& typed) {
    const exercises::Values values = decode(sheet, typed);
    const auto at = exercises::check(sheet, values).firstMistake;
    if (!at) return {};
    std::string value = normalize(sheet.items[*at], values[*at]);
    if (sheet.isMarking) value = value == "yes" ? "marked" : "not marked";
    return sheet.items[*at].label + ": " + (value.empty() ? "blank" : value);
}

std::string answerText(const lesson::Ask& ask, const lesson::AnswerKey& key,
                       const lesson::Answer& answer) {
    if (key.sheet) return firstMistakeIn(*key.sheet, answer.typed);
    if (!answer.typed.empty()) return answer.typed.substr(0, maxNameLength);
    std::vector<std::string> choices;
    for (const std::size_t choice : answer.picked) {
        if (choices.size() < ask.choices.size())
            choices.push_back(lesson::wordsOf(ask.choices[choice]));
    }
    return text::join(choices,
                      ask.kind == lesson::AskKind::order ? ", then " : "; ");
}

void addAttempt(const GradebookEntry& entry, const lesson::Attempts& history,
                QuestionTally& tally, Believers& believers) {
    if (history.isEmpty()) return;
    ++tally.attempted;
    if (history.isRightFirstTry()) return;
    ++tally.missed;
    if (history.wasRevealed) {
        ++tally.revealed;
        return;
    }
    const lesson::Ask& ask = tally.ask();
    const lesson::Answer answer = lesson::answerFrom(ask, history.first.given);
    const lesson::AnswerKey& key = tally.graded->keys.at(tally.place);
    ++tally.wrongAnswers[answerText(ask, key, answer)];
    const lesson::Grade grade = lesson::grade(ask, key, answer);
    for (const lesson::Remark& remark : grade.remarks) {
        if (!remark.misconception.empty())
            believers[remark.misconception].insert(&entry);
    }
}

std::string describeScores(const std::vector<GradedLesson>& lessons,
                           const std::vector<GradebookEntry>& entries) {
    Score sum;
    std::vector<double> shares;
    for (const GradebookEntry& entry : entries) {
        const Score score = entry.total(lessons);
        sum += score;
        shares.push_back(score.fraction());
    }
    std::sort(shares.begin(), shares.end());
    const std::size_t count = shares.size();
    const double median = (shares[(count - 1) / 2] + shares[count / 2]) / 2;
    return text::message(
        "Graded {students} on {lessons} ({points}).\n"
        "First try: mean {mean}, median {median}, range {low} to {high}. "
        "After retries: mean {retries}.\n",
        {{"students", text::count(count, "student")},
         {"lessons", text::count(lessons.size(), "lesson")},
         {"points", text::count(sum.possible / count, "point")},
         {"mean", text::percent(sum.fraction(), 0)},
         {"median", text::percent(median, 0)},
         {"low", text::percent(shares.front(), 0)},
         {"high", text::percent(shares.back(), 0)},
         {"retries", text::percent(static_cast<double>(sum.afterRetries) /
                                       static_cast<double>(sum.possible),
                                   0)}});
}

std::string describeReleases(const std::vector<GradebookEntry>& entries) {
    std::map<std::string, std::set<const GradebookEntry*>> students;
    for (const GradebookEntry& entry : entries) {
        for (const lesson::Progress& work : entry.work())
            if (!work.release.empty()) students[work.release].insert(&entry);
    }
    std::string lines;
    for (const auto& [version, group] : students) {
        lines += text::message(
            "Work done in Lockstep {version} ({students}) is scored on that "
            "version's questions.\n",
            {{"version", version},
             {"students", text::count(group.size(), "student")}});
    }
    return lines;
}

std::string describeQuestion(const QuestionTally& tally) {
    std::string lines = text::message(
        "  {missed} of {attempted} missed: {question}\n"
        "    {lesson}, page {page}\n",
        {{"missed", tally.missed},
         {"attempted", tally.attempted},
         {"question", singleLine(lesson::plainText(tally.ask().text))},
         {"lesson", singleLine(tally.graded->lesson.meta.title)},
         {"page", tally.place.first + 1}});
    const auto common = std::max_element(
        tally.wrongAnswers.begin(), tally.wrongAnswers.end(),
        [](const auto& a, const auto& b) { return a.second < b.second; });
    if (common != tally.wrongAnswers.end()) {
        lines += text::message(
            "    Most common wrong answer ({students}): {answer}\n",
            {{"students", text::count(common->second, "student")},
             {"answer", singleLine(common->first)}});
    }
    if (tally.revealed > 0) {
        lines += text::message(
            "    {students} revealed the answer first\n",
            {{"students", text::count(tally.revealed, "student")}});
    }
    return lines;
}

std::string describeMisconceptions(const Believers& believers) {
    if (believers.empty()) return {};
    std::multimap<std::size_t, std::string, std::greater<>> ranked;
    for (const auto& [id, students] : believers)
        ranked.emplace(students.size(), id);
    std::map<std::string, std::string> beliefs;
    for (const lesson::Misconception& known : lesson::embeddedMisconceptions())
        beliefs[known.id] = known.belief + " (" + known.id + ')';
    std::string lines = "\nMost common misconceptions:\n";
    std::size_t listed = 0;
    for (const auto& [count, id] : ranked) {
        if (listed++ == summaryListLength) break;
        lines += "  " + text::count(count, "student") + ": " +
                 singleLine(beliefs.contains(id) ? beliefs[id] : id) + '\n';
    }
    return lines;
}

}  // namespace

std::string classSummary(const std::vector<GradedLesson>& lessons,
                         const std::vector<GradebookEntry>& entries) {
    if (entries.empty()) return {};
    std::vector<QuestionTally> tallies;
    Believers believers;
    for (std::size_t at = 0; at < lessons.size(); ++at) {
        for (const auto& [place, key] : lessons[at].keys) {
            QuestionTally tally{&lessons[at], place};
            for (const GradebookEntry& entry : entries) {
                addAttempt(entry, entry.work()[at].attemptsAt(place), tally,
                           believers);
            }
            if (tally.missed > 0) tallies.push_back(tally);
        }
    }
    std::stable_sort(
        tallies.begin(), tallies.end(),
        [](const auto& a, const auto& b) { return a.missed > b.missed; });
    std::string summary =
        describeScores(lessons, entries) + describeReleases(entries);
    if (!tallies.empty()) summary += "\nMost-missed questions:\n";
    for (std::size_t at = 0; at < tallies.size() && at < summaryListLength;
         ++at)
        summary += describeQuestion(tallies[at]);
    return summary + describeMisconceptions(believers);
}

}  // namespace lockstep::grading

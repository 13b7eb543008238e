// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/lesson_report.h"

#include <sstream>

#include "base/message.h"
#include "base/text.h"

namespace lockstep::session {

namespace {

using lesson::AnswerState;
using LineKind = ReportLine::Kind;

void addQuestionLines(const lesson::QuestionResult& result, std::vector<ReportLine>& lines) {
    const char* separator = result.ask->kind == lesson::AskKind::order ? ", then " : "; ";
    const char* sign = result.state == AnswerState::right   ? "✓ "
                       : result.state == AnswerState::wrong ? "✕ "
                                                            : "– ";
    lines.push_back({LineKind::question, sign + lesson::plainText(result.ask->text)});
    const std::string given = text::join(result.given, separator);
    lines.push_back({LineKind::item, given.empty() ? "Skipped" : given, "Answer"});
    // The report must not give away a question that is still to be answered.
    if (result.attempts.isEmpty()) return;
    if (result.attempts.wasRevealed) {
        lines.push_back({LineKind::item, "The answer was revealed first", "First try"});
    } else if (result.attempts.count > 1 || given.empty()) {
        lines.push_back({LineKind::item, text::join(result.firstGiven, separator), "First try"});
    }
    if (result.state != AnswerState::right)
        lines.push_back({LineKind::item, text::join(result.right, separator), "Correct answer"});
    const std::string explanation = lesson::plainText(result.explanation);
    if (!explanation.empty()) lines.push_back({LineKind::item, explanation, "Explanation"});
    if (!result.note.empty()) lines.push_back({LineKind::item, result.note, "Note"});
}

}  // namespace

std::string scoreOf(const lesson::Results& results) {
    std::string score =
        text::message("{correct} of {all} correct, {incorrect} incorrect, {skipped} skipped.",
                      {{"correct", results.count(AnswerState::right)},
                       {"all", results.questions.size()},
                       {"incorrect", results.count(AnswerState::wrong)},
                       {"skipped", results.count(AnswerState::skipped)}});
    if (results.goals.size() > 1) {
        score +=
            ' ' + text::message("{reached} of {all} goals reached.",
                                {{"reached", results.reached()}, {"all", results.goals.size()}});
    } else if (results.goals.size() == 1) {
        score += results.reached() == 1 ? " Goal reached." : " Goal not reached yet.";
    }
    return score;
}

std::string firstTryOf(const lesson::Results& results) {
    if (results.questions.empty()) return {};
    std::string score =
        text::message("First try: {correct} of {all} correct.",
                      {{"correct", results.rightFirstTry()}, {"all", results.questions.size()}});
    const std::size_t revealed = results.revealed();
    if (revealed == 1) score += " 1 answer was revealed first.";
    if (revealed > 1)
        score += text::message(" {count} answers were revealed first.", {{"count", revealed}});
    return score;
}

std::string seedsOf(const lesson::Results& results) {
    std::vector<std::string> seeds;
    for (const std::uint64_t seed : results.seeds)
        seeds.push_back(std::to_string(seed));
    return text::join(seeds, ", ");
}

std::vector<MissedTask> missedTasks(const lesson::Results& results) {
    std::vector<MissedTask> missed;
    for (const lesson::QuestionResult& result : results.questions) {
        if (result.state == AnswerState::right) continue;
        std::vector<std::string> lines{
            result.given.empty() ? "You skipped this question."
                                 : text::message("Your answer: {answer}",
                                                 {{"answer", text::join(result.given, ", ")}})};
        if (!result.note.empty())
            lines.push_back(text::message("Your note: {note}", {{"note", result.note}}));
        // A question that is still open keeps its answer for the second try.
        if (result.state == AnswerState::wrong)
            lines.push_back(lesson::plainText(result.explanation));
        missed.push_back(
            {result.where, lesson::plainText(result.ask->text), text::join(lines, "\n")});
    }
    for (const lesson::GoalResult& result : results.goals) {
        if (result.isRecorded) continue;
        missed.push_back(
            {result.where, lesson::plainText(result.goal->text),
             result.isReached
                 ? "You reached this goal, but your steps were not recorded. To get "
                   "credit when you hand in, reach it again with the goal's own controls."
                 : "You haven't reached this goal yet."});
    }
    return missed;
}

std::vector<ReportLine> linesOf(const Report& report) {
    std::vector<ReportLine> lines{{LineKind::title, report.meta.title}};
    const auto addItem = [&](const char* label, const std::string& value) {
        if (!value.empty()) lines.push_back({LineKind::item, value, label});
    };
    addItem("Name", report.name);
    addItem("Date", report.date);
    addItem("Lesson", report.meta.id);
    addItem("Random seed", seedsOf(report.results));
    addItem("Score", scoreOf(report.results));
    addItem("For grading", firstTryOf(report.results));
    if (!report.meta.remember.empty()) lines.push_back({LineKind::heading, "Key takeaways"});
    for (const std::string& takeaway : report.meta.remember)
        lines.push_back({LineKind::sentence, takeaway});
    lines.push_back({LineKind::heading, "Questions"});
    for (const lesson::QuestionResult& result : report.results.questions)
        addQuestionLines(result, lines);
    if (!report.results.goals.empty()) lines.push_back({LineKind::heading, "Goals"});
    for (const lesson::GoalResult& goal : report.results.goals) {
        lines.push_back({LineKind::question,
                         (goal.isReached ? "✓ " : "– ") + lesson::plainText(goal.goal->text)});
    }
    return lines;
}

std::string escapeMarkdown(const std::string& plain) {
    constexpr std::string_view special = "\\`*_{}[]<>#&|~!$";
    std::string escaped;
    std::istringstream words(plain);
    for (std::string word; words >> word;) {
        if (!escaped.empty()) escaped += ' ';
        for (const char letter : word) {
            if (special.find(letter) != special.npos) escaped += '\\';
            escaped += letter;
        }
    }
    return escaped;
}

std::string toMarkdown(const Report& report) {
    std::string markdown;
    auto previous = LineKind::title;
    int number = 0;
    for (const ReportLine& line : linesOf(report)) {
        const bool isList = line.kind == LineKind::item || line.kind == LineKind::sentence;
        if (!markdown.empty() && !(isList && line.kind == previous)) markdown += '\n';
        previous = line.kind;
        number = line.kind == LineKind::sentence ? number + 1 : 0;
        switch (line.kind) {
            case LineKind::title: markdown += "# "; break;
            case LineKind::heading: markdown += "## "; break;
            case LineKind::question: markdown += "### "; break;
            case LineKind::item: markdown += "- " + line.label + ": "; break;
            case LineKind::sentence: markdown += std::to_string(number) + ". "; break;
        }
        markdown += escapeMarkdown(line.text) + '\n';
    }
    return markdown;
}

}  // namespace lockstep::session

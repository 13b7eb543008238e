// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/task/sheet_text.h"

#include <algorithm>

#include "base/message.h"
#include "base/text.h"

namespace lockstep::session {

namespace {

// Adds a paragraph that starts with `lead` in bold.
void addCardLine(PageScreens::Text& text, const std::string& lead, const std::string& rest) {
    if (lead.empty() && rest.empty()) return;
    text.emplace_back().kind = lesson::NodeKind::paragraph;
    PageScreens::Text& nodes = text.back().children;
    if (!lead.empty()) {
        nodes.emplace_back().kind = lesson::NodeKind::strong;
        nodes.back().children.emplace_back().text = lead + ' ';
    }
    nodes.emplace_back().text = rest;
}

std::vector<AnswerRow> tallyRows(const exercises::Sheet& sheet, const exercises::Check& check) {
    using exercises::Verdict;
    constexpr std::size_t maxTagLength = 16;
    std::vector<AnswerRow> rows;
    const auto add = [&](Verdict verdict, AnswerRow::Status status, const char* pattern) {
        const std::size_t count = check.count(verdict);
        if (count == 0) return;
        rows.push_back({text::message(pattern, {{"count", count}}), status});
        if (verdict == Verdict::correct) return;
        std::vector<std::string> labels;
        for (std::size_t at = 0; at < sheet.items.size(); ++at) {
            if (check.verdicts[at] != verdict) continue;
            if (labels.empty() && !sheet.isMarking) rows.back().item = at;
            labels.push_back(sheet.items[at].label);
        }
        const std::string tag = text::join(labels, ", ");
        if (tag.size() <= maxTagLength) rows.back().tag = tag;
    };
    add(Verdict::correct, AnswerRow::Status::right, "{count} correct");
    add(Verdict::mistake, AnswerRow::Status::wrong,
        check.count(Verdict::mistake) == 1 ? "{count} mistake" : "{count} mistakes");
    add(Verdict::follows, AnswerRow::Status::follows,
        check.count(Verdict::follows) == 1 ? "{count} follows from a mistake"
                                           : "{count} follow from a mistake");
    return rows;
}

std::string chosenLabel(const exercises::Item& item, const std::string& value) {
    for (const exercises::Option& option : item.options)
        if (option.value == value) return optionLabel(option);
    return value;
}

// Includes the period, which goes inside quotation marks.
std::string asSentenceEnd(const exercises::Item& item) {
    return item.phrase.empty() ? "your answer for “" + item.label + ".”" : item.phrase + '.';
}

void addMistakeExplanation(PageScreens::Text& text, const exercises::Explanation& why) {
    addCardLine(text, why.title.empty() ? "" : why.title + '.', why.text);
    if (why.lines.empty()) return;
    text.emplace_back().kind = lesson::NodeKind::paragraph;
    PageScreens::Text& nodes = text.back().children;
    for (const exercises::Explanation::Line& line : why.lines) {
        if (!nodes.empty()) nodes.emplace_back().kind = lesson::NodeKind::lineBreak;
        lesson::Node& node = nodes.emplace_back();
        if (line.isCause) node.kind = lesson::NodeKind::strong;
        (line.isCause ? node.children.emplace_back() : node).text = line.label + ": " + line.value;
    }
}

// Says how many boxes are wrong, but nothing that tells them apart from the others.
AnswerText describeMarks(const exercises::Sheet& sheet, const exercises::Check& check) {
    using exercises::Verdict;
    const std::size_t wrong = check.count(Verdict::mistake) + check.count(Verdict::follows);
    AnswerText result{{},
                      text::message(wrong == 1 ? "Not quite. {count} box needs to change."
                                               : "Not quite. {count} boxes need to change.",
                                    {{"count", wrong}}),
                      {}};
    const std::string& rule = sheet.items[*check.firstMistake].reason;
    const auto sharesRule = [&](const auto& item) { return item.isGiven || item.reason == rule; };
    if (std::all_of(sheet.items.begin(), sheet.items.end(), sharesRule))
        addCardLine(result.explanation, {}, rule);
    return result;
}

// After a mistake, only the wrong decisions are explained.
AnswerRow gradeDecisions(const DecisionGroup& group, const exercises::Sheet& sheet,
                         const exercises::Values& values, const exercises::Check& check) {
    using Status = AnswerRow::Status;
    AnswerRow row{group.name, values.empty() ? Status::missed : Status::right,
                  values.empty() ? "Correct answer" : "Correct"};
    std::string previousReason;
    for (const std::size_t at : group.items) {
        const exercises::Item& item = sheet.items[at];
        const bool isCorrect = check.verdicts[at] == exercises::Verdict::correct;
        if (isCorrect && !check.isCorrect()) continue;
        const std::string reason = item.reason == previousReason ? "" : item.reason;
        previousReason = item.reason;
        const std::string answer = chosenLabel(item, item.answer);
        if (isCorrect || values.empty()) {
            addCardLine(row.detail, item.label + ": " + answer + '.', reason);
            continue;
        }
        const bool follows =
            check.verdicts[at] == exercises::Verdict::follows && row.status != Status::wrong;
        row.status = follows ? Status::follows : Status::wrong;
        row.tag = follows ? "Follows from a mistake" : "Incorrect";
        addCardLine(row.detail, item.label + ':',
                    text::message("You chose “{choice}” instead of “{answer}.” {reason}",
                                  {{"choice", chosenLabel(item, values[at])},
                                   {"answer", answer},
                                   {"reason", reason}}));
        if (at != check.firstMistake) continue;
        exercises::Explanation why = check.explanation;
        if (const std::size_t found = why.text.find(item.reason); found != std::string::npos)
            why.text.erase(found, item.reason.size());
        addMistakeExplanation(row.detail, why);
    }
    return row;
}

}  // namespace

std::vector<DecisionGroup> decisionGroups(const exercises::Sheet& sheet) {
    if (sheet.layout != exercises::Sheet::Layout::node) return {};
    const exercises::NodeView& node = sheet.node;
    const bool isReply = !node.input.peer.empty() && node.reply.peer == node.input.peer;
    std::vector<DecisionGroup> groups{{"How does your state change?", "How your state changes", {}},
                                      {isReply ? "What do you reply?" : "What do you do?",
                                       isReply ? "What you reply" : "What you do",
                                       {}}};
    for (std::size_t at = 0; at < sheet.items.size(); ++at) {
        const exercises::Item& item = sheet.items[at];
        if (!item.isGiven)
            groups[item.row == exercises::NodeView::stateRow ? 0 : 1].items.push_back(at);
    }
    std::erase_if(groups, [](const DecisionGroup& group) { return group.items.empty(); });
    // A load balancer's state depends on the server that it picks, so that decision comes first.
    if (groups.size() == 2 && groups[1].items[0] < groups[0].items[0])
        std::swap(groups[0], groups[1]);
    return groups;
}

const std::string& optionLabel(const exercises::Option& option) {
    return option.label.empty() ? option.value : option.label;
}

std::string describeInput(const lesson::Ask& ask, const TaskState& task) {
    if (ask.kind == lesson::AskKind::number && !task.answer().typed.empty() && !task.hasAnswer())
        return "Enter a number in digits.";
    if (!task.work()) return instructionFor(ask.kind);
    if (task.isNodeDecision()) return "Decide from what this node knows.";
    if (task.lastCheck()) return {};
    const exercises::Work& work = *task.work();
    const auto [filled, empty] = task.countBlanks();
    if (filled == 0 && !task.hasAnswer()) return instructionFor(ask.kind);
    return text::message(work.sheet->isMarking
                             ? "{filled} of {all} selected. To clear a mark, select it again."
                             : "{filled} of {all} filled in. To change one, select it again.",
                         {{"filled", filled}, {"all", filled + empty}});
}

AnswerText describeCheck(const exercises::Sheet& sheet, const exercises::Check& check) {
    using exercises::Verdict;
    if (sheet.isMarking) return describeMarks(sheet, check);
    const bool isClose = check.count(Verdict::mistake) == 1 && check.count(Verdict::correct) > 0;
    AnswerText result{tallyRows(sheet, check),
                      text::message(isClose ? "Almost. Take another look at {item}"
                                            : "Not quite. First, check {item}",
                                    {{"item", asSentenceEnd(sheet.items[*check.firstMistake])}}),
                      {}};
    // The diagram has a check mark on each correct value.
    std::erase_if(result.rows,
                  [](const AnswerRow& row) { return row.status == AnswerRow::Status::right; });
    addMistakeExplanation(result.rows.front().detail, check.explanation);
    return result;
}

void addSheetResult(const exercises::Sheet& sheet, const exercises::Values& values,
                    AnswerText& result) {
    const exercises::Check check = exercises::check(sheet, values);
    for (const DecisionGroup& group : decisionGroups(sheet))
        result.rows.push_back(gradeDecisions(group, sheet, values, check));
    if (!result.rows.empty() && values.empty()) result.verdict = "Here is the correct decision.";
    if (!result.rows.empty() || values.empty()) return;
    result.rows = tallyRows(sheet, check);
    for (AnswerRow& row : result.rows) {
        row.item.reset();
        if (row.status != AnswerRow::Status::wrong) continue;
        const exercises::Item& item = sheet.items[*check.firstMistake];
        exercises::Explanation why = check.explanation;
        const std::string general = lesson::plainText(result.explanation);
        if (general.find(why.text) != std::string::npos) why.text.clear();
        const bool isSaid =
            !why.lines.empty() || (why.text + general).find(item.reason) != std::string::npos;
        addCardLine(row.detail, "Look at " + asSentenceEnd(item), isSaid ? "" : item.reason);
        addMistakeExplanation(row.detail, why);
    }
}

}  // namespace lockstep::session

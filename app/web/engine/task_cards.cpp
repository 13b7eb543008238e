// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/task_cards.h"

#include "lesson/results.h"
#include "session/goal_controls.h"
#include "session/task_text.h"
#include "web/engine/rich_text.h"
#include "web/engine/settings.h"

namespace lockstep::web {

namespace {

Json choicesOf(const lesson::Ask& ask, const Timeline& run, const session::TaskState& task) {
    Json choices = Json::array();
    const auto add = [&](std::size_t index, const std::string& text) {
        choices.push_back({{"index", index}, {"text", text}, {"rank", task.rankOf(index)}});
    };
    for (const lesson::Target& target : task.targets())
        add(choices.size(), run.setup().label(target.name));
    if (ask.kind == lesson::AskKind::click || ask.kind == lesson::AskKind::number) return choices;
    for (const std::size_t at : lesson::shownOrder(ask))
        add(at, lesson::wordsOf(ask.choices[at]));
    return choices;
}

Json conditionJson(const session::ChecklistRow& row) {
    using Status = session::ChecklistRow::Status;
    const char* status = row.status == Status::met      ? "met"
                         : row.status == Status::failed ? "failed"
                                                        : "pending";
    return {{"status", status}, {"label", row.label}, {"value", row.value}, {"target", row.target}};
}

}  // namespace

Json questionCard(const session::PageScreens& screens, const session::TaskState& task) {
    const lesson::Ask& ask = *screens.ask();
    return {{"kind", lesson::wordOf(ask.kind)},
            {"text", richText(ask.text)},
            {"instruction", session::instructionFor(ask.kind)},
            {"choices", choicesOf(ask, screens.run(), task)},
            {"hasHint", !ask.hint.empty()},
            {"hint", task.hint() ? richText(ask.hint) : Json::array()},
            {"isLocked", screens.isAnswered()}};
}

Json feedbackCard(const session::PageScreens& screens) {
    const lesson::PagePlayer::Question& question = *screens.question();
    const session::Feedback feedback =
        session::feedbackOn(*question.ask, *question.key, question.given);
    Json rows = Json::array();
    for (const session::AnswerRow& row : session::answerRows(question, screens.run().setup()))
        rows.push_back({{"text", row.text},
                        {"isRight", row.isRight},
                        {"tag", row.tag},
                        {"number", row.number}});
    const lesson::AnswerState state = question.given.state;
    return {{"text", richText(question.ask->text)},
            {"rows", rows},
            {"state", state == lesson::AnswerState::right   ? "right"
                      : state == lesson::AnswerState::wrong ? "wrong"
                                                            : "skipped"},
            {"verdict", session::verdictText(feedback.verdict)},
            {"explanation", richText(feedback.explanation)},
            {"misconception", feedback.misconception},
            {"note", question.given.note}};
}

Json goalCard(const session::PageScreens& screens, const session::TaskState& task) {
    const lesson::Goal& goal = *screens.goal();
    const Timeline& run = screens.run();
    const TopicInfo& topic = run.topic().info();
    Json conditions = Json::array();
    for (const session::ChecklistRow& row : task.status().rows)
        conditions.push_back(conditionJson(row));
    Json buttons = Json::array();
    Json settings = Json::array();
    for (std::size_t at = 0; at < task.tools().size(); ++at) {
        const lesson::Tool& tool = task.tools()[at];
        if (tool.kind == lesson::Tool::Kind::dial) {
            settings.push_back(settingJson(tool.index,
                                           session::describeSetting(topic, topic.dials[tool.index]),
                                           run, /*inGoal=*/true));
        } else {
            buttons.push_back({{"index", at}, {"label", session::toolLabel(tool, run)}});
        }
    }
    return {{"text", richText(goal.text)},
            {"summary", session::conditionsMet(task.status())},
            {"conditions", conditions},
            {"tools", buttons},
            {"settings", settings},
            {"hint", task.hint() ? richText(*task.hint()) : Json::array()},
            {"result", task.result()},
            {"isReached", screens.isGoalReached()}};
}

}  // namespace lockstep::web

// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/task_cards.h"

#include <algorithm>

#include "lesson/results.h"
#include "session/goal_controls.h"
#include "session/task_text.h"
#include "web/engine/rich_text.h"
#include "web/engine/settings.h"

namespace lockstep::web {

namespace {

Json choicesOf(const lesson::Ask& ask, const Timeline& run, const lesson::Answer& draft) {
    Json choices = Json::array();
    const auto add = [&](std::size_t index, const Json& text, std::ptrdiff_t rank) {
        choices.push_back({{"index", index}, {"text", text}, {"rank", rank}});
    };
    if (ask.kind == lesson::AskKind::click) {
        const std::vector<lesson::Target> targets = lesson::targetsOf(ask, run);
        for (std::size_t at = 0; at < targets.size(); ++at)
            add(at, run.setup().label(targets[at].name), targets[at].name == draft.typed ? 1 : 0);
    } else if (ask.kind != lesson::AskKind::number) {
        for (const std::size_t at : lesson::shownOrder(ask)) {
            const auto found = std::find(draft.picked.begin(), draft.picked.end(), at);
            add(at, lesson::wordsOf(ask.choices[at]),
                found == draft.picked.end() ? 0 : found - draft.picked.begin() + 1);
        }
    }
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

Json questionCard(const session::PageScreens& screens, const lesson::Answer& draft,
                  bool showsHint) {
    const lesson::Ask& ask = *screens.ask();
    return {{"kind", lesson::wordOf(ask.kind)},
            {"text", richText(ask.text)},
            {"instruction", session::instructionFor(ask.kind)},
            {"choices", choicesOf(ask, screens.run(), draft)},
            {"hasHint", !ask.hint.empty()},
            {"hint", showsHint ? richText(ask.hint) : Json::array()},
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

Json goalCard(const session::PageScreens& screens, const session::GoalStatus& status,
              const std::vector<lesson::Tool>& tools, std::size_t hintsShown) {
    const lesson::Goal& goal = *screens.goal();
    const Timeline& run = screens.run();
    const TopicInfo& topic = run.topic().info();
    Json conditions = Json::array();
    for (const session::ChecklistRow& row : status.rows)
        conditions.push_back(conditionJson(row));
    Json buttons = Json::array();
    Json settings = Json::array();
    for (std::size_t at = 0; at < tools.size(); ++at) {
        const lesson::Tool& tool = tools[at];
        if (tool.kind == lesson::Tool::Kind::dial) {
            settings.push_back(settingJson(
                tool.index, session::describeSetting(topic, topic.dials[tool.index]), run));
        } else {
            buttons.push_back({{"index", at}, {"label", session::toolLabel(tool, run)}});
        }
    }
    const bool showsHint = hintsShown > 0 && !screens.isGoalReached();
    return {{"text", richText(goal.text)},
            {"summary", session::conditionsMet(status)},
            {"conditions", conditions},
            {"tools", buttons},
            {"settings", settings},
            {"hint", showsHint ? richText(goal.hints[(hintsShown - 1) % goal.hints.size()])
                               : Json::array()},
            {"result", session::goalResult(status, screens.isGoalReached())},
            {"isReached", screens.isGoalReached()}};
}

}  // namespace lockstep::web

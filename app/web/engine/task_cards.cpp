// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/task_cards.h"

#include "lesson/results.h"
#include "session/task/goal_controls.h"
#include "session/task/sheet_text.h"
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
    for (const std::size_t at : task.choiceOrder())
        add(at, lesson::wordsOf(ask.choices[at]));
    return choices;
}

Json decisionsOf(const exercises::Work& work) {
    Json groups = Json::array();
    for (const session::DecisionGroup& group : session::decisionGroups(*work.sheet)) {
        Json& shown = groups.emplace_back();
        shown["question"] = group.question;
        for (const std::size_t at : group.items) {
            Json& decision = shown["decisions"].emplace_back();
            decision["item"] = at;
            decision["label"] = work.sheet->items[at].label;
            decision["chosen"] = work.values[at];
            for (const exercises::Option& option : work.sheet->items[at].options)
                decision["options"].push_back(
                    {{"value", option.value}, {"label", session::optionLabel(option)}});
        }
    }
    return groups;
}

Json answerJson(const session::AnswerText& answer, lesson::AnswerState state) {
    constexpr std::array statuses{"right", "wrong", "missed", "follows"};
    constexpr std::array states{"right", "wrong", "skipped"};
    Json rows = Json::array();
    for (const session::AnswerRow& row : answer.rows) {
        rows.push_back({{"text", row.text},
                        {"status", statuses[static_cast<std::size_t>(row.status)]},
                        {"tag", row.tag},
                        {"number", row.number},
                        {"detail", richText(row.detail)}});
        if (row.item) rows.back()["item"] = *row.item;
    }
    return {{"rows", rows},
            {"state", states[static_cast<std::size_t>(state)]},
            {"verdict", answer.verdict},
            {"calculation", answer.calculation},
            {"explanation", richText(answer.explanation)}};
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
    Json card{{"kind", lesson::wordOf(ask.kind)},
              {"text", richText(ask.text)},
              {"instruction", session::describeInput(ask, task)},
              {"choices", choicesOf(ask, screens.run(), task)},
              {"typed", task.answer().typed},
              {"hasHint", !ask.hint.empty()},
              {"hint", task.hint() ? richText(ask.hint) : Json::array()},
              {"isLocked", screens.isAnswered()}};
    if (task.isNodeDecision()) {
        card["groups"] = decisionsOf(*task.work());
    } else if (task.lastCheck() && !task.lastCheck()->isCorrect()) {
        card["check"] = answerJson(session::describeCheck(*task.work()->sheet, *task.lastCheck()),
                                   lesson::AnswerState::wrong);
    }
    return card;
}

Json feedbackCard(const session::PageScreens& screens, const session::TaskState& task) {
    const lesson::PagePlayer::Question& question = *screens.question();
    Json card =
        answerJson(session::describeAnswer(question, screens.run().setup(), task.choiceOrder()),
                   question.given.state);
    card["text"] = task.isNodeDecision() ? Json::array() : richText(question.ask->text);
    card["misconception"] =
        session::feedbackOn(*question.ask, *question.key, question.given).misconception;
    card["note"] = question.given.note;
    return card;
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
            settings.push_back(settingJson(
                tool.index, session::describeSetting(topic, topic.dials[tool.index]), run));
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
            {"explanation", screens.isGoalReached()
                                ? richText(session::successText(goal, task.result()))
                                : Json::array()},
            {"isReached", screens.isGoalReached()}};
}

}  // namespace lockstep::web

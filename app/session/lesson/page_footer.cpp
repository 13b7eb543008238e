// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/lesson/page_footer.h"

#include "session/lesson/lesson_status.h"

namespace lockstep::session {

void addTaskButtons(Footer& footer, const PageScreens& screens, const TaskState& task,
                    bool showsSheet) {
    using Screen = PageScreens::Screen;
    const Screen screen = screens.screen();
    if (screen == Screen::question) {
        footer = {"Check answer", task.hasAnswer()};
        if (task.lastCheck()) footer = {"Check again", task.hasAnswer(), "Show answers"};
        if (task.isNodeDecision())
            footer.primary = task.work()->sheet->node.reply.peer.empty() ? "Submit" : "Send reply";
    } else if (screen == Screen::feedback && task.work()) {
        if (!task.isNodeDecision()) footer.secondary = sheetToggleLabel(screens, task, showsSheet);
        if (task.hasConsequence()) {
            footer.secondary = "See what that would cause";
            footer.busyLabel = "Simulating your decision…";
        }
    } else if (screen == Screen::feedback && screens.question()->key) {
        const lesson::PagePlayer::Question& question = *screens.question();
        const Feedback feedback = feedbackOn(*question.ask, *question.key, question.given);
        if (!feedback.trials.empty())
            footer.secondary = feedback.testsOwnAnswer ? "Test my answer" : "Test another answer";
    } else if (screen == Screen::goal && !task.isReached()) {
        if (task.hasFailed()) footer.primary = "Rewind";
        footer.isEnabled = task.hasFailed();
        footer.canSkip = true;
        const std::size_t hints = screens.goal()->hints.size();
        if (hints > 0) footer.secondary = hints > 1 && task.hint() ? "Next hint" : "Hint";
    }
}

void useExamButtons(Footer& footer) {
    footer.primary = "Next";
    footer.canSkip = !footer.isEnabled;
}

std::string sheetToggleLabel(const PageScreens& screens, const TaskState& task, bool showsSheet) {
    if (screens.screen() != PageScreens::Screen::feedback || !task.work()) return {};
    if (!showsSheet) return task.isNodeDecision() ? "Show my view" : "Show answers";
    const auto& recording = screens.question()->recording;
    return recording && !recording->isEmpty() ? "Watch it run" : "Show the simulation";
}

}  // namespace lockstep::session

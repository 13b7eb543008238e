// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/task_state.h"

#include <algorithm>

#include "session/goal_controls.h"
#include "session/task_text.h"

namespace lockstep::session {

TaskState::TaskState(const PageScreens& screens) : screens_(screens) {
    if (screens.ask() && screens.ask()->kind == lesson::AskKind::click)
        targets_ = lesson::targetsOf(*screens.ask(), screens.run());
    if (!screens.goal()) return;
    checklist_.emplace(*screens.goal(), screens.run());
    tools_ = toolsForGoal(*screens.goal(), screens.run().topic().info());
}

bool TaskState::hasAnswer() const {
    return screens_.ask() && isCompleteAnswer(*screens_.ask(), answer_);
}

std::optional<std::size_t> TaskState::targetAt(const std::string& markId) const {
    for (std::size_t at = 0; at < targets_.size(); ++at)
        if (targets_[at].isHitAt(markId)) return at;
    return std::nullopt;
}

void TaskState::pick(std::size_t index) {
    using lesson::AskKind;
    const lesson::Ask& ask = *screens_.ask();
    if (index >= (ask.kind == AskKind::click ? targets_.size() : ask.choices.size())) return;
    std::vector<std::size_t>& picked = answer_.picked;
    if (ask.kind == AskKind::click) {
        answer_.typed = targets_[index].name;
    } else if (ask.kind != AskKind::some && ask.kind != AskKind::order) {
        picked = {index};
    } else if (std::erase(picked, index) == 0) {
        picked.push_back(index);
        if (ask.kind == AskKind::some) std::sort(picked.begin(), picked.end());
    }
}

void TaskState::type(const std::string& text) { answer_.typed = typedNumber(text); }

int TaskState::rankOf(std::size_t index) const {
    if (!targets_.empty()) return targets_[index].name == answer_.typed ? 1 : 0;
    const auto found = std::find(answer_.picked.begin(), answer_.picked.end(), index);
    return found == answer_.picked.end() ? 0 : static_cast<int>(found - answer_.picked.begin()) + 1;
}

void TaskState::checkGoal() {
    if (!checklist_) return;
    status_ = checklist_->status();
    const std::string result = goalResult(status_, isReached());
    if (result != result_) hint_ = nullptr;
    result_ = result;
}

void TaskState::showNextHint() {
    const lesson::Goal* goal = screens_.goal();
    if (goal && !goal->hints.empty()) hint_ = &goal->hints[hintsShown_++ % goal->hints.size()];
    if (screens_.ask()) hint_ = &screens_.ask()->hint;
}

}  // namespace lockstep::session

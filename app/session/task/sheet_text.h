// SPDX-License-Identifier: GPL-3.0-or-later
// What the cards say about a question that is answered in the diagram.
#pragma once

#include <string>
#include <vector>

#include "session/task/task_state.h"
#include "session/task/task_text.h"

namespace lockstep::session {

// A node's state change, or its reply.
struct DecisionGroup {
    std::string question;            // "How does your state change?"
    std::string name;                // "State change"
    std::vector<std::size_t> items;  // never empty
};
// Empty unless the sheet is a node's view.
std::vector<DecisionGroup> decisionGroups(const exercises::Sheet& sheet);
const std::string& optionLabel(const exercises::Option& option);

// The line below an open question: how to answer it, and how much of its sheet is filled in.
std::string describeInput(const lesson::Ask& ask, const TaskState& task);
// The result of a check that found a mistake. It does not give away any answer.
AnswerText describeCheck(const exercises::Sheet& sheet, const exercises::Check& check);
// Completes the feedback on a sheet. `values` is empty if the learner asked to see the answers.
void addSheetResult(const exercises::Sheet& sheet, const exercises::Values& values,
                    AnswerText& result);

}  // namespace lockstep::session

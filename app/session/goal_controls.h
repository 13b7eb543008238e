// SPDX-License-Identifier: GPL-3.0-or-later
// The controls that a goal offers, with their labels and default values.
#pragma once

#include <string>
#include <vector>

#include "kernel/offers.h"
#include "kernel/timeline.h"
#include "lesson/outline.h"
#include "lesson/tools.h"

namespace lockstep::session {

std::vector<lesson::Tool> toolsForGoal(const lesson::Goal& goal, const TopicInfo& topic);

// The label from the topic's sandbox file, or the verb's own.
std::string actionLabel(const TopicInfo& topic, Verb verb);

// A default for the arguments that an offer leaves open: what the lesson's story used most recently
// before this goal, such as its key. Solutions are not read. Empty if the story has nothing.
std::string suggestArguments(const lesson::Lesson& lesson, lesson::PieceKey goal,
                             const Offer& offer, const TopicInfo& topic);

// The label of a tool's button. A setting has none.
std::string toolLabel(const lesson::Tool& tool, const Timeline& timeline);
// The script command that the button runs. Empty for an action or a setting.
std::string toolCommand(const lesson::Tool& tool, const Timeline& timeline);

}  // namespace lockstep::session

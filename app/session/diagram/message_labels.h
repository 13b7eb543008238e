// SPDX-License-Identifier: GPL-3.0-or-later
// What menus call the messages in flight, and the action that makes one arrive.
#pragma once

#include <string>
#include <vector>

#include "kernel/topic.h"

namespace lockstep::session {

struct LabeledMessage {
    MessageId id;
    std::string label;
};

// "Append, Oslo → S2". Messages of one type on one link get a detail that tells them apart, such as
// "(term 3)" or "(2 of 3)".
std::vector<LabeledMessage> labelMessages(const AnyWorld& world);

struct ArrivalLabels {
    const char* button;
    const char* menuItem;
    // These two are formats with a {receiver}.
    const char* dragHint;
    const char* dragSummary;
};

// They say "receive" in a topic where delivery is a separate, later step.
ArrivalLabels arrivalLabels(const TopicInfo& topic);

}  // namespace lockstep::session

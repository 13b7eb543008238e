// SPDX-License-Identifier: GPL-3.0-or-later
// lessons/start.yaml: the main topics, and the tour on the start page.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "lesson/faults.h"
#include "lesson/lesson.h"

namespace lockstep::lesson {

struct StartContent {
    // The text can name the event's fields, such as {server}, and {target}.
    struct Caption {
        std::vector<std::string> events;
        Code when;
        bool isAtTarget = false;  // only if the user clicked the target
        std::string headline;
        std::string detail;
        bool isLast = false;  // the lesson and the sandbox are then offered
    };

    std::vector<std::string> mainTopics;
    Code script;  // the tour starts where this ends
    std::string panel;
    std::string lesson;
    std::string target;  // the fact that names the server to crash
    std::string button;  // the label of the button that crashes it
    Code stuck;          // holds while only a restart can help
    // The first is the invitation. An event gets the first one that matches.
    std::vector<Caption> captions;
};

StartContent readStartContent(std::string_view text, Faults& faults);
const StartContent& startContent();

}  // namespace lockstep::lesson

// SPDX-License-Identifier: GPL-3.0-or-later
// The scenario on the start page.
#pragma once

#include "web/messages/diagram.h"

namespace lockstep::web::msg {

struct StartView {
    static constexpr std::string_view kind = "start";
    Stage stage;
    CueControls cues;
    std::string lesson;
    std::string topic;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct OpenStart : Command {};

}  // namespace lockstep::web::request

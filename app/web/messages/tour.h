// SPDX-License-Identifier: GPL-3.0-or-later
// The simulation on the start page.
#pragma once

#include "session/start/tour_controller.h"
#include "web/messages/text.h"

namespace lockstep::web::msg {

using TourCaption = session::TourView;

struct TourView {
    static constexpr std::string_view kind = "tour";
    TourCaption caption;
    bool isPlaying;
    std::string lesson;
    std::string topic;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct OpenTour : Command {};
struct ContinueTour : Command {};

}  // namespace lockstep::web::request

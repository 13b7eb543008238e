// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox's timeline. It has no view until the page has sent its width.
#pragma once

#include <optional>

#include "session/playback/timeline_model.h"
#include "web/engine/stage.h"

namespace lockstep::web {

class TimelineTrack {
public:
    TimelineTrack(Stage& stage, Screen& screen);

    std::optional<msg::Track> update();
    std::optional<double> handle() const;

private:
    Stage& stage_;
    session::TimelineModel model_;
    double width_ = 0;
};

}  // namespace lockstep::web

// SPDX-License-Identifier: GPL-3.0-or-later
// The simulation on the start page, in which only the servers can be clicked.
#pragma once

#include "session/start/tour_controller.h"
#include "web/engine/stage.h"

namespace lockstep::web {

class TourScreen final : public Screen {
public:
    explicit TourScreen(Context& context);

    // Returns false if the catalog lacks the tour's topic.
    bool start(bool plays);
    msg::ViewUpdate view() override;
    std::vector<Stage*> stages() override { return {&stage_}; }
    bool isAnimating() const override { return stage_.playback.isPlaying(); }
    bool tick(double seconds) override;

private:
    // Returns the server under the pointer, even if a message covers it, or else an empty string.
    std::string hoverServer(const std::optional<msg::Pointer>& pointer, bool hasRing);

    Stage stage_;
    session::TourController tour_{stage_};
    bool hasNewCaption_ = false;
};

}  // namespace lockstep::web

// SPDX-License-Identifier: GPL-3.0-or-later
// The start page's simulation: invites the user to crash a server, and explains what follows.
#pragma once

#include <optional>
#include <string>

#include "lesson/start_content.h"
#include "session/run/simulation.h"

namespace lockstep::session {

struct TourView {
    std::string headline;
    std::string detail;
    std::string button;   // the label for proceed()
    bool isDone = false;  // offers the lesson and the sandbox
};

class TourController {
public:
    // The simulation must be used for nothing else.
    explicit TourController(Simulation& simulation);

    // False if the catalog lacks the tour's topic. Everything else requires that it has started.
    bool start();
    const TourView& view() const { return view_; }
    // While the tour is not playing, it moves only with proceed().
    void setPlaying(bool plays);
    // Crashes or restarts the server that has this mark.
    void click(const std::string& item);
    // Does what the caption suggests, or else skips to the next caption.
    void proceed();

    Notifier<TourController> changed;

private:
    using Caption = lesson::StartContent::Caption;

    bool holds(const lesson::Code& condition) const;
    std::optional<ServerId> target() const;
    void toggle(ServerId server);
    void noticeSteps();
    void show(const Caption& caption, const Event* event);

    Simulation& simulation_;
    const lesson::StartContent& content_ = lesson::startContent();
    TourView view_;
    Step seen_ = 0;
    Step lastInput_ = 0;
    bool plays_ = false;
    bool hasClickedTarget_ = false;
    Lifetime lifetime_;
};

}  // namespace lockstep::session

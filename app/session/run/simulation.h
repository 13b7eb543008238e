// SPDX-License-Identifier: GPL-3.0-or-later
// What every controller acts on. A front end has one for each diagram that it shows.
#pragma once

#include "session/diagram/diagram_controller.h"
#include "session/sandbox/sandbox_controller.h"
#include "session/set_up/set_up_controller.h"
#include "session/stage/presenter.h"

namespace lockstep::session {

struct Simulation {
    explicit Simulation(const Catalog& catalog) : run(catalog) {}

    Run run;
    Playback playback{run};
    LessonFlow flow{run};
    SandboxController sandbox{run, playback, flow};
    SetUpController setUp{*this};
    DiagramController diagram{*this};
    Presenter presenter{*this};
};

}  // namespace lockstep::session

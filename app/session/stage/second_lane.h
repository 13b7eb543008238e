// SPDX-License-Identifier: GPL-3.0-or-later
// Draws another branch of the run beside the current one, at the same simulated time.
#pragma once

#include <memory>

#include "figures/catalog.h"
#include "session/run/run.h"

namespace lockstep::session {

class SecondLane {
public:
    // The size of each lane's diagram, within this space.
    static drawing::Size sizeOfEach(drawing::Size space);

    // `figure` has the current branch, at that size. Does nothing if the note's lane is unknown.
    void addTo(drawing::Figure& figure, const figures::TopicFigures& topic, const Run& run,
               const NoteOptions& note, std::vector<std::string> panels, double frameWidth);

private:
    int branch_ = -1;
    std::shared_ptr<Timeline> copy_;  // of that branch
};

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// Draws another branch of the run beside the current one, at the same simulated time.
#pragma once

#include <memory>
#include <optional>

#include "figures/catalog.h"
#include "kernel/timeline.h"

namespace lockstep::session {

class SecondLane {
public:
    // The branch that a note draws beside its own, if the run has it.
    static std::optional<int> branchOf(const NoteOptions& note, const Timeline& timeline);
    // The size of each lane's diagram, within this space.
    static drawing::Size sizeOfEach(drawing::Size space);

    // `figure` has the current branch, at that size. Does nothing without another branch.
    void addTo(drawing::Figure& figure, const figures::TopicFigures& topic,
               const Timeline& timeline, Time time, const NoteOptions& note,
               std::vector<std::string> panels, double frameWidth);

private:
    int branch_ = -1;
    std::shared_ptr<Timeline> copy_;  // of that branch
};

}  // namespace lockstep::session

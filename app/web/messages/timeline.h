// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox's timeline. Positions are pixels at the default text size.
#pragma once

#include "web/messages/text.h"

namespace lockstep::web::msg {

struct TrackMilestone {
    std::size_t step;
    double x;
    std::string ink;
    std::string label;
    double labelCenter;
};

struct TrackTick {
    double x;
    std::string label;
};

// Another branch.
struct TrackLane {
    int branch;
    double from;
    double to;
    std::string name;
};

struct Track {
    std::vector<TrackMilestone> milestones;
    std::vector<TrackTick> ticks;
    std::vector<TrackLane> lanes;
    std::vector<double> flaws;
    std::optional<std::size_t> previousPage;  // the nearest step on that page
    std::optional<std::size_t> nextPage;
    std::size_t reached;  // the milestones that the picture has shown, from the left
};

struct TrackPoint {
    std::size_t step;
    std::string description;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct ResizeTrack : Command {
    double width;
};
struct TrackPoint : Query<msg::TrackPoint> {
    double x;
};
// Unlike Seek, this also reaches the upcoming steps.
struct SeekTrack : Command {
    std::uint32_t step;
};

}  // namespace lockstep::web::request

// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/timeline_track.h"

#include <algorithm>

namespace lockstep::web {

TimelineTrack::TimelineTrack(Stage& stage, Screen& screen) : stage_(stage), model_(stage) {
    screen.commands.on<request::ResizeTrack>(
        [this](const auto& request) { width_ = request.width; });
    screen.commands.on<request::SeekTrack>(
        [this](const auto& request) { model_.goTo(request.step); });
    screen.queries.on<request::TrackPoint>([this](const auto& request) {
        const Step step = model_.stepAt(request.x);
        return msg::TrackPoint{step, model_.describe(step)};
    });
}

std::optional<msg::Track> TimelineTrack::update() {
    if (width_ <= 0) return std::nullopt;
    const session::TimelineView& view = model_.update(width_);
    const auto reached = std::ranges::count_if(view.milestones, [this](const auto& milestone) {
        return milestone.step <= stage_.timeline().step();
    });
    msg::Track track{{},
                     {},
                     {},
                     view.flaws,
                     view.previousPage,
                     view.nextPage,
                     static_cast<std::size_t>(reached)};
    for (const session::TimelineMilestone& milestone : view.milestones) {
        track.milestones.push_back({.step = milestone.step,
                                    .x = milestone.x,
                                    .ink = drawing::nameOf(milestone.ink),
                                    .label = milestone.label,
                                    .labelCenter = milestone.labelLeft + milestone.labelWidth / 2});
    }
    for (const session::TimelineView::Tick& tick : view.ticks)
        track.ticks.push_back({tick.x, tick.label});
    for (const session::TimelineView::Lane& lane : view.lanes)
        track.lanes.push_back({lane.branch, lane.from, lane.to, lane.name});
    return track;
}

std::optional<double> TimelineTrack::handle() const {
    return width_ > 0 ? std::optional(model_.handle()) : std::nullopt;
}

}  // namespace lockstep::web

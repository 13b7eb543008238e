// SPDX-License-Identifier: GPL-3.0-or-later
// Next to the timeline of a split job: a card with its phases, or the graph of its exchange.
#include "figures/scale/split_job.h"

namespace lockstep::figures::scale {
namespace {

using core::Phase;

bool showsGraph(const core::SplitJob& job) {
    const std::uint32_t workers = job.schedule.workers;
    return job.schedule.coherency > 0 && workers > 1 && workers == lanesOf(job);
}

void addJobCard(Figure& figure, const core::SplitJob& job, const Rect& area) {
    const core::Schedule& schedule = job.schedule;
    std::vector<Phase> phases;
    if (schedule.contention > 0) phases.push_back(Phase::serial);
    if (schedule.contention < 1'000'000) phases.push_back(Phase::parallel);
    if (schedule.coherency > 0 && schedule.workers > 1) phases.push_back(Phase::exchange);
    constexpr double width = 104;
    constexpr double titleHeight = 30;
    constexpr double rowHeight = 44;
    const double height = titleHeight + rowHeight * static_cast<double>(phases.size()) + 2;
    Mark& mark = addMark(figure, "split-job", Role::note, Layer::links, {area.x, area.center().y},
                         "The job that the workers share.");
    Path links;
    const double middle = (width + area.width) / 2;
    for (std::uint32_t worker = 0; worker < lanesOf(job); ++worker) {
        const double y = area.height * ((worker + 0.5) / lanesOf(job) - 0.5);
        links.moveTo({width, 0}).curveTo({middle, 0}, {middle, y}, {area.width + 2, y});
    }
    mark.add("links", links, stroked(Ink::line, 1.4));
    mark.add("card", Box{{0, -height / 2, width, height}, 10},
             outlined(Ink::panel, Ink::follower, 1.6));
    mark.label("title", "One job", {width / 2, 16 - height / 2}, size::body, Weight::bold,
               Ink::text);
    double y = titleHeight - height / 2;
    for (const Phase phase : phases) {
        const std::string key = keyOf(phase);
        const Ink ink = inkOf(phase);
        const bool started = schedule.phase >= phase;
        const bool running = schedule.phase == phase;
        mark.add(key, Box{{8, y, width - 16, rowHeight - 6}, 6},
                 outlined(started ? ink.soft() : Ink::panel, ink, running ? 2.6 : 1.2,
                          started ? Dash::solid : Dash::dashed));
        mark.label(key + "-name", core::phaseName(phase), {width / 2, y + 12}, size::label,
                   Weight::semibold, Ink::text);
        const char* state = started ? "done" : "not started";
        mark.label(key + "-state", running ? "running" : state, {width / 2, y + 27}, size::small,
                   Weight::regular, Ink::text);
        y += rowHeight;
    }
}

// The workers on a circle.
struct Ring {
    Point center;
    double radius = 0;
    double nodeRadius = 0;
    std::uint32_t workers = 1;

    Point placeOf(std::uint32_t worker) const {
        return onCircle(center, radius, 360.0 * worker / workers);
    }
};

// A line for each pair that has talked, and an arrow for each message of the running round.
void addMessages(Figure& figure, const core::Schedule& schedule, const Ring& ring) {
    const Ink ink = inkOf(Phase::exchange);
    const std::uint32_t rounds = core::roundsDone(schedule);
    Mark& mark = addMark(figure, "exchange", Role::decoration, Layer::links);
    Path delivered;
    // The second half of the rounds uses the same links in the opposite direction.
    for (std::uint32_t round = 0; round < std::min(rounds, ring.workers / 2); ++round) {
        for (std::uint32_t sender = 0; sender < ring.workers; ++sender)
            delivered.moveTo(ring.placeOf(sender))
                .lineTo(ring.placeOf(core::receiverOf(schedule, sender, round)));
    }
    if (rounds > 0)
        mark.add("delivered", delivered, stroked(Ink::muted, ring.workers > 12 ? 0.4 : 1));
    if (schedule.phase != Phase::exchange) return;
    for (std::uint32_t sender = 0; sender < ring.workers; ++sender) {
        const Point from = ring.placeOf(sender);
        const Point to = ring.placeOf(core::receiverOf(schedule, sender, rounds));
        const Point direction = unit(to - from);
        const double head = std::min(9.0, 1.5 * ring.nodeRadius);
        const Point tip = to - direction * (ring.nodeRadius + head / 2);
        const std::string key = "message-" + std::to_string(sender);
        mark.add(key, segment(from, tip), stroked(ink, head / 4));
        mark.add(key + "-head", arrowHead(tip, direction, head, head), filled(ink));
    }
}

void addGraph(Figure& figure, const core::Schedule& schedule, const Rect& area) {
    const double width = area.width - 8;
    const double nodeRadius = std::min(width > 120 ? 14.0 : 9.0, 1.1 * width / schedule.workers);
    const Ring ring{{area.x + width / 2, area.center().y - 10},
                    width / 2 - nodeRadius,
                    nodeRadius,
                    schedule.workers};
    addMessages(figure, schedule, ring);
    const std::string count = text::count(schedule.messagesDelivered, "message");
    Mark& mark = addMark(figure, "messages", Role::note, Layer::nodes, {},
                         "The workers have delivered " + count + '.');
    for (std::uint32_t worker = 0; worker < ring.workers; ++worker) {
        const std::string key = "worker-" + std::to_string(worker);
        mark.add(key, Circle{ring.placeOf(worker), nodeRadius},
                 outlined(Ink::follower.soft(), Ink::follower, 1.2));
        if (nodeRadius < 9) continue;
        mark.label(key + "-name", nodeRadius < 14 ? std::to_string(worker + 1) : workerName(worker),
                   ring.placeOf(worker), size::small, Weight::semibold, Ink::text);
    }
    mark.label("count", count, ring.center + Point{0, width / 2 + 14}, size::label,
               Weight::semibold, Ink::text);
}

}  // namespace

double overviewWidth(const core::SplitJob& job, double panelWidth) {
    if (showsGraph(job)) return std::clamp(panelWidth * 0.27, 104.0, 164.0);
    constexpr double cardWidth = 140;
    constexpr double minLanesWidth = 360;
    return panelWidth >= cardWidth + minLanesWidth ? cardWidth : 0;
}

void addOverview(Figure& figure, const core::SplitJob& job, const Rect& area) {
    if (showsGraph(job)) {
        addGraph(figure, job.schedule, area);
    } else {
        addJobCard(figure, job, area);
    }
}

}  // namespace lockstep::figures::scale

// SPDX-License-Identifier: GPL-3.0-or-later
// Heartbeats: from the servers to S1 on the left, and what S1 makes of them on the right.
#include "detector/phi.h"
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

using core::Detector;

constexpr double headHeight = 24;
constexpr double nameWidth = 32;
constexpr double verdictWidth = 100;
constexpr double verdictHeight = 26;

// One detector's lanes: a curve and a verdict for each server except S1.
struct Layout {
    Layout(const World& world, Detector detector, const Rect& area, double left)
        : by(detector),
          curves{left, area.y + headHeight, area.right() - verdictWidth - left,
                 area.height - headHeight},
          pitch(curves.height / static_cast<double>(world.cluster.size() - 1)) {}

    double middleOf(ServerId id) const {
        return curves.y + pitch * (static_cast<double>(id.index) - 0.5);
    }
    Rect laneOf(ServerId id) const {
        const double height = std::min(pitch - 10, pitch * 0.82);
        return {curves.x, middleOf(id) - height / 2, curves.width, height};
    }
    Point verdictOf(ServerId id) const {
        return {curves.right() + 4 + verdictWidth / 2, middleOf(id)};
    }
    bool isPhi() const { return by == Detector::phi; }
    const char* name() const { return isPhi() ? "phi" : "timeout"; }

    Detector by;
    Rect curves;  // all lanes together
    double pitch;
};

// Only ways to S1 are used: each is drawn as a pair of its own.
void addWays(Figure& figure, const ServerRing& ring) {
    for (std::size_t i = 1; i < ring.size(); ++i) {
        ServerRing pair{{ring.servers[0], ring.servers[i]}, ring.area, ring.rim, ring.partitioned};
        const std::uint64_t there = ring.isCut(0, i) ? 2 : 0;
        pair.servers[0].cutTo = there;
        pair.servers[1].cutTo = ring.isCut(i, 0) ? 1 : 0;
        addLinks(figure, pair);
    }
}

// --- The curve --------------------------------------------------------------

// One that climbs on after a crash stays at the top.
constexpr double highest = 1.12;  // thresholds

void addCurve(Mark& mark, const World& world, ServerId id, const Rect& lane, bool ofSilence) {
    const auto timeout = static_cast<double>(timeoutInForce(world).count());
    const lockstep::Time from = curveStart(world);
    const double span = static_cast<double>(curveSpan(world).count());
    const double threshold = core::thresholdOf(world.settings);
    const double tall = (lane.height - 6) / highest;
    const auto x = [&](lockstep::Time time) {
        return lane.width * static_cast<double>((time - from).count()) / span;
    };
    const double ground = lane.height;
    mark.add("ground", segment({0, ground}, {lane.width, ground}), stroked(Ink::line, 1.2));
    const double top = ground - tall;
    const auto curve = phiCurve(world, id, from);
    if (!curve.empty()) {
        Path line;
        Path body;
        body.moveTo({x(curve.front().time), ground});
        for (std::size_t i = 0; i < curve.size(); ++i) {
            const double share = ofSilence ? static_cast<double>(curve[i].silence.count()) / timeout
                                           : curve[i].phi / threshold;
            const double height = tall * std::min(share, highest);
            const Point at{x(curve[i].time), ground - height};
            i == 0 ? line.moveTo(at) : line.lineTo(at);
            body.lineTo(at);
        }
        body.lineTo({x(curve.back().time), ground}).close();
        mark.add("body", body, filled(Ink::accent.soft()));
        mark.add("curve", line, stroked(Ink::accent, 2));
    }
    mark.add("threshold", segment({0, top}, {lane.width, top}),
             stroked(Ink::no, 1.4, Dash::dashed));
    const auto& heard = world.watch(id).heard;
    if (mark.lit && !heard.empty())
        mark.add("halo", Circle{{x(heard.back().at), ground}, 10}, filled(Ink::lit));
    for (std::size_t i = heard.size(); i > 0 && heard[i - 1].at >= from; --i)
        mark.add("beat-" + std::to_string(i), Circle{{x(heard[i - 1].at), ground}, 3.6},
                 filled(Ink::text));
    const double now = x(world.cluster.now);
    mark.add("now", segment({now, 0}, {now, ground}), stroked(Ink::muted, 1));
}

void addLane(Figure& figure, const Step& step, const Layout& layout, ServerId id) {
    const World& world = step.after;
    const Rect lane = layout.laneOf(id);
    const std::string& name = step.name(id);
    const std::string phi = text::decimal(core::phiOf(world, id), 1);
    Mark& mark = addMark(figure, {layout.isPhi() ? "phi" : "lane", name}, Role::note, lane.corner(),
                         layout.isPhi() ? "Phi of " + name + " is " + phi + '.'
                                        : "The time since each heartbeat from " + name + '.');
    mark.of = {"server", name};
    // The phi panel has no servers beside its lanes.
    if (layout.isPhi()) {
        mark.label("name", step.names.shortened(name, nameWidth - 4, size::small, Weight::semibold),
                   {-4, lane.height / 2}, size::small, Weight::semibold, Ink::muted, Anchor::end);
    }
    const core::Watch& watch = world.watch(id);
    mark.tip = name + "\nphi " + phi;
    if (!watch.heard.empty()) {
        const core::Gaps gaps = core::gapsOf(watch, world.settings);
        mark.tip += "\nsilent for " + toText(world.cluster.now - watch.last()) + "\nusual gap " +
                    text::decimal(gaps.mean / 1000, 0) + " ms, give or take " +
                    text::decimal(gaps.deviation / 1000, 0) + " ms";
    }
    mark.lit = watch.heard != step.before.watch(id).heard;
    addCurve(mark, world, id, lane, !layout.isPhi());
}

// --- The verdicts -----------------------------------------------------------

void addVerdict(Figure& figure, const Step& step, const Layout& layout, ServerId id) {
    const core::Doubt& doubt = step.after.watch(id).by(layout.by);
    const bool wrong = doubt.suspects && step.after.cluster.up(id);
    const std::string name = layout.name();
    const std::string verdict = doubt.suspects ? "suspected" : "trusted";
    Mark& mark =
        addMark(figure, {"verdict", step.name(id), name}, Role::entry, layout.verdictOf(id),
                "By " + name + ' ' + step.name(id) + " is " + verdict +
                    (wrong ? ", and it is up: a false alarm." : "."));
    mark.of = {"server", step.name(id)};
    mark.lit = doubt.suspects != step.before.watch(id).by(layout.by).suspects;
    const Ink ink = doubt.suspects ? Ink::no : Ink::yes;
    const Rect cell = around({}, {verdictWidth - 8, verdictHeight});
    mark.add("cell", Box{cell, 6}, outlined(ink.soft(), ink, mark.lit ? 2.6 : 1.4));
    const Point sign{cell.x + 13, 0};
    mark.add("sign", doubt.suspects ? crossGlyph(sign, 7) : checkGlyph(sign, 7), stroked(ink, 1.9));
    mark.label("words", verdict, {cell.x + 26, 0}, size::small, Weight::semibold, Ink::text,
               Anchor::start);
    if (doubt.patience.running) {
        Part ring = part("patience", Arc{sign, 9, 0, 360}, stroked(ink, 1.6));
        ring.countdown = Countdown{doubt.patience.started.count(), doubt.patience.due.count()};
        mark.add(std::move(ring));
    }
    if (wrong && layout.pitch >= 50)
        mark.label("wrong", "but it is up", {0, verdictHeight / 2 + 9}, size::small,
                   Weight::regular, Ink::no);
}

void addLanes(Figure& figure, const Step& step, const Layout& layout) {
    const World& world = step.after;
    const std::string title =
        layout.isPhi() ? "PHI (THRESHOLD " + text::decimal(core::thresholdOf(world.settings), 1)
                       : "SILENCE (LIMIT " + shortTime(timeoutInForce(world));
    Mark& head = addMark(figure, {"head", layout.name()}, Role::decoration, Point{});
    head.add(heading("curves", title + ')', {layout.curves.x, layout.curves.y - 12}));
    // Just above the first verdict, however tall its lane is.
    head.add(heading("verdicts", layout.isPhi() ? "PHI" : "TIMEOUT",
                     layout.verdictOf(ServerId{1}) - Point{0, 24}, Anchor::middle));
    for (const ServerId id : world.cluster.servers()) {
        if (id == core::watcher) continue;
        addLane(figure, step, layout, id);
        addVerdict(figure, step, layout, id);
    }
}

}  // namespace

void addHeartbeats(Figure& figure, const Moment& moment, const Rect& area) {
    const Step step(moment);
    const std::size_t servers = step.after.cluster.size();
    const double radius =
        std::min({0.045 * area.width, 0.45 * area.height / static_cast<double>(servers), 30.0});
    const double watcherX = area.x + radius + 4;
    const double serverX = watcherX + 0.25 * area.width;
    const Layout layout(step.after, Detector::timeout, area, serverX + radius + 14);
    std::vector<Point> places{{watcherX, layout.curves.center().y}};
    for (std::size_t i = 1; i < servers; ++i)
        places.push_back({serverX, layout.middleOf(serverAt(i))});
    const ServerRing ring = ringAt(step.after, places, area, radius);
    // Tight outlines keep the sides of a partition clear of the lanes.
    ServerRing sides = ring;
    sides.rim = radius - 8;
    addSides(figure, sides);
    addWays(figure, ring);
    for (const ServerId id : step.after.cluster.servers())
        addServer(figure, step, ring, id, radius);
    addLanes(figure, step, layout);
    addTraffic(figure, moment, ring);
}

void addPhi(Figure& figure, const Moment& moment, const Rect& area) {
    const Step step(moment);
    addLanes(figure, step, Layout(step.after, Detector::phi, area, area.x + nameWidth));
}

}  // namespace lockstep::figures::detector

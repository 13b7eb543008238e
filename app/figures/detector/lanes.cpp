// SPDX-License-Identifier: GPL-3.0-or-later
// Heartbeats: from the servers to S1 on the left, and what S1 makes of them on the right.
#include "detector/phi.h"
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

using core::Detector;

constexpr double headHeight = 24;
constexpr double verdictWidth = 100;
constexpr double verdictHeight = 26;

// Where things are: a row for each server but S1.
struct Layout {
    Rect area;
    double pitch = 0;
    double radius = 0;
    double watcherX = 0;
    double serverX = 0;
    Rect curves;  // all lanes together
    bool brief = false;

    std::vector<Detector> detectors() const {
        if (brief) return {Detector::timeout};
        return {Detector::timeout, Detector::phi};
    }

    double middleOf(ServerId id) const {
        return curves.y + pitch * (static_cast<double>(id.index) - 0.5);
    }
    Rect laneOf(ServerId id) const {
        const double height = std::min(pitch - 10, pitch * 0.82);
        return {curves.x, middleOf(id) - height / 2, curves.width, height};
    }
    // Of the timeout's verdict, or phi's.
    Point verdictOf(ServerId id, Detector by) const {
        const double column = by == Detector::timeout ? 0.5 : 1.5;
        return {curves.right() + (brief ? 8 : 14) + verdictWidth * column, middleOf(id)};
    }
};

Layout layoutIn(const Rect& area, std::size_t servers, bool brief) {
    Layout layout;
    layout.area = area;
    layout.pitch = (area.height - headHeight) / static_cast<double>(servers - 1);
    layout.brief = brief;
    layout.radius = std::clamp(layout.pitch * 0.3, brief ? 16.0 : 10.0, brief ? 17.0 : 30.0);
    layout.watcherX = area.x + (brief ? 14 : 38);
    layout.serverX = area.x + 0.25 * area.width;
    const double x = layout.serverX + layout.radius + (brief ? 12 : 20);
    const double right = area.right() - (brief ? verdictWidth + 4 : 2 * verdictWidth + 16);
    layout.curves = {x, area.y + headHeight, right - x,
                     layout.pitch * static_cast<double>(servers - 1)};
    return layout;
}

std::vector<Point> placesOf(const Layout& layout, std::size_t servers) {
    std::vector<Point> places{{layout.watcherX, layout.curves.center().y}};
    for (std::size_t i = 1; i < servers; ++i)
        places.push_back({layout.serverX, layout.middleOf(serverAt(i))});
    return places;
}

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
    if (ofSilence && lane.height > 60)
        mark.write("limit", shortTime(timeoutInForce(world)), {-4, top + 4}, size::small,
                   Weight::semibold, Ink::no, Anchor::end);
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
    const std::string phi = text::decimal(core::phiOf(world, id), 1);
    Mark& mark = addMark(figure, "lane/" + step.name(id), Role::note, lane.corner(),
                         "Phi of " + step.name(id) + " is " + phi + '.');
    mark.of = "server/" + step.name(id);
    const core::Watch& watch = world.watch(id);
    mark.tip = step.name(id) + "\nphi " + phi;
    if (!watch.heard.empty()) {
        const core::Gaps gaps = core::gapsOf(watch, world.settings);
        mark.tip += "\nsilent for " + toText(world.cluster.now - watch.last()) + "\nusual gap " +
                    text::decimal(gaps.mean / 1000, 0) + " ms, give or take " +
                    text::decimal(gaps.deviation / 1000, 0) + " ms";
    }
    mark.lit = watch.heard != step.before.watch(id).heard;
    addCurve(mark, world, id, lane, layout.brief);
}

// --- The verdicts -----------------------------------------------------------

void addVerdict(Figure& figure, const Step& step, const Layout& layout, ServerId id, Detector by) {
    const core::Doubt& doubt = step.after.watch(id).by(by);
    const bool wrong = doubt.suspects && step.after.cluster.up(id);
    const std::string name = by == Detector::timeout ? "timeout" : "phi";
    const std::string verdict = doubt.suspects ? "suspected" : "trusted";
    Mark& mark = addMark(figure, "verdict/" + step.name(id) + '/' + name, Role::entry,
                         layout.verdictOf(id, by),
                         "By " + name + ' ' + step.name(id) + " is " + verdict +
                             (wrong ? ", and it is up: a false alarm." : "."));
    mark.of = "server/" + step.name(id);
    mark.lit = doubt.suspects != step.before.watch(id).by(by).suspects;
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

void addHead(Figure& figure, const World& world, const Layout& layout) {
    Mark& head = addMark(figure, "head", Role::decoration, {0, layout.area.y});
    const std::string threshold = text::decimal(core::thresholdOf(world.settings), 1);
    head.add(heading("curves", layout.brief ? "SILENCE" : "PHI, AND ITS THRESHOLD OF " + threshold,
                     {layout.curves.x, 12}));
    // Close above the first verdicts, however high a lane is.
    const double y = std::max(12.0, layout.middleOf(ServerId{1}) - layout.area.y - 24);
    for (const Detector by : layout.detectors()) {
        const std::string title = layout.brief              ? "VERDICT"
                                  : by == Detector::timeout ? "TIMEOUT"
                                                            : "PHI";
        head.add(heading(title, title, {layout.verdictOf(ServerId{1}, by).x, y}, Anchor::middle));
    }
}

}  // namespace

void addLanes(Figure& figure, const Moment& moment, const Rect& area, bool brief) {
    const Step step(moment);
    const std::size_t servers = step.after.cluster.size();
    const Layout layout = layoutIn(area, servers, brief);
    const ServerRing ring = ringAt(step.after, placesOf(layout, servers), area, layout.radius);
    addHead(figure, step.after, layout);
    // In brief the sides lie close around their servers.
    ServerRing sides = ring;
    if (brief) sides.rim = 10;
    addSides(figure, sides);
    addWays(figure, ring);
    for (const ServerId id : step.after.cluster.servers()) {
        addServer(figure, step, ring, id, layout.radius);
        if (id == core::watcher) continue;
        addLane(figure, step, layout, id);
        for (const Detector by : layout.detectors())
            addVerdict(figure, step, layout, id, by);
    }
    addTraffic(figure, moment, ring);
}

}  // namespace lockstep::figures::detector

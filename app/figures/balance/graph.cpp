// SPDX-License-Identifier: GPL-3.0-or-later
// The main panel: its layout, the clients, the load balancer and the links to the servers.
#include <algorithm>
#include <cmath>

#include "figures/balance/editing.h"
#include "figures/balance/scene.h"
#include "figures/kit/widgets.h"

namespace lockstep::figures::balance {
namespace {

constexpr double minCardPitch = 24;
constexpr double minLaneCardPitch = 17;
constexpr double maxCardPitch = 96;
constexpr double footerHeight = 24;

Layout layOutGraph(const Scene& scene, const Rect& area) {
    constexpr double minGraphHeight = 190;
    const bool isFrame = scene.view.needs.still;
    const bool isLane = scene.view.needs.miniature;
    const auto count = static_cast<double>(scene.size());
    Layout layout;
    layout.area = area;
    const double plotHeight = std::clamp(0.24 * area.height, 72.0, 120.0);
    if (scene.after.settings.service && !isFrame && !isLane && scene.size() <= maxServerRows &&
        area.height - plotHeight >= std::max(minGraphHeight, minCardPitch * count)) {
        layout.area.height -= plotHeight;
        layout.plot = {area.x, layout.area.bottom() + 4, area.width, plotHeight - 4};
    }
    if (!isFrame && !isLane && scene.size() <= maxServerRows &&
        layout.area.height - footerHeight >= std::max(minGraphHeight + 24, 32 * count)) {
        layout.area.height -= footerHeight;
        layout.hasFooter = true;
    }
    const double y = layout.area.center().y;
    layout.radius = isFrame ? 13 : isLane ? 19 : std::clamp(0.046 * area.width, 21.0, 30.0);
    layout.clients = {area.x + layout.radius + 8, y};
    layout.balancer = {
        area.x + (isFrame ? 14 : std::max(106.0, (isLane ? 0.2 : 0.27) * area.width)), y};
    const bool hasCards =
        isFrame || (scene.size() <= maxServerRows &&
                    layout.area.height >= (isLane ? minLaneCardPitch : minCardPitch) * count);
    const double links = isFrame    ? std::clamp(0.3 * area.width - 30, 20.0, 60.0)
                         : isLane   ? 0.12 * area.width
                         : hasCards ? std::clamp(0.22 * area.width, 88.0, 190.0)
                                    : std::clamp(0.1 * area.width - 12, 24.0, 90.0);
    const double left = layout.balancer.x + layout.radius + links;
    layout.servers = {left, area.y, area.right() - left, layout.area.height};
    if (hasCards) {
        layout.pitch.height = std::min(isFrame  ? 36
                                       : isLane ? 64
                                                : maxCardPitch,
                                       layout.area.height / count);
        layout.servers.height = layout.pitch.height * count;
        layout.servers.y = y - layout.servers.height / 2;
    }
    hasCards ? layOutCards(layout, scene) : layOutTiles(layout, scene);
    return layout;
}

void addClients(Figure& figure, const Scene& scene, const Layout& layout) {
    const core::Settings& settings = scene.after.settings;
    const std::string name = scene.after.setup->label("Clients");
    std::string load;
    if (settings.arrivals)
        load = text::decimal(static_cast<double>(*settings.arrivals) / 1e6, 1) + " req/s";
    if (settings.loop == core::Loop::closed) load = text::count(settings.clients, "client");
    addEdge(figure, {"link", "clients"}, {layout.clients, layout.balancer});
    Mark& mark = addMark(figure, "clients", Role::note, scene.hubLayer(), layout.clients,
                         load.empty() ? name + '.' : name + ": " + load + '.');
    addNodeBody(mark, {2 * layout.radius, 2 * layout.radius}, {.width = 1.6});
    if (layout.radius >= 25) addPeople(mark, {0, 2});
    if (layout.radius < 25) {
        mark.add("head", Circle{{0, -5}, 5}, stroked(Ink::follower, 1.4));
        mark.add("shoulders", Arc{{0, 11}, 9, -90, 180}, stroked(Ink::follower, 1.4));
    }
    // Long text starts at the panel's edge instead of crossing it.
    const auto centered = [&](const std::string& text, double size, double y) {
        return Point{std::max(0.0, textWidth(text, size, Weight::semibold) / 2 - layout.radius - 8),
                     y};
    };
    const std::string title =
        elided(name, layout.balancer.x - layout.area.x - 56, size::label, Weight::semibold);
    mark.label("title", title, centered(title, size::label, -layout.radius - 11), size::label,
               Weight::semibold, Ink::text);
    if (!load.empty()) {
        addMuted(mark, "load", load, centered(load, size::small, layout.radius + 11));
        return;
    }
    const std::string next = "next: " + std::to_string(scene.after.asked + 1);
    addMuted(addMark(figure, "next", Role::note, Layer::labels, layout.clients,
                     "Request " + std::to_string(scene.after.asked + 1) + " comes next."),
             "name", next, centered(next, size::small, layout.radius + 11));
}

void addBalancer(Figure& figure, const Scene& scene, const Layout& layout) {
    const bool isDown = scene.after.crashed;
    const double radius = layout.radius;
    Mark& mark = addMark(
        figure, "balancer", Role::note, scene.hubLayer(), layout.balancer,
        isDown ? "The load balancer has crashed."
               : "The load balancer. Algorithm: " + policyName(scene.after.settings.policy) + '.');
    addNodeBody(mark, {2 * radius, 2 * radius}, {.isDown = isDown, .width = 1.6});
    if (isDown) addCrashBadge(mark, onCircle({}, radius, 135), 7);
    if (scene.view.needs.still) {
        mark.label("name", "LB", {}, size::small, Weight::bold, Ink::text);
        return;
    }
    const bool holdsToken = scene.pick && scene.age >= scene.scoring().start &&
                            scene.age < scene.pick->phase.start + 0.1;
    if (!holdsToken)
        mark.add("stem", segment({-0.45 * radius, 0}, {}), stroked(Ink::follower, 1.6));
    for (int branch = -1; branch <= 1 && !holdsToken; ++branch) {
        const Point end{0.38 * radius, 0.36 * radius * branch};
        const std::string key = std::to_string(branch + 1);
        mark.add("branch" + key, segment({-0.08 * radius, 0}, end), stroked(Ink::follower, 1.6));
        mark.add("end" + key, Circle{end, 2.2}, filled(Ink::follower));
    }
    // The links leave to the right of the name.
    Mark& name =
        addMark(figure, {"balancer", "name"}, Role::decoration, Layer::nodes, layout.balancer);
    name.label(
        "name",
        layout.area.width >= 620 && !scene.view.needs.miniature ? "Load balancer" : "Balancer",
        {6, -radius - 11}, size::label, Weight::semibold, Ink::text, Anchor::end);
    if (isDown) addMuted(name, "state", "crashed", {4, radius + 11}, Anchor::end);
}

void addLink(Figure& figure, const Scene& scene, const Layout& layout, ServerId id) {
    const Path path = layout.linkTo(layout.doorOf(id).y);
    const bool isSampled = samples(scene.after.settings.policy) && scene.score(id) &&
                           (scene.winner || !scene.view.needs.still);
    Mark& mark =
        addMark(figure, {scene.view.needs.still ? "route" : "link", scene.name(id)},
                Role::decoration, scene.wins(id) || isSampled ? Layer::links : Layer::backdrop);
    const core::World& world = scene.believed(id);
    const bool isOut = !scene.view.needs.still && scene.isTakenOut(id);
    Style style = stroked(Ink::line, 1.6);
    if (!scene.view.needs.blanks && !scene.usable(world, id))
        style = exclusionOf(world, id).empty() ? stroked(Ink::muted, 1.2, Dash::dashed)
                                               : stroked(Ink::no, 1.6, Dash::dotted);
    if (isSampled && !isOut) style = stroked(scene.ink(id), 1.8, Dash::dashed);
    if (scene.wins(id) && !isOut) style = stroked(scene.ink(id), 2.6);
    if (scene.wins(id) && !isOut && !scene.view.needs.still)
        mark.add("glow", path, stroked(Ink::lit, 9));
    mark.add("line", path, style);
    double flash = 0;
    for (const auto& [step, plan] : scene.moving) {
        for (const Hop& hop : plan.hops)
            if (hop.kind == Hop::Kind::send && hop.server == id && step->age >= hop.phase.start)
                flash = std::max(flash, 1 - hop.phase.progress(step->age));
    }
    if (flash > 0 && scene.isFullSpeed())
        mark.add("flash", path, stroked(scene.ink(id), 3.4)).style.opacity = flash;
    if (scene.wins(id) && scene.view.needs.still)
        mark.add("head", arrowHead(layout.doorOf(id) - Point{4, 0}, {1, 0}, 8, 9),
                 filled(scene.ink(id)));
}

// A band to each server or group of rows, as wide as its share of the recent picks.
void addFlows(Figure& figure, const Scene& scene, const Layout& layout) {
    constexpr std::size_t maxBands = 6;
    const std::size_t columns = std::max<std::size_t>(1, layout.columns);
    const std::size_t rows = (scene.size() + columns - 1) / columns;
    const std::size_t group = layout.hasCards() ? 1 : columns * ((rows + maxBands - 1) / maxBands);
    std::vector<double> picks((scene.size() + group - 1) / group);
    for (std::size_t i = 0; i < scene.after.picks.size(); ++i)
        ++picks[scene.after.picks[i] / group];
    for (std::size_t i = 0; i < picks.size(); ++i) {
        const ServerId first = serverAt(i * group);
        const ServerId last = serverAt(std::min(scene.size(), (i + 1) * group) - 1);
        const double share =
            picks[i] / std::max(1.0, static_cast<double>(scene.after.picks.size()));
        const double width = std::min(2 * std::round(15 * share), layout.radius);
        addMark(figure, {"flow", i}, Role::decoration, Layer::backdrop)
            .add("band", layout.linkTo((layout.doorOf(first).y + layout.doorOf(last).y) / 2),
                 stroked(layout.hasCards() ? Paint(Ink::ground, scene.ink(first), 0.3) : Ink::line,
                         std::max(1.6, width)));
    }
}

// Below the cards: their headings, and a button that stays out of the way of the tokens.
void addFooter(Figure& figure, const Scene& scene, const Layout& layout) {
    const double top = layout.servers.bottom();
    if (layout.slots > 0) {
        Mark& mark = addMark(figure, "headings", Role::decoration, Layer::labels);
        addMuted(mark, "queue", "queue", {layout.queue.right() - 8, top + 6}, Anchor::end);
        addMuted(mark, "workers", layout.slots > 1 ? "workers" : "worker",
                 {layout.workers.center().x, top + 6});
    }
    const ViewState& view = scene.view;
    if (!view.controls || !view.needs.addButton || !view.controls->canChangeHeader) return;
    const double width = Widgets::buttonWidth("Add a server") + 14;
    const Rect rect{std::min(layout.servers.x, layout.queue.right() - width - 48), top, width,
                    footerHeight - 1};
    // The controller supplies the click.
    Widgets(figure, view.controls)
        .button({"add-node", rect, "Add a server", {}, Widget::Frame::dashed}, {})
        .click = nullptr;
}

}  // namespace

Rect Layout::rectOf(ServerId id) const {
    if (hasCards()) {
        const double gap = std::clamp(pitch.height / 8, 2.0, 10.0);
        return {servers.x, servers.y + offsetOf(id).y + gap / 2, servers.width, pitch.height - gap};
    }
    const std::size_t row = id.index / columns;
    const double gap = pitch.height >= 44 ? 4 : 2;
    return {servers.x + pitch.width * static_cast<double>(id.index % columns),
            servers.y + pitch.height * static_cast<double>(row), pitch.width - gap,
            pitch.height - gap};
}

Path Layout::linkTo(double y) const {
    const double bend = std::min(servers.x - balancer.x, 0.5 * (servers.x - balancer.x) + 20);
    const Point level{balancer.x + bend, y};
    return Path{}
        .moveTo(balancer)
        .curveTo({balancer.x + 0.3 * bend, std::lerp(balancer.y, y, 0.6)},
                 {balancer.x + 0.5 * bend, y}, level)
        .lineTo({servers.x, y});
}

void addServersPanel(Figure& figure, const Scene& scene, const Rect& area) {
    const Layout layout = layOutGraph(scene, area);
    const bool isFrame = scene.view.needs.still;
    if (!layout.hasCards() || (isCrowded(scene.after) && !isFrame)) addFlows(figure, scene, layout);
    for (std::size_t i = 0; layout.hasCards() && i < scene.size(); ++i)
        addLink(figure, scene, layout, serverAt(i));
    if (!isFrame) addClients(figure, scene, layout);
    addBalancer(figure, scene, layout);
    layout.hasCards() ? addCards(figure, scene, layout) : addTiles(figure, scene, layout);
    if (!isFrame && !scene.view.needs.miniature) addDecision(figure, scene, layout);
    if (!scene.view.needs.blanks) {
        addTraffic(figure, scene, layout);
    } else if (layout.hasCards()) {
        addTrays(figure, scene, layout, {});
    }
    if (layout.hasFooter) addFooter(figure, scene, layout);
    if (scene.view.controls) addRunControls(figure, scene, *scene.view.controls);
}

}  // namespace lockstep::figures::balance

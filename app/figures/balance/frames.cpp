// SPDX-License-Identifier: GPL-3.0-or-later
// The load balancer in a frame of the figure builder: an arrow to each server and its open
// requests.
#include <algorithm>

#include "figures/balance/scene.h"
#include "figures/kit/still_panel.h"

namespace lockstep::figures::balance {
namespace {

constexpr double balancerBoxWidth = 26;

// Why the server is skipped or how it differs. Whether it is skipped can be an answer.
std::string frameNoteOf(const Scene& scene, ServerId id, bool isBlank) {
    const std::string exclusion = isBlank ? "" : exclusionOf(scene.after, id);
    if (!exclusion.empty()) return exclusion;
    const std::string condition = conditionOf(scene.after, id).text;
    return condition.empty() && hasWeights(scene.after) ? "weight 1" : condition;
}

struct FanSizes {
    double name = 0;
    double note = 0;
    double requests = 0;  // at the busiest server

    double node() const { return std::max(24.0, name + 12) + (note > 0 ? note + 4 : 0); }
};

enum class FanLink : std::uint8_t { plain, sampled, picked };

void addFanLink(Mark& mark, Point from, Point to, FanLink kind) {
    const Point bend{(to.x - from.x) / 2, 0};
    const Point end = to - Point{kind == FanLink::picked ? 6.0 : 0.0, 0};
    mark.add("line", Path{}.moveTo(from).curveTo(from + bend, end - bend, end),
             kind == FanLink::plain     ? stroked(Ink::line, 1.2)
             : kind == FanLink::sampled ? stroked(Ink::request, 1.4, Dash::dashed)
                                        : stroked(Ink::request, 2.2));
    if (kind == FanLink::picked)
        mark.add("head", arrowHead(to - Point{4.5, 0}, {1, 0}, 8, 8), filled(Ink::request));
}

FanLink fanLinkOf(const Scene& scene, ServerId id) {
    if (scene.after.picked != scene.before.picked + 1) return FanLink::plain;
    if (scene.isPicked(id)) return FanLink::picked;
    const core::Policy policy = scene.after.settings.policy;
    const bool samples = policy == core::Policy::twoChoices || policy == core::Policy::ewma;
    return samples && scene.score(id) ? FanLink::sampled : FanLink::plain;
}

// Numbered if there is room. Otherwise they are dots, after their count.
void addFrameRequests(Mark& mark, const Scene& scene, ServerId id, Rect tray, double largest) {
    constexpr double numberedPitch = 19;
    std::vector<core::RequestNumber> numbers;
    for (core::Slot slot = 0; slot < scene.after.requests.size(); ++slot) {
        const core::Request& request = scene.after.requests[slot];
        if (request.number != 0 && request.server == id) numbers.push_back(request.number);
    }
    std::sort(numbers.begin(), numbers.end());
    const bool isNumbered =
        largest * numberedPitch <= tray.width && scene.after.asked < 100 && tray.height >= 16;
    if (!isNumbered) {
        const double width = textWidth(text::decimal(largest), size::small, Weight::bold) + 6;
        mark.label("count", std::to_string(numbers.size()), {tray.x + width - 4, 0}, size::small,
                   Weight::semibold, Ink::text, Anchor::end);
        tray = {tray.x + width, tray.y, tray.width - width, tray.height};
    }
    const double pitch =
        isNumbered ? numberedPitch : std::min(13.0, tray.width / std::max(1.0, largest));
    if (pitch < 5)
        return addMeter(mark, {static_cast<double>(numbers.size()) / largest},
                        {tray.x, -4, tray.width, 8});
    for (std::size_t i = 0; i < numbers.size(); ++i) {
        const std::string number = std::to_string(numbers[i]);
        const Point at{tray.x + pitch * (static_cast<double>(i) + 0.5), 0};
        const bool isNew =
            fanLinkOf(scene, id) == FanLink::picked && scene.picks.back().request == numbers[i];
        mark.add("request" + number, Circle{at, 0.43 * pitch},
                 outlined(isNew ? Ink::request : Ink::request.soft(), Ink::request, 1));
        if (isNumbered)
            mark.label("number" + number, number, at, size::small, Weight::medium,
                       isNew ? Ink::request.on() : Ink::text);
    }
}

void addFan(Figure& figure, const Scene& scene, const FanSizes& sizes, const Rect& area,
            bool isBlank) {
    const double pitch = std::min(38.0, area.height / static_cast<double>(scene.size()));
    const double height = std::min(24.0, pitch - 2);
    const Point hub{area.x + balancerBoxWidth + 1, area.center().y};
    const double left = hub.x + std::clamp(0.3 * (area.right() - hub.x - sizes.node()), 22.0, 60.0);
    Mark& balancer =
        addMark(figure, "balancer", Role::node, Layer::nodes, hub - Point{balancerBoxWidth / 2, 0},
                "The load balancer. Algorithm: " + policyName(scene.after.settings.policy) + '.');
    balancer.add("body", Box{around({}, {balancerBoxWidth, 32}), 6},
                 outlined(Ink::follower.soft(), Ink::follower, 1.6));
    balancer.label("name", "LB", {}, size::small, Weight::bold, Ink::text);
    Point at{left, hub.y - pitch * static_cast<double>(scene.size() - 1) / 2};
    for (std::size_t i = 0; i < scene.size(); ++i, at.y += pitch) {
        const ServerId id = serverAt(i);
        const FanLink link = isBlank ? FanLink::plain : fanLinkOf(scene, id);
        if (isBlank || link != FanLink::plain || scene.usable(scene.after, id))
            addFanLink(addMark(figure, {"route", scene.name(id)}, Role::decoration,
                               link == FanLink::plain ? Layer::backdrop : Layer::links),
                       hub, at, link);
        const Ink ink = Scene::ink(id);
        Mark& node = addMark(figure, {"server", scene.name(id)}, Role::node, Layer::nodes, at,
                             describe(scene.after, id));
        node.add("body", Box{{0, -height / 2, sizes.node(), height}, 5},
                 scene.works(id) ? outlined(ink.soft(), ink, 1.4)
                                 : outlined(Ink::ground, Ink::muted, 1.2, Dash::dashed));
        node.label(
            "name",
            scene.names.shortened(scene.label(id), sizes.name + 1, size::small, Weight::bold),
            {std::max(12.0, sizes.name / 2 + 6), 0}, size::small, Weight::bold, Ink::text);
        if (const std::string note = frameNoteOf(scene, id, isBlank); !note.empty())
            addMuted(node, "note", note, {sizes.node() - 5, 0}, Anchor::end);
        const Rect tray{sizes.node() + 4, -height / 2, area.right() - left - sizes.node() - 4,
                        height};
        Mark& requests =
            addMark(figure, {"requests", scene.name(id)}, Role::note, at,
                    scene.label(id) + " has " +
                        text::count(scene.after.server(id).conns, "open request") + '.');
        isBlank ? addBlank(requests, "blank", tray)
                : addFrameRequests(requests, scene, id, tray, sizes.requests);
    }
}

Panel fanPanel(const Scene& scene, const FanSizes& sizes, bool isBlank) {
    const auto rows = static_cast<double>(std::max<std::size_t>(2, scene.size()));
    const double fixed = balancerBoxWidth + sizes.node();
    const double tray = std::clamp(28.0 * (scene.after.asked / rows + 2), 110.0, 240.0);
    Panel panel{
        "servers",
        {{Dock::center,
          {fixed + 68, 17 * rows},
          {fixed + tray, std::min(36 * rows, 100 + 14 * rows)}}},
        [=](Figure& figure, const Rect& area) { addFan(figure, scene, sizes, area, isBlank); }};
    panel.frame.legend.push_back({"LB is the load balancer."});
    if (isBlank) return panel;
    panel.frame.legend.push_back(
        {"open request", [](Mark& mark) {
             mark.add("request", Circle{{}, 6}, outlined(Ink::request.soft(), Ink::request, 1));
         }});
    for (const FanLink kind : {FanLink::picked, FanLink::sampled}) {
        bool isUsed = false;
        for (std::size_t i = 0; i < scene.size(); ++i)
            isUsed = isUsed || fanLinkOf(scene, serverAt(i)) == kind;
        if (isUsed)
            panel.frame.legend.push_back(
                {kind == FanLink::picked ? "picked" : "also sampled", [kind](Mark& mark) {
                     addFanLink(mark, {-9, 0}, {9, 0}, kind);
                 }});
    }
    return panel;
}

ValueTable frameTotals(const core::World& world) {
    ValueTable table;
    table.rows.push_back({{"total", "requests"}, "Requests", text::grouped(world.asked)});
    table.rows.push_back({{"total", "failed"}, "Failed", text::grouped(world.failed)});
    table.rows.push_back({{"total", "rejected"}, "Rejected", text::grouped(world.rejected)});
    if (!world.settings.service) return table;
    for (const int percent : {50, 99}) {
        const std::string fact = 'p' + std::to_string(percent);
        const auto time = world.latencies.percentile(percent);
        table.rows.push_back(
            {{"total", fact}, fact + " latency", time ? shortTime(*time, 3) : "–"});
    }
    return table;
}

}  // namespace

bool hasWeights(const core::World& world) {
    return std::any_of(world.servers.begin(), world.servers.end(),
                       [](const core::Server& one) { return one.weight != 1; });
}

std::vector<double> measureFrame(const Moment& moment) {
    const Scene scene(moment);
    FanSizes sizes;
    for (std::size_t i = 0; i < std::min(scene.size(), maxFrameServers); ++i) {
        const ServerId id = serverAt(i);
        sizes.name = std::max(sizes.name, textWidth(scene.label(id), size::small, Weight::bold));
        for (const bool isBlank : {false, true})
            sizes.note =
                std::max(sizes.note, textWidth(frameNoteOf(scene, id, isBlank), size::small));
        sizes.requests = std::max<double>(sizes.requests, scene.after.server(id).conns);
    }
    return {std::min(sizes.name, 120.0), sizes.note, sizes.requests};
}

std::vector<Panel> framePanels(const Moment& moment, const ViewState& view) {
    const Scene scene(moment);
    const std::vector<double> own = measureFrame(moment);
    const FanSizes sizes{reservedOr(view, 0, own[0]), reservedOr(view, 1, own[1]),
                         reservedOr(view, 2, own[2])};
    std::vector<Panel> panels;
    if (scene.size() <= maxFrameServers) {
        panels.push_back(fanPanel(scene, sizes, view.isBlank));
    } else {
        panels.push_back({"servers",
                          {{Dock::center, {200, 110}, {280, 170}}},
                          view.isBlank ? blankArea("servers") : drawWith(addSpread, scene)});
    }
    if (auto lookup = lookupPanel(scene)) {
        if (view.isBlank) lookup->draw = blankArea("lookup");
        panels.push_back(stillPanel(std::move(*lookup)));
    }
    panels.push_back(pickTablePanel(moment, view));
    panels.push_back(valuesPanel("totals", "", frameTotals(scene.after), view));
    return panels;
}

}  // namespace lockstep::figures::balance

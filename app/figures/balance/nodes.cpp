// SPDX-License-Identifier: GPL-3.0-or-later
// The clients, the load balancer, and a row for each server: its connections, its node and a tray.
#include <fmt/format.h>

#include <algorithm>

#include "figures/balance/scene.h"
#include "figures/kit/card.h"

namespace lockstep::figures::balance {
namespace {

constexpr std::uint32_t maxConnectionLines = 8;
// With more servers, a count on a link would seem to belong to a neighbor.
constexpr std::size_t maxServersWithPills = 4;
constexpr double trayGap = 12;
constexpr double trayPadding = 8;
constexpr double trayLine = 18;
constexpr double trayNoteWidth = 54;
constexpr double maxTrayHeight = 116;
constexpr double minWidthForPills = 150;

std::string loadText(const core::Settings& settings) {
    if (settings.loop == core::Loop::closed) return text::count(settings.clients, "client");
    if (!settings.arrivals) return {};
    const std::string rate = text::decimal(static_cast<double>(*settings.arrivals) / 1e6, 1);
    return rate + (rate.size() > 2 ? " req/s" : " requests/s");
}

void addClientsNode(Figure& figure, const Scene& scene) {
    constexpr double minRadiusForIcon = 32;
    const std::string name = scene.after.setup->label("Clients");
    const std::string load = loadText(scene.after.settings);
    const bool hasIcon = scene.clients.radius >= minRadiusForIcon;
    Mark& mark = addNode(figure, "clients", scene.clients,
                         load.empty() ? name + '.' : name + ": " + load + '.');
    mark.role = Role::note;
    if (hasIcon) addPeople(mark, {0, -6});
    mark.label("title", name, {0, hasIcon ? 15.0 : 0.0}, hasIcon ? size::label : size::small,
               Weight::bold, Ink::text);
    if (!load.empty()) addPill(mark, "load", load, {0, scene.clients.radius + 12});
}

void addBalancerNode(Figure& figure, const Scene& scene) {
    GraphNode node = scene.balancer;
    node.isDown = scene.after.crashed;
    Mark& mark = addNode(figure, "balancer", node,
                         node.isDown ? "The load balancer has crashed." : "The load balancer.");
    mark.role = Role::note;
    mark.lit = !scene.picks.empty();
    const double size = node.radius >= 38 ? size::heading : size::small;
    mark.label("line1", "Load", {0, -size * 0.62}, size, Weight::bold, Ink::text);
    mark.label("line2", "balancer", {0, size * 0.62}, size, Weight::bold, Ink::text);
    if (node.isDown) addPill(mark, "state", "crashed", {0, node.radius + 9}, Ink::down);
}

class ServerRow {
public:
    ServerRow(Figure& figure, const Scene& scene, ServerId id)
        : figure_(figure),
          scene_(scene),
          id_(id),
          server_(scene.after.server(id)),
          center_(scene.centerOf(id)),
          condition_(conditionOf(scene.after, id)),
          hasPill_(scene.linkWidth() >= minWidthForPills && scene.size() <= maxServersWithPills),
          showsState_(scene.rowHeight >= 2 * scene.serverRadius + 26 || scene.serverRadius >= 34) {}

    // Returns the part of the tray that is left for the requests.
    Rect draw() {
        addConnections();
        addServerNode();
        return addTray();
    }

private:
    Phrase openText() const {
        return revealing("active.SERVER", std::to_string(server_.conns) + " open");
    }

    // One line for each open request. If there are more than fit, a band fills the gaps.
    void addConnections() {
        const Flight route = scene_.routeTo(id_);
        const Point to = center_ - scene_.balancer.center;
        const Point along = unit(to);
        const double spacing =
            scene_.serverRadius / (scene_.size() <= maxServersWithPills ? 6.5 : 9);
        const bool isUsable = scene_.usable(scene_.after, id_);
        Mark& link = addMark(figure_, {"link", scene_.name(id_)}, Role::decoration, Layer::links,
                             scene_.balancer.center);
        link.lit = scene_.isPicked(id_);
        if (server_.conns == 0) {
            link.add("idle", segment(route.from - link.place, route.to - link.place),
                     isUsable ? stroked(Ink::muted, 1.2, Dash::dashed)
                              : stroked(Ink::no, 1.8, Dash::dotted))
                .style.opacity = 0.6;
        }
        const std::uint32_t lines = std::min(server_.conns, maxConnectionLines);
        if (server_.conns > lines)
            link.add("band", segment({}, to), stroked(Ink::follower, spacing * lines))
                .style.opacity = 0.45;
        for (std::uint32_t i = 0; i < lines; ++i) {
            const Point offset = Point{-along.y, along.x} * (spacing * (i - (lines - 1) / 2.0));
            link.add("line" + std::to_string(i), segment(offset, to + offset),
                     stroked(Ink::follower, std::min(1.8, spacing / 2)));
        }
        if (!hasPill_) return;
        const Phrase text = openText();
        addPillNote(figure_, {"connections", scene_.name(id_)},
                    pointAtX(route, scene_.servers.x - 30),
                    {text.text, Ink::muted, "active.SERVER"}, scene_.label(id_) + ": " + text + '.',
                    Layer::labels);
    }

    void addServerNode() {
        const double radius = scene_.serverRadius;
        GraphNode node{center_, radius, {}};
        node.isDown = !scene_.works(id_);
        // A crowded row has no space above the node for a long name, so the tray takes it.
        const std::string name = scene_.label(id_);
        const double width = textWidth(name, size::small, Weight::bold);
        const bool fitsAbove = scene_.rowHeight >= 2 * radius + 46 && width <= 2 * radius + trayGap;
        if (width <= 2 * radius - 7 || fitsAbove) node.name = name;
        hasName_ = !node.name.empty();
        if (showsState_) node.state = stateText();
        Mark& mark =
            addNode(figure_, {"server", scene_.name(id_)}, node, describe(scene_.after, id_));
        const bool isNew = id_.index >= scene_.before.servers.size();
        mark.lit = isNew || scene_.isPicked(id_) || scene_.before.up(id_) != scene_.after.up(id_);
        if (!node.isDown && scene_.after.cluster.machine(id_).slow > 1)
            mark.add("slow", Circle{{}, radius}, stroked(Ink::candidate, 3)).reveals =
                "mean.SERVER";
    }

    bool hasWeights() const {
        for (const ServerId id : scene_.after.cluster.servers())
            if (scene_.after.server(id).weight != 1) return true;
        return false;
    }

    // While its condition is hidden, a server looks like any other.
    Phrase stateText() const {
        const char* const activity = server_.conns > 0 ? "busy" : "idle";
        if (condition_.empty() && hasWeights())
            return revealing("weight.SERVER", "weight 1", activity);
        if (condition_.empty()) return activity;
        return revealing(condition_.spoilers.front().fact, condition_.text, activity);
    }

    Phrase trayTitle(double width) const {
        const auto& service = scene_.after.settings.service;
        const auto fitting = [&](const std::string& longer, const std::string& shorter) {
            return textWidth(longer, size::label, Weight::semibold) <= width ? longer : shorter;
        };
        if (!service) {
            // Requests that were open from the start do not count as picks.
            for (const auto& given : scene_.after.setup->scenario.givens) {
                for (const auto& option : given.settings)
                    if (option.name == "active") return "Open requests";
            }
            const std::string count = "Received " + std::to_string(server_.picks);
            const double share = static_cast<double>(server_.picks) /
                                 std::max(1.0, static_cast<double>(scene_.after.picked));
            return revealing(
                "picks.SERVER",
                fitting(server_.picks == 0 ? "No requests yet"
                                           : count + " (" + text::percent(share) + " of total)",
                        count),
                "Open requests");
        }
        const std::string time = shortTime((service->low + service->high) / 2 *
                                           scene_.after.cluster.machine(id_).slow / server_.speed);
        return revealing("mean.SERVER", fitting(time + " per request", time + " each"),
                         "Open requests");
    }

    // As many counts as fit.
    Phrase trayFooter(double width) const {
        Phrase footer;
        const auto add = [&](const Phrase& count) {
            const std::string gap = footer.empty() ? "" : "   ";
            if (textWidth(footer.text + gap + count.text, size::small, Weight::medium) > width)
                return;
            footer += revealing(count.spoilers.front().fact, gap + count.text);
        };
        if (!showsState_ && !condition_.empty()) add(condition_);
        if (!hasPill_ && server_.conns > 0) add(openText());
        if (server_.waiting > 0)
            add(revealing("queue.SERVER", fmt::format("{} waiting", server_.waiting)));
        if (server_.failed > 0)
            add(revealing("failed.SERVER", fmt::format("{} failed", server_.failed)));
        if (server_.dropped > 0)
            add(revealing("dropped.SERVER", fmt::format("{} dropped", server_.dropped)));
        if (server_.finished > 0)
            add(revealing("finished.SERVER", fmt::format("{} finished", server_.finished)));
        return footer;
    }

    Rect addTray() {
        const double left = center_.x + scene_.serverRadius + trayGap;
        const double height =
            std::min(scene_.rowHeight - std::min(10.0, scene_.rowHeight / 8), maxTrayHeight);
        const Rect card{0, -height / 2, scene_.servers.right() - left, height};
        addEdge(figure_, {"stem", scene_.name(id_)}, {center_, {left, center_.y}},
                stroked(Ink::follower, 1.6));
        Mark& mark = addMark(figure_, {"requests", scene_.name(id_)}, Role::note, Layer::nodes,
                             {left, center_.y}, "The requests at " + scene_.label(id_) + '.');
        mark.of = {"server", scene_.name(id_)};

        addCard(mark, card);
        Rect rest{trayPadding, card.y + 2, card.width - 2 * trayPadding, height - 4};
        const bool hasTitle = height >= 2 * trayLine + 30;
        if (hasTitle) {
            const Phrase title = hasName_ ? trayTitle(rest.width) : shortName(rest.width);
            mark.label("title", title, {rest.x, rest.y + 12}, size::label, Weight::semibold,
                       Ink::text, Anchor::start);
            rest = {rest.x, rest.y + trayLine + 2, rest.width, rest.height - trayLine - 2};
        }
        const bool needsName = !hasName_ && !hasTitle;
        if (height >= trayLine + 28) {
            rest.height -= trayLine;
            mark.label("footer", needsName ? shortName(rest.width) : trayFooter(rest.width),
                       {rest.x, rest.bottom() + 7}, size::small, Weight::medium, Ink::muted,
                       Anchor::start);
        } else {
            const double width = needsName ? rest.width * 0.6 : trayNoteWidth;
            mark.label("footer", needsName ? shortName(width) : trayFooter(width),
                       {rest.right(), 0}, size::small, Weight::medium, Ink::muted, Anchor::end);
            rest.width -= width + 2;
        }
        return moved(rest, mark.place);
    }

    Phrase shortName(double width) const {
        return scene_.names.shortened(scene_.label(id_), width, size::label, Weight::semibold);
    }

    Figure& figure_;
    const Scene& scene_;
    ServerId id_;
    const core::Server& server_;
    Point center_;
    Phrase condition_;
    bool hasPill_;     // with the number of connections, on the link
    bool showsState_;  // in or below the node
    bool hasName_ = true;
};

}  // namespace

void addClientsAndBalancer(Figure& figure, const Scene& scene) {
    addEdge(figure, {"link", "clients"}, routeBetween(scene.clients, scene.balancer));
    addClientsNode(figure, scene);
    addBalancerNode(figure, scene);
}

void addServerRows(Figure& figure, const Scene& scene) {
    std::vector<Rect> trays(scene.size());
    for (std::size_t i = 0; i < scene.size(); ++i)
        trays[i] = ServerRow(figure, scene, serverAt(i)).draw();
    addOpenRequests(figure, scene, trays);
}

}  // namespace lockstep::figures::balance

// SPDX-License-Identifier: GPL-3.0-or-later
// The caller with its threads, the breaker, and the hosts behind it. The latest call travels as far
// as it gets, and the reason for the breaker's state hangs below the breaker.
#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "figures/breaker/scene.h"
#include "figures/kit/card.h"
#include "figures/kit/count.h"
#include "figures/kit/graph.h"
#include "figures/kit/node_graph.h"

namespace lockstep::figures::breaker {
namespace {

constexpr double minNodeRadius = 34;
constexpr double notesHeight = 49;  // below the caller and the host
constexpr double reasonGap = 8;
constexpr double hostRowHeight = 26;
constexpr double minLinkLength = 72;  // for the labels of the latest call
constexpr double minGateWidth = 84;
constexpr double threadPitch = 23;
constexpr std::size_t maxHostRows = 8;

std::size_t hostRows(const core::World& world) {
    return std::min(core::hostCount(world), maxHostRows);
}

// Up to two hosts are circles, and more are a column of boxes.
double hostWidth(const Scene& scene) {
    double name = 0;
    for (std::size_t i = 0; i < hostRows(scene.after); ++i)
        name = std::max(name, textWidth(scene.hostLabel(serverAt(i)), size::small, Weight::bold));
    return hostRows(scene.after) > 2 ? std::max(name + 62, 96.0)
                                     : std::max(name + 10, 2 * minNodeRadius);
}

class BreakerGraph {
public:
    BreakerGraph(Figure& figure, const Scene& scene, const Rect& area)
        : figure_(figure),
          scene_(scene),
          world_(scene.after),
          area_(area),
          failing_(failingHosts(scene.moment)),
          latest_(latestCall(scene.moment)),
          rows_(hostRows(world_)) {
        const double maxRadius = std::clamp(area.width / 11, minNodeRadius, 58.0);
        const double maxHeight =
            rows_ > 1 ? 300 : std::max(2 * maxRadius, hostWidth(scene)) + notesHeight + 14;
        const double height = std::min(area.height - reasonHeight - reasonGap, maxHeight);
        nodes_ = {area.x, area.y + (area.height - height - reasonHeight - reasonGap) / 2,
                  area.width, height};
        // With several hosts, the caller is centered and has text both above and below it.
        radius_ =
            std::clamp((height - (rows_ > 1 ? 2 : 1) * notesHeight) / 2, minNodeRadius, maxRadius);
        y_ = rows_ > 1 ? nodes_.center().y : nodes_.y + (height - notesHeight) / 2;
        const double inset = std::clamp((area.width - 440) / 8, 0.0, 40.0);
        callerX_ = area.x + inset + radius_;
        const double hostRadius = std::min(radius_, height / static_cast<double>(rows_) / 2 - 8);
        hostHalfWidth_ = std::max(hostWidth(scene) / 2, rows_ == 1 ? radius_ : hostRadius);
        hostX_ = area.right() - inset - hostHalfWidth_;
        gate_ = around({(callerX_ + radius_ + hostX_ - hostHalfWidth_) / 2, y_},
                       {std::max(minGateWidth, 2.4 * radius_), 2 * radius_});
    }

    void draw() {
        addLinksAndMessages();
        addCaller();
        addThreads();
        if (hasGatePerHost()) {
            for (std::size_t row = 0; row < rows_; ++row)
                addHostGate(row);
        } else {
            scene_.many() ? addGateGroup() : addGate();
        }
        for (std::size_t row = 0; row < rows_; ++row)
            addHost(row);
        if (latest_) addCallLabels(*latest_);
        const double width = std::min(area_.width, 340.0);
        const Rect card{std::clamp(gate_.center().x - width / 2, area_.x, area_.right() - width),
                        nodes_.bottom() + reasonGap, width, reasonHeight};
        if (!scene_.many())
            addEdge(figure_, {"reason", "tether"},
                    {{gate_.center().x, gate_.bottom()}, {gate_.center().x, card.y}},
                    stroked(Ink::muted, 1.4, Dash::dotted))
                .reveals = "state";
        addReason(figure_, scene_, card);
    }

private:
    bool hasGatePerHost() const {
        return scene_.many() && world_.around.callers == 1 && world_.guards.size() == rows_;
    }
    double rowY(std::size_t row) const {
        if (rows_ == 1) return y_;
        return nodes_.y +
               nodes_.height * (static_cast<double>(row) + 0.5) / static_cast<double>(rows_);
    }
    // From the caller to the breaker, and from the breaker to the host.
    Flight inboundLink(std::size_t row) const {
        return {{callerX_ + radius_, y_}, {gate_.x, hasGatePerHost() ? rowY(row) : y_}};
    }
    Flight outboundLink(std::size_t row) const {
        return {{gate_.right(), hasGatePerHost() ? rowY(row) : y_},
                {hostX_ - hostHalfWidth_, rowY(row)}};
    }

    // The graph's nodes are the caller, then the breakers, and then the hosts.
    void addLinksAndMessages() {
        const std::size_t firstHost = 1 + (hasGatePerHost() ? rows_ : 1);
        const auto gateOf = [&](std::size_t row) { return hasGatePerHost() ? 1 + row : 1; };
        NodeGraph graph{area_};
        graph.nodes.resize(firstHost + rows_);
        graph.linkKind = [&](std::size_t a, std::size_t b) {
            return a == (b < firstHost ? 0 : gateOf(b - firstHost)) ? LinkKind::plain
                                                                    : LinkKind::none;
        };
        graph.linkEnds = [&](std::size_t, std::size_t b) {
            return b < firstHost ? inboundLink(b - 1) : outboundLink(b - firstHost);
        };
        GraphTraffic traffic;
        if (latest_ && latest_->sign != Sign::starved) {
            // The simulation has no network delay, so messages move while the step is animated.
            const auto send = [&](const char* kind, std::size_t from, std::size_t to,
                                  PacketLook look) {
                traffic.messages.push_back(
                    {{kind, latest_->number}, from, to, figure_.time, figure_.time});
                traffic.messages.back().look = look;
            };
            const std::size_t row = std::min<std::size_t>(latest_->host.index, rows_ - 1);
            if (latest_->sign == Sign::refused) {
                send("request", 0, gateOf(row), PacketLook::request);
                send("response", gateOf(row), 0, PacketLook::no);
            } else if (latest_->sign == Sign::waiting) {
                send("request", gateOf(row), firstHost + row, PacketLook::request);
            } else {
                send("response", firstHost + row, gateOf(row),
                     latest_->sign == Sign::bad ? PacketLook::no : PacketLook::yes);
                traffic.messages.back().ink = inkOf(latest_->sign);
            }
        }
        const std::size_t first = figure_.marks.size();
        drawGraph(figure_, graph, std::move(traffic), [] {});
        // There is no network either, so links cannot be cut and messages cannot be dropped.
        for (Mark& mark : std::span(figure_.marks).subspan(first)) {
            mark.role = Role::decoration;
            mark.description = {};
            if (mark.flight) mark.reveals = "last";
        }
    }

    // --- The caller ---------------------------------------------------------

    std::size_t threadLimit() const {
        return std::size_t{world_.around.threads.value_or(0)} * world_.around.callers;
    }

    void addCaller() {
        const std::uint32_t callers = world_.around.callers;
        GraphNode node{{callerX_, y_},
                       radius_,
                       labelOr(*world_.setup, "caller", callers == 1 ? "Caller" : "Callers")};
        if (callers > 1) node.state = "× " + std::to_string(callers);
        if (threadLimit() > 0 && world_.calls.size() >= threadLimit()) {
            node.state = revealing("calls", "blocked");
            node.ink = Ink::no;
        }
        addNode(figure_, "caller", node, node.name + '.');
    }

    // One box per thread. Without a thread limit, one box per call in progress.
    void addThreads() {
        const std::size_t busy = world_.calls.size();
        const std::size_t all = std::max(threadLimit(), busy);
        const double top = y_ + radius_ + 10;
        const auto centered = [&](double width) { return std::max(area_.x, callerX_ - width / 2); };
        Phrase note;
        if (all > 0) {
            note = revealing("calls", threadLimit() > 0 ? fmt::format("{} of {} busy", busy,
                                                                      text::count(all, "thread"))
                                                        : text::count(busy, "call") + " waiting");
        } else if (world_.around.fallback) {
            note = world_.answeredAt
                       ? "cached response" +
                             revealing(
                                 "age",
                                 ", " + shortTime(world_.cluster.now - *world_.answeredAt) + " old")
                       : revealing("age", "no cached response", "response cache");
        }
        if (note.empty()) return;
        Mark& mark =
            addMark(figure_, all > 0 ? "threads" : "cache", Role::note, Layer::labels, {}, note);
        mark.label(
            "note", note,
            {centered(textWidth(note.text, size::small, Weight::medium)), top + (all > 0 ? 31 : 8)},
            size::small, Weight::medium, Ink::text, Anchor::start);
        if (all == 0) return;
        const double room = std::min(gate_.x - area_.x - 8, 8 * threadPitch);
        const double width =
            std::min(room, threadPitch * static_cast<double>(std::max<std::size_t>(all, 3)));
        const Rect row{centered(width), top - 2, width, threadPitch};
        const Size cell{threadPitch, threadPitch};
        const CountGrid grid({row, busy, {11.5, 11.5}, cell, CountAlign::center, threadLimit()});
        if (grid.places() < threadLimit())
            return addMeter(mark, {static_cast<double>(busy) / static_cast<double>(all)},
                            grown(row, -3));
        mark.layer = Layer::nodes;
        mark.add("row", Box{row, 4}, filled(Ink::none));
        grid.addRest(mark);
        for (std::size_t i = 0; i < grid.shown(); ++i) {
            const std::string call = std::to_string(world_.calls[i].number);
            Mark& thread =
                addMark(figure_, {"thread", i}, Role::entry, grid.center(i),
                        revealing("calls", "A thread is waiting for call " + call + '.'));
            thread.add("slot", Box{grown(around({}, grid.cell()), -1.5), 3},
                       outlined(Ink::request.soft(), Ink::request, 1.4));
            if (call.size() <= 2 && grid.cell().width >= 19)
                thread.label("call", call, {}, size::small, Weight::semibold, Ink::text).reveals =
                    "calls";
        }
    }

    // --- Breakers -----------------------------------------------------------

    Mark& addGateBox(ItemId id, Point center, Size box, Ink ink, Phrase description) {
        Mark& mark = addMark(figure_, std::move(id), Role::node, Layer::nodes, center,
                             std::move(description));
        mark.add("body", Box{around({}, box), std::min(12.0, box.height / 3)},
                 outlined(ink.soft(), ink, 2));
        return mark;
    }

    void addGate() {
        const State state = scene_.breaker().state;
        const bool throttles = scene_.throttles();
        const Ink ink = throttles ? Ink::follower : inkOf(state);
        const std::string name =
            labelOr(*world_.setup, "breaker", throttles ? "Throttle" : "Breaker");
        const std::string status = throttles ? "adaptive" : core::stateText(state);
        Mark& mark = addGateBox("gate", gate_.center(), {gate_.width, gate_.height}, ink,
                                name + revealing("state", ": " + status) + '.');
        mark.lit = scene_.was() != state;
        const double textSize = radius_ > 42 ? size::heading : size::label;
        mark.label("name", name, {0, throttles ? -7 : -0.66 * radius_}, textSize, Weight::bold,
                   Ink::text);
        // Newcomers read "closed" as "blocked", so spell it out where there is room.
        const std::string explained = status + ": calls pass";
        const bool explains =
            !throttles && state == State::closed &&
            textWidth(explained, size::small, Weight::semibold) <= gate_.width - 6;
        mark.label("state", explains ? explained : status, {0, throttles ? 10 : 0.64 * radius_},
                   explains ? size::small : size::label, Weight::semibold, ink);
        if (throttles) return;
        const double half = 0.42 * radius_;
        mark.add("in", segment({-gate_.width / 2, 0}, {-half - 4, 3}), stroked(ink, 2));
        mark.add("out", segment({half + 4, 3}, {gate_.width / 2, 0}), stroked(ink, 2));
        addSwitch(mark, state, {0, 3}, 2 * half);
        concealState(mark, "state");
        mark.label("unknown", "?", {0, 6}, size::title, Weight::bold, Ink::muted).standsInFor =
            "state";
    }

    void addHostGate(std::size_t row) {
        const State state = world_.guards[row].breaker.state;
        const double height = std::min(nodes_.height / static_cast<double>(rows_) - 4, 48.0);
        const bool isTall = height >= 36;
        const std::string status = core::stateText(state);
        Mark& mark = addGateBox({"gate", world_.setup->name(serverAt(row))},
                                {gate_.center().x, rowY(row)}, {gate_.width, height}, inkOf(state),
                                "The breaker for " + scene_.hostLabel(serverAt(row)) +
                                    revealing("state.BREAKER", " is " + status) + '.');
        mark.lit = scene_.before.guards[row].breaker.state != state;
        if (isTall) mark.label("name", "Breaker", {0, -8}, size::label, Weight::bold, Ink::text);
        const bool hasRoom = !isTall && gate_.width >= 108;
        mark.label("state", hasRoom ? "breaker " + status : status, {0, isTall ? 9.0 : 0.0},
                   size::small, Weight::semibold, inkOf(state));
        concealState(mark, "state.BREAKER");
    }

    // One dot per breaker, and below them how many are in each state.
    void addGateGroup() {
        const std::size_t all = world_.guards.size();
        const std::string name = text::count(all, "breaker");
        Mark& mark = addGateBox("gate", gate_.center(), {gate_.width, gate_.height}, Ink::follower,
                                name + '.');
        mark.label("name", name, {0, 12 - radius_}, size::small, Weight::bold, Ink::text);
        const CountGrid grid({around({0, 9}, {gate_.width - 12, gate_.height - 28}),
                              all,
                              {2.5, 2.5},
                              {28, 28},
                              CountAlign::center});
        grid.addRest(mark);
        for (std::size_t i = 0; i < grid.shown(); ++i) {
            const State state = world_.guards[i].breaker.state;
            const Ink ink = inkOf(state);
            mark.add("dot-" + std::to_string(i), Circle{grid.center(i), 0.36 * grid.cell().width},
                     outlined(isOpenLike(state) ? Ink::panel : ink, ink, 1.4));
        }
        double y = radius_ + 17;
        for (const State state : {State::closed, State::halfOpen, State::open}) {
            const auto count = std::count_if(
                world_.guards.begin(), world_.guards.end(),
                [&](const auto& guard) { return inkOf(guard.breaker.state) == inkOf(state); });
            if (count == 0) continue;
            mark.label(core::stateText(state), fmt::format("{} {}", count, core::stateText(state)),
                       {0, y}, size::small, Weight::semibold, inkOf(state));
            y += 13;
        }
        concealState(mark, "state.BREAKER");
    }

    // --- Hosts --------------------------------------------------------------

    GraphNode hostNode(std::size_t row) const {
        const ServerId host = serverAt(row);
        GraphNode node{
            {hostX_, rowY(row)}, hostHalfWidth_, scene_.hostLabel(host), "up", Ink::leader};
        const bool isSlow =
            std::any_of(world_.calls.begin(), world_.calls.end(), [&](const auto& call) {
                return call.host == host &&
                       world_.cluster.now - call.started > world_.rules.slowCall;
            });
        const auto& capacity = world_.around.capacity;
        const bool isFull = capacity && core::callsAt(world_, host) >= *capacity;
        if (!core::isUp(world_, host)) {
            node.state = "down";
            node.ink = Ink::down;
            node.isDown = true;
        } else if (isSlow || isFull || failing_[row]) {
            node.state = isSlow ? "stalled" : isFull ? "at limit" : "failing";
            node.ink = Ink::candidate;
        }
        return node;
    }

    void addHost(std::size_t row) {
        const std::size_t hidden = core::hostCount(world_) - rows_;
        const GraphNode node = hostNode(row);
        if (hidden > 0 && row + 1 == rows_) {
            const std::string rest = fmt::format("{} more hosts", hidden + 1);
            addMark(figure_, "more-hosts", Role::note, node.center, rest)
                .label("text", rest, {}, size::small, Weight::medium, Ink::muted);
            return;
        }
        const ServerId host = serverAt(row);
        const ItemId id{"server", world_.setup->name(host)};
        const Phrase description =
            node.name + revealing("dependency.HOST", " is " + node.state.text) + '.';
        Mark& mark = rows_ <= 2 ? addNode(figure_, id, node, description)
                                : addGateBox(id, node.center, {2 * node.radius, hostRowHeight - 4},
                                             node.ink, description);
        if (rows_ > 2) {
            if (node.isDown) mark.parts.front().style.dash = Dash::dashed;
            mark.label("name", node.name, {8 - node.radius, 0}, size::small, Weight::bold,
                       Ink::text, Anchor::start);
            mark.label("state", node.state, {node.radius - 8, 0}, size::small, Weight::regular,
                       node.ink, Anchor::end);
        }
        mark.lit = core::isUp(scene_.before, host) != core::isUp(world_, host);
        concealState(mark, "dependency.HOST");
        if (rows_ > 1 || !world_.around.capacity) return;
        const std::string load =
            fmt::format("{} of {} slots busy", world_.calls.size(), *world_.around.capacity);
        const double x = std::min(hostX_, area_.right() - pillSize(load).width / 2);
        addPillNote(figure_, "capacity", {x, y_ + node.radius + 16}, {load, Ink::muted, "calls"},
                    load);
    }

    // --- The latest call ----------------------------------------------------

    void addCallLabels(const LatestCall& call) {
        const std::size_t row = std::min<std::size_t>(call.host.index, rows_ - 1);
        const Flight in = inboundLink(row);
        const Flight out = outboundLink(row);
        const bool passed = call.sign != Sign::refused && call.sign != Sign::starved;
        // The labels stay clear of links that fan out.
        const Point nearCaller = between(in.from, in.to, 0.5);
        const Point nearHost = rows_ > 1 ? nearCaller : between(out.from, out.to, 0.5);
        Point nameAt = (passed ? nearHost : nearCaller) - Point{0, 24};
        Point outcomeAt = (passed ? nearHost : nearCaller) + Point{0, 24};
        if (hasGatePerHost()) {
            nameAt = {callerX_, std::max(area_.y + 9, y_ - radius_ - 34)};
            outcomeAt = nameAt + Point{0, 20};
        }
        const std::string name = fmt::format("call {}", call.number);
        const std::string outcome = call.outcome;
        addPill(addMark(figure_, {"asked", "name"}, Role::decoration, nameAt), "pill", name, {},
                Ink::request);
        Mark& mark = addMark(figure_, "asked", Role::entry, outcomeAt, name + ": " + outcome);
        mark.reveals = "last";
        addPill(mark, "pill", outcome, {}, passed ? inkOf(call.sign) : Ink::no);
    }

    Figure& figure_;
    const Scene& scene_;
    const core::World& world_;
    Rect area_;
    std::vector<bool> failing_;
    std::optional<LatestCall> latest_;
    std::size_t rows_;  // of hosts
    Rect nodes_;        // the area above the reason
    Rect gate_;
    double radius_ = 0;
    double y_ = 0;  // of the caller's center
    double callerX_ = 0;
    double hostX_ = 0;
    double hostHalfWidth_ = 0;
};

}  // namespace

Panel graphPanel(const Scene& scene) {
    const std::size_t rows = hostRows(scene.after);
    const double host = hostWidth(scene);
    const double nodes = rows == 1 ? host + notesHeight
                                   : std::max(rows == 2 ? 2 * host + 24 : 164,
                                              hostRowHeight * static_cast<double>(rows));
    const Size minimum{2 * minNodeRadius + 2 * minLinkLength + minGateWidth + host,
                       nodes + reasonGap + reasonHeight};
    return {
        "graph",
        {{Dock::center, minimum, {540, minimum.height + 40}}},
        [scene](Figure& figure, const Rect& area) { BreakerGraph(figure, scene, area).draw(); }};
}

}  // namespace lockstep::figures::breaker

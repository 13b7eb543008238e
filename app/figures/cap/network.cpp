// SPDX-License-Identifier: GPL-3.0-or-later
// The servers with their stored values, each server's clients below it with what they last read or
// wrote, and the messages between them.
#include <cmath>
#include <map>
#include <numbers>

#include "cap/stand_in.h"
#include "figures/cap/scene.h"
#include "figures/kit/card.h"
#include "figures/kit/graph.h"
#include "kernel/label.h"

namespace lockstep::figures::cap {
namespace {

constexpr double noteHeight = 14;
constexpr double storeGap = 10;  // between a server and its values
constexpr double resultPillSpace = 24;
constexpr std::size_t maxStoredRows = 3;

// A partition group is as wide as its servers or its clients, and has a margin.
double columnWidth(const core::World& world, const Rect& area) {
    constexpr double minWidth = 64;
    constexpr double groupMargin = 10;
    if (!world.cluster.partitioned) return area.width / static_cast<double>(world.servers.size());
    std::map<int, std::pair<double, double>> groups;
    for (const ServerId id : world.cluster.servers()) {
        auto& counts = groups[world.cluster.machine(id).group];
        (world.isServer(id) ? counts.first : counts.second) += 1;
    }
    double columns = 0;
    double width = area.width + partitionGap;
    for (const auto& group : groups) {
        columns += std::max(group.second.first, group.second.second);
        width -= partitionGap + groupMargin;
    }
    return std::max(minWidth, width / columns);
}

class Network {
public:
    Network(Figure& figure, const Moment& moment, const Rect& area, std::size_t minRows)
        : figure_(figure),
          moment_(moment),
          step_(moment),
          world_(step_.after),
          area_(area),
          column_(columnWidth(world_, area)),
          radius_(std::min(std::clamp(area.height / 9, 26.0, 46.0), column_ / 2 - 5)),
          valueSize_(area.height >= 270 && column_ >= 150 ? size::heading : size::label),
          clientHeight_(area.height >= 270 ? 50 : 38) {
        rows_ = std::clamp<std::size_t>(std::max(minRows, storedRows(world_)), 1,
                                        area.height < 260 ? 2 : maxStoredRows);
        showsHints_ = world_.settings.handoff || world_.hasStandIns();
        for (const ServerId id : world_.allServers()) {
            showsClocks_ = showsClocks_ || clockError(id).count() != 0;
            showsHints_ = showsHints_ || core::hintCount(world_.at(id)) != 0;
        }
        graph_ = graphOf(world_, area, radius_);
        graph_.shape = GraphShape::rows;
        graph_.spacing = 8;
        graph_.linkKind = [this](std::size_t a, std::size_t b) {
            return isLinked(serverAt(a), serverAt(b)) ? LinkKind::plain : LinkKind::none;
        };
        for (NodeGraph::Node& node : graph_.nodes) {
            node.center = placeOf(node.server);
            node.plate = extentOf(node.server);
            node.extent = united(node.plate, around({}, {column_ - 4, 1}));
            if (world_.isServer(node.server)) continue;
            node.radius = clientHeight_ / 2;
            node.tier = 1;
            node.isCounted = false;
        }
        separateGroups(graph_);
    }

    void draw() {
        const bool showsKeys = area_.width > 500 && world_.cluster.packets.size() <= 4;
        const auto style = [&](const AnyWorld& any, const MessageView& view,
                               GraphMessage& message) {
            const core::Message& body = any.as<core::World>().cluster.find(view.id)->body;
            message.look = lookOf(body);
            message.label = labelOf(world_, body, showsKeys);
        };
        drawGraph(figure_, graph_, trafficOf(moment_, style), [&] {
            for (const ServerId id : world_.allServers())
                addServer(id);
            for (const core::Client& client : world_.clients) {
                addClient(client);
                addLastExchange(client);
            }
        });
    }

private:
    bool serversTalk() const {
        const core::Settings& settings = world_.settings;
        return settings.mode == core::Mode::local || settings.sync || settings.handoff;
    }

    // Servers are numbered before clients. Clients do not talk to each other, and in local mode
    // each talks only to its local server, unless that server is behind its session token.
    bool isLinked(ServerId lower, ServerId higher) const {
        if (world_.isServer(higher)) return serversTalk();
        const core::Client& client = world_.client(higher);
        if (world_.settings.mode == core::Mode::local && !client.askedOthers)
            return client.home == lower;
        return world_.isServer(lower);
    }

    Duration clockError(ServerId id) const {
        return Duration(core::clockOf(world_, id) - world_.cluster.now.count());
    }
    // Timestamps matter only if they come from clocks that disagree.
    bool showsTimestamps() const {
        return showsClocks_ && (world_.settings.mode != core::Mode::linearizable ||
                                world_.flaws.has(core::Flaw::skewedClocks));
    }

    double columnOf(ServerId server) const { return area_.x + column_ * (server.index + 0.5); }

    // The horizontal space of each client of a server.
    double clientSpace(ServerId home) const {
        if (world_.cluster.partitioned) return column_;
        const auto count = std::count_if(world_.clients.begin(), world_.clients.end(),
                                         [&](const core::Client& one) { return one.home == home; });
        return column_ / std::max(1.0, static_cast<double>(count));
    }
    Size clientSize(const core::Client& client) const {
        return {std::min(clientSpace(client.home) - 8, 104.0), clientHeight_};
    }

    double clockNoteCount() const { return (showsClocks_ ? 1 : 0) + (showsTimestamps() ? 1 : 0); }

    // Relative to the server.
    Rect storeRect() const {
        const double notes = clockNoteCount() + (showsHints_ ? 1 : 0);
        const double height =
            (valueSize_ + 5) * static_cast<double>(rows_) + noteHeight * notes + 9;
        const double width = std::min(column_ - (column_ > 100 ? 16 : 4), valueSize_ * 10);
        return {-width / 2, -radius_ - storeGap - height, width, height};
    }

    // What messages and their labels must not cover, relative to the node.
    Rect extentOf(ServerId id) const {
        if (world_.isServer(id)) return united(storeRect(), around({}, {radius_, 2 * radius_ - 8}));
        Rect rect = around({}, clientSize(world_.client(id)));
        rect.height += resultPillSpace;
        return rect;
    }

    // If servers are linked, the middle ones stand higher, so that no link runs through a server.
    Point placeOf(ServerId id) const {
        if (world_.isServer(id)) {
            double count = 0;  // in its partition group
            double position = 0;
            for (const ServerId other : world_.allServers()) {
                if (other == id) position = count;
                if (!graph_.isSeparated(id.index, other.index)) count += 1;
            }
            const double arc = count > 2 && serversTalk() ? radius_ + 8 : 0;
            const double turn = position / std::max(1.0, count - 1);
            return {columnOf(id),
                    area_.y + 4 - storeRect().y + arc * (1 - std::sin(turn * std::numbers::pi))};
        }
        const core::Client& client = world_.client(id);
        const auto before = std::count_if(world_.clients.begin(), world_.clients.end(),
                                          [&](const core::Client& other) {
                                              return other.home == client.home && other.self < id;
                                          });
        return {columnOf(client.home) - column_ / 2 +
                    clientSpace(client.home) * (static_cast<double>(before) + 0.5),
                area_.bottom() - resultPillSpace - 2 - clientHeight_ / 2};
    }

    std::vector<std::string> storedLines(ServerId id, double width) const {
        std::vector<std::string> lines;
        const core::Rows rows = shownRows(world_, id);
        for (const core::Row& row : rows) {
            if (lines.size() + 1 == rows_ && rows.size() > rows_) {
                lines.push_back(text::count(rows.size() - lines.size(), "more key"));
                break;
            }
            const std::string line = rowText(world_, row, " = ");
            const bool fits = textWidth(line, size::small, Weight::bold) <= width;
            lines.push_back(fits ? line : rowText(world_, row, "="));
        }
        return lines;
    }

    void addServer(ServerId id) {
        const auto& server = graph_.nodes[id.index];
        const core::Rows& rows = world_.at(id).copy.rows;
        const std::string role = isStandIn(world_, id) ? "stand-in" : step_.label("server");
        GraphNode node{server.center, radius_, step_.label(id)};
        node.isDown = !server.machine.up;
        node.state =
            firstThatFits({server.machine.up ? role : "down"}, radius_ < 22 ? 0 : 2 * radius_ - 13,
                          size::small, Weight::medium);
        // The values are above the node, so a long name goes below it.
        const bool isLong = textWidth(node.name, size::small, Weight::bold) > 2 * radius_ - 7;
        if (isLong) node.name.clear();
        Mark& mark =
            addNode(figure_, {"server", server.name}, node,
                    step_.label(id) + (server.machine.up ? " has " : " is down. It has ") +
                        revealing("SERVER.kv.KEY", rows.empty() ? "no data" : textOf(world_, rows),
                                  "data") +
                        '.');
        mark.lit = step_.before.cluster.up(id) != server.machine.up;
        if (isLong) {
            mark.label(
                "long-name",
                step_.names.shortened(step_.label(id), column_ - 4, size::small, Weight::bold),
                {0, radius_ + 9}, size::small, Weight::bold, Ink::text);
        }
        addStore(id);
    }

    void addStore(ServerId id) {
        const Rect rect = storeRect();
        const double width = rect.width - (column_ > 100 ? 8 : 3);
        const core::Rows rows = shownRows(world_, id);
        Mark& mark = addMark(figure_, {"store", step_.name(id)}, Role::note, Layer::nodes,
                             graph_.nodes[id.index].center, "The data at " + step_.label(id) + '.');
        mark.of = {"server", step_.name(id)};
        const core::Server& before = step_.before.at(id);
        mark.lit = before.copy != world_.at(id).copy || shownRows(step_.before, id) != rows ||
                   core::hintCount(before) != core::hintCount(world_.at(id));
        addCard(mark, rect, {}, mark.lit);
        if (showsHints_) addHintNote(mark, id);
        std::vector<std::string> lines = storedLines(id, width);
        if (lines.empty()) lines.emplace_back(isStandIn(world_, id) ? "no hints" : "empty");
        const double pitch = valueSize_ + 5;
        double y = rect.y + 4.5 + pitch * (static_cast<double>(rows_ - lines.size()) + 1) / 2;
        for (std::size_t i = 0; i < lines.size(); ++i, y += pitch) {
            const double size = std::clamp(width / textWidth(lines[i], 1, Weight::bold) - 0.01,
                                           size::small, valueSize_);
            mark.label("row-" + std::to_string(i), elided(lines[i], width, size, Weight::bold),
                       {0, y}, size, rows.empty() ? Weight::regular : Weight::bold,
                       rows.empty() ? Ink::muted : Ink::text)
                .reveals = "SERVER.kv.KEY";
        }
        mark.label("hidden", "?", {0, rect.y + 4.5 + pitch / 2}, valueSize_, Weight::bold,
                   Ink::muted)
            .standsInFor = "SERVER.kv.KEY";
        if (showsClocks_) addClockNotes(mark, id);
    }

    void addHintNote(Mark& mark, ServerId id) const {
        const Rect rect = storeRect();
        const bool hasHints = core::hintCount(world_.at(id)) != 0;
        if (hasHints) {
            mark.add("hint-frame", Box{rect, 8}, stroked(Ink::candidate, 2, Dash::dashed));
            mark.description +=
                " Hints: " + labelDetail(core::hintsText(world_, world_.at(id)), *world_.setup) +
                '.';
        }
        mark.label(
            "hint",
            firstThatFits(hintNoteOf(world_, id), rect.width - 4, size::small, Weight::medium),
            {0, rect.bottom() - 11 - noteHeight * clockNoteCount()}, size::small, Weight::medium,
            hasHints ? Ink::candidate : Ink::muted);
    }

    void addClockNotes(Mark& mark, ServerId id) const {
        const Rect rect = storeRect();
        const Duration error = clockError(id);
        const bool isRight = error.count() == 0;
        const std::string skew =
            isRight ? "correct"
                    : shortTime(std::chrono::abs(error)) + (error.count() > 0 ? " fast" : " slow");
        mark.label("clock",
                   firstThatFits({"clock: " + skew, skew, isRight ? "ok" : "skewed"},
                                 rect.width - 4, size::small, Weight::medium),
                   {0, rect.bottom() - 11}, size::small, Weight::medium,
                   isRight ? Ink::muted : Ink::candidate);
        mark.description += " Its clock is " + skew + '.';
        const core::Rows& rows = world_.at(id).copy.rows;
        if (!showsTimestamps() || rows.size() != 1 || rows.front().versions.size() != 1) return;
        if (rows.front().versions.front().stamp.clock == core::Stamp::beforeRun) return;
        const std::string time = shortTime(Duration(rows.front().versions.front().stamp.clock));
        mark.label("timestamp",
                   firstThatFits({"timestamp: " + time, "at " + time}, rect.width - 4, size::small,
                                 Weight::medium),
                   {0, rect.bottom() - 11 - noteHeight}, size::small, Weight::medium, Ink::text)
            .reveals = "SERVER.stamp.KEY";
    }

    void addClient(const core::Client& client) {
        const auto& node = graph_.nodes[client.self.index];
        const std::string name = step_.label(client.self);
        const std::uint32_t last = world_.history.lastOf(client.name);
        const std::vector<Phrase> results =
            last == 0 ? std::vector<Phrase>() : resultOf(world_, last);
        const bool waits = client.asked != 0;
        const Size box = clientSize(client);
        Mark& mark = addMark(
            figure_, {"server", node.name}, Role::node, Layer::nodes, node.center,
            name + ", a client" + (results.empty() ? Phrase() : ": " + results.front()) + '.');
        mark.lit = step_.before.client(client.self).asked != client.asked;
        std::vector<Phrase> states{node.machine.up ? step_.label("client") : "down"};
        if (node.machine.up && world_.usesSessionTokens() && !client.token.empty())
            states = tokenOf(world_, client);
        if (waits) states = progressOf(world_, client);
        addClientShape(mark, box, name,
                       firstThatFits(states, box.width - 6, size::small, Weight::medium),
                       !node.machine.up ? Ink::down
                       : waits          ? Ink::candidate
                                        : Ink::request);

        if (waits && client.timeout.running) {
            const Point corner{box.width / 2 - 4, 2 - box.height / 2};
            mark.add("timeout-face", Circle{corner, 7}, filled(Ink::panel));
            addTimerRing(mark, "timeout", corner, 7,
                         {client.timeout.started.count(), client.timeout.due.count()},
                         Ink::candidate);
        }
        const Phrase result =
            firstThatFits(results, clientSpace(client.home) - 20, size::small, Weight::medium);
        if (result.empty()) return;
        const core::Operation& one = world_.history.at(last);
        Mark& pill =
            addMark(figure_, {"result", node.name}, Role::note, Layer::nodes,
                    node.center + Point{0, box.height / 2 + 13}, name + ": " + result + '.');
        pill.of = {"server", node.name};
        pill.reveals = "CLIENT.answer";
        const bool hasFailed = !one.isWaiting() && one.outcome != core::Outcome::ok;
        addPill(pill, "result", result, {}, hasFailed ? Ink::no : Ink::muted);
    }

    // In local mode a client's last operation was one exchange with its own server. While the
    // network is quiet, an arrow shows which way the value went.
    void addLastExchange(const core::Client& client) {
        const std::uint32_t last = world_.history.lastOf(client.name);
        const std::size_t number = client.self.index - world_.servers.size();
        const bool hasMoved = client.home.index != number % world_.servers.size();
        if (world_.settings.mode != core::Mode::local || last == 0 || hasMoved) return;
        const core::Operation& one = world_.history.at(last);
        if (one.outcome != core::Outcome::ok || !world_.cluster.packets.empty()) return;
        if (graph_.isSeparated(client.self.index, client.home.index)) return;
        // With a session token, another replica may have answered the read.
        if (world_.usesSessionTokens() && !one.changes()) return;
        const Point server = graph_.nodes[client.home.index].center;
        const Point place = graph_.nodes[client.self.index].center;
        const Point along = unit(server - place);
        const double inClient =
            std::min(clientHeight_ / 2 / std::max(0.01, std::abs(along.y)),
                     clientSize(client).width / 2 / std::max(0.01, std::abs(along.x)));
        Point from = place + along * (inClient + 3);
        Point to = server - along * (radius_ + 3);
        if (!one.changes()) std::swap(from, to);
        const Point direction = unit(to - from);
        const std::string text =
            (one.changes() ? "write " : "returned ") + symbolText(world_, one.value);
        const std::string& name = step_.name(client.self);
        Mark& arrow = addMark(figure_, {"arrow", name}, Role::decoration, Layer::links);
        arrow.add("line", segment(from, to - direction * 10), stroked(Ink::request, 2.4));
        arrow.add("head", arrowHead(to - direction * 7, direction, 14, 13), filled(Ink::request));
        if (distance(from, to) < 60 || pillSize(text).width > clientSpace(client.home) * 0.5)
            return;
        Mark& label =
            addMark(figure_, {"exchange", name}, Role::note, Layer::labels, between(from, to, 0.45),
                    step_.label(client.self) + ": " + text + '.');
        label.reveals = "CLIENT.answer";
        addPill(label, "value", text, {}, Ink::request);
    }

    Figure& figure_;
    const Moment& moment_;
    Step step_;
    const core::World& world_;
    Rect area_;
    double column_;
    double radius_;
    double valueSize_;
    double clientHeight_;
    std::size_t rows_ = 1;  // of values above each server
    bool showsClocks_ = false;
    bool showsHints_ = false;
    NodeGraph graph_;
};

}  // namespace

void addNetwork(Figure& figure, const Moment& moment, const Rect& area, std::size_t minRows) {
    Network(figure, moment, area, minRows).draw();
}

}  // namespace lockstep::figures::cap

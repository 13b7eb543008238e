// SPDX-License-Identifier: GPL-3.0-or-later
// Leases: the lock service and storage above their clients, each with a card of its own state.
#include "figures/detector/scene.h"
#include "figures/kit/count.h"

namespace lockstep::figures::detector {
namespace {

constexpr double leaseNodeRadius = 28;
constexpr double serviceCardHeight = 84;
constexpr double clientCardHeight = 66;
constexpr double columnGap = 10;
constexpr double nodeMargin = 8;
constexpr double minCardWidth = 186;
constexpr double unusedNoteHeight = 18;

void addLockCard(Figure& figure, const Step& step, const Rect& card, Point node) {
    const core::LockService& lock = step.after.lock;
    const Duration left = std::max(lock.expiry.due - step.after.cluster.now, Duration{});
    std::vector<Note> lines{{"No client holds the lease", Ink::text}};
    if (lock.holder) {
        lines = {{fmt::format("Holder: {}, token {}", shortLabel(step, *lock.holder), lock.token),
                  Ink::text, "holder"},
                 {"Lease expires in " + shortTime(left), Ink::accent}};
    } else if (lock.token > 0) {
        lines.push_back({fmt::format("Lease with token {} expired", lock.token), Ink::no});
    }
    Mark& mark = addTextCard(figure, "lease", card, "Lock service", lines);
    mark.of = {"server", step.name(core::lockServer)};
    mark.lit = lock != step.before.lock;
    const Duration term = std::max(lock.expiry.due - lock.expiry.started, Duration(1));
    const double share = static_cast<double>(left.count()) / static_cast<double>(term.count());
    addMeter(mark, {share, Ink::accent}, {card.x + 10, card.bottom() - 17, card.width - 20, 8});
    if (left == Duration{} || !step.after.acts(core::lockServer)) return;
    addTimerRing(addMark(figure, "countdown", Role::decoration, Layer::nodes, node), "left", {},
                 leaseNodeRadius + 4, countdownOf(lock.expiry), Ink::accent);
}

Note lineOf(const Step& step, const core::StoredWrite& write) {
    const std::string client = shortLabel(step, write.client);
    if (write.token >= write.highestBefore)
        return {fmt::format("{}, token {}: accepted", client, write.token), Ink::yes};
    return {fmt::format("{}, token {} < {}: {}", client, write.token, write.highestBefore,
                        write.accepted ? "accepted" : "rejected"),
            Ink::no};
}

void addStorageCard(Figure& figure, const Step& step, const Rect& card) {
    const core::Storage& storage = step.after.storage;
    std::vector<Note> lines;
    if (step.after.flaws.has(core::Flaw::noFencing)) {
        lines.push_back({"Tokens are not checked", Ink::candidate});
    } else if (storage.writer) {
        lines.push_back({fmt::format("Highest token seen: {}", storage.highestToken), Ink::text,
                         "highest-token"});
    } else {
        lines.push_back({"No token seen yet", Ink::text});
    }
    if (storage.previous) lines.push_back(lineOf(step, *storage.previous));
    if (storage.latest) lines.push_back(lineOf(step, *storage.latest));
    const std::string name = shortLabel(step, core::storageServer);
    Phrase title = name + ": file is empty";
    if (storage.writer)
        title = name + revealing("writer", ": " + shortLabel(step, *storage.writer) + "'s data");
    Mark& mark = addTextCard(figure, "file", card, title, lines);
    mark.of = {"server", step.name(core::storageServer)};
    mark.lit = storage != step.before.storage;
}

Note lineOf(core::ClientStatus status) {
    switch (status) {
        case core::ClientStatus::idle: break;
        case core::ClientStatus::requesting: return {"Requesting the lease", Ink::muted};
        case core::ClientStatus::denied: return {"Request denied", Ink::no};
        case core::ClientStatus::writing: return {"Write sent", Ink::muted};
        case core::ClientStatus::accepted: return {"Write accepted", Ink::yes};
        case core::ClientStatus::rejected: return {"Write rejected", Ink::no};
    }
    return {"Idle", Ink::muted};
}

std::vector<Note> clientLines(const World& world, ServerId id) {
    if (!world.cluster.up(id)) return {{"Crashed; its state is lost", Ink::down}};
    const core::Client& client = world.at(id).client;
    const Note checked{"Lease was valid when checked", Ink::text};
    if (client.write.running)
        return {checked,
                {fmt::format("About to write with token {}", client.writeToken), Ink::candidate}};
    // Until the response arrives, the client has no reason to look at its lease again.
    if (client.status == core::ClientStatus::writing) return {checked, lineOf(client.status)};
    // A paused client does not notice time passing.
    const lockstep::Time now = world.paused(id) ? world.at(id).pause.started : world.cluster.now;
    Note lease{"No lease", Ink::text};
    if (client.hasLeaseAt(now)) {
        lease.text =
            fmt::format("Token {}, {} left", client.token, shortTime(client.lease.due - now));
    } else if (client.token > 0) {
        lease.text = fmt::format("Token {}, lease expired", client.token);
    }
    return {lease, lineOf(client.status)};
}

// Clients are below the services. Any two nodes alone in a partition group share a column.
bool isInLowerRow(const NodeGraph& graph, ServerId id) {
    std::vector<std::size_t> group;
    for (std::size_t i = 0; i < graph.nodes.size(); ++i)
        if (!graph.isSeparated(i, id.index)) group.push_back(i);
    return group.size() == 2 ? id.index == group.back() : core::isClient(id);
}

void addLeaseNode(Figure& figure, const Step& step, const NodeGraph::Node& node) {
    const ServerId id = node.server;
    const Rect card = moved(node.plate, node.center);
    addServer(figure, step, id, node.center, leaseNodeRadius,
              core::isClient(id) ? "client" : nullptr);
    if (id == core::lockServer) return addLockCard(figure, step, card, node.center);
    if (id == core::storageServer) return addStorageCard(figure, step, card);
    Mark& mark = addTextCard(figure, {"client", node.name}, card,
                             fmt::format("What {} believes", shortLabel(step, id)),
                             clientLines(step.after, id));
    mark.of = {"server", node.name};
}

}  // namespace

void addLeaseGraph(Figure& figure, const Moment& moment, const Rect& room) {
    const Step step(moment);
    const bool isPartitioned = step.after.cluster.partitioned;
    const Rect area = around(room.center(), {std::min(room.width, isPartitioned ? 840.0 : 560.0),
                                             std::min(room.height, 460.0)});
    NodeGraph graph = graphOf(step.after, area, leaseNodeRadius + 4);
    if (graph.nodes.size() > core::maxLeaseServers) {
        const std::string note =
            "Not shown: " +
            text::count(graph.nodes.size() - core::maxLeaseServers, "unused server");
        addMark(figure, "unused", Role::note, {area.center().x, area.bottom() - 7}, note + '.')
            .label("note", note, {}, size::small, Weight::regular, Ink::muted);
        graph.nodes.resize(core::maxLeaseServers);
        graph.area.height -= unusedNoteHeight;
    }
    graph.shape = GraphShape::rows;
    graph.linkKind = [](std::size_t a, std::size_t b) {
        return core::isClient(serverAt(a)) == core::isClient(serverAt(b)) ? LinkKind::none
                                                                          : LinkKind::plain;
    };
    const double width = isPartitioned ? minCardWidth : (area.width - columnGap) / 2;
    const double offset = leaseNodeRadius + nodeMargin;
    for (NodeGraph::Node& node : graph.nodes) {
        const double height = core::isClient(node.server) ? clientCardHeight : serviceCardHeight;
        node.tier = isInLowerRow(graph, node.server) ? 1 : 0;
        node.isCounted = false;
        node.plate = {-width / 2, node.tier == 1 ? offset : -offset - height, width, height};
        node.extent = node.plate;
    }
    layOut(graph);
    drawGraph(figure, graph, trafficOf(moment, styleMessage), [&] {
        for (const NodeGraph::Node& node : graph.nodes)
            addLeaseNode(figure, step, node);
    });
}

}  // namespace lockstep::figures::detector

// SPDX-License-Identifier: GPL-3.0-or-later
#include "cap/server.h"

#include <algorithm>

#include "cap/events.h"
#include "cap/store.h"

namespace lockstep::cap {
namespace {

// Its own copy, or what it keeps for another server.
Copy& copyOf(World& world, ServerId self, ServerId of) {
    Server& server = world.at(self);
    if (of == self) return server.copy;
    const auto kept =
        std::find_if(server.kept.begin(), server.kept.end(),
                     [of](const Copy& copy) { return copy.of == of; });
    if (kept != server.kept.end()) return *kept;
    server.kept.push_back({of, {}});
    return server.kept.back();
}

void noteChange(World& world) {
    ++world.changes;
    for (Server& server : world.servers)
        server.heard.clear();
}

// A write that looked first, and a read that writes back, come after what they
// replace. A repair only merges.
By howComes(const World& world, const Write& write) {
    const bool isWrite = world.history.at(write.asked).changes();
    const bool looked = world.settings.mode == Mode::linearizable;
    return isWrite || looked ? By::writing : By::merging;
}

void sayStored(const Write& write, ServerId client, bool changed, Outbox& out) {
    if (write.copy != out.self()) {
        out.say(events.stored,
                "{server} keeps {row} for {other}, which {client} cannot "
                "reach. It will hand it over.",
                out.self(), write.row, write.copy, client);
    } else if (changed) {
        out.say(events.stored, "{server} stores {row}.", out.self(), write.row);
    } else {
        out.say(events.older,
                "{server} has something as new as {row}, and keeps that.",
                out.self(), write.row);
    }
}

}  // namespace

// [serve]
// Whoever asks gets an answer at once, from this server's own copy. How many
// answers are enough is the client's affair.
void receive(World& world, ServerId client, const Write& write, Outbox& out) {
    Copy& copy = copyOf(world, out.self(), write.copy);
    const bool changed = store(world, copy, write.row, howComes(world, write));
    if (changed) noteChange(world);
    sayStored(write, client, changed, out);
    out.send(client, Written{write.asked, write.copy});
}

void receive(World& world, ServerId client, const Read& read, Outbox& out) {
    const Versions* versions =
        copyOf(world, out.self(), read.copy).find(read.key);
    const Row row{read.key, versions ? *versions : Versions{}};
    if (row.versions.empty()) {
        out.say(events.found, "{server} has no value for {key}.", out.self(),
                read.key);
    } else {
        out.say(events.found, "{server} has {row}.", out.self(), row);
    }
    out.send(client, Found{read.asked, read.copy, row});
}
// [serve]

// [sync]
// Servers exchange what they have, and merge it. Once all have heard it all,
// all have the same.
void sync(World& world, ServerId server, const Playing& playing) {
    Outbox out(world, server, playing);
    out.say(events.synced, "{server} sends all others what it has.", server);
    const Sync all{world.at(server).copy.rows, world.changes};
    for (const ServerId other : world.allServers()) {
        if (other != server) out.send(other, all);
    }
    startSync(world, server, playing);
}

void receive(World& world, ServerId other, const Sync& sync, Outbox& out) {
    Server& server = world.at(out.self());
    bool changed = false;
    for (const Row& row : sync.rows)
        changed |= store(world, server.copy, row, By::merging);
    if (changed) {
        noteChange(world);
        out.say(events.merged, "{server} takes over what was newer at {other}.",
                out.self(), other);
        return;
    }
    if (sync.changes == world.changes) server.heard.insert(other);
    out.say(events.alike, "{server} learns nothing new from {other}.",
            out.self(), other);
}
// [sync]

void startSync(World& world, ServerId server, const Playing& playing) {
    Timer& timer = world.at(server).sync;
    timer.stop();
    if (!world.settings.sync || !world.cluster.up(server)) return;
    Outbox(world, server, playing).restart(timer, *world.settings.sync);
}

// [hand-over]
// What a server kept for another goes to it as soon as it can be reached.
void handOver(World& world, const Playing& playing) {
    const Cluster<Message>& cluster = world.cluster;
    for (const ServerId id : world.allServers()) {
        Server& server = world.at(id);
        Outbox out(world, id, playing);
        const auto isHome = [&](const Copy& copy) {
            if (!cluster.up(id) || !cluster.up(copy.of)) return false;
            if (cluster.blocked(id, copy.of)) return false;
            out.say(events.handedOver,
                    "{server} hands over to {other} what it kept for it.", id,
                    copy.of);
            out.send(copy.of, Sync{copy.rows, 0});
            return true;
        };
        server.kept.erase(
            std::remove_if(server.kept.begin(), server.kept.end(), isHome),
            server.kept.end());
    }
}
// [hand-over]

}  // namespace lockstep::cap

// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/spread.h"

#include <algorithm>
#include <optional>

#include "eventual/events.h"
#include "eventual/links.h"
#include "eventual/merge.h"

namespace lockstep::eventual {
namespace {

void send(World& world, ServerId from, ServerId to, const News& news,
          const Playing& playing) {
    Outbox<News>(world.cluster, from, playing).send(to, news);
    ++world.sent;
}

// Chance of its own: the same seed has the same partners in each round,
// whatever else happens.
Random chanceOf(const World& world, ServerId server) {
    return Random(Digest()
                      .add(world.setup->scenario.seed)
                      .add(world.rounds)
                      .add(server.index)
                      .value());
}

// [gossip]
// Push gossip: send the full state to `fanout` random neighbors. With a fanout
// of 1, the number of replicas that have an update roughly doubles in each
// early round (Demers et al. 1987).
void tellSome(World& world, ServerId from, const Playing& playing) {
    const Neighbours neighbours(world, from);
    const std::size_t most = neighbours.size();
    const std::size_t count =
        std::min<std::size_t>(world.settings.fanout, most);
    Random chance = chanceOf(world, from);
    std::vector<std::size_t> picked;
    for (std::size_t last = most - count; last < most; ++last) {
        // Floyd's algorithm makes every subset of this size equally likely.
        std::size_t one = static_cast<std::size_t>(chance.below(last + 1));
        const bool isTaken =
            std::find(picked.begin(), picked.end(), one) != picked.end();
        picked.push_back(isTaken ? last : one);
        send(world, from, neighbours[picked.back()],
             {News::Kind::state, 0, world.at(from).state}, playing);
    }
}
// [gossip]

// When the newest update came to a server, for the picture.
std::uint32_t waveOf(const World& world, const News& news) {
    if (world.settings.spread != Spread::gossip) return news.hops;
    return std::max(1U, world.rounds - world.newestAt);
}

// Describes a merge whose result a flaw has changed.
std::optional<Sentence> flawedMerge(const World& world,
                                    const Packet<News>& packet,
                                    const State& before) {
    if (world.flaws == FlawSet{}) return std::nullopt;
    const State& after = world.stateOf(packet.to);
    const State correct = merged(before, *packet.body.state, {});
    if (after.counts != correct.counts) {
        // rule: eventual/merge#merge-counters
        return Sentence(Flaw::sumsCounters,
                        "{receiver} adds the counts from {sender} to its own, "
                        "so it counts some updates twice. A correct merge "
                        "would take the maximum of each pair of counts.");
    }
    if (after.write != correct.write) {
        // rule: eventual/merge#merge-registers
        return Sentence(
            Flaw::lastArrival,
            "{receiver} takes the value from {sender} just because it arrived "
            "last. A correct merge would keep {receiver}'s value, which wins "
            "the timestamp comparison.");
    }
    const auto isBack = [&](const Item& item) {
        return !item.removed && before.seen.contains(item.id) &&
               !before.items.find(item);
    };
    if (world.has(Flaw::plainRemove) &&
        std::ranges::any_of(after.items.changesSince(before.items), isBack)) {
        // rule: eventual/merge#merge-items
        return Sentence(
            Flaw::plainRemove,
            "{receiver} merges the state from {sender}, and a removed item "
            "comes back. A tombstone would have kept it out.");
    }
    return std::nullopt;
}

void sayMerged(const World& world, const Packet<News>& packet,
               const State& before, bool isNew, bool changes,
               const Playing& playing) {
    const auto flawed = flawedMerge(world, packet, before);
    const bool heldOwnWrite = before.write == world.at(packet.to).own.latest;
    const Symbol lost =
        heldOwnWrite ? lostWriteOf(world, packet.to) : Symbol::none;
    const bool keepsValue = packet.body.state->write != before.write &&
                            world.stateOf(packet.to).write == before.write;
    if (flawed && changes) {
        say(playing, events.merged, *flawed, packet.to, packet.from);
    } else if (lost != Symbol::none) {
        say(playing, events.merged,
            "{receiver} merges new updates from {sender}. Its own write of "
            "{lost} loses the timestamp comparison and is discarded.",
            packet.to, packet.from, lost);
    } else if (isNew && keepsValue) {
        say(playing, events.merged,
            "{receiver} merges the state from {sender}, but keeps its value. "
            "The higher timestamp wins, and the replica ID breaks a tie.",
            packet.to, packet.from);
    } else if (isNew) {
        say(playing, events.merged,
            "{receiver} merges new updates from {sender}. The merge function "
            "runs locally, without consulting other replicas.",
            packet.to, packet.from);
    } else if (changes) {
        say(playing, events.merged,
            "{receiver} receives no new updates from {sender}, but its state "
            "changes. In a correct CRDT, merging updates that a replica has "
            "already seen has no effect.",
            packet.to, packet.from);
    } else {
        say(playing, events.known,
            "{receiver} already has every update in {sender}'s message. "
            "Merging the same updates again changes nothing.",
            packet.to, packet.from);
    }
    if (changes && world.reached == world.cluster.size() &&
        isConverged(world)) {
        say(playing, events.converged,
            "The replicas have converged. They have all seen the same updates "
            "and have the same state.");
    }
}

}  // namespace

void sync(World& world, ServerId from, ServerId to, const Playing& playing) {
    send(world, from, to, {News::Kind::state, 1, world.at(from).state},
         playing);
    say(playing, events.sent,
        "{sender} sends its state to {receiver}. When the message arrives, "
        "{receiver} will merge it with its own state.",
        from, to);
}

// [flood]
// A replica forwards a new update once, to every neighbor except the sender.
// The update takes the fastest path, but many of the messages are redundant.
void passOn(World& world, ServerId at, const News& news, ServerId cameFrom,
            const Playing& playing) {
    const Neighbours neighbours(world, at);
    for (std::size_t i = 0; i < neighbours.size(); ++i) {
        if (neighbours[i] != cameFrom) {
            send(world, at, neighbours[i], news, playing);
        }
    }
}
// [flood]

void gossip(World& world, const Playing& playing) {
    std::uint32_t telling = 0;
    const auto knowsSomething = [&](ServerId id) {
        return world.cluster.up(id) && !world.stateOf(id).seen.runs.empty();
    };
    eachServer(world, [&](ServerId id) { telling += knowsSomething(id); });
    scheduleRound(world);
    if (telling == 0) {
        say(playing, events.known,
            "No running replica has any updates to send.");
        return;
    }
    ++world.rounds;
    eachServer(world, [&](ServerId id) {
        if (knowsSomething(id)) tellSome(world, id, playing);
    });
    say(playing, events.round,
        "Gossip round {round} begins. Every replica that has data sends its "
        "state to {fanout} of its neighbors, chosen at random.",
        world.rounds, world.settings.fanout, telling);
}

// [receive]
// Merge the incoming state into the local state. The merge is commutative,
// associative and idempotent, so reordered and duplicate messages are harmless.
void receive(World& world, const Packet<News>& packet, const Playing& playing) {
    const ServerId id = packet.to;
    const News& news = packet.body;
    Server server = world.at(id);
    const Shared<State> before = server.state;
    State after = merged(*before, *news.state, world.flaws);
    const bool isNew = after.seen != before->seen;
    const bool changes = after != *before;
    if (after == *news.state) {
        server.state = news.state;
    } else if (changes) {
        server.state = {std::make_shared<const State>(std::move(after))};
    }
    const bool bringsNewest = !before->seen.contains(world.newest) &&
                              server.state->seen.contains(world.newest);
    if (bringsNewest) {
        server.wave = waveOf(world, news);
        ++world.reached;
    }
    world.servers.set(id.index, server);
    if (playing.events)
        sayMerged(world, packet, *before, isNew, changes, playing);
    if (isNew && world.settings.spread == Spread::flood) {
        world.rounds = std::max(world.rounds, news.hops);
        passOn(world, id, {news.kind, news.hops + 1, news.state}, packet.from,
               playing);
    }
}
// [receive]

void scheduleRound(World& world) {
    const Settings& settings = world.settings;
    world.round = {};
    if (settings.spread == Spread::gossip && settings.gossip) {
        world.round = world.cluster.after(*settings.gossip);
    }
}

bool isConverged(const World& world) {
    for (std::size_t i = 1; i < world.servers.size(); ++i) {
        if (world.servers[i].state != world.servers[0].state) return false;
    }
    return true;
}

}  // namespace lockstep::eventual

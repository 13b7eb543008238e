// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>

#include "eventual/state.h"
#include "kernel/containers/chunked_list.h"
#include "kernel/containers/shared.h"
#include "kernel/flaw.h"
#include "kernel/protocol/cluster.h"
#include "kernel/protocol/declared_message.h"
#include "kernel/setup.h"

// Servers with a copy each of one piece of data. Anybody may change a copy at
// any time, and asks nobody.
namespace lockstep::eventual {

inline constexpr int mostServers = 1000;

enum class Type : std::uint8_t { counter, pnCounter, reg, set, list };
enum class Spread : std::uint8_t { state, flood, gossip };
enum class Links : std::uint8_t { all, line, grid, tree };

struct Settings {
    Type type = Type::counter;
    Spread spread = Spread::state;
    std::optional<Duration> gossip;
    std::uint32_t fanout = 1;
    Links links = Links::all;

    bool operator==(const Settings&) const = default;
};

enum class Flaw : std::uint8_t {
    sumsCounters,
    plainRemove,
    latestClock,
    lastArrival,
    mixesWords
};

// What one server tells another: all that it has, or a single update.
struct News {
    enum class Kind : std::uint8_t { state, update };
    static constexpr const char* kinds[] = {"state", "update"};

    Kind kind = Kind::state;
    std::uint32_t hops = 0;  // that an update has come so far
    Shared<State> state;

    void describe(auto& words) const;
    bool operator==(const News&) const = default;
};

}  // namespace lockstep::eventual

namespace lockstep {

// Single links can be cut to the first 64 servers; partitions part them all.
template <>
inline bool Cluster<eventual::News>::blocked(ServerId from, ServerId to) const {
    return machine(from).group != machine(to).group ||
           (to.index < 64 && (machine(from).cutTo >> to.index & 1U) != 0);
}

}  // namespace lockstep

namespace lockstep::eventual {

// Kept only to report lost writes. It follows from the run's actions, so it
// is left out of comparisons and digests.
struct OwnWrite {
    static constexpr bool isDerived = true;
    Write latest;

    bool operator==(const OwnWrite&) const { return true; }
};

struct Server {
    Shared<State> state;
    std::uint32_t updates = 0;  // made here
    Duration ahead{};           // by which its clock is fast
    // When the newest update came here: so many rounds, or hops, after it was
    // made. It says something only if that update has been seen.
    std::uint32_t wave = 0;
    OwnWrite own = {};

    bool operator==(const Server&) const = default;
};

// What the claims must remember although no server does: a write, and the one
// that it replaced where it was made.
struct Replacement {
    UpdateId write;
    UpdateId replaced;

    bool operator==(const Replacement&) const = default;
};

struct World {
    Cluster<News> cluster;
    FlawSet flaws;
    SetupLink setup;
    ChunkedList<Server> servers;
    Settings settings;
    Timer round;  // of gossip

    UpdateId newest;               // the update that was made last
    std::uint32_t newestAt = 0;    // after so many rounds
    std::uint32_t reached = 0;     // servers that have seen it
    std::uint32_t rounds = 0;      // of gossip, or the most hops of an update
    std::uint64_t sent = 0;        // messages
    bool clocksAreSet = false;     // by hand
    bool counterHadMinus = false;  // although it can only grow
    ChunkedList<Replacement> replacements;

    const Server& at(ServerId id) const { return servers[id.index]; }
    const State& stateOf(ServerId id) const { return *at(id).state; }
    bool has(Flaw flaw) const { return flaws.has(flaw); }
    bool isCounter() const { return settings.type <= Type::pnCounter; }
    bool operator==(const World&) const = default;
};

// Calls `visit` with each server: of a thousand a ServerSet holds 64 only.
template <class Visit>
void eachServer(const World& world, Visit visit) {
    for (std::size_t i = 0; i < world.cluster.size(); ++i)
        visit(ServerId{static_cast<std::uint16_t>(i)});
}

// What a copy says: a number, a text, the elements of a set in alphabetical
// order, the words of a list in theirs. Empty: nothing.
std::string valueOf(const World& world, const State& state);
// And what it is made of: "S1:3 S2:1", "milk -eggs".
std::string partsOf(const World& world, const State& state);

// The value of the server's latest write, if the server has discarded it
// although no replica overwrote it. Otherwise, Symbol::none.
Symbol lostWriteOf(const World& world, ServerId server);

// "S1-2".
std::string nameOf(const World& world, UpdateId update);

void News::describe(auto& words) const {
    // Every message is described, so listing a large state would dominate a
    // run.
    constexpr std::size_t maxListedItems = 100;
    const std::size_t items = state->items.size();
    const std::string value = items > maxListedItems
                                  ? std::to_string(items) + " items"
                                  : valueOf(words.world, *state);
    words.add("value", value.empty() ? "none" : value);
    if (kind == Kind::update) words.add("hops", hops);
}

}  // namespace lockstep::eventual

// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/topic.h"

#include <algorithm>

#include "catalog/catalog.h"
#include "eventual/edit.h"
#include "eventual/events.h"
#include "eventual/spread.h"
#include "explorer/explorer.h"
#include "kernel/number.h"
#include "kernel/words.h"

namespace lockstep::eventual {
namespace {

std::string_view textOf(const World& world, std::uint32_t symbol) {
    return world.setup->symbols.text(symbolOf(symbol));
}

// --- Why something is not possible ------------------------------------------

std::string isDown(const World& world, ServerId server) {
    return world.cluster.up(server) ? ""
                                    : world.setup->name(server) + " is down";
}

// Among so many that all know each other, flooding can still be watched.
constexpr std::size_t mostFlooded = 256;

std::string isTooMuch(const World& world) {
    const std::uint64_t count = world.cluster.size();
    const Settings& settings = world.settings;
    if (settings.spread != Spread::flood || settings.links != Links::all ||
        count <= mostFlooded) {
        return {};
    }
    return "flooding takes " + std::to_string((count - 1) * (count - 1)) +
           " messages among " + std::to_string(count) +
           " servers that all know each other; write links grid";
}

// Each action is for some of the types: "set, list".
std::string isOtherwise(const World& world, const Action& action,
                        std::initializer_list<Type> types) {
    static constexpr const char* names[] = {"counter", "pn-counter", "register",
                                            "set", "list"};
    const auto nameOf = [](Type type) {
        return std::string(names[static_cast<std::size_t>(type)]);
    };
    const Type type = world.settings.type;
    if (std::find(types.begin(), types.end(), type) != types.end()) {
        const std::string why = isDown(world, action.a);
        return why.empty() ? isTooMuch(world) : why;
    }
    const std::string verb =
        Topic::info().verbs[topicVerbIndex(action.verb)].name;
    return "the type is " + nameOf(type) + "; for " + verb + " write type " +
           nameOf(*types.begin()) + " in the head";
}

constexpr std::uint32_t mostAtOnce = 1'000'000;

// What stands behind increment S1; one if nothing does.
std::optional<std::uint32_t> amountOf(const World& world,
                                      const Action& action) {
    const std::string_view text = textOf(world, action.n);
    if (text.empty()) return 1;
    const auto number = readNumber(text, mostAtOnce);
    return number && *number > 0 ? number : std::nullopt;
}

std::string cannotCount(const World& world, const Action& action) {
    if (!amountOf(world, action)) {
        return "'" + std::string(textOf(world, action.n).substr(0, 40)) +
               "' is no number from 1 to " + std::to_string(mostAtOnce);
    }
    return isOtherwise(world, action, {Type::counter, Type::pnCounter});
}

std::string cannotEditSet(const World& world, const Action& action) {
    return isOtherwise(world, action, {Type::set, Type::list});
}

std::string cannotWrite(const World& world, const Action& action) {
    return isOtherwise(world, action, {Type::reg});
}

// The words of a text, whether it stands in quotes or not.
std::vector<Symbol> wordsOf(const World& world, const Action& action) {
    std::vector<Symbol> words;
    std::optional<Fault> unclosed;
    for (const Word& part : splitWords(textOf(world, action.m), unclosed)) {
        for (std::string_view rest = part.text; !rest.empty();) {
            const std::size_t end = std::min(rest.find(' '), rest.size());
            if (end > 0) {
                words.push_back(
                    world.setup->symbols.intern(rest.substr(0, end)));
            }
            rest.remove_prefix(std::min(end + 1, rest.size()));
        }
    }
    return words;
}

std::string cannotInsert(const World& world, const Action& action) {
    const std::string why = isOtherwise(world, action, {Type::list});
    if (!why.empty()) return why;
    return wordsOf(world, action).empty() ? "there is no word to insert" : "";
}

std::string cannotSync(const World& world, const Action& action) {
    if (action.a == action.b) return "a server does not send to itself";
    return isDown(world, action.a);
}

// --- What is possible -------------------------------------------------------

void playClock(World& world, const Action& action, const Playing& playing) {
    const Time shown = parseDuration(textOf(world, action.n)).value_or(Time{});
    Server server = world.at(action.a);
    server.ahead = shown - world.cluster.now;
    world.servers.set(action.a.index, server);
    world.clocksAreSet = true;
    say(playing, events.clockSet,
        "The clock of {server} is set to {shown}. No server looks at the "
        "others' clocks.",
        action.a, shown);
}

std::vector<DeclaredVerb<World>> verbs() {
    const VerbArgument server{"S", Argument::server};
    const VerbArgument amount{"N", Argument::optionalWord};
    return {
        {EventualVerb::increment,
         "increment",
         {server, amount},
         "Add one",
         "It adds to the counter of its copy.",
         [](World& world, const Action& action, const Playing& playing) {
             increment(world, action.a, amountOf(world, action).value_or(1),
                       playing);
         },
         cannotCount},
        {EventualVerb::decrement,
         "decrement",
         {server, amount},
         "Take one away",
         "It takes away from the counter of its copy.",
         [](World& world, const Action& action, const Playing& playing) {
             decrement(world, action.a, amountOf(world, action).value_or(1),
                       playing);
         },
         cannotCount},
        {EventualVerb::add,
         "add",
         {server, {"WORD", Argument::word}},
         "Add …",
         "It adds an element to the set or list of its copy.",
         [](World& world, const Action& action, const Playing& playing) {
             add(world, action.a, symbolOf(action.n), playing);
         },
         cannotEditSet},
        {EventualVerb::remove,
         "remove",
         {server, {"WORD", Argument::word}},
         "Remove …",
         "It removes an element from the set or list of its copy.",
         [](World& world, const Action& action, const Playing& playing) {
             remove(world, action.a, symbolOf(action.n), playing);
         },
         cannotEditSet},
        {EventualVerb::write,
         "write",
         {server, {"VALUE", Argument::word}},
         "Write …",
         "It writes another value into the register of its copy.",
         [](World& world, const Action& action, const Playing& playing) {
             write(world, action.a, symbolOf(action.n), playing);
         },
         cannotWrite},
        {EventualVerb::insert,
         "insert",
         {server, {"N", Argument::number}, {"TEXT", Argument::words}},
         "Insert …",
         "It inserts words into the list of its copy, behind the first N.",
         [](World& world, const Action& action, const Playing& playing) {
             insert(world, action.a, action.n, wordsOf(world, action), playing);
         },
         cannotInsert},
        {EventualVerb::sync,
         "sync",
         {server, {"OTHER", Argument::server}},
         "Send all to …",
         "It sends another server all that it has.",
         [](World& world, const Action& action, const Playing& playing) {
             sync(world, action.a, action.b, playing);
         },
         cannotSync},
        {EventualVerb::round,
         "round",
         {},
         "A round of gossip",
         "Each server that knows something tells some of its neighbours.",
         [](World& world, const Action&, const Playing& playing) {
             gossip(world, playing);
         }},
        {EventualVerb::clock,
         "clock",
         {server, {"7 ms", Argument::duration}},
         "Set the clock …",
         "Its clock shows another time, an earlier one too.",
         playClock},
    };
}

// --- What is said -----------------------------------------------------------

std::vector<FlawSpec> flaws() {
    return {
        {"sums-counters", "Merging adds the counts up",
         "What comes twice counts twice."},
        {"plain-remove", "A removed element is just forgotten",
         "The next copy that still has it brings it back."},
        {"latest-clock", "The later clock wins, not the later write",
         "Clocks differ, and that of the first server is a minute fast unless "
         "you set one. A write that came later can be lost."},
        {"last-arrival", "A register takes whatever arrives last",
         "Two copies can swap their values for ever."},
        {"mixes-words", "Each word looks for its place by itself",
         "Two texts that are written into the same place come out mixed."},
    };
}

const std::vector<ProtocolRule> protocol{
    {"Change your own copy",
     "A server does at once what it is asked for, and asks nobody. So it works "
     "alone as well.",
     "Terry and others 1995", "eventual/edit#count", "eventual.updated"},
    {"Merge whatever comes",
     "Two copies become one that has seen all that either has. The order makes "
     "no difference.",
     "Shapiro and others 2011", "eventual/spread#receive", "eventual.merged"},
    {"Counters: the larger count",
     "Each server counts for itself, and of two counts the larger is newer.",
     "Shapiro and others 2011", "eventual/merge#merge-counters",
     "eventual.merged"},
    {"Registers: the larger stamp",
     "A write gets a larger stamp than the one that it replaces.",
     "Lamport 1978", "eventual/edit#stamp", "eventual.updated"},
    {"Sets: remember what was removed",
     "A removed element stays in the copy, marked as removed.",
     "Shapiro and others 2011", "eventual/edit#remove", "eventual.updated"},
    {"Lists: words hang at each other",
     "A word belongs beside another, not to a number, so it finds its place in "
     "every copy.",
     "Weidner and Kleppmann 2023", "eventual/text#list-order",
     "eventual.updated"},
    {"Flood", "What is new goes to all neighbours, once.", "",
     "eventual/spread#flood", "eventual.merged"},
    {"Gossip", "In each round every server tells a few others, at random.",
     "Demers and others 1987", "eventual/spread#gossip", "eventual.round"},
};

std::vector<const char*> notes() {
    return {
        "The type says which actions there are: increment and decrement for a "
        "counter or pn-counter, write for a register, add and remove for a set "
        "or list, insert for a list. insert S1 3 TEXT puts the words of a text "
        "behind the first three, or at the end if there are fewer.",
        "With spread state a server sends only when sync says so. With flood a "
        "new update goes to all neighbours but the one that it came from. With "
        "gossip, and an interval in the dial of that name, there is a round at "
        "each interval; round starts one by hand.",
        "links says who is a neighbour: everybody, the next ones in a line, "
        "those around in a grid whose rows have √n servers, rounded up, or the "
        "one above and the two below in a tree. sync goes to anybody.",
        "A copy is on disk, so a crash takes nothing from it. But the server "
        "misses what it is told meanwhile.",
    };
}

// From where the explorer finds what each flaw breaks: each concerns another
// type.
std::vector<explorer::Trial> trials() {
    const std::string registers = "servers 2\ntype register\n";
    return {
        {"sums-counters", "increment=1,decrement=0,sync=2", "servers 2\n", "",
         "Begins with two counters at 0."},
        {"plain-remove", "add=1,remove=1,sync=2", "servers 2\ntype set\n", "",
         "Begins with two empty sets."},
        {"latest-clock", "write=2,sync=1", registers, "",
         "Begins with two empty registers."},
        {"last-arrival", "write=2,sync=2", registers, "",
         "Begins with two empty registers."},
        {"mixes-words", "add=0,remove=0,sync=2", "servers 2\ntype list\n",
         "insert S1 0 milk and honey\ninsert S2 0 salt and pepper\n",
         "Begins where two people have written into the same place."},
    };
}

constexpr DialBounds anyInterval{1000, dialHour};

}  // namespace

void Topic::start(World& world, std::vector<Fault>& faults) {
    DeclaredTopic::start(world, faults);
    for (std::size_t i = 0; i < world.cluster.size(); ++i)
        world.servers.pushBack({});
}

void Topic::receive(World& world, const Packet<News>& packet,
                    const Playing& playing) {
    eventual::receive(world, packet, playing);
}

// A copy keeps what is in it, so only the two kinds of counter can follow each
// other.
std::string Topic::dialRefusal(const World& world, std::size_t index,
                               DialValue value) {
    const std::string why = DeclaredTopic::dialRefusal(world, index, value);
    const bool isType = declared().dials[index].info().name == "type";
    const auto type = static_cast<Type>(value.low);
    if (!why.empty() || !isType || type == world.settings.type ||
        world.newest.number == 0 ||
        (world.isCounter() && type <= Type::pnCounter)) {
        return why;
    }
    return "the copies have another type already; write type " +
           declared().dials[index].info().choices[static_cast<std::size_t>(
               value.low)] +
           " in the head";
}

std::uint64_t Topic::fingerprint(const World& world) {
    const StateDigest digest(world.setup->symbols, StateDigest::For::exploring);
    Digest all;
    eachServer(world, [&](ServerId id) {
        all.add(digest.of(world.stateOf(id))).add(world.at(id).updates);
    });
    all.add(situation(world.cluster, [&](Digest& one, const News& news) {
        one.add(digest.of(*news.state));
    }));
    return all.add(world.rounds).add(world.flaws.bits()).value();
}

Declaration<World> Topic::declare() {
    using Dial = DialOf<&World::settings>;
    TopicInfo about{"eventual", "Eventual consistency", "Data storage",
                    "Everybody changes a copy of one's own, and all become the "
                    "same again."};
    about.usualServers = 3;
    about.fewestServers = 2;
    about.mostServers = mostServers;
    about.flaws = flaws();
    about.eventKinds = eventsIn(events);
    about.protocol = protocol;
    about.notes = notes();
    return {
        about,
        verbs(),
        {Dial("type", &Settings::type, "counter pn-counter register set list",
              "What the copies are."),
         Dial("spread", &Settings::spread, "state flood gossip",
              "How an update comes to the others: with sync only, from "
              "neighbour to neighbour, or at random.")
             .then(scheduleRound),
         Dial("gossip", &Settings::gossip, anyInterval,
              "How often each server gossips.")
             .then(scheduleRound),
         Dial("fanout", &Settings::fanout, {1, mostServers},
              "How many neighbours a server tells in a round."),
         Dial("links", &Settings::links, "all line grid tree",
              "Who is a neighbour of whom.")},
        facts(),
        claims(),
        gauges()};
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>(),
                // What the type does not have is refused.
                explorer::of<Topic>({3,
                                     {{"increment", 2},
                                      {"decrement", 1},
                                      {"add", 2},
                                      {"remove", 1},
                                      {"write", 2},
                                      {"sync", 3}},
                                     trials()}));
}

}  // namespace lockstep::eventual

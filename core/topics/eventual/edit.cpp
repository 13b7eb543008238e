// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/edit.h"

#include <algorithm>

#include "eventual/events.h"
#include "eventual/merge.h"
#include "eventual/spread.h"
#include "eventual/text.h"

namespace lockstep::eventual {
namespace {

// An update under way: the server's copy, which it changes, and what others
// are to hear of it, which is a small copy too.
struct Update {
    Update(const World& world, ServerId server, std::size_t words = 1)
        : at(server),
          state(world.stateOf(server)),
          first(world.at(server).updates + 1),
          last(world.at(server).updates + static_cast<std::uint32_t>(words)) {
        news.seen.runs = {{at, first, last}};
    }

    UpdateId id(std::size_t word = 0) const {
        return {at, first + static_cast<std::uint32_t>(word)};
    }

    ServerId at;
    State state;
    State news;
    std::uint32_t first;
    std::uint32_t last;
};

void put(Update& update, const Item& item) {
    update.state.items.put(item);
    update.news.items.put(item);
}

// A set loses every addition of the word, and a list only the first one.
std::vector<Item> itemsToRemove(const World& world, ServerId at, Symbol word) {
    const State& state = world.stateOf(at);
    std::vector<Item> items = state.items.present(word);
    if (world.settings.type != Type::list || items.size() < 2) return items;
    const std::vector<const Item*> order = inOrder(state);
    return {**std::ranges::find_if(order, [&](const Item* item) {
        return !item->removed && item->word == word;
    })};
}

void finish(World& world, Update update, const Playing& playing) {
    update.state.seen = united(update.state.seen, update.news.seen);
    Server server = world.at(update.at);
    server.state = {std::make_shared<const State>(std::move(update.state))};
    server.updates = update.last;
    server.wave = 0;
    server.own.latest = update.news.write;
    world.servers.set(update.at.index, server);
    world.newest = {update.at, update.last};
    world.newestAt = world.rounds;
    world.reached = 1;
    if (world.settings.spread != Spread::flood) return;
    const News news{News::Kind::update,
                    1,
                    {std::make_shared<const State>(std::move(update.news))}};
    passOn(world, update.at, news, update.at, playing);
}

// [count]
// A replica changes only its own count, so updates never conflict.
void count(World& world, ServerId at, std::int64_t plus, std::int64_t minus,
           const Playing& playing) {
    Update update(world, at);
    auto& counts = update.state.counts;
    const auto isBefore = [](const Count& one, ServerId id) {
        return one.server < id;
    };
    auto own = std::lower_bound(counts.begin(), counts.end(), at, isBefore);
    if (own == counts.end() || own->server != at) {
        own = counts.insert(own, Count{at, 0, 0});
    }
    own->plus += plus;
    own->minus += minus;
    update.news.counts = {*own};
    finish(world, std::move(update), playing);
}
// [count]

// [stamp]
// A logical timestamp is one higher than that of the write it replaces, so a
// write beats every write that its replica has seen, regardless of clock skew.
std::uint64_t stampOf(const World& world, const Update& update) {
    if (world.has(Flaw::latestClock)) {
        const Time shown = clockOf(world, update.at);
        return static_cast<std::uint64_t>(shown.count()) + 1;
    }
    return update.state.write.stamp + 1;
}
// [stamp]

// Fields of a sentence hold it as it is, below zero too.
std::uint64_t shown(std::int64_t number) {
    return static_cast<std::uint64_t>(number);
}

void sayRemoved(const World& world, ServerId at, Symbol word,
                const Playing& playing) {
    if (world.has(Flaw::plainRemove)) {
        say(playing, events.updated,
            {Flaw::plainRemove,
             "{server} removes {word} without leaving a tombstone. A correct "
             "replica would keep one as a record of the removal."},
            at, word);
    } else {
        say(playing, events.updated,
            "{server} removes {word}. The removal is applied locally, "
            "without waiting for other replicas.",
            at, word);
    }
}

}  // namespace

void increment(World& world, ServerId at, std::uint32_t by,
               const Playing& playing) {
    count(world, at, by, 0, playing);
    say(playing, events.updated,
        "{server} increments the counter by {number}, and its value is now "
        "{value}. It changes only its own count, so it does not need to "
        "coordinate with other replicas.",
        at, by, shown(totalOf(world.stateOf(at))));
}

void decrement(World& world, ServerId at, std::uint32_t by,
               const Playing& playing) {
    if (world.settings.type == Type::pnCounter) {
        count(world, at, 0, by, playing);
        say(playing, events.updated,
            "{server} decrements the counter by {number}, and its value is now "
            "{value}. A PN-Counter counts decrements separately from "
            "increments, so neither count ever decreases.",
            at, by, shown(totalOf(world.stateOf(at))));
        return;
    }
    count(world, at, -std::int64_t{by}, 0, playing);
    world.counterHadMinus = true;
    say(playing, events.updated,
        "{server} decrements the counter by {number}, and its value is now "
        "{value}. A G-Counter merges by taking the maximum, so a merge can "
        "undo this decrement.",
        at, by, shown(totalOf(world.stateOf(at))));
}

void write(World& world, ServerId at, Symbol value, const Playing& playing) {
    Update update(world, at);
    const Write before = update.state.write;
    const Write written{update.id(), stampOf(world, update), value};
    update.state.write = laterOf(before, written);
    update.news.write = written;
    const bool isLost = update.state.write == before;
    if (before.id.number > 0) {
        world.replacements.pushBack({written.id, before.id});
    }
    finish(world, std::move(update), playing);
    if (isLost) {
        say(playing, events.lostAtOnce,
            {Flaw::latestClock,
             "{server} writes {value}, but the write is discarded immediately. "
             "The earlier value, {old}, wins the comparison of wall-clock "
             "timestamps. With a logical timestamp, the new write would have "
             "won."},
            at, value, before.value);
        return;
    }
    if (written.stamp != before.stamp + 1) {
        say(playing, events.updated,
            {Flaw::latestClock,
             "{server} writes {value} with a timestamp from its wall clock. A "
             "correct replica would add 1 to the highest timestamp that it has "
             "seen."},
            at, value);
        return;
    }
    say(playing, events.updated,
        "{server} writes {value}. The write is applied locally, without "
        "waiting for other replicas.",
        at, value);
}

void add(World& world, ServerId at, Symbol word, const Playing& playing) {
    Update update(world, at);
    Item item;
    if (world.settings.type == Type::list) {
        item = placeAfter(update.state, update.state.items.size());
    }
    item.id = update.id();
    item.word = word;
    put(update, item);
    finish(world, std::move(update), playing);
    say(playing, events.updated,
        "{server} adds {word}. The update is applied locally, without "
        "waiting for other replicas.",
        at, word);
}

// [remove]
// A removed item stays in the state as a tombstone. Without the tombstone,
// merging with a replica that still has the item would bring it back.
void remove(World& world, ServerId at, Symbol word, const Playing& playing) {
    const std::vector<Item> items = itemsToRemove(world, at, word);
    if (items.empty()) {
        say(playing, events.nothingToRemove,
            "{server} does not have {word}, so there is nothing to remove. A "
            "replica can remove only the additions that it has seen.",
            at, word);
        return;
    }
    Update update(world, at);
    for (Item item : items) {
        item.removed = true;
        if (world.has(Flaw::plainRemove)) {
            update.state.items.erase(item);
        } else {
            put(update, item);
        }
    }
    finish(world, std::move(update), playing);
    sayRemoved(world, at, word, playing);
}
// [remove]

void insert(World& world, ServerId at, std::uint32_t wordsBefore,
            const std::vector<Symbol>& words, const Playing& playing) {
    Update update(world, at, words.size());
    Item item = placeAfter(update.state, wordsBefore);
    std::string text;
    for (std::size_t i = 0; i < words.size(); ++i) {
        text += text.empty() ? "" : " ";
        text += world.setup->symbols.text(words[i]);
        item.id = update.id(i);
        item.word = words[i];
        item.place = static_cast<std::uint32_t>(i);
        put(update, item);
        if (world.has(Flaw::mixesWords)) continue;
        // The next word follows this one.
        item.beside = item.id;
        item.side = Side::right;
    }
    finish(world, std::move(update), playing);
    if (world.has(Flaw::mixesWords) && words.size() > 1) {
        say(playing, events.updated,
            {Flaw::mixesWords,
             "{server} inserts '{words}' and gives each word a numeric "
             "position. A correct replica would attach each word to the one "
             "before it."},
            at, world.setup->symbols.intern(text));
        return;
    }
    say(playing, events.updated,
        "{server} inserts '{words}'. The edit is applied locally, without "
        "waiting for other replicas.",
        at, world.setup->symbols.intern(text));
}

// Clocks differ: unless they are set, that of the first server is fast.
Time clockOf(const World& world, ServerId server) {
    constexpr Duration fast = std::chrono::minutes(1);
    const bool isFast = world.has(Flaw::latestClock) && !world.clocksAreSet &&
                        server.index == 0;
    return world.cluster.now + (isFast ? fast : world.at(server).ahead);
}

}  // namespace lockstep::eventual

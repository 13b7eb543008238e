// SPDX-License-Identifier: GPL-3.0-or-later
#include <memory>

#include "core_measures.h"
#include "eventual/merge.h"
#include "kernel/protocol/adapter.h"
#include "kernel/timeline/timeline.h"
#include "queue/topic.h"

namespace lockstep::bench {
namespace {

constexpr std::uint32_t size = 1000;

// Elements that all copies share, and one that only this copy has.
eventual::State copyOf(std::uint16_t server) {
    eventual::State state;
    for (std::uint32_t i = 1; i < size; ++i) {
        eventual::Item item;
        item.id = {{0}, i};
        item.word = static_cast<Symbol>(i);
        state.items.put(item);
    }
    eventual::Item own;
    own.id = {{static_cast<std::uint16_t>(server + 1)}, 1};
    state.items.put(own);
    state.seen.runs = {{{0}, 1, size - 1}, {own.id.server, 1, 1}};
    return state;
}

}  // namespace

Row eventualMerge() {
    std::vector<eventual::State> copies;
    for (std::uint16_t i = 0; i < size; ++i)
        copies.push_back(copyOf(i));
    double least = 1e9;
    std::size_t elements = 0;
    for (int i = 0; i < 5; ++i) {
        const double began = processorSeconds();
        eventual::State all;
        for (const eventual::State& copy : copies)
            all = eventual::merged(all, copy, FlawSet());
        least = std::min(least, (processorSeconds() - began) * 1000);
        elements = all.items.size();
    }
    return {"Merging 1,000 copies of 1,000 elements",
            least,
            Wanted::below,
            100,
            "ms",
            readable(static_cast<double>(elements)) + " elements in the end"};
}

// Each is published, taken, done and acknowledged.
Row queueMessages() {
    const TopicOf<queue::Topic> topic;
    const double rate = bestRate(3, [&] {
        Scenario scenario;
        scenario.topic = "queue";
        scenario.dials = {{"style", "queue", {}, {}},
                          {"consumers", "1", {}, {}},
                          {"arrivals", "50000", {}, {}},
                          {"service", "10 us", {}, {}}};
        std::vector<Fault> faults;
        const auto timeline =
            Timeline::start(topic, std::move(scenario), faults, {.narrate = false, .check = false});
        timeline->runUntil(std::chrono::seconds(20));
        return static_cast<double>(timeline->world().as<queue::World>().queue.done);
    });
    return {"Queue, messages published, done and acknowledged",
            rate,
            Wanted::atLeast,
            1e6,
            "messages/s",
            ""};
}

}  // namespace lockstep::bench

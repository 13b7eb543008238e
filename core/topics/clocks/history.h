// SPDX-License-Identifier: GPL-3.0-or-later
// The events and messages that a header gives, before they have timestamps.
#pragma once

#include <string>
#include <vector>

#include "clocks/world.h"

namespace lockstep::clocks {

inline constexpr std::uint32_t maxGivenEvents = 1000;

struct History {
    static constexpr std::size_t none = SIZE_MAX;

    struct Event {
        // Its name in the header that it was read from. A new one has number 0.
        EventId id;
        // Where it is drawn, from 1. The events of a process have different
        // columns, which determine their order.
        std::uint32_t column = 1;
        bool isBroadcast = false;
        std::optional<Time> time = {};  // sets the physical clock
        bool isInCut = false;  // and so are its process's earlier events
    };
    struct Message {
        std::string name;  // the copies of a broadcast share it
        ServerId receiver;
        std::size_t send = none;     // indices of events
        std::size_t receive = none;  // none while it is in transit
        // If it is received before it is sent, the chain of events from its
        // receive to its send. The clocks then ignore the message.
        std::vector<EventId> cycle = {};
    };

    std::vector<Event> events;
    std::vector<Message> messages;

    // The indices of a process's events, in order.
    std::vector<std::size_t> eventsOf(ServerId process) const;
    std::uint32_t lastColumn() const;
    // How many of a process's events are inside the cut.
    std::uint32_t cutAt(ServerId process) const;
    bool hasCut() const;
};

// Sorts the events so that causes come first, and the messages by their sends.
// Moves each event to the right of its causes, and finds the cycles.
void sortCausally(History& history);

// Adds a sorted history to a world without events. Event i gets place i + 1,
// and message i gets ID i + 1.
void applyHistory(World& world, History history);

}  // namespace lockstep::clocks

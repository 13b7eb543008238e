// SPDX-License-Identifier: GPL-3.0-or-later
// The form controls for the arguments of this topic's actions.
#pragma once

#include <algorithm>

#include "eventual/world.h"
#include "kernel/input.h"

namespace lockstep::eventual {

inline constexpr std::uint32_t mostAtOnce = 1'000'000;

inline InputValues itemsAtActor(const Inputs& in) {
    const auto& world = in.world<World>();
    InputValues items;
    for (const Item& item : world.stateOf(in.actor()).items.toList()) {
        if (!item.removed)
            items.emplace_back(world.setup->symbols.text(item.word));
    }
    return items;
}

inline void askForAmount(Inputs& in) { in.number("Amount", 1, mostAtOnce, 1); }
inline void askForItem(Inputs& in) { in.choice("Item", itemsAtActor(in)); }
inline void askForText(Inputs& in) { in.text("Text", "hello"); }
inline void askForReceiver(Inputs& in) { in.server("Receiver"); }

inline void askForNewItem(Inputs& in) {
    const InputValues items = itemsAtActor(in);
    InputValues& values = in.text("Item", "tea").values;
    for (const char* item : {"bread", "eggs", "milk"}) {
        if (std::count(items.begin(), items.end(), item) == 0)
            values.insert(values.begin(), item);
    }
}

// Each replica has its own default, so that their writes conflict.
inline void askForValue(Inputs& in) {
    in.text("Value", std::to_string(in.actor().index + 1));
}

inline void askForPosition(Inputs& in) {
    const auto words = static_cast<double>(itemsAtActor(in).size());
    in.number("After word number", 0, words, words);
}

inline void askForClock(Inputs& in) {
    const auto& world = in.world<World>();
    const Time shown = world.cluster.now + world.at(in.actor()).ahead;
    in.duration("Clock reading", static_cast<double>(shown.count()) / 1000,
                "ms");
}

}  // namespace lockstep::eventual

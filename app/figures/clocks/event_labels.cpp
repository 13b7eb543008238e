// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/clocks/event_labels.h"

#include <algorithm>

namespace lockstep::figures::clocks {

using lockstep::clocks::EventId;
using lockstep::clocks::World;

Phrase transitText(const World& world, const lockstep::clocks::Stamps& stamps,
                   const ShownClocks& clocks) {
    const auto carries = [](std::string_view fact, const std::string& timestamp) {
        return revealing(fact, "carries " + timestamp, "in transit");
    };
    if (clocks.lamport) return carries("lamport.EVENT", std::to_string(stamps.lamport));
    if (clocks.vector) return carries("vector.EVENT", vectorText(world, stamps.vector));
    if (clocks.hybrid) return carries("hybrid.EVENT", textOf(world, stamps.hybrid));
    return "in transit";
}

// "A-2", with the user's name for the process.
static std::string numberedName(const World& world, EventId id) {
    return world.setup->label(id.process) + '-' + std::to_string(id.number);
}

std::string eventLabel(const World& world, EventId id) {
    const std::string name = numberedName(world, id);
    const std::string label = world.setup->label(nameOf(world, id));
    return label == name ? name : name + " (" + label + ')';
}

Phrase describeEvent(const World& world, EventId id, const ShownClocks& clocks) {
    const lockstep::clocks::Occurrence& event = world.event(id);
    const std::string text(world.setup->symbols.text(event.text));
    Phrase sentence = "Event " + eventLabel(world, id) + (text.empty() ? "" : ", " + text);
    if (clocks.lamport) {
        sentence += revealing("lamport.EVENT",
                              ", Lamport timestamp " + std::to_string(event.stamps.lamport));
    }
    if (clocks.vector)
        sentence +=
            revealing("vector.EVENT", ", vector timestamp " + textOf(world, event.stamps.vector));
    if (clocks.hybrid)
        sentence +=
            revealing("hybrid.EVENT", ", hybrid timestamp " + textOf(world, event.stamps.hybrid));
    return sentence + '.';
}

Phrase timestampsTip(const World& world, const lockstep::clocks::Stamps& stamps) {
    return revealing("lamport.EVENT", "\nLamport clock: " + std::to_string(stamps.lamport)) +
           revealing("vector.EVENT", "\nVector clock: " + textOf(world, stamps.vector)) +
           revealing("hybrid.EVENT", "\nHybrid clock: " + textOf(world, stamps.hybrid));
}

SequenceLines eventLabels(const World& world, EventId id, const ShownClocks& clocks,
                          double textSize) {
    constexpr std::size_t maxLength = 24;  // longer vectors and names are only in the tooltip
    const lockstep::clocks::Stamps& stamps = world.event(id).stamps;
    SequenceLines lines;
    const auto addTimestamp = [&](std::string_view fact, const std::string& text) {
        if (text.size() <= maxLength)
            lines.push_back({revealing(fact, text), Ink::request, textSize});
    };
    if (clocks.vector) addTimestamp("vector.EVENT", vectorText(world, stamps.vector));
    if (clocks.hybrid) addTimestamp("hybrid.EVENT", textOf(world, stamps.hybrid));
    const std::string name = numberedName(world, id);
    const std::string label = world.setup->label(nameOf(world, id));
    if (label == name && name.size() > maxLength) return lines;
    const double width = std::max(7 * textSize, 0.7 * textWidth(label, textSize, Weight::semibold));
    for (const std::string& line : wrapped(label, width, textSize, Weight::semibold, label.size()))
        lines.push_back({line, label == name ? Ink::muted : Ink::text, textSize});
    return lines;
}

}  // namespace lockstep::figures::clocks

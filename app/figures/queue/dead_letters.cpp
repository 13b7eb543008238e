// SPDX-License-Identifier: GPL-3.0-or-later
#include <fmt/format.h>

#include "figures/queue/scene.h"

namespace lockstep::figures::queue {

void addDeadLetterQueue(Figure& figure, const Step& step, const Rect& box, double arrowX) {
    const core::World& world = step.after;
    const core::Queue& queue = world.queue;
    // Older dead letters are only counted, so that a long run does not slow the drawing down.
    constexpr core::Number maxLookBack = 2000;
    constexpr double arrowLength = 18;
    const Rect tray{box.x, box.bottom() + arrowLength, box.width, deadLetterHeight - arrowLength};
    addArrow(figure, {"way", "dead"}, {{arrowX, box.bottom()}, {arrowX, tray.y}},
             queue.dead > step.before.queue.dead ? Traffic::active : Traffic::idle);
    Mark& mark =
        addMark(figure, "dead", Role::node, Layer::backdrop, {},
                "The dead-letter queue" +
                    revealing("dead", " holds " + text::count(queue.dead, "message")) + '.');
    mark.add("body", Box{tray, 12},
             outlined(Ink::panel, queue.dead > 0 ? Ink::no : Ink::follower, 2));
    mark.label("title", "Dead-letter queue", {tray.x + 10, tray.y + 17}, size::label, Weight::bold,
               Ink::text, Anchor::start);
    if (const auto& receives = world.settings.receives) {
        addMuted(mark, "rule", "after " + text::count(*receives, "attempt"),
                 {tray.x + 10, tray.y + 34}, Anchor::start);
    }
    std::vector<Token> tokens;
    const std::size_t wanted = std::min<std::size_t>(queue.dead, maxTokens);
    const core::Number first = world.asked > maxLookBack ? world.asked - maxLookBack : 1;
    for (core::Number number = first; number <= world.asked && tokens.size() < wanted; ++number) {
        if (core::messageOf(world, number).state != core::Message::State::dead) continue;
        tokens.push_back(
            messageToken(world, number, {"message", number},
                         fmt::format("Message {} is in the dead-letter queue.", number)));
    }
    constexpr double titleWidth = 126;
    addTokens(figure, tokens,
              {"dead",
               {tray.x + titleWidth, tray.y + 9, tray.width - titleWidth - 6, largeToken},
               largeToken,
               static_cast<std::size_t>(queue.dead)});
}

}  // namespace lockstep::figures::queue

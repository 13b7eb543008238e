// SPDX-License-Identifier: GPL-3.0-or-later
// The open calls, each a token: at the server that has its request, or waiting to try again. A
// request that nobody waits for any more stays where it is, crossed out.
#include <fmt/core.h>

#include <algorithm>
#include <optional>

#include "figures/system/scene.h"

namespace lockstep::figures::system {
namespace {

Mark tokenAt(const ItemId& id, Point at, Ink ink, const std::string& description) {
    Mark mark = markAt(id, Role::entry, Layer::packets, at, description);
    mark.add("disc", Circle{{0, 0}, tokenRadius}, outlined(ink.soft(), ink, 1.5));
    return mark;
}

Mark callToken(std::uint64_t call, Point at, Ink ink, const std::string& description) {
    Mark mark = tokenAt({"call", call}, at, ink, description);
    // Three digits do not fit, and the last two are enough to tell neighbors apart.
    const std::string shown = call < 100 ? std::to_string(call) : fmt::format("{:02}", call % 100);
    mark.write("number", shown, {0, 4}, size::small, Weight::semibold, Ink::text, Anchor::middle);
    return mark;
}

void addRing(Mark& mark, const Timer& timer) {
    Part& ring =
        mark.add("ring", Arc{{0, 0}, tokenRadius + 2.5, 0, 360}, stroked(Ink::candidate, 2));
    ring.countdown = Countdown{timer.started.count(), timer.due.count()};
}

// Places in a box, row by row; what finds no place is told by its number.
class Tray {
public:
    Tray(const Rect& rect, double top, double bottom)
        : rect_(rect),
          top_(top),
          columns_(static_cast<std::size_t>(std::max(1.0, (rect.width - 12) / tokenStep))),
          rows_(static_cast<std::size_t>(std::max(0.0, (rect.height - top - bottom) / tokenStep))) {
    }

    std::optional<Point> next() {
        const std::size_t at = taken_++;
        if (at + 1 >= columns_ * rows_) return std::nullopt;
        return Point{rect_.x + 8 + tokenRadius + tokenStep * static_cast<double>(at % columns_),
                     rect_.y + top_ + tokenRadius + tokenStep * static_cast<double>(at / columns_)};
    }
    // Says how many more there are, in the last place.
    void tell(Figure& figure, const ItemId& id) const {
        const std::size_t places = columns_ * rows_;
        if (taken_ < places || places == 0) return;
        const std::size_t more = taken_ - places + 1;
        Mark& mark = addMark(
            figure, id, Role::note, Layer::labels,
            {rect_.right() - 8, rect_.y + top_ + tokenStep * static_cast<double>(rows_) - 8},
            "And " + std::to_string(more) + " more.");
        mark.write("more", "+" + std::to_string(more), {0, 0}, size::small, Weight::semibold,
                   Ink::muted, Anchor::end);
    }

private:
    Rect rect_;
    double top_;
    std::size_t columns_;
    std::size_t rows_;
    std::size_t taken_ = 0;
};

void addRequest(Figure& figure, const Scene& scene, balance::Slot slot, Point at) {
    const core::World& world = scene.world;
    const core::Journey journey = world.journeys[slot];
    const retry::Attempt& attempt = world.clients.attempts[journey.attempt];
    Mark mark =
        attempt.abandoned
            ? tokenAt({"vain", journey.request}, at, Ink::down,
                      "A request that its client has abandoned.")
            : callToken(attempt.call, at, Ink::request,
                        fmt::format("Attempt {} of call {}.", attempt.number, attempt.call));
    if (attempt.abandoned) mark.add("cross", crossGlyph({0, 0}, 4), stroked(Ink::down, 1.8));
    const Timer* served = world.pool.ends.find(slot);
    if (served && !world.pool.requests[slot].waits) addRing(mark, *served);
    figure.marks.push_back(std::move(mark));
}

}  // namespace

void addRequests(Figure& figure, const Scene& scene, const std::vector<Rect>& servers) {
    const core::World& world = scene.world;
    std::vector<balance::Slot> slots;
    for (balance::Slot slot = 0; slot < world.journeys.size(); ++slot) {
        if (world.journeys[slot].request != 0) slots.push_back(slot);
    }
    // Served first, then those that wait in the order in which they came.
    std::sort(slots.begin(), slots.end(), [&](balance::Slot a, balance::Slot b) {
        const balance::Request& first = world.pool.requests[a];
        const balance::Request& second = world.pool.requests[b];
        return first.waits != second.waits ? second.waits : first.number < second.number;
    });
    std::vector<Tray> trays;
    for (const Rect& rect : servers)
        trays.emplace_back(rect, serverHead,
                           rect.height < serverHead + tokenStep + serverFoot ? 0 : serverFoot);
    for (const balance::Slot slot : slots) {
        const auto place = trays[world.pool.requests[slot].server.index].next();
        if (place) addRequest(figure, scene, slot, *place);
    }
    for (std::size_t i = 0; i < trays.size(); ++i)
        trays[i].tell(figure, {"more", i});
}

// In the retry's box: the calls that wait for their next attempt, the soonest first.
void addWaiting(Figure& figure, const Scene& scene, const Rect& retryBox) {
    std::vector<std::pair<Timer, retry::Slot>> waiting;
    scene.world.clients.retries.visit(
        [&](const auto& entry) { waiting.emplace_back(entry.timer, entry.number); });
    if (waiting.empty()) return;
    std::sort(waiting.begin(), waiting.end(), [](const auto& a, const auto& b) {
        return a.first.due != b.first.due ? a.first.due < b.first.due
                                          : a.first.order < b.first.order;
    });
    const Rect rect{retryBox.x, retryBox.y + gateWords, retryBox.width,
                    retryBox.height - gateWords};
    Mark& head = addMark(figure, "waiting", Role::note, {rect.center().x, rect.y},
                         std::to_string(waiting.size()) + " calls wait for their next attempt.");
    head.write("title", std::to_string(waiting.size()) + " back off", {0, 12}, size::small,
               Weight::semibold, Ink::candidate, Anchor::middle);
    Tray tray(rect, 22, 6);
    for (const auto& [timer, slot] : waiting) {
        const auto place = tray.next();
        if (!place) continue;
        const auto call = scene.world.clients.calls[slot].number;
        Mark mark = callToken(call, *place, Ink::candidate,
                              fmt::format("Call {} waits for its next attempt.", call));
        addRing(mark, timer);
        figure.marks.push_back(std::move(mark));
    }
    tray.tell(figure, {"more", "waiting"});
}

}  // namespace lockstep::figures::system

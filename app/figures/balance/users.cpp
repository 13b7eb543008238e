// SPDX-License-Identifier: GPL-3.0-or-later
// Who waits for an answer: a person for each open request, in the ink of the server that has it.
#include <algorithm>
#include <tuple>

#include "figures/balance/scene.h"

namespace lockstep::figures::balance {
namespace {

constexpr double across = 13;  // from one person to the next
constexpr double down = 18;
constexpr double lines = 36;  // the words above them

struct Waiting {
    ServerId server;
    lockstep::Time since{};
};

// By server, so that one sees whose are many.
std::vector<Waiting> waitingIn(const core::World& world) {
    std::vector<Waiting> all;
    for (core::Slot slot = 0; slot < world.requests.size(); ++slot) {
        const core::Request& request = world.requests[slot];
        if (request.number != 0) all.push_back({request.server, request.arrived});
    }
    std::sort(all.begin(), all.end(), [](const Waiting& a, const Waiting& b) {
        return std::tie(a.server.index, a.since) < std::tie(b.server.index, b.since);
    });
    return all;
}

// "11 of them for a", if one server has more than half of several.
std::string mostWords(const Scene& scene, const std::vector<Waiting>& all) {
    for (std::size_t i = 0; all.size() >= 4 && i < scene.size(); ++i) {
        const auto count = std::count_if(
            all.begin(), all.end(), [&](const Waiting& one) { return one.server == serverAt(i); });
        if (2 * static_cast<std::size_t>(count) > all.size())
            return ", " + std::to_string(count) + " for " + scene.name(serverAt(i));
    }
    return {};
}

void addPerson(Mark& mark, const std::string& key, Point at, const Style& style) {
    Path shoulders;
    shoulders.moveTo(at + Point{-4.5, 8})
        .curveTo(at + Point{-4.5, 1}, at + Point{4.5, 1}, at + Point{4.5, 8})
        .close();
    mark.add(key + "-body", shoulders, style);
    mark.add(key + "-head", Circle{at, 3}, style);
}

}  // namespace

void addUsers(Figure& figure, const Scene& scene) {
    const core::World& world = scene.after;
    const double top = scene.box.bottom() + 26;
    const Rect room{scene.box.x, top, std::min(scene.columns.score - scene.box.x - 10, 150.0),
                    scene.bottom - top};
    const auto all = waitingIn(world);
    if (!world.settings.service || all.empty() || room.height < lines) return;
    const auto oldest =
        std::min_element(all.begin(), all.end(),
                         [](const Waiting& a, const Waiting& b) { return a.since < b.since; });
    const std::string count = std::to_string(all.size()) + " waiting";
    const std::string longest = "longest: " + shortTime(world.cluster.now - oldest->since);
    Mark& mark = addMark(figure, "users", Role::note, Layer::nodes, room.corner(),
                         "Clients: " + count + mostWords(scene, all) + "; " + longest + '.');
    const std::string detailed = count + mostWords(scene, all);
    const bool fits = textWidth(detailed, size::label, Weight::semibold) <= room.width;
    mark.write("count", fits ? detailed : count, {0, 12}, size::label, Weight::semibold, Ink::text);
    mark.write("longest", longest, {0, 27}, size::small, Weight::regular, Ink::muted);
    const auto columns = static_cast<std::size_t>(room.width / across);
    const auto rows = static_cast<std::size_t>((room.height - lines) / down);
    const Duration usual = (world.settings.service->low + world.settings.service->high) / 2;
    for (std::size_t i = 0; i < std::min(all.size(), columns * rows); ++i) {
        const Ink ink = Scene::ink(all[i].server);
        const bool isLong = world.cluster.now - all[i].since > 3 * usual;
        const Point at{6 + across * static_cast<double>(i % columns),
                       lines + 5 + down * static_cast<double>(i / columns)};
        addPerson(mark, std::to_string(i), at,
                  outlined(isLong ? ink : ink.soft(), ink, isLong ? 1 : 1.2));
    }
}

}  // namespace lockstep::figures::balance

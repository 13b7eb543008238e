// SPDX-License-Identifier: GPL-3.0-or-later
// The log of a request, in which a wrong clock puts an effect before its cause.
#include <algorithm>

#include "figures/observe/scene.h"
#include "observe/trace.h"

namespace lockstep::figures::observe {

void addLog(Figure& figure, const shop::World& world, shop::RequestNumber request,
            const Rect& area) {
    addMark(figure, "log", Role::decoration, area.corner())
        .write("title", "Log lines, sorted by timestamp", {0, 10}, size::label, Weight::semibold,
               Ink::text);
    auto lines = shop::logOf(world, request);
    std::erase_if(lines, [](const shop::LogLine& line) { return line.isEnd; });
    const double pitch =
        (area.width + 4) / static_cast<double>(std::max(lines.size(), world.cluster.size()));
    const double middle = pitch / 2 - 2;
    double x = area.x;
    for (auto line = lines.begin(); line != lines.end(); ++line, x += pitch) {
        const shop::Span& span = world.span(line->span);
        const std::string name = world.setup->label(span.service);
        const Duration since = line->stamp - world.request(request).began;
        const std::string stamp = since < Duration{} ? signedTime(since) : spanTime(since);
        const bool isEarly = std::any_of(line, lines.end(), [&](const shop::LogLine& later) {
            return later.span == span.parent;
        });
        Mark& mark = addMark(figure, {"log", line->span}, Role::note, {x, area.y + 22}, name);
        mark.description += " starts at " + stamp + " according to its own clock.";
        mark.of = {"server", world.setup->name(span.service)};
        mark.reveals = "log.REQUEST";
        mark.add(
            "plate", Box{{0, 0, pitch - 4, 36}, 6},
            isEarly ? outlined(Ink::no.soft(), Ink::no, 2) : outlined(Ink::panel, Ink::line, 1.2));
        mark.label("name", name, {middle, 11}, size::label, Weight::semibold, Ink::text);
        mark.label("stamp", stamp, {middle, 26}, size::small, Weight::regular, Ink::text);
        if (!isEarly) continue;
        const std::string caller = world.setup->label(world.span(span.parent).service);
        mark.label("early", "before " + caller, {middle, 45}, size::small, Weight::medium, Ink::no);
        mark.description += " That is before " + caller + ", which called it.";
    }
}

}  // namespace lockstep::figures::observe

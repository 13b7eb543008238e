// SPDX-License-Identifier: GPL-3.0-or-later
// The inputs of adaptive throttling: recent requests against K times the accepted ones.
#include <algorithm>

#include "figures/breaker/scene.h"
#include "figures/kit/value_table.h"

namespace lockstep::figures::breaker {
namespace {

constexpr double throttleHeight = 124;

void addThrottle(Figure& figure, const Scene& scene, const Rect& area) {
    const core::Surroundings& around = scene.after.around;
    const auto counts = scene.throttleCounts();
    const double k = static_cast<double>(around.throttle.value_or(0)) / 1e6;
    const double allowed = k * static_cast<double>(counts.accepts);
    const double most = std::max({1.0, static_cast<double>(counts.requests), allowed});
    const double width = std::min(area.width, 460.0);
    const Point at{area.center().x - width / 2, area.center().y - throttleHeight / 2};
    Mark& head = addMark(figure, {"throttle", "header"}, Role::decoration, at);
    head.add(heading("title", "ADAPTIVE THROTTLING, LAST " + toText(around.lately), {0, 8}));
    ValueTable table;
    table.rows.push_back({{"throttle", "requests"},
                          "Requests",
                          std::to_string(counts.requests),
                          Ink::text,
                          Meter{static_cast<double>(counts.requests) / most}});
    table.rows.push_back({{"throttle", "accepts"},
                          text::decimal(k) + " × " + text::count(counts.accepts, "accept"),
                          text::decimal(allowed),
                          Ink::text,
                          Meter{allowed / most, Ink::leader}});
    addTable(figure, table, {at.x, at.y + 18, width, 64});
    Mark& rule = addMark(figure, {"throttle", "rule"}, Role::note, at + Point{0, 100});
    rule.write("rule",
               "Rejection probability" +
                   revealing("refusal", ": " + text::percent(scene.refusalChance() / 1e6)),
               {0, 0}, size::small, Weight::regular, Ink::muted);
    rule.add(code("formula", "max(0, (requests − K × accepts) / (requests + 1))", {0, 17},
                  size::small, Ink::text));
}

}  // namespace

Panel throttlePanel(const Scene& scene) {
    return {"throttle",
            {{Dock::right, {330, throttleHeight}}, {Dock::bottom, {330, throttleHeight}}},
            drawWith(addThrottle, scene),
            PanelKind::optional};
}

}  // namespace lockstep::figures::breaker

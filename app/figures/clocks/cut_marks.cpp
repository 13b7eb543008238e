// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/clocks/cut_marks.h"

#include "figures/graph.h"
#include "figures/light.h"

namespace lockstep::figures::clocks {

void addCutMarks(Figure& figure, const std::vector<Point>& line, std::size_t spoilers,
                 const Rect& area) {
    constexpr double timeLabelWidth = 56;
    std::vector<Point> inside = line;
    inside.push_back({area.x, line.back().y});
    inside.push_back({area.x, line.front().y});
    addMark(figure, {"cut", "inside"}, Role::decoration, Layer::backdrop)
        .add("ground", polygon(inside), filled(Ink::accent.soft()))
        .style.opacity = 0.6;
    addCutLine(figure, line, spoilers);

    const bool holds = spoilers == 0;
    const std::string verdict = holds ? "consistent cut" : "inconsistent cut";
    const double maxX = area.right() - timeLabelWidth - pillSize(verdict).width / 2;
    const Point at{std::min(line.front().x, maxX), std::max(area.y + 9, line.front().y - 10)};
    Mark& mark = addMark(figure, {"cut", "verdict"}, Role::note, Layer::labels, at,
                         holds ? "The cut is consistent." : "The cut is inconsistent.");
    mark.reveals = "snapshot";
    addPill(mark, "verdict", verdict, {}, holds ? Ink::yes : Ink::no);
}

}  // namespace lockstep::figures::clocks

// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/live_page.h"

#include <algorithm>

#include "drawing/projector.h"
#include "drawing/shapes.h"
#include "drawing/text_width.h"

namespace lockstep::slides {
namespace {

constexpr double headlineSize = 44;
constexpr double headlineLeft = 62;
constexpr double headlineRightMargin = 20;

// Templates keep headlines short. A sentence without one, or with long names, still has to fit.
void addHeadlineText(drawing::Mark& mark, const std::string& text, double width) {
    constexpr double twoLineSize = 34;
    constexpr double leading = 1.2;
    constexpr drawing::Weight bold = drawing::Weight::bold;
    const double fitting = (width - 1) / std::max(1.0, drawing::textWidth(text, 1, bold));
    const double size = std::clamp(fitting, std::min(twoLineSize, 1.8 * fitting), headlineSize);
    const std::vector<std::string> lines = drawing::wrapped(text, width, size, bold, 3);
    double y = -size * leading * (static_cast<double>(lines.size()) - 1) / 2;
    for (const std::string& line : lines) {
        mark.label("line" + std::to_string(mark.parts.size()), line, {0, y}, size, bold,
                   drawing::Ink::text, drawing::Anchor::start);
        y += size * leading;
    }
}

}  // namespace

drawing::Rect headlineBar(drawing::Size page) {
    constexpr double height = 100;
    return {0, page.height - height, page.width, height};
}

Placement livePlacement(drawing::Size page, bool hasColumn) {
    constexpr double columnWidth = 480;
    constexpr double columnMargin = 16;
    const double height = headlineBar(page).y;
    const drawing::Rect column{page.width - columnWidth, 0, columnWidth, height};
    Placement placement{{0, 0, hasColumn ? column.x : page.width, height},
                        grown(column, -columnMargin)};
    placement.labelPoints =
        drawing::projectedScale * drawing::size::small * drawing::pointsPerPixel;
    return placement;
}

drawing::Figure livePage(drawing::Size page, const session::Headline& headline, double opacity) {
    using drawing::Ink;
    constexpr drawing::Paint barColor{Ink::ground, Ink::text, 0.055};
    constexpr drawing::Rect accent{-26, -25, 7, 50};
    const drawing::Rect area = headlineBar(page);
    drawing::Figure figure;
    figure.size = page;
    figure.title = headline.text;
    drawing::Mark& bar = figure.marks.emplace_back();
    bar.id = "slide-bar";
    bar.add("bar", drawing::Box{area, 0}, drawing::filled(barColor));

    drawing::Mark& line = figure.marks.emplace_back();
    line.id = "slide-headline";
    line.place = {headlineLeft, area.center().y};
    line.add("accent", drawing::Box{accent, accent.width / 2}, drawing::filled(headline.ink));
    addHeadlineText(line, headline.text, page.width - headlineLeft - headlineRightMargin);
    for (drawing::Part& part : line.parts)
        part.style.opacity = opacity;
    return figure;
}

}  // namespace lockstep::slides

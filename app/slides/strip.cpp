// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/strip.h"

#include <algorithm>
#include <cmath>

#include "drawing/motion.h"
#include "drawing/shapes.h"
#include "drawing/text_width.h"
#include "drawing/transform.h"

namespace lockstep::slides {
namespace {

using drawing::Circle;
using drawing::Figure;
using drawing::Ink;
using drawing::Layer;
using drawing::Point;
using drawing::Role;
using drawing::Size;
namespace size = drawing::size;

constexpr double leastWidth = 290;
constexpr double gap = 16;
constexpr double lineHeight = 16;
constexpr std::size_t mostLines = 3;
constexpr double wordsHeight = 12 + lineHeight * mostLines;
constexpr double badgeRadius = 9;

// Number and words above the picture that they belong to.
drawing::Mark headOf(std::size_t number, const std::string& title, Point corner, double width) {
    drawing::Mark mark;
    mark.id = {"moment", number};
    mark.role = Role::note;
    mark.layer = Layer::labels;
    mark.place = corner;
    mark.description = title;
    const Point middle{badgeRadius, badgeRadius + 1};
    mark.add("badge", Circle{middle, badgeRadius}, filled(Ink::text));
    mark.label("number", std::to_string(number), middle, size::label, drawing::Weight::bold,
               Ink::text.on());
    const double left = 2 * badgeRadius + 7;
    const auto lines =
        drawing::wrapped(title, width - left, size::label, drawing::Weight::semibold, mostLines);
    for (std::size_t i = 0; i < lines.size(); ++i)
        mark.write("line-" + std::to_string(i + 1), lines[i],
                   {left, drawing::baselineAt(middle.y, size::label) +
                              lineHeight * static_cast<double>(i)},
                   size::label, drawing::Weight::semibold, Ink::text);
    return mark;
}

}  // namespace

StripGrid gridOf(double width, std::size_t count) {
    StripGrid grid;
    const auto most = static_cast<std::size_t>(std::max(1.0, (width + gap) / (leastWidth + gap)));
    grid.rows = (count + most - 1) / most;
    grid.columns = (count + grid.rows - 1) / grid.rows;
    const auto columns = static_cast<double>(grid.columns);
    grid.picture.width = (width - gap * (columns + 1)) / columns;
    grid.picture.height = grid.picture.width * 0.8;
    return grid;
}

Figure stripOf(const std::vector<StripPicture>& pictures, const StripGrid& grid) {
    Figure page;
    const Size cell{grid.picture.width + gap, grid.picture.height + wordsHeight + gap};
    page.size = {cell.width * static_cast<double>(grid.columns) + gap,
                 cell.height * static_cast<double>(grid.rows) + gap};
    for (std::size_t i = 0; i < pictures.size(); ++i) {
        const StripPicture& one = pictures[i];
        const std::string number = std::to_string(i + 1);
        const Point corner{gap + cell.width * static_cast<double>(i % grid.columns),
                           gap + cell.height * static_cast<double>(i / grid.columns)};
        page.marks.push_back(headOf(i + 1, one.title, corner, grid.picture.width));
        const double scale = std::min(grid.picture.width / one.figure.size.width,
                                      grid.picture.height / one.figure.size.height);
        const Figure picture = scaled(at(one.figure, one.figure.time), scale);
        const Point place =
            corner + Point{(grid.picture.width - picture.size.width) / 2, wordsHeight};
        for (const drawing::Mark& mark : picture.marks) {
            drawing::Mark placed = moved(mark, place);
            placed.id = {"moment", i + 1, mark.id.key()};
            if (!mark.of.empty()) placed.of = {"moment", i + 1, mark.of.key()};
            page.marks.push_back(std::move(placed));
        }
        page.time = picture.time;
        if (!page.description.empty()) page.description += ' ';
        page.description += number + ": " + one.title + ' ' + one.figure.description.text;
    }
    return page;
}

std::vector<std::size_t> spreadOver(std::size_t all, std::size_t wanted) {
    std::vector<std::size_t> chosen;
    if (wanted >= all) wanted = all;
    for (std::size_t i = 0; i < wanted; ++i)
        chosen.push_back(wanted == 1 ? all - 1 : i * (all - 1) / (wanted - 1));
    return chosen;
}

}  // namespace lockstep::slides

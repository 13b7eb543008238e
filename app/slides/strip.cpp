// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/strip.h"

#include <algorithm>
#include <cmath>
#include <limits>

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
constexpr double stripGap = 16;
constexpr double stripLeading = 16;
constexpr double badgeRadius = 9;
constexpr double titleLeft = 2 * badgeRadius + 7;
constexpr double pictureShape = 0.8;  // height to width

std::vector<std::string> titleLines(const std::string& title, double width) {
    return drawing::wrapped(title, width - titleLeft, size::label, drawing::Weight::semibold,
                            std::numeric_limits<std::size_t>::max());
}

StripGrid gridWith(std::size_t columns, Size page, const std::vector<std::string>& titles) {
    constexpr double minHeight = 60;
    StripGrid grid{columns, (titles.size() + columns - 1) / columns, {}};
    const double width = (page.width - stripGap) / static_cast<double>(columns) - stripGap;
    for (const std::string& title : titles) {
        const auto lines =
            static_cast<double>(std::max<std::size_t>(1, titleLines(title, width).size()));
        grid.titleHeight = std::max(grid.titleHeight, 6 + stripLeading * lines);
    }
    grid.picture = {width, width * pictureShape};
    if (page.height > 0) {
        const double row = (page.height - stripGap) / static_cast<double>(grid.rows) - stripGap;
        grid.picture.height =
            std::min(grid.picture.height, std::max(minHeight, row - grid.titleHeight));
    }
    return grid;
}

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
    const auto lines = titleLines(title, width);
    for (std::size_t i = 0; i < lines.size(); ++i)
        mark.write("line-" + std::to_string(i + 1), lines[i],
                   {titleLeft, drawing::baselineAt(middle.y, size::label) +
                                   stripLeading * static_cast<double>(i)},
                   size::label, drawing::Weight::semibold, Ink::text);
    return mark;
}

}  // namespace

StripGrid gridOf(Size page, const std::vector<std::string>& titles) {
    const std::size_t count = titles.size();
    const auto fitting =
        static_cast<std::size_t>(std::max(1.0, (page.width + stripGap) / (leastWidth + stripGap)));
    const std::size_t rows = (count + fitting - 1) / fitting;
    StripGrid best = gridWith((count + rows - 1) / rows, page, titles);
    // On a page of limited height, more columns may give larger pictures.
    for (std::size_t columns = best.columns + 1; page.height > 0 && columns <= count; ++columns) {
        const StripGrid other = gridWith(columns, page, titles);
        if (other.picture.height > best.picture.height) best = other;
    }
    return best;
}

Figure stripOf(const std::vector<StripPicture>& pictures, const StripGrid& grid) {
    Figure page;
    const Size cell{grid.picture.width + stripGap,
                    grid.picture.height + grid.titleHeight + stripGap};
    page.size = {cell.width * static_cast<double>(grid.columns) + stripGap,
                 cell.height * static_cast<double>(grid.rows) + stripGap};
    for (std::size_t i = 0; i < pictures.size(); ++i) {
        const StripPicture& one = pictures[i];
        const std::string number = std::to_string(i + 1);
        const Point corner{stripGap + cell.width * static_cast<double>(i % grid.columns),
                           stripGap + cell.height * static_cast<double>(i / grid.columns)};
        page.marks.push_back(headOf(i + 1, one.title, corner, grid.picture.width));
        const double scale = std::min(grid.picture.width / one.figure.size.width,
                                      grid.picture.height / one.figure.size.height);
        const Figure picture = scaled(at(one.figure, one.figure.time), scale);
        const Point place =
            corner + Point{(grid.picture.width - picture.size.width) / 2, grid.titleHeight};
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

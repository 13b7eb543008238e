// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/coverage.h"

#include <algorithm>

#include "drawing/bounds.h"
#include "drawing/motion.h"
#include "drawing/shapes.h"

namespace lockstep::figures {
namespace {

constexpr int solidCellCost = 2000;
constexpr int lineCellCost = 60;
constexpr int backgroundCellCost = 1;

}  // namespace

Coverage::Coverage(const drawing::Figure& figure, drawing::Time time)
    : columns_(static_cast<std::size_t>(figure.size.width / cellSize) + 1),
      rows_(static_cast<std::size_t>(figure.size.height / cellSize) + 1),
      sums_((columns_ + 1) * (rows_ + 1)) {
    const double largeArea = figure.size.width * figure.size.height / 12;
    for (const drawing::Mark& mark : figure.marks) {
        for (const drawing::Part& part : mark.parts)
            addPart(part, placeAt(mark, time), largeArea);
        if (mark.flight) addLine(mark.flight->from, mark.flight->to);
    }
    const std::size_t stride = columns_ + 1;
    for (std::size_t y = 1; y <= rows_; ++y) {
        for (std::size_t at = y * stride + 1; at < (y + 1) * stride; ++at)
            sums_[at] += sums_[at - 1] + sums_[at - stride] - sums_[at - stride - 1];
    }
}

void Coverage::addPart(const drawing::Part& part, drawing::Point place, double largeArea) {
    if (part.trail > 0 || part.style.opacity == 0) return;
    const drawing::Rect bounds = moved(boundsOf(part), place);
    const bool isLarge = bounds.width * bounds.height > largeArea;
    const bool isLine = !part.style.fill && std::holds_alternative<drawing::Path>(part.shape);
    if (!isLine && !isLarge) return fill(bounds, solidCellCost);
    if (part.style.fill) fill(bounds, backgroundCellCost);
    for (const drawing::Outline& outline : outlinesOf(part.shape)) {
        for (std::size_t i = 1; i < outline.points.size(); ++i)
            addLine(place + outline.points[i - 1], place + outline.points[i]);
        if (outline.closed) addLine(place + outline.points.back(), place + outline.points.front());
    }
}

std::size_t Coverage::column(double x) const {
    return std::min(static_cast<std::size_t>(std::max(0.0, x) / cellSize), columns_ - 1);
}

std::size_t Coverage::row(double y) const {
    return std::min(static_cast<std::size_t>(std::max(0.0, y) / cellSize), rows_ - 1);
}

void Coverage::fill(const drawing::Rect& rect, int cost) {
    for (std::size_t y = row(rect.y); y <= row(rect.bottom()); ++y) {
        for (std::size_t x = column(rect.x); x <= column(rect.right()); ++x) {
            int& cell = sums_[(y + 1) * (columns_ + 1) + x + 1];
            cell = std::max(cell, cost);
        }
    }
}

void Coverage::addLine(drawing::Point from, drawing::Point to) {
    const int samples = static_cast<int>(distance(from, to) / cellSize) + 1;
    for (int i = 0; i <= samples; ++i)
        fill(around(between(from, to, static_cast<double>(i) / samples), {0, 0}), lineCellCost);
}

double Coverage::costOf(const drawing::Rect& rect) const {
    const std::size_t left = column(rect.x);
    const std::size_t right = column(rect.right()) + 1;
    const std::size_t top = row(rect.y) * (columns_ + 1);
    const std::size_t bottom = (row(rect.bottom()) + 1) * (columns_ + 1);
    return sums_[bottom + right] - sums_[bottom + left] - sums_[top + right] + sums_[top + left];
}

}  // namespace lockstep::figures

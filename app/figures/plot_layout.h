// SPDX-License-Identifier: GPL-3.0-or-later
// Where everything in a comparison's chart goes, and which point the user means.
#pragma once

#include "drawing/figure.h"
#include "experiment/findings.h"

namespace lockstep::figures {

// Violet, navy and olive come first, so that lanes do not look like the first three servers.
constexpr drawing::Ink seriesInk(std::size_t style) {
    constexpr unsigned order[] = {5, 3, 7, 4, 8, 6, 0, 1, 2, 9, 10, 11};
    return drawing::Ink::series(order[style % drawing::Ink::seriesCount]);
}
drawing::Shape seriesMarker(std::size_t style, drawing::Point center, double radius);

struct PlotIndex {
    std::size_t series = 0;
    std::size_t point = 0;

    bool operator==(const PlotIndex&) const = default;
};

class PlotLayout {
public:
    // The plot must outlive the layout.
    PlotLayout(const experiment::Plot& plot, drawing::Size size);

    // Between the axes.
    const drawing::Rect& area() const { return area_; }
    drawing::Point place(double x, double y) const;
    bool isInView(const experiment::PlotPoint& point) const;
    // The inverse of place(), in fractions of the axes.
    drawing::Point fractionsAt(drawing::Point at) const;
    const std::vector<experiment::PlotTick>& gridLines() const { return yTicks_; }

    // These find only points that have a card.
    std::optional<PlotIndex> pointNear(drawing::Point at) const;
    // For the arrow keys: moves along a series, or to the next one. It starts at the first point.
    std::optional<PlotIndex> neighbor(std::optional<PlotIndex> from, int points, int series) const;

    // All text, the cursor and the target: whatever is not the grid or a series.
    void annotate(drawing::Figure& figure) const;

private:
    void labelAxes(drawing::Mark& mark) const;
    void markPositions(drawing::Mark& mark) const;
    void labelSeries(drawing::Mark& mark) const;

    const experiment::Plot& plot_;
    drawing::Size size_;
    drawing::Rect area_;
    double nameWidth_ = 0;
    std::size_t tiers_ = 1;  // of the labels below the horizontal axis
    std::vector<experiment::PlotTick> yTicks_;
    std::vector<std::vector<std::string>> xLabels_;  // the lines of each tick's label
    std::vector<std::string> note_;
};

}  // namespace lockstep::figures

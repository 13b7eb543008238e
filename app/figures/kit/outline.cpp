// SPDX-License-Identifier: GPL-3.0-or-later
// The outline is where a signed distance function is zero, traced with marching squares.
#include "figures/kit/outline.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <span>

namespace lockstep::figures {
namespace {

constexpr double outlineCell = 4;
// The neighbors of a sample this far from the outline do not touch it.
constexpr double farDistance = 2.2 * outlineCell;
constexpr double outlineClearance = 3;  // to a node outside
constexpr double outlineFillet = 14;

// Negative inside.
double signedDistance(Point point, const Footprint& shape) {
    const Point offset = point - shape.rect.center();
    const double x = std::abs(offset.x) - shape.rect.width / 2 + shape.corner;
    const double y = std::abs(offset.y) - shape.rect.height / 2 + shape.corner;
    return (x > 0 && y > 0 ? std::sqrt(x * x + y * y) : std::max(x, y)) - shape.corner;
}

// The smaller distance, with the corner between the two shapes rounded.
double smoothMin(double a, double b) {
    const double blend = std::max(outlineFillet - std::abs(a - b), 0.0) / outlineFillet;
    return std::min(a, b) - blend * blend * outlineFillet / 4;
}

using BandRoute = std::array<Point, 4>;

// The straightest route that passes no node outside.
BandRoute routeBand(const NodeSet& nodes, Point from, Point to) {
    constexpr int samples = 8;
    const Point side = unit({from.y - to.y, to.x - from.x});
    const double reach = nodes.bandWidth / 2 + outlineClearance;
    const auto isFree = [&](Point point) {
        return contains(grown(nodes.bounds, -nodes.bandWidth / 2), point) &&
               std::all_of(nodes.outside.begin(), nodes.outside.end(), [&](const Footprint& other) {
                   return signedDistance(point, other) >= reach;
               });
    };
    for (const double inset : {0.35, 0.0}) {
        for (int step = 0; step <= 36; ++step) {
            const int bend = 8 * ((step + 1) / 2) * (step % 2 == 0 ? 1 : -1);
            const BandRoute route{from, between(from, to, inset) + side * bend,
                                  between(to, from, inset) + side * bend, to};
            bool isClear = true;
            for (int i = 0; isClear && i < 3 * samples; ++i)
                isClear = isFree(between(route[i / samples], route[i / samples + 1],
                                         static_cast<double>(i % samples) / samples));
            if (isClear) return route;
        }
    }
    return {from, from, to, to};
}

class DistanceField {
public:
    explicit DistanceField(const NodeSet& nodes) : nodes_(nodes) {
        for (const Footprint& shape : nodes.inside)
            area_ = united(area_, grown(shape.rect, nodes.padding));
        for (const auto& [from, to] : nodes.bands) {
            const BandRoute route =
                routeBand(nodes, nodes.inside[from].rect.center(), nodes.inside[to].rect.center());
            addBand(route);
            for (const Point point : route)
                area_ = united(area_, around(point, {nodes.bandWidth, nodes.bandWidth}));
        }
        area_ = grown(area_, outlineFillet / 2 + outlineCell);
        columns_ = static_cast<std::size_t>(area_.width / outlineCell) + 2;
        values_.resize(columns_ * (static_cast<std::size_t>(area_.height / outlineCell) + 2));
        // Far from the outline only the sign matters, and it cannot change within that distance.
        for (std::size_t i = 0; i < values_.size();) {
            const double above = i < columns_ ? 0 : values_[i - columns_];
            if (std::abs(above) >= farDistance) {
                values_[i++] = above - std::copysign(outlineCell, above);
                continue;
            }
            double value = distanceAt(pointOf(i));
            values_[i++] = value;
            while (std::abs(value) >= farDistance && i % columns_ != 0) {
                value -= std::copysign(outlineCell, value);
                values_[i++] = value;
            }
        }
    }

    // Closed loops that have the inside on the same hand, so holes run the other way.
    std::vector<std::vector<Point>> loops() const {
        std::map<Edge, Edge> next;
        for (std::size_t i = 0; i + columns_ + 1 < values_.size(); ++i) {
            if (std::abs(values_[i]) < farDistance && i % columns_ + 1 < columns_ && isCrossed(i))
                linkEdges({i, i + 1, i + columns_ + 1, i + columns_}, next);
        }
        std::vector<std::vector<Point>> all;
        while (!next.empty()) {
            std::vector<Point>& loop = all.emplace_back();
            for (auto link = next.extract(next.begin()); link; link = next.extract(link.mapped())) {
                const auto [inside, outside] = link.key();
                loop.push_back(between(pointOf(inside), pointOf(outside),
                                       values_[inside] / (values_[inside] - values_[outside])));
            }
        }
        return all;
    }

private:
    using Edge = std::pair<std::size_t, std::size_t>;  // from a sample inside to one outside

    Point pointOf(std::size_t index) const {
        const std::size_t row = index / columns_;
        return area_.corner() +
               Point{static_cast<double>(index % columns_), static_cast<double>(row)} * outlineCell;
    }

    // Whether the outline crosses the square that has this sample at its top left.
    bool isCrossed(std::size_t i) const {
        const bool isInside = values_[i] < 0;
        return (values_[i + 1] < 0) != isInside || (values_[i + columns_] < 0) != isInside ||
               (values_[i + columns_ + 1] < 0) != isInside;
    }

    void addBand(const BandRoute& route) {
        const auto isOnTheWay = [&](Point point) {
            return distanceToSegment(point, route.front(), route.back()) < 0.01;
        };
        if (std::all_of(route.begin(), route.end(), isOnTheWay)) {
            segments_.emplace_back(route.front(), route.back());
            return;
        }
        for (std::size_t i = 1; i < route.size(); ++i)
            segments_.emplace_back(route[i - 1], route[i]);
    }

    double distanceAt(Point point) const {
        double toNodes = area_.width + area_.height;
        double toBands = toNodes;
        for (const Footprint& shape : nodes_.inside)
            toNodes = std::min(toNodes, signedDistance(point, shape) - nodes_.padding);
        for (const auto& [from, to] : segments_)
            toBands = std::min(toBands, distanceToSegment(point, from, to));
        double value = smoothMin(toNodes, toBands - nodes_.bandWidth / 2);
        for (const Footprint& other : nodes_.outside)
            value = std::max(value, outlineClearance - signedDistance(point, other));
        return std::max(value, signedDistance(point, {nodes_.bounds, 12}));
    }

    // Going clockwise around a square, joins each edge that leaves the shape to the next that
    // enters.
    void linkEdges(const std::array<std::size_t, 4>& corners, std::map<Edge, Edge>& next) const {
        const auto isInside = [&](std::size_t corner) { return values_[corners[corner % 4]] < 0; };
        for (std::size_t out = 0; out < 4; ++out) {
            if (!isInside(out) || isInside(out + 1)) continue;
            std::size_t in = out + 1;
            while (!isInside(in + 1))
                ++in;
            next[{corners[out], corners[(out + 1) % 4]}] = {corners[(in + 1) % 4], corners[in % 4]};
        }
    }

    const NodeSet& nodes_;
    std::vector<std::pair<Point, Point>> segments_;  // of the bands
    Rect area_;
    std::size_t columns_ = 0;
    std::vector<double> values_;
};

// Leaves out the points that lie on a straight line between others.
void addLoop(Path& path, std::span<const Point> points) {
    constexpr double tolerance = 0.12;
    path.moveTo(points.front());
    std::size_t start = 0;
    for (std::size_t end = 2; end < points.size(); ++end) {
        const auto skipped = points.subspan(start + 1, end - start - 1);
        if (std::all_of(skipped.begin(), skipped.end(), [&](Point point) {
                return distanceToSegment(point, points[start], points[end]) < tolerance;
            }))
            continue;
        start = end - 1;
        path.lineTo(points[start]);
    }
    path.lineTo(points.back()).close();
}

}  // namespace

Path outlineOf(const NodeSet& nodes) {
    constexpr std::size_t smallestLoop = 12;  // anything less is a speck between two bands
    Path path;
    if (nodes.inside.empty()) return path;
    for (const std::vector<Point>& loop : DistanceField(nodes).loops())
        if (loop.size() >= smallestLoop) addLoop(path, loop);
    return path;
}

}  // namespace lockstep::figures

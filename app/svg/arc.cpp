// SPDX-License-Identifier: GPL-3.0-or-later
// Splits an arc into the same Bézier curves as QPainterPath, so that SVG matches PDF and PNG.
#include <algorithm>
#include <cmath>
#include <numbers>

#include "svg/writer.h"

namespace lockstep::exporting {
namespace {

using drawing::Point;

constexpr double epsilon = 1e-12;

// The blossom of the cubic curve that approximates the unit circle from (1, 0) to (0, 1). The point
// at t is (t, t, t), and the piece from s to t has the control points (s, s, t) and (s, t, t).
Point blossom(double a, double b, double c) {
    constexpr double kappa = 0.5522847498;
    const auto mix = [](Point from, Point to, double t) { return from + (to - from) * t; };
    const Point middle = mix({1, kappa}, {kappa, 1}, a);
    return mix(mix(mix({1, 0}, {1, kappa}, a), middle, b),
               mix(middle, mix({kappa, 1}, {0, 1}, a), b), c);
}

// The curve parameter at a fraction of the right angle: Newton's method on x, then on y, averaged.
double parameterAt(double fraction) {
    if (fraction < epsilon || fraction > 1 - epsilon) return std::round(fraction);
    const auto refine = [](double t, double Point::*axis, double target) {
        for (int step = 0; step < 2; ++step) {
            const double slope = 3 * (blossom(t, t, 1).*axis - blossom(t, t, 0).*axis);
            if (slope != 0) t -= (blossom(t, t, t).*axis - target) / slope;
        }
        return t;
    };
    const double angle = fraction * std::numbers::pi / 2;
    const double fromX = refine(fraction, &Point::x, std::cos(angle));
    return (fromX + refine(fromX, &Point::y, std::sin(angle))) / 2;
}

}  // namespace

drawing::Path arcCurves(const drawing::Arc& arc) {
    // Angles are in quadrants from twelve o'clock. A counterclockwise arc is mirrored.
    const double mirror = arc.sweep < 0 ? -1 : 1;
    const double first = mirror * arc.start / 90;
    const double last = first + std::min(std::abs(arc.sweep), 360.0) / 90;
    drawing::Path path;
    for (int quadrant = static_cast<int>(std::floor(first + epsilon)); quadrant < last - epsilon;
         ++quadrant) {
        const auto place = [&](Point unit) {
            for (int turn = 0; turn < (quadrant + 3) % 4 + 4; ++turn)
                unit = {-unit.y, unit.x};
            return arc.center + Point{mirror * unit.x, unit.y} * arc.radius;
        };
        // End points are always measured counterclockwise.
        const auto endPoint = [&](double fraction) {
            const double t = mirror < 0 ? parameterAt(fraction) : 1 - parameterAt(1 - fraction);
            return place(blossom(t, t, t));
        };
        const double from = std::max(first - quadrant, 0.0);
        const double to = std::min(last - quadrant, 1.0);
        const double s = parameterAt(from);
        const double t = parameterAt(to);
        if (path.steps.empty()) path.moveTo(endPoint(from));
        path.curveTo(place(blossom(s, s, t)), place(blossom(s, t, t)), endPoint(to));
    }
    return path;
}

}  // namespace lockstep::exporting

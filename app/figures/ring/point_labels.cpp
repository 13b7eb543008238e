// SPDX-License-Identifier: GPL-3.0-or-later
// The server's name and the position beside each point, as in a textbook exercise.
#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "figures/ring/scene.h"
#include "ring/positions.h"

namespace lockstep::figures::ring {
namespace {

constexpr std::size_t maxLabeledPoints = 24;
constexpr std::size_t maxTextbookPoints = 8;
constexpr std::size_t maxTextbookKeys = 8;
constexpr double pointLabelHeight = 27;
constexpr int maxLabelShift = 40;  // degrees

// A rectangle that just clears the heads of the points.
Rect labelRectAt(const Scene& scene, double degrees, double width,
                 double height = pointLabelHeight) {
    const Point outward = onCircle({}, 1.6, degrees);
    const Point offset{std::clamp(outward.x, -1.0, 1.0) * width / 2,
                       std::clamp(outward.y, -1.0, 1.0) * height / 2};
    return around(scene.at(degrees, outsideGap + 3) + offset, {width, height});
}

bool reserveLabelRect(std::vector<Rect>& taken, const Rect& rect) {
    for (const Rect& other : taken)
        if (overlap(rect, other)) return false;
    taken.push_back(rect);
    return true;
}

// Round positions to aim at, wherever no point's label is in the way.
void addPositionScale(Figure& figure, const Scene& scene, std::vector<Rect> taken) {
    constexpr std::uint32_t maxTicks = 16;
    constexpr double tickLength = 5;
    const std::uint32_t ringSize = scene.placement().plan.points.ringSize;
    std::uint32_t step = 1;
    // Powers of two on a ring of such a size, and otherwise 1, 5, 10, 50, and so on.
    for (int i = 0; step * maxTicks < ringSize; ++i)
        step *= std::has_single_bit(ringSize) || i % 2 == 1 ? 2U : 5U;
    Mark& mark = addMark(figure, "position-scale", Role::decoration, Layer::table);
    for (std::uint32_t position = step; position < ringSize; position += step) {
        const std::string number = std::to_string(position);
        const double degrees = 360.0 * position / ringSize;
        mark.add("tick" + number,
                 segment(scene.at(degrees, bandHalf), scene.at(degrees, bandHalf + tickLength)),
                 stroked(Ink::muted, 1));
        const Rect rect = labelRectAt(scene, degrees, textWidth(number, size::small), size::small);
        const bool isInside = rect.x >= scene.circle.x && rect.right() <= scene.circle.right();
        if (isInside && reserveLabelRect(taken, grown(rect, 3)))
            addMuted(mark, "number" + number, number, rect.center());
    }
}

// Few points, which either have numbered positions or belong to one server each. With many keys,
// the subject is load, and a position such as 43% would be mistaken for a share.
bool isTextbookRing(const protocol::Placement& placement) {
    return placement.ring.size() <= maxTextbookPoints &&
           (isNumbered(placement.plan.points) ||
            (placement.ring.size() == placement.servers.size() &&
             placement.keys->size() <= maxTextbookKeys));
}

// Lessons give whole percentages. Only the editor needs the decimals.
std::string positionLabel(const Scene& scene, protocol::Position position) {
    const protocol::PointRule& rule = scene.placement().plan.points;
    if (scene.isSetUp || isNumbered(rule)) return positionText(position, rule);
    return std::to_string(std::lround(degreesOf(position) / 360 * 100)) + '%';
}

// Lets a click on a point's head select its server. A drag handle, which is larger, covers this.
void addPointTarget(Figure& figure, const Scene& scene, const protocol::Point& point) {
    constexpr double targetRadius = 5;
    const std::string server = scene.name(point.server);
    Mark& mark = addMark(figure, {"point-target", server, point.number}, Role::decoration,
                         Layer::table, scene.at(degreesOf(point.position), headDistance));
    mark.of = {"server", server};
    mark.add("reach", Circle{{}, targetRadius}, filled(Ink::ground)).style.opacity = 0;
}

}  // namespace

bool isLaidOutByHand(const protocol::Placement& placement) {
    const protocol::PointRule& rule = placement.plan.points;
    const auto isPinned = [](const protocol::Server& one) { return !one.layout.pins.empty(); };
    return rule.ringSize != protocol::defaultRingSize ||
           (isNumbered(rule) &&
            std::any_of(placement.servers.begin(), placement.servers.end(), isPinned));
}

bool labelsPoints(const Scene& scene) {
    const protocol::Placement& placement = scene.placement();
    return !placement.ring.empty() && placement.ring.size() <= maxLabeledPoints &&
           (scene.isSetUp || isLaidOutByHand(placement) || isTextbookRing(placement));
}

std::vector<Rect> textBounds(const Figure& figure, double margin) {
    std::vector<Rect> bounds;
    for (const Mark& mark : figure.marks)
        for (const Part& piece : mark.parts)
            if (const auto* label = std::get_if<Text>(&piece.shape))
                bounds.push_back(grown(moved(textRect(*label), mark.place), margin));
    return bounds;
}

void addPointLabels(Figure& figure, const Scene& scene) {
    if (!labelsPoints(scene)) return;
    std::vector<Rect> taken = textBounds(figure, 4);
    const double maxWidth = scene.circle.width / 2 - scene.radius - outsideGap - 6;
    for (const protocol::Point& point : scene.placement().ring.points()) {
        if (!scene.isSetUp) addPointTarget(figure, scene, point);
        const std::string label = scene.label(point.server);
        const std::string name = scene.names.shortened(label, maxWidth, size::label, Weight::bold);
        const std::string position = positionLabel(scene, point.position);
        const double width =
            std::max(textWidth(name, size::label, Weight::bold), textWidth(position, size::small)) +
            3;
        const double degrees = degreesOf(point.position);
        for (int shift = 0; shift <= maxLabelShift; shift = shift > 0 ? -shift : 2 - shift) {
            const Rect rect = labelRectAt(scene, degrees + shift, width);
            if (!reserveLabelRect(taken, rect)) continue;
            Mark& mark =
                addMark(figure, {"point-name", scene.name(point.server), point.number}, Role::note,
                        Layer::table, rect.center(), label + " is at position " + position + '.');
            if (!scene.isSetUp) mark.of = {"server", scene.name(point.server)};
            mark.label("name", name, {0, -7}, size::label, Weight::bold, scene.ink(point.server));
            addMuted(mark, "position", position, {0, 7.5});
            break;
        }
    }
    if (scene.isSetUp && isNumbered(scene.placement().plan.points))
        addPositionScale(figure, scene, std::move(taken));
}

}  // namespace lockstep::figures::ring

// SPDX-License-Identifier: GPL-3.0-or-later
// A hash ring, with the servers' points labeled inside it and the keys outside.
#include <cmath>

#include "figures/sheet_parts.h"

namespace lockstep::figures::sheets {
namespace {

struct RingLabel {
    std::size_t item = 0;
    double degrees = 0;
    Size size;  // with the caption and the remark
    bool isInside = false;

    Rect bounds(double radius) const {
        const Point out = onCircle({}, 1, degrees);
        const double reach = (std::abs(out.x) * size.width + std::abs(out.y) * size.height) / 2;
        return around(out * (isInside ? radius - reach - 9 : radius + reach + 12), size);
    }
};

// Pushes overlapping labels apart along the ring. Returns false if they do not fit.
bool spreadLabels(std::vector<RingLabel>& labels, double radius) {
    constexpr int maxRounds = 80;
    std::vector<Rect> bounds(labels.size());
    for (int round = 0; round < maxRounds; ++round) {
        bool isClear = true;
        for (std::size_t i = 0; i < labels.size(); ++i) {
            bounds[i] = grown(labels[i].bounds(radius), 2);
            for (std::size_t j = 0; j < i; ++j) {
                if (!overlap(bounds[i], bounds[j])) continue;
                const double push =
                    std::copysign(0.75, std::remainder(labels[i].degrees - labels[j].degrees, 360));
                labels[i].degrees += push;
                labels[j].degrees -= push;
                isClear = false;
            }
        }
        if (isClear) return true;
    }
    return false;
}

Figure drawRing(const Cells& cells, const std::vector<RingLabel>& labels, double radius) {
    Figure figure;
    Mark& ring = addScenery(figure, "ring");
    addShape(ring, Arc{{}, radius}, stroked(Ink::line, 5));
    addShape(ring, segment({0, -radius - 7}, {0, -radius + 7}), stroked(Ink::muted, 1.5));
    for (const double degrees : {45, 135, 225, 315}) {
        addShape(ring,
                 arrowHead(onCircle({}, radius, degrees), onCircle({}, 1, degrees + 90), 13, 14),
                 filled(Ink::line));
    }
    Rect used = around({}, {2 * radius + 16, 2 * radius + 16});
    for (const RingLabel& label : labels) {
        const Item& item = cells.sheet.items[label.item];
        const Rect bounds = label.bounds(radius);
        const Size size = cells.sizeOf(label.item);
        const Rect box{bounds.center().x - size.width / 2,
                       bounds.y + (item.caption.empty() ? 0 : smallLine + 2), size.width,
                       size.height};
        const Point point = onCircle({}, radius, 360 * item.position);
        const Point end{
            std::clamp(point.x, box.x + 2, box.right() - 2),
            point.y < bounds.y ? bounds.y : std::clamp(point.y, box.y + 2, box.bottom() - 2)};
        const bool isColored = item.series >= 0 && (item.isGiven || cells.sheet.isMarking);
        const Ink ink = isColored ? Ink::series(static_cast<unsigned>(item.series)) : Ink::text;
        Mark& dot = addMark(figure, {"sheet", "point", label.item}, Role::decoration,
                            item.row == 0 ? Layer::nodes : Layer::table);
        addShape(dot, segment(point, end), stroked(isColored ? ink : Ink::muted, 1));
        addShape(dot, Circle{point, item.row == 0 ? 6.5 : 3.5},
                 item.row == 0 ? filled(ink) : outlined(Ink::panel, ink, 1.6));
        cells.add(figure, label.item, box);
        cells.addCaption(figure, label.item, {box.center().x, box.y - 11}, Anchor::middle);
        used = united(used, grown(bounds, 2));
    }
    Figure placed;
    placed.size = {used.width, used.height};
    insert(placed, std::move(figure), used.corner() * -1);
    return placed;
}

}  // namespace

std::vector<Figure> drawRings(const Cells& cells, Size space) {
    constexpr double minRadius = 88;
    constexpr int maxAttempts = 24;
    std::vector<RingLabel> labels;
    Size largest;
    for (std::size_t i = 0; i < cells.sheet.items.size(); ++i) {
        const Item& item = cells.sheet.items[i];
        Size size = cells.sizeOf(i);
        size.width = std::max(size.width, captionFont.widthOf(item.caption));
        if (!item.caption.empty()) size.height += smallLine + 2;
        if (!cells.remarkOn(i).empty()) size.height += smallLine;
        labels.push_back({i, 360 * item.position, size, item.row == 0});
        largest = {std::max(largest.width, size.width), std::max(largest.height, size.height)};
    }
    double radius = std::clamp(
        std::min(space.width / 2 - largest.width, space.height / 2 - largest.height) - 16,
        minRadius, 2 * minRadius);
    std::vector<RingLabel> spread = labels;
    for (int attempt = 0; !spreadLabels(spread, radius) && attempt < maxAttempts; ++attempt) {
        spread = labels;
        radius *= 1.1;
    }
    return {drawRing(cells, spread, radius)};
}

}  // namespace lockstep::figures::sheets

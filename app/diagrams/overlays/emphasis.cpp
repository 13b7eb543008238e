// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagrams/overlays/emphasis.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <queue>

#include "diagrams/drawing/bounds.h"
#include "diagrams/drawing/motion.h"
#include "diagrams/drawing/shapes.h"
#include "diagrams/drawing/text_width.h"
#include "diagrams/kit/marks.h"
#include "diagrams/kit/obstacles.h"
#include "diagrams/model/aliases.h"

namespace lockstep::figures {
namespace {

constexpr double calloutPadding = 8;
constexpr double calloutLineHeight = 16;
constexpr double calloutMargin = 4;
constexpr double calloutGrid = 8;

// It is darker than Ink::lit, so that it needs no outline to show in grayscale.
constexpr Paint highlightPaint{Ink::lit, Ink::candidate, 0.6};
constexpr double highlightWidth = 4;

// What a topic draws around an item that has just changed.
bool isChangeGlow(const Part& part) {
    return part.key == "halo" || part.key == "lit" || part.key == "glow";
}

// Null if the mark has only text.
const Part* largestShapeOf(const Mark& mark) {
    const Part* largest = nullptr;
    double largestArea = 0;
    for (const Part& part : mark.parts) {
        if (part.trail > 0 || part.key == "halo" || std::holds_alternative<Text>(part.shape))
            continue;
        const Rect rect = boundsOf(part);
        if (rect.width * rect.height <= largestArea) continue;
        largest = &part;
        largestArea = rect.width * rect.height;
    }
    return largest;
}

// A node's largest shape, without the labels around it. Any other mark as a whole.
Shape silhouetteOf(const Mark& mark) {
    Rect all;
    for (const Part& part : mark.parts)
        if (part.trail <= 0 && part.key != "halo") all = united(all, boundsOf(part));
    const Part* largest = largestShapeOf(mark);
    if (!largest) return Box{grown(all, 4), 6};
    const bool isLine =
        mark.role == Role::link || mark.id.kind() == "channel" || mark.id.kind() == "partition";
    if (isLine && std::holds_alternative<Path>(largest->shape)) {
        Path lines;  // a cut link has two halves
        for (const Part& part : mark.parts) {
            if (const auto* path = std::get_if<Path>(&part.shape))
                lines.steps.insert(lines.steps.end(), path->steps.begin(), path->steps.end());
        }
        return lines;
    }
    const Rect body = boundsOf(*largest);
    const bool isRound = std::holds_alternative<Circle>(largest->shape) ||
                         std::holds_alternative<Arc>(largest->shape);
    if (isRound && (mark.role == Role::node || all.width < 1.5 * body.width))
        return Circle{body.center(), body.width / 2 + 2.5};
    const bool isCard = mark.role == Role::node || contains(grown(body, 1), all);
    return isCard ? Box{grown(body, 1.5), 8} : Box{grown(all, 4), 8};
}

// One band that touches the item. With a gap, the item's own outline would look like a second ring.
Part highlightOf(const Mark& mark) {
    constexpr double lineWidth = 7;
    const Shape silhouette = silhouetteOf(mark);
    const Part* body = largestShapeOf(mark);
    if (!body || std::holds_alternative<Path>(silhouette))
        return part("band", silhouette,
                    stroked(highlightPaint, body ? lineWidth : highlightWidth / 2));
    const Rect bounds = boundsOf(*body);
    const bool isWholeItem =
        contains(grown(bounds, highlightWidth), boundsOf(part({}, silhouette, {})));
    const double offset = (highlightWidth + (body->style.stroke ? body->style.width : 0) - 1) / 2;
    Part band = part("band", isWholeItem ? body->shape : silhouette,
                     stroked(highlightPaint, highlightWidth));
    if (!isWholeItem) return band;
    if (auto* box = std::get_if<Box>(&band.shape)) {
        *box = {grown(box->rect, offset), box->corner + offset};
    } else if (std::holds_alternative<Path>(band.shape) && body->style.fill) {
        band.style.width += 2 * offset;  // the body hides the inner half
    } else if (std::holds_alternative<Circle>(silhouette)) {
        band.shape = Circle{bounds.center(), (bounds.width + highlightWidth - 1) / 2};
    } else {
        band.shape = silhouette;
    }
    return band;
}

Point closestPointIn(const Rect& rect, Point point) {
    return {std::clamp(point.x, rect.x, rect.right()), std::clamp(point.y, rect.y, rect.bottom())};
}

// Draws the line from a callout to the silhouette of a mark at `place`.
class LeaderTarget {
public:
    LeaderTarget(const Shape& silhouette, Point place)
        : silhouette_(silhouette), place_(place), bounds_(boundsOf(part({}, silhouette, {}))) {}

    std::pair<Point, Point> lineFrom(const Rect& callout) const {
        const Point start = closestPointIn(callout, place_ + bounds_.center());
        if (const auto* circle = std::get_if<Circle>(&silhouette_)) {
            const Point direction = unit(start - place_ - circle->center);
            return {start, place_ + circle->center + direction * circle->radius};
        }
        const Rect rect = moved(bounds_, place_);
        return {start, std::holds_alternative<Path>(silhouette_) ? rect.center()
                                                                 : closestPointIn(rect, start)};
    }

private:
    Shape silhouette_;
    Point place_;
    Rect bounds_;
};

struct Obstacles {
    std::vector<Rect> solid;  // must stay visible
    std::vector<Rect> large;  // cards and backgrounds: a callout may lie inside its item's
    std::vector<std::pair<Point, Point>> lines;  // better left visible
    std::vector<Rect> texts;                     // which a leader line must not strike through
    bool hasLeader = true;
};

Obstacles obstaclesIn(const Figure& figure) {
    const double largeArea = figure.size.width * figure.size.height / 12;
    Obstacles found;
    for (const Mark& mark : figure.marks) {
        const Point place = placeAt(mark, figure.time);
        for (const Part& part : mark.parts) {
            if (part.trail > 0) continue;
            if (!part.style.fill && std::holds_alternative<Path>(part.shape)) {
                for (const Outline& outline : outlinesOf(part.shape))
                    for (std::size_t i = 1; i < outline.points.size(); ++i)
                        found.lines.emplace_back(place + outline.points[i - 1],
                                                 place + outline.points[i]);
                continue;
            }
            const Rect rect = moved(boundsOf(part), place);
            if (std::holds_alternative<Text>(part.shape)) found.texts.push_back(rect);
            (rect.width * rect.height > largeArea ? found.large : found.solid).push_back(rect);
        }
    }
    return found;
}

// What a position spoils, expressed as extra length of the leader line.
double penaltyOf(const Rect& box, Point start, Point end, const Obstacles& obstacles) {
    double penalty = 0;
    for (const Rect& rect : obstacles.solid)
        if (obstacles.hasLeader && crossingOf(start, end, rect)) penalty += 40;
    for (const Rect& rect : obstacles.texts)
        if (obstacles.hasLeader && crossingOf(start, end, rect)) penalty += 200;
    for (const Rect& rect : obstacles.large)
        if (overlap(rect, box) && !(contains(rect, box) && contains(rect, end))) penalty += 60;
    for (const auto& [from, to] : obstacles.lines)
        if (crossingOf(from, to, box)) penalty += 50;
    return penalty;
}

struct CalloutBox {
    std::vector<std::string> lines;
    Rect rect;
    double cost = std::numeric_limits<double>::infinity();
};

CalloutBox wrapCallout(const std::string& text, double width) {
    constexpr std::size_t maxLines = 12;
    CalloutBox box{wrapped(text, width - 2 * calloutPadding, size::label, Weight::medium, maxLines),
                   {}};
    for (const std::string& line : box.lines)
        box.rect.width = std::max(box.rect.width, textWidth(line, size::label, Weight::medium));
    box.rect.width += 2 * calloutPadding;
    box.rect.height = static_cast<double>(box.lines.size()) * calloutLineHeight + calloutPadding;
    return box;
}

double stripTextWidth(double width) { return width - 4 * calloutMargin - calloutGrid; }

// Obstacles are slow to test, so places are tried in the order of their leader line's cost. Of
// two equally good places, the first in reading order wins.
CalloutBox placeCallout(CalloutBox box, const Rect& area, const LeaderTarget& target,
                        const Obstacles& obstacles) {
    constexpr double idealLeader = 22;
    const auto count = [](double room) {
        return std::max(0, static_cast<int>(std::floor(room / calloutGrid)) + 1);
    };
    const int rows = count(area.height - box.rect.height);
    const int columns = count(area.width - box.rect.width);
    const auto rectAt = [&](int cell) {
        return Rect{area.x + cell % columns * calloutGrid, area.y + cell / columns * calloutGrid,
                    box.rect.width, box.rect.height};
    };
    using Candidate = std::pair<double, int>;  // a cost and a cell
    std::vector<Candidate> candidates;
    for (int cell = 0; cell < rows * columns; ++cell) {
        const auto [start, end] = target.lineFrom(rectAt(cell));
        candidates.emplace_back(std::abs(distance(start, end) - idealLeader), cell);
    }
    Candidate best{box.cost, 0};
    for (std::priority_queue queue(std::greater{}, std::move(candidates));
         !queue.empty() && queue.top() < best; queue.pop()) {
        const auto [cost, cell] = queue.top();
        const Rect rect = rectAt(cell);
        const Rect padded = grown(rect, calloutMargin);
        const auto covers = [&](const Rect& one) { return overlap(one, padded); };
        if (std::ranges::any_of(obstacles.solid, covers)) continue;
        const auto [start, end] = target.lineFrom(rect);
        best = std::min(best, {cost + penaltyOf(rect, start, end, obstacles), cell});
    }
    if (best.first < box.cost) box = {std::move(box.lines), rectAt(best.second), best.first};
    return box;
}

const Mark* partitionNear(const Figure& figure, Point point) {
    const Mark* nearest = nullptr;
    for (const Mark& mark : figure.marks) {
        if (mark.id != ItemId("partition", mark.id.number().value_or(0))) continue;
        if (!nearest || distanceTo(mark, point) < distanceTo(*nearest, point)) nearest = &mark;
    }
    return nearest;
}

// A cell's outline has a meaning of its own, so cells get a background, which joins their
// neighbors'.
void highlightCell(Figure& figure, Mark& cell) {
    const ItemId id = cell.id.child("highlight");
    const Box box{grown(boundsOf(cell), 2), 5};
    // The outline lies below every background, so it surrounds them all. It shows in grayscale.
    addMark(figure, id.child("outline"), Role::decoration, Layer::backdrop)
        .add("outline", box, stroked(highlightPaint, 2));
    addMark(figure, id, Role::decoration, Layer::links).add("glow", box, filled(Ink::lit));
}

const Mark* findAlias(const Figure& figure, const std::string& item) {
    for (const std::string& pattern : itemAliases(item)) {
        for (const Mark& mark : figure.marks)
            if (matchesItem(pattern, mark.id.key())) return &mark;
    }
    return nullptr;
}

const Mark* findNode(const Figure& figure, const std::string& name) {
    const Mark* node = findMark(figure, "server/" + name);
    return node ? node : findAlias(figure, "server/" + name);
}

// The partition stands for the links that it cuts, and a node for any other that is not drawn.
const Mark* findUndrawnLink(const Figure& figure, const std::string& link) {
    for (auto dash = link.find('-'); dash != std::string::npos; dash = link.find('-', dash + 1)) {
        const Mark* from = findNode(figure, link.substr(0, dash));
        const Mark* to = findNode(figure, link.substr(dash + 1));
        if (!from || !to) continue;
        const Mark* reversed =
            findMark(figure, ItemId::link(link.substr(dash + 1), link.substr(0, dash)).key());
        if (reversed) return reversed;
        const Mark* partition = partitionNear(figure, between(from->place, to->place, 0.5));
        return partition ? partition : to;
    }
    return nullptr;
}

}  // namespace

const Mark* findItem(const Figure& figure, const std::string& item) {
    if (item.empty()) return nullptr;
    for (const char* kind : {"", "server/", "link/", "packet/"})
        if (const Mark* mark = findMark(figure, kind + item)) return mark;
    if (const Mark* mark = findAlias(figure, item)) return mark;
    if (const Mark* mark = findNode(figure, item)) return mark;
    return findUndrawnLink(figure, item.starts_with("link/") ? item.substr(5) : item);
}

void addHighlight(Figure& figure, const std::string& item) {
    const Mark* target = findItem(figure, item);
    if (!target || findMark(figure, target->id.child("highlight").key())) return;
    const auto position = figure.marks.begin() + (target - figure.marks.data());
    // The highlight replaces that glow, unless the glow is all there is.
    if (!std::all_of(position->parts.begin(), position->parts.end(), isChangeGlow))
        std::erase_if(position->parts, isChangeGlow);
    if (target->id.kind() == "cell") return highlightCell(figure, *position);
    // An idle link, and a marker that is shown only on request, appear once they are highlighted.
    if (target->role != Role::decoration && target->parts.size() == 1)
        position->parts.front().style.opacity = 1;
    Mark halo =
        markAt(target->id.child("highlight"), Role::decoration, target->layer, target->place);
    halo.flight = target->flight;
    halo.add(highlightOf(*target));
    figure.marks.insert(position, std::move(halo));
}

bool addCallout(Figure& figure, const Callout& callout, const Rect& area) {
    const Mark* target = findItem(figure, callout.item);
    // A note without an item goes as near to the top left corner as it can.
    const LeaderTarget leader =
        target ? LeaderTarget(silhouetteOf(*target), placeAt(*target, figure.time))
               : LeaderTarget(Circle(), area.corner());
    Obstacles obstacles = obstaclesIn(figure);
    obstacles.hasLeader = target != nullptr;
    CalloutBox best;
    for (const double width : {180.0, 130.0, 260.0, stripTextWidth(area.width)}) {
        CalloutBox box = placeCallout(wrapCallout(callout.text, width), grown(area, -calloutMargin),
                                      leader, obstacles);
        if (box.cost < best.cost) best = std::move(box);
    }
    if (best.lines.empty()) return false;

    const auto [start, end] = leader.lineFrom(best.rect);
    const auto notes = std::count_if(figure.marks.begin(), figure.marks.end(),
                                     [](const Mark& mark) { return mark.id.kind() == "remark"; });
    const ItemId id = target ? target->id : ItemId("remark", notes);
    if (target) {
        addMark(figure, id.child("leader"), Role::decoration, Layer::packets)
            .add("line", segment(start, end), stroked(Ink::accent, 1.6));
    }
    Mark& mark = addMark(figure, id.child("callout"), Role::note, Layer::front, {}, callout.text);
    if (target) mark.add("dot", Circle{end, 3}, filled(Ink::accent));
    mark.add("box", Box{best.rect, 7}, outlined(Ink::accent.soft(), Ink::accent, 1.6));
    Point middle =
        best.rect.corner() + Point{calloutPadding, (calloutPadding + calloutLineHeight) / 2};
    for (std::size_t i = 0; i < best.lines.size(); ++i, middle.y += calloutLineHeight) {
        mark.label("text" + std::to_string(i), best.lines[i], middle, size::label, Weight::medium,
                   Ink::text, Anchor::start);
    }
    return true;
}

double calloutStripHeight(const Callout& callout, double width) {
    return wrapCallout(callout.text, stripTextWidth(width)).rect.height + 2 * calloutMargin +
           calloutGrid;
}

}  // namespace lockstep::figures

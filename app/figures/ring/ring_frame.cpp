// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <cmath>
#include <numbers>

#include "figures/kit/axis.h"
#include "figures/ring/frames.h"
#include "ring/lookup.h"
#include "ring/positions.h"

namespace lockstep::figures::ring {
namespace {

constexpr double minFrameRadius = 48;
constexpr double bestFrameRadius = 80;
constexpr double rimMargin = 23;  // above and below the ring
constexpr double rimGap = 16;     // from the ring to a label
constexpr double rimLine = 16;
constexpr double ownerArrowWidth = 17;
constexpr double serverDiscRadius = 10.5;
constexpr std::size_t maxNamedPoints = 16;

double ownerWidth(const FrameSizes& sizes) { return std::max(sizes.serverName, 16.0) + 3; }

// The space for labels on each side of the ring.
double sideWidth(const FrameSizes& sizes, bool hasOwners) {
    const double server = sizes.serverName + (sizes.lookups > 0 ? 2 * badgeRadius + 4 : 0);
    const double key = sizes.keyName + ownerArrowWidth + (hasOwners ? ownerWidth(sizes) : 0);
    return rimGap + 3 +
           (sizes.keys <= mostNames || sizes.lookups > 0 ? std::max(server, key) : server);
}

void addKeyDiamond(Mark& mark, Point at, Ink ink) {
    constexpr double half = 4.6;
    mark.add("dot",
             polygon({at + Point{0, -half}, at + Point{half, 0}, at + Point{0, half},
                      at + Point{-half, 0}}),
             outlined(ink, Ink::text, 1.2));
}

// The height of the labels on the half of the ring that has more of them.
double rimLabelsHeight(const Scene& scene, std::size_t linesPerKey) {
    const protocol::Placement& placement = scene.placement();
    std::size_t halves[2] = {};
    std::size_t anywhere = scene.isLookup ? linesPerKey : 0;
    if (placement.keys->size() <= mostNames)
        for (const protocol::Position position : placement.keys->places)
            halves[position >> 63] += linesPerKey;
    if (placement.ring.size() <= maxNamedPoints) {
        for (const protocol::Point& point : placement.ring.points())
            ++halves[point.position >> 63];
    } else {
        anywhere += scene.size() <= maxNamedPoints ? scene.size() : scene.after.dials.replicas;
    }
    return rimLine * static_cast<double>(std::max(halves[0], halves[1]) + anywhere);
}

class RingFrame {
public:
    RingFrame(Figure& figure, const Scene& scene, const FrameSizes& sizes, const Rect& area,
              bool isBlank)
        : figure_(figure),
          scene_(scene),
          sizes_(sizes),
          placement_(scene.placement()),
          area_(area),
          isBlank_(isBlank),
          hasOwners_(area.width / 2 - sideWidth(sizes, true) >= minFrameRadius),
          namesPoints_(placement_.ring.size() <= maxNamedPoints),
          radius_(std::min(area.width / 2 - sideWidth(sizes, hasOwners_),
                           area.height / 2 - rimMargin)) {
        if (!scene.isLookup || isBlank) return;
        for (const protocol::Stop& stop : protocol::stopsSoFar(scene.after))
            if (stop.kind == protocol::StopKind::owner || stop.kind == protocol::StopKind::replica)
                holders_.push_back(stop);
    }

    void draw() {
        addArcs();
        namesPoints_ ? addPoints() : addArcNames();
        addKeyMarks();
        if (!holders_.empty() && placement_.ring.sorted()) addWalk();
        addPosition(0);
        spreadNumbers();
        addNumbers();
        placeSide(1);
        placeSide(-1);
    }

private:
    // Its parts begin at x = 0, and placeSide() moves it.
    struct RimLabel {
        Mark mark;
        double degrees = 0;
        double width = 0;
        double height = rimLine;
    };

    // A position, written inside the ring.
    struct Number {
        std::string text;
        Size size;
        double degrees = 0;
        double shift = 0;  // clockwise, as a length along the ring
    };

    Point at(double degrees, double out = 0) const {
        return onCircle(area_.center(), radius_ + out, degrees);
    }
    double degreesFor(double length) const { return length / radius_ * 180 / std::numbers::pi; }
    std::string shortName(const std::string& label) const {
        return scene_.names.shortened(label, sizes_.serverName + 1, size::small, Weight::bold);
    }

    void addArcs() {
        Mark& mark = addMark(figure_, "ring", Role::decoration, Layer::links, area_.center());
        const auto addArc = [&](double from, double to, double inner, double outer,
                                const Style& style) {
            mark.add(
                std::to_string(mark.parts.size()),
                bandPiece({}, radius_ + inner, radius_ + outer, from, std::min(to, from + 359.9)),
                style);
        };
        if (!isBlank_ && namesPoints_) {
            for (const auto& arc : scene_.moves->arcs)
                addArc(degreesOf(arc.from), degreesOf(arc.to), -7, 7, movedStyle());
        }
        const bool hasTracks = !namesPoints_ && !isBlank_;
        mark.add("line", Circle{{}, radius_ - (hasTracks ? 4.5 : 0)},
                 hasTracks ? stroked(Ink::follower.soft(), 13) : stroked(Ink::muted, 1.4));
        // Arcs without a named point are on a track for their server, for grayscale.
        const double step = namesPoints_ ? 0 : 3;
        for (const Sector& sector : isBlank_ ? std::vector<Sector>() : sectorsOf(placement_, 180))
            addArc(sector.from, sector.to, -2 - step * (sector.server % 4),
                   2 - step * (sector.server % 4), filled(scene_.ink(sector.server)));
        mark.add("zero", segment({0, -radius_ - 6}, {0, -radius_ + 6}), stroked(Ink::text, 1.2));
        if (!namesPoints_) addMuted(mark, "points", counted(placement_.ring.size(), "point"), {});
    }

    void addPosition(protocol::Position position) {
        const bool isShown = position == 0 || (namesPoints_ && isNumbered(placement_.plan.points));
        const std::string number =
            position == 0 ? "0" : positionText(position, placement_.plan.points);
        const auto isSame = [&](const Number& other) { return other.text == number; };
        if (isShown && std::none_of(numbers_.begin(), numbers_.end(), isSame))
            numbers_.push_back(
                {number, {textWidth(number, size::small) + 3, 13}, degreesOf(position)});
    }

    Rect rectOf(const Number& number, double inward = 0) const {
        const double degrees = number.degrees + degreesFor(number.shift);
        const Point outward = onCircle({}, 1, degrees);
        const double depth =
            (scene_.isLookup ? 19 : 11) +
            (std::abs(outward.x) * number.size.width + std::abs(outward.y) * number.size.height) /
                2;
        return around(at(degrees, -depth - inward), number.size);
    }

    // Neighbors push each other along the ring, so that they stay in clockwise order.
    void spreadNumbers() {
        constexpr double maxShift = 18;
        constexpr int rounds = 80;
        std::sort(numbers_.begin(), numbers_.end(),
                  [](const Number& a, const Number& b) { return a.degrees < b.degrees; });
        for (int round = 0; round < rounds && numbers_.size() > 1; ++round) {
            for (std::size_t i = 0; i < numbers_.size(); ++i) {
                Number& one = numbers_[i];
                Number& next = numbers_[(i + 1) % numbers_.size()];
                if (!overlap(rectOf(one), rectOf(next))) continue;
                one.shift = std::max(one.shift - 0.5, -maxShift);
                next.shift = std::min(next.shift + 0.5, maxShift);
            }
        }
    }

    // A number that is still crowded moves inward, where it can displace the clockwise arrow.
    void addNumbers() {
        std::vector<Rect> taken;
        const auto isFree = [&](const Rect& rect) {
            return std::none_of(taken.begin(), taken.end(),
                                [&](const Rect& other) { return overlap(rect, other); });
        };
        for (const Number& number : numbers_) {
            for (const double inward : {0, 7, 14, 21, 28}) {
                const Rect rect = rectOf(number, inward);
                if (!isFree(rect)) continue;
                taken.push_back(rect);
                addMuted(
                    addMark(figure_, {"position", number.text}, Role::decoration, rect.center()),
                    "text", number.text, {});
                break;
            }
        }
        if (!namesPoints_ || !isFree(around(area_.center(), {18, 18}))) return;
        Mark& mark = addMark(figure_, "clockwise", Role::decoration, Layer::links, area_.center());
        mark.add("arc", Arc{{}, 10, 30, 290}, stroked(Ink::muted, 1.2));
        mark.add("head", arrowHead(onCircle({}, 10, 325), onCircle({}, 1, 55), 7, 6),
                 filled(Ink::muted));
    }

    // Short names go on the ring, unless their discs would cover each other or a key.
    bool fitsDiscs() const {
        std::vector<protocol::Position> others;
        if (placement_.keys->size() <= mostNames) others = placement_.keys->places;
        const std::size_t keys = others.size();
        for (const protocol::Point& point : placement_.ring.points()) {
            for (std::size_t i = 0; i < others.size(); ++i)
                if (distance(at(degreesOf(point.position)), at(degreesOf(others[i]))) <
                    (i < keys ? 1.2 : 2) * serverDiscRadius)
                    return false;
            others.push_back(point.position);
        }
        return sizes_.serverName <= 2 * serverDiscRadius - 4;
    }

    // `holder` counts a key's replicas from 1, and is 0 for other servers.
    void addServerLabel(ItemId id, protocol::ServerIndex server, double degrees, bool hasName,
                        unsigned holder) {
        if (!hasName && holder == 0) return;
        RimLabel label{
            markAt(std::move(id), Role::note, Layer::labels, {}, scene_.label(server) + '.'),
            degrees};
        if (hasName) {
            const std::string name = shortName(scene_.label(server));
            label.mark.label("name", name, {}, size::small, Weight::bold, scene_.ink(server),
                             Anchor::start);
            label.width = textWidth(name, size::small, Weight::bold) + (holder > 0 ? 3 : 0);
        }
        if (holder > 0) {
            addBadge(label.mark, "holder", {label.width + badgeRadius, 0}, holder, Ink::request);
            label.width += 2 * badgeRadius;
        }
        labels_.push_back(std::move(label));
    }

    void addPoints() {
        const bool hasDiscs = fitsDiscs();
        const auto& points = placement_.ring.points();
        for (std::size_t i = 0; i < points.size(); ++i) {
            const protocol::Point& point = points[i];
            const std::string name = scene_.name(point.server);
            const Ink ink = scene_.ink(point.server);
            const double degrees = degreesOf(point.position);
            Mark& mark = addMark(figure_, {"point", name, point.number}, Role::node, Layer::nodes,
                                 at(degrees),
                                 scene_.label(name) + " is at position " +
                                     positionText(point.position, placement_.plan.points) + '.');
            mark.add("body", Circle{{}, hasDiscs ? serverDiscRadius : 7},
                     outlined(ink, Ink::ground, 1));
            if (hasDiscs)
                mark.label("name", scene_.label(name), {}, size::small, Weight::bold, ink.on());
            unsigned holder = 0;
            for (unsigned rank = 0; holders_.size() > 1 && rank < holders_.size(); ++rank)
                if (holders_[rank].at == i) holder = rank + 1;
            addServerLabel({"point-name", name, point.number}, point.server, degrees, !hasDiscs,
                           holder);
            addPosition(point.position);
        }
    }

    // With many points, a server is named once: where a lookup found it, or at its longest arc.
    void addArcNames() {
        if (isBlank_) return;
        std::vector<Sector> longest(scene_.size());
        for (const Sector& sector : sectorsOf(placement_, 180))
            if (sector.to - sector.from > longest[sector.server].to - longest[sector.server].from)
                longest[sector.server] = sector;
        unsigned rank = 0;
        for (const protocol::Stop& stop : holders_) {
            addServerLabel({"point-name", scene_.name(stop.server)}, stop.server,
                           degreesOf(placement_.ring.points()[stop.at].position), true,
                           holders_.size() > 1 ? ++rank : 0);
            longest[stop.server] = {};
        }
        for (const Sector& sector : longest)
            if (sector.to > 0 && scene_.size() <= maxNamedPoints)
                addServerLabel({"point-name", scene_.name(sector.server)}, sector.server,
                               std::fmod((sector.from + sector.to) / 2, 360), true, 0);
    }

    void addKeyMarks() {
        const protocol::Keys& keys = *placement_.keys;
        const std::string wanted = scene_.isLookup ? scene_.name(scene_.after.lookedUp) : "";
        if (scene_.isLookup)
            addKey(wanted, holders_.empty() ? protocol::noServer : holders_.front().server, false,
                   Ink::request);
        for (protocol::KeyIndex key = 0; keys.size() <= mostNames && key < keys.size(); ++key)
            if (keys.names.name(key) != wanted)
                addKey(keys.names.name(key), placement_.owners[key], hasMoved(scene_, key),
                       Ink::panel);
    }

    void addKey(const std::string& key, protocol::ServerIndex owner, bool isMoved, Ink ink) {
        const protocol::Position position = positionOfKey(placement_, key);
        const double degrees = degreesOf(position);
        addKeyDiamond(addMark(figure_, {"key-dot", key}, Role::decoration, at(degrees)), {}, ink);
        addPosition(position);
        const std::string name = elided(scene_.label(key), sizes_.keyName + 1, size::small);
        const double nameEnd = textWidth(name, size::small);
        const std::string answer =
            owner == protocol::noServer ? "?" : shortName(scene_.label(owner));
        const double answerWidth =
            isBlank_ ? ownerWidth(sizes_) : textWidth(answer, size::small, Weight::semibold);
        RimLabel& label = labels_.emplace_back();
        label.degrees = degrees;
        const bool isStacked = !hasOwners_ && rimLabelsHeight(scene_, 2) <= area_.height;
        const bool hasAnswer = hasOwners_ || isStacked;
        const Point answerAt = isStacked ? Point{0, 7} : Point{nameEnd + ownerArrowWidth, 0};
        label.width =
            hasAnswer ? std::max(nameEnd + ownerArrowWidth, answerAt.x + answerWidth) : nameEnd;
        label.height += 2 * answerAt.y;
        label.mark = markAt({"key", key}, Role::entry, Layer::labels, {},
                            isBlank_ ? Phrase() : describeKey(scene_, key, owner));
        Mark& mark = label.mark;
        if (isMoved && !isBlank_)
            mark.add("moved",
                     Box{around({label.width / 2, 0}, {label.width + 6, label.height - 1.4}), 4},
                     movedStyle());
        mark.label("name", hasAnswer ? name + " →" : name, {0, -answerAt.y}, size::small,
                   Weight::regular, Ink::text, Anchor::start);
        if (!hasAnswer) return;
        if (isBlank_)
            return addBlank(mark, "owner", {answerAt.x, answerAt.y - 7.3, answerWidth, 14.6});
        // On a line of its own, a bold owner would look like the name of a point.
        mark.label("owner", answer, answerAt, size::small,
                   isStacked ? Weight::regular : Weight::semibold,
                   isMoved || isStacked ? Ink::text : scene_.ink(owner), Anchor::start);
    }

    // Clockwise from the key, with an arrowhead at each server that stores it.
    void addWalk() {
        const std::string key = scene_.name(scene_.after.lookedUp);
        const double start = scene_.degreesOfKey(key);
        const double radius = radius_ - 15;
        Mark& mark = addMark(figure_, "lookup", Role::note, Layer::links, area_.center(),
                             describeKey(scene_, key, holders_.front().server));
        const Style line = stroked(Ink::request, 1.8);
        mark.add("stem", segment(onCircle({}, radius_, start), onCircle({}, radius, start)), line);
        double sweep = 0;
        for (const protocol::Stop& stop : holders_) {
            const double end = degreesOf(placement_.ring.points()[stop.at].position);
            sweep = std::max(1.0, std::fmod(end - start + 360, 360) - degreesFor(4));
            mark.add("head" + std::to_string(stop.at),
                     arrowHead(onCircle({}, radius, start + sweep),
                               onCircle({}, 1, start + sweep + 90), 8, 7),
                     filled(Ink::request));
        }
        mark.add("walk", Arc{{}, radius, start, sweep}, line);
    }

    // Stacks the labels of the right (1) or left (-1) half along the ring.
    void placeSide(double side) {
        const double reach = radius_ + rimGap - 1;
        std::vector<RimLabel*> labels;
        std::vector<LabelSlot> slots;
        for (RimLabel& label : labels_) {
            if ((label.degrees < 180) != (side > 0)) continue;
            labels.push_back(&label);
            slots.push_back({onCircle({}, reach, label.degrees).y, label.height});
        }
        spreadApart(slots, -area_.height / 2, area_.height / 2);
        for (std::size_t i = 0; i < labels.size(); ++i) {
            RimLabel& label = *labels[i];
            const double y = slots[i].middle;
            const double nearY = std::max(0.0, std::abs(y) - 2 - (label.height - rimLine) / 2);
            // A label that has moved along the ring stays beside its leader.
            const double x = std::max(std::sqrt(std::max(25.0, reach * reach - nearY * nearY)),
                                      std::abs(onCircle({}, radius_, label.degrees).x));
            const Point edge = area_.center() + Point{side * x, y};
            if (!namesPoints_ || distance(edge, at(label.degrees, rimGap)) > 6)
                addMark(figure_, label.mark.id.child("leader"), Role::decoration, Layer::backdrop)
                    .add("line", segment(at(label.degrees), edge - Point{2 * side, 0}),
                         stroked(Ink::muted, 0.7));
            label.mark.place = edge - Point{side > 0 ? 0 : label.width, 0};
            figure_.marks.push_back(label.mark);
        }
    }

    Figure& figure_;
    const Scene& scene_;
    const FrameSizes& sizes_;
    const protocol::Placement& placement_;
    Rect area_;
    bool isBlank_;
    bool hasOwners_;  // on the same line as the names of the keys
    bool namesPoints_;
    double radius_;
    std::vector<protocol::Stop> holders_;
    std::vector<RimLabel> labels_;
    std::vector<Number> numbers_;
};

}  // namespace

Panel ringFramePanel(const Scene& scene, const FrameSizes& sizes, bool isBlank) {
    const auto sizeFor = [&](double radius, bool hasOwners) {
        return Size{2 * (radius + sideWidth(sizes, hasOwners)),
                    std::max(2 * (radius + rimMargin), rimLabelsHeight(scene, 1))};
    };
    Panel panel{"ring",
                {{Dock::center, sizeFor(minFrameRadius, false), sizeFor(bestFrameRadius, true)}},
                [=](Figure& figure, const Rect& area) {
                    RingFrame(figure, scene, sizes, area, isBlank).draw();
                }};
    std::vector<LegendItem>& legend = panel.frame.legend;
    const bool namesPoints = scene.placement().ring.size() <= maxNamedPoints;
    const bool namesKeys = scene.placement().keys->size() <= mostNames;
    if (!isBlank && (namesPoints || namesKeys)) legend = movedLegend(scene);
    if (namesPoints)
        legend.push_back({"server", [](Mark& mark) {
                              mark.add("body", Circle{{}, 6}, filled(Ink::muted));
                          }});
    if (namesKeys || scene.isLookup)
        legend.push_back({"key", [](Mark& mark) { addKeyDiamond(mark, {}, Ink::panel); }});
    if (scene.isLookup && !isBlank && scene.after.dials.replicas > 1)
        legend.push_back(
            {"replica number", [](Mark& mark) { addBadge(mark, "badge", {}, 1, Ink::request); }});
    return panel;
}

}  // namespace lockstep::figures::ring

// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagrams/overlays/cue_card.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>

#include "diagrams/drawing/bounds.h"
#include "diagrams/drawing/motion.h"
#include "diagrams/drawing/shapes.h"
#include "diagrams/drawing/text_width.h"
#include "diagrams/kit/marks.h"
#include "diagrams/overlays/coverage.h"
#include "diagrams/overlays/emphasis.h"
#include "script/text/split.h"

namespace lockstep::figures {
namespace {

constexpr double cardDetailSize = 13.5;
constexpr double cardLinkHeight = 22;
// For a place too far from the subject. Covering anything costs more.
constexpr double farCost = 300;

// The shape that stands for a node or a token, without the labels around it.
const Part* bodyOf(const Mark& mark) {
    const auto area = [](const Part& part) {
        const bool isBody = part.trail <= 0 && part.style.opacity > 0 && part.key != "halo" &&
                            !std::holds_alternative<Text>(part.shape);
        return isBody ? boundsOf(part).width * boundsOf(part).height : 0;
    };
    const auto largest = std::ranges::max_element(mark.parts, {}, area);
    return largest == mark.parts.end() || area(*largest) == 0 ? nullptr : &*largest;
}

// A line is pointed at in its middle.
Rect targetOf(const Mark& mark, drawing::Time time) {
    const Part* body = bodyOf(mark);
    const Point place = placeAt(mark, time);
    if (!body) return moved(boundsOf(mark), place - mark.place);
    if (body->style.fill || !std::holds_alternative<Path>(body->shape))
        return moved(boundsOf(*body), place);
    const std::vector<Outline> lines = outlinesOf(body->shape);
    if (lines.empty()) return around(place, {2, 2});
    const std::vector<Point>& points = lines.front().points;
    const Point middle = between(points[(points.size() - 1) / 2], points[points.size() / 2], 0.5);
    return around(place + middle, {2, 2});
}

// The rectangle can have a negative size, which std::clamp does not allow.
Point nearestIn(const Rect& rect, Point point) {
    return {std::min(std::max(point.x, rect.x), rect.right()),
            std::min(std::max(point.y, rect.y), rect.bottom())};
}

// Only a role's color is strong enough for text.
Ink nodeInk(const Mark& node) {
    for (const Part& part : node.parts) {
        for (const Ink ink : {part.style.stroke.ink, part.style.fill.ink}) {
            const bool hasRole = ink.meaning == Meaning::leader ||
                                 ink.meaning == Meaning::candidate ||
                                 ink.meaning == Meaning::series;
            if (hasRole && !std::holds_alternative<Text>(part.shape) && part.key == "body")
                return {ink.meaning, Tone::full, ink.number};
        }
    }
    return Ink::text;
}

struct CardRun {
    std::string text;
    Weight weight;
    Ink ink;
};
// Its runs have no spaces between them: "S1" and "’s".
using CardWord = std::vector<CardRun>;

bool isNameCharacter(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

// A label of one letter could be the article "a", so it counts only after a noun.
std::vector<CardWord> wordsOfCard(const Figure& figure, const CueCard& card,
                                  const Mark** firstNamed = nullptr) {
    std::vector<CardWord> words;
    if (card.startsOver) words.push_back({{"Starting over.", Weight::semibold, Ink::accent}});
    bool isBold = false;
    bool followsNoun = false;
    for (const std::string& written : script::splitAt(card.sentence, " ")) {
        CardWord& word = words.emplace_back();
        for (std::string_view rest = written; !rest.empty();) {
            if (rest.starts_with("**")) {
                isBold = !isBold;
                rest.remove_prefix(2);
                continue;
            }
            CardRun run{std::string(rest.substr(0, rest.find("**"))),
                        isBold ? Weight::bold : Weight::regular, Ink::text};
            for (const auto& [label, name] : card.nodes) {
                const bool isNamed =
                    word.empty() && rest.starts_with(label) &&
                    (rest.size() == label.size() || !isNameCharacter(rest[label.size()])) &&
                    (label.size() > 1 || followsNoun);
                const Mark* node = isNamed ? findItem(figure, name) : nullptr;
                if (node && firstNamed && !*firstNamed) *firstNamed = node;
                if (node) run = {label, Weight::semibold, nodeInk(*node)};
            }
            rest.remove_prefix(run.text.size());
            word.push_back(std::move(run));
        }
        followsNoun = written == "server" || written == "Server";
    }
    return words;
}

// The card's marks, relative to its top left corner.
class CalloutLayout {
public:
    CalloutLayout(const CueCard& card, const std::vector<CardWord>& words, double size,
                  double width)
        : right_(width - cuePadding) {
        addSentence(words, size);
        if (!card.reason.empty() || !card.rule.empty()) newLine(6);
        addReason(card.reason);
        if (!card.rule.empty()) addRule(card.rule);
        for (const CueCard::Link& link : card.links)
            addLink(link, card.links.size() == 1 && !link.isButton);
        newLine(0);
    }

    Size size() const { return {widest_ + cuePadding, at_.y + cuePadding - 3}; }

    Mark text;
    std::vector<Mark> links;

private:
    void newLine(double gap) { at_ = {cuePadding, at_.y + std::exchange(lineHeight_, 0) + gap}; }

    // Returns where a piece of this size starts, in the middle of its line.
    Point reserve(double width, double height, double space) {
        if (lineHeight_ > 0 && at_.x + space + width > right_) newLine(0);
        if (lineHeight_ > 0) at_.x += space;
        lineHeight_ = std::max(lineHeight_, height);
        const Point start{at_.x, at_.y + lineHeight_ / 2};
        widest_ = std::max(widest_, at_.x += width);
        return start;
    }

    void addSentence(const std::vector<CardWord>& words, double size) {
        const double space = textWidth(" ", size);
        for (const CardWord& word : words) {
            double width = 0;
            for (const CardRun& run : word)
                width += textWidth(run.text, size, run.weight);
            Point start = reserve(width, size * cueLeading, space);
            for (const CardRun& run : word) {
                Part* last = text.parts.empty() ? nullptr : &text.parts.back();
                Text* before = last ? &std::get<Text>(last->shape) : nullptr;
                if (before && start.x > cuePadding && before->weight == run.weight &&
                    last->style.fill.ink == run.ink) {
                    before->words += (&run == word.data() ? " " : "") + run.text;
                } else {
                    if (before && &run == word.data()) before->words += ' ';
                    text.label("text" + std::to_string(text.parts.size()), run.text, start, size,
                               run.weight, run.ink, Anchor::start);
                }
                start.x += textWidth(run.text, size, run.weight);
            }
        }
    }

    void addReason(const std::string& words) {
        constexpr std::size_t maxLines = 12;
        if (words.empty()) return;
        for (const std::string& line :
             wrapped(words, right_ - cuePadding, cardDetailSize, Weight::regular, maxLines)) {
            const Point start =
                reserve(textWidth(line, cardDetailSize), cardDetailSize * cueLeading, 0);
            text.label("reason" + std::to_string(text.parts.size()), line, start, cardDetailSize,
                       Weight::regular, Ink::text, Anchor::start);
            newLine(0);
        }
    }

    void addRule(const std::string& rule) {
        constexpr double inset = 6;
        newLine(4);
        const double width = textWidth(rule, size::small, Weight::regular, Face::code) + 2 * inset;
        const Point start = reserve(width, cardLinkHeight, 0);
        text.add("rule-band", Box{{start.x, start.y - 10, width, 20}, 4}, filled(Ink::lit.soft()));
        text.add(code("rule", rule, {start.x + inset, baselineAt(start.y, size::small)},
                      size::small, Ink::text));
        newLine(2);
    }

    // A link that is alone goes to the right, on the sentence's last line if it fits there.
    void addLink(const CueCard::Link& link, bool isAlone) {
        if (!isAlone && links.empty()) newLine(4);
        const double width =
            textWidth(link.label, size::label, Weight::semibold) + (link.isButton ? 20 : 8);
        Point start = reserve(width, cardLinkHeight, 12);
        if (isAlone) start.x = widest_ - width;
        Mark& mark = links.emplace_back(markAt({cueCardId, link.name}, Role::note, Layer::front));
        mark.description = link.label;
        const Rect area{start.x, start.y - cardLinkHeight / 2, width, cardLinkHeight};
        mark.add("area", Box{area, 6},
                 link.isButton ? outlined(Ink::panel, Ink::accent, 1) : filled(Ink::panel));
        mark.label("label", link.label, area.center(), size::label, Weight::semibold, Ink::accent);
    }

    double right_;
    Point at_{cuePadding, cuePadding - 3};
    double lineHeight_ = 0;
    double widest_ = 0;
};

// Where the tail leaves the card, and where it ends.
std::pair<Point, Point> tailOf(const Rect& card, const Rect& target) {
    const Point start = nearestIn(card, target.center());
    const Point edge = nearestIn(target, start);
    // Most subjects are round, and their corners are empty.
    const double radius = std::max(target.width, target.height) / 2;
    const Point round = target.center() + unit(start - target.center()) * radius;
    const bool isSquare = std::abs(target.width - target.height) < radius / 3;
    return {start, isSquare && contains(target, round) ? round : edge};
}

// A tail as it is drawn. A long one is a line, and a very short one is left out.
struct TailShape {
    Point base;
    Point end;
    Point along = {};  // from the middle of a wedge's base to its corner
};

TailShape shapeOfTail(const Rect& card, const Rect& target) {
    constexpr double halfBase = 7;
    constexpr double longestWedge = 110;
    auto [start, end] = tailOf(card, target);
    if (distance(start, end) < halfBase) return {start, start};
    end = end + unit(start - end) * 4;
    if (distance(start, end) > longestWedge) return {start, end};
    // The base stays off the card's rounded corners.
    const Point straight = nearestIn(grown(card, -(halfBase + 10)), start);
    if (std::abs(end.x - start.x) > std::abs(end.y - start.y))
        return {{start.x, straight.y}, end, {0, halfBase}};
    return {{straight.x, start.y}, end, {halfBase, 0}};
}

void addTail(Mark& mark, const TailShape& tail, Ink ink) {
    const auto [base, end, along] = tail;
    if (base == end) return;
    if (along == Point{}) return void(mark.add("tail", segment(base, end), stroked(ink, 1.5)));
    const bool isBeside = along.x == 0;
    const Point inward = unit(isBeside ? Point{base.x - end.x, 0} : Point{0, base.y - end.y}) * 2;
    mark.add(
        "tail-fill",
        polygon({base - along + inward, base - along, end, base + along, base + along + inward}),
        filled(Ink::panel));
    mark.add("tail", Path().moveTo(base - along).lineTo(end).lineTo(base + along),
             stroked(ink, 1.5));
}

bool crossesNode(const Figure& figure, const Mark& subject, std::pair<Point, Point> tail) {
    return std::ranges::any_of(figure.marks, [&](const Mark& mark) {
        const Part* body = mark.role == Role::node && &mark != &subject ? bodyOf(mark) : nullptr;
        if (!body) return false;
        const Rect bounds = moved(boundsOf(*body), mark.place);
        return !contains(bounds, tail.second) &&
               distanceToSegment(bounds.center(), tail.first, tail.second) <
                   std::min(bounds.width, bounds.height) / 2;
    });
}

double gapBetween(const Rect& one, const Rect& other) {
    const Point near = nearestIn(one, other.center());
    return distance(near, nearestIn(other, near));
}

double crossingCost(const Coverage& taken, const TailShape& tail) {
    constexpr double clearance = 8;  // from the subject itself
    constexpr double share = 0.008;
    const double length = distance(tail.base, tail.end);
    const auto costAt = [&](Point point) { return taken.costOf(around(point, {0, 0})); };
    double cost = 0;
    for (int i = 0; i * Coverage::cellSize < length - clearance && cost * share < farCost / 2;
         ++i) {
        const double done = i * Coverage::cellSize / length;
        const Point middle = between(tail.base, tail.end, done);
        const Point side = tail.along * (1 - done);
        cost += std::max({costAt(middle - side), costAt(middle), costAt(middle + side)});
    }
    return std::min(cost * share, farCost / 2);
}

// Finds the cheapest place for a card. A place costs more for what it covers and for its distance.
class PlaceSearch {
public:
    PlaceSearch(Figure figure, const CueCard& card, const Rect& area, drawing::Time time)
        : area_(area) {
        if (const Mark* subject = subjectOf(figure, card)) {
            target_ = targetOf(*subject, time);
            // The highlight replaces the subject's glow, which makes it smaller.
            const std::string key = subject->id.key();
            addHighlight(figure, key);
            reach_ = boundsOf(at(*findMark(figure, key), time));
        } else {
            // A sentence about the whole run stays clear of all its nodes.
            for (const Mark& mark : figure.marks)
                if (mark.role == Role::node) target_ = united(target_, boundsOf(mark));
            reach_ = target_ = target_.isEmpty() ? around(area.center(), {}) : target_;
        }
        taken_ = std::make_unique<Coverage>(figure, time, card.keepsRunning);
        if (!card.keepsRunning) return;
        std::erase_if(figure.marks, [](const Mark& mark) { return mark.id.kind() == "add-node"; });
        drawn_ = std::make_unique<Coverage>(figure, time, false);
    }

    double lowestCost() const { return lowest_; }
    const Rect& best() const { return best_; }

    void tryShape(Size box, double shapeCost) {
        const auto rows = static_cast<int>((area_.height - box.height) / Coverage::cellSize);
        const auto columns = static_cast<int>((area_.width - box.width) / Coverage::cellSize);
        // The least that a place costs for its distance along one axis.
        const auto leastCost = [&](double start, double size, double middle, double targetSize) {
            const double apart = std::abs(start + size / 2 - middle);
            return shapeCost + std::max(0.0, apart - (size + targetSize) / 2 - idealGap) +
                   apart / centerDistancePerCost;
        };
        for (int row = 0; row <= std::max(rows, 0); ++row) {
            const double y = area_.bottom() - box.height - row * Coverage::cellSize;
            if (leastCost(y, box.height, target_.center().y, target_.height) > lowest_) continue;
            for (int column = 0; column <= std::max(columns, 0); ++column) {
                const double x = area_.x + column * Coverage::cellSize;
                if (leastCost(x, box.width, target_.center().x, target_.width) <= lowest_)
                    tryPlace({x, y, box.width, box.height}, shapeCost);
            }
        }
    }

private:
    static constexpr double idealGap = 26;
    static constexpr double farGap = 100;  // a little under 120 px in the window
    static constexpr double centerDistancePerCost = 20;

    // While the run goes on, only the diagram's margins are sure to stay free.
    bool isExposed(const Rect& rect) const {
        return drawn_ && drawn_->costOf({0, rect.y, area_.right(), rect.height}) > 0 &&
               drawn_->costOf({rect.x, 0, rect.width, area_.bottom()}) > 0;
    }

    void tryPlace(const Rect& rect, double cost) {
        const double covered = taken_->costOf(grown(rect, 3));
        if (cost + covered >= lowest_) return;
        cost += covered + (isExposed(rect) ? farCost / 2 : 0);
        if (cost >= lowest_) return;
        const auto [start, end] = tailOf(rect, target_);
        cost += std::abs(distance(start, end) - idealGap) +
                (gapBetween(rect, reach_) > farGap ? farCost : 0) +
                distance(rect.center(), target_.center()) / centerDistancePerCost;
        if (cost < lowest_) cost += crossingCost(*taken_, shapeOfTail(rect, target_));
        if (cost >= lowest_) return;
        lowest_ = cost;
        best_ = rect;
    }

    Rect area_;
    Rect target_;
    Rect reach_;  // the subject with its labels
    std::unique_ptr<Coverage> taken_;
    std::unique_ptr<Coverage> drawn_;  // without the routes, for a card that keeps running
    Rect best_;
    double lowest_ = std::numeric_limits<double>::infinity();
};

}  // namespace

const Mark* subjectOf(const Figure& figure, const CueCard& card) {
    for (const std::string& item : card.subjects)
        if (const Mark* mark = findItem(figure, item)) return mark;
    const Mark* named = nullptr;
    wordsOfCard(figure, card, &named);
    return named;
}

Rect placeCueCard(const Figure& figure, const CueCard& card, drawing::Time time) {
    constexpr double idealWidth = 270;
    const Rect area = grown(Rect{0, 0, figure.size.width, figure.size.height}, -cueMargin);
    const std::vector<CardWord> words = wordsOfCard(figure, card);
    const double size = cueTextSizeIn(figure.size);
    if (hasCueBelow(figure.size)) {
        const double height = CalloutLayout(card, words, size, area.width).size().height;
        const double strip = cueStripHeight(figure.size) - 2 * cueMargin;
        return {area.x, area.bottom() - std::max(height, strip), area.width, height};
    }
    PlaceSearch search(figure, card, area, time);
    for (const double width :
         {idealWidth, 210.0, 240.0, 300.0, 340.0, 170.0, 140.0, 400.0, 480.0, 640.0, area.width}) {
        const double cost = 12 * std::abs(std::log(width / idealWidth)) * (width < 200 ? 4 : 2);
        if (cost < search.lowestCost())
            search.tryShape(CalloutLayout(card, words, size, std::min(width, area.width)).size(),
                            cost);
    }
    return search.best();
}

void addCueCard(Figure& figure, const CueCard& card, const Rect& place, drawing::Time time) {
    constexpr double roundingSlack = 0.01;
    const CalloutLayout layout(card, wordsOfCard(figure, card), cueTextSizeIn(figure.size),
                               place.width + roundingSlack);
    const Mark* subject = subjectOf(figure, card);
    Mark box = markAt({cueCardId, "box"}, Role::decoration, Layer::front);
    box.add("box", Box{place, 10}, outlined(Ink::panel, card.ink, 1.5));
    Rect tail;
    if (subject) {
        const Rect target = targetOf(*subject, time);
        const auto [start, end] = tailOf(place, target);
        tail = united(around(start, {2, 2}), around(end, {2, 2}));
        // Where a line would cross other nodes, as below a phone's diagram, the highlight is
        // enough.
        const bool isFar =
            hasCueBelow(figure.size) && place.y - target.bottom() > 2 * cardLinkHeight;
        if (!isFar && !crossesNode(figure, *subject, {start, end}))
            addTail(box, shapeOfTail(place, target), card.ink);
        addHighlight(figure, std::string(subject->id.key()));
    }
    // While the run goes on, a message that passes nearby does without its label.
    std::erase_if(figure.marks, [&](const Mark& mark) {
        return card.keepsRunning && mark.layer == Layer::labels && mark.of.kind() == "packet" &&
               (overlap(boundsOf(mark), place) || overlap(boundsOf(mark), tail));
    });
    figure.marks.push_back(std::move(box));
    Mark& text = figure.marks.emplace_back(layout.text);
    text.id = cueCardId;
    text.role = Role::note;
    text.layer = Layer::front;
    text.place = place.corner();
    // In PowerPoint, the sentence is one box of text that can be edited.
    if (card.reason.empty()) {
        const Rect inside = grown(Rect{0, 0, place.width, place.height}, -cuePadding + 3);
        text.textBox = {TextRole::plain, {cuePadding, inside.y, inside.width, inside.height}};
    }
    for (const Mark& link : layout.links)
        figure.marks.emplace_back(link).place = place.corner();
}

}  // namespace lockstep::figures

// SPDX-License-Identifier: GPL-3.0-or-later
#include "drawing/legible.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "drawing/bounds.h"
#include "drawing/text_width.h"

namespace lockstep::drawing {
namespace {

// Of the size of words: where letters reach to, above their baseline and below.
constexpr double above = 0.74;
constexpr double below = 0.06;
// So little room beside its words makes a box their frame.
constexpr double frameRoom = 30;
// More than that, and a word with room dwarfs its neighbour without.
constexpr double mostGrowth = 1.65;
constexpr double smallestStep = 1.04;
// To its neighbours, in parts of its size.
constexpr double gapBeside = 0.4;
constexpr double gapAbove = 0.1;

Rect inkOf(const Text& text, Point place) {
    const double wide = textWidth(text);
    const double left = text.anchor == Anchor::start    ? 0
                        : text.anchor == Anchor::middle ? wide / 2
                                                        : wide;
    const Point at = place + text.at;
    return {at.x - left, at.y - above * text.size, wide, (above + below) * text.size};
}

Rect inset(const Rect& rect, double beside) {
    return {rect.x + beside, rect.y + 1, rect.width - 2 * beside, rect.height - 2};
}

// Larger or smaller around its middle.
Text resized(Text text, double size) {
    text.at.y += (size - text.size) * (above - below) / 2;
    text.spacing *= size / text.size;
    text.size = size;
    return text;
}

// What words can stand in or run into. A path is seldom a rectangle: only that of a server or a
// sign counts, without its corners.
std::optional<Rect> areaOf(const Part& part, const Mark& mark) {
    const bool isSeen = part.style.fill.ink || part.style.stroke.ink;
    const bool isPath = std::holds_alternative<Path>(part.shape);
    const bool isShape = isPath || std::holds_alternative<Box>(part.shape) ||
                         std::holds_alternative<Circle>(part.shape);
    if (!isSeen || !isShape) return {};
    const Rect rect = boundsOf(part);
    const bool isSign = std::max(rect.width, rect.height) < size::title;
    if (isPath && mark.role != Role::node && !isSign) return {};
    return isPath ? grown(rect, -std::min(rect.width, rect.height) / 14) : rect;
}

// Words that are alike: "bucket" of bucket/3, in one size.
using Kind = std::pair<std::string, double>;
Kind kindOf(const Mark& mark, const Text& text) { return {std::string(mark.id.kind()), text.size}; }

// How large each kind may become.
using Limits = std::map<Kind, double>;

class Enlarger {
public:
    Enlarger(Figure& figure, double least, Limits limits = {})
        : figure_(figure), least_(least), limits_(std::move(limits)) {
        for (Mark& mark : figure_.marks) {
            for (Part& part : mark.parts) {
                if (const auto area = areaOf(part, mark)) {
                    areas_.push_back({&part, moved(*area, mark.place)});
                }
                if (auto* text = std::get_if<Text>(&part.shape)) {
                    words_.push_back({&mark, text, inkOf(*text, mark.place)});
                }
            }
        }
    }

    void enlarge() {
        // What is largest is what matters most, and chooses first.
        std::stable_sort(words_.begin(), words_.end(), [](const Words& a, const Words& b) {
            return a.text->size > b.text->size;
        });
        for (Words& words : words_)
            enlarge(words);
    }

private:
    struct Area {
        Part* part;
        Rect rect;
    };
    struct Words {
        Mark* mark;
        Text* text;
        Rect rect;
    };

    // The smallest area that the words stand in.
    Area* around(const Words& words) {
        Area* found = nullptr;
        for (Area& area : areas_) {
            const bool isSmaller = !found || area.rect.width < found->rect.width;
            if (isSmaller && contains(area.rect, words.rect)) found = &area;
        }
        return found;
    }

    static Rect withGap(const Words& words) {
        const Rect& rect = words.rect;
        const double beside = gapBeside * words.text->size;
        const double over = gapAbove * words.text->size;
        return {rect.x - beside, rect.y - over, rect.width + 2 * beside, rect.height + 2 * over};
    }

    // Its own box, with hardly more in it than the words.
    static bool isFrame(const Area& area, const Words& words) {
        const auto& parts = words.mark->parts;
        const bool isOwn = area.part >= parts.data() && area.part < parts.data() + parts.size();
        return isOwn && words.mark->role != Role::entry &&
               std::holds_alternative<Box>(area.part->shape) &&
               area.rect.width - words.rect.width < frameRoom &&
               area.rect.height < 2.6 * words.rect.height;
    }

    void enlarge(Words& words) {
        Area* area = around(words);
        const bool hasFrame = area && isFrame(*area, words);
        const auto limit = limits_.find(kindOf(*words.mark, *words.text));
        const double most = std::min({least_, mostGrowth * words.text->size,
                                      limit == limits_.end() ? least_ : limit->second});
        for (double size = most; size > words.text->size * smallestStep; size *= 0.95) {
            const Text text = resized(*words.text, size);
            const Rect ink = inkOf(text, words.mark->place);
            const double more = ink.width - words.rect.width;
            const double higher = ink.height - words.rect.height;
            const Rect frame = hasFrame ? Rect{area->rect.x - more / 2, area->rect.y - higher / 2,
                                               area->rect.width + more, area->rect.height + higher}
                                        : Rect();
            const Rect taken = hasFrame ? frame : ink;
            const Rect room = hasFrame || !area
                                  ? Rect{0, 0, figure_.size.width, figure_.size.height}
                                  : inset(area->rect, gapBeside / 2 * size);
            if (!contains(room, taken) || !isFree(taken, words, area, hasFrame)) continue;
            if (hasFrame) {
                std::get<Box>(area->part->shape).rect =
                    moved(grown(frame, -area->part->style.width / 2), Point{} - words.mark->place);
                area->rect = frame;
            }
            *words.text = text;
            words.rect = ink;
            return;
        }
    }

    bool isFree(const Rect& taken, const Words& words, const Area* own, bool hasFrame) const {
        const Rect before = hasFrame ? own->rect : words.rect;
        const auto isNew = [&](const Rect& other) {
            return overlap(taken, other) && !overlap(before, other);
        };
        for (const Words& other : words_) {
            if (&other == &words || overlap(before, other.rect)) continue;
            if (overlap(taken, withGap(other))) return false;
        }
        return std::none_of(areas_.begin(), areas_.end(),
                            [&](const Area& area) { return &area != own && isNew(area.rect); });
    }

    Figure& figure_;
    double least_;
    Limits limits_;
    std::vector<Area> areas_;
    std::vector<Words> words_;
};

}  // namespace

// First it is tried how much room each has. Then all of a kind become as large as the one with the
// least room, since words that are alike look alike.
Figure withLargeWords(Figure figure, double least) {
    Figure tried = figure;
    Enlarger(tried, least).enlarge();
    Limits limits;
    for (std::size_t i = 0; i < figure.marks.size(); ++i) {
        const Mark& mark = figure.marks[i];
        for (std::size_t j = 0; j < mark.parts.size(); ++j) {
            const auto* text = std::get_if<Text>(&mark.parts[j].shape);
            if (!text) continue;
            const double size = std::get<Text>(tried.marks[i].parts[j].shape).size;
            const auto [known, isNew] = limits.try_emplace(kindOf(mark, *text), size);
            if (!isNew) known->second = std::min(known->second, size);
        }
    }
    Enlarger(figure, least, std::move(limits)).enlarge();
    return figure;
}

}  // namespace lockstep::drawing

// SPDX-License-Identifier: GPL-3.0-or-later
#include "frames/geometry.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "drawing/bounds.h"
#include "drawing/motion.h"
#include "drawing/shapes.h"
#include "drawing/text_width.h"

namespace lockstep::frames {
namespace {

using drawing::Layer;
using drawing::Mark;
using drawing::Part;
using drawing::Point;
using drawing::Rect;

constexpr double maxMovingSeconds = 0.15;
constexpr double faintest = 0.2;  // opacity below which a part is only a tint
constexpr double graze = 1.5;     // an overlap this shallow hides nothing

struct Painted {
    const Mark* mark;
    const Part* part;
    Rect rect;
    std::size_t order;
};

struct Scene {
    std::vector<Painted> texts;
    std::vector<Painted> solids;  // filled shapes
    std::vector<Painted> lines;
};

bool isToken(const Mark& mark) {
    return mark.layer == Layer::packets &&
           (mark.role == drawing::Role::packet || mark.role == drawing::Role::entry);
}

Scene sceneOf(const drawing::Figure& figure) {
    Scene scene;
    std::size_t order = 0;
    for (const std::size_t index : paintingOrder(figure)) {
        const Mark& mark = figure.marks[index];
        for (const Part& part : mark.parts) {
            if (part.style.opacity < faintest) continue;
            Painted painted{&mark, &part, moved(boundsOf(part), mark.place), ++order};
            if (const auto* text = std::get_if<drawing::Text>(&part.shape)) {
                // From the top of the capitals to the baseline.
                const Rect line = moved(textRect(*text), mark.place);
                painted.rect = {line.x, mark.place.y + text->at.y - 0.72 * text->size, line.width,
                                0.72 * text->size};
                if (!text->words.empty()) scene.texts.push_back(painted);
            } else if (part.style.fill) {
                // A token's glow is behind it, but a card's hides the links below.
                if (part.style.fill.ink != drawing::Ink::lit || !isToken(mark))
                    scene.solids.push_back(painted);
            } else if (std::holds_alternative<drawing::Path>(part.shape) &&
                       mark.layer == Layer::links) {
                scene.lines.push_back(painted);
            }
        }
    }
    return scene;
}

// Points that are at most a unit apart along the part's outline.
bool anyOnOutline(const Painted& one, const auto& test) {
    for (const drawing::Outline& outline : outlinesOf(one.part->shape)) {
        for (std::size_t i = outline.closed ? 0 : 1; i < outline.points.size(); ++i) {
            const Point from = outline.points[i == 0 ? outline.points.size() - 1 : i - 1];
            const int steps = static_cast<int>(distance(from, outline.points[i])) + 1;
            for (int step = 0; step <= steps; ++step)
                if (test(one.mark->place + between(from, outline.points[i], 1.0 * step / steps)))
                    return true;
        }
    }
    return false;
}

bool enters(const Painted& shape, const Rect& rect) {
    const Rect inner = grown(rect, -graze);
    return overlap(shape.rect, inner) &&
           ((shape.part->style.fill && contains(inner, shape.rect.center())) ||
            anyOnOutline(shape, [&](Point point) { return contains(inner, point); }));
}

bool covers(const Painted& shape, const Rect& rect) {
    return contains(shape.rect, rect.center()) || enters(shape, rect);
}

bool touch(const Painted& a, const Painted& b) {
    const auto* first = std::get_if<drawing::Circle>(&a.part->shape);
    const auto* second = std::get_if<drawing::Circle>(&b.part->shape);
    if (!first || !second) return covers(a, b.rect) && covers(b, a.rect);
    return distance(a.rect.center(), b.rect.center()) < first->radius + second->radius - 2 * graze;
}

std::string nameOf(const Painted& text) {
    return fmt::format("“{}” in {}", std::get<drawing::Text>(text.part->shape).words,
                       text.mark->id.key());
}

// Whether something opaque was painted over `under`, but not over the text.
bool hasPlate(const Scene& scene, const Painted& text, const Painted& under) {
    return std::any_of(scene.solids.begin(), scene.solids.end(), [&](const Painted& plate) {
        return plate.order > under.order && contains(grown(plate.rect, graze), text.rect);
    });
}

void checkText(const Scene& scene, const Painted& text, std::vector<std::string>& found) {
    for (const Painted& other : scene.texts)
        if (other.order < text.order && overlap(grown(text.rect, -0.5), other.rect) &&
            (other.mark != text.mark || !hasPlate(scene, other, other)))
            found.push_back(nameOf(text) + " is on " + nameOf(other));
    for (const Painted& solid : scene.solids) {
        const bool isInFront = isToken(*solid.mark) || solid.mark->id.kind() == "add-node";
        if (isInFront && solid.mark != text.mark && covers(solid, text.rect))
            found.push_back(solid.mark->id.key() + " is on " + nameOf(text));
    }
    for (const Painted& line : scene.lines)
        if (line.mark != text.mark && enters(line, text.rect) && !hasPlate(scene, text, line))
            found.push_back(line.mark->id.key() + " runs through " + nameOf(text));
}

void checkChips(const Mark& mark, std::vector<std::string>& found) {
    constexpr std::string_view suffix = "-chip";
    for (const Part& chip : mark.parts) {
        const auto isText = [&](const Part& part) {
            return part.key + std::string(suffix) == chip.key;
        };
        if (chip.key.ends_with(suffix) &&
            std::none_of(mark.parts.begin(), mark.parts.end(), isText))
            found.push_back(mark.id.key() + " has a blank chip");
    }
}

}  // namespace

std::vector<std::string> collisionsIn(const drawing::Figure& figure) {
    const Scene scene = sceneOf(figure);
    std::vector<std::string> found;
    for (const Painted& text : scene.texts)
        checkText(scene, text, found);
    for (const Painted& one : scene.solids) {
        if (!isToken(*one.mark)) continue;
        for (const Painted& other : scene.solids)
            if (other.order < one.order && other.mark != one.mark && isToken(*other.mark) &&
                touch(one, other))
                found.push_back(one.mark->id.key() + " is on " + other.mark->id.key());
    }
    for (const Mark& mark : figure.marks)
        checkChips(mark, found);
    std::sort(found.begin(), found.end());
    found.erase(std::unique(found.begin(), found.end()), found.end());
    return found;
}

void GeometryWatch::check(const Frame& frame, Findings& findings) {
    std::map<std::string, double> current;
    for (std::string& collision : collisionsIn(at(frame.figure, frame.time.count()))) {
        const auto known = since_.find(collision);
        const double since = known == since_.end() ? frame.seconds : known->second;
        if (frame.isAtRest || frame.seconds - since > maxMovingSeconds)
            findings.push_back({Check::geometry, collision});
        current.emplace(std::move(collision), since);
    }
    since_ = std::move(current);
}

}  // namespace lockstep::frames

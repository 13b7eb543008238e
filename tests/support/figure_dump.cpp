// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/figure_dump.h"
#include "base/text.h"

namespace lockstep::drawing {
namespace {

std::string pixels(double value) { return text::decimal(value, 0); }
std::string pixels(Point point) { return pixels(point.x) + ',' + pixels(point.y); }

// In the order of their kinds.
constexpr const char* roles[] = {"decoration", "node", "link", "packet", "event", "entry", "note"};
constexpr const char* weights[] = {"", " medium", " semibold", " bold"};
constexpr const char* anchorNames[] = {"from", "around", "up to"};

template <class Kind>
const char* wordIn(const char* const* words, Kind kind) {
    return words[static_cast<std::size_t>(kind)];
}

std::string nameOfPaint(const Paint& paint) {
    if (paint.mix >= 1 || paint.was == paint.ink) return nameOf(paint.ink);
    return nameOf(paint.was) + ">" + nameOf(paint.ink) + '@' + text::decimal(paint.mix);
}

struct ShapeWords {
    std::string operator()(const Circle& circle) const {
        return "circle " + pixels(circle.center) + " r" + text::decimal(circle.radius, 1);
    }
    std::string operator()(const Box& box) const {
        return "box " + pixels(box.rect.x) + ',' + pixels(box.rect.y) + ' ' +
               pixels(box.rect.width) + 'x' + pixels(box.rect.height);
    }
    std::string operator()(const Arc& arc) const {
        return "arc " + pixels(arc.center) + " r" + text::decimal(arc.radius, 1) + " from " +
               pixels(arc.start) + " by " + pixels(arc.sweep);
    }
    std::string operator()(const Path& path) const {
        std::string text = "path";
        // The ends say enough: a golden is there to be read.
        for (const PathStep& step : path.steps)
            if (step.verb == Verb::close)
                text += " close";
            else if (path.steps.size() <= 4)
                text += ' ' + pixels(step.to);
        if (path.steps.size() > 4)
            text += " of " + std::to_string(path.steps.size()) + " steps from " +
                    pixels(path.steps.front().to);
        return text;
    }
    std::string operator()(const Text& text) const {
        return '"' + text.words + "\" " + wordIn(anchorNames, text.anchor) + ' ' + pixels(text.at) +
               ' ' + text::decimal(text.size, 1) + wordIn(weights, text.weight) +
               (text.face == Face::code ? " code" : "");
    }
};

std::string styleWords(const Part& part) {
    const Style& style = part.style;
    std::string text;
    if (style.fill) text += " in " + nameOfPaint(style.fill);
    if (style.stroke) {
        text += " line " + nameOfPaint(style.stroke) + ' ' + text::decimal(style.width, 1);
        switch (style.dash) {
            case Dash::solid: break;
            case Dash::dashed: text += " dashed"; break;
            case Dash::dotted: text += " dotted"; break;
        }
    }
    if (style.opacity < 1) text += " opacity " + text::decimal(style.opacity);
    if (part.countdown)
        text += " runs out " + std::to_string(part.countdown->from) + ".." +
                std::to_string(part.countdown->until);
    if (part.trail > 0) text += " trail " + pixels(part.trail);
    return text;
}

void addMark(std::string& text, const Mark& mark) {
    text += mark.id.key() + ' ' + wordIn(roles, mark.role) + " at " + pixels(mark.place);
    if (mark.flight)
        text += " flies " + pixels(mark.flight->from) + " to " + pixels(mark.flight->to) + ' ' +
                std::to_string(mark.flight->sent) + ".." + std::to_string(mark.flight->due);
    if (mark.lit) text += " lit";
    if (!mark.of.empty()) text += " of " + mark.of.key();
    if (!mark.description.empty()) text += ": " + mark.description.text;
    text += '\n';
    for (const Part& part : mark.parts)
        text +=
            "  " + part.key + ' ' + std::visit(ShapeWords{}, part.shape) + styleWords(part) + '\n';
}

}  // namespace

std::string toText(const Figure& figure) {
    std::string text = "figure " + pixels(figure.size.width) + 'x' + pixels(figure.size.height) +
                       " at " + std::to_string(figure.time) + " us: " + figure.title + '\n';
    for (const Mark& mark : figure.marks)
        addMark(text, mark);
    return text;
}

}  // namespace lockstep::drawing

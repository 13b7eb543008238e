// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/math_delimiters.h"

#include <initializer_list>

namespace lockstep::slides {
namespace {

drawing::Path strokeThrough(std::initializer_list<drawing::Point> points) {
    drawing::Path path;
    for (const drawing::Point point : points)
        path.steps.empty() ? path.moveTo(point) : path.lineTo(point);
    return path;
}

// In the unit square. A closing bracket has the shape of its opening one.
drawing::Path unitSymbol(std::string_view symbol) {
    drawing::Path path;
    if (symbol == "(" || symbol == ")")
        return path.moveTo({1, 0}).curveTo({-0.3, 0.25}, {-0.3, 0.75}, {1, 1});
    if (symbol == "{" || symbol == "}")
        return path.moveTo({1.1, 0})
            .curveTo({-0.2, 0}, {1.2, 0.5}, {-0.2, 0.5})
            .curveTo({1.2, 0.5}, {-0.2, 1}, {1.1, 1});
    if (symbol == "[" || symbol == "]") return strokeThrough({{1, 0}, {0, 0}, {0, 1}, {1, 1}});
    if (symbol == "⌊" || symbol == "⌋") return strokeThrough({{0, 0}, {0, 1}, {1, 1}});
    if (symbol == "⌈" || symbol == "⌉") return strokeThrough({{1, 0}, {0, 0}, {0, 1}});
    if (symbol == "⟨" || symbol == "⟩") return strokeThrough({{1, 0}, {0, 0.5}, {1, 1}});
    if (symbol == "|") return strokeThrough({{0.5, 0}, {0.5, 1}});
    if (symbol == "‖") return strokeThrough({{0.2, 0}, {0.2, 1}}).moveTo({0.8, 0}).lineTo({0.8, 1});
    if (symbol == "∑") return strokeThrough({{1, 0}, {0, 0}, {0.55, 0.5}, {0, 1}, {1, 1}});
    if (symbol == "∏") return strokeThrough({{0, 1}, {0, 0}, {1, 0}, {1, 1}});
    if (symbol == "⊔") return strokeThrough({{0, 0}, {0, 1}, {1, 1}, {1, 0}});
    if (symbol == "∧") return strokeThrough({{0, 1}, {0.5, 0}, {1, 1}});
    if (symbol == "∨") return strokeThrough({{0, 0}, {0.5, 1}, {1, 0}});
    if (symbol == "∪")
        return strokeThrough({{0, 0}, {0, 0.6}})
            .curveTo({0, 1.13}, {1, 1.13}, {1, 0.6})
            .lineTo({1, 0});
    if (symbol == "∩")
        return strokeThrough({{0, 1}, {0, 0.4}})
            .curveTo({0, -0.13}, {1, -0.13}, {1, 0.4})
            .lineTo({1, 1});
    if (symbol == "∫") return path.moveTo({0.9, 0}).curveTo({0.3, -0.15}, {0.7, 1.15}, {0.1, 1});
    // Combining accents: a circumflex, a tilde, a bar and a dot.
    if (symbol == "\u0302") return strokeThrough({{0.1, 1}, {0.5, 0}, {0.9, 1}});
    if (symbol == "\u0303") return path.moveTo({0, 1}).curveTo({0.4, -1}, {0.6, 2}, {1, 0});
    if (symbol == "\u0304") return strokeThrough({{0, 1}, {1, 1}});
    if (symbol == "\u0307") return strokeThrough({{0.5, 0.7}, {0.5, 1}});
    return path;
}

}  // namespace

drawing::Path stretchedSymbol(std::string_view symbol, const drawing::Rect& area) {
    const bool isMirrored = std::string_view(")}]⌋⌉⟩").find(symbol) != std::string_view::npos;
    drawing::Path path = unitSymbol(symbol);
    for (drawing::PathStep& step : path.steps) {
        for (drawing::Point* point : {&step.to, &step.control1, &step.control2})
            *point = {area.x + area.width * (isMirrored ? 1 - point->x : point->x),
                      area.y + area.height * point->y};
    }
    return path;
}

}  // namespace lockstep::slides

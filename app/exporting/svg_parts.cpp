// SPDX-License-Identifier: GPL-3.0-or-later
#include "exporting/svg_parts.h"

#include <QPainterPath>
#include <QString>

#include "base/text.h"
#include "drawing/dashes.h"
#include "drawing/hatch.h"
#include "drawing/shapes.h"
#include "exporting/font_subset.h"
#include "exporting/xml.h"
#include "theme/bitmaps.h"
#include "theme/figure_painter.h"

namespace lockstep::exporting {
namespace {

using namespace drawing;

std::string pathData(const Path& path) {
    std::string data;
    for (const PathStep& step : path.steps)
        switch (step.verb) {
            case Verb::move: data += 'M' + svgPoint(step.to); break;
            case Verb::line: data += 'L' + svgPoint(step.to); break;
            case Verb::curve:
                data += 'C' + svgPoint(step.control1) + ' ' + svgPoint(step.control2) + ' ' +
                        svgPoint(step.to);
                break;
            case Verb::close: data += 'Z'; break;
        }
    return data;
}

std::string pathData(const QPainterPath& path) {
    std::string data;
    for (int i = 0; i < path.elementCount(); ++i) {
        const QPainterPath::Element& element = path.elementAt(i);
        const char* command = " ";
        if (element.isMoveTo()) command = "M";
        if (element.isLineTo()) command = "L";
        if (element.isCurveTo()) command = "C";
        data += command + svgPoint({element.x, element.y});
    }
    return data;
}

std::string boxAttributes(const Rect& rect) {
    return attribute("x", svgNumber(rect.x)) + attribute("y", svgNumber(rect.y)) +
           attribute("width", svgNumber(rect.width)) + attribute("height", svgNumber(rect.height));
}

// Office programs read only the SVG 1.1 form of the link.
std::string imageElement(const Part& part, const std::string& attributes) {
    return "<image" + boxAttributes(std::get<Box>(part.shape).rect) + attributes +
           attribute("xmlns:xlink", "http://www.w3.org/1999/xlink") +
           attribute("xlink:href", theme::dataUrl(*part.bitmap)) + "/>";
}

}  // namespace

std::string svgNumber(double value) { return text::decimal(value, 2); }
std::string svgPoint(Point point) { return svgNumber(point.x) + ' ' + svgNumber(point.y); }

void SvgParts::addPaint(std::string& out, const char* name, const Paint& paint) const {
    const QColor color = theme_.color(paint);
    out += attribute(name, paint ? color.name().toStdString() : "none");
    if (paint && color.alpha() < 255)
        out += attribute(std::string(name) + "-opacity", svgNumber(color.alphaF()));
}

std::string SvgParts::styleOf(const Part& part) const {
    const Style& style = part.style;
    std::string out;
    addPaint(out, "fill", style.fill);
    if (style.stroke && style.width > 0) {
        addPaint(out, "stroke", style.stroke);
        out += attribute("stroke-width", svgNumber(style.width)) + " stroke-linejoin=\"round\"";
        if (style.dash == Dash::solid) out += " stroke-linecap=\"round\"";
        if (const auto lengths = dashLengths(part.shape, style))
            out += attribute("stroke-dasharray",
                             svgNumber(lengths->line) + ' ' + svgNumber(lengths->gap));
    }
    if (style.opacity < 1) out += attribute("opacity", svgNumber(style.opacity));
    return out;
}

std::string SvgParts::elementOf(const Part& part, const std::string& more) {
    if (part.style.opacity <= 0.004) return {};
    if (part.bitmap) return imageElement(part, more);
    const std::string attributes = styleOf(part) + more;
    const Text* text = std::get_if<Text>(&part.shape);
    std::string element = text ? textOf(*text, attributes) : shapeOf(part.shape, attributes);

    const Pattern pattern = theme_.pattern(part.style.fill.ink);
    if (pattern == Pattern::plain) return element;
    Part lines;
    lines.shape = hatch(part.shape, pattern, patternGap);
    lines.style = stroked(Ink::series(part.style.fill.ink.number), patternWidth);
    lines.style.opacity = patternOpacity * part.style.opacity;
    return element + shapeOf(lines.shape, styleOf(lines));
}

std::string SvgParts::shapeOf(const Shape& shape, const std::string& attributes) const {
    if (const Circle* circle = std::get_if<Circle>(&shape))
        return "<circle" + attribute("cx", svgNumber(circle->center.x)) +
               attribute("cy", svgNumber(circle->center.y)) +
               attribute("r", svgNumber(circle->radius)) + attributes + "/>";
    if (const Box* box = std::get_if<Box>(&shape))
        return "<rect" + boxAttributes(box->rect) + attribute("rx", svgNumber(box->corner)) +
               attributes + "/>";
    if (const Path* path = std::get_if<Path>(&shape))
        return "<path" + attribute("d", pathData(*path)) + attributes + "/>";
    if (const Arc* arc = std::get_if<Arc>(&shape); arc && arc->sweep != 0)
        return "<path" + attribute("d", pathData(theme::pathOf(*arc))) + attributes + "/>";
    return {};
}

std::string SvgParts::textOf(const Text& text, const std::string& attributes) {
    if (outlines_)
        return "<path" + attribute("d", pathData(theme::outlinesOf(text, theme_))) + attributes +
               attribute("aria-label", escaped(text.words)) + "/>";
    noteLetters(text.face, text.weight, text.words);
    const bool isCode = text.face == Face::code;
    std::string element = "<text" + attribute("x", svgNumber(text.at.x)) +
                          attribute("y", svgNumber(text.at.y)) +
                          attribute("font-family", isCode ? "'JetBrains Mono', monospace"
                                                          : "Inter, 'Helvetica Neue', sans-serif") +
                          attribute("font-size", svgNumber(text.size));
    if (text.weight != Weight::regular)
        element += attribute("font-weight", std::to_string(theme::weightNumber(text.weight)));
    if (text.anchor != Anchor::start)
        element += attribute("text-anchor", text.anchor == Anchor::middle ? "middle" : "end");
    if (text.spacing != 0) element += attribute("letter-spacing", svgNumber(text.spacing));
    return element + " xml:space=\"preserve\"" + attributes + '>' + escaped(text.words) + "</text>";
}

void SvgParts::noteLetters(Face face, Weight weight, const std::string& words) {
    for (const char32_t letter : QString::fromStdString(words).toStdU32String())
        letters_[{face, weight}].insert(letter);
}

std::string SvgParts::fontFaces() const {
    std::string faces;
    for (const auto& [key, letters] : letters_) {
        const auto [face, weight] = key;
        const QByteArray font = fontSubset(theme::fontFile(face, weight), letters);
        if (font.isEmpty()) continue;
        faces += "@font-face{font-family:\"" + theme::familyName(face).toStdString() +
                 "\";font-weight:" + std::to_string(theme::weightNumber(weight)) +
                 ";src:url(data:font/otf;base64," + font.toBase64().toStdString() + ")}\n";
    }
    // The fonts inside join no letters to signs; one that a viewer takes instead may not either.
    if (!faces.empty()) faces += "text{font-variant-ligatures:none}\n";
    return faces;
}

}  // namespace lockstep::exporting

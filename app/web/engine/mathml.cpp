// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/mathml.h"

#include <string>
#include <vector>

namespace lockstep::web {
namespace {

using lesson::Math;
using lesson::MathKind;

msg::MathNode mathElement(const char* tag, const std::vector<Math>& children,
                          const std::string& content = {}) {
    msg::MathNode element{tag, content};
    for (const Math& child : children)
        element.children.push_back(mathMl(child));
    return element;
}

msg::MathNode withMathAttribute(msg::MathNode element, const char* name, const std::string& value) {
    if (!element.attributes) element.attributes.emplace();
    (*element.attributes)[name] = value;
    return element;
}

msg::MathNode scriptsElement(const std::vector<Math>& parts) {
    const bool isStacked = takesLimits(parts[0]);
    if (parts[2].empty()) return mathElement(isStacked ? "munder" : "msub", {parts[0], parts[1]});
    if (parts[1].empty()) return mathElement(isStacked ? "mover" : "msup", {parts[0], parts[2]});
    return mathElement(isStacked ? "munderover" : "msubsup", parts);
}

msg::MathNode tableElement(const Math& table) {
    msg::MathNode element = withMathAttribute(mathElement("mtable", {}), "data-align", table.text);
    for (const Math& line : table.children) {
        msg::MathNode& row = element.children.emplace_back(mathElement("mtr", {}));
        for (const Math& cell : line.children)
            row.children.push_back(mathElement("mtd", {cell}));
    }
    return element;
}

// MathML drops ordinary spaces at the ends of a text.
std::string withFixedSpaces(const std::string& content) {
    std::string fixed;
    for (const char byte : content)
        fixed += byte == ' ' ? "\u00A0" : std::string(1, byte);
    return fixed;
}

// A browser adds spaces around operators, but not around names such as log.
msg::MathNode rowElement(const std::vector<Math>& items) {
    const auto isOperator = [](const Math& math) {
        return math.kind >= MathKind::largeOperator && math.kind <= MathKind::punctuation;
    };
    msg::MathNode row = mathElement("mrow", {});
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (i > 0 && needsSpace(items[i - 1], items[i]) && !isOperator(items[i - 1]) &&
            !isOperator(items[i]))
            row.children.push_back(withMathAttribute(mathElement("mspace", {}), "width", "0.17em"));
        row.children.push_back(mathMl(items[i]));
    }
    return row;
}

}  // namespace

msg::MathNode mathMl(const Math& math) {
    const std::vector<Math>& parts = math.children;
    if (math.empty()) return mathElement("mrow", {});
    switch (math.kind) {
        case MathKind::function:
        case MathKind::limitFunction:
        case MathKind::identifier:
            return withMathAttribute(mathElement("mi", {}, math.text), "mathvariant", "normal");
        case MathKind::number: return mathElement("mn", {}, math.text);
        case MathKind::space:
        case MathKind::text: return mathElement("mtext", {}, withFixedSpaces(math.text));
        case MathKind::row: return rowElement(parts);
        case MathKind::fenced: return mathElement("mrow", parts);
        case MathKind::fraction: return mathElement("mfrac", parts);
        case MathKind::binomial: {
            msg::MathNode row =
                mathElement("mrow", {{MathKind::open, "("}, {}, {MathKind::close, ")"}});
            row.children[1] = withMathAttribute(mathElement("mfrac", parts), "linethickness", "0");
            return row;
        }
        case MathKind::root: return mathElement(parts[1].empty() ? "msqrt" : "mroot", parts);
        case MathKind::scripts: return scriptsElement(parts);
        case MathKind::accent: {
            const char* accent = math.text == "\u0302"   ? "ˆ"
                                 : math.text == "\u0303" ? "˜"
                                 : math.text == "\u0304" ? "¯"
                                                         : "˙";
            return withMathAttribute(mathElement("mover", {parts[0], {MathKind::binary, accent}}),
                                     "accent", "true");
        }
        case MathKind::styled:
            return withMathAttribute(mathElement("mrow", parts), "data-style", math.text);
        case MathKind::table: return tableElement(math);
        default: return mathElement("mo", {}, math.text);
    }
}

}  // namespace lockstep::web

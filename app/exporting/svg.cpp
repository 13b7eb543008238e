// SPDX-License-Identifier: GPL-3.0-or-later
// SVG by our own small writer: same figure, same bytes; words stay words, with a subset of their
// font inside; nothing that needs clipping.
#include "drawing/motion.h"
#include "exporting/exporting.h"
#include "exporting/svg_parts.h"
#include "exporting/xml.h"

namespace lockstep::exporting {
namespace {

using namespace drawing;

// Ids that any reader takes, each once.
class Ids {
public:
    std::string operator()(const std::string& markId) {
        std::string id = "m-";
        for (const char letter : markId) {
            const bool isPlain = (letter >= '0' && letter <= '9') ||
                                 (letter >= 'a' && letter <= 'z') ||
                                 (letter >= 'A' && letter <= 'Z') || letter == '_';
            id += isPlain ? letter : '-';
        }
        while (!taken_.insert(id).second)
            id += '-';
        return id;
    }

private:
    std::set<std::string> taken_;
};

std::string groupOf(const Mark& mark, const std::string& id, SvgParts& parts) {
    std::string group = "<g" + attribute("id", id);
    if (mark.place != Point{})
        group += attribute("transform", "translate(" + svgPoint(mark.place) + ')');
    group += ">";
    if (!mark.description.empty()) group += "<title>" + escaped(mark.description.text) + "</title>";
    for (const Part& part : mark.parts)
        group += parts.elementOf(part);
    return group + "</g>\n";
}

}  // namespace

QByteArray toSvg(const Figure& figure, const ExportOptions& options) {
    const theme::Theme theme = theme::makeTheme(options.theme);
    SvgParts parts(theme, options.outlines);
    const std::string width = svgNumber(figure.size.width);
    const std::string height = svgNumber(figure.size.height);
    std::string body;
    if (!options.transparent)
        body = "<rect" + attribute("width", width) + attribute("height", height) +
               attribute("fill", theme.color(Ink::ground).name().toStdString()) + "/>\n";
    Ids ids;
    for (const std::size_t index : paintingOrder(figure)) {
        const Mark mark = drawing::at(figure.marks[index], figure.time);
        body += groupOf(mark, ids(mark.id.key()), parts);
    }

    std::string svg =
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
        "<svg xmlns=\"http://www.w3.org/2000/svg\"";
    svg += attribute("width", svgNumber(figure.size.width * options.scale * options.larger));
    svg += attribute("height", svgNumber(figure.size.height * options.scale * options.larger));
    svg += attribute("viewBox", "0 0 " + width + ' ' + height);
    svg += " role=\"img\" aria-labelledby=\"title desc\">\n";
    svg += "<title id=\"title\">" + escaped(figure.title) + "</title>\n";
    svg += "<desc id=\"desc\">" + escaped(figure.description.text) + "</desc>\n";
    const std::string fonts = parts.fontFaces();
    if (!fonts.empty()) svg += "<style>\n" + fonts + "</style>\n";
    return QByteArray::fromStdString(svg + body + "</svg>\n");
}

}  // namespace lockstep::exporting

// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/rich_text.h"

#include <cstdlib>

#include "drawing/text_direction.h"
#include "svg/xml.h"
#include "web/engine/mathml.h"

namespace lockstep::web {

namespace {

const char* kindName(lesson::NodeKind kind) {
    using enum lesson::NodeKind;
    switch (kind) {
        case paragraph: return "paragraph";
        case heading: return "heading";
        case bullets: return "bullets";
        case numbers: return "numbers";
        case item: return "item";
        case quote: return "quote";
        case listing: return "listing";
        case rule: return "rule";
        case emphasis: return "emphasis";
        case strong: return "strong";
        case code: return "code";
        case link: return "link";
        case image: return "image";
        case lineBreak: return "lineBreak";
        case math: return "math";
        case displayMath: return "displayMath";
        case text: break;
    }
    return "text";
}

}  // namespace

Json richText(const std::vector<lesson::Node>& nodes) {
    Json list = Json::array();
    for (const lesson::Node& node : nodes) {
        Json& json = list.emplace_back();
        json["kind"] = kindName(node.kind);
        json["text"] = node.text;
        json["children"] = richText(node.children);
        if (node.kind == lesson::NodeKind::link) {
            json["scheme"] = lesson::linkSchemes[static_cast<std::size_t>(node.link)];
            json["target"] = node.link == lesson::LinkKind::web ? lesson::webAddressOf(node.target)
                                                                : node.target;
        }
        if (node.kind == lesson::NodeKind::numbers && !node.target.empty())
            json["start"] = std::strtol(node.target.c_str(), nullptr, 10);
        if (node.kind < lesson::NodeKind::text && drawing::isRightToLeft(lesson::plainText(node)))
            json["isRightToLeft"] = true;
        if (isMath(node)) json["math"] = mathMl(lesson::parseMath(node.target).math);
        if (node.image) {
            const bool isPng = node.image->starts_with("\x89PNG");
            json["source"] = exporting::dataUrl(isPng ? "image/png" : "image/jpeg", *node.image);
        }
    }
    return list;
}

Json termJson(const lesson::Term& term) {
    return {{"word", term.word}, {"aliases", term.aliases}, {"meaning", richText(term.meaning)}};
}

}  // namespace lockstep::web

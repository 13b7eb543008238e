// SPDX-License-Identifier: GPL-3.0-or-later
// Lesson text as HTML, for the window, printed pages and learning platforms.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "lesson/node.h"

namespace lockstep::slides {

struct HtmlOptions {
    using Markup = std::function<std::string(const lesson::Node&)>;

    // An image's markup. Without this, an image becomes its description.
    Markup image = {};
    // A link's attributes after `href`. A link that gets none becomes plain text.
    Markup link = {};
    std::string codeStyle = {};  // inline CSS
    // A displayed formula's markup. Without this, it is written on one line.
    Markup formula = {};
    // Qt 6.4 ignores <ol start>, so without this, such a list becomes a table.
    bool supportsListStart = false;
};

// Escapes all of the author's text. The result is also well-formed XML, if the images are.
std::string toHtml(const std::vector<lesson::Node>& nodes, const HtmlOptions& options = {});

}  // namespace lockstep::slides

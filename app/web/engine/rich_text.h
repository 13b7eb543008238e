// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "web/engine/context.h"

namespace lockstep::web {

// A lesson's text as a tree. The page builds elements from it, and never parses it as HTML.
std::vector<msg::TextNode> richText(const std::vector<lesson::Node>& nodes);

msg::Term termMessage(const lesson::Term& term);

}  // namespace lockstep::web

// SPDX-License-Identifier: GPL-3.0-or-later
#include "detector/world.h"

namespace lockstep::detector {

const char* wordOf(State state) {
    switch (state) {
        case State::alive: return "alive";
        case State::suspect: return "suspect";
        case State::dead: return "dead";
    }
    return "";
}

std::string textOf(const World& world, const NewsList& news) {
    std::string text;
    for (const News& one : news) {
        text += (text.empty() ? "" : ", ") + world.setup->name(one.about) +
                ' ' + wordOf(one.state) + ' ' + std::to_string(one.incarnation);
    }
    return text.empty() ? "none" : text;
}

}  // namespace lockstep::detector

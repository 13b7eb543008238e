// SPDX-License-Identifier: GPL-3.0-or-later
// A line of "Go to slide".
#pragma once

#include <string>

namespace lockstep::slides {

struct SlideEntry {
    std::string number;  // empty unless it can be typed
    std::string title;
    bool isScenario = false;
    bool isCurrent = false;

    bool operator==(const SlideEntry&) const = default;
};

}  // namespace lockstep::slides

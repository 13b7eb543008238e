// SPDX-License-Identifier: GPL-3.0-or-later
// The measures of the stage's callout, for which a diagram's layout leaves space.
#pragma once

#include "drawing/figure.h"

namespace lockstep::figures {

inline constexpr double cueTextSize = 17;  // 20 px in the window
inline constexpr double cuePadding = 12;
inline constexpr double cueMargin = 6;
inline constexpr double cueLeading = 1.34;

// The name of a diagram's own remarks on its state, which ViewState::hiddenNotation has wherever a
// callout speaks.
inline constexpr const char* commentaryNotation = "commentary";

// In a figure as narrow as a phone's, the callout always sits below the diagram.
constexpr bool hasCueBelow(drawing::Size figure) { return figure.width < 600; }

// A phone has no space for larger text.
constexpr double cueTextSizeIn(drawing::Size figure) {
    return hasCueBelow(figure) ? 15 : cueTextSize;
}

// A free band of this height across the figure holds any sentence.
constexpr double cueStripHeight(drawing::Size figure) {
    constexpr double widthForTwoLines = 800;
    const int lines = hasCueBelow(figure) ? 4 : figure.width < widthForTwoLines ? 3 : 2;
    return lines * cueTextSizeIn(figure) * cueLeading + 2 * (cuePadding + cueMargin);
}

}  // namespace lockstep::figures

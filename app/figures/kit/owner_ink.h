// SPDX-License-Identifier: GPL-3.0-or-later
// Colors that say whose something is. Green and red have other meanings, so they are left out.
#pragma once

#include <array>
#include <cstddef>

#include "drawing/ink.h"

namespace lockstep::figures {

// Blue, orange, magenta and navy, and then others that differ less.
inline drawing::Ink ownerInk(std::size_t index) {
    static constexpr std::array<unsigned, 9> series{0, 1, 3, 4, 5, 10, 9, 7, 6};
    return drawing::Ink::series(series[index % series.size()]);
}

}  // namespace lockstep::figures

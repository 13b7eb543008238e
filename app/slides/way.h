// SPDX-License-Identifier: GPL-3.0-or-later
// What happens between two slides, for files that move.
#pragma once

#include <optional>
#include <vector>

#include "slides/slide.h"

namespace lockstep::slides {

// From this position the picture moves on to the next, in so many seconds.
struct Passage {
    lesson::RunPosition at;
    Time until{};
    double seconds = 0;
};

// From one slide to the next, the first passage at the slide itself. Only that, without any time,
// if the next is of another run or lies before it. Without a speed it takes as long as on a wall.
std::vector<Passage> wayBetween(const Slide& from, const Slide& to, std::optional<double> speed);

}  // namespace lockstep::slides

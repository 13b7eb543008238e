// SPDX-License-Identifier: GPL-3.0-or-later
// Jobs on their way from a line to the workers, what is measured of it beside what theory says, and
// a curve: of the waits, or of what more workers bring.
#pragma once

#include <vector>

#include "figures/chart.h"
#include "figures/marks.h"
#include "scale/measure.h"
#include "scale/topic.h"

namespace lockstep::figures::scale {

namespace core = lockstep::scale;
using core::World;
using Step = StepOf<World>;

void addJobs(Figure& figure, const Step& step, const Rect& area);

inline constexpr double tileHeight = 70;
// Four measurements, or the two that matter most if there is no room for four.
void addTiles(Figure& figure, const World& world, const Rect& area);

// The curve below; nothing where there is none to show.
bool hasCurve(const World& world);
// Where somebody else's measurements are all that there is.
bool onlyCurve(const World& world);
void addCurve(Figure& figure, const World& world, const Rect& area);

// Erlang C holds for service times that vary exponentially.
bool isErlang(const World& world);
// What a job waits by Erlang C when the workers are so busy, in seconds.
double waitWhenBusy(const World& world, double busy);

std::vector<ChartSpec> charts();

}  // namespace lockstep::figures::scale

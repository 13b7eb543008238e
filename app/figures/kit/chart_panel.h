// SPDX-License-Identifier: GPL-3.0-or-later
// Draws a chart as marks, so that it can be part of a figure or a slide.
#pragma once

#include "figures/chart.h"
#include "figures/panel.h"

namespace lockstep::figures {

// The panel "chart:ID", which shows the chart up to its present. A blank chart has only its axes.
Panel chartPanel(Chart chart, bool isBlank);

// The whole run with its legend and a line at the present, for a file of its own.
drawing::Figure chartFigure(Chart chart, drawing::Size size);

// The title and each line's present value, for screen readers.
std::string describeChart(const Chart& chart);

}  // namespace lockstep::figures

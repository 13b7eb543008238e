// SPDX-License-Identifier: GPL-3.0-or-later
// Adapts a topic's ordinary drawing code to frames and worksheets.
#pragma once

#include "figures/kit/value_table.h"
#include "figures/panel.h"

namespace lockstep::figures {

// The largest frames whose text is legible: the height on a slide, and the width on half a slide.
inline constexpr double maxFrameHeight = 288;
inline constexpr double halfSlideFrameWidth = 386;

// The panel without its timer rings and the last step's glow.
Panel stillPanel(Panel panel);

// Draws without any facts. `draw` should show a world in which nothing has happened, because the
// number and the positions of marks are answers too.
DrawPanel withoutFacts(DrawPanel draw);

// Makes one drawing of each panel serve the live diagram, frames and worksheets. In a frame, the
// panels are still. On a worksheet, they hide every fact that they declare, and keep the parts that
// stand in for those facts.
void adaptToView(Diagram& diagram, const ViewState& view);

// A partition needs more room. The live diagram shrinks instead, so that its panels stay put, but a
// frame grows until `scaleIn` says that its contents fit.
Placement grownToFit(Placement placement, const ViewState& view,
                     const std::function<double(const Rect&)>& scaleIn);

// An empty box that fills the panel.
DrawPanel blankArea(const char* name);

// Names and values under an optional title. On a worksheet, the values are blank.
Panel valuesPanel(std::string name, std::string title, ValueTable table, const ViewState& view,
                  PanelKind kind = PanelKind::optional);

}  // namespace lockstep::figures

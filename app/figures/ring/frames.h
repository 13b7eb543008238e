// SPDX-License-Identifier: GPL-3.0-or-later
// The ring's panels in a frame of the figure builder.
#pragma once

#include "figures/ring/scene.h"

namespace lockstep::figures::ring {

// What all frames leave room for, so that their rings and rows have the same size.
struct FrameSizes {
    double serverName = 0;  // widths
    double keyName = 0;
    double servers = 0;
    double keys = 0;
    double lookups = 0;
};
std::vector<double> measureFrame(const Moment& moment);

Diagram frameDiagram(const Moment& moment, const ViewState& view);

// A ring as in a textbook: names outside it, and positions inside.
Panel ringFramePanel(const Scene& scene, const FrameSizes& sizes, bool isBlank);

// Whether the key has a new owner since the previous frame, or else since the previous step.
bool hasMoved(const Scene& scene, protocol::KeyIndex key);
inline Style movedStyle() { return outlined(Ink::lit, Ink::text, 1.3); }
// Empty if no keys have moved.
std::vector<LegendItem> movedLegend(const Scene& scene);

}  // namespace lockstep::figures::ring

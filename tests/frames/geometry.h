// SPDX-License-Identifier: GPL-3.0-or-later
// Finds what collides in a frame. A held frame may have no collision, and a moving one only
// briefly.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "frames/frame.h"
#include "frames/motion_checks.h"

namespace lockstep::frames {

// Of a figure in which nothing moves: text under other text, a token, a button or a line, a token
// under another token, links that coincide, chips without text, and tags far from their owners.
std::vector<std::string> collisionsIn(const drawing::Figure& figure);

// The box of the stage's callout, and the marks of a still figure that are under it.
std::optional<drawing::Rect> calloutIn(const drawing::Figure& figure);
std::vector<std::string> coveredBy(const drawing::Rect& callout, const drawing::Figure& figure);
std::vector<std::string> coveredByCallout(const drawing::Figure& figure);

// Takes the frames of one source in order.
class GeometryWatch {
public:
    void check(const Frame& frame, Findings& findings);

private:
    std::map<std::string, double> since_;  // when each current collision was first seen
    JumpWatch jumps_;
    drawing::Figure shown_;  // in the previous frame
    Findings collisions_;    // of that figure
    double seconds_ = 0;
};

}  // namespace lockstep::frames

// SPDX-License-Identifier: GPL-3.0-or-later
// Finds what collides in a frame. A held frame may have no collision, and a moving one only
// briefly.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "frames/frame.h"

namespace lockstep::frames {

// Of a figure in which nothing moves: text under other text, a token, a button or a line, a token
// under another token, and chips without text.
std::vector<std::string> collisionsIn(const drawing::Figure& figure);

// Takes the frames of one source in order.
class GeometryWatch {
public:
    void check(const Frame& frame, Findings& findings);

private:
    std::map<std::string, double> since_;  // when each current collision was first seen
};

}  // namespace lockstep::frames

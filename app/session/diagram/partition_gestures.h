// SPDX-License-Identifier: GPL-3.0-or-later
// Turns a drawn line, or a node dragged to another side, into a network partition. Points are in
// the figure's coordinates. An edit that would change nothing has only a summary with advice.
#pragma once

#include "session/diagram/diagram_scene.h"

namespace lockstep::session {

bool isPartitioned(const AnyWorld& world);

// Splits each group of nodes that the line passes through. It can be straight, curved or a loop.
figures::Edit partitionAlong(const DiagramScene& scene, const std::vector<drawing::Point>& line);

figures::Edit moveAcrossPartition(const DiagramScene& scene, ServerId server, drawing::Point to);

}  // namespace lockstep::session

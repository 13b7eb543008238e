// SPDX-License-Identifier: GPL-3.0-or-later
// Describes a fact that differs between two runs.
#pragma once

#include <string>
#include <vector>

#include "lesson/side_by_side.h"

namespace lockstep::session {

// "The newest term that S3 knows: 1 on the left, 2 on the right."
std::string describeContrast(const lesson::Contrast& contrast);

// Replaces names with those that the diagrams show, which come from the lesson's `label` lines.
lesson::Contrast withLabels(lesson::Contrast contrast, const Setup& left, const Setup& right);

// The servers that the fact is about on one side.
std::vector<std::string> serversIn(const lesson::Contrast& contrast, bool onTheRight);

}  // namespace lockstep::session

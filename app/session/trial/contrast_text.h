// SPDX-License-Identifier: GPL-3.0-or-later
// Describes a fact that differs between two runs.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "lesson/side_by_side.h"

namespace lockstep::session {

// How a sentence refers to each run. A phone shows one at a time, so neither is "on the left".
using RunNames = std::array<const char*, 2>;

// "S3's term: 1 in the original run, 2 in the comparison run."
std::string describeContrast(const lesson::Contrast& contrast, const RunNames& runs);

// A Raft log or an accepted proposal in words: "x=7 (term 1)" for "1:1=x:7". A long log starts
// where it differs from `other`. Empty for any other fact.
std::string describeEntries(std::string_view fact, const std::string& value,
                            const std::string& other = {});

// Replaces names with those that the diagrams show, which come from the lesson's `label` lines.
lesson::Contrast withLabels(lesson::Contrast contrast, const Setup& left, const Setup& right);

// The servers that the fact is about on one side.
std::vector<std::string> serversIn(const lesson::Contrast& contrast, bool onTheRight);

}  // namespace lockstep::session

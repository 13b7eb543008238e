// SPDX-License-Identifier: GPL-3.0-or-later
// A window that edits every kind of document, for two_windows_test.cpp to kill.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep::testing {

inline constexpr std::array<std::string_view, 8> documentKinds{
    "run", "figure", "lecture", "comparison", "lesson", "skill", "exam", "practice"};
inline constexpr const char* editedSkill = "raft/count-votes";
inline constexpr const char* editedLesson = "raft/election";

// Makes an edit for each line of standard input, which names a kind and a word that is unique in
// the whole test. Once the edit is autosaved, it prints "saved KIND PROOF". The window with
// `side` 0 takes the even questions of a shared lesson or exam, and the other one the odd ones.
void editDocuments(std::size_t side, std::uint64_t seed);

}  // namespace lockstep::testing

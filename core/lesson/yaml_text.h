// SPDX-License-Identifier: GPL-3.0-or-later
// Lets authors write prose in YAML fields without quoting it.
#pragma once

#include <string>
#include <string_view>

namespace lockstep::lesson {

// Replaces the characters in text fields that YAML would take for syntax: a
// colon before a space, the # in "#1", and punctuation that starts a value.
// Every byte keeps its position, so error locations stay correct.
std::string maskProse(std::string_view yaml);

// Restores a scalar parsed from masked text. `source` is the original text from
// where the scalar starts.
std::string unmaskProse(std::string value, std::string_view source);

}  // namespace lockstep::lesson

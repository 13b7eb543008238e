// SPDX-License-Identifier: GPL-3.0-or-later
// Compares students' names and IDs as people and platforms write them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lockstep::grading {

// Lowercase words without accents or punctuation, given names first:
// "O'Brien-Núñez, José" has jose, obrien and nunez.
using NameWords = std::vector<std::string>;
NameWords nameWords(std::string_view name);

// True if only the spacing differs, or which part of the name comes first.
bool isSameName(const NameWords& a, const NameWords& b);
bool sharesAWord(const NameWords& a, const NameWords& b);

// In lowercase, and without the leading zeros that spreadsheets drop from a
// number.
std::string idKey(std::string_view id);

}  // namespace lockstep::grading

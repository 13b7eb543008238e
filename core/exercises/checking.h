// SPDX-License-Identifier: GPL-3.0-or-later
// Compares a student's values with a sheet's answers, and stores them as text.
#pragma once

#include <memory>
#include <string_view>

#include "exercises/sheet.h"

namespace lockstep::exercises {

inline constexpr std::size_t maxItems = 120;
inline constexpr std::size_t maxValueLength = 80;

enum class Verdict : std::uint8_t { given, correct, mistake, follows };

struct Check {
    std::vector<Verdict> verdicts;  // by item
    std::optional<std::size_t> firstMistake;
    Explanation explanation;  // of that mistake

    bool isCorrect() const { return !firstMistake; }
    std::size_t count(Verdict verdict) const;
};

// Missing values count as empty.
Check check(const Sheet& sheet, const Values& values);

// The form in which a value is compared. A value that matches the answer or an
// option gets its spelling.
std::string normalize(const Item& item, std::string_view value);
Values solutionOf(const Sheet& sheet);

// One line without spaces, by item id: "c3=2+3+2&c4=2+3+3". Never empty.
std::string encode(const Sheet& sheet, const Values& values);
Values decode(const Sheet& sheet, std::string_view text);
// For reports: "c3: [2 3 2]" for each blank, or the labels of marked items.
std::vector<std::string> describe(const Sheet& sheet, const Values& values);

// A sheet as it is displayed.
struct Work {
    std::shared_ptr<const Sheet> sheet;
    Values values = {};               // empty for a blank sheet
    std::optional<Check> check = {};  // shows the verdicts
    bool showsAnswers = false;
};

}  // namespace lockstep::exercises

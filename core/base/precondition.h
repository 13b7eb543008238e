// SPDX-License-Identifier: GPL-3.0-or-later
// LOCKSTEP_REQUIRE(condition) ends the program if a caller has broken a
// function's contract. It is never for bad input, which gets a diagnostic.
#pragma once

namespace lockstep {

// True in sanitizer builds, in tests, and if this environment variable is set.
inline constexpr const char* preconditionVariable = "LOCKSTEP_PRECONDITIONS";
extern bool checksPreconditions;

[[noreturn]] void failPrecondition(const char* condition, const char* file,
                                   int line);

}  // namespace lockstep

// The condition is evaluated only while preconditions are checked.
#define LOCKSTEP_REQUIRE(condition)                                     \
    (::lockstep::checksPreconditions && !(condition)                    \
         ? ::lockstep::failPrecondition(#condition, __FILE__, __LINE__) \
         : void())

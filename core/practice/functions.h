// SPDX-License-Identifier: GPL-3.0-or-later
// The functions and operators that formulas can use.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "kernel/random.h"
#include "kernel/scenario.h"
#include "practice/value.h"

namespace lockstep::practice {

// Fails if there is no such function, or if it takes other arguments.
void checkCall(const std::string& name, std::size_t arguments, Place place);

// Applies an operator or a function that has passed checkCall. Those that do
// not evaluate all their arguments, such as `if`, are handled by Scope.
Value applyFunction(const std::string& name,
                    const std::vector<Value>& arguments, Random& random);

// One value of first..last step size, without building the list.
Value pickFromRange(const std::vector<Value>& bounds, Random& random);

// A random permutation of 0 to size - 1. Unlike std::shuffle, it is the same
// with every standard library.
std::vector<std::size_t> permutation(std::size_t size, Random& random);

}  // namespace lockstep::practice

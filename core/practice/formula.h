// SPDX-License-Identifier: GPL-3.0-or-later
// The expressions in `vary` blocks and placeholders. script::Expression only
// compares facts, so it cannot serve here: it has no arithmetic and no lists.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kernel/scenario.h"
#include "practice/value.h"

namespace lockstep::practice {

struct Formula {
    enum class Kind { constant, name, field, call };

    Kind kind = Kind::constant;
    std::string name = {};  // of a value, field, function or operator
    std::vector<Formula> operands = {};
    Value constant = {};
    Place place = {};

    bool isCallOf(std::string_view function) const {
        return kind == Kind::call && name == function;
    }
    // each(x, list, formula) and where(x, list, condition) define a name.
    bool bindsName() const { return isCallOf("each") || isCallOf("where"); }
};

// Throws a Failure with the given place if the text is not a formula.
Formula parseFormula(std::string_view text, Place place);

// Whether a value can have this name.
bool isValidName(std::string_view name);

// The names that the formula uses and does not define itself.
std::vector<std::string> namesIn(const Formula& formula);

// Whether it calls pick, draw or shuffle.
bool isRandom(const Formula& formula);

}  // namespace lockstep::practice

// SPDX-License-Identifier: GPL-3.0-or-later
// The values that formulas calculate with.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "kernel/scenario.h"

namespace lockstep::practice {

inline constexpr std::size_t maxListSize = 1000;
inline constexpr std::size_t maxTextBytes = 8192;

// Thrown to abandon one attempt at a variant. It never leaves this library.
struct Failure {
    enum class Kind {
        error,      // the author has to fix the question
        rejection,  // these particular values do not make a valid variant
    };

    Kind kind = Kind::error;
    Fault fault;  // without a place until a caller that knows it adds one
    std::vector<Fault> others = {};  // found at the same time
};

[[noreturn]] void fail(std::string message, Place place = {});
[[noreturn]] void reject(std::string message, Place place = {});

// A number, a text, a list or a record. Truth values are the texts yes and no.
struct Value {
    std::string text;  // as a placeholder prints it
    std::optional<double> number = {};
    bool isList = false;
    std::vector<Value> items = {};
    std::vector<std::string> keys = {};  // of a record, one for each item

    // Text that spells a number is a number, and keeps its spelling.
    static Value ofText(std::string text);
    static Value ofNumber(double number);
    static Value ofTruth(bool truth);
    static Value ofList(std::vector<Value> items);

    // These fail if the value has another type.
    double toNumber() const;
    long long toInteger() const;
    bool toTruth() const;
    // Text is split at spaces, like a list fact, and "none" is empty.
    std::vector<Value> toList() const;
};

// Removes floating-point rounding errors, so that 0.1 + 0.2 equals 0.3.
double withoutNoise(double number);

// Negative, zero or positive. Text is ordered as in scripts: S2 before S10.
int compare(const Value& left, const Value& right);

}  // namespace lockstep::practice

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cmath>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "lockstep/result.h"

namespace lockstep::api {

inline constexpr int maxThreads = 64;
inline constexpr Duration oneDay = std::chrono::hours(24);

Diagnostic invalid(std::string message);
Diagnostic refused(std::string message);

// Checks a call's options, and keeps the first error.
class Validator {
public:
    void require(bool holds, std::string_view message);
    void range(const char* name, double value, double min, double max);
    void range(const char* name, Duration value, Duration min, Duration max);
    // For text that becomes part of a script's line.
    void singleLine(std::string_view value);
    void servers(const std::vector<Server>& members, int max);
    void tableSize(int size);
    // Fails with the first of these errors, if there are any.
    void refuse(const std::vector<std::string>& errors) {
        if (!errors.empty()) require(false, errors.front());
    }

    template <class Enum>
    void enumerator(const char* name, Enum value, Enum last) {
        range(name, static_cast<int>(value), 0, static_cast<int>(last));
    }

    bool failed() const { return !status_; }
    const Diagnostic& error() const { return status_.error(); }

private:
    Status status_;
};

Result<std::size_t> indexOf(const std::vector<Server>& servers,
                            std::string_view name);

inline std::int64_t toMillionths(double value) {
    return std::llround(value * 1e6);
}

}  // namespace lockstep::api

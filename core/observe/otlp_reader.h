// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "kernel/scenario.h"

// What stands in a file of OpenTelemetry, before any of it is put in order.
namespace lockstep::observe {

struct OtlpSpan {
    std::string trace;
    std::string id;
    std::string parent;
    std::string service;
    std::string name;
    std::int64_t began = -1;  // nanoseconds
    std::int64_t ended = -1;
    bool failed = false;
    bool awaited = true;
    std::size_t offset = 0;  // in the text
};

// The spans of any number of JSON values, however they are laid out and
// whatever is wrapped around them. It stops at the first fault.
std::vector<OtlpSpan> readOtlp(std::string_view text,
                               std::vector<Fault>& faults);

Place placeInText(std::string_view text, std::size_t offset);

}  // namespace lockstep::observe

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

// The header by which the services of a request find each other's spans (W3C
// Trace Context).
namespace lockstep::observe {

// 32 and 16 hexadecimal digits, the same ones in every run with this seed.
std::string traceId(std::uint64_t seed, std::uint32_t trace);
std::string spanId(std::uint64_t seed, std::uint32_t span);

// Span 0: the trace is not sampled.
std::string traceparent(std::uint64_t seed, std::uint32_t trace,
                        std::uint32_t span);

// Whether a service that gets this header continues its trace, or has to begin
// a new one (sections 3.2 and 4.3).
bool continuesTrace(std::string_view traceparent);

}  // namespace lockstep::observe

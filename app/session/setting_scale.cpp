// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/setting_scale.h"

#include <algorithm>
#include <cmath>

namespace lockstep::session {

namespace {

double onScale(const DialInfo& dial, std::int64_t value) {
    return std::log1p(static_cast<double>(value) / unitOf(dial));
}

// A slider stops at 10 seconds; longer times are typed.
double scaleEnd(const DialInfo& dial) {
    const bool isTime = dial.kind == DialKind::range || dial.kind == DialKind::duration;
    return onScale(dial,
                   isTime ? std::min<std::int64_t>(dial.most.low, 10'000'000) : dial.most.low);
}

}  // namespace

double unitOf(const DialInfo& dial) {
    switch (dial.kind) {
        case DialKind::range:
        case DialKind::duration: return 1000;
        case DialKind::percent: return 10'000;
        case DialKind::decimal: return 1'000'000;
        default: return 1;
    }
}

double sliderPosition(const DialInfo& dial, std::int64_t value) {
    const double start = onScale(dial, dial.least.low);
    return std::clamp((onScale(dial, value) - start) / (scaleEnd(dial) - start), 0.0, 1.0);
}

std::int64_t sliderValue(const DialInfo& dial, double position) {
    const double start = onScale(dial, dial.least.low);
    const double scaled = start + std::clamp(position, 0.0, 1.0) * (scaleEnd(dial) - start);
    return roundSetting(dial, std::expm1(scaled) * unitOf(dial));
}

std::int64_t roundSetting(const DialInfo& dial, double value) {
    if (value <= 0) return std::max<std::int64_t>(0, dial.least.low);
    const double unit = std::pow(10, std::floor(std::log10(value)) - 1);
    const double step = std::max(unit, dial.kind == DialKind::number ? 1.0 : 100.0);
    const auto result = static_cast<std::int64_t>(std::llround(std::round(value / step) * step));
    return std::clamp(result, dial.least.low, dial.most.low);
}

}  // namespace lockstep::session

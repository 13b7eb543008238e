// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/speed_setting.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "base/message.h"
#include "base/text.h"

namespace lockstep::session {
namespace {

constexpr std::array<double, 13> usualSpeeds{0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1,
                                             0.2,   0.5,   1,     2,    5,    10};

}  // namespace

void SpeedSetting::setPace(Pace::Kind pace) {
    if (std::exchange(pace_, pace) != pace) changed.notify();
}

void SpeedSetting::setTopicSpeed(double speed) {
    if (std::exchange(topicSpeed_, speed) == speed) return;
    value_ = speed;
    changed.notify();
}

void SpeedSetting::set(double speed) {
    speed = std::clamp(speed, slowest, fastest);
    if (std::exchange(value_, speed) != speed) changed.notify();
}

void SpeedSetting::copy(const SpeedSetting& other) {
    setPace(other.pace_);
    setTopicSpeed(other.topicSpeed_);
    set(other.value_);
}

void SpeedSetting::faster() {
    const auto next = std::upper_bound(usualSpeeds.begin(), usualSpeeds.end(), value_ * 1.01);
    set(next == usualSpeeds.end() ? fastest : *next);
}

void SpeedSetting::slower() {
    const auto next = std::lower_bound(usualSpeeds.begin(), usualSpeeds.end(), value_ * 0.99);
    set(next == usualSpeeds.begin() ? slowest : *std::prev(next));
}

std::vector<double> SpeedSetting::choices() const {
    if (!isGuided()) return {usualSpeeds.begin(), usualSpeeds.end()};
    std::vector<double> speeds;
    for (const double factor : {0.25, 0.5, 1.0, 2.0, 4.0, 10.0}) {
        const double speed = factor * topicSpeed_;
        if (speed >= slowest && speed <= fastest) speeds.push_back(speed);
    }
    return speeds;
}

std::string SpeedSetting::label(double speed) const {
    return speedText(isGuided() ? speed / topicSpeed_ : speed);
}

std::string SpeedSetting::hint() const {
    if (isGuided()) return "Speed scales both the messages and the pauses.";
    return speedMeaning(value_) + ". Long idle periods play faster.";
}

std::string speedText(double speed) {
    if (speed >= 0.995) return text::decimal(speed, 1);
    const double part = 1 / speed;
    const double rounded = part >= 100 ? std::round(part / 10) * 10 : std::round(part);
    return "1/" + text::decimal(rounded, 0);
}

std::string speedMeaning(double speed) {
    const auto microseconds = static_cast<std::int64_t>(std::llround(speed * 1e6));
    // Two digits are enough to tell speeds apart.
    std::int64_t unit = 1;
    while (microseconds / unit >= 100)
        unit *= 10;
    const Duration rounded((microseconds + unit / 2) / unit * unit);
    return text::message("1 s of playback = {duration}", {{"duration", toText(rounded)}});
}

}  // namespace lockstep::session

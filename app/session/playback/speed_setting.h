// SPDX-License-Identifier: GPL-3.0-or-later
// The pace and speed that the user has chosen, and their labels.
#pragma once

#include <string>
#include <vector>

#include "session/playback/motion.h"
#include "session/run/notifier.h"

namespace lockstep::session {

class SpeedSetting {
public:
    static constexpr double slowest = 0.001;
    static constexpr double fastest = 10;
    static constexpr double usual = 0.02;

    Pace::Kind pace() const { return pace_; }
    bool isGuided() const { return pace_ == Pace::Kind::guided; }
    void setPace(Pace::Kind pace);
    void togglePace() { setPace(isGuided() ? Pace::Kind::steady : Pace::Kind::guided); }
    const char* paceLabel() const { return isGuided() ? "Guided" : "Steady"; }

    // The speed that suits the topic, which is 1× at the Guided pace. A new one resets value().
    void setTopicSpeed(double speed);
    double topicSpeed() const { return topicSpeed_; }
    // Simulated seconds per second at the Steady pace.
    double value() const { return value_; }
    void set(double speed);  // clamped to slowest..fastest
    void copy(const SpeedSetting& other);
    // To the next of the standard speeds: 1/1000, 1/500, 1/200, 1/100 … 10.
    void faster();
    void slower();

    // The speeds that a menu offers at the current pace, slowest first.
    std::vector<double> choices() const;
    std::string label(double speed) const;  // "1" for Guided, or "1/50" for Steady
    std::string label() const { return label(value_); }
    std::string hint() const;

    Notifier<SpeedSetting> changed;

private:
    Pace::Kind pace_ = Pace::Kind::guided;
    double value_ = usual;
    double topicSpeed_ = usual;
};

std::string speedText(double speed);     // "1/50", "1", "2.5"
std::string speedMeaning(double speed);  // "1 s of playback = 20 ms"

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// Turns real time into simulated time: at speed 1/50, one second plays 20 ms. When no message is in
// flight and the next step is far off, playback glides there faster. The front end supplies the
// timer, and calls advance() on every frame while isPlaying().
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "lesson/page_player.h"
#include "session/run.h"

namespace lockstep::session {

// While no message is in flight, nobody waits more than this many seconds for a timer.
inline constexpr double longestWait = 1.6;
bool anythingInFlight(const AnyWorld& world);

class Playback {
public:
    static constexpr double slowest = 0.001;
    static constexpr double fastest = 10;
    static constexpr double usual = 0.02;

    explicit Playback(Run& run);
    Playback(const Playback&) = delete;
    Playback& operator=(const Playback&) = delete;

    bool isPlaying() const { return playing_; }
    void play();
    void pause();
    // A pause that the user did not ask for: a menu is open, or the simulation is idle.
    void suspend();
    // Ends such a pause, if there is anything to play.
    void resume();
    // Continues playing, or waiting to resume, after `work` has replaced the timeline.
    void continueAfter(const std::function<void()>& work);
    void toggle() { playing_ ? pause() : play(); }
    // Plays the recorded steps up to this one in about `seconds`, then stops. Nothing holds it
    // back.
    void playTo(Step step, double seconds);
    // Plays the rest of a lesson's recording, at a pace that suits its length.
    void playRecording(const lesson::Recording& recording);
    // Moves on by this much real time.
    void advance(double seconds);

    double speed() const { return speed_; }
    void setSpeed(double speed);  // clamped to slowest..fastest
    // To the next of the standard speeds: 1/1000, 1/500, 1/200, 1/100 … 10.
    void faster();
    void slower();

    Notifier<Playback> changed;  // started, stopped or changed speed

private:
    double paceTowards(std::optional<Time> next);
    void resetPace();

    Run& run_;
    bool playing_ = false;
    bool suspended_ = false;
    double speed_ = usual;
    double rest_ = 0;  // a fraction of a microsecond, so that even the slowest speed moves
    bool gliding_ = false;
    std::optional<Step> target_;
    double targetSpeed_ = 0;
};

std::string speedText(double speed);     // "1/50", "1", "2.5"
std::string speedMeaning(double speed);  // "1 s here = 20 ms"

// Converts between a speed and a slider position from 0 to 1, on a log scale.
double speedToPlace(double speed);
double placeToSpeed(double place);

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// A simulation on the stage, with sandbox content that does not change when the built-in files do.
#pragma once

#include <gtest/gtest.h>

#include "session/playback/cue_table.h"
#include "session/stage/stage_bar.h"
#include "support/lab.h"

namespace lockstep::testing {

inline lesson::Sandbox sandboxOf(std::string_view yaml) {
    lesson::Faults faults;
    lesson::Sandbox content = lesson::readSandbox(yaml, faults);
    EXPECT_TRUE(faults.none()) << yaml;
    return content;
}

inline constexpr const char* raftScenarios = R"yaml(
scenarios:
  - name: A crash
    description: The leader is replaced.
    panels: [cluster]
    script: |
      topic raft
      servers 5
      seed 38
      latency 10..14 ms
      timeout S1
      settle
      note "S1 is the **leader**." at S1 hide term why "It asked first."
      run until messages != none
      run 6 ms
      note "Heartbeats keep S2 quiet." at S2 while "leaders = S1" offer "Crash the leader"
      run 50 ms
      crash S1
      run 20 ms
      timeout S4
      run 6 ms
      note "S4 asks for votes." at S4 show term
      run until leaders != none
      note "S4 wins." at S4 why "It has a majority." try "crash it" "crash S4"
  - name: Two ways
    description: The same start, with and without a crash.
    panels: [cluster]
    script: |
      topic raft
      servers 3
      note "Nobody leads yet."
      timeout S1
      settle
      note "S1 leads." at S1
      go 0
      branch crashed
      crash S1
      note "This time, S1 is down." at S1 over
      timeout S2
      settle
      note "S2 leads instead." at S2 beside main
answers:
  - after: server.crashed
    if: leaders = none
    wait-ms: 2000
    until: leaders != none
    say: "<leaders> has taken over."
    otherwise: Nobody has taken over.
  - after: server.crashed
    say: Nothing changes.
)yaml";

class Staged : public ::testing::Test {
protected:
    using Cue = session::Cue;
    using Mode = session::Playback::Mode;
    static constexpr double frameSeconds = 0.02;

    Staged() {
        presenter.useFigures(diagrams);
        run.message.subscribe([this](const std::string& text) { messages.push_back(text); });
    }

    void openScenario(std::size_t index = 0) {
        simulation.sandbox.define("raft", sandboxOf(raftScenarios));
        ASSERT_EQ(simulation.sandbox.openTopic(*catalog().find("raft")), "");
        ASSERT_EQ(simulation.sandbox.openScenario(index), "");
    }
    // Opens a run at its start, as a file opens.
    void openScript(const std::string& script) {
        const auto lab = std::make_shared<Lab>(script);
        lab->timeline().seek(0);
        run.adopt({lab, &lab->timeline()}, {});
    }

    void pass(double seconds, const std::function<void()>& look = {}) {
        for (int frame = 0; frame * frameSeconds < seconds; ++frame) {
            playback.tick(frameSeconds);
            if (look) look();
        }
    }
    // Returns the seconds until there is a sentence.
    double waitForCue() {
        double seconds = 0;
        for (; !playback.cue() && seconds < 60; seconds += frameSeconds)
            playback.tick(frameSeconds);
        return seconds;
    }
    // Presses Next, and returns the sentence on which the run rests.
    std::string next() {
        session::goOn(simulation);
        waitForCue();
        return sentence();
    }
    std::string back() {
        playback.back();
        return sentence();
    }
    std::string sentence() const { return playback.cue() ? playback.cue()->sentence : ""; }
    auto position() const {
        return std::tuple(timeline().branch(), timeline().step(), run.shownTime());
    }
    const Timeline& timeline() const { return run.timeline(); }
    std::string fact(const char* name) const { return run.facts()->find(name)->value; }
    session::StageBar bar() const { return session::stageBar(simulation); }

    const figures::FigureCatalog diagrams = figures::allFigures();
    session::Simulation simulation{catalog()};
    session::Run& run = simulation.run;
    session::Playback& playback = simulation.playback;
    session::Presenter& presenter = simulation.presenter;
    std::vector<std::string> messages;
};

}  // namespace lockstep::testing

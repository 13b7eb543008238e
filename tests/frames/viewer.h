// SPDX-License-Identifier: GPL-3.0-or-later
// Watches runs as a front end does: it drives the real playback, and rebuilds the picture only
// when it is told to.
#pragma once

#include <functional>
#include <memory>

#include "frames/frame.h"
#include "lesson/stops.h"
#include "session/playback/timeline_model.h"
#include "session/run/simulation.h"

namespace lockstep::frames {

const Catalog& topics();
std::vector<std::string> topicIds();
const figures::TopicFigures& diagramsOf(const Timeline& run);

// The sandbox's diagram in a window of 1366 by 768.
inline constexpr drawing::Size laptopSize{900, 440};
inline constexpr drawing::Size phoneSize{360, 430};
// No scenario plays for longer.
inline constexpr double longestStorySeconds = 90;

using FrameSink = std::function<void(const Frame&)>;

// The diagram as SVG, with both lines of narration below it.
std::string pictureOf(const Frame& frame);

class Viewer {
public:
    // The run starts at its current position. A lesson's view may be given.
    Viewer(std::shared_ptr<Timeline> run, FrameSink sink,
           std::optional<lesson::View> lessonView = std::nullopt);

    // Opens a scenario as the sandbox does.
    Viewer(const std::string& topic, const lesson::Sandbox& content, std::size_t scenario,
           FrameSink sink);

    void setSize(drawing::Size size) { size_ = size; }
    void setPanels(std::vector<std::string> panels) { panels_ = std::move(panels); }
    session::Simulation& simulation() { return simulation_; }
    const session::TimelineView& timeline();

    // Plays at the Guided pace for at most this long.
    void play(double seconds);
    // Plays as a lesson or a slide does.
    void playTo(Step step);
    // Presses Step, and watches until the picture is at rest.
    void step();
    // Passes on the current frame.
    void look();

private:
    void watchWhile(double seconds, const std::function<bool()>& continues);
    void connect();
    void rebuild();
    void noteMilestone();
    bool marksMilestone();

    session::Simulation simulation_{topics()};
    session::TimelineModel timeline_{simulation_};
    FrameSink sink_;
    std::optional<lesson::View> lessonView_;
    drawing::Size size_ = laptopSize;
    std::vector<std::string> panels_;
    Frame frame_;
    bool isStale_ = true;
    const EventKind* labeledKind_ = nullptr;
    Step laidOutStep_ = 0;
    Step labeledStep_ = 0;
};

}  // namespace lockstep::frames

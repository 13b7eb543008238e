// SPDX-License-Identifier: GPL-3.0-or-later
// Finds a run's situations by replaying it on a copy of its world. Only what is shown on a screen
// has a story, so headless runs do not pay for it.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <vector>

#include "kernel/timeline.h"
#include "session/playback/situation.h"

namespace lockstep::session {

using SituationPointer = std::shared_ptr<const Situation>;

// How a scenario goes if the user only watches it.
struct ScenarioOutline {
    struct Point {
        Step step = 0;
        Time time{};
        std::string label = {};
        drawing::Ink ink = {};
    };

    Point opening;
    Point ending;
    std::vector<Point> moments = {};
    std::string result = {};
    std::string suggestion = {};
    std::string name = {};
    std::string description = {};
};

// Past the end of the branch, it follows what the clock would do.
class Story {
public:
    // Both must outlive the story. By default, the content is the topic's built-in file.
    Story(const Timeline& timeline, const lesson::Sandbox& content)
        : timeline_(timeline), content_(content) {}
    explicit Story(const Timeline& timeline)
        : Story(timeline, lesson::builtInSandbox(timeline.topic().info().id)) {}

    // The situation that begins at this step, or else the latest that still lasts. May be null.
    SituationPointer at(Step step);
    SituationPointer beginningAt(Step step);
    // The same, but only among the steps that have been read, so it is always quick.
    SituationPointer knownToBeginAt(Step step) const;
    // The steps in this range that begin a new situation or are key moments, in order. Of a very
    // long range, only the end is searched.
    std::vector<Step> milestonesIn(Step first, Step last);
    bool isRoutine(const EventKind& kind) const;
    // The timeline's milestones, without the routine ones.
    std::vector<Mark> marks() const;

    const std::optional<ScenarioOutline>& outline() const { return outline_; }
    void setOutline(std::optional<ScenarioOutline> outline) { outline_ = std::move(outline); }
    const ScenarioOutline::Point* keyMomentAt(Step step) const;
    bool opensAt(Step step) const {
        return outline_ && !outline_->result.empty() && outline_->opening.step == step;
    }

private:
    using Spec = lesson::Sandbox::Situation;
    struct Growth {
        double peak = 0;
        Time began{};
        Time peaked{};

        bool reachesPeak(double value, Time now);
        bool continues(double value, Time now) const;
    };
    // What is remembered about one situation of one subject.
    struct Memory {
        int occurrences = 0;
        bool isAwaited = false;  // one that it follows has begun
        Growth growth;
    };
    struct State {
        Step step = 0;
        std::shared_ptr<AnyWorld> world;
        std::map<std::pair<const Spec*, std::string>, Memory> memories;
        std::map<const Spec*, int> tellings;    // since the last action
        std::vector<SituationPointer> lasting;  // the latest is last
    };
    struct ReadStep {
        TimedAction action;
        SituationPointer situation;
    };

    void readUpTo(Step step);
    void restartAt(Step step);
    void forgetChangedSteps();
    bool readNext();
    bool stillLasts(const Situation& situation);
    void resetCounts(const Spec& spec, const Event& event);
    bool meetsConditions(Situation& situation) const;
    SituationPointer tryToBegin(const Spec& spec, const Event& event);

    const Timeline& timeline_;
    const lesson::Sandbox& content_;
    std::optional<ScenarioOutline> outline_;
    State state_;
    std::deque<State> checkpoints_;
    Step origin_ = 0;
    std::vector<ReadStep> steps_;  // those after the origin
    Step verified_ = 0;            // the timeline has recorded the same steps up to here
    int branch_ = 0;
    std::size_t revision_ = 0;
};

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// Follows a run step by step, and finds the situations that its topic's sandbox file describes.
#pragma once

#include <map>
#include <vector>

#include "session/playback/situation.h"

namespace lockstep::session {

class SituationFinder {
public:
    // Both must outlive the finder.
    SituationFinder(const TopicInfo& topic, const lesson::Sandbox& content)
        : topic_(topic), content_(content) {}

    // Takes the world after a step. Returns the situation that begins there, or else the latest
    // that still lasts, or null.
    SituationPointer read(Step step, const AnyWorld& world, const Events& events, bool isByClock);
    void allowAnotherTelling();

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
    // An event resets or begins a situation.
    struct Trigger {
        const Spec* spec;
        bool resets;
        Step nextTry = 0;
        int tries = 0;
    };

    std::vector<Trigger>& triggersOf(const EventKind& kind);
    Step pauseBetweenChecks() const;
    bool stillLasts(const Situation& situation, const AnyWorld& world);
    void resetCounts(const Spec& spec, const Event& event, const AnyWorld& world);
    SituationPointer tryToBegin(const Spec& spec, const Event& event, const AnyWorld& world);

    const TopicInfo& topic_;
    const lesson::Sandbox& content_;
    Step step_ = 0;
    Step stepsByClock_ = 0;  // since the last action
    Step nextCheck_ = 0;     // of the lasting situations
    std::map<const EventKind*, std::vector<Trigger>> triggers_;
    std::map<std::pair<const Spec*, std::string>, Memory> memories_;
    std::map<const Spec*, int> tellings_;
    std::vector<SituationPointer> lasting_;  // the latest is last
};

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the situations that a topic's sandbox file describes in a run, and puts them into words.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "session/playback/cue.h"
#include "session/playback/event_entries.h"

namespace lockstep::session {

// How often one kind of event or situation gets a cue before it is no longer news.
inline constexpr int maxTellings = 2;

// One occurrence of a situation or an answer.
struct Situation {
    const lesson::Sandbox::Situation* spec;
    const TopicInfo* topic;
    Event event;  // that began it
    Step step = 0;
    std::string subject = {};
    bool isRepeated = false;    // it has been told often enough
    EventFields measured = {};  // more fields for an answer's templates

    bool lasts() const { return !spec->lasts.name.empty() || !spec->growingFact.name.empty(); }
    // Conditions can read the world's facts and settings, and the event's fields as event.NAME. An
    // empty one is met.
    bool meets(const lesson::Reference& condition, const AnyWorld& world) const;
    bool holds(const AnyWorld& world) const {
        return meets(lasts() ? spec->lasts : spec->begins, world);
    }
    void visitFacts(const AnyWorld& world, const Glob& glob, const FactSink& sink) const;
    // The value of a fact such as "queue.{server}". Nothing if it is missing or none.
    std::optional<std::string> valueOf(std::string_view pattern, const AnyWorld& world) const;

    // The first template that can be filled. Templates can show the world's facts:
    // "<queue.{server}>", or "<share.a%>" in percent.
    std::string fill(const std::vector<lesson::Reference>& templates, const AnyWorld& world) const;
    std::string headline(const AnyWorld& world) const {
        return withoutEmphasis(fill(spec->headlines, world));
    }
    bool showsFacts() const;
    drawing::Ink ink() const;
};

// A rounded number, or a list of labels.
std::string factInSentence(const std::string& value, bool isPercent, const Setup& setup);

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
    void resetCounts(const Spec& spec, const Event& event, const AnyWorld& world);
    SituationPointer tryToBegin(const Spec& spec, const Event& event, Step step,
                                const AnyWorld& world);

    const TopicInfo& topic_;
    const lesson::Sandbox& content_;
    Step stepsByClock_ = 0;  // since the last action
    Step nextCheck_ = 0;     // of the lasting situations
    std::map<const EventKind*, std::vector<Trigger>> triggers_;
    std::map<std::pair<const Spec*, std::string>, Memory> memories_;
    std::map<const Spec*, int> tellings_;
    std::vector<SituationPointer> lasting_;  // the latest is last
};

}  // namespace lockstep::session

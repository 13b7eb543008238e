// SPDX-License-Identifier: GPL-3.0-or-later
// Looks up what a topic's sandbox file says about an event, and compiles the file's conditions.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "kernel/topic.h"
#include "lesson/sandbox.h"
#include "script/expression.h"

namespace lockstep::session {

using Condition = std::shared_ptr<const script::Expression>;

// The facts that every condition can read: the time, and the world's own.
struct FactsOfWorld {
    const AnyWorld& world;

    void operator()(const Glob& glob, const FactSink& sink) const {
        if (glob.matches("time")) sink("time", Value(world.now()));
        world.visitFacts(glob, sink);
    }
};

// Fills the event's fields into a condition such as "{server}.term = {term}". Null if the event
// lacks one of them. Each distinct result is compiled once.
Condition fillCondition(std::string_view pattern, const Event& event, const Setup& setup,
                        script::Asking asking = script::Asking::whetherItHolds);

// The wording that has the event's label or title. A topic that shares another's events also
// shares these. Null if there is none.
const lesson::Sandbox::Wording* findTitles(const Event& event, const lesson::Sandbox& content);
// The wording that has its sentence, reason, subject or condition. It may be blank.
const lesson::Sandbox::Wording& wordingOf(const Event& event, const lesson::Sandbox& content);
lesson::Sandbox::EventEntry::Telling tellingOf(const EventKind& kind,
                                               const lesson::Sandbox& content);
// Too common to get a cue of its own.
inline bool isRoutine(const EventKind& kind, const lesson::Sandbox& content) {
    return tellingOf(kind, content) == lesson::Sandbox::EventEntry::Telling::never;
}
bool isTrueIn(const AnyWorld& world, const Event& event, const lesson::Sandbox& content);
bool listsName(const std::vector<lesson::Reference>& list, std::string_view name);

// A milestone, a refusal, or an event that a quorum or a flaw decided.
bool isDecisionEvent(const Event& event);
// A crash, a partition, a change of a setting, or anything else that all topics have.
bool isSharedEvent(const EventKind& kind);

// The topic's own rules for "Why?", and then those of the topics whose events it shares.
std::vector<CauseRule> causeRulesOf(const TopicInfo& topic);

}  // namespace lockstep::session

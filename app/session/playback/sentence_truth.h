// SPDX-License-Identifier: GPL-3.0-or-later
// When an event's sentence is true. Its kind declares its subject, and the topic's sandbox file can
// add a condition. A sentence without a lasting condition is true until the next event about its
// subject.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "kernel/cause_rule.h"
#include "kernel/topic.h"
#include "script/expression.h"

namespace lockstep::session {

// Fills the event's fields into a condition such as "{server}.term = {term}". Nothing if the event
// lacks one of them.
std::optional<script::Expression> fillCondition(
    std::string_view pattern, const Event& event, const Setup& setup,
    script::Asking asking = script::Asking::whetherItHolds);
bool holdsIn(const script::Expression& condition, const AnyWorld& world);

// Whether one of these later events replaces what `event` said about its subject. A server's
// routine events, such as heartbeats, replace nothing.
bool isSuperseded(const Event& event, const Events& later);

struct SentenceTruth {
    std::optional<script::Expression> condition;
    bool lasts = false;  // it is true for exactly as long as the condition holds
    bool sends = false;  // it is true only once the step's messages have left

    SentenceTruth() = default;
    SentenceTruth(const Event& event, const Setup& setup);

    bool holds(const AnyWorld& world) const { return !condition || holdsIn(*condition, world); }
};

// A milestone, a refusal, or an event that a quorum or a flaw decided.
bool isDecisionEvent(const Event& event);

// The events that a step's holds tell, in order: an earlier decision that is still true after the
// step, and its main event. An event that only sends messages gives way to the one that decided
// to. There are at most two.
std::vector<const Event*> decisionsOf(const Events& events, const AnyWorld& after);

// The topic's own rules for "Why?", and then those of the topics whose events it shares.
std::vector<CauseRule> causeRulesOf(const TopicInfo& topic);

enum class SentenceTime : std::uint8_t { inItsStep, afterward };
// The sandbox file's wording of the event's first sentence, if it has one; otherwise empty.
std::string rewordedSentence(const Event& event, const Events& step, const Setup& setup,
                             SentenceTime time = SentenceTime::inItsStep);

}  // namespace lockstep::session

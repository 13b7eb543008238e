// SPDX-License-Identifier: GPL-3.0-or-later
// Short text for a milestone or a user's action, from the templates in the topic's sandbox file.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "lesson/sandbox.h"
#include "session/playback/narration.h"

namespace lockstep::session {

struct MilestoneText {
    std::string label;     // for the timeline: "S3 elected"
    std::string headline;  // for a figure: "S3 wins 3 of 5 votes and leads term 1."
};

// A longer text gives way to the event's next template, if it has one. No word is ever cut.
inline constexpr std::size_t maxMilestoneLabel = 22;
inline constexpr std::size_t maxMilestoneHeadline = 52;
inline constexpr const char* violationLabel = "Invariant violated";

// The step's milestone, or else its main event. Null if it has no events.
const Event* milestoneEvent(const Events& events);

// An event without a template has no label, and its first sentence is the headline.
MilestoneText milestoneText(const Event& event, const Setup& setup, const lesson::Sandbox& content);

// The same for a narrated step, which may be a violation. A silent step keeps the narration's first
// line as its headline.
MilestoneText milestoneText(const Narration& narration, const Timeline& timeline);

// An event's fields by name, with the labels that the user has given to nodes and values.
using EventFields = std::vector<std::pair<std::string, std::string>>;
EventFields labeledFields(const Event& event, const Setup& setup);
// If the step has several events of this kind, `all` lists their subjects and `several` counts
// them.
EventFields labeledFields(const Event& event, const Events& step, const Setup& setup);

// Fills the first template that it can. It may also name the fields of related events about the
// same subject.
std::string fillWording(const std::vector<lesson::Reference>& templates, const Event& event,
                        const Events& related, const Setup& setup);

// The sentence that tells all the events of the step's main kind, such as an outage of three hosts.
// Empty if there is only one, or if the sandbox file has no such sentence.
std::string sentenceForSeveral(const Moment& moment);

// Events of one kind can have different fields. Of the templates whose fields are all there, this
// fills the first that fits, or else the last. The result is empty if there is none.
std::string fillFirstTemplate(const std::vector<lesson::Reference>& templates,
                              const EventFields& fields, std::size_t maxLength);

// An event's sentences without what only scripts need: the ids of messages, the keywords of
// settings, and the syntax of partitions. With the world before the step, it names a message's
// type.
Telling describeForLearner(const Event& event, const Setup& setup, Citations citations,
                           const AnyWorld* before = nullptr);

}  // namespace lockstep::session

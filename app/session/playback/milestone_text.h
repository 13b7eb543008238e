// SPDX-License-Identifier: GPL-3.0-or-later
// Puts an event into words, with the templates in the topic's sandbox file.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kernel/topic.h"
#include "lesson/sandbox.h"

namespace lockstep::session {

// A longer text gives way to the event's next template, if it has one. No word is ever cut.
inline constexpr std::size_t maxMilestoneLabel = 22;
inline constexpr std::size_t maxMilestoneHeadline = 52;

// The step's milestone, or else its main event. Null if it has no events.
const Event* milestoneEvent(const Events& events);

// An event's fields by name, with the labels that the user has given to nodes and values.
using EventFields = std::vector<std::pair<std::string, std::string>>;
EventFields labeledFields(const Event& event, const Setup& setup);
// If the step has several events of this kind, `all` lists their subjects and `several` counts
// them.
EventFields labeledFields(const Event& event, const Events& step, const Setup& setup);

// For the timeline: "S3 elected". Empty if the event has no template.
std::string milestoneLabel(const Event& event, const Setup& setup, const lesson::Sandbox& content);
// "S3 wins 3 of 5 votes and leads term 1." Without a template, it is the event's first sentence.
std::string milestoneHeadline(const Event& event, EventFields fields, const Setup& setup,
                              const lesson::Sandbox& content);

// The text for "<FACT>" in a template. Nothing if the fact is missing.
using FactText = std::function<std::optional<std::string>(std::string_view)>;
// Events of one kind can have different fields. Of the templates whose fields are all there, this
// fills the first that fits, or else the last. The result is empty if there is none.
std::string fillFirstTemplate(const std::vector<lesson::Reference>& templates,
                              const EventFields& fields, std::size_t maxLength = std::string::npos,
                              const FactText& factText = {});

// An event's sentences without what only scripts need: the ids of messages, the keywords of
// settings, and the syntax of partitions. With the world before the step, it names a message's
// type.
Telling describeForLearner(const Event& event, const Setup& setup, Citations citations,
                           const AnyWorld* before = nullptr);

}  // namespace lockstep::session

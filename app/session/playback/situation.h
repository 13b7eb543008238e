// SPDX-License-Identifier: GPL-3.0-or-later
// One occurrence of a situation or an answer that a sandbox file describes: when it is true, and
// its words.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "drawing/ink.h"
#include "session/playback/cue.h"
#include "session/playback/event_entries.h"
#include "session/playback/milestone_text.h"

namespace lockstep::session {

// How often one kind of event or situation gets a cue before it is no longer news.
inline constexpr int maxTellings = 2;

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

using SituationPointer = std::shared_ptr<const Situation>;

// A rounded number, or a list of labels.
std::string factInSentence(const std::string& value, bool isPercent, const Setup& setup);

}  // namespace lockstep::session

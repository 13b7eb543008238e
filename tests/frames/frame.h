// SPDX-License-Identifier: GPL-3.0-or-later
// One frame of the screen, as a front end shows it, and the checks on it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "figures/view.h"
#include "session/playback/narration.h"
#include "session/sandbox/current_rule.h"

namespace lockstep::frames {

struct Frame {
    const Timeline* run = nullptr;  // at the frame's step
    const figures::TopicFigures* topic = nullptr;
    double seconds = 0;  // since playback began
    Time time{};         // on the simulated clock
    figures::View view = {};
    drawing::Figure figure = {};  // the last one that the front end was told to build
    session::Narration narration = {};
    session::RuleView rule = {};
    bool offersWhy = false;
    bool isHeld = false;    // playback has stopped the clock for a decision
    bool isAtRest = false;  // nothing is playing or moving
    bool isAsking = false;
    bool beginsMilestone = false;  // the headline is a milestone, told for the first time
    // Only in such a frame. It is missing if the story leaves this milestone off the timeline.
    std::optional<std::string> timelineLabel = {};
    std::optional<std::string> storyLabel = {};  // of the key moment or situation at that step
    bool marksMilestone = false;  // the timeline shows this step's milestone as reached
    std::optional<std::string> slideText = {};  // in a video, what is written beside the diagram
    std::optional<drawing::Figure> page = {};   // of a saved figure: all of its frames, as exported
    mutable bool hasCollision = false;  // set by the check, so that the next frame follows sooner
};

enum class Check : std::uint8_t {
    sentence,
    subject,
    rule,
    cause,
    number,
    identity,
    beat,
    clock,
    answer,
    geometry
};
const char* nameOf(Check check);

struct Finding {
    Check check = Check::sentence;
    std::string text;
};
using Findings = std::vector<Finding>;

// The narration, the rule and "Why?".
void checkWords(const Frame& frame, Findings& findings);
void checkRuleAgainstCode(const Frame& frame, Findings& findings);
void checkRuleText(const Frame& frame, Findings& findings);
// Totals, the places and names of objects, beats, the clock and answers.
void checkPicture(const Frame& frame, Findings& findings);
// The part of it that compares labels such as "3 open" and "idle" with the tokens beside them.
void checkContents(const Frame& frame, Findings& findings);

inline Findings checkFrame(const Frame& frame) {
    Findings findings;
    checkWords(frame, findings);
    checkRuleAgainstCode(frame, findings);
    checkRuleText(frame, findings);
    checkPicture(frame, findings);
    return findings;
}

}  // namespace lockstep::frames

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kernel/cause_rule.h"
#include "lesson/lesson.h"

namespace lockstep::lesson {

// How the sandbox presents a topic, from lessons/TOPIC/sandbox.yaml. The file
// lessons/sandbox.yaml has the settings and milestones that topics share.
struct Sandbox {
    struct Example {
        std::string name;
        std::string description;
        Code script;
        Reference chart = {};  // shown first; by default, the topic's first
        std::string id = {};   // for links and bookmarks; unique in the topic
    };
    // While `when` holds, a control stays visible but says why it does nothing.
    struct NoEffect {
        Code when;
        std::string reason;
    };
    // How a button handles the common case.
    struct Defaults {
        bool isQuick = false;  // it skips its form, which moves under More
        bool rotates = false;  // it takes the servers in turn without asking
        // Words that it uses in turn. "{n}" is the number of this use.
        std::string arguments = {};
        Reference preferred = {};  // the fact that lists the likely targets
        std::string role = {};     // what those targets are: "leader"
    };
    struct Button {
        Reference verb;
        std::string label;
        Code when = {};         // if given, it is shown only while this holds
        bool isInMenu = false;  // under More instead of on the toolbar
        std::string targetPrefix = {};
        std::vector<NoEffect> noEffect = {};
        Defaults defaults = {};
    };
    struct Flaw {
        Reference flaw;
        Code when;  // it is listed only while this holds or the flaw is on
    };
    struct Option {
        Reference value;
        std::string label;
        std::string description;
    };
    struct Control {
        Reference setting;
        std::string label;
        std::string tooltip;
        bool isMain = false;  // the first few are always in view
        Code when;  // if given, it has an effect only while this holds
        std::vector<Option> options;
        std::vector<NoEffect> noEffect = {};
    };
    // A line of pseudocode. It is highlighted by any of its events.
    struct Line {
        std::string text;
        std::vector<Reference> events;
        // Alternative templates, such as "{ballot} < {promised}".
        std::vector<Reference> values;
        Place place;
        Code when;  // if given, it is highlighted only while this holds
        std::vector<Reference> flaws = {};  // each of these strikes it out
        // If given, an event runs this line only if this held before its step.
        // It can name the event's fields: "{server}.term < {term}".
        Reference condition = {};
        // If given, an event runs this line only with, or without, this field.
        std::string withField = {};
        std::string withoutField = {};
    };
    struct Rule {
        std::string title;
        Reference code;  // optional: "raft/election#grant-vote"
        std::vector<Line> lines;
        Code when = {};  // if given, it is shown only while this holds
        std::string reason = {};
    };
    // Short text for an event. The first entry that matches is used.
    struct Milestone {
        Reference event;
        std::string field;      // if given, the event must have this field
        bool isFlawed = false;  // if true, a flaw must have caused the event
        // Alternative templates, filled from the event's fields.
        std::vector<Reference> labels;
        std::vector<Reference> headlines;
        // An earlier event. {overlap} lists the nodes in both quorums.
        Reference overlaps;
    };

    // When an event's sentence is true. The first entry that matches is used.
    struct Truth {
        std::vector<Reference> events;
        std::string field;    // if given, the event must have this field
        Reference condition;  // as for a line; it must hold after the step
        bool lasts = false;   // it stays the headline while that holds
        bool sends = false;   // it is true once the step's messages have left
        // Templates for its first sentence. They can also name the fields of
        // the step's other events about the same subject.
        std::vector<Reference> wordings = {};
        // The same, for when the picture has moved on from the step's reasons.
        std::vector<Reference> laterWordings = {};
    };

    std::vector<Example> scenarios;  // the topic opens on the first
    std::vector<Button> actions;
    std::vector<Control> settings;
    std::vector<Rule> rules;
    std::vector<Flaw> flaws = {};
    // Whether nodes receive a message first and deliver it later.
    bool holdsBackMessages = false;
    // The fact that lists the servers, where they can leave during a run.
    std::string membersFact = {};
    std::vector<Milestone> milestones = {};
    // If given, the timeline simulates ahead only while this holds.
    Code lookAhead = {};
    std::vector<Truth> sentences = {};
    std::vector<CauseRule> causes = {};
    std::vector<Reference> causeEvents = {};  // all that those rules name

    // Null if the file does not describe this setting.
    const Control* find(std::string_view setting) const;
};

// Adds the shared settings that the text does not describe itself.
Sandbox readSandbox(std::string_view text, Faults& faults);

// A topic without a file has only the shared settings. Each file is parsed
// once.
const Sandbox& builtInSandbox(const std::string& topic);

}  // namespace lockstep::lesson

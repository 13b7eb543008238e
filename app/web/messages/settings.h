// SPDX-License-Identifier: GPL-3.0-or-later
// A run's settings and Set up, in the sandbox and in lessons.
#pragma once

#include "session/set_up/reach_search.h"
#include "web/messages/text.h"

namespace lockstep::web::msg {

struct SettingChoice {
    std::string value;
    std::string label;
    std::string description;
};

struct Setting {
    std::size_t dial;
    std::string label;
    std::string help;
    std::string value;
    std::string amount;  // the number or duration that goes with the choice, if any
    std::string note;    // why it has no effect, or else the values of single servers and links
    std::vector<SettingChoice> choices;
    std::vector<std::int64_t> stops;    // the values that the slider offers
    std::vector<std::int64_t> handles;  // the one or two values that it is at
};

using Verdict = session::ReachAnswer::Verdict;
using ReachQuestion = session::ReachQuestion;
using ReachAnswer = session::ReachAnswer;

struct SetUp {
    std::string hint;
    std::vector<std::string> examples;
    bool canUndo;
    bool canRedo;
    bool canAsk;
    std::optional<ReachQuestion> question =
        {};  // present while the page should search for its answer
    std::optional<ReachAnswer> answer = {};
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct TypeSetting : Command {
    std::size_t dial;
    std::string text;
};
struct SlideSetting : Command {
    std::size_t dial;
    int handle;
    std::int64_t stop;
};
struct ReleaseSlider : Command {};
struct SettingError : Query<std::string> {};
struct OpenSetUp : Command {};
struct CancelSetUp : Command {};
struct SwitchToRun : Command {};
struct RunFromHere : Command {};
struct StartFrom : Command, msg::Index {};
struct Redo : Command {};
struct Ask : Command {};
struct AnswerReach : Query<msg::ReachAnswer>, msg::ReachQuestion {};
struct FinishSearch : Command, msg::ReachAnswer {};
struct CancelSearch : Command {};
struct ShowFoundRun : Command {};
// The run, or the draft while Set up is open.
struct Script : Query<std::string> {
    bool ignoresDraft = false;
};

}  // namespace lockstep::web::request

// SPDX-License-Identifier: GPL-3.0-or-later
// A presentation. Areas are in the slide's coordinates.
#pragma once

#include "session/library/forfeit.h"
#include "session/presentation/presentation_actions.h"
#include "session/presentation/presentation_controller.h"
#include "session/presentation/presentation_keys.h"
#include "slides/slide_entry.h"
#include "web/messages/export.h"
#include "web/messages/page.h"
#include "web/messages/sandbox.h"

namespace lockstep::web::msg {

using PresentationAction = session::PresentationAction;
using PresentationMode = session::PresentationMode;
using RevealingAction = session::RevealingAction;
using Timer = session::TimerView;

struct RoleKey {
    std::string role;
};

struct RunScript {
    std::string script;
    std::string scenario = {};  // that the run began with
    std::optional<std::size_t> note = {};
};

struct TopicId {
    std::string topic;
};

using PresentationSource = std::variant<LessonId, RoleKey, RunScript, TopicId>;

enum class PredictionResult { right, wrong };

struct PredictionChoice {
    std::string text;
    std::optional<PredictionResult> result = {};
};

struct Prediction {
    Area area;
    std::string heading;
    std::string score;
    std::vector<PredictionChoice> choices;
    std::string hint;
    std::string verdict;
    std::string explanation;
    std::string button;
};

struct SlidePicture {
    std::vector<std::string> marks;
    std::int64_t time;
};

// The next typed digit goes to counts[round][choice].
struct Votes {
    std::vector<std::vector<Nullable<int>>> counts;
    std::size_t round;
    std::size_t choice;
};

struct PollChoice {
    std::size_t index;
    Area area;
    bool isSelected;
};

struct PresentView {
    static constexpr std::string_view kind = "present";
    std::string title;
    std::array<double, 2> size;
    std::string ground;
    std::string text;
    std::size_t number;
    std::size_t count;  // 0 for a run that is presented step by step
    std::string position;
    std::string state;
    std::string prompt;  // shows a slide number while it is typed
    std::vector<PollChoice> choices;
    int pageVersion;
    int slideVersion;
    bool isBlack;
    bool isLive;  // the simulation has the keys
    bool isPlaying;
    bool isAnimating;  // also while tokens finish their way
    PresentationMode mode;
    std::string whatIfHint;
    std::string slideName = {};  // for a link; empty if that needs none
    std::vector<PresentationAction> actions = {};
    std::optional<Area> diagram = {};
    std::optional<Prediction> prediction = {};
    std::optional<Votes> votes = {};
    std::optional<SandboxUpdate> sandbox = {};  // while the side panel or Set up is open
};

struct PresenterDetails {
    std::vector<TextNode> notes;
    std::string placeholder;
    std::vector<TextNode> text;
    std::string answer;
    Nullable<SlidePicture> next;
    std::string nextText;
};

using SlideEntry = slides::SlideEntry;
using SlideList = std::vector<SlideEntry>;

// The browser's history stores this and its votes, so their fields must keep their names.
struct PresentationBookmark {
    std::optional<std::uint32_t> seed = {};
    std::vector<std::vector<int>> poll = {};
    int seconds = 0;
    std::optional<int> minutes = {};
    std::map<std::string, Votes> votes = {};
    std::optional<std::string> script = {};
    std::optional<std::string> scenario = {};
    std::optional<std::size_t> note = {};
    std::optional<std::size_t> slide = {};
    std::size_t revealed = 0;  // the incremental items of that slide
    bool isBlack = false;
};

struct KeyCommand {
    std::string id;
    int digit;
    bool repeats;
    bool worksInSetUp;
    bool isClicker;  // it goes forward or back
};

struct KeyHelp {
    std::string label;
    std::vector<std::string> keys;
    std::optional<std::string> menuCommand = {};  // set if the menu of tools lists it
};

struct KeyGroup {
    std::string title;
    std::vector<KeyHelp> commands;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct OpenPresentation : Command {
    msg::PresentationSource source;
    std::string slide;  // as in a link
    std::uint32_t seed;
    msg::PresentationBookmark bookmark = {};
};
struct Present : Command {
    std::string id;
    int digit = -1;
};
struct ResizePresentation : Command {
    double width;
    double height;
};
struct OpenSlideEntry : Command {
    std::size_t index;
};
struct SetVotes : Command {
    std::size_t round;
    std::size_t choice;
    Nullable<int> count;
};
struct SelectVotes : Command {
    std::size_t choice;
    std::optional<std::size_t> round;
};
struct ChangeMinutes : Command {
    int by;
};
struct PresenterView : Command {
    bool isOpen;
};
struct ForfeitWarning : Query<Nullable<msg::Forfeit>> {
    std::string lesson;
    msg::RevealingAction action;
};
struct RecordRevealed : Query<void>, msg::LessonId {};
struct ExportSlide : Query<msg::Exported> {
    msg::ExportFormat format;
};
struct SlidePage : Query<msg::SlidePicture> {};
struct SlideList : Query<msg::SlideList> {};
struct PresenterDetails : Query<msg::PresenterDetails> {};
struct PresentationTimer : Query<msg::Timer> {};
struct PresentationBookmark : Query<msg::PresentationBookmark> {};
struct PresentationKey : Query<Nullable<msg::KeyCommand>> {
    std::string key;
};
struct PresentationKeys : Query<std::vector<msg::KeyGroup>> {
    msg::PresentationMode mode;
};

}  // namespace lockstep::web::request

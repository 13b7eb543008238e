// SPDX-License-Identifier: GPL-3.0-or-later
// A diagram, its playback and its input.
#pragma once

#include "session/stage/stage_bar.h"
#include "web/messages/text.h"

namespace lockstep::web::msg {

// x, y, width and height.
using Area = std::array<double, 4>;

// A new mark's markup, an unchanged mark's previous position, or both for a changed mark.
using Mark = std::variant<std::string, std::size_t, std::pair<std::size_t, std::string>>;

struct Panel {
    std::string name;
    std::string label;
    bool isShown;
};

struct Figure {
    double width;
    double height;
    std::string description;
    bool slides;
    std::vector<Mark> marks;
};

// The figure, its panels and the markup of the hover and focus rings are null unless they may have
// changed.
struct DiagramUpdate {
    std::size_t slot;
    std::int64_t time;
    Nullable<Figure> figure;
    Nullable<std::vector<Panel>> panels;
    Nullable<std::vector<std::string>> rings;
};

struct Stage {
    // For screen readers: the callout's sentence, and the answer to "Why?" while that is open.
    std::string sentence;
    std::string reason;
    std::size_t step;
    std::size_t steps;
    std::vector<std::uint32_t> flawedSteps;
    std::string time;
    bool showsSheet;
    bool takesAnswers;  // blanks can be filled in, or items marked
    bool canUndo;
    bool isPlaying;
    bool isMoving;                     // also while a steady state keeps running under its sentence
    std::vector<std::string> refused;  // the commands that Perform would refuse now
    std::string pace;
    std::string speed;
    std::string speedMeaning;
};

using StageBar = session::StageBar;

// The row of controls below the diagram.
struct CueControls {
    StageBar bar;
    bool hasDots;  // few enough cues for a dot each
};

// In the figure's coordinates.
struct Pointer {
    double x;
    double y;
    double slop;  // how far from a mark still counts as touching it
};

struct Hover {
    std::string item;
    std::string cursor;
    std::string hint;
};

struct Press {
    bool canDrag;
    std::string item;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

// Any command that has an action in its row of the command table.
struct Perform : Command, msg::Id {};
// Stops all motion, before something covers the diagram.
struct Pause : Command {};
struct Undo : Command {};
struct GoToCue : Command, msg::Index {};
struct Seek : Command {
    std::uint32_t step;
};
struct Tick : Command {
    double seconds;
};
struct Resize : Query<void> {
    std::size_t slot;
    double width;
    double height;
};
struct Panel : Query<void> {
    std::string name;
};
struct Hover : Query<Nullable<msg::Hover>> {
    std::size_t slot;
    std::optional<msg::Pointer> at;  // absent once the pointer has left the diagram
};
struct Press : Query<msg::Press>, msg::Pointer {};
// The result is true once the press has become a drag.
struct Move : Query<bool>, msg::Pointer {};
struct Release : Command, msg::Pointer {};
struct MenuAt : Command, msg::Pointer {};
struct CancelDrag : Command {};
struct Items : Query<std::vector<msg::Item>> {};
struct Focus : Query<void>, msg::Id {};
struct ClickItem : Command, msg::Id {};
struct ItemMenu : Command, msg::Id {};
struct RenameItem : Command, msg::Id {};
struct EditCell : Command, msg::Id {};

}  // namespace lockstep::web::request

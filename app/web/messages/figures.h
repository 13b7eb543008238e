// SPDX-License-Identifier: GPL-3.0-or-later
// The gallery and the figure builder.
#pragma once

#include "web/messages/present.h"

namespace lockstep::web::msg {

// A standard figure, a figure file's text or bytes, a run, or the diagram on screen.
using FigureSource = std::variant<Id, TextFile, NamedPath, RunScript, OnScreen>;

struct Point {
    double x;
    double y;
};

struct Size {
    double width;
    double height;
};

struct KeyPress {
    std::string key;
    std::optional<bool> hasShift = {};
    std::optional<bool> hasControl = {};
};

struct Toggle {
    bool isOn;
};

struct StillPicture {
    double width;
    double height;
    std::string markup;
    std::string description;
    std::string background;
    std::string accent;
};

using Thumbnail = std::variant<StillPicture, Failure>;

struct FigureTarget {
    double x;
    double y;
    double width;
    double height;
    bool isText;
    bool isMovable;
    std::string description;
    std::string placeholder;
};

struct FigureContent {
    std::string title;
    std::string baseName;
    std::string topic;
    StillPicture picture;
    Size paper;
    bool isColumn;
    std::vector<FigureTarget> prompts;  // the empty captions
    std::string hint;
    std::string warning;
    std::string copiedMessage;
    bool showsSolution;
    bool canUndo;
    bool canRedo;
    bool isModified;
    bool isWorksheet;
    Form options;
};

struct FigureTimeline {
    StillPicture picture;
    std::string frame;
    double frameY;
    std::string pointerHint;
    std::string keyboardHint;
    bool canZoomIn;
    bool canZoomOut;
    bool isDragging;
    bool isOverMarker;
};

// The selection and the content are absent if the page can keep them.
struct BuilderUpdate {
    FigureTimeline timeline;
    Nullable<Form> popup;
    Nullable<FigureTarget> edited;  // the target that the popup belongs to
    Nullable<FigureTarget> focused;
    std::string message;
    bool isHandled;            // false after a key that the builder does not use
    std::string dragged = {};  // the markup of what is being dragged in the preview
    std::optional<std::string> dragBackground = {};  // of everything else, when the drag starts
    std::optional<std::string> selection = {};
    std::optional<FigureContent> content = {};
};

struct GalleryGroup {
    std::string heading;
    std::vector<Titled> entries;
};

struct Gallery {
    std::vector<std::size_t> saved;  // indexes into the request's figures
    std::vector<GalleryGroup> groups;
    std::vector<Titled> topics;
    std::string note;
    std::string newFigureHint;
    bool hasExactResults;
};

struct SandboxRun {
    std::string script;
    bool isSetUp;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct Gallery : Query<msg::Gallery> {
    std::string text;
    std::string topic;
    std::vector<msg::TextFile> saved;
};
struct Thumbnail : Query<msg::Thumbnail> {
    msg::FigureSource source;
};
// There are no files if the figure cannot be opened.
struct ExportFromGallery : Query<msg::Exported> {
    msg::FigureSource source;
    msg::ExportFormat format;
};
struct NewFigureRun : Query<Nullable<msg::SandboxRun>>, msg::TopicId {};
// These two return an error, which is empty on success.
struct LoadFigure : Query<std::string> {
    msg::FigureSource source;
};
struct ReplaceFigureRun : Query<std::string> {
    msg::FigureSource source;
};
// It also has the fields of the builder_action that it names.
struct Builder : Query<msg::BuilderUpdate> {
    std::string action;
};
struct FigureTarget : Query<Nullable<msg::FigureTarget>>, msg::Point {};
struct FigureText : Query<std::string> {};
// "Your figures" are JSON texts in the folder /figures. Reading a missing one gives an empty text,
// and saving an empty text deletes it.
struct SavedFigureIds : Query<std::vector<std::string>> {};
struct ReadSavedFigure : Query<std::string> {
    std::string id;
};
struct WriteSavedFigure : Query<bool> {
    std::string id;
    std::string text;
};
struct FigureRun : Query<Nullable<msg::SandboxRun>> {};
struct ExportFromBuilder : Query<msg::Exported> {
    std::string name;
    msg::ExportFormat format;
};
// The figure click by click, as PPTX or PDF.
struct ExportBuild : Query<msg::Exported> {
    std::string name;
    msg::ExportFormat format;
};
// Returns the lecture's new file and the figure's images. It changes nothing by itself.
struct AddFigureToLecture : Query<std::variant<msg::Exported, msg::Failure>> {
    std::optional<std::string> id;  // without one, it starts a new lecture
};

}  // namespace lockstep::web::request

namespace lockstep::web::builder_action {

struct Show : Command {};
struct Undo : Command {};
struct Redo : Command {};
struct Solution : Command, msg::Toggle {};
struct SetOption : Command, msg::FieldChange {};
struct PressOption : Command, msg::Index {};
struct Click : Command, msg::Point {};
struct QuickClick : Command, msg::Point {};
struct RightClick : Command, msg::Point {};
struct StartDrag : Command, msg::Point {};
struct DragTo : Command, msg::Point {};
struct Drop : Command {};
struct CancelDrag : Command {};
struct FocusPreview : Command {};
struct PreviewKey : Command, msg::KeyPress {};
struct Resize : Command {
    double width;
};
struct Press : Command, msg::Point {};
struct Move : Command, msg::Point {};
struct Release : Command {};
struct Cancel : Command {};
struct Wheel : Command, msg::Point {
    double distance;
    double factor;
};
struct TimelineKey : Command, msg::KeyPress {};
struct MarkerMenu : Command, msg::Point {};
struct FrameMenu : Command {};
struct Settings : Command {};
struct SetField : Command, msg::FieldChange {
    std::size_t form;
};
struct SubmitForm : Command {};
struct SubmitAndMove : Command {
    int direction;
};
struct PressButton : Command, msg::Index {};
struct CloseForm : Command {};

}  // namespace lockstep::web::builder_action

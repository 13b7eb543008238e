// SPDX-License-Identifier: GPL-3.0-or-later
// The export dialog, and the files that any export produces.
#pragma once

#include "web/messages/coursework.h"

namespace lockstep::web::msg {

struct OnScreen {
    bool screen;
};

using ExportSource = std::variant<LessonId, OnScreen>;

struct Raster {
    std::int64_t width;
    std::int64_t height;
    std::string background;
    double pixelRatio;
    std::string title;
    std::string description;
};

// A file in the engine's file system, which the page must delete.
struct ExportedFile {
    std::string name;
    std::string type;
    std::string path;
    std::optional<Raster> raster = {};  // if present, the page turns the file's SVG into a PNG
};

struct Exported {
    std::vector<ExportedFile> files;
};

struct ExportStep {
    std::vector<ExportedFile> files;
    double progress;
    bool isDone;
};

struct ExportChoices {
    int extent;
    std::string format;
    int size;
    int theme;
    std::uint32_t from;
    std::uint32_t to;
    bool text;
    bool tables;
    bool crop;
    bool transparent;
    bool notes;
    bool notesPages;
};

struct ExportOption {
    int value;
    std::string label;
};

struct ExportForm {
    std::string title;
    std::string fileName;
    std::vector<ExportOption> extents;
    std::vector<ExportOption> themes;
    ExportChoices choices;
};

// False for a field that has no effect.
struct ExportFields {
    bool range;
    bool size;
    bool tables;
    bool transparent;
    bool notes;
    bool notesPages;
};

struct ExportPreview {
    std::string error;
    std::vector<ExportOption> sizes;
    bool canCopy;
    ExportFields fields;
    std::optional<std::string> svg = {};
    std::optional<std::string> caption = {};
};

// The page replaces it with an upright image of this size.
struct ExportImage {
    std::string path;
    std::string type;
    double width;
    double height;
};

struct ExportStart {
    std::vector<ExportImage> images;
    bool isArchive;
};

struct NamedPath {
    std::string name;
    std::string path;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct BeginExport : Query<std::variant<msg::ExportForm, msg::Failure>> {
    msg::ExportSource source;
};
struct PreviewExport : Query<msg::ExportPreview>, msg::ExportChoices {};
struct StartExport : Query<msg::ExportStart>, msg::ExportChoices {};
struct ContinueExport : Query<msg::ExportStep> {};
struct EndExport : Query<void> {};
// These two delete their input, and return the path of the result.
struct DescribePng : Query<std::string> {
    std::string path;
    msg::Raster raster;
};
struct ZipFiles : Query<std::string> {
    std::vector<msg::NamedPath> files;
};
// The diagram as it is on screen, without the dialog.
struct ExportScreen : Query<msg::Exported> {
    std::string format;
};

}  // namespace lockstep::web::request

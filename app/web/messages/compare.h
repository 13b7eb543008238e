// SPDX-License-Identifier: GPL-3.0-or-later
// The Compare mode, and the workers that run its sweeps.
#pragma once

#include "experiment/backlog.h"
#include "experiment/findings.h"
#include "experiment/measure.h"
#include "experiment/measured_run.h"
#include "session/compare/compare_controls.h"
#include "web/messages/figures.h"

namespace lockstep::web::msg {

using ControlKind = session::ControlKind;
using CompareControl = session::CompareControl;
using CompareLayout = session::CompareLayout;
using LaneStatus = session::LaneStatus;
using CompareStatus = session::CompareStatus;
using VerdictCell = experiment::VerdictCell;
using VerdictRow = experiment::VerdictRow;
using CompareVerdict = experiment::Verdict;

// A ready-made comparison, a comparison file, or the run on screen.
using CompareSource = std::variant<Id, TextFile, OnScreen>;

// The selected point of the chart. Its place is in fractions of the picture.
struct PointCard {
    Point at;
    std::size_t style;
    std::string title;
    std::string detail;
    bool hasRun;
};

// A running sweep. The runs before `first` are done.
struct SweepJob {
    std::size_t id;
    std::size_t first;
    std::size_t size;
};

using Reading = experiment::Reading;
using Backlog = experiment::Backlog;
using RunNotes = experiment::RunNotes;
using RunResult = experiment::RunResult;

struct SweptRun {
    std::size_t index;
    RunResult result;
};

// The optional fields are absent if they have not changed.
struct CompareUpdate {
    Titled topic;
    std::string title;
    bool isPlaying;
    bool isAnimating;
    bool isZoomed;
    bool hasExited;
    Nullable<std::size_t> laneForFile;  // the page must ask for this lane's run
    Nullable<Form> popup;
    Nullable<PointCard> card;
    Nullable<SweepJob> sweep;
    std::vector<DiagramUpdate> pictures = {};           // slot 0 is the chart, and the lanes follow
    std::optional<std::vector<std::string>> inks = {};  // by a series' style
    std::optional<bool> hasColumns = {};
    std::optional<CompareLayout> layout = {};
    std::optional<CompareStatus> status = {};
    std::optional<CompareVerdict> verdict = {};
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

// Returns an error, which is empty on success. The requests below require an open comparison.
struct LoadCompare : Query<std::string> {
    msg::CompareSource source;
};
// It also has the fields of the command that it names: one for playback, forms or undo, or one of
// those below.
struct Compare : Query<msg::CompareUpdate> {
    std::string action;
};
struct ShowCompare : Command {};  // the update is then complete
// In CSS pixels.
struct ResizeCompare : Command {
    std::vector<msg::Size> pictures;  // by slot
    msg::Size lanes;
    double laneHeaderHeight;
    double textScale;
};
struct PressControl : Command, msg::Id {};
struct ChooseInControl : Command, msg::Id, msg::Index {
    bool isDragging = false;
};
struct CloseLane : Command, msg::Index {};
struct LoadLane : Command, msg::Index, msg::NamedPath {};
struct ShowSweep : Command, msg::Toggle {};
struct StopSweep : Command {};
struct SeekLanes : Command {
    double position;
};
struct FirstDifference : Command {};

// Points are in the chart's own coordinates.
struct SeekInChart : Command, msg::Point {};
struct SelectPoint : Command {
    std::optional<msg::Point> at;  // absent to select nothing
};
struct SelectNeighbor : Command {
    int points;
    int series;
};
// Opens the selected point's run, or goes to its time.
struct OpenPoint : Command {};
struct ZoomChart : Command {
    double factor;
    std::optional<msg::Point> at;  // by default, the selected point or else the center
};
struct ResetZoom : Command {};
struct CardAt : Query<Nullable<msg::PointCard>>, msg::Point {};

struct CompareFile : Query<msg::TextFile> {};
struct CompareSharedText : Query<std::string> {};
struct CompareCsv : Query<msg::TextFile> {};
struct CompareForLesson : Query<std::string> {};
struct ExportChart : Query<msg::Exported> {
    msg::ExportFormat format;
};
struct ExportLanes : Query<msg::Exported> {
    msg::ExportFormat format;
};

// The comparison as it was when its sweep started.
struct SweepSource : Query<std::string> {};
// This blocks, so it is called in a worker, which needs no open comparison.
struct ComputeRuns : Query<std::vector<msg::SweptRun>> {
    std::string source;
    std::size_t first;
    std::size_t count;
};
struct StoreRuns : Query<void> {
    std::size_t sweep;
    std::vector<msg::SweptRun> runs;
};

}  // namespace lockstep::web::request

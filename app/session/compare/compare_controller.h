// SPDX-License-Identifier: GPL-3.0-or-later
// The Compare mode: an experiment, its lanes and their playback, and its sweep. The front end
// supplies the timer and the sweep's threads, and draws compare_controls.h.
#pragma once

#include <functional>

#include "experiment/sweep.h"
#include "session/compare/axes.h"
#include "session/compare/lane_builder.h"
#include "session/library/drafts.h"
#include "session/run/notifier.h"

namespace lockstep::session {

// Functions that return a string return an error message, which is empty on success. After an
// error, nothing has changed. Everything but opening requires isOpen().
class CompareController {
public:
    using Edit = std::function<void(experiment::Experiment&)>;

    explicit CompareController(const Catalog& catalog) : catalog_(catalog) {}
    ~CompareController();
    CompareController(const CompareController&) = delete;
    CompareController& operator=(const CompareController&) = delete;

    // From now on, every edited comparison is autosaved there.
    void autosaveIn(DraftFolder drafts) { drafts_ = std::move(drafts); }
    // Newest first.
    std::vector<Draft> drafts() const { return drafts_ ? drafts_->list() : std::vector<Draft>(); }

    // Keeps the open comparison if it was last opened with the same run and actions, and otherwise
    // restores the autosaved edits of that run's comparison. With `earlier`, the run before a
    // change to its parts, the lanes are these two runs.
    std::string openRun(const Timeline& run, const Timeline* earlier = nullptr);
    // A comparison file. `name` starts its error message. With a `path`, the autosaved edits of
    // that file are restored.
    std::string openText(std::string_view source, const std::string& name,
                         const std::string& path = {});
    std::string open(const experiment::Experiment& comparison) { return open(comparison, {}); }
    std::string openDraft(const Draft& draft);
    void deleteDraft(const Draft& draft);
    // With the cursor. fileText() also has the format version, for a file.
    std::string text() const;
    std::string fileText() const;
    // The same without the scripts' comments, for a link that others get.
    std::string sharedText() const;

    // The file that the comparison was opened from or saved to, and its contents at that time.
    struct File {
        std::string path;
        std::string contents;
    };
    const File& file() const { return current_.document->file; }
    void markSaved(File file);

    bool isOpen() const { return lanes_.has_value(); }
    const Catalog& catalog() const { return catalog_; }
    const experiment::Experiment& comparison() const { return comparison_; }
    Lanes& lanes() { return *lanes_; }
    // A lane's run at step 0.
    const Timeline& startOf(std::size_t lane) const { return *starts_[lane]; }
    // Those of the sandbox's run, and that run as an experiment, if it has the same topic.
    const std::vector<experiment::Lane>& branches() const { return branches_; }
    const std::optional<experiment::Experiment>& sandboxRun() const { return sandboxRun_; }

    // Reruns the lanes if necessary, and keeps the cursor. The moves of a drag and the edit that
    // ends it are one undo step.
    std::string edit(const Edit& change, bool isDragging = false);
    bool isDragging() const { return isDragging_; }
    // Replaces a lane with another run, which may be of another topic.
    std::string setLane(std::size_t lane, const Timeline& run, const std::string& name);
    void undo() { restore(undone_, history_); }
    void redo() { restore(history_, undone_); }

    // --- Playback. Positions are those of Lanes.
    void seek(double position);
    void step();
    void back();
    void togglePlay();
    void pause();
    void goToFirstDifference();
    bool isPlaying() const { return isPlaying_; }
    // At 1, the whole run takes a minute.
    double speed() const { return speed_; }
    void setSpeed(double factor);
    // Null turns off the motion of tokens and of the cursor.
    void animateWith(const figures::FigureCatalog* figures) { animated_ = figures; }
    // While this is true, call tick() on every frame.
    bool isAnimating() const;
    void tick(double seconds);

    // --- Long lanes. After this call, tick() simulates them, and lanes() shows their start
    // meanwhile.
    void simulateInBackground() { usesBackground_ = true; }
    // From 0 to 1. Nothing unless they are being simulated.
    std::optional<double> laneProgress() const;
    bool areLanesStopped() const { return areLanesStopped_; }
    // Shows what has been simulated so far.
    void finishLanes();
    void restartLanes();

    // --- The sweep. It starts whenever its tab is shown and its plan has changed.
    void showSweep(bool isShown);
    // Null if there is none. When this is a new one, the front end must work on it.
    const std::shared_ptr<experiment::Sweep>& sweep() const { return sweep_; }
    void stopSweep();
    void restartSweep();
    // Shows the run of a PlotPoint over time.
    std::string openSweptRun(std::size_t run);

    // --- The chart and verdict of the current tab.
    const experiment::Plot& plot() const { return plot_; }
    const experiment::Verdict& verdict() const { return verdict_; }
    experiment::Findings findings() const;
    std::string csv();
    // Magnifies around a point, which is given in fractions of the axes.
    void zoom(double factor, double x, double y);
    void resetZoom();
    bool isZoomed() const { return magnification_ > 1; }

    Notifier<CompareController> changed;  // the experiment has, and so may any control
    Notifier<CompareController> moved;    // the cursor, the chart or the sweep's progress has
    Notifier<CompareController, const std::string&> told;  // what became of autosaved edits

private:
    // Undo can return to a comparison that was open earlier, which has its own file and autosave.
    struct Document {
        File file;
        std::string origin;
        std::optional<DraftWriter> draft = {};
    };
    struct Ownership {
        std::shared_ptr<Document> document;
        bool isEdited = false;
    };
    struct Version {
        experiment::Experiment comparison;
        Ownership ownership;
    };

    std::string open(const experiment::Experiment& comparison, File file);
    std::string originOf(const File& file) const;
    bool restoreDraft();
    void autosave();
    experiment::Experiment withCursor() const;
    std::string load(const experiment::Experiment& next, std::optional<Time> cursor);
    void restore(std::vector<Version>& to, std::vector<Version>& from);
    std::optional<Time> cursor() const;
    std::string startLanes(const experiment::Experiment& next);
    void continueLanes();
    void placeCursor(std::optional<Time> cursor);
    void updateSweep();
    void updateFindings(bool updatesVerdict = true);
    experiment::Verdict laneVerdict() const;
    void announceChange();
    void move(const std::function<void()>& work, bool isAnimated);

    const Catalog& catalog_;
    experiment::Experiment comparison_;
    std::optional<experiment::Experiment> sandboxRun_;
    std::vector<experiment::Lane> branches_;
    std::vector<Version> history_;
    std::vector<Version> undone_;
    Ownership current_;
    std::optional<DraftFolder> drafts_;
    bool isDragging_ = false;

    std::optional<Lanes> lanes_;
    std::optional<LaneBuilder> pendingLanes_;
    std::optional<Time> pendingCursor_;
    bool usesBackground_ = false;
    bool areLanesStopped_ = false;
    std::vector<std::unique_ptr<Timeline>> starts_;
    const figures::FigureCatalog* animated_ = nullptr;
    bool isPlaying_ = false;
    double speed_ = 1;
    double playhead_ = 0;      // unlike the lanes' position, it moves between steps
    double glideSeconds_ = 0;  // left on the way to the first difference
    double sinceVerdict_ = 0;

    std::shared_ptr<experiment::Sweep> sweep_;
    std::vector<experiment::Lane> series_;
    std::string sweepError_;
    std::size_t plottedRuns_ = 0;
    std::string openedRun_;  // says which run of the sweep the lanes show

    experiment::Plot plot_;
    experiment::Verdict verdict_;
    PlotZoom zoom_;
    double magnification_ = 1;
};

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// The part of CompareController that produces results: lanes, sweeps and their findings.
#include <algorithm>

#include "base/message.h"
#include "session/compare/compare_controller.h"
#include "session/compare/experiment_edits.h"
#include "session/compare/lane_findings.h"
#include "session/compare/sweep_findings.h"

namespace lockstep::session {

using experiment::Experiment;

// --- The lanes ----------------------------------------------------------------------------------

std::string CompareController::startLanes(const Experiment& next) {
    constexpr std::chrono::milliseconds unnoticedDelay{150};
    std::string error;
    auto builder = LaneBuilder::start(next, catalog_, error);
    if (!builder) return error;
    usesBackground_ ? builder->work(unnoticedDelay) : builder->work();
    error = builder->checkMeasure(next.measure);
    if (!error.empty()) return error;
    pendingLanes_.reset();
    if (!builder->isDone())
        pendingLanes_ = std::exchange(builder, LaneBuilder::start(next, catalog_, error));
    lanes_ = builder->finish();
    areLanesStopped_ = false;
    return {};
}

void CompareController::continueLanes() {
    constexpr std::chrono::milliseconds slice{30};
    pendingLanes_->work(slice);
    if (pendingLanes_->isDone()) finishLanes();
}

std::optional<double> CompareController::laneProgress() const {
    if (!pendingLanes_) return std::nullopt;
    return pendingLanes_->progress();
}

void CompareController::finishLanes() {
    if (!pendingLanes_) return;
    areLanesStopped_ = !pendingLanes_->isDone();
    lanes_ = pendingLanes_->finish();
    pendingLanes_.reset();
    placeCursor(pendingCursor_);
    updateFindings();
    moved.notify();
}

void CompareController::restartLanes() {
    startLanes(comparison_);
    placeCursor(std::nullopt);
    announceChange();
}

// --- The sweep ----------------------------------------------------------------------------------

void CompareController::showSweep(bool isShown) {
    comparison_.showsSweep = isShown;
    if (isShown && comparison_.sweep.setting.empty())
        chooseSweep(comparison_, startOf(0), startOf(1), catalog_);
    autosave();
    announceChange();
}

void CompareController::updateSweep() {
    experiment::SweepPlan plan = planSweep(comparison_, catalog_);
    series_ = sweepSeries(comparison_);
    if (sweep_ && sweep_->plan().hasSameRuns(plan)) return;
    if (sweep_) sweep_->stop();
    sweepError_ = checkPlan(plan, catalog_);
    sweep_ = sweepError_.empty() ? std::make_shared<experiment::Sweep>(std::move(plan), catalog_)
                                 : nullptr;
}

void CompareController::stopSweep() {
    if (sweep_) sweep_->stop();
    updateFindings();
    moved.notify();
}

void CompareController::restartSweep() {
    if (sweep_) std::exchange(sweep_, nullptr)->stop();
    announceChange();
}

std::string CompareController::openSweptRun(std::size_t run) {
    if (!sweep_ || run >= sweep_->size()) return {};
    const Experiment previous = comparison_;
    Experiment next = comparison_;
    const std::size_t lane = loadRun(next, series_, sweep_->plan(), run);
    next.showsSweep = false;
    std::string error = load(next, std::nullopt);
    if (!error.empty()) return error;
    history_.push_back({previous, current_});
    isPlaying_ = false;
    openedRun_ = text::message(
        "Lane {lane} is the run that you opened (seed {seed}). ",
        {{"lane", static_cast<char>('A' + lane)}, {"seed", sweep_->plan().seedOf(run)}});
    announceChange();
    return {};
}

// --- Findings -----------------------------------------------------------------------------------

experiment::Verdict CompareController::laneVerdict() const {
    if (pendingLanes_) return {"No verdict until the lanes have been simulated"};
    return judge(runsAtCursor(*lanes_, comparison_));
}

void CompareController::updateFindings(bool updatesVerdict) {
    if (updatesVerdict) sinceVerdict_ = 0;
    if (!comparison_.showsSweep) {
        plot_ = pendingLanes_ ? experiment::Plot{} : plotOverTime(*lanes_, comparison_, zoom_);
        if (!updatesVerdict) return;
        verdict_ = laneVerdict();
        verdict_.detail.insert(0, openedRun_);
    } else if (sweep_) {
        if (updatesVerdict) plottedRuns_ = sweep_->doneCount();
        const auto table = summarize(*sweep_, comparison_.sweep, series_, lanes_->topic());
        plot_ = plotSweep(table, comparison_.sweep, zoom_);
        if (updatesVerdict) verdict_ = judgeSweep(table, comparison_.sweep);
    } else {
        plot_ = {};
        verdict_ = {"This sweep cannot run", "Reason: " + sweepError_ + '.'};
    }
}

experiment::Findings CompareController::findings() const {
    return {plot_, comparison_.showsSweep ? verdict_ : laneVerdict(), comparison_.title, text()};
}

std::string CompareController::csv() {
    if (!comparison_.showsSweep || !sweep_) return curvesCsv(*lanes_, comparison_);
    return sweepCsv(*sweep_,
                    summarize(*sweep_, comparison_.sweep, series_, lanes_->topic()).labels.series);
}

void CompareController::zoom(double factor, double x, double y) {
    constexpr double maxMagnification = 50;
    if (magnification_ * factor < 1.01) return resetZoom();
    if (magnification_ * factor > maxMagnification) return;
    magnification_ *= factor;
    const auto around = [factor](const experiment::PlotAxis& axis, double center) {
        center = std::clamp(center, 0.0, 1.0);
        return AxisRange{valueAt(axis, center - center / factor),
                         valueAt(axis, center + (1 - center) / factor)};
    };
    zoom_ = {around(plot_.x, x), around(plot_.y, y)};
    updateFindings(false);
    moved.notify();
}

void CompareController::resetZoom() {
    zoom_ = {};
    magnification_ = 1;
    updateFindings(false);
    moved.notify();
}

}  // namespace lockstep::session

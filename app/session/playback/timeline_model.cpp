// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/timeline_model.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "kernel/short_text.h"
#include "session/lesson/hidden_flaws.h"
#include "session/playback/cue_table.h"
#include "session/playback/milestone_text.h"
#include "session/run/run_queries.h"
#include "session/sandbox/sandbox_visibility.h"

namespace lockstep::session {
namespace {

constexpr std::size_t maxTracedSteps = 2000;
constexpr Step minStepsPerPage = 8;
constexpr std::int64_t pageQuarters = 4;

// The first span above `length` whose quarters are round numbers.
std::int64_t roundSpanAbove(std::int64_t length) {
    for (std::int64_t power = 1;; power *= 10) {
        for (const int quarter : {2, 3, 4, 5, 10, 15})
            if (pageQuarters * quarter * power > length) return pageQuarters * quarter * power;
    }
}

std::string stepAndTime(Step step, Time time) {
    return text::message("Step {step} · {time}",
                         {{"step", step}, {"time", time == Time() ? "0 ms" : toShortText(time)}});
}

}  // namespace

bool TimelineModel::hidesEvents() const {
    const lesson::View page = simulation_.flow.view();
    return !showsWholeRun_ && (page.isAsking || page.work || hidesFlaws(page));
}

bool TimelineModel::hidesFuture() const { return simulation_.run.hasAsker() || hidesEvents(); }

// A lesson's page continues with its own script, and may yet ask what happens next.
Step TimelineModel::lastStep() const {
    const bool isOnPage = simulation_.flow.showsPage() && !simulation_.flow.hasLeft();
    if (!trace_ || showsWholeRun_ || isOnPage || hidesFuture()) return timeline().stepCount();
    return std::max(timeline().stepCount(), trace_->last());
}

Time TimelineModel::timeOf(Step step) const {
    if (trace_ && step >= trace_->first() && step <= trace_->last()) return trace_->at(step).time;
    return timeline().timeAt(std::min(step, timeline().stepCount()));
}

// One past the last step if there is none.
Step TimelineModel::firstStepFrom(std::int64_t offset) const {
    Step low = 0;
    for (Step high = lastStep() + 1; low < high;) {
        const Step middle = low + (high - low) / 2;
        if (offsetOf(middle, timeOf(middle)) < offset) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

void TimelineModel::traceUntil(Step first, std::int64_t offset) {
    endsIdle_ = false;
    if (!mayLookAhead_) return;
    if (!trace_) trace_.emplace(timeline(), std::min(first, timeline().stepCount()));
    while (!endsIdle_ && trace_->steps().size() < maxTracedSteps &&
           offsetOf(trace_->last(), trace_->steps().back().time) < offset)
        endsIdle_ = !trace_->extend();
}

// A scenario fills one page, in steps if no time passes in it.
bool TimelineModel::fitScenario() {
    const PlacedNotes& notes = simulation_.run.cues().notes();
    if (notes.size() < 2 || timeline().step() > notes.back().step) return false;
    isInSteps_ = notes.front().note.time == notes.back().note.time;
    const auto offset = [this](const PlacedNote& at) { return offsetOf(at.step, at.note.time); };
    for (std::int64_t power = 1;; power *= 10) {
        for (const int quarter : {1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 15, 20, 25}) {
            origin_ = pageStart_ = offset(notes.front()) / power * power;
            span_ = pageQuarters * quarter * power;
            if (origin_ + span_ > offset(notes.back())) return true;
        }
    }
}

void TimelineModel::chooseScale() {
    constexpr double screenSeconds = 79;
    constexpr double longestSeconds = 11;
    scaledFor_ = simulation_.run.sharedTimeline();
    mayLookAhead_ = mayLookAhead(simulation_.sandbox.content(), timeline());
    trace_.reset();
    isInSteps_ = false;
    pageStart_ = origin_ = 0;
    if (!showsWholeRun_ && fitScenario()) return;

    // An opened file fits on one page. A scenario that is resumed keeps its usual scale.
    const bool isResumed = timeline().step() > 0 && simulation_.sandbox.scenario();
    Step steps = isResumed ? 0 : timeline().stepCount();
    const std::int64_t recorded = timeOf(steps).count();
    const double usual =
        std::min(simulation_.playback.speed.topicSpeed() * screenSeconds, longestSeconds);
    std::int64_t length = std::max<std::int64_t>(recorded, std::llround(usual * 1e6));
    traceUntil(0, length);
    isInSteps_ = recorded == 0 && steps > minStepsPerPage;
    if (endsIdle_) {
        steps = trace_->last();
        length = timeOf(steps).count();
        isInSteps_ = isInSteps_ || length == 0 || !timeline().topic().info().network;
    } else if (simulation_.sandbox.scenario()) {
        steps *= 3;  // room for what the script sets in motion
    }
    span_ = roundSpanAbove(isInSteps_ ? std::max(steps, minStepsPerPage) : length);
}

void TimelineModel::turnPage() {
    // Playback moves the time on screen only after it has announced its steps.
    const Time shown = std::max(timeline().time(), simulation_.run.shownTime());
    const std::int64_t now = offsetOf(timeline().step(), shown);
    const std::int64_t intoPage = ((now - origin_) % span_ + span_) % span_;
    const std::int64_t start = std::max<std::int64_t>(0, now - intoPage);
    if (start != pageStart_ || branch_ != timeline().branch() ||
        revision_ != timeline().revision() || (trace_ && !trace_->matchesTimeline()))
        trace_.reset();
    pageStart_ = start;
    branch_ = timeline().branch();
    revision_ = timeline().revision();
    traceUntil(firstStepFrom(start), start + span_);
}

void TimelineModel::setShowsWholeRun(bool showsWholeRun) {
    if (std::exchange(showsWholeRun_, showsWholeRun) != showsWholeRun) scaledFor_.reset();
}

// A diamond for each cue. Those that are still ahead have no label, which would give them away.
void TimelineModel::placeMilestones(Step first, Step end, const LabelWidth& measure) {
    end = std::min(end, timeline().stepCount() + 1);
    if (first >= end) return;
    std::vector<TimelineMilestone> all;
    std::map<Step, std::string> labels;
    // On a long page, only the steps near the handle are read.
    const Step here = timeline().step();
    const Step from = std::max(first, here - std::min<Step>(here, maxTracedSteps));
    const Step last = std::min<Step>(end - 1, here + maxTracedSteps);
    const std::span<const Cue> table =
        simulation_.run.cues().between(from, last + cueSettlingSteps);
    for (const Cue& cue : std::vector(table.begin(), table.end())) {
        const Step step = cue.source == Cue::Source::answer ? cue.step : cue.eventStep;
        if (step < first || step >= end) continue;
        const bool isViolation = cue.source == Cue::Source::violation;
        if (all.empty() || all.back().step < step) all.push_back({step, placeOf(step), {}});
        if (all.back().isViolation) continue;
        all.back().isViolation = isViolation;
        all.back().ink = cue.ink == drawing::Ink::text ? drawing::Ink::accent : cue.ink;
        all.back().rank = isViolation || step == here        ? 0
                          : cue.source == Cue::Source::event ? lastMilestoneRank
                                                             : 1;
        if (step > here && !showsWholeRun_) continue;
        if (!cue.label.empty()) {
            labels[step] = cue.label;
        } else if (const Event* event = milestoneEvent(eventsOf(step));
                   event && !labels.contains(step)) {
            labels[step] =
                milestoneLabel(*event, timeline().setup(), simulation_.sandbox.content());
        }
    }
    // A step can have two cues.
    if (const Cue* shown = simulation_.playback.cue();
        shown && shown->source != Cue::Source::answer && !shown->label.empty() &&
        labels.contains(shown->eventStep))
        labels[shown->eventStep] = shown->label;
    view_.milestones = placeDiamonds(all, width_);
    for (TimelineMilestone& milestone : view_.milestones) {
        milestone.label = labels[milestone.step];
        milestone.labelWidth = measure(milestone.label);
    }
    placeLabels(view_.milestones, width_);
}

const TimelineView& TimelineModel::update(double width, const LabelWidth& measure) {
    width_ = std::max(1.0, width);
    // A scenario's own scale would be too fine for what follows it.
    const bool leavesScenario = simulation_.run.cues().notes().size() > 1 &&
                                pageStart_ == origin_ &&
                                offsetOf(timeline().step(), timeline().time()) >= origin_ + span_;
    if (!isLaidOut() || leavesScenario) chooseScale();
    if (showsWholeRun_) {
        isInSteps_ = true;
        span_ = roundSpanAbove(timeline().stepCount());
    }
    turnPage();
    view_ = {};
    const Step first = firstStepFrom(pageStart_);
    Step end = firstStepFrom(pageStart_ + span_);
    if (first > 0) view_.previousPage = first - 1;
    if (end <= timeline().stepCount()) view_.nextPage = end;
    if (hidesFuture()) end = std::min(end, timeline().step() + 1);

    if (!hidesEvents()) placeMilestones(first, end, measure);
    for (const Step step : flawedSteps(timeline()))
        if (step >= first && step < end) view_.flaws.push_back(placeOf(step));
    addTicks();
    addLanes();
    return view_;
}

const Events& TimelineModel::eventsOf(Step step) const {
    if (trace_ && step >= trace_->first() && step <= trace_->last()) return trace_->at(step).events;
    return timeline().eventsAt(std::min(step, timeline().stepCount()));
}

void TimelineModel::addTicks() {
    constexpr double minLabelPitch = 64;
    constexpr std::int64_t parts = 2 * pageQuarters;
    const bool isInSeconds = pageStart_ + span_ >= 2'000'000;
    const std::int64_t unit = isInSteps_ ? 1 : isInSeconds ? 1'000'000 : 1000;
    const std::int64_t labelEvery = width_ < pageQuarters * minLabelPitch ? parts / 2 : 2;
    for (std::int64_t part = 0; part <= parts; ++part) {
        if (span_ * part % parts != 0) continue;
        const std::int64_t offset = pageStart_ + span_ * part / parts;
        view_.ticks.push_back(
            {placeOfOffset(offset), part % labelEvery == 0 ? text::fixedPoint(offset, unit) : ""});
    }
    view_.ticks.back().label += isInSteps_ ? " steps" : isInSeconds ? " s" : " ms";
}

// The latest branches, each from where it leaves the current one. A branch on another page shrinks
// to a stub at that end of the track.
void TimelineModel::addLanes() {
    constexpr std::size_t maxLanes = 3;
    constexpr double stub = 10;
    const std::vector<BranchInfo> branches = timeline().branches();
    int ancestor = timeline().branch();
    Step lastShared = timeline().stepCount();
    for (std::size_t i = branches.size(); i-- > 0 && view_.lanes.size() < maxLanes;) {
        const BranchInfo& branch = branches[i];
        Step fork = branch.fork;
        Time forkTime = branch.forkTime;
        if (static_cast<int>(i) == ancestor) {
            ancestor = branch.parent;
            fork = std::exchange(lastShared, branch.fork);
            forkTime = timeOf(fork);
            if (branch.tip <= fork) continue;
        }
        const double from = std::min(placeOfOffset(offsetOf(fork, forkTime)), width_ - stub);
        const double to = placeOfOffset(offsetOf(branch.tip, branch.tipTime));
        view_.lanes.push_back({static_cast<int>(i), std::min(branch.tip, fork + 1), from,
                               std::max(to, from + stub), branch.name});
    }
}

double TimelineModel::placeOfOffset(std::int64_t offset) const {
    const double share = static_cast<double>(offset - pageStart_) / static_cast<double>(span_);
    return width_ * std::clamp(share, 0.0, 1.0);
}

// No step is to the left of an earlier diamond, even one that had to move.
double TimelineModel::placeOf(Step step, Time time) const {
    double x = placeOfOffset(offsetOf(step, time));
    for (const TimelineMilestone& milestone : view_.milestones)
        if (milestone.step <= step) x = std::max(x, milestone.x);
    return x;
}

Step TimelineModel::stepAt(double x) const {
    const Step first = firstStepFrom(pageStart_);
    const Step end = firstStepFrom(pageStart_ + span_);
    if (first == end) return timeline().step();
    if (x < 0) return first;
    const std::int64_t offset = pageStart_ + std::llround(x / width_ * static_cast<double>(span_));
    Step nearest = std::min(firstStepFrom(offset), end - 1);
    const auto consider = [&](Step step) {
        if (std::abs(placeOf(step) - x) <= std::abs(placeOf(nearest) - x)) nearest = step;
    };
    if (nearest > first) consider(nearest - 1);
    for (const TimelineMilestone& milestone : view_.milestones)
        consider(milestone.step);
    return nearest;
}

std::string TimelineModel::position() const {
    return stepAndTime(timeline().step(), simulation_.run.shownTime());
}

std::string TimelineModel::describe(Step step) const {
    std::string lines = stepAndTime(step, timeOf(step));
    if (hidesEvents() || (!showsWholeRun_ && step > timeline().step())) return lines;
    if (const Event* event = milestoneEvent(eventsOf(step)))
        lines += '\n' + told(*event, timeline().setup(), Citations::omit).what;
    return lines;
}

void TimelineModel::goTo(Step step) {
    Run& run = simulation_.run;
    step = std::min(step, lastStep());
    if (step > timeline().stepCount()) {
        if (run.holdsBack()) return;
        run.goToTip();
        run.advance(Time::max(), static_cast<int>(step - timeline().step()));
    }
    run.goTo(step);
}

}  // namespace lockstep::session

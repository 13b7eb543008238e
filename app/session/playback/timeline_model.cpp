// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/timeline_model.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "kernel/short_text.h"
#include "session/lesson/hidden_flaws.h"
#include "session/playback/cue_table.h"
#include "session/run/run_queries.h"
#include "session/sandbox/sandbox_visibility.h"

namespace lockstep::session {
namespace {

constexpr std::size_t maxTracedSteps = 2000;
constexpr Step minStepsPerPage = 8;
constexpr std::int64_t pageQuarters = 4;
constexpr int lastMilestoneRank = 2;

// The start and span of a page that has both offsets, and whose quarters are round numbers.
std::pair<std::int64_t, std::int64_t> roundPage(std::int64_t first, std::int64_t last) {
    for (std::int64_t power = 1;; power *= 10) {
        const std::int64_t start = first / power * power;
        for (const int quarter : {1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 15, 20, 25})
            if (const std::int64_t span = pageQuarters * quarter * power; start + span > last)
                return {start, span};
    }
}

// A diamond or label whose left edge may be anywhere from `lowest` to `highest`.
struct TrackItem {
    TimelineMilestone* milestone;
    double left = 0;  // preferred, until the row is spread
    double lowest = 0;
    double highest = 0;
    double width = 0;
};

// Keeps the items that have room, by rank. Neighbors that overlap share the move, as far as their
// limits allow.
std::vector<TrackItem> fitRow(const std::vector<TrackItem>& items) {
    std::vector<TrackItem> row;
    for (int rank = 0; rank <= lastMilestoneRank; ++rank) {
        for (const TrackItem& item : items) {
            if (item.milestone->rank != rank) continue;
            const auto added = row.insert(
                std::ranges::upper_bound(row, item.milestone, {}, &TrackItem::milestone), item);
            double edge = -labelOverhang;
            const auto fits = [&](const TrackItem& one) {
                edge = std::max(edge, one.lowest);
                return std::exchange(edge, edge + one.width) <= one.highest;
            };
            if (!std::ranges::all_of(row, fits)) row.erase(added);
        }
    }
    for (std::size_t i = row.size(); i-- > 1;) {
        TrackItem& before = row[i - 1];
        before.highest = std::min(before.highest, row[i].highest - before.width);
        before.left -= std::max(0.0, before.left + before.width - row[i].left) / 2;
    }
    double edge = -labelOverhang;
    for (TrackItem& item : row) {
        item.left = std::min(std::max({item.left, item.lowest, edge}), item.highest);
        edge = item.left + item.width;
    }
    return row;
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

// Returns true if the run falls idle before the offset.
bool TimelineModel::traceUntil(Step first, std::int64_t offset) {
    if (!mayLookAhead_) return false;
    if (!trace_) trace_.emplace(timeline(), std::min(first, timeline().stepCount()));
    while (trace_->steps().size() < maxTracedSteps &&
           offsetOf(trace_->last(), trace_->steps().back().time) < offset)
        if (!trace_->extend()) return true;
    return false;
}

void TimelineModel::chooseScale() {
    constexpr double screenSeconds = 79;
    constexpr double longestSeconds = 11;
    scaledFor_ = simulation_.run.sharedTimeline();
    mayLookAhead_ = mayLookAhead(simulation_.sandbox.content(), timeline());
    trace_.reset();
    isInSteps_ = false;
    pageStart_ = origin_ = 0;
    // A scenario fills one page, in steps if no time passes in it.
    const PlacedNotes& notes = simulation_.run.cues().notes();
    if (!showsWholeRun_ && notes.size() > 1 && timeline().step() <= notes.back().step) {
        isInSteps_ = notes.front().note.time == notes.back().note.time;
        std::tie(origin_, span_) = roundPage(offsetOf(notes.front().step, notes.front().note.time),
                                             offsetOf(notes.back().step, notes.back().note.time));
        pageStart_ = origin_;
        return;
    }

    // An opened file fits on one page. A scenario that is resumed keeps its usual scale.
    const bool isResumed = timeline().step() > 0 && simulation_.sandbox.scenario();
    Step steps = isResumed ? 0 : timeline().stepCount();
    const std::int64_t recorded = timeOf(steps).count();
    const double usual =
        std::min(simulation_.playback.speed.topicSpeed() * screenSeconds, longestSeconds);
    std::int64_t length = std::max<std::int64_t>(recorded, std::llround(usual * 1e6));
    const bool endsIdle = traceUntil(0, length);
    isInSteps_ = recorded == 0 && steps > minStepsPerPage;
    if (endsIdle && trace_) {
        steps = trace_->last();
        length = timeOf(steps).count();
        isInSteps_ = isInSteps_ || length == 0 || !timeline().topic().info().network;
    } else if (simulation_.sandbox.scenario()) {
        steps *= 3;  // room for what the script sets in motion
    }
    span_ = roundPage(0, isInSteps_ ? std::max(steps, minStepsPerPage) : length).second;
}

void TimelineModel::turnPage() {
    // Playback moves the time on screen only after it has announced its steps.
    const Time shown = std::max(timeline().time(), simulation_.run.shownTime());
    const std::int64_t now = offsetOf(timeline().step(), shown);
    const std::int64_t intoPage = ((now - origin_) % span_ + span_) % span_;
    const std::int64_t start = std::max<std::int64_t>(0, now - intoPage);
    const std::pair version(timeline().branch(), timeline().revision());
    if (start != pageStart_ || version != version_ || (trace_ && !trace_->matchesTimeline()))
        trace_.reset();
    pageStart_ = start;
    version_ = version;
    traceUntil(firstStepFrom(start), start + span_);
}

void TimelineModel::setShowsWholeRun(bool showsWholeRun) {
    if (std::exchange(showsWholeRun_, showsWholeRun) != showsWholeRun) scaledFor_.reset();
}

// A diamond for each cue. Those that are still ahead have no label, which would give them away.
std::vector<TimelineMilestone> TimelineModel::milestonesBetween(Step first, Step end) const {
    end = std::min(end, timeline().stepCount() + 1);
    if (first >= end) return {};
    // Of a step's two cues, the one on screen gives the label.
    const Cue* shown = simulation_.playback.cue();
    if (shown && (shown->source == Cue::Source::answer || shown->label.empty())) shown = nullptr;
    // On a long page, only the steps near the handle are read.
    const Step here = timeline().step();
    const Step from = std::max(first, here - std::min<Step>(here, maxTracedSteps));
    const Step last = std::min<Step>(end - 1, here + maxTracedSteps);
    std::vector<TimelineMilestone> all;
    for (const Cue& cue : simulation_.run.cues().between(from, last + cueSettlingSteps)) {
        const Step step = cue.source == Cue::Source::answer ? cue.step : cue.eventStep;
        if (step < first || step >= end) continue;
        if (all.empty() || all.back().step < step) all.push_back({step, placeOf(step), {}});
        TimelineMilestone& milestone = all.back();
        if (milestone.isViolation) continue;
        milestone.isViolation = cue.source == Cue::Source::violation;
        milestone.ink = cue.ink == drawing::Ink::text ? drawing::Ink::accent : cue.ink;
        milestone.rank = milestone.isViolation || step == here ? 0
                         : cue.source == Cue::Source::event    ? lastMilestoneRank
                                                               : 1;
        if (step > here && !showsWholeRun_) continue;
        const std::string& label = (shown && shown->eventStep == step ? *shown : cue).label;
        if (!label.empty()) milestone.label = label;
        if (const Event* event = milestone.label.empty() ? milestoneEvent(eventsOf(step)) : nullptr)
            milestone.label =
                milestoneLabel(*event, timeline().setup(), simulation_.sandbox.content());
    }
    return all;
}

// Simultaneous diamonds move apart a little. Each label stays above its diamond, if it has room.
void TimelineModel::placeMilestones(std::vector<TimelineMilestone> all, const LabelWidth& measure) {
    constexpr double gap = 12;
    constexpr double inset = 1;
    std::vector<TrackItem> diamonds;
    diamonds.reserve(all.size());
    for (TimelineMilestone& one : all)
        diamonds.push_back(
            {&one, one.x, one.x, std::min(width_, one.x + 2 * diamondPitch), diamondPitch});
    diamonds = fitRow(diamonds);
    std::vector<TrackItem> labels;
    for (const TrackItem& diamond : diamonds) {
        const double x = diamond.milestone->x = diamond.left;
        if (diamond.milestone->label.empty()) continue;
        const double length = diamond.milestone->labelWidth = measure(diamond.milestone->label);
        labels.push_back({diamond.milestone, x - length / 2,
                          std::max(-labelOverhang, x + inset - length),
                          std::min(width_ + labelOverhang - length, x - inset), length + gap});
    }
    labels = fitRow(labels);
    for (const TrackItem& diamond : diamonds) {
        TimelineMilestone& placed = view_.milestones.emplace_back(*diamond.milestone);
        const auto label = std::ranges::find(labels, diamond.milestone, &TrackItem::milestone);
        if (label == labels.end()) {
            placed.label.clear();
        } else {
            placed.labelLeft = label->left;
        }
    }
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
        span_ = roundPage(0, timeline().stepCount()).second;
    }
    turnPage();
    view_ = {};
    const Step first = firstStepFrom(pageStart_);
    Step end = firstStepFrom(pageStart_ + span_);
    if (first > 0) view_.previousPage = first - 1;
    if (end <= timeline().stepCount()) view_.nextPage = end;
    if (hidesFuture()) end = std::min(end, timeline().step() + 1);

    if (!hidesEvents()) placeMilestones(milestonesBetween(first, end), measure);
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

// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline of a split job: one lane per worker, to scale, below the same job on one worker.
#include "figures/scale/split_job.h"

#include <algorithm>

#include "figures/chart.h"
#include "scale/split.h"

namespace lockstep::figures::scale {
namespace {

using core::Phase;

constexpr double referenceHeight = 66;
constexpr double headingHeight = 22;
constexpr double axisHeight = 38;
constexpr double nameWidth = 38;
constexpr double maxLanePitch = 38;
constexpr double minLabeledPitch = 13;
// Narrower tasks are merged into one bar.
constexpr double minTaskWidth = 2;

double milliseconds(Duration time) { return static_cast<double>(time.count()) / 1000; }

std::string timeLabel(Duration time) {
    const double ms = milliseconds(time);
    return ms < 10'000 ? text::decimal(ms, ms < 1 ? 3 : 2) + " ms"
                       : text::decimal(ms / 1000) + " s";
}

// The time that the running tasks take, or 0 after the job.
Duration runningTasks(const core::SplitJob& job) { return job.tasks.due - job.tasks.started; }

// Maps the time since the start of the job to a horizontal position.
struct TimeScale {
    double left = 0;
    double width = 0;
    Duration longest{};

    double x(Duration time) const {
        return left + width * milliseconds(time) / milliseconds(longest);
    }
};

// A phase as far as it has been scheduled: its finished tasks and its running ones.
struct Extent {
    double left = 0;
    double right = 0;
};

Extent extentOf(const core::SplitJob& job, Phase phase, const TimeScale& scale) {
    Duration start{};
    Duration length = job.serialTime;
    if (phase == Phase::parallel) {
        start = job.serialTime;
        length = job.parallelTime;
    } else if (phase == Phase::exchange) {
        start = job.serialTime + job.parallelTime;
        length = job.exchangeTime;
    }
    if (job.schedule.phase == phase) length += runningTasks(job);
    return {scale.x(start), scale.x(start + length)};
}

struct TaskLook {
    Style style;
    Ink text;
};

TaskLook lookOf(Phase phase) {
    return {taskStyle(phase), phase == Phase::serial ? inkOf(phase).on() : Ink::text};
}

// Measures all digits alike, so that neighboring tasks get the same kind of label.
double labelWidth(std::string label) {
    std::replace_if(
        label.begin(), label.end(), [](char c) { return c >= '0' && c <= '9'; }, '4');
    return textWidth(label, size::small, Weight::semibold);
}

// Draws a bar around y = 0, with the first of the labels that fits.
void addTask(Mark& mark, const std::string& key, Extent extent, double height, const TaskLook& look,
             const std::vector<std::string>& labels) {
    const double width = extent.right - extent.left;
    if (width <= 0) return;
    const double inset = width > 8 ? 1 : 0;
    const Rect box{extent.left + inset, -height / 2, width - 2 * inset, height};
    Style style = look.style;
    style.width = std::min(style.width, std::max(0.6, std::min(width, height) / 5));
    if (height < size::small) style.dash = Dash::solid;
    mark.add(key, Box{box, std::min({5.0, width / 4, height / 4})}, style);
    if (height < size::small + 1) return;
    for (const std::string& label : labels) {
        if (labelWidth(label) > box.width - 2) continue;
        mark.label(key + "-label", label, box.center(), size::small, Weight::semibold, look.text);
        return;
    }
}

// Divides an extent into equal tasks.
template <class Labels>
void addTasks(Mark& mark, Phase phase, Extent extent, std::uint32_t count, double height,
              Labels labelsOf) {
    if (count == 0) return;
    const std::string key = keyOf(phase);
    const double width = (extent.right - extent.left) / count;
    if (width < minTaskWidth)
        return addTask(mark, key, extent, height, lookOf(phase), {core::phaseName(phase)});
    for (std::uint32_t i = 0; i < count; ++i) {
        const double left = extent.left + width * i;
        addTask(mark, key + '-' + std::to_string(i), {left, left + width}, height, lookOf(phase),
                labelsOf(i));
    }
}

void addName(Mark& mark, std::uint32_t worker, double x, double pitch, bool idle) {
    if (pitch >= 28) {
        mark.add("body", Circle{{x, 0}, std::min(16.0, pitch / 2 - 1)},
                 outlined(idle ? Ink::panel : Ink::follower.soft(), Ink::follower, 1.4,
                          idle ? Dash::dashed : Dash::solid));
    }
    mark.label("name", workerName(worker), {x, 0}, size::small, Weight::semibold, Ink::text);
}

std::string activityOf(const core::Schedule& schedule, std::uint32_t worker) {
    switch (schedule.phase) {
        case Phase::serial:
            return worker == 0 ? "is running the serial part" : "is idle during the serial part";
        case Phase::parallel: return "is running its piece of the parallel part";
        case Phase::exchange:
            return "is sending its result to " +
                   workerName(core::receiverOf(schedule, worker, core::roundsDone(schedule)));
        case Phase::done: break;
    }
    return "has finished";
}

void addLane(Figure& figure, const core::SplitJob& job, std::uint32_t worker,
             const TimeScale& scale, double y, double pitch) {
    const core::Schedule& schedule = job.schedule;
    Mark& mark = addMark(figure, {"worker", worker + 1}, Role::note, Layer::nodes, {0, y},
                         workerName(worker) + ' ' + activityOf(schedule, worker) + '.');
    if (pitch >= minLabeledPitch || worker == 0 || worker + 1 == lanesOf(job)) {
        const bool idle = job.isRunning() && worker >= core::busyWorkers(schedule);
        addName(mark, worker, scale.left - nameWidth / 2, pitch, idle);
    }
    const double height = pitch - std::min(5.0, pitch / 5);
    const Extent serial = extentOf(job, Phase::serial, scale);
    if (worker == 0) {
        addTask(mark, "serial", serial, height, lookOf(Phase::serial), {"serial"});
    } else {
        addTask(mark, "idle", serial, height, {idleStyle(), Ink::text}, {"idle"});
    }
    addTask(mark, "piece", extentOf(job, Phase::parallel, scale), height, lookOf(Phase::parallel),
            {schedule.workers == 1 ? "parallel part" : std::to_string(worker + 1)});
    const std::uint32_t rounds =
        core::roundsDone(schedule) + (schedule.phase == Phase::exchange ? 1 : 0);
    addTasks(mark, Phase::exchange, extentOf(job, Phase::exchange, scale), rounds, height,
             [&](std::uint32_t round) -> std::vector<std::string> {
                 const std::uint32_t receiver = core::receiverOf(schedule, worker, round);
                 const std::string number = std::to_string(receiver + 1);
                 return {"to " + workerName(receiver), "→" + number, number};
             });
}

// The same tasks, one after another on a single worker, which has nobody to send messages to.
void addReference(Figure& figure, const core::SplitJob& job, const TimeScale& scale,
                  const Rect& area) {
    const std::uint32_t workers = job.schedule.workers;
    const Duration serial = core::durationOf(job, core::Ticks{workers} * job.schedule.contention);
    constexpr double laneY = 36;
    constexpr double height = 26;
    Mark& mark = addMark(figure, "one-worker", Role::note, Layer::nodes, {0, area.y + laneY},
                         "One worker needs " + timeLabel(job.work) + " for this job.");
    mark.add(heading("title", "1 WORKER", {area.x, 12 - laneY}));
    mark.write("total", timeLabel(job.work), {scale.x(job.work), 15 - laneY}, size::label,
               Weight::semibold, Ink::text, Anchor::end);
    addName(mark, 0, scale.left - nameWidth / 2, height + 4, false);
    addTask(mark, "serial", {scale.left, scale.x(serial)}, height, lookOf(Phase::serial),
            {"serial"});
    addTasks(mark, Phase::parallel, {scale.x(serial), scale.x(job.work)}, workers, height,
             [](std::uint32_t piece) { return std::vector{std::to_string(piece + 1)}; });
    const double below = referenceHeight - laneY - 8;
    mark.add("rule", segment({area.x, below}, {area.right(), below}), stroked(Ink::line, 1));
}

void addAxis(Figure& figure, const TimeScale& scale, double y) {
    const bool inSeconds = milliseconds(scale.longest) >= 10'000;
    const double longest = milliseconds(scale.longest) / (inSeconds ? 1000 : 1);
    const double step = std::max(0.001, axisTop(longest / std::min(10.0, scale.width / 40)));
    Mark& mark = addMark(figure, "axes", Role::decoration, Layer::backdrop, {scale.left, y});
    mark.add("line", segment({}, {scale.width, 0}), stroked(Ink::muted, 1));
    for (int i = 0; i * step <= longest * 1.001; ++i) {
        const double x = scale.width * i * step / longest;
        const std::string key = "tick-" + std::to_string(i);
        mark.add(key, segment({x, 0}, {x, 4}), stroked(Ink::muted, 1));
        mark.label(key + "-label", text::decimal(i * step, 3), {x, 13}, size::small,
                   Weight::regular, Ink::muted);
    }
    mark.add(
        heading("title", inSeconds ? "TIME (S)" : "TIME (MS)", {scale.width, 32}, Anchor::end));
}

// The line moves across the running tasks as the clock advances.
void addNow(Figure& figure, const core::SplitJob& job, const TimeScale& scale, const Rect& lanes) {
    const Point from{scale.x(job.timeSpent()), lanes.y};
    const Point to{scale.x(job.timeSpent() + runningTasks(job)), lanes.y};
    Mark& mark = addMark(figure, "now", Role::decoration, Layer::front, from);
    mark.flight = Flight{from, to, job.tasks.started.count(), job.tasks.due.count()};
    mark.add("line", segment({0, -3}, {0, lanes.height + 4}), stroked(Ink::accent, 1.8));
    mark.label("label", "now", {0, -10}, size::small, Weight::semibold, Ink::accent);
}

// Explains the numbers in the exchange, which has no room for longer labels on a slide.
void addExchangeLabel(Figure& figure, const core::SplitJob& job, const TimeScale& scale, double y) {
    const Extent extent = extentOf(job, Phase::exchange, scale);
    const std::string label = "sends to";
    if (labelWidth(label) > extent.right - extent.left + 12) return;
    addMark(figure, "exchange-label", Role::decoration, {(extent.left + extent.right) / 2, y})
        .label("label", label, {}, size::small, Weight::semibold, Ink::muted);
}

void addSaving(Figure& figure, const core::SplitJob& job, const TimeScale& scale, double y) {
    const double left = scale.x(job.timeSpent()) + 6;
    const double right = scale.x(job.work);
    const std::string label = timeLabel(job.work - job.timeSpent()) + " saved";
    const double width = textWidth(label, size::small, Weight::semibold) + 16;
    if (right - left < width + 24) return;
    Mark& mark = addMark(figure, "saving", Role::note, Layer::labels, {0, y}, label + '.');
    mark.add("line", segment({left + 4, 0}, {right - 4, 0}), stroked(Ink::yes, 1.6));
    mark.add("left", arrowHead({left + 4, 0}, {-1, 0}, 8, 8), filled(Ink::yes));
    mark.add("right", arrowHead({right - 4, 0}, {1, 0}, 8, 8), filled(Ink::yes));
    const Point middle{(left + right) / 2, 0};
    mark.add("plate", Box{around(middle, {width, 20}), 10}, outlined(Ink::yes.soft(), Ink::yes, 1));
    mark.label("label", label, middle, size::small, Weight::semibold, Ink::text);
}

std::string breakdownOf(const core::SplitJob& job) {
    std::string text;
    const auto add = [&](Phase phase, Duration time) {
        if (time == Duration{}) return;
        text += (text.empty() ? "" : " + ") + timeLabel(time) + ' ' + core::phaseName(phase);
    };
    add(Phase::serial, job.serialTime);
    add(Phase::parallel, job.parallelTime);
    add(Phase::exchange, job.exchangeTime);
    return text;
}

std::string statusOf(const core::SplitJob& job) {
    const core::Schedule& schedule = job.schedule;
    const std::string workers = std::to_string(schedule.workers);
    if (schedule.phase == Phase::done) {
        const std::string total = "Total: " + timeLabel(job.timeSpent());
        const auto speedup = core::speedupOf(job);
        if (!speedup || schedule.workers == 1) return total;
        return total + ", a speedup of " + text::decimal(*speedup, 2) + "×";
    }
    if (schedule.workers == 1) return "W1 " + activityOf(schedule, 0);
    if (schedule.phase == Phase::parallel) return "Parallel part: all " + workers + " workers busy";
    if (schedule.phase == Phase::serial) {
        return "Serial part: " + std::to_string(schedule.workers - core::busyWorkers(schedule)) +
               " of " + workers + " workers idle";
    }
    return "Exchange: round " + std::to_string(core::roundsDone(schedule) + 1) + " of " +
           std::to_string(schedule.workers - 1);
}

std::string headingOf(const core::SplitJob& job) {
    const std::uint32_t workers = job.schedule.workers;
    if (workers == 1) return "1 WORKER";
    const std::string title = std::to_string(workers) + " WORKERS";
    if (workers == lanesOf(job)) return title;
    return title + " (THE FIRST " + std::to_string(lanesOf(job)) + " ARE SHOWN)";
}

}  // namespace

Style taskStyle(Phase phase) {
    const Ink ink = inkOf(phase);
    return outlined(phase == Phase::serial ? ink : ink.soft(), ink, 1.2);
}

Style idleStyle() { return outlined(Ink::lit.soft(), Ink::muted, 1.2, Dash::dashed); }

std::string describeSplit(const core::SplitJob& job) {
    const std::string breakdown = breakdownOf(job);
    return statusOf(job) + '.' + (breakdown.empty() ? "" : " Time spent: " + breakdown + '.');
}

void addSummary(Figure& figure, const core::SplitJob& job, const Rect& area) {
    const std::string breakdown = breakdownOf(job);
    Mark& mark = addMark(figure, "summary", Role::note, area.center(), describeSplit(job));
    mark.add("plate", Box{around({}, {area.width, area.height}), 8},
             outlined(Ink::panel, Ink::line, 1.2));
    mark.label("status", statusOf(job), {0, breakdown.empty() ? 0.0 : 10.0}, size::heading,
               Weight::bold, Ink::text);
    if (breakdown.empty()) return;
    const bool fits = textWidth(breakdown, size::label) < area.width - 16;
    mark.label("breakdown", breakdown, {0, -11}, fits ? size::label : size::small, Weight::regular,
               Ink::muted);
}

void addSplitJob(Figure& figure, const core::SplitJob& job, const Rect& area) {
    const bool alone = job.schedule.workers == 1;
    const double overview = overviewWidth(job, area.width);
    const Duration planned = core::durationOf(job, core::runToEnd(job.schedule));
    const double left = area.x + overview + nameWidth;
    const TimeScale scale{left, area.right() - 12 - left,
                          std::max({job.work, planned, job.timeSpent() + runningTasks(job)})};
    if (!alone) addReference(figure, job, scale, area);

    const double top = area.y + (alone ? 0 : referenceHeight);
    addMark(figure, "workers", Role::decoration, {area.x, top})
        .add(heading("title", headingOf(job), {0, 8}));
    // Leaves room for the label of the "now" line.
    const double first = top + headingHeight + 6;
    const double room = area.bottom() - axisHeight - first;
    const double pitch = std::min(maxLanePitch, room / lanesOf(job));
    const double height = pitch * lanesOf(job);
    const Rect lanes{scale.left, first + (room - height) / 2, scale.width, height};
    for (std::uint32_t worker = 0; worker < lanesOf(job); ++worker)
        addLane(figure, job, worker, scale, lanes.y + pitch * (worker + 0.5), pitch);
    if (overview > 0) addOverview(figure, job, {area.x, lanes.y, overview, height});
    addAxis(figure, scale, lanes.bottom() + 4);
    if (job.isRunning()) {
        addNow(figure, job, scale, lanes);
    } else {
        addExchangeLabel(figure, job, scale, lanes.y - 7);
        addSaving(figure, job, scale, lanes.y + pitch / 2);
    }
}

}  // namespace lockstep::figures::scale

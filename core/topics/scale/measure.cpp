// SPDX-License-Identifier: GPL-3.0-or-later
#include "scale/measure.h"

#include <algorithm>
#include <cmath>

#include "scale/work.h"

namespace lockstep::scale {
namespace {

double toDouble(Duration time) { return static_cast<double>(time.count()); }

std::optional<Duration> mean(Duration sum, std::uint64_t count) {
    if (count == 0) return std::nullopt;
    return sum / static_cast<std::int64_t>(count);
}

Demand demandOf(const World& world) {
    const Settings& settings = world.settings;
    // All workers slow each other down when all are busy.
    const Law law = lawOf(settings);
    return {static_cast<double>(settings.arrivals.value_or(0)) / 1e6,
            law.one / stretch(law, settings.workers), settings.workers};
}

// [run-workers]
// Runs a closed-loop load test in a separate simulation with the same settings.
double runWorkers(const World& like, std::uint32_t workers,
                  std::uint32_t jobs) {
    World world;
    world.setup = like.setup;
    world.flaws = like.flaws;
    world.settings = like.settings;
    world.settings.workers = workers;
    world.settings.clients = like.settings.clients.value_or(workers);
    world.settings.arrivals.reset();
    world.settings.pace.reset();
    world.settings.queue.reset();
    world.traffic = Random(like.setup->scenario.seed + workers);
    startWork(world, {});
    const auto runUntil = [&](std::uint64_t finished) {
        while (world.totals.finished < finished) {
            const auto next = world.ends.earliest();
            world.cluster.now = next.timer.due;
            finish(world, next.number, {});
        }
    };
    // Skip the warm-up, during which some workers are still idle.
    runUntil(std::uint64_t{2} * workers);
    measureAnew(world);
    runUntil(world.totals.finished + jobs);
    return averagesOf(world).throughput.value_or(0);
}
// [run-workers]

}  // namespace

// [averages]
Averages averagesOf(const World& world) {
    const Totals now = totalsOf(world);
    const Totals& then = world.before;
    const std::uint64_t finished = now.finished - then.finished;
    Averages averages;
    averages.latency = mean(now.latency - then.latency, finished);
    averages.wait = mean(now.waited - then.waited, now.begun - then.begun);
    const double passed = toDouble(world.cluster.now - world.since);
    if (passed <= 0) return averages;
    averages.throughput = static_cast<double>(finished) * 1e6 / passed;
    averages.length = toDouble(now.waiting - then.waiting) / passed;
    const Duration there = now.there - then.there;
    averages.busy = toDouble(now.working - then.working) / toDouble(there);
    return averages;
}
// [averages]

std::optional<Duration> measuredTime(const World& world, double percent) {
    return world.times.percentile(percent);
}

// Without a pace a client means to send as often as it can half of the time.
std::optional<Duration> trueTime(const World& world, double percent) {
    if (!world.settings.clients) return measuredTime(world, percent);
    const auto usual = world.times.percentile(50);
    const Duration every =
        world.settings.pace.value_or(usual.value_or(Duration{}));
    return world.times.truePercentile(percent, every);
}

double predictedThroughput(const World& world) {
    const Settings& settings = world.settings;
    const std::uint32_t busy =
        std::min(settings.workers, settings.clients.value_or(settings.workers));
    return throughputOf(lawOf(settings), busy);
}

std::optional<Duration> predictedWait(const World& world) {
    if (!world.settings.arrivals) return std::nullopt;
    const auto seconds = meanWait(demandOf(world));
    if (!seconds) return std::nullopt;
    return Duration(std::llround(*seconds * 1e6));
}

// [sweep-point]
double measureThroughput(const World& like, std::uint32_t workers,
                         std::uint32_t jobs) {
    if (like.settings.clients || like.hasOwnQueues())
        return runWorkers(like, workers, jobs);
    const Ticks took = runToEnd(scheduleFor(like.settings, workers));
    const double speedup = static_cast<double>(workers * ticksPerWorker) /
                           static_cast<double>(took);
    return speedup * 1e6 / toDouble(like.settings.service);
}
// [sweep-point]

std::vector<Measured> pointsOf(const World& world) {
    const auto& points = world.points.empty() ? world.sweep : world.points;
    std::vector<Measured> all;
    for (std::size_t i = 0; i < points.size(); ++i)
        all.push_back({static_cast<double>(points[i].load) / 1e6,
                       static_cast<double>(points[i].throughput) / 1e6});
    return all;
}

void fitAnew(World& world) {
    world.fitted.value = std::make_shared<const Fit>(fitLaw(pointsOf(world)));
}

}  // namespace lockstep::scale

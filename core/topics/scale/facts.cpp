// SPDX-License-Identifier: GPL-3.0-or-later
#include <charconv>
#include <cmath>

#include "kernel/number.h"
#include "scale/measure.h"
#include "scale/split.h"
#include "scale/topic.h"

namespace lockstep::scale {
namespace {

// Rounded to so many digits that count, without an exponent.
std::string withDigits(double number, int digits) {
    char text[400];
    double rounded = 0;
    auto end = std::to_chars(text, text + sizeof text, number,
                             std::chars_format::scientific, digits - 1);
    std::from_chars(text, end.ptr, rounded);
    end = std::to_chars(text, text + sizeof text, rounded,
                        std::chars_format::fixed);
    return {text, end.ptr};
}

// At most four decimals.
Value decimals(std::optional<double> number) {
    if (!number) return {};
    const double rounded = std::floor(*number * 1e4 + 0.5) / 1e4;
    char text[400];
    const auto end = std::to_chars(text, text + sizeof text, rounded,
                                   std::chars_format::fixed);
    return std::string(text, end.ptr);
}

Value timeOf(std::optional<Duration> time) {
    return time ? Value(*time) : Value();
}

template <auto Field>
Value average(const World& world) {
    const auto value = averagesOf(world).*Field;
    if constexpr (std::is_same_v<decltype(value),
                                 const std::optional<double>>) {
        return decimals(value);
    } else {
        return timeOf(value);
    }
}

// What is fitted to the measurements.
template <double Law::*Which>
Value fitted(const World& world) {
    if (!world.fitted.value) return {};
    return withDigits((*world.fitted).*Which, 6);
}

Value peakFact(const World& world) {
    if (!world.fitted.value) return {};
    const auto peak = peakOf(*world.fitted);
    return peak ? Value(withDigits(*peak, 6)) : Value();
}

// The number of workers that is asked for, or all that were tried.
void eachTried(const World& world, const Glob& glob,
               FunctionRef<void(const FactNames&, const Point&)> visit) {
    const auto asked = readNumber(glob.exactPart(1), mostWorkers);
    Point one{std::int64_t{asked.value_or(0)} * 1'000'000, 0};
    for (std::size_t i = 0; i < world.sweep.size(); ++i) {
        const Point point = world.sweep[i];
        if (asked && point.load == one.load) one = point;
        if (!asked) visit({std::to_string(point.load / 1'000'000)}, point);
    }
    if (asked) visit({std::to_string(*asked)}, one);
}

// Nothing of a number that was not tried.
Value triedThroughput(const World&, const Point& point) {
    if (point.throughput == 0) return {};
    return decimals(static_cast<double>(point.throughput) / 1e6);
}

template <auto Field>
std::optional<double> averageGauge(const World& world) {
    return averagesOf(world).*Field;
}

Value splitPhase(const World& world) {
    if (!world.split.exists()) return {};
    return phaseName(world.split.schedule.phase);
}

Value splitIdle(const World& world) {
    if (!world.split.isRunning()) return {};
    return world.split.schedule.workers - busyWorkers(world.split.schedule);
}

Value splitMessages(const World& world) {
    if (!world.split.exists()) return {};
    return world.split.schedule.messagesDelivered;
}

Value splitWorkers(const World& world) {
    if (!world.split.exists()) return {};
    return world.split.schedule.workers;
}

}  // namespace

FactTable<World> facts() {
    using enum FactKind;
    FactTable<World> facts({
        {"throughput", number, "", "Jobs done in a second, on average.",
         average<&Averages::throughput>},
        {"latency", time, "", "How long a job took on average, with its wait.",
         average<&Averages::latency>},
        {"wait", time, "", "How long a job waited on average.",
         average<&Averages::wait>},
        {"p99", time, "", "99 % of the jobs took no longer than this.",
         [](const World& world) { return timeOf(measuredTime(world, 99)); }},
        {"busy", share, "", "The part of the workers that was at work.",
         average<&Averages::busy>},
        {"length", number, "", "How many jobs waited on average.",
         average<&Averages::length>},
        {"predicted.wait", time, "",
         "How long a job waits on average by Erlang C, if jobs come at random "
         "and are of random length.",
         [](const World& world) { return timeOf(predictedWait(world)); }},
        {"predicted.throughput", number, "",
         "What the workers can do in a second by the Universal Scalability "
         "Law.",
         [](const World& world) {
             return decimals(predictedThroughput(world));
         }},
        {"measured.p99", time, "",
         "The same, as whoever sends the jobs measures it.",
         [](const World& world) { return timeOf(measuredTime(world, 99)); }},
        {"true.p99", time, "",
         "The same with the jobs that a client of a closed loop meant to send "
         "while it waited for an answer.",
         [](const World& world) { return timeOf(trueTime(world, 99)); }},
        {"jobs", number, "", "Jobs that have come.", field<&World::arrived>},
        {"finished", number, "", "Jobs that are done.",
         [](const World& world) -> Value { return world.totals.finished; }},
        {"rejected", number, "", "Jobs that found the queue full.",
         field<&World::rejected>},
        {"waiting", number, "", "Jobs that wait now.", field<&World::waiting>},
        {"workers", number, "", "Workers that there are.",
         [](const World& world) -> Value { return world.settings.workers; }},
        {"working", number, "", "Workers that are at work now.",
         field<&World::working>},
        {"sigma", number, "",
         "The contention of the law that is fitted to the measurements, or to "
         "the sweep.",
         fitted<&Law::contention>},
        {"kappa", number, "", "The coherency of the fitted law.",
         fitted<&Law::coherency>},
        {"lambda", number, "",
         "What one worker does in a second, by the fitted law.",
         fitted<&Law::one>},
        {"peak", number, "", "The load at which it is highest.", peakFact},
        {"split.workers", number, "",
         "The number of workers in the most recent split job.", splitWorkers},
        {"split.phase", word, "serial parallel exchange done",
         "The phase that the split job is in.", splitPhase},
        {"split.idle", number, "",
         "Workers that are waiting for the split job's serial part.",
         splitIdle},
        {"split.messages", number, "",
         "Messages delivered so far in the split job's exchange.",
         splitMessages},
        {"split.time", time, "", "How long the finished split job took.",
         [](const World& world) { return timeOf(runningTime(world.split)); }},
        {"split.speedup", number, "",
         "The time that one worker would need, divided by split.time.",
         [](const World& world) { return decimals(speedupOf(world.split)); }},
    });
    facts.addOf(eachTried, {{"throughput.WORKERS", number, "",
                             FactMeaning("Jobs a second with WORKERS workers",
                                         "; as a sweep measured it."),
                             triedThroughput}});
    return facts;
}

std::vector<DeclaredGauge<World>> gauges() {
    return {
        {"throughput", "Throughput", "jobs a second",
         averageGauge<&Averages::throughput>},
        {"waiting", "Jobs that wait", "jobs", gauge<&World::waiting>},
        {"working", "Workers at work", "workers", gauge<&World::working>},
    };
}

}  // namespace lockstep::scale

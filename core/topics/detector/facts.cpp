// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <cmath>

#include "detector/phi.h"
#include "detector/score.h"
#include "detector/swim.h"
#include "detector/topic.h"

namespace lockstep::detector {
namespace {

// Tenths, rounded half up.
Value oneDecimal(double number) {
    const auto tenths = std::llround(number * 10);
    const std::string whole = std::to_string(tenths / 10);
    return tenths % 10 == 0 ? whole : whole + '.' + std::to_string(tenths % 10);
}

bool isWatched(const World& world, ServerId server) {
    return !world.isSwim() && server != watcher;
}

Value phiFact(const World& world, const ServerId& server) {
    if (!isWatched(world, server)) return {};
    return oneDecimal(phiOf(world, server));
}

template <Detector by>
Value opinion(const World& world, const ServerId& server) {
    if (!isWatched(world, server)) return {};
    return world.watch(server).by(by).suspects ? "suspected" : "trusted";
}

Value gapsLearnt(const World& world, const ServerId& server) {
    const auto& gaps = world.watch(server).gaps;
    const std::size_t kept =
        std::min<std::size_t>(gaps.size(), world.settings.samples);
    const std::size_t first = std::max(gaps.size() - kept, guessedGaps);
    ListValue list;
    for (std::size_t i = first; i < gaps.size(); ++i)
        list.add(toMilliseconds(gaps[i]));
    return list.value();
}

// The mean of the gaps, or their deviation.
template <double Gaps::*Which>
Value ofGaps(const World& world, const ServerId& server) {
    const Watch& watch = world.watch(server);
    if (watch.heard.empty()) return {};
    const double microseconds = gapsOf(watch, world.settings).*Which;
    return Duration(std::llround(microseconds));
}

template <Detector by>
Value detection(const World& world) {
    const auto time = detectionTime(world, by);
    return time ? Value(*time) : Value();
}

template <Detector by>
Value falseAlarms(const World& world) {
    return world.score(by).falseAlarms;
}

struct Pair {
    ServerId by;
    ServerId other;
};

void eachPair(const World& world, const Glob&,
              FunctionRef<void(const FactNames&, const Pair&)> visit) {
    const auto name = [&](ServerId id) {
        return quotedPart(world.setup->name(id));
    };
    for (const ServerId by : world.cluster.servers()) {
        for (const ServerId other : world.cluster.servers()) {
            if (by != other) visit({name(by), name(other)}, {by, other});
        }
    }
}

template <Detector by>
std::optional<double> falseGauge(const World& world) {
    return world.score(by).falseAlarms;
}

}  // namespace

FactTable<World> facts() {
    using enum FactKind;
    FactTable<World> facts(
        {{"detection.timeout", time, "",
          "How long the timeout takes from a crash to its suspicion, on "
          "average.",
          detection<Detector::timeout>},
         {"detection.phi", time, "", "The same of phi.",
          detection<Detector::phi>},
         {"detection.swim", time, "",
          "The same of SWIM, until somebody suspects the server.",
          detection<Detector::swim>},
         {"false.timeout", number, "",
          "How often the timeout suspected a server that was up.",
          falseAlarms<Detector::timeout>},
         {"false.phi", number, "", "The same of phi.",
          falseAlarms<Detector::phi>},
         {"false.swim", number, "", "The same of SWIM.",
          falseAlarms<Detector::swim>},
         {"false.deaths", number, "",
          "How often SWIM declared a server dead that was up.",
          field<&World::falseDeaths>},
         {"suspicion", time, "",
          "How long a server that SWIM suspects has to defend itself.",
          [](const World& world) -> Value { return suspicionTime(world); }}});
    facts.addOfServers(
        {{"SERVER.phi", number, "",
          FactMeaning(
              "How unlikely SERVER's silence is",
              ": 1 if one gap in ten is longer, 2 if one in a hundred is."),
          phiFact},
         {"SERVER.by-timeout", word, "trusted suspected",
          "What the timeout thinks of SERVER.", opinion<Detector::timeout>},
         {"SERVER.by-phi", word, "trusted suspected",
          "What phi thinks of SERVER.", opinion<Detector::phi>},
         {"SERVER.gaps", list, "NUMBER",
          "The gaps between SERVER's heartbeats that S1 has learnt from, in "
          "ms.",
          gapsLearnt},
         {"SERVER.mean", time, "",
          "How long S1 expects a gap of SERVER to be, with an acceptable "
          "pause.",
          ofGaps<&Gaps::mean>},
         {"SERVER.deviation", time, "",
          "By how much SERVER's gaps differ from their mean, for phi.",
          ofGaps<&Gaps::deviation>},
         {"SERVER.process", word, "up paused down", "What SERVER really does.",
          [](const World& world, const ServerId& id) -> Value {
              if (!world.cluster.up(id)) return "down";
              return world.paused(id) ? "paused" : "up";
          }}});
    facts.addOf(eachPair,
                {{"SERVER.sees.SERVER", word, "alive suspect dead",
                  FactMeaning("What SERVER thinks of SERVER",
                              ": the first of the second, with protocol swim."),
                  [](const World& world, const Pair& pair) -> Value {
                      if (!world.isSwim() || !world.cluster.up(pair.by))
                          return {};
                      return wordOf(world.seen(pair.by, pair.other).state);
                  }}});
    return facts;
}

std::vector<DeclaredGauge<World>> gauges() {
    return {
        {"false-timeout", "False alarms of the timeout", "suspicions",
         falseGauge<Detector::timeout>},
        {"false-phi", "False alarms of phi", "suspicions",
         falseGauge<Detector::phi>},
        {"false-swim", "False alarms of SWIM", "suspicions",
         falseGauge<Detector::swim>},
    };
}

}  // namespace lockstep::detector

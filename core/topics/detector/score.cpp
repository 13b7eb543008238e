// SPDX-License-Identifier: GPL-3.0-or-later
#include "detector/score.h"

namespace lockstep::detector {
namespace {

std::optional<Duration>& foundBy(World& world, Detector by, ServerId server) {
    return world.fates[server.index].found[static_cast<std::size_t>(by)];
}

// Whether a detector suspects the server now.
bool suspects(const World& world, Detector by, ServerId server) {
    if (by != Detector::swim) {
        return !world.isSwim() && world.watch(server).by(by).suspects;
    }
    if (!world.isSwim()) return false;
    for (const ServerId id : world.cluster.servers()) {
        const bool sees = id != server && world.cluster.up(id);
        if (sees && world.seen(id, server).state != State::alive) return true;
    }
    return false;
}

}  // namespace

void noteSuspicion(World& world, Detector by, ServerId server) {
    const auto& crashed = world.fates[server.index].crashed;
    if (!crashed) {
        ++world.score(by).falseAlarms;
        return;
    }
    auto& found = foundBy(world, by, server);
    if (!found) found = world.cluster.now - *crashed;
}

void noteTrust(World& world, Detector by, ServerId server) {
    foundBy(world, by, server).reset();
}

// Whoever suspects it already needs no time to find out.
void noteCrash(World& world, ServerId server) {
    world.fates[server.index].crashed = world.cluster.now;
    for (const Detector by :
         {Detector::timeout, Detector::phi, Detector::swim}) {
        if (suspects(world, by, server))
            foundBy(world, by, server) = Duration{};
    }
}

void noteRestart(World& world, ServerId server) {
    Fate& fate = world.fates[server.index];
    for (std::size_t i = 0; i < detectors; ++i) {
        if (!fate.found[i]) continue;
        world.scores[i].took += *fate.found[i];
        ++world.scores[i].found;
    }
    fate = {};
}

std::optional<Duration> detectionTime(const World& world, Detector by) {
    const auto which = static_cast<std::size_t>(by);
    Duration took = world.scores[which].took;
    std::int64_t count = world.scores[which].found;
    for (const Fate& fate : world.fates) {
        if (!fate.found[which]) continue;
        took += *fate.found[which];
        ++count;
    }
    if (count == 0) return std::nullopt;
    return took / count;
}

}  // namespace lockstep::detector

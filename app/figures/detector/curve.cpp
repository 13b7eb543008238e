// SPDX-License-Identifier: GPL-3.0-or-later
#include "detector/phi.h"
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

constexpr int pointsOfACurve = 400;
constexpr int gapsShown = 8;

}  // namespace

lockstep::Duration timeoutInForce(const World& world) {
    return world.flaws.has(core::Flaw::hastyTimeout) ? world.settings.interval
                                                     : world.settings.timeout;
}

lockstep::Duration curveSpan(const World& world) {
    return gapsShown * std::max(world.settings.interval, world.settings.timeout / 3);
}

lockstep::Time curveStart(const World& world) {
    return std::max(world.cluster.now - curveSpan(world), lockstep::Time{});
}

std::vector<PhiPoint> phiCurve(const World& world, ServerId server, lockstep::Time from) {
    const core::Watch& watch = world.watch(server);
    const auto& heard = watch.heard;
    std::size_t first = heard.size();
    while (first > 0 && (first == heard.size() || heard[first].at > from))
        --first;
    std::vector<PhiPoint> points;
    for (std::size_t i = first; i < heard.size(); ++i) {
        const lockstep::Time begins = std::max(heard[i].at, from);
        const lockstep::Time ends = i + 1 < heard.size() ? heard[i + 1].at : world.cluster.now;
        const core::Gaps gaps = core::gapsOf(watch, world.settings, heard[i].learnt);
        const auto steps = 2 + pointsOfACurve * (ends - begins) / curveSpan(world);
        for (int at = 0; at <= steps; ++at) {
            const lockstep::Time time = begins + (ends - begins) * at / steps;
            points.push_back({time, core::phi(time - heard[i].at, gaps)});
        }
    }
    return points;
}

}  // namespace lockstep::figures::detector

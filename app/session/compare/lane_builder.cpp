// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/compare/lane_builder.h"

#include <algorithm>

#include "script/reader.h"
#include "session/compare/variables.h"

namespace lockstep::session {

std::optional<LaneBuilder> LaneBuilder::start(const experiment::Experiment& comparison,
                                              const Catalog& catalog, std::string& error) {
    constexpr Step narratedSteps = 20'000;
    LaneBuilder builder;
    for (const experiment::Lane& lane : comparison.lanes) {
        const experiment::Variant variant = variantOf(comparison, lane, catalog);
        const auto script = readVariant(variant, catalog, error);
        if (!script) return std::nullopt;
        if (builder.players_.empty())
            builder.measures_ = measuresFor(comparison, *script::open(*script));
        const std::string name = laneName(lane, script->topic->info());
        builder.names_.push_back(name.empty() ? unnamedLane(builder.players_.size()) : name);
        builder.players_.push_back(std::make_unique<experiment::VariantPlayer>(
            *script, variant, builder.measures_, experiment::RunLimits{maxSteps, narratedSteps}));
    }
    return builder;
}

void LaneBuilder::work(std::optional<std::chrono::milliseconds> slice) {
    constexpr Step stepsPerTurn = 100;
    constexpr Step shortLane = 2000;
    const auto began = std::chrono::steady_clock::now();
    // The lane that is furthest behind goes next, so that stopped lanes are equally long.
    const auto isBehind = [](const auto& a, const auto& b) {
        return std::pair(a->isDone(), a->timeline().time()) <
               std::pair(b->isDone(), b->timeline().time());
    };
    while (!isDone()) {
        experiment::VariantPlayer& player =
            **std::min_element(players_.begin(), players_.end(), isBehind);
        player.advance(stepsPerTurn);
        if (slice && player.timeline().step() > shortLane &&
            std::chrono::steady_clock::now() - began > *slice)
            return;
    }
}

bool LaneBuilder::isDone() const {
    return std::all_of(players_.begin(), players_.end(),
                       [](const auto& player) { return player->isDone(); });
}

double LaneBuilder::progress() const {
    double sum = 0;
    for (const auto& player : players_)
        sum += player->progress();
    return sum / static_cast<double>(players_.size());
}

std::string LaneBuilder::checkMeasure(const std::string& id) const {
    for (const experiment::Measure& measure : measures_)
        if (measure.id == id) return measureError(measure, players_.front()->timeline());
    return {};
}

Lanes LaneBuilder::finish() {
    std::vector<Lanes::Lane> lanes;
    Time longest{};
    Time limit = Time::max();
    for (const auto& player : players_) {
        const Time end = player->timeline().time();
        // Lanes are compared only for as long as all of them were simulated.
        if (!player->isDone() || player->timeline().step() > maxSteps) limit = std::min(limit, end);
        longest = std::max(longest, end);
        experiment::MeasuredRun run = player->finish();
        const std::uint64_t fingerprint = experiment::fingerprintOf({run.readings(), run.notes});
        lanes.push_back({std::move(run), names_[lanes.size()], end, fingerprint});
    }
    return {std::move(lanes), measures_, std::min(longest, limit)};
}

}  // namespace lockstep::session

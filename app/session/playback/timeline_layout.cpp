// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/timeline_layout.h"

#include <algorithm>

namespace lockstep::session {
namespace {

// A diamond or label whose left edge may be anywhere from `lowest` to `highest`.
struct TrackItem {
    std::size_t index = 0;
    double left = 0;  // preferred, until the row is spread
    double lowest = 0;
    double highest = 0;
    double width = 0;
};

// Adds the item if the row then still fits.
void addIfRoom(std::vector<TrackItem>& row, const TrackItem& item) {
    const auto isLater = [&](const TrackItem& other) { return other.index > item.index; };
    const auto added = row.insert(std::find_if(row.begin(), row.end(), isLater), item);
    double edge = row.front().lowest;
    for (const TrackItem& other : row) {
        edge = std::max(edge, other.lowest);
        if (edge > other.highest) {
            row.erase(added);
            return;
        }
        edge += other.width;
    }
}

// Neighbors that overlap share the move, as far as their limits allow.
void spreadRow(std::vector<TrackItem>& row) {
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
}

}  // namespace

double estimateLabelWidth(const std::string& label) {
    constexpr double perCharacter = 6.6;
    return perCharacter * static_cast<double>(label.size());
}

std::vector<TimelineMilestone> placeDiamonds(const std::vector<TimelineMilestone>& candidates,
                                             double width) {
    std::vector<TrackItem> row;
    for (int rank = 0; rank <= lastMilestoneRank; ++rank) {
        for (std::size_t i = 0; i < candidates.size(); ++i) {
            const double x = candidates[i].x;
            if (candidates[i].rank == rank)
                addIfRoom(row, {i, x, x, std::min(width, x + 2 * diamondPitch), diamondPitch});
        }
    }
    spreadRow(row);
    std::vector<TimelineMilestone> placed;
    placed.reserve(row.size());
    for (const TrackItem& item : row) {
        placed.push_back(candidates[item.index]);
        placed.back().x = item.left;
    }
    return placed;
}

void placeLabels(std::vector<TimelineMilestone>& milestones, double width) {
    constexpr double gap = 12;
    constexpr double inset = 1;
    std::vector<TrackItem> row;
    for (int rank = 0; rank <= lastMilestoneRank; ++rank) {
        for (std::size_t i = 0; i < milestones.size(); ++i) {
            const TimelineMilestone& milestone = milestones[i];
            if (milestone.rank != rank || milestone.label.empty()) continue;
            const double length = milestone.labelWidth;
            const double lowest = std::max(-labelOverhang, milestone.x + inset - length);
            const double highest = std::min(width + labelOverhang - length, milestone.x - inset);
            addIfRoom(row, {i, milestone.x - length / 2, lowest, highest, length + gap});
        }
    }
    spreadRow(row);
    auto next = row.begin();
    for (std::size_t i = 0; i < milestones.size(); ++i) {
        if (next != row.end() && next->index == i) {
            milestones[i].labelLeft = (next++)->left;
        } else {
            milestones[i].label.clear();
        }
    }
}

}  // namespace lockstep::session

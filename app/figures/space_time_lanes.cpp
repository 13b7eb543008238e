// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/space_time_lanes.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>

namespace lockstep::figures {
namespace {

struct Party {
    std::string lane;
    bool isSender = false;
};

std::optional<Party> partyOf(const MessageView& message) {
    if (message.from != message.to || message.fromRole.empty() == message.toRole.empty()) return {};
    const bool isSender = message.toRole.empty();
    const std::string& name = isSender ? message.fromRole : message.toRole;
    // Clients are numbered, and there can be thousands, so they share one lane.
    const bool isClient = name.back() >= '0' && name.back() <= '9';
    return Party{isClient ? "clients" : name, isSender};
}

std::map<MessageId, Party> partiesIn(const History& run, const SpaceTimeHistory& history) {
    std::set<Step> sendingSteps;
    for (const SpaceTimeLine& line : history.lines) {
        if (line.from == line.to) sendingSteps.insert(line.sentAt);
    }
    std::map<MessageId, Party> parties;
    if (sendingSteps.empty()) return parties;
    const auto collect = [&](const MessageView& message) {
        if (const auto party = partyOf(message)) parties.emplace(message.id, *party);
    };
    const Step first = history.rows.front().step;
    run.visitSteps(first, std::max(first, *sendingSteps.rbegin()),
                   [&](Step step, const AnyWorld& before, const AnyWorld& after, const Events&) {
                       if (step == first && sendingSteps.contains(0)) before.visitMessages(collect);
                       if (sendingSteps.contains(step)) after.visitMessages(collect);
                   });
    return parties;
}

}  // namespace

std::vector<std::string> addLanes(const Moment& moment, SpaceTimeHistory& history) {
    const std::map<MessageId, Party> parties = partiesIn(*moment.history, history);
    std::vector<std::string> lanes;
    for (const auto& [id, party] : parties) {
        const auto place = std::lower_bound(lanes.begin(), lanes.end(), party.lane);
        if (place == lanes.end() || *place != party.lane) lanes.insert(place, party.lane);
    }
    for (SpaceTimeLine& line : history.lines) {
        const auto found = parties.find(line.id);
        if (found == parties.end()) continue;
        const Party& party = found->second;
        const auto index = std::find(lanes.begin(), lanes.end(), party.lane) - lanes.begin();
        const ServerId lane{static_cast<std::uint16_t>(moment.after->serverCount() +
                                                       static_cast<std::size_t>(index))};
        (party.isSender ? line.from : line.to) = lane;
        for (SpaceTimeRow& row : history.rows) {
            const bool sends = row.step == line.sentAt && !row.where && !row.ofMessage;
            if (party.isSender ? sends : row.taken == line.id) row.where = lane;
        }
    }
    return lanes;
}

}  // namespace lockstep::figures

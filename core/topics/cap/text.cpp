// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "cap/world.h"

namespace lockstep::cap {

// [clock]
// A server's clock shows the true time plus its offset. With the skewed-clocks
// flaw, the first server's clock is a minute fast unless an offset is set.
std::int64_t clockOf(const World& world, ServerId server) {
    constexpr Duration fast = std::chrono::minutes(1);
    const auto isSet = [](const Server& one) { return one.offset != 0; };
    const bool isFast =
        world.flaws.has(Flaw::skewedClocks) && server.index == 0 &&
        std::none_of(world.servers.begin(), world.servers.end(), isSet);
    return world.cluster.now.count() +
           (isFast ? fast.count() : world.at(server).offset);
}
// [clock]

std::string textOf(const World&, const Stamp& stamp) {
    const std::string when = stamp.isCounted()
                                 ? std::to_string(stamp.count)
                                 : toMilliseconds(Duration(stamp.clock));
    return when + ".C" + std::to_string(stamp.client + 1);
}

std::string textOf(const World& world, const Versions& versions) {
    std::string text;
    for (const Version& version : versions) {
        text += text.empty() ? "" : " ";
        text += world.setup->symbols.text(version.value);
    }
    return text.empty() ? "none" : text;
}

std::string textOf(const World& world, const Row& row) {
    return std::string(world.setup->symbols.text(row.key)) + '=' +
           textOf(world, row.versions);
}

std::string textOf(const World& world, const Rows& rows) {
    std::string text;
    for (const Row& row : rows)
        text += (text.empty() ? "" : ", ") + textOf(world, row);
    return text.empty() ? "none" : text;
}

}  // namespace lockstep::cap

// SPDX-License-Identifier: GPL-3.0-or-later
// Who may be picked: what is known by hand, from failures, from checks.
#include "balance/health.h"

#include <algorithm>

#include "balance/claims.h"
#include "balance/events.h"

namespace lockstep::balance {
namespace {

// nginx looks at whole seconds.
std::int64_t seconds(Duration duration) { return duration.count() / 1'000'000; }

// [max-fails]
// After max-fails failures, a server is marked down until fail-timeout has
// passed since it was last tried. A single request then tests it again.
bool disabledByFailures(const World& world, const Server& server) {
    const Settings& settings = world.settings;
    return settings.maxFails != 0 && server.fails >= settings.maxFails &&
           seconds(world.cluster.now) - server.checked <=
               seconds(settings.failTimeout);
}
// [max-fails]

// nginx picks the only server there is, whatever it did.
bool single(const World& world) { return world.servers.size() == 1; }

// [outlier]
// As in Envoy (outlier_detection_impl.cc), enough consecutive failures eject a
// server immediately. The nth ejection lasts n times the base time, up to 300
// seconds. Only a percentage of the servers may be ejected at once. Since Envoy
// 1.28, this limit also applies to the first ejection, unless always-one is on.
void ejectOutlier(World& world, ServerId id, const Playing& playing) {
    const Settings& settings = world.settings;
    Server& server = world.server(id);
    if (!settings.outlierFailures || server.ejected ||
        server.failuresInARow < *settings.outlierFailures) {
        return;
    }
    const auto ejected = static_cast<std::uint64_t>(
        std::count_if(world.servers.begin(), world.servers.end(),
                      [](const Server& one) { return one.ejected; }));
    const std::uint64_t may = std::max<std::uint64_t>(
        settings.alwaysOne ? 1 : 0,
        world.servers.size() * settings.ejectionMost / 1'000'000);
    if (ejected >= may) {
        server.failuresInARow = 0;
        say(playing, events.notEjected,
            "{server} is failing but is not ejected. Ejecting it would exceed "
            "the limit on ejected servers, which is {most}.",
            id, may);
        return;
    }
    server.ejected = true;
    ++server.ejections;
    const Duration most =
        std::max(Duration(300'000'000), settings.ejectionTime);
    if (settings.ejectionTime * server.backoff < most) ++server.backoff;
    const Duration time =
        std::min(most, settings.ejectionTime * server.backoff);
    server.ejectedUntil = world.cluster.now + time;
    say(playing, events.wasEjected,
        "The load balancer ejects {server} for {time}. Its count of "
        "consecutive failures has reached {failures}.",
        id, time, server.failuresInARow);
}
// [outlier]

}  // namespace

bool healthy(const World& world, ServerId id) {
    const Server& server = world.server(id);
    if (server.down || server.checkedDown || server.ejected) return false;
    return single(world) || !disabledByFailures(world, server);
}

bool usable(const World& world, ServerId id, bool panics) {
    return !world.server(id).down && (panics || healthy(world, id));
}

bool areAllUsable(World& world) {
    const auto isSpecial = [](const Server& server) {
        return server.down || server.checkedDown || server.ejected ||
               server.backup || server.fails > 0;
    };
    bool& isKnown = world.allUsable.isKnown;
    isKnown = isKnown || std::none_of(world.servers.begin(),
                                      world.servers.end(), isSpecial);
    return isKnown;
}

// [backup]
// Backup servers take over when no primary server is healthy. As in nginx, the
// algorithm then spreads the requests over all of them. HAProxy uses only the
// first healthy backup, unless its option allbackups is set.
bool runsOnBackups(const World& world) {
    bool hasPrimary = false;
    bool hasHealthyBackup = false;
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        const bool isBackup = world.servers[i].backup;
        if (!isBackup && healthy(world, {i})) return false;
        hasPrimary = hasPrimary || !isBackup;
        hasHealthyBackup = hasHealthyBackup || healthy(world, {i});
    }
    return hasHealthyBackup || !hasPrimary;
}
// [backup]

// [panic]
// The threshold applies to the servers in use: the primaries or the backups.
bool inPanic(const World& world) {
    if (!world.settings.panic) return false;
    const bool usesBackups = runsOnBackups(world);
    std::uint64_t all = 0;
    std::uint64_t well = 0;
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        if (world.servers[i].backup != usesBackups) continue;
        ++all;
        if (healthy(world, {i})) ++well;
    }
    return well * 1'000'000 < *world.settings.panic * all;
}
// [panic]

void noteTry(World& world, ServerId id) {
    Server& server = world.server(id);
    const std::int64_t now = seconds(world.cluster.now);
    if (now - server.checked > seconds(world.settings.failTimeout)) {
        server.checked = now;
    }
}

// [note-end]
// As in nginx (ngx_http_upstream_free_round_robin_peer), a failure lowers the
// server's effective weight. A success clears the failure count only if
// fail-timeout has passed since the last failure.
void noteEnd(World& world, ServerId id, bool badly, const Playing& playing) {
    Server& server = world.server(id);
    const std::uint32_t maxFails = world.settings.maxFails;
    if (!badly) {
        server.failuresInARow = 0;
        if (server.accessed >= server.checked) return;
        if (maxFails != 0 && server.fails >= maxFails) warmUp(world, id);
        server.fails = 0;
        return;
    }
    stopWatching(world);
    ++server.failuresInARow;
    world.allUsable = {};
    if (!single(world)) {
        ++server.fails;
        server.accessed = seconds(world.cluster.now);
        server.checked = server.accessed;
        if (maxFails != 0) server.effectiveWeight -= server.weight / maxFails;
        server.effectiveWeight =
            std::max<std::int64_t>(0, server.effectiveWeight);
        if (maxFails != 0 && server.fails == maxFails) {
            say(playing, events.wasDisabled,
                "The load balancer marks {server} down for {time}. Its failure "
                "count has reached the limit of {fails}.",
                id, world.settings.failTimeout, server.fails);
        }
    }
    ejectOutlier(world, id, playing);
}
// [note-end]

// [checks]
// Consecutive failed checks take a server out of rotation, and consecutive
// successful checks bring it back (fall and rise in HAProxy).
void runChecks(World& world, const Playing& playing) {
    std::uint32_t passed = 0;
    bool hasChanged = false;
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        Server& server = world.servers[i];
        const bool answers =
            world.up({i}) && !server.hangs && !server.hasBrokenCheck;
        if (answers) ++passed;
        if (answers != server.checkedDown) {
            server.checksInARow = 0;
            continue;
        }
        const std::uint32_t needed =
            answers ? world.settings.rise : world.settings.fall;
        if (++server.checksInARow < needed) continue;
        server.checksInARow = 0;
        server.checkedDown = !answers;
        world.allUsable = {};
        hasChanged = true;
        stopWatching(world);
        if (answers) {
            server.fails = 0;
            warmUp(world, {i});
            say(playing, events.foundUp,
                "{server} returns to the rotation. It is passing its health "
                "checks again.",
                ServerId{i});
        } else {
            say(playing, events.foundDown,
                "The load balancer marks {server} as unhealthy. The server "
                "is failing its health checks.",
                ServerId{i});
        }
    }
    if (hasChanged) return;
    say(playing, events.checked,
        "The load balancer runs its health checks. Servers that passed: "
        "{passed} of {servers}.",
        passed, world.servers.size());
}
// [checks]

// [sweep]
// A server returns when its ejection expires. Each sweep that finds a server in
// rotation shortens its next ejection by one base time.
void sweepEjected(World& world, const Playing& playing) {
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        Server& server = world.servers[i];
        if (!server.ejected) {
            if (server.backoff > 0) --server.backoff;
            continue;
        }
        if (world.cluster.now < server.ejectedUntil) continue;
        server.ejected = false;
        server.failuresInARow = 0;
        server.fails = 0;
        warmUp(world, {i});
        say(playing, events.cameBack,
            "{server} returns to the rotation. Its ejection has expired.",
            ServerId{i});
    }
}
// [sweep]

void warmUp(World& world, ServerId id) {
    world.server(id).warmSince = world.cluster.now;
    world.server(id).saved = 0;
}

bool anyWarmsUp(const World& world) {
    if (!world.settings.slowStart) return false;
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        if (warmth(world, {i}) < 1000) return true;
    }
    return false;
}

// [slow-start]
// As in Envoy (applySlowStartFactor), the weight grows in proportion to the
// time since the server joined, with a minimum of 10%.
std::int64_t warmth(const World& world, ServerId id) {
    if (!world.settings.slowStart) return 1000;
    const Duration whole = *world.settings.slowStart;
    const Duration since = world.cluster.now - world.server(id).warmSince;
    if (since >= whole) return 1000;
    return std::max<std::int64_t>(100, since.count() * 1000 / whole.count());
}
// [slow-start]

const char* healthText(const World& world, ServerId id) {
    const Server& server = world.server(id);
    if (server.down) return "down";
    if (server.checkedDown) return "checked-down";
    if (server.ejected) return "ejected";
    if (!healthy(world, id)) return "failed";
    return "up";
}

}  // namespace lockstep::balance

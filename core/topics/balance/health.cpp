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
// After max-fails failures a server gets no requests until fail-timeout has
// passed since it was last tried. Then a single request tries it again.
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
// Envoy (outlier_detection_impl.cc): a number of failures in a row ejects a
// server at once: for the base time at first, for twice as long the next time,
// and so on up to 300 seconds. Only a part of all servers may be ejected at
// once. Since 1.28 that holds for the first one too, unless one may always be
// ejected.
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
            "{server} is not ejected. The most that may be ejected at once: "
            "{most}.",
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
        "{server} is ejected for {time}. Failures in a row: {failures}.", id,
        time, server.failuresInARow);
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

// [panic]
bool inPanic(const World& world) {
    if (!world.settings.panic) return false;
    std::uint64_t well = 0;
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        if (healthy(world, {i})) ++well;
    }
    return well * 1'000'000 < *world.settings.panic * world.servers.size();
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
// ngx_http_upstream_free_round_robin_peer: a failure lowers the effective
// weight, and a success only forgives failures from before the server was tried
// again.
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
    if (!single(world)) {
        ++server.fails;
        server.accessed = seconds(world.cluster.now);
        server.checked = server.accessed;
        if (maxFails != 0) server.effectiveWeight -= server.weight / maxFails;
        server.effectiveWeight =
            std::max<std::int64_t>(0, server.effectiveWeight);
        if (maxFails != 0 && server.fails == maxFails) {
            say(playing, events.wasDisabled,
                "{server} gets no requests for {time}. It has failed as often "
                "as max-fails allows: {fails}.",
                id, world.settings.failTimeout, server.fails);
        }
    }
    ejectOutlier(world, id, playing);
}
// [note-end]

// [checks]
// A number of bad answers in a row takes a server out, and a number of good
// ones brings it back (haproxy: fall and rise).
void runChecks(World& world, const Playing& playing) {
    for (std::uint16_t i = 0; i < world.servers.size(); ++i) {
        Server& server = world.servers[i];
        const bool answers = world.up({i}) && !server.hangs;
        if (answers != server.checkedDown) {
            server.checksInARow = 0;
            continue;
        }
        const std::uint32_t needed =
            answers ? world.settings.rise : world.settings.fall;
        if (++server.checksInARow < needed) continue;
        server.checksInARow = 0;
        server.checkedDown = !answers;
        stopWatching(world);
        if (answers) {
            server.fails = 0;
            warmUp(world, {i});
            say(playing, events.foundUp,
                "{server} answers its health checks again.", ServerId{i});
        } else {
            say(playing, events.foundDown,
                "{server} is taken out: it does not answer its health checks.",
                ServerId{i});
        }
    }
}
// [checks]

// [sweep]
// A server whose time is over comes back. One that has not failed since the
// last sweep is forgiven one ejection, so its next one will be shorter.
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
        say(playing, events.cameBack, "{server} is no longer ejected.",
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
// Envoy (applySlowStartFactor): from a tenth of its weight to all of it, evenly
// over the time.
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

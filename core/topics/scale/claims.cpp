// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "scale/topic.h"
#include "scale/work.h"

namespace lockstep::scale {
namespace {

using Broken = const Breach&;

void endsOnce(const World&, const World& world, Broken broken) {
    const std::uint64_t open = world.waiting + world.working;
    const std::uint64_t ended = world.totals.finished + world.rejected;
    if (world.arrived == ended + open) return;
    broken("Of {jobs} jobs {ended} have ended and {open} are open.",
           world.arrived, ended, open);
}

void nobodyIdles(const World&, const World& world, Broken broken) {
    // A split job holds all workers, including those that wait for it.
    if (world.waiting == 0 || world.split.isRunning()) return;
    const std::size_t there =
        std::min<std::size_t>(world.settings.workers, world.workers.size());
    for (std::size_t i = 0; i < there; ++i) {
        if (world.workers[i].job != noSlot) continue;
        broken("Worker {worker} stands idle, and {jobs} jobs wait.",
               static_cast<std::uint32_t>(i + 1), world.waiting);
        return;
    }
}

// What all waited together is what waited at each moment, added up: both sides
// are the same area, once cut across and once along.
void littlesLaw(const World&, const World& world, Broken broken) {
    const Duration stillWaiting =
        world.cluster.now * world.waiting - world.ghosts.arrivals;
    const Duration byJobs = world.totals.waited + stillWaiting;
    const Duration byTime = totalsOf(world).waiting;
    if (byJobs == byTime) return;
    broken("Added up, the jobs waited for {jobs}, and the queue for {queue}.",
           byJobs, byTime);
}

void countsTheWait(const World& before, const World& after, Broken broken) {
    const Ghosts& last = after.ghosts;
    if (after.totals.finished == before.totals.finished ||
        last.measured == last.tookInAll) {
        return;
    }
    broken("A job took {all} for whoever sent it, and {measured} were noted.",
           last.tookInAll, last.measured);
}

}  // namespace

std::vector<DeclaredClaim<World>> claims() {
    return {
        {"ends-once", "Each job ends once",
         "A job waits, is worked on, is done or is turned away.", "counting",
         endsOnce},
        {"nobody-idles", "Nobody stands idle",
         "No worker is free while a job waits.", "Kleinrock 1975", nobodyIdles},
        {"littles-law", "Little's law",
         "As many jobs wait on average as come in the time that one waits.",
         "Little 1961", littlesLaw},
        {"counts-the-wait", "Waiting counts",
         "How long a job took includes how long it waited.", "common sense",
         countsTheWait},
    };
}

}  // namespace lockstep::scale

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
    broken(
        "The job counts do not add up: {jobs} arrived, {ended} finished or "
        "rejected, and {open} still in the system.",
        world.arrived, ended, open);
}

void nobodyIdles(const World&, const World& world, Broken broken) {
    // A split job holds all workers, including those that wait for it.
    if (world.waiting == 0 || world.split.isRunning()) return;
    const std::size_t there =
        std::min<std::size_t>(world.settings.workers, world.workers.size());
    for (std::size_t i = 0; i < there; ++i) {
        if (world.workers[i].job != noSlot) continue;
        broken(
            "W{worker} is idle, although the number of waiting jobs is {jobs}.",
            static_cast<std::uint32_t>(i + 1), world.waiting);
        return;
    }
}

const char* whyWorkersMayIdle(const World&, const World& world) {
    if (world.settings.queues == Queues::shared) return nullptr;
    return "each worker has its own queue";
}

// What all waited together is what waited at each moment, added up: both sides
// are the same area, once cut across and once along.
void littlesLaw(const World&, const World& world, Broken broken) {
    const Duration stillWaiting =
        world.cluster.now * world.waiting - world.ghosts.arrivals;
    const Duration byJobs = world.totals.waited + stillWaiting;
    const Duration byTime = totalsOf(world).waiting;
    if (byJobs == byTime) return;
    broken(
        "The jobs waited {jobs} in total, but the queue length integrated over "
        "time is {queue}.",
        byJobs, byTime);
}

void countsTheWait(const World& before, const World& after, Broken broken) {
    const Ghosts& last = after.ghosts;
    if (after.totals.finished == before.totals.finished ||
        last.measured == last.tookInAll) {
        return;
    }
    broken(
        "A job's latency was {all}, but the server recorded only {measured}.",
        last.tookInAll, last.measured);
}

}  // namespace

std::vector<DeclaredClaim<World>> claims() {
    return {
        {"ends-once", "Conservation of jobs",
         "Every job that has arrived is in exactly one state: waiting, in "
         "service, finished, or rejected.",
         "flow balance", endsOnce},
        {"nobody-idles", "Work conservation",
         "No worker is idle while a job is waiting.", "Kleinrock 1975",
         nobodyIdles, whyWorkersMayIdle},
        {"littles-law", "Little's law",
         "The mean queue length equals the arrival rate times the mean wait.",
         "Little 1961", littlesLaw},
        {"counts-the-wait", "Latency includes queueing delay",
         "The latency recorded for a job is its wait plus its service time.",
         "definition of latency", countsTheWait},
    };
}

}  // namespace lockstep::scale

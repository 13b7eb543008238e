// SPDX-License-Identifier: GPL-3.0-or-later
#include "scale/work.h"

#include <algorithm>

#include "requests/arrivals.h"
#include "scale/events.h"

namespace lockstep::scale {
namespace {

// Before anything changes, the totals go up to now.
void count(World& world) {
    world.totals = totalsOf(world);
    world.counted = world.cluster.now;
}

Duration drawWork(World& world) {
    const Duration mean = world.settings.service;
    if (world.settings.distribution == Distribution::constant) return mean;
    return requests::exponential(world.traffic, mean);
}

// [begin]
// With contention or coherency, concurrent jobs are not independent. The N busy
// workers run their N jobs as one batch, which has a single serial part and a
// single exchange, and each job takes as long as that batch.
Duration timeInBatch(const World& world, Duration work) {
    const Ticks batch = runToEnd(scheduleFor(world.settings, world.working));
    return Duration(static_cast<std::int64_t>(
        static_cast<double>(work.count()) * static_cast<double>(batch) /
        static_cast<double>(ticksPerWorker)));
}

void begin(World& world, WorkerNumber number, Slot slot,
           const Playing& playing) {
    Worker& worker = world.workers[number];
    worker.job = slot;
    ++world.working;
    Job job = world.jobs[slot];
    const Time now = world.cluster.now;
    job.began = now;
    job.next = noSlot;
    world.jobs.set(slot, job);
    ++world.totals.begun;
    world.totals.waited += now - job.arrived;
    world.split.isLatest = false;
    const Duration takes = timeInBatch(world, job.work);
    const Duration stalled = std::max(world.stalledUntil - now, Duration{});
    world.ends.set(number, world.cluster.after(stalled + takes));
    say(playing, events.began, "W{worker} starts job {job}.", number + 1,
        job.number);
}
// [begin]

void enqueue(World& world, Line& line, Slot slot) {
    requests::enqueue(world.jobs, line, slot);
    ++world.waiting;
    world.ghosts.arrivals += world.jobs[slot].arrived;
}

Slot dequeue(World& world, Line& line) {
    const Slot slot = line.firstWaiting;
    requests::leaveQueue(world.jobs, line, slot);
    --world.waiting;
    world.ghosts.arrivals -= world.jobs[slot].arrived;
    return slot;
}

// [one-queue]
// A free worker takes the oldest job in the shared queue. If each worker has a
// separate queue instead, one can be idle while jobs wait for another.
Slot nextFor(World& world, Worker& worker) {
    if (worker.line.waiting > 0) return dequeue(world, worker.line);
    if (world.line.waiting > 0) return dequeue(world, world.line);
    return noSlot;
}
// [one-queue]

// So many workers are there; one that is too many may still be at work.
std::uint32_t usable(const World& world) {
    return std::min(world.settings.workers,
                    static_cast<std::uint32_t>(world.workers.size()));
}

// A free worker, or as many as there are if there is none.
WorkerNumber freeWorker(const World& world) {
    const std::uint32_t there = usable(world);
    if (world.working >= world.workers.size()) return there;
    if (world.split.isRunning()) return there;
    WorkerNumber number = 0;
    while (number < there && world.workers[number].job != noSlot)
        ++number;
    return number;
}

// A design with separate queues breaks no rule.
Sentence ofOwnQueues(const World& world, Sentence sentence) {
    if (world.settings.queues == Queues::separate) sentence.flaw.reset();
    return sentence;
}

void sayWaits(const World& world, const Job& job, const Line& line,
              const Playing& playing) {
    if (world.hasOwnQueues() && freeWorker(world) < usable(world)) {
        say(playing, events.waits,
            ofOwnQueues(
                world,
                {Flaw::ownQueues,
                 "Job {job} joins a busy worker's queue at position {place}, "
                 "although W{idle} is idle. With a shared queue, W{idle} would "
                 "be put to work."}),
            job.number, line.waiting, freeWorker(world) + 1);
    } else {
        say(playing, events.waits,
            "Job {job} joins the queue at position {place}.", job.number,
            line.waiting);
    }
}

void sayFinished(WorkerNumber number, const Job& job, Duration inAll,
                 Duration measured, const Playing& playing) {
    if (measured != inAll) {
        say(playing, events.finished,
            {Flaw::forgetsTheWait,
             "W{worker} finishes job {job} with a latency of {time} but "
             "reports only {reported}. A correct measurement would include the "
             "time in the queue."},
            number + 1, job.number, inAll, measured);
    } else {
        say(playing, events.finished,
            "W{worker} finishes job {job} with a latency of {time}.",
            number + 1, job.number, inAll);
    }
}

// Where a job that has come goes.
void place(World& world, Slot slot, const Playing& playing) {
    const bool own = world.hasOwnQueues();
    const WorkerNumber chosen =
        own ? static_cast<WorkerNumber>(
                  world.cluster.random.below(usable(world)))
            : freeWorker(world);
    const bool isFree = !world.split.isRunning() && chosen < usable(world) &&
                        world.workers[chosen].job == noSlot;
    if (isFree) {
        begin(world, chosen, slot, playing);
        return;
    }
    Line& line = own ? world.workers[chosen].line : world.line;
    enqueue(world, line, slot);
    sayWaits(world, world.jobs[slot], line, playing);
}

void take(World& world, WorkerNumber number, const Playing& playing) {
    if (number >= usable(world) || world.split.isRunning()) return;
    const Slot next = nextFor(world, world.workers[number]);
    if (next != noSlot) {
        begin(world, number, next, playing);
    } else if (world.hasOwnQueues() && world.waiting > 0) {
        say(playing, events.staysIdle,
            ofOwnQueues(
                world,
                {Flaw::ownQueues,
                 "W{worker} sits idle while work waits in another worker's "
                 "queue. With a shared queue, it would take the oldest waiting "
                 "job."}),
            number + 1);
    }
}

// Jobs of a line that nobody serves any more wait with all others.
void joinLines(World& world) {
    for (WorkerNumber number = 0; number < world.workers.size(); ++number) {
        Line& line = world.workers[number].line;
        if (world.hasOwnQueues() && number < usable(world)) continue;
        while (line.waiting > 0)
            enqueue(world, world.line, dequeue(world, line));
    }
}

// [client]
// A closed-loop client sends its next job once it has a response and its
// interval has passed. It skips any jobs that fall due while it is waiting.
void answer(World& world, const Job& job, const Playing& playing) {
    if (job.client == 0) return;
    const Time now = world.cluster.now;
    const Duration pace = world.settings.pace.value_or(Duration{});
    const Duration rest = job.arrived + pace - now;
    if (rest > Duration{}) {
        world.sending.set(job.client, world.cluster.after(rest));
    } else {
        sendNext(world, job.client, playing);
    }
}
// [client]

}  // namespace

Schedule scheduleFor(const Settings& settings, std::uint32_t workers) {
    return startSchedule(workers, settings.contention, settings.coherency);
}

Law lawOf(const Settings& settings) {
    const auto service = static_cast<double>(settings.service.count());
    return {settings.contention / 1e6, settings.coherency / 1e6, 1e6 / service};
}

Totals totalsOf(const World& world) {
    Totals totals = world.totals;
    const Duration passed = world.cluster.now - world.counted;
    totals.waiting += passed * world.waiting;
    totals.working += passed * world.working;
    totals.there += passed * std::max(world.settings.workers, world.working);
    return totals;
}

void measureAnew(World& world) {
    count(world);
    world.since = world.cluster.now;
    world.before = world.totals;
    world.times.clear();
}

// [arrive]
void arrive(World& world, std::uint32_t client, const Playing& playing) {
    count(world);
    const std::uint32_t number = ++world.arrived;
    const Duration work = drawWork(world);
    const auto& limit = world.settings.queue;
    const bool full =
        limit && world.waiting >= *limit && freeWorker(world) >= usable(world);
    if (full) {
        ++world.rejected;
        say(playing, events.rejected,
            "Job {job} is rejected. The queue is full.", number);
        // A closed-loop client tries again after one service time.
        if (client != 0)
            world.sending.set(client,
                              world.cluster.after(world.settings.service));
        return;
    }
    const Slot slot = world.jobs.take();
    world.jobs.set(slot, {number, client, world.cluster.now, {}, work, noSlot});
    place(world, slot, playing);
}
// [arrive]

// [finish]
void finish(World& world, WorkerNumber number, const Playing& playing) {
    count(world);
    Worker& worker = world.workers[number];
    const Job job = world.jobs[worker.job];
    const Time now = world.cluster.now;
    world.jobs.giveBack(worker.job);
    world.ends.remove(number);
    worker.job = noSlot;
    --world.working;
    const Duration inAll = now - job.arrived;
    const bool forgets = world.has(Flaw::forgetsTheWait);
    const Duration measured = forgets ? now - job.began : inAll;
    world.ghosts.tookInAll = inAll;
    world.ghosts.measured = measured;
    ++world.totals.finished;
    world.totals.latency += measured;
    world.times.add(measured);
    world.latencyLog.add(inAll);
    sayFinished(number, job, inAll, measured, playing);
    take(world, number, playing);
    answer(world, job, playing);
}
// [finish]

void sendNext(World& world, std::uint32_t client, const Playing& playing) {
    world.sending.remove(client);
    if (client > world.settings.clients.value_or(0)) {
        world.clients.set(client, false);
        return;
    }
    arrive(world, client, playing);
}

void startArrivals(World& world) {
    world.arrival = requests::arrivalTimer(world.cluster, world.traffic,
                                           world.settings.arrivals);
}

void startWork(World& world, const Playing& playing) {
    count(world);
    if (world.workers.size() < world.settings.workers)
        world.workers.resize(world.settings.workers);
    joinLines(world);
    for (WorkerNumber number = 0; number < usable(world); ++number) {
        if (world.workers[number].job == noSlot) take(world, number, playing);
    }
    const std::uint32_t clients = world.settings.clients.value_or(0);
    while (world.clients.size() <= clients)
        world.clients.pushBack(false);
    for (std::uint32_t client = 1; client <= clients; ++client) {
        if (world.clients[client]) continue;
        world.clients.set(client, true);
        arrive(world, client, playing);
    }
}

// [stall]
void stall(World& world, Duration length) {
    const Time now = world.cluster.now;
    world.stalledUntil = std::max(world.stalledUntil, now) + length;
    if (world.split.isRunning()) world.split.tasks.due += length;
    for (WorkerNumber number = 0; number < world.workers.size(); ++number) {
        const Timer* timer = world.ends.find(number);
        if (!timer) continue;
        Timer later = *timer;
        later.due += length;
        world.ends.set(number, later);
    }
}
// [stall]

}  // namespace lockstep::scale

// SPDX-License-Identifier: GPL-3.0-or-later
#include "scale/schedule.h"

#include <algorithm>

namespace lockstep::scale {
namespace {

// [phases]
// The serial part is a single task. The parallel part is cut into one piece per
// worker. Then each worker sends its result to every other worker.
void createTasks(Schedule& schedule) {
    const std::uint32_t workers = schedule.workers;
    const Ticks job = workers * ticksPerWorker;
    const Ticks serial = job * schedule.contention / 1'000'000;
    switch (schedule.phase) {
        case Phase::serial:
            schedule.tasksLeft = 1;
            schedule.taskLength = serial;
            break;
        case Phase::parallel:
            schedule.tasksLeft = workers;
            schedule.taskLength = (job - serial) / workers;
            break;
        case Phase::exchange:
            schedule.tasksLeft = workers * (workers - 1);
            schedule.taskLength = job * schedule.coherency / 1'000'000;
            break;
        case Phase::done:
            schedule.tasksLeft = 0;
            schedule.taskLength = 0;
            break;
    }
}
// [phases]

void skipFinishedPhases(Schedule& schedule) {
    while (schedule.phase != Phase::done &&
           (schedule.tasksLeft == 0 || schedule.taskLength == 0)) {
        const int next = static_cast<int>(schedule.phase) + 1;
        schedule.phase = static_cast<Phase>(next);
        createTasks(schedule);
    }
}

}  // namespace

const char* phaseName(Phase phase) {
    constexpr const char* names[] = {"serial", "parallel", "exchange", "done"};
    return names[static_cast<int>(phase)];
}

Schedule startSchedule(std::uint32_t workers, std::uint32_t contention,
                       std::uint32_t coherency) {
    Schedule schedule{workers, contention, coherency, Phase::serial};
    createTasks(schedule);
    skipFinishedPhases(schedule);
    return schedule;
}

// [tasks]
// A worker runs one task at a time. If a phase has fewer tasks than there are
// workers, the remaining workers wait for the next phase.
std::uint32_t busyWorkers(const Schedule& schedule) {
    return std::min(schedule.workers, schedule.tasksLeft);
}

void finishTasks(Schedule& schedule) {
    const std::uint32_t finished = busyWorkers(schedule);
    schedule.elapsed += schedule.taskLength;
    schedule.tasksLeft -= finished;
    if (schedule.phase == Phase::exchange)
        schedule.messagesDelivered += finished;
    skipFinishedPhases(schedule);
}
// [tasks]

Ticks runToEnd(Schedule schedule) {
    while (schedule.phase != Phase::done)
        finishTasks(schedule);
    return schedule.elapsed;
}

std::uint32_t roundsDone(const Schedule& schedule) {
    return schedule.messagesDelivered / schedule.workers;
}

// Each round shifts by one more worker, so nobody receives two at once.
std::uint32_t receiverOf(const Schedule& schedule, std::uint32_t sender,
                         std::uint32_t round) {
    return (sender + round + 1) % schedule.workers;
}

}  // namespace lockstep::scale

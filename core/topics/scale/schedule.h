// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

// Schedules the tasks of one job on several workers. Nothing here uses Amdahl's
// law or the Universal Scalability Law: both follow from the schedule.
namespace lockstep::scale {

// A phase starts when every task of the previous phase has finished.
enum class Phase : std::uint8_t { serial, parallel, exchange, done };
const char* phaseName(Phase phase);

// Time is counted in ticks. With N workers, the whole job is N million ticks of
// work, so that every task takes a whole number of ticks.
using Ticks = std::int64_t;
inline constexpr Ticks ticksPerWorker = 1'000'000;

struct Schedule {
    std::uint32_t workers = 1;
    std::uint32_t contention = 0;  // the serial part, in millionths of the job
    std::uint32_t coherency = 0;   // one message, in millionths of the job
    Phase phase = Phase::done;
    std::uint32_t tasksLeft = 0;  // in this phase, including the running ones
    Ticks taskLength = 0;
    Ticks elapsed = 0;  // when the running tasks started
    std::uint32_t messagesDelivered = 0;

    bool operator==(const Schedule&) const = default;
};

Schedule startSchedule(std::uint32_t workers, std::uint32_t contention,
                       std::uint32_t coherency);

// The number of workers that have a task. The others are idle.
std::uint32_t busyWorkers(const Schedule& schedule);

// Advances to the end of the running tasks and starts the next ones.
void finishTasks(Schedule& schedule);

// Runs the remaining tasks and returns the time at which the job ends.
Ticks runToEnd(Schedule schedule);

// The number of rounds of the exchange that have finished.
std::uint32_t roundsDone(const Schedule& schedule);

// The worker that receives the sender's message in a round of the exchange.
// Workers and rounds count from 0.
std::uint32_t receiverOf(const Schedule& schedule, std::uint32_t sender,
                         std::uint32_t round);

}  // namespace lockstep::scale

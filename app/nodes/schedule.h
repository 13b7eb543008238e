// SPDX-License-Identifier: GPL-3.0-or-later
// A schedule is a run without the nodes' outputs: a scenario, and the requests and faults that
// happen at given times. It can therefore be played against a different version of the program.
#pragma once

#include <atomic>
#include <climits>
#include <memory>
#include <string>
#include <vector>

#include "nodes/program.h"

namespace lockstep::nodes {

inline constexpr Duration defaultRunTime = std::chrono::seconds(10);

struct TimedCommand {
    Time time{};
    std::string line;  // an action, as in a script
    // How many of the steps that are due at exactly this time come first.
    int stepsBefore = INT_MAX;
    bool needsIdleClient = false;  // a random request, which is left out if the clients are busy
};

struct Schedule {
    Scenario scenario;
    std::vector<TimedCommand> commands = {};  // sorted by time
    Time finish = defaultRunTime;             // when the recovery and the final checks begin
};

// What the user or a search did in a run, up to the end of its current branch.
Schedule scheduleOf(const Timeline& timeline);

struct PlayedCommand {
    Step step = 0;
    TimedCommand command;
    bool isFault = false;  // as opposed to a request or a repair
};
// The requests, faults and repairs up to a step. Unlike scheduleOf(), this does not replay the run.
std::vector<PlayedCommand> commandsUpTo(const Timeline& timeline, Step last);

// A fact or value in an invariant that no node logged.
struct EmptyCheck {
    std::string subject;
    std::string message;
};

struct Verdict {
    // A run is `unchecked` if it violated nothing, but has an empty check.
    enum class Kind { passed, violated, programError, interrupted, unchecked };
    Kind kind = Kind::passed;
    Step step = 0;
    Time time{};
    int invariant = -1;   // an index into Timeline::invariants()
    std::string node;     // the one that caused a program error
    std::string message;  // a violation's explanation, or an error that starts with the node's name
    bool isUndecided = false;                // a history was too large to check for linearizability
    std::vector<std::string> warnings = {};  // each is one line without a final period
    std::vector<EmptyCheck> emptyChecks = {};  // `message` is that of the first
};

std::string requestLimitWarning(std::size_t limit, Time reached);

// The first violation on the current branch, or else the error that stopped the run.
Verdict verdictOf(const Timeline& timeline);
// The step of that violation or error, wherever the run is now. It is 0 if there is none.
Step failingStep(const Timeline& timeline);

struct PlayedRun {
    std::shared_ptr<Timeline> timeline;  // still attached; null if the scenario is invalid
    std::vector<Fault> faults;           // why it is invalid
    Verdict verdict;
    std::vector<std::string> skipped;  // commands that were not possible, each with the reason
};

struct PlayOptions {
    const std::atomic<bool>* cancel = nullptr;
    // A search needs only the verdict, and skips the narration and the repeatability check.
    bool isTrial = false;
    // Whether that check covers every node, or only the busiest.
    bool replaysAllNodes = false;
};

// Plays until the workload is complete, or to the first violation or error.
PlayedRun play(const TopicInterface& topic, const Schedule& schedule, const Program& program,
               const PlayOptions& options = {});

// The same for a run that has already begun. It ignores the schedule's scenario, and the commands
// whose time has passed.
void complete(PlayedRun& run, const Schedule& schedule, const PlayOptions& options = {});

}  // namespace lockstep::nodes

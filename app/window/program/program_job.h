// SPDX-License-Identifier: GPL-3.0-or-later
// The work behind the "Run my program" dialog. It uses no widgets, so it runs on a worker thread.
#pragma once

#include <QString>
#include <memory>
#include <optional>

#include "nodes/search.h"

namespace lockstep::window {

// In the order of the dialog's tabs.
enum class ProgramAction { run, search, repeat, attach };

struct ProgramJob {
    ProgramAction action = ProgramAction::run;
    nodes::Program program;
    nodes::Schedule schedule;     // searching and attaching use only its scenario
    nodes::SearchOptions search;  // its cancel flag applies to every action
    bool failedBefore = false;    // the schedule to repeat comes from a run that failed
};

struct ProgramResult {
    enum class Status { passed, violated, error, canceled };

    Status status = Status::passed;
    QString message;
    // A new run to show, with the program attached. Null if there is nothing to show.
    std::shared_ptr<Timeline> timeline = {};
    // What was played. A run that stops early contains only the beginning of it.
    std::optional<nodes::Schedule> schedule = {};
    bool listsSchedule = false;
};

// For ProgramAction::attach, this only checks that the program starts.
ProgramResult runJob(const TopicInterface& topic, const ProgramJob& job);

}  // namespace lockstep::window

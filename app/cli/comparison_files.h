// SPDX-License-Identifier: GPL-3.0-or-later
// The input and output that compare, sweep and export share. A function that fails prints one
// error.
#pragma once

#include <functional>

#include "cli/arguments.h"
#include "experiment/findings.h"
#include "experiment/sweep.h"

namespace lockstep::cli {

// A comparison file, or a ready-made id unless there is a file of the same name.
bool namesComparison(const std::string& name);
// Reads the first argument. A script gives an experiment with one lane.
std::optional<experiment::Experiment> openExperiment(const Arguments& arguments,
                                                     const Catalog& catalog);

struct ComparisonOutput {
    enum class Kind { csv, json, chart, lesson };

    Kind kind = Kind::csv;
    std::function<bool(const experiment::Findings&)> write = {};  // for a chart or a lesson
};

// Reads -o and the options for a chart. A chart may need qtExporter(), so call this before
// reading or printing anything.
std::optional<ComparisonOutput> chooseOutput(const Arguments& arguments);
std::optional<ComparisonOutput> chartOutput(const Arguments& arguments);
// Call it after reading the inputs, which must not be replaced.
bool canWriteOutput(const Arguments& arguments);
// A chart needs numbers.
bool canPlot(const Arguments& arguments, const experiment::Measure& measure,
             const TopicInfo& topic);

// These return the exit code.
int runSweep(const Arguments& arguments, experiment::Experiment comparison,
             const ComparisonOutput& output, const Catalog& catalog);
int exportComparison(const Arguments& arguments);

}  // namespace lockstep::cli

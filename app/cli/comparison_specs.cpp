// SPDX-License-Identifier: GPL-3.0-or-later
// The table's entries for comparisons and sweeps.
#include "cli/specs.h"

namespace lockstep::cli {
namespace {

constexpr Choice comparisonInput{Source::comparisons, ".lockstep .lockstep-compare .txt"};

constexpr OptionSpec comparisonOutput{
    .name = "-o",
    .value = "OUT",
    .summary =
        "output file: .csv for the data, .json for the verdict, .svg, .png, .pdf or .pptx for a "
        "chart, or .md for a block "
        "to paste into a lesson",
    .choice = {Source::files, ".csv .json .svg .png .pdf .pptx .md"},
    .heading = "Output",
    .alsoCalled = "--out --output --file"};
constexpr OptionSpec chartUse{.name = "--for",
                              .value = "LAYOUT",
                              .summary = "size the chart for a slide, half-slide, column or poster",
                              .choice = {Source::words, "slide half-slide column poster"}};
constexpr OptionSpec chartSize{
    .name = "--size", .value = "WxH", .summary = "size in points (default: 960x640)"};
constexpr OptionSpec chartScale{
    .name = "--scale", .value = "FACTOR", .summary = "scale factor, from 0.1 to 16"};
constexpr OptionSpec chartTheme{.name = "--theme",
                                .value = "NAME",
                                .summary = "light, dark, projector, print or mono",
                                .choice = {Source::words, "light dark projector print mono"}};
constexpr OptionSpec chartTransparent{.name = "--transparent",
                                      .summary = "use a transparent background"};
constexpr OptionSpec chartOutlines{.name = "--outlines", .summary = "convert text to outlines"};

constexpr OptionSpec compareOptions[] = {
    {.name = "--flaw",
     .value = "FLAW",
     .summary = "toggle a flaw in the second run",
     .choice = {Source::flaws},
     .repeats = true},
    {.name = "--set",
     .value = "SETTING=VALUE",
     .summary = "change a setting in the second run, or in every lane of a saved comparison",
     .choice = {Source::dials},
     .repeats = true},
    {.name = "--measure",
     .value = "FACT",
     .summary = "the fact or measure for the verdict and the chart (see lockstep topics TOPIC)",
     .choice = {Source::measures}},
    {.name = "--json", .summary = "print the result as one line of JSON"},
    comparisonOutput,
    chartUse,
    chartSize,
    chartScale,
    chartTheme,
    chartTransparent,
    chartOutlines,
};
constexpr Example compareExamples[] = {
    {"lockstep compare run.lockstep --flaw {flaw}", "compare a run with and without a flaw"},
    {"lockstep compare run.lockstep other.lockstep", "compare two scripts"},
    {"lockstep compare run.lockstep --set loss=20% -o loss.svg", "also draw both runs over time"},
};

constexpr OptionSpec sweepOptions[] = {
    {.name = "--vary",
     .value = "SETTING=V1,V2,...",
     .summary =
         "the values to try. SETTING can also be servers, flaw (names or none), flaw.NAME "
         "(on or off), SERVER.NAME for a given value, PART.NAME, or 'FROM->TO.NAME' in quotes",
     .choice = {Source::variables},
     .repeats = true,
     .alsoCalled = "--set"},
    {.name = "--seeds", .value = "N", .summary = "use the seeds from 1 to N (default: 10)"},
    {.name = "--measure",
     .value = "FACT,...",
     .summary = "the facts or measures to read at the end of each run (see lockstep topics TOPIC)",
     .choice = {Source::measures},
     .repeats = true},
    {.name = "--warm-up",
     .value = "TIME",
     .summary = "leave the start of each run out of the measures, such as 30s",
     .alsoCalled = "--warmup"},
    {.name = "--hash-keys",
     .summary = "replace hand-placed positions with hashed servers and at least 5,000 "
                "hashed keys, and print the new script"},
    {.name = "--threads",
     .value = "N",
     .summary = "number of threads (default: one per core); does not affect the result"},
    {.name = "--list", .summary = "list the ready-made comparisons and sweeps"},
    comparisonOutput,
    {.name = "--chart",
     .value = "KIND",
     .summary = "spread (the default) draws the first measure's median and range, distribution "
                "draws its individual runs, and trade-off plots it against the second measure",
     .choice = {Source::words, "spread distribution trade-off"}},
    chartUse,
    chartSize,
    chartScale,
    chartTheme,
    chartTransparent,
    chartOutlines,
};
constexpr Example sweepExamples[] = {
    {"lockstep sweep run.lockstep --vary loss=0%,5% --seeds 20 --measure messages-sent",
     "print one CSV row for each of 40 runs"},
    {"lockstep sweep run.lockstep --vary servers=3,5,7 --measure messages-sent -o cost.svg",
     "plot the number of messages against the cluster's size"},
    {"lockstep sweep --list", "list the ids that you can use instead of a script"},
};

constexpr CommandSpec comparisonSpecs[] = {
    {.name = "compare",
     .run = compareRuns,
     .summary = "compare two runs and show where they diverge",
     .description =
         "Reports the number of steps, messages and invariant violations in two runs, the first "
         "step at which they differ, the topic's measures, and a verdict. The second run is either "
         "another script or the same script with different flaws or settings.\n\n"
         "Given a .lockstep-compare file or an id from lockstep sweep --list, reports the measures "
         "and verdict of its lanes.",
     .rest = {"SCRIPT [OTHER]", 1, 2, "a script, plus a second script, --flaw or --set",
              comparisonInput},
     .options = compareOptions,
     .examples = compareExamples,
     .alsoCalled = "diff"},
    {.name = "sweep",
     .run = sweepSettings,
     .summary = "measure a script over many settings and seeds",
     .description =
         "Runs a script with every combination of the values and seeds, as if its header had them. "
         "Writes a chart, or a CSV table with one row per run and the columns SETTING..., seed and "
         "FACT.... Without -o, prints the table. SCRIPT can also be a .lockstep-compare file or a "
         "ready-made id, whose choices the options override. If it varies nothing, its lanes are "
         "repeated over the seeds.\n\n"
         "The verdict estimates paired differences with 95% intervals, and names a winner only if "
         "the experiment passes its checks. Warnings go to standard error. If a run does not "
         "finish, misses an action or has a growing queue, the table gains a last column named "
         "warning. The script's "
         "expect lines are ignored. Ctrl+C stops the sweep and writes nothing.\n\n"
         "The limit is 100,000 runs and an estimated 2 billion steps in total. A larger sweep is "
         "refused before it starts.",
     .rest = {"SCRIPT|ID", 0, 1, "a script", comparisonInput},
     .options = sweepOptions,
     .examples = sweepExamples,
     .alsoCalled = "vary experiment batch"},
};

}  // namespace

std::span<const CommandSpec> comparisonCommands() { return comparisonSpecs; }

}  // namespace lockstep::cli

// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep run [--json|--cues] SCRIPT|-
#include "catalog/catalog.h"
#include "cli/arguments.h"
#include "cli/complaints.h"
#include "cli/console.h"
#include "cli/specs.h"
#include "script/json_lines.h"
#include "script/lines.h"
#include "script/reader.h"
#include "session/playback/cue_table.h"

namespace lockstep::cli {
namespace {

template <class Teller>
class ComplainingTeller final : public Complaining<Teller> {
public:
    using Complaining<Teller>::Complaining;

protected:
    void flushBefore() override { Teller::finish(); }
};

int statusOf(script::Outcome outcome) {
    switch (outcome) {
        case script::Outcome::done: return succeeded;
        case script::Outcome::failed:
        case script::Outcome::refused: return failed;
        case script::Outcome::stopped: return succeeded;
    }
    return failed;
}

template <class Teller>
int play(const std::string& file, const script::Script& script) {
    Output output;
    ComplainingTeller<Teller> teller(file,
                                     [&](std::string_view text) { return output.write(text); });
    const auto timeline = script::open(script);
    teller.start(script, *timeline);
    const auto outcome = script::Player(*timeline, teller).play(script.commands);
    if constexpr (std::is_same_v<Teller, script::Transcript>)
        teller.tellExemptions(timeline->topic().info());
    teller.finish();
    return output.finish(statusOf(outcome));
}

// Branch by branch, each with the cues of its own steps and notes.
int printCues(const std::string& file, const script::Script& script) {
    Complaining<script::Listener> listener(file);
    const auto timeline = script::open(script);
    const auto outcome = script::Player(*timeline, listener).play(script.commands);
    const lesson::Sandbox& content = lesson::builtInSandbox(timeline->topic().info().id);
    const session::PlacedNotes notes = session::notesOf(*timeline);
    const std::vector<BranchInfo> branches = timeline->branches();
    Output output;
    for (int number = 0; const BranchInfo& branch : branches) {
        timeline->switchTo(number, branch.tip);
        session::CueTable table(*timeline, content, notes);
        const std::span<const session::Cue> all = table.between(branch.fork, branch.tip);
        std::vector cues(all.begin(), all.end());
        std::erase_if(cues, [&](const session::Cue& cue) {
            return cue.branch != number || (number > 0 && cue.step == branch.fork &&
                                            cue.source != session::Cue::Source::note);
        });
        if (branches.size() > 1)
            output.write((number > 0 ? "\nBranch: " : "Branch: ") + branch.name + '\n');
        output.write(session::cueTableText(cues));
        ++number;
    }
    return output.finish(statusOf(outcome));
}

}  // namespace

int runScript(const Words& words) {
    const auto arguments = Arguments::read(words, "run");
    if (!arguments) return unreadable;
    if (arguments->has("--cues") && arguments->has("--json")) {
        complainOf("run", "--cues prints a table, not JSON; remove --json");
        return unreadable;
    }
    const std::string& file = arguments->rest().front();
    const auto text = readInput(file);
    if (!text) return unreadable;
    const Catalog catalog = allTopics();
    std::vector<Fault> faults;
    const auto script = script::readScript(*text, catalog, faults);
    if (!script) {
        complain(file, faults.front());
        return unreadable;
    }
    for (const std::string& remark : script->remarks)
        complain(file + ": " + remark);
    printHeaderWarnings(file, *script);
    if (arguments->has("--cues")) return printCues(file, *script);
    return arguments->has("--json") ? play<script::JsonLines>(file, *script)
                                    : play<script::Transcript>(file, *script);
}

}  // namespace lockstep::cli

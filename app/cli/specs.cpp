// SPDX-License-Identifier: GPL-3.0-or-later
// The table. In examples {topic} and {flaw} stand for a topic that can be explored and a rule of
// it that can be broken: no topic is named here.
#include "cli/specs.h"

#include <algorithm>
#include <iterator>

namespace lockstep::cli {
namespace {

constexpr Choice script{Source::files, ".lockstep .txt"};
constexpr Choice tables{Source::files, ".csv .tsv .txt .db .sqlite"};

constexpr OptionSpec json{.name = "--json", .summary = "write JSON, one object on each line"};
constexpr OptionSpec set{.name = "--set",
                         .value = "DIAL=VALUE",
                         .summary = "change a dial; lockstep topics TOPIC lists them",
                         .choice = {Source::dials},
                         .repeats = true};

constexpr OptionSpec listOptions[] = {json};

constexpr Example topicsExamples[] = {
    {"lockstep topics", "all topics, one on each line"},
    {"lockstep topics {topic}", "its dials, actions, facts, flaws, claims and events"},
    {"lockstep topics --json", "the same for all topics, to be read by another program"},
};

constexpr Example runExamples[] = {
    {"lockstep run run.lockstep", "the transcript of a script"},
    {"lockstep run --json - < run.lockstep",
     "a script from standard input, to be read by another program"},
};

constexpr OptionSpec checkOptions[] = {
    {.name = "--strict", .summary = "also check everything else that makes a good lesson"},
};
constexpr Example checkExamples[] = {
    {"lockstep check", "the lessons inside the program"},
    {"lockstep check --strict election.md", "a lesson that you are writing"},
};

constexpr OptionSpec exploreOptions[] = {
    {.name = "--topic",
     .value = "T",
     .summary = "start from a topic's beginning, instead of SCRIPT",
     .choice = {Source::topics},
     .heading = "Where to start"},
    {.name = "--servers", .value = "N", .summary = "how many servers there are, usually three"},
    set,
    {.name = "--flaw",
     .value = "F",
     .summary = "break a rule on purpose. Unless you also give a script, servers, dials or "
                "budgets, the search starts close to where that does harm",
     .choice = {Source::flaws},
     .repeats = true},
    {.name = "--budget",
     .value = "KIND=N,...",
     .summary = "how often something may happen on the way: loss, duplicate, crash, restart, "
                "partition, heal, and the topic's own actions, such as timeout. For what you leave "
                "out, the topic has its own numbers. Deliveries are not limited, and restarts and "
                "heals only if you name them",
     .choice = {Source::budgets},
     .repeats = true,
     .heading = "How far to look"},
    {.name = "--depth", .value = "N", .summary = "stop after this many actions in a row"},
    {.name = "--states", .value = "N", .summary = "stop after this many states"},
    {.name = "--memory", .value = "MB", .summary = "the most memory to use, usually 1024"},
    {.name = "--invariant",
     .value = "ID",
     .summary = "only look for a way to break this rule",
     .choice = {Source::invariants}},
    {.name = "--depth-first",
     .summary = "follow one way to its end, then the next. Without this the nearest states come "
                "first, and the way that is found is a shortest one",
     .heading = "In which order to look"},
    {.name = "--random",
     .value = "N",
     .summary = "try N ways at random, which go further but prove nothing"},
    {.name = "--seed", .value = "N", .summary = "choose different random ways"},
    {.name = "--symmetry", .summary = "count states that differ only in the servers' names as one"},
    {.name = "--threads",
     .value = "N",
     .summary = "usually one for each core; the result is always the same"},
    {.name = "--json", .summary = "write one line of JSON"},
};
constexpr Example exploreExamples[] = {
    {"lockstep explore --topic {topic} --flaw {flaw}", "what a broken rule can do"},
    {"lockstep explore run.lockstep --depth 3", "up to three actions after a script's end"},
};

constexpr OptionSpec compareOptions[] = {
    {.name = "--flaw",
     .value = "F",
     .summary = "switch a flaw on in the second run, or off if it is on",
     .choice = {Source::flaws},
     .repeats = true},
    set,
    {.name = "--json", .summary = "write one line of JSON"},
};
constexpr Example compareExamples[] = {
    {"lockstep compare run.lockstep --flaw {flaw}", "the same run with a rule broken"},
    {"lockstep compare run.lockstep other.lockstep", "the runs of two scripts"},
};

constexpr Example fitExamples[] = {
    {"lockstep fit load-test.csv", "the law that fits a load test best"},
    {"lockstep fit --json load-test.csv", "the same, to be read by another program"},
};

constexpr OptionSpec exportOptions[] = {
    {.name = "-o",
     .value = "OUT",
     .summary = "the file to write. Its name says the format: .pptx, .html, .mp4, .gif, .pdf, .svg "
                "or .png, and .csv for a chart's numbers. With %03d in its name there is a file "
                "for each moment",
     .choice = {Source::files, ".pptx .html .mp4 .gif .pdf .svg .png .csv"},
     .needed = true,
     .alsoCalled = "--out --output --file"},
    {.name = "--at",
     .value = "STEP|MILESTONE|TIME|STOP",
     .summary = "one point in the run, such as 12, 200ms or 'stop 3'. A milestone with .2 is the "
                "second of its kind",
     .choice = {Source::milestones},
     .heading = "What"},
    {.name = "--from",
     .value = "POINT",
     .summary = "begin there, as --at names it",
     .choice = {Source::milestones}},
    {.name = "--to", .value = "POINT", .summary = "end there", .choice = {Source::milestones}},
    {.name = "--each",
     .value = "WHAT",
     .summary = "a picture for each stop, milestone or step. Stops are the notes of a script, and "
                "what a lesson says, asks and answers. One export has at most 2,000",
     .choice = {Source::words, "stop milestone step"}},
    {.name = "--strip",
     .value = "N",
     .summary = "so many moments beside each other on one page, numbered and with their words"},
    {.name = "--page",
     .value = "N",
     .summary = "a page of a lesson, counted from 1; usually the last one, and of many moments "
                "all"},
    {.name = "--space-time",
     .summary =
         "the messages between the servers over time, up to --at or between --from and --to"},
    {.name = "--chart",
     .value = "ID",
     .summary = "a chart; a wrong ID lists the charts that there are"},
    {.name = "--for",
     .value = "USE",
     .summary = "slide draws whole slides, with their text; half-slide, column and poster size a "
                "picture and its labels for that use",
     .choice = {Source::words, "slide half-slide column poster"},
     .heading = "How it looks"},
    {.name = "--size", .value = "WxH", .summary = "in points, usually 960x640"},
    {.name = "--scale", .value = "F", .summary = "how many times as large, from 0.1 to 16"},
    {.name = "--theme",
     .value = "NAME",
     .summary = "light, dark, projector or print",
     .choice = {Source::words, "light dark projector print"}},
    {.name = "--diagram-only", .summary = "only the diagram, without a slide's text or a caption"},
    {.name = "--no-caption", .summary = "the same as --diagram-only"},
    {.name = "--no-notes", .summary = "leave out the speaker notes, as in a file for students"},
    {.name = "--no-logs", .summary = "no logs or other tables"},
    {.name = "--crop", .summary = "no empty room around the picture"},
    {.name = "--transparent", .summary = "no background"},
    {.name = "--outlines",
     .summary = "write text as shapes, for office programs, which do not have the fonts"},
    {.name = "--speed",
     .value = "S",
     .summary = "of a film, such as 1/50: a second shows 20 ms. Usually as fast as one can follow",
     .heading = "How it moves"},
    {.name = "--hold", .value = "SECONDS", .summary = "how long a film stays at a stop, usually 2"},
};
constexpr Example exportExamples[] = {
    {"lockstep export run.lockstep -o run.svg", "the picture where a script ends"},
    {"lockstep export election.md -o election.pptx", "slides to edit, one for each stop"},
    {"lockstep export election.md -o election.pdf --each stop", "your own lesson as a handout"},
    {"lockstep export run.lockstep -o run.html", "a page that steps through the run"},
    {"lockstep export run.lockstep -o run.mp4 --to 200ms", "a film of the first 200 ms"},
    {"lockstep export run.lockstep -o run-%03d.svg --each step", "a file for each step"},
    {"lockstep export run.lockstep -o run.pdf --strip 4 --for column", "four moments for a paper"},
};

constexpr OptionSpec rowsOptions[] = {
    {.name = "--load",
     .value = "FILE",
     .summary =
         "print the script with a put for each row of a CSV or SQLite file; - is standard input",
     .choice = tables},
    {.name = "--key", .value = "COLUMN", .summary = "the column with the keys"},
    {.name = "--value", .value = "COLUMN", .summary = "the column with the values"},
    {.name = "--table", .value = "NAME", .summary = "the table of an SQLite file"},
    {.name = "--encoding",
     .value = "NAME",
     .summary = "the encoding of a .csv file, if the file does not show it, such as windows-1250"},
    {.name = "--save",
     .value = "FILE",
     .summary = "write the rows that are there when the script ends to a .csv or .db file",
     .choice = tables},
    {.name = "--of", .value = "SERVER", .summary = "save only the rows of this server"},
};
constexpr Example rowsExamples[] = {
    {"lockstep rows store.lockstep --load rows.csv", "the script, with the rows added to it"},
    {"lockstep rows store.lockstep --save all.db", "the rows that are there when the script ends"},
};

constexpr OptionSpec importOptions[] = {
    {.name = "-o",
     .value = "RUN.lockstep",
     .summary = "the file to write, instead of standard output",
     .choice = {Source::files, ".lockstep"},
     .alsoCalled = "--out --output --file"},
    {.name = "--initial",
     .value = "VALUE",
     .summary = "for a Jepsen history, the value that every key starts with (default: nil)",
     .alsoCalled = "--init --initial-value --start"},
};
constexpr Example importExamples[] = {
    {"lockstep import server.log -o server.lockstep", "a log as a run, to step through"},
};

constexpr Example completionExamples[] = {
    {"lockstep completion bash > lockstep.bash",
     "write the completion, then run: source lockstep.bash"},
};

constexpr OptionSpec helpOptions[] = {
    {.name = "--man", .summary = "the manual page, for man -l"},
};
constexpr Example helpExamples[] = {
    {"lockstep help explore", "one command"},
    {"lockstep help --man > lockstep.1", "write the manual page, then run: man -l lockstep.1"},
};

constexpr CommandSpec commands[] = {
    {.name = "topics",
     .run = listTopics,
     .summary = "list the topics, or everything that a script can set and read in one of them",
     .description = "Lists the id and title of each topic. For a TOPIC it lists everything that a "
                    "script can set, do and read there. With --json it does that for every topic.",
     .rest = {"[TOPIC]", 0, 1, "a topic", {Source::topics}},
     .options = listOptions,
     .examples = topicsExamples,
     .alsoCalled = "topic ls list"},
    {.name = "lessons",
     .run = listLessons,
     .summary = "list the lessons",
     .description =
         "Lists the id and title of each lesson inside the program. You play them in the window.",
     .options = listOptions,
     .alsoCalled = "lesson ls list learn"},
    {.name = "run",
     .run = runScript,
     .summary = "play a script and print its transcript (- is standard input)",
     .description = "Plays a script and prints what happened: each step with what it changed and "
                    "why. The transcript is a script again. An expect that fails is reported, and "
                    "the script continues.",
     .rest = {"SCRIPT|-", 1, 1, "a script, or - for standard input", script},
     .options = listOptions,
     .examples = runExamples,
     .alsoCalled = "play start exec execute replay step"},
    {.name = "check",
     .run = checkLessons,
     .summary = "play and check lessons: all of them, or those in files and folders",
     .description = "Plays each lesson and reports what is not true in it. Without a PATH it "
                    "checks the lessons inside the program.",
     .rest = {"[PATH...]", 0, anyNumber, "lessons", {Source::files, ".md"}},
     .options = checkOptions,
     .examples = checkExamples,
     .alsoCalled = "test lint validate verify"},
    {.name = "explore",
     .run = explore,
     .summary = "search all orders of events for one that breaks a rule",
     .description = "Tries every order of events within budgets, from a topic's start or from "
                    "where a script ends, and looks for one that breaks a rule. If there is one, "
                    "it prints a script that shows it, and the exit code is 3.\n"
                    "\n"
                    "Ctrl+C ends the search and reports what was seen until then.",
     .rest = {"[SCRIPT]", 0, 1, "a script", script},
     .options = exploreOptions,
     .examples = exploreExamples,
     .alsoCalled = "search find model-check"},
    {.name = "compare",
     .run = compareRuns,
     .summary = "compare two runs: of two scripts, or of one script with other flaws and dials",
     .description = "Plays two runs. Reports how many steps and messages each took, and the first "
                    "step at which they differ. The second run is that of another script, or of "
                    "the same one with other flaws and dials.",
     .rest = {"SCRIPT [OTHER]", 1, 2, "a script, and another one or what to change", script},
     .options = compareOptions,
     .examples = compareExamples,
     .alsoCalled = "diff"},
    {.name = "fit",
     .run = fitLoadTest,
     .summary = "fit the Universal Scalability Law to a load test",
     .description =
         "Reads a table with the load and the throughput of each measurement, and finds the law "
         "whose curve is nearest to them. It answers sigma (contention), kappa (coherency), lambda "
         "(the throughput of one) and peak (the load at which the throughput is highest; none if "
         "kappa is 0).\n"
         "\n"
         "lockstep FILE opens the window with the measurements and the curve.",
     .rest = {"FILE|-", 1, 1, "a load test", {Source::files, ".csv .tsv .txt"}},
     .options = listOptions,
     .examples = fitExamples,
     .alsoCalled = "usl regress"},
    {.name = "export",
     .run = exportFigure,
     .summary = "save a run as slides, a web page, a film or a picture, or save a chart",
     .description =
         "Needs no display. Slides, web pages and videos show what the presentation shows: "
         "every stop of a run, or its milestones if it has no stops. A picture shows the end of a "
         "script "
         "or of a lesson's page, or any earlier point. An ID such as TOPIC/lecture names a "
         "built-in "
         "lesson.",
     .rest = {"SCRIPT|LESSON.md|ID",
              1,
              1,
              "a script, a lesson file or a built-in lesson's id",
              {Source::files, ".lockstep .txt .md"}},
     .options = exportOptions,
     .examples = exportExamples,
     .alsoCalled = "save draw picture image render plot"},
    {.name = "rows",
     .run = rows,
     .summary = "put the rows of a table into a script (--load), or save the rows that it ends "
                "with (--save)",
     .description =
         "For topics that store keys with their values: puts the rows of a CSV or SQLite file into "
         "a script, or saves the rows that are there when a script ends.",
     .rest = {"SCRIPT|-", 1, 1, "a script, or - for standard input", script},
     .options = rowsOptions,
     .examples = rowsExamples,
     .alsoCalled = "row load csv sqlite"},
    {.name = "import",
     .run = importFile,
     .summary = "turn a log, a history or a trace of another program into a script",
     .description = "Finds out what a file is and writes it as a script, which then runs, draws "
                    "and exports like any other. The window opens the same files. A line that has "
                    "no place in a script is reported, and nothing is written.\n"
                    "\n"
                    "The file can be {formats}.",
     .rest = {"FILE|-",
              1,
              1,
              "a file, or - for standard input",
              {Source::files, ".log .txt .edn .json .jsonl .csv .tsv"}},
     .options = importOptions,
     .examples = importExamples,
     .alsoCalled = "convert read"},
    {.name = "completion",
     .run = printCompletion,
     .summary = "print the completion for bash, zsh or fish",
     .description = "Prints a script for the shell, so that Tab completes commands, options, "
                    "topics, flaws, dials and files. An installed Lockstep already has it.\n"
                    "\n"
                    "The scripts call lockstep completion words -- WORD... to ask what the last "
                    "word could be. The answer has one suggestion on each line, with its meaning "
                    "after a tab. *.md stands for files.",
     .rest =
         {"SHELL", 1, anyNumber, "a shell: bash, zsh or fish", {Source::words, "bash zsh fish"}},
     .examples = completionExamples,
     .alsoCalled = "completions complete"},
    {.name = "help",
     .run = printHelp,
     .summary = "explain a command",
     .description = "Explains what a command does, with its options and examples. COMMAND --help "
                    "and COMMAND -h do the same.",
     .rest = {"[COMMAND]", 0, 1, "a command", {Source::commands}},
     .options = helpOptions,
     .examples = helpExamples,
     .alsoCalled = "man manual usage ?"},
    {.name = "version",
     .run = printVersion,
     .summary = "print the version",
     .description = "Prints the name of the program and its version. --version and -V do the same.",
     .alsoCalled = "about"},
};

}  // namespace

std::span<const CommandSpec> allCommands() { return commands; }

const CommandSpec* findCommand(std::string_view name) {
    const auto found = std::find_if(std::begin(commands), std::end(commands),
                                    [&](const CommandSpec& known) { return known.name == name; });
    return found == std::end(commands) ? nullptr : found;
}

const OptionSpec* findOption(const CommandSpec& command, std::string_view name) {
    for (const OptionSpec& option : command.options) {
        if (option.name == name) return &option;
    }
    return nullptr;
}

std::vector<std::string> wordsOf(std::string_view list) {
    std::vector<std::string> words;
    while (!list.empty()) {
        const std::size_t end = std::min(list.find(' '), list.size());
        if (end != 0) words.emplace_back(list.substr(0, end));
        list.remove_prefix(std::min(end + 1, list.size()));
    }
    return words;
}

}  // namespace lockstep::cli

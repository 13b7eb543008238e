// SPDX-License-Identifier: GPL-3.0-or-later
// The commands for running a course: their options, help text and examples.
#include "cli/specs.h"

namespace lockstep::cli {
namespace {

constexpr Choice lessonsAndPacks{Source::files, ".md .zip"};
constexpr std::string_view outputAliases = "--out --output --file";

constexpr OptionSpec newOptions[] = {
    {.name = "--topic",
     .value = "TOPIC",
     .summary = "the topic to simulate (see lockstep topics)",
     .choice = {Source::topics}},
    {.name = "--from",
     .value = "ID|DECK.md",
     .summary = "copy a built-in lesson, lecture or course (see lockstep lessons), or convert a "
                "slide deck",
     .choice = {Source::files, ".md"},
     .alsoCalled = "--copy --like --template"},
    {.name = "--tool",
     .value = "TOOL",
     .summary = "what the deck was written for: marp, reveal or slidev (default: a guess)",
     .choice = {Source::words, "marp reveal slidev"}},
};
constexpr Example newExamples[] = {
    {"lockstep new lesson week1.md --topic {topic}", "start a lesson with one question"},
    {"lockstep new lecture talk.md --from {topic}/lecture", "adapt a built-in lecture"},
    {"lockstep new course cs451", "start a course pack"},
    {"lockstep new nodes my-nodes", "copy the starter nodes for the programming exercises"},
};

constexpr OptionSpec publishOptions[] = {
    {.name = "-o",
     .value = "FOLDER|FILE.zip|FILE.html",
     .summary = "write a site for any web server, a zip of that site, or one self-contained page",
     .choice = {Source::files, ".zip .html"},
     .needed = true,
     .alsoCalled = outputAliases},
    {.name = "--scorm",
     .summary = "write a SCORM 1.2 package for a learning platform (needs -o FILE.zip)"},
    {.name = "--notes",
     .summary = "include the speaker notes, which every visitor can then read",
     .alsoCalled = "--with-notes --speaker-notes"},
    {.name = "--no-notes",
     .summary = "leave out the speaker notes (the default)",
     .alsoCalled = "--without-notes --strip-notes"},
    {.name = "--build-player",
     .summary = "in a source checkout, build a missing or outdated browser player without asking"},
    {.name = "--player",
     .value = "FOLDER",
     .summary = "use the browser player in FOLDER (default: the one installed with Lockstep)",
     .choice = {Source::files, "/"}},
};
constexpr Example publishExamples[] = {
    {"lockstep publish -o site", "create a website with the built-in courses"},
    {"lockstep publish election.md -o site", "create or update a website with your own lesson"},
    {"lockstep publish election.md -o election.html", "create one file that needs no web server"},
    {"lockstep publish election.md --scorm -o election.zip",
     "create a package for Moodle or Canvas"},
};

constexpr OptionSpec quizOptions[] = {
    {.name = "-o",
     .value = "FILE.xml|FILE.zip|FILE.pdf",
     .summary = "write Moodle XML, a QTI 1.2 package for Canvas, or a printable exam",
     .choice = {Source::files, ".xml .zip .pdf"},
     .alsoCalled = outputAliases},
    {.name = "--variants",
     .value = "N",
     .summary = "number of variants of each question, or versions of the exam (default: 1)",
     .alsoCalled = "--versions --count -n"},
    {.name = "--seed",
     .value = "S|random",
     .summary = "repeat an earlier export, whose seed is in its key (default: random)"},
    {.name = "--list", .summary = "print the questions with their numbers, instead of exporting"},
    {.name = "--questions",
     .value = "LIST",
     .summary = "export only these questions, in this order, such as 4,1-2 (default: all)",
     .alsoCalled = "--only --select --pick"},
    {.name = "--points",
     .value = "LIST",
     .summary = "points for every question, or for each in turn, such as 5,2,2 (default: 1)",
     .alsoCalled = "--marks"},
    {.name = "--key",
     .value = "FILE",
     .summary = "also write the answer key",
     .choice = {Source::files, ".pdf .csv"},
     .alsoCalled = "--answers --solutions"},
};
constexpr Example quizExamples[] = {
    {"lockstep quiz {topic} --variants 3 -o quiz.xml", "create a question bank for Moodle"},
    {"lockstep quiz election.md -o quiz.zip", "turn your own lesson into a Canvas quiz"},
    {"lockstep quiz {topic} --variants 2 -o exam.pdf --key key.pdf",
     "print two versions of an exam"},
};

constexpr OptionSpec gradeOptions[] = {
    {.name = "-o",
     .value = "FILE.csv",
     .summary = "write the grades to this file",
     .choice = {Source::files, ".csv"},
     .needed = true,
     .alsoCalled = outputAliases},
    {.name = "--roster",
     .value = "FILE",
     .summary = "fill in a copy of this grading worksheet, gradebook or class list",
     .choice = {Source::files, ".csv .tsv .txt"},
     .alsoCalled = "--gradebook --students"},
    {.name = "--column",
     .value = "NAME",
     .summary = "the column to fill in or add (default: a worksheet's grade, or the title)"},
    {.name = "--points", .value = "N", .summary = "scale the grades so that a perfect score is N"},
};
constexpr Example gradeExamples[] = {
    {"lockstep grade election.md submissions -o grades.csv", "grade a folder of results files"},
    {"lockstep grade election.md submissions --roster roster.csv -o grades.csv",
     "fill in your platform's gradebook"},
};

constexpr CommandSpec courseCommandTable[] = {
    {.name = "new",
     .run = createFromTemplate,
     .summary = "create a lesson, a lecture, a course pack or starter nodes",
     .description =
         "Writes a working example that you can check, open and edit. A lesson or a lecture is one "
         "Markdown file, and a course pack is a folder. The starter nodes are a folder of Python "
         "and JavaScript exercises to run with lockstep nodes. Existing files are never "
         "overwritten.\n\nIf a course's folder already holds lessons, only a course.md that lists "
         "them is added.\n\nWith --from DECK.md, a lecture is converted from Marp, reveal.js or "
         "Slidev Markdown. Its images are copied beside it, and whatever was guessed, moved or "
         "left out is listed with its line.",
     .rest = {"lesson|lecture|course|nodes PATH",
              2,
              2,
              "what to create (lesson, lecture, course or nodes) and its path",
              {Source::words, "lesson lecture course nodes"}},
     .options = newOptions,
     .examples = newExamples,
     .alsoCalled = "init create template copy"},
    {.name = "publish",
     .run = publishSite,
     .summary = "create a website where students take your lessons",
     .description =
         "Writes the browser version of Lockstep with your lessons. Each LESSON is a lesson file, "
         "a course pack "
         "or a built-in lesson's id. The lessons are checked first, and nothing is written if one "
         "has errors. Only the lessons and the course, glossary, practice and image files that "
         "they use "
         "are published, without comments and up to 50 MB in total.\n\nThe output folder must be "
         "new, empty, or a site "
         "that you published before. Updating a site leaves your other files in it untouched.",
     .rest = {"[LESSON|FOLDER...]", 0, anyNumber, "lessons", lessonsAndPacks},
     .options = publishOptions,
     .examples = publishExamples,
     .alsoCalled = "deploy site web website share scorm"},
    {.name = "quiz",
     .run = exportQuiz,
     .summary = "export questions for Moodle, Canvas or a printed exam",
     .description =
         "Simulates variants of each variable question, and exports them with their diagrams. Each "
         "argument is a lesson file, a course pack, a built-in lesson's id or a built-in course's "
         "topic. The same seed always produces the same questions and key, so keep it secret.",
     .rest = {"LESSON|COURSE...", 1, anyNumber, "a lesson or a course", lessonsAndPacks},
     .options = quizOptions,
     .examples = quizExamples,
     .alsoCalled = "exam moodle canvas qti questions"},
    {.name = "grade",
     .run = gradeResults,
     .summary = "grade the results files that students hand in",
     .description =
         "Recomputes each student's score from the recorded answers, replays their goals, and "
         "prints a class summary. COURSE is a course pack, a lesson file, a built-in lesson's id "
         "or a built-in course's topic. Each FILE is a results file or a folder or zip of them. "
         "Duplicate "
         "and damaged files are reported, and the rest are still graded.",
     .rest = {"COURSE FILE...",
              2,
              anyNumber,
              "a course and the students' results files",
              {Source::files, ".md .zip .txt"}},
     .options = gradeOptions,
     .examples = gradeExamples,
     .alsoCalled = "grades mark score gradebook results"},
};

}  // namespace

std::span<const CommandSpec> courseCommands() { return courseCommandTable; }

}  // namespace lockstep::cli

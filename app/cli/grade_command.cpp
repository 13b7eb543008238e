// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep grade COURSE FILE... -o FILE.csv [--roster FILE] [--column NAME] [--points N]
#include <algorithm>
#include <ctime>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "base/message.h"
#include "base/text.h"
#include "catalog/catalog.h"
#include "cli/arguments.h"
#include "cli/console.h"
#include "cli/sources.h"
#include "cli/specs.h"
#include "grading/class_summary.h"
#include "grading/gradebook.h"
#include "grading/roster.h"
#include "io/atomic_write.h"
#include "io/read_file.h"
#include "kernel/characters.h"
#include "lesson/pack.h"
#include "packs/uploads.h"
#include "table/number.h"
#include "table/records.h"

namespace lockstep::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t maxGradedFiles = 20'000;
constexpr double maxGradePoints = 1'000'000;

struct GradeOptions {
    std::string output;
    std::optional<std::string> roster;
    std::optional<std::string> column;
    std::optional<double> points;
};

// What is written, what is printed, and whether every student got a grade.
struct GradeOutcome {
    std::string file;
    std::string report;
    bool isComplete = true;
};

int refuseGrading(const std::string& reason) {
    complainOf("grade", grading::singleLine(reason));
    return unreadable;
}

bool isSameGradeFile(const fs::path& a, const fs::path& b) {
    std::error_code error;
    return fs::equivalent(a, b, error);
}

std::optional<double> parseGradePoints(const std::string& text) {
    const table::Record record{{text}, 1};
    std::optional<table::TableFault> error;
    const auto numbers = table::readNumbers({&record}, 0, ',', error);
    const double points = error || numbers.empty() ? 0 : numbers.front().value_or(0);
    if (points > 0 && points <= maxGradePoints) return points;
    return std::nullopt;
}

// These two return an error message, which is empty on success.
std::string readGradeOptions(const Arguments& arguments, GradeOptions& options) {
    options = {arguments.value("-o").value_or(""), arguments.value("--roster"),
               arguments.value("--column"), std::nullopt};
    if (options.column && !options.roster) return "--column needs --roster FILE";
    if (options.column && grading::singleLine(*options.column).empty())
        return "--column needs the name of a column";
    const auto points = arguments.value("--points");
    if (points) options.points = parseGradePoints(*points);
    if (!points || options.points) return {};
    return text::message("--points needs a number above 0 and at most 1,000,000, not {value}",
                         {{"value", shown(*points)}});
}

std::string checkGradeOutput(const GradeOptions& options, std::vector<std::string> inputs) {
    const std::string& output = options.output;
    const std::string extension = table::asName(fs::path(output).extension().string());
    const bool isLikeRoster = options.roster && (extension == ".tsv" || extension == ".txt");
    if (options.roster) inputs.push_back(*options.roster);
    std::error_code error;
    const bool holdsResults = fs::is_regular_file(output, error) &&
                              grading::isResultsFile(io::readFile(output, 64).bytes);
    if (holdsResults || std::any_of(inputs.begin(), inputs.end(), [&](const std::string& input) {
            return isSameGradeFile(input, output);
        })) {
        return text::message("writing {file} would overwrite an input; give -o another name",
                             {{"file", output}});
    }
    if (output.empty() || (!extension.empty() && extension != ".csv" && !isLikeRoster)) {
        return text::message("cannot write grades to {file}; give -o a name that ends in .csv",
                             {{"file", shown(output)}});
    }
    const auto failure = io::checkWritable(output);
    return failure ? failure->message() : std::string();
}

bool isSystemClutter(const fs::path& path) {
    return std::any_of(path.begin(), path.end(), [](const fs::path& part) {
        const std::string name = part.string();
        return name.starts_with("._") || name.starts_with(".git") || name.starts_with(".~lock.") ||
               table::hasAnyWord({name}, " .DS_Store .directory __MACOSX Thumbs.db desktop.ini ");
    });
}

// Stops once there are too many. Links to folders are not followed.
void findSubmittedFiles(const fs::path& folder, const GradeOptions& options,
                        std::vector<std::string>& paths, grading::Gradebook& gradebook) {
    std::error_code error;
    std::vector<fs::path> entries;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
        entries.push_back(at->path());
    // Reading it as a file reports the error.
    if (error) paths.push_back(folder.string());
    std::sort(entries.begin(), entries.end());
    for (const fs::path& path : entries) {
        if (paths.size() > maxGradedFiles) return;
        if (isSystemClutter(path.filename()) || isSameGradeFile(path, options.output) ||
            isSameGradeFile(path, options.roster.value_or(""))) {
            continue;
        }
        if (fs::is_directory(fs::symlink_status(path, error))) {
            findSubmittedFiles(path, options, paths, gradebook);
        } else if (fs::is_regular_file(path, error)) {
            paths.push_back(path.string());
        } else {
            gradebook.rejectFile(path.string(),
                                 "not a regular file; replace it with the file or folder itself");
        }
    }
}

void addSubmittedFile(const std::string& path, grading::Gradebook& gradebook) {
    constexpr std::size_t maxBytes = (grading::maxResultsMegabytes << 20U) + 1;
    if (isZipPath(path)) {
        const auto accept = [&](const std::string& name, std::string_view bytes) {
            gradebook.addFile(name, bytes);
        };
        const auto reject = [&](const std::string& name, const std::string& reason) {
            gradebook.rejectFile(name, reason);
        };
        return visitZippedUploads(path, {maxGradedFiles, maxBytes, isSystemClutter,
                                         grading::isResultsFile, accept, reject});
    }
    const io::ReadResult read = io::readFile(path, maxBytes);
    if (!read.error.empty()) return gradebook.rejectFile(path, read.error);
    gradebook.addFile(path, read.bytes);
}

// A lesson file is named apart from its pack, whose id may still be part of the lesson's.
std::string packIdFor(const LessonSource& source) {
    if (source.pack) return source.pack->id;
    if (source.isBuiltIn) return {};
    const auto folder = lesson::packFolderOf(fs::absolute(source.argument).parent_path());
    return folder ? lesson::readPack(*folder).pack.id : std::string();
}

std::string addGradedLessons(const LessonSource& source, grading::Grader& grader) {
    for (const lesson::LessonFile& file : source.lessons) {
        std::string error = grader.addLesson(file);
        if (!error.empty()) return error;
    }
    if (!grader.lessons().empty()) return {};
    return text::message(
        "{course} has no questions or goals to grade (lectures are not graded); name the lesson or "
        "course that the students took",
        {{"course", source.argument}});
}

std::optional<grading::Roster> openRoster(const std::string& path,
                                          const std::optional<std::string>& column,
                                          const std::string& title) {
    const io::ReadResult read = io::readFile(path, (grading::maxRosterMegabytes << 20U) + 1);
    table::TableFault error{0, read.error};
    auto roster = read.error.empty() ? grading::Roster::read(read.bytes, error) : std::nullopt;
    if (roster)
        error = {0, column ? roster->chooseColumn(*column) : roster->chooseDefaultColumn(title)};
    if (roster && error.message.empty()) return roster;
    const std::string line = error.line > 0 ? ':' + std::to_string(error.line) : std::string();
    refuseGrading(path + line + ": " + error.message);
    return std::nullopt;
}

std::string titledList(const std::string& title, const std::vector<std::string>& lines) {
    if (lines.empty()) return {};
    return '\n' + title + "\n  " + text::join(lines, "\n  ") + '\n';
}

// Returns what a perfect score is worth, and warns if the platform may disagree.
double chooseGradePoints(const grading::Roster& roster, const GradeOptions& options,
                         const std::vector<grading::GradedLesson>& lessons,
                         const grading::RosterMatch& match) {
    const auto warn = [&](const std::string& message) {
        complain(grading::singleLine(options.roster.value_or("") + ": " + message));
    };
    std::size_t possible = 0;
    // The lessons may have had other questions when the students took them.
    for (const auto& [row, entry] : match.matched)
        possible = std::max(possible, entry.total(lessons).possible);
    for (const grading::GradedLesson& graded : lessons)
        if (match.matched.empty()) possible += graded.outline.asked.size();
    const std::optional<double> listed = roster.pointsPossible();
    const double points = options.points.value_or(listed.value_or(static_cast<double>(possible)));
    const bool statesPoints = roster.addsColumn() && roster.platform() == grading::Platform::canvas;
    if (roster.addsColumn() && roster.platform() == grading::Platform::moodle) {
        warn("Moodle ignores new columns in a grading worksheet; leave out --column");
    } else if (listed && *listed != points) {
        warn(text::message("the column is worth {listed} points, but --points is {n}",
                           {{"listed", text::decimal(*listed)}, {"n", text::decimal(points)}}));
    } else if (!listed && !options.points && !statesPoints) {
        warn(text::message(
            "the roster gives no maximum grade, so a perfect score is written as {n}; if the "
            "assignment is out of 100 (Moodle's default), add --points 100",
            {{"n", possible}}));
    }
    return points;
}

std::string describeFilledColumn(const grading::Roster& roster,
                                 const std::map<std::size_t, double>& grades, double points) {
    std::string lines = text::message(
        "\nIdentified students by {columns}.\n"
        "Filled in {grades}, out of {points}, in the {kind} column {name}.",
        {{"columns", text::list(roster.identifyingColumns())},
         {"grades", text::count(grades.size(), "grade")},
         {"points", text::decimal(points)},
         {"kind", roster.addsColumn() ? "new" : "existing"},
         {"name", '"' + roster.columnName() + '"'}});
    const auto replaced = std::count_if(grades.begin(), grades.end(), [&](const auto& grade) {
        return roster.hasGrade(grade.first);
    });
    if (replaced > 0)
        lines += text::message("\nReplaced {grades}.",
                               {{"grades", text::count(replaced, "earlier grade")}});
    return lines;
}

GradeOutcome fillRoster(const grading::Roster& roster, const GradeOptions& options,
                        const std::vector<grading::GradedLesson>& lessons,
                        const std::vector<grading::GradedFile>& files) {
    const grading::RosterMatch match = grading::matchRoster(roster, files);
    for (const std::string& message : match.messages)
        complain(message);
    const double points = chooseGradePoints(roster, options, lessons, match);
    std::map<std::size_t, double> grades;
    std::vector<std::string> missing;
    std::vector<std::string> excused;
    std::vector<grading::GradebookEntry> everyone;
    for (std::size_t row = 0; row < roster.students().size(); ++row) {
        const auto found = match.matched.find(row);
        if (found != match.matched.end()) everyone.push_back(found->second);
        if (roster.isExcused(row)) {
            excused.push_back(roster.students()[row].label);
        } else if (found == match.matched.end()) {
            missing.push_back(roster.students()[row].label);
        } else {
            grades[row] = found->second.total(lessons).fraction() * points;
        }
    }
    for (const std::string& message : grading::describeEntries(lessons, everyone))
        complain(message);
    std::vector<std::string> unmatched;
    for (const grading::GradebookEntry& entry : match.unmatched) {
        everyone.push_back(entry);
        unmatched.push_back(
            text::message("{student}: {grade} ({file})",
                          {{"student", entry.label()},
                           {"grade", text::decimal(entry.total(lessons).fraction() * points)},
                           {"file", entry.paths()}}));
    }
    return {roster.filled(grades, points),
            grading::classSummary(lessons, everyone) +
                titledList("Handed in, but not matched (enter these grades yourself):", unmatched) +
                titledList("In the roster, but without results (left unchanged):", missing) +
                titledList("Excused (left unchanged):", excused) +
                describeFilledColumn(roster, grades, points),
            unmatched.empty()};
}

int gradeFiles(const std::vector<std::string>& paths, const GradeOptions& options,
               const std::optional<grading::Roster>& roster,
               const std::vector<grading::GradedLesson>& lessons, grading::Gradebook& gradebook) {
    // Nothing is printed until every file is read, because a zip restarts the command.
    for (const std::string& path : paths)
        addSubmittedFile(path, gradebook);
    const bool hasResults = !gradebook.files().empty();
    std::vector<grading::GradebookEntry> entries;
    if (!roster) entries = gradebook.finish();
    for (const std::string& message : gradebook.messages())
        complain(message);
    if (!hasResults)
        return refuseGrading("found no results files for this course, so nothing was written");
    const GradeOutcome outcome =
        roster ? fillRoster(*roster, options, lessons, gradebook.files())
               : GradeOutcome{grading::gradesCsv(lessons, entries, options.points),
                              grading::classSummary(lessons, entries), !gradebook.hasConflicts()};
    if (!writeFile(options.output, outcome.file)) return unreadable;
    std::string report =
        outcome.report +
        text::message("\nWrote {file}.\n", {{"file", grading::singleLine(options.output)}});
    const std::size_t rejected = gradebook.rejectedFiles();
    if (rejected > 0) {
        report += text::message("{files} could not be graded.\n",
                                {{"files", text::count(rejected, "file")}});
    }
    Output output;
    output.write(report);
    return output.finish(rejected == 0 && outcome.isComplete ? succeeded : failed);
}

}  // namespace

int gradeResults(const Words& words) {
    const auto arguments = Arguments::read(words, "grade");
    if (!arguments) return unreadable;
    const std::vector<std::string>& rest = arguments->rest();
    GradeOptions options;
    std::string error = readGradeOptions(*arguments, options);
    if (error.empty()) error = checkGradeOutput(options, rest);
    if (!error.empty()) return refuseGrading(error);
    const auto source = openSource("grade", rest.front());
    if (!source) return unreadable;

    const Catalog catalog = allTopics();
    grading::Grader grader(catalog, packIdFor(*source));
    grading::Gradebook gradebook(grader);
    std::vector<std::string> paths;
    for (auto argument = rest.begin() + 1; argument != rest.end(); ++argument) {
        std::error_code ignored;
        if (fs::is_directory(*argument, ignored)) {
            findSubmittedFiles(*argument, options, paths, gradebook);
        } else {
            paths.push_back(*argument);
        }
    }
    if (paths.size() > maxGradedFiles) {
        return refuseGrading(
            text::message("found more than {limit} files; name only the folder of submissions",
                          {{"limit", text::grouped(maxGradedFiles)}}));
    }
    grader.setClock([] { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; });
    error = addGradedLessons(*source, grader);
    if (!error.empty()) return refuseGrading(error);
    std::optional<grading::Roster> roster;
    if (options.roster) {
        const std::string& title =
            source->pack ? source->pack->course.title : grader.lessons().front().lesson.meta.title;
        roster = openRoster(*options.roster, options.column, title);
        if (!roster) return unreadable;
    }
    return gradeFiles(paths, options, roster, grader.lessons(), gradebook);
}

}  // namespace lockstep::cli

// SPDX-License-Identifier: GPL-3.0-or-later
// Turns a class's results files into one entry per student.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "grading/grader.h"
#include "grading/results_file.h"
#include "grading/score.h"
#include "grading/uploader.h"

namespace lockstep::grading {

// Whether a file that starts with these bytes is a results file.
bool isResultsFile(std::string_view start);

struct GradedFile {
    std::string path;
    Student student;
    std::int64_t savedAt = 0;
    CheckedWork work;
    Uploader uploader = uploaderOf(path);
    std::size_t index = 0;  // in Gradebook::files()
};

// Whether two files have different first tries at a question. One student's
// files do only if the student started over on another computer.
bool haveDifferentFirstTries(const GradedFile& a, const GradedFile& b);

// One student. With several files, the earliest attempt at each question is the
// first, and the newest file has the latest.
class GradebookEntry {
public:
    explicit GradebookEntry(GradedFile file);
    void add(const GradebookEntry& other);
    void rename(Student student) { student_ = std::move(student); }

    const Student& student() const { return student_; }
    const CheckedWork& work() const { return work_; }
    const std::vector<GradedFile>& files() const { return files_; }
    // "Ada Lovelace (ada@example.edu)"
    std::string label() const;
    std::string paths() const;
    // The result is cached, so always pass the lessons that were graded.
    Score total(const std::vector<GradedLesson>& lessons) const;

private:
    Student student_;
    CheckedWork work_;
    std::vector<GradedFile> files_;  // the oldest first
    mutable std::optional<Score> total_;
};

// Combines the files that are evidently from one student, without a roster. The
// entries are sorted by name.
std::vector<GradebookEntry> groupByStudent(std::vector<GradedFile> files);

// Lines about combined files and identical answers.
std::vector<std::string> describeEntries(
    const std::vector<GradedLesson>& lessons,
    const std::vector<GradebookEntry>& entries);

// Both strings are safe to print on a terminal.
struct Notice {
    std::string path;  // empty if it concerns several students
    std::string text;
    bool isRejection = false;

    std::string line() const;
};

// Why an entry may be the same student as another.
enum class Conflict { sameName, sameId };

class Gradebook {
public:
    explicit Gradebook(Grader& grader) : grader_(grader) {}

    // Grades the contents of a file. Anything wrong with it becomes a message.
    void addFile(const std::string& path, std::string_view bytes);
    void rejectFile(const std::string& path, const std::string& reason);
    const std::vector<GradedFile>& files() const { return files_; }
    // Without a roster, call this once after the last file.
    std::vector<GradebookEntry> finish();

    const std::vector<Notice>& notices() const { return notices_; }
    // Lines that are safe to print on a terminal.
    std::vector<std::string> messages() const;
    std::size_t rejectedFiles() const { return rejected_; }
    // The entries from finish() that the teacher has to tell apart, by index.
    const std::map<std::size_t, Conflict>& conflicts() const {
        return conflicts_;
    }

private:
    void warn(const std::string& path, const std::string& message);
    void reportConflicts(const std::vector<GradebookEntry>& entries);

    Grader& grader_;
    std::vector<GradedFile> files_;
    std::map<std::string, std::string> pathsByContents_;
    std::vector<Notice> notices_;
    std::size_t rejected_ = 0;
    std::map<std::size_t, Conflict> conflicts_;
};

// A row for each student. `points` adds the grade, scaled to that maximum.
std::string gradesCsv(const std::vector<GradedLesson>& lessons,
                      const std::vector<GradebookEntry>& entries,
                      std::optional<double> points);

}  // namespace lockstep::grading

// SPDX-License-Identifier: GPL-3.0-or-later
// The saved exams and practice sets. Each has two files: exam.ID.txt is small and changes with
// every keystroke, and exam-problems.ID.txt has the text of the problems that have been shown.
// Release 0.6.0's exam.txt keeps its name.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "io/record_file.h"
#include "session/library/shelf.h"
#include "session/study/problem_set.h"

namespace lockstep::session {

// The one that was started or finished last comes first.
std::vector<ProblemSet> listSets(const LessonShelf& shelf);
std::optional<ProblemSet> loadSet(const LessonShelf& shelf, bool isExam, const std::string& id);
// The set that an action continues or shows, if there is one.
std::optional<ProblemSet> findSet(const LessonShelf& shelf, const StudyAction& action);
std::filesystem::file_time_type lastSaved(const LessonShelf& shelf, const ProblemSet& set);

// Dates the set, and puts it after all the others even if the clock is wrong.
void markAsLatest(const LessonShelf& shelf, ProblemSet& set, lesson::Day today);
// Also gives it an id. The seed keeps two windows from choosing the same one.
void nameNewSet(const LessonShelf& shelf, ProblemSet& set, lesson::Day today, std::uint64_t seed);
// Plans an exam and saves it, unless it has no problems.
ProblemSet createExam(SkillBook& book, const ExamOptions& options, Random& random);

// Merges the set into its file.
void saveSet(const LessonShelf& shelf, const ProblemSet& set);

// Keeps the set that a window has open in step with its file. Both directions merge, but only if
// another window has changed the file, because this runs with every keystroke.
class SetAutosave {
public:
    explicit SetAutosave(const LessonShelf& shelf) : shelf_(shelf) {}

    // Call with a set that has just been loaded or created.
    void reset(const ProblemSet& set);
    // Returns hasFile().
    bool load(ProblemSet& set);
    // Writes nothing if the set has not changed.
    void save(const ProblemSet& set);
    // As of the last call.
    bool hasFile() const { return !included_.empty(); }

private:
    const LessonShelf& shelf_;
    std::string included_;  // the latest contents of the file that the set includes
};

// Has no effect on a finished exam.
void discardExam(const LessonShelf& shelf, const std::string& id);
// Has no effect once the set has a submitted answer.
void discardPractice(const LessonShelf& shelf, const std::string& id);
// Deletes the untouched sets that `next` replaces, and the problem text of older results, which
// their seeds generate again. Answers and exams always stay.
void prunePractice(const LessonShelf& shelf, const ProblemSet& next);

// For practice::storeProblem(). The record is empty if the problem was not saved.
io::Record loadProblem(const LessonShelf& shelf, const ProblemSet& set, const SetEntry& entry);
void saveProblem(const LessonShelf& shelf, const ProblemSet& set, const SetEntry& entry,
                 io::Record problem);

// Adds the submitted answers to the skills' files, unless they are there already.
void recordAnswers(const LessonShelf& shelf, const std::vector<ProblemSet>& sets,
                   lesson::Day today);

// One line for each set.
std::string exportSets(const LessonShelf& shelf);
// Ignores all other lines, and returns the archive's sets after merging them into the saved ones.
std::vector<ProblemSet> importSets(const LessonShelf& shelf, std::string_view archive);

}  // namespace lockstep::session

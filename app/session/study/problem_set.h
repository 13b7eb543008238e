// SPDX-License-Identifier: GPL-3.0-or-later
// The problems of one practice set or exam, and how they are chosen.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kernel/random.h"
#include "session/study/skill_book.h"

namespace lockstep::session {

inline constexpr std::size_t examMinutesPerProblem = 2;

// Enough to list a problem in the results and to count its answer, even if its course is gone.
struct SetEntry {
    std::string skill;  // empty if the entry was lost in a damaged file
    std::string source;
    std::uint32_t seed = 0;  // 0 until the problem has been shown
    std::uint32_t fingerprint = 0;
    int guessPercent = 0;
    int creditPercent = 0;
    std::string answer = {};  // the one that is graded, as progress saves it; may be empty
    std::string question = {};
    std::string verdict = {};  // a sentence about a wrong answer
    std::string blamed = {};   // another source that the mistake counts against
    std::uint32_t emptyBlanks = 0;
    std::string skillText = {};
    std::string blamedSkill = {};
    std::string draft = {};      // what is on the page now, which may be half an answer
    std::uint32_t revision = 0;  // grows with every change to the problem or the draft
    lesson::Day day = 0;         // of a submitted answer; 0 if it must not be added to a skill
    bool isSubmitted = false;    // it is part of the score
    bool isClosed = false;       // the page shows its feedback
    practice::Findings findings = {};
    std::string note = {};  // what the student wrote about a mistake

    bool operator==(const SetEntry&) const = default;
    bool isLost() const { return skill.empty(); }
    // An exam could not ask it, so it does not lower the score.
    bool isExcused() const { return isLost() || (isClosed && !isSubmitted); }
    bool hasWork() const { return isSubmitted || !draft.empty(); }
    bool tests(const std::string& id) const { return skill == id || blamedSkill == id; }
    const std::string& countedSkill() const { return blamedSkill.empty() ? skill : blamedSkill; }
    // The skills whose wrong rules explain the answer, unless a rule of countedSkill() does.
    std::set<std::string> otherSkills() const;
    bool isSameProblem(const SetEntry& other) const {
        return seed == other.seed && fingerprint == other.fingerprint && source == other.source;
    }
};

struct ProblemSet {
    std::vector<std::string> courses = {};
    std::vector<SetEntry> entries = {};
    std::size_t current = 0;  // where it resumes
    bool isExam = false;
    bool isFinished = false;
    std::optional<double> secondsLeft = {};
    std::string id = {};
    std::uint32_t order = 0;       // higher for a later set, whatever the clock said
    lesson::Day day = 0;           // when it was finished, or else started; 0 if unknown
    std::uint32_t moves = 0;       // counts the changes to `current`
    bool mayLackProblems = false;  // its file was damaged, and its length is unknown

    // How a practice set goes on.
    std::size_t length = 0;
    bool endsWhenMastered = false;
    std::string course = {};  // as in StudyAction
    std::string target = {};
    bool isRole = false;

    bool hasWork() const;
    // An empty key stands for any course.
    bool covers(const std::string& key) const;
    std::size_t countSubmitted() const;
    // Includes the problems of a practice set that have not been chosen yet.
    std::size_t plannedCount() const;
    // Opens this set again.
    StudyAction action() const;
    void moveTo(std::size_t index);
};

int creditPercentOf(const practice::Problem& problem, const std::string& answer);

// Covers the skills on the syllabus that have a generator, in random order. Weak skills are never
// omitted.
ProblemSet planExam(const std::vector<SkillProgress>& skills, const ExamOptions& options,
                    Random& random);
// "12 problems · about 24 minutes". Empty if the exam would have no problems.
std::string describeExam(SkillBook& book, const ExamOptions& options);

// Names the weak skills among these courses. Empty if there are none.
std::string describeWeakSkills(SkillBook& book, const std::vector<std::string>& courses);
// The skills that an exam on these courses could test.
std::vector<SyllabusRow> listSyllabus(SkillBook& book, const std::vector<std::string>& courses);

// A skill's sources, the best for an exam first. `taken` is one that the exam has already, or
// empty.
std::vector<SetEntry> rankExamSources(const SkillProgress& skill, const std::string& taken,
                                      Random& random);
// The sources that a practice or role action may ask after `asked`, the most useful first.
std::vector<SetEntry> rankSources(const std::vector<SkillProgress>& skills,
                                  const StudyAction& scope, const std::vector<SetEntry>& asked,
                                  Random& random);

// These return null if a course has changed since the entry was saved.
const SkillProgress* findSkill(const std::vector<SkillProgress>& skills, const SetEntry& entry);
const practice::Source* findSource(const std::vector<SkillProgress>& skills, const SetEntry& entry);
// Today's wording, or the saved one if the skill is gone.
std::string skillTextOf(const std::vector<SkillProgress>& skills, const SetEntry& entry);

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the problem behind each entry of a set, even if its generator has changed or is gone.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <vector>

#include "catalog/catalog.h"
#include "kernel/random.h"
#include "practice/selection.h"
#include "session/study/problem_set.h"

namespace lockstep::session {

class SetProblems {
public:
    // All four must outlive this object.
    SetProblems(const LessonShelf& shelf, const Catalog& catalog,
                const std::vector<SkillProgress>& skills, ProblemSet& set)
        : shelf_(shelf), catalog_(catalog), skills_(skills), set_(set) {}

    // Call when the set is replaced. It stores the problems of an exam from release 0.6.0, and
    // finds the ones that are certainly unavailable.
    void reset(const Random& random);
    Random& random() { return random_; }

    // The problem that the entry was shown with. If that is impossible and the student has not
    // worked on it, the entry gets a new problem. Otherwise it becomes unavailable.
    std::optional<practice::Problem> problemAt(std::size_t index);
    struct NewProblem {
        SetEntry entry;
        practice::Problem problem;
    };
    // A problem for position `index`, from the first of these sources that yields a telling one.
    // The caller stores it.
    std::optional<NewProblem> generateFirst(const std::vector<SetEntry>& candidates,
                                            std::size_t index);
    void store(const SetEntry& entry, const practice::Problem& problem) const;

    // The entries that cannot be shown. This is not saved, because a course may come back.
    const std::set<std::size_t>& unavailable() const { return unavailable_; }

private:
    practice::ProblemNeeds needsOf(const SetEntry& entry, std::size_t index) const;
    std::optional<practice::Problem> regenerate(const SetEntry& entry) const;
    std::optional<SetEntry> findReplacement(const SetEntry& entry) const;

    const LessonShelf& shelf_;
    const Catalog& catalog_;
    const std::vector<SkillProgress>& skills_;
    ProblemSet& set_;
    Random random_;
    std::set<std::size_t> unavailable_;
};

}  // namespace lockstep::session

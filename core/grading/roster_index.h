// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the rows of a roster by name, ID or account, without scanning it.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "grading/names.h"
#include "grading/roster.h"

namespace lockstep::grading {

// Indexes of students, in ascending order.
using RosterRows = std::vector<std::size_t>;
// One of the comparisons in names.h.
using NameTest = bool (*)(const NameWords&, const NameWords&);

bool hasName(const RosterStudent& student, const NameWords& name,
             NameTest test);

class RosterIndex {
public:
    // The roster must outlive the index.
    explicit RosterIndex(const Roster& roster);
    RosterIndex(const RosterIndex&) = delete;
    RosterIndex& operator=(const RosterIndex&) = delete;

    const Roster& roster() const { return roster_; }
    RosterRows rowsWithId(const std::string& id) const;
    RosterRows rowsWithAccount(const std::string& number) const;
    RosterRows rowsNamed(const NameWords& name, NameTest test) const;

private:
    using Postings = std::map<std::string, RosterRows, std::less<>>;

    std::vector<const RosterRows*> wordsLike(const std::string& word) const;
    RosterRows rowsWithSimilarWords(const NameWords& name) const;

    const Roster& roster_;
    Postings byId_;
    Postings byAccount_;
    Postings byLetters_;  // of a whole name, sorted
    Postings byWord_;
    // Points into byWord_. A key is a word without at most one of its bytes.
    std::map<std::string, std::vector<const RosterRows*>> wordsByTypo_;
    std::vector<std::size_t> fewestWords_;  // of any name, by row
};

}  // namespace lockstep::grading

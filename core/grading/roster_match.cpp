// SPDX-License-Identifier: GPL-3.0-or-later
// Finds each student's row in a roster. A grade in the wrong row is worse than
// a missing one, so anything ambiguous is left for the teacher.
#include <algorithm>
#include <iterator>

#include "base/message.h"
#include "grading/roster.h"

namespace lockstep::grading {

namespace {

struct RowClaim {
    const GradebookEntry* entry = nullptr;
    std::optional<std::size_t> row = {};
    bool isById = false;
    std::string problem = {};  // why there is no row
};

RowClaim claimRow(const std::vector<RosterStudent>& students,
                  const GradebookEntry& entry) {
    const NameWords name = nameWords(entry.student().name);
    // Some students type their email address or login as their name.
    const std::string id = idKey(
        entry.student().id.empty() ? entry.student().name : entry.student().id);
    std::vector<std::size_t> byId;
    std::vector<std::size_t> byName;
    for (std::size_t row = 0; row < students.size(); ++row) {
        const std::vector<std::string>& ids = students[row].ids;
        if (std::find(ids.begin(), ids.end(), id) != ids.end())
            byId.push_back(row);
        if (isSameName(name, students[row].name)) byName.push_back(row);
    }
    std::vector<std::size_t> byBoth;
    std::set_intersection(byId.begin(), byId.end(), byName.begin(),
                          byName.end(), std::back_inserter(byBoth));
    if (byBoth.size() == 1) return {&entry, byBoth.front(), true};
    if (byId.size() == 1 && byName.empty()) return {&entry, byId.front(), true};
    if (byId.empty() && byName.size() == 1) return {&entry, byName.front()};
    const char* problem = "several rows of the roster match";
    if (byId.empty() && byName.empty()) {
        problem = "no row of the roster has this name or ID";
    } else if (!byId.empty() && !byName.empty() && byBoth.empty()) {
        problem = "the name and the ID belong to different rows of the roster";
    }
    return {&entry, {}, false, problem};
}

bool agreesWithRow(const RowClaim& claim, const RosterStudent& student) {
    return claim.isById &&
           sharesAWord(nameWords(claim.entry->student().name), student.name);
}

// Of several claims to one row, only those count whose ID and name both agree.
void settleClaims(const std::vector<RosterStudent>& students,
                  std::vector<RowClaim>& claims) {
    std::map<std::size_t, std::size_t> counts;
    for (const RowClaim& claim : claims) {
        if (claim.row) ++counts[*claim.row];
    }
    for (RowClaim& claim : claims) {
        if (!claim.row || counts[*claim.row] == 1) continue;
        const RosterStudent& student = students[*claim.row];
        if (agreesWithRow(claim, student)) continue;
        claim.problem =
            text::message("another file also matches the row of {student}",
                          {{"student", student.label}});
        claim.row.reset();
    }
}

// What the teacher should know about a match, or an empty string.
std::string doubtAbout(const RowClaim& claim, const RosterStudent& student) {
    const Student& own = claim.entry->student();
    if (!claim.isById && !own.id.empty() && !student.ids.empty()) {
        return text::message(
            "{student}: matched by name only; the ID is not in the roster",
            {{"student", claim.entry->label()}});
    }
    if (!claim.isById || student.name.empty() || agreesWithRow(claim, student))
        return {};
    return text::message(
        "{student}: matched by ID only; the roster calls this student {name}",
        {{"student", claim.entry->label()}, {"name", student.label}});
}

}  // namespace

RosterMatch matchRoster(const std::vector<RosterStudent>& students,
                        const std::vector<GradebookEntry>& entries) {
    std::vector<RowClaim> claims;
    claims.reserve(entries.size());
    for (const GradebookEntry& entry : entries)
        claims.push_back(claimRow(students, entry));
    settleClaims(students, claims);
    RosterMatch match;
    for (const RowClaim& claim : claims) {
        const GradebookEntry& entry = *claim.entry;
        if (!claim.row) {
            match.unmatched.push_back(entry);
            match.messages.push_back(
                text::message("{files}: {student} is unmatched: {problem}",
                              {{"files", entry.paths()},
                               {"student", entry.label()},
                               {"problem", claim.problem}}));
            continue;
        }
        const RosterStudent& student = students[*claim.row];
        const std::string doubt = doubtAbout(claim, student);
        if (!doubt.empty()) match.messages.push_back(doubt);
        const auto [kept, isNew] = match.matched.emplace(*claim.row, entry);
        if (isNew) continue;
        kept->second.add(entry);
        match.messages.push_back(text::message(
            "{student} handed in files with different IDs ({files}); the "
            "earliest answer to each question counts",
            {{"student", student.label}, {"files", kept->second.paths()}}));
    }
    return match;
}

}  // namespace lockstep::grading

// SPDX-License-Identifier: GPL-3.0-or-later
// Finds each file's row in a roster, and only then combines the files of a row.
// A grade in the wrong row is worse than a missing one, so anything ambiguous
// is left for the teacher.
#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "base/message.h"
#include "grading/roster.h"
#include "grading/roster_index.h"
#include "table/encoding.h"

namespace lockstep::grading {

namespace {

using Rows = RosterRows;

// From the weakest to the strongest.
enum class Evidence { partial, name, nameAndId, account };

struct FileMatch {
    std::optional<std::size_t> row;
    Evidence evidence = Evidence::partial;
    std::string note = {};    // why there is no row, or what to check about it
    bool isStranger = false;  // the roster has nobody with the name or ID
};

bool hasRow(const Rows& rows, std::size_t row) {
    return std::binary_search(rows.begin(), rows.end(), row);
}

Rows commonRows(const Rows& a, const Rows& b) {
    Rows both;
    std::set_intersection(a.begin(), a.end(), b.begin(), b.end(),
                          std::back_inserter(both));
    return both;
}

// Matches one file, without looking at any other.
class FileMatcher {
public:
    FileMatcher(const RosterIndex& index, const GradedFile& file)
        : index_(index),
          roster_(index.roster()),
          uploader_(file.uploader),
          name_(nameWords(file.student.name)),
          id_(idKey(file.student.id)),
          byName_(index.rowsNamed(name_, isSameName)),
          byLogin_(index.rowsWithId(idKey(file.student.name))),
          byId_(id_.empty() ? byLogin_ : index.rowsWithId(id_)),
          byBoth_(commonRows(byId_, byName_)) {}

    FileMatch match() const {
        return uploader_.isKnown() ? matchUpload() : matchContents();
    }

private:
    const RosterStudent& student(std::size_t row) const {
        return roster_.students()[row];
    }

    // Includes byName_. Most files are matched without this slower search.
    const Rows& similar() const {
        if (!similar_) similar_ = index_.rowsNamed(name_, isSimilarName);
        return *similar_;
    }

    std::string about(std::size_t row, const char* format) const {
        return text::message(format, {{"student", student(row).label}});
    }

    static FileMatch refuse(std::string reason) {
        return {std::nullopt, Evidence::partial, std::move(reason)};
    }

    static FileMatch refuseStranger(std::string reason) {
        return {std::nullopt, Evidence::partial, std::move(reason), true};
    }

    FileMatch matchContents() const {
        if (byBoth_.size() == 1) return {byBoth_.front(), Evidence::nameAndId};
        if (byId_.size() == 1) return matchId(byId_.front());
        if (byId_.size() > 1 || byName_.size() > 1 ||
            (byName_.empty() && similar().size() > 1))
            return refuse("several rows of the roster match");
        if (similar().empty())
            return refuseStranger("no row of the roster has this name or ID");
        const std::size_t row = (byName_.empty() ? similar() : byName_).front();
        const bool hasUnknownId = !id_.empty() && !student(row).ids.empty();
        if (byName_.empty()) {
            if (hasUnknownId ||
                !hasName(student(row), name_, isSameOrLongerName))
                return refuseStranger(
                    about(row,
                          "no row of the roster has this name or ID; "
                          "the closest is {student}"));
            return {row, Evidence::partial,
                    about(row, "matched to {student} by part of the name")};
        }
        if (hasUnknownId)
            return {row, Evidence::partial,
                    "matched by name only; the ID is not in the roster"};
        const bool isCertain = id_.empty() && similar().size() == 1;
        return {row, isCertain ? Evidence::name : Evidence::partial};
    }

    // The ID is this row's, but the name is not quite.
    FileMatch matchId(std::size_t row) const {
        if (byName_.empty() && hasName(student(row), name_, isSameOrLongerName))
            return {row, Evidence::nameAndId};
        for (const std::size_t other : byName_.empty() ? similar() : byName_) {
            if (student(other).names == student(row).names) continue;
            return refuse(text::message(
                "the ID belongs to {owner}, but the name matches {student}",
                {{"owner", student(row).label},
                 {"student", student(other).label}}));
        }
        if (student(row).names.empty())
            return {row, Evidence::partial,
                    "matched by ID only; add names to the roster, so that a "
                    "mistyped ID is detected"};
        // One wrong digit turns a number into a classmate's.
        if (hasDigit(id_) && similar().empty() && !hasRow(byLogin_, row))
            return refuse(about(
                row, "the ID belongs to {student}, but the name is different"));

        return {
            row, Evidence::partial,
            about(
                row,
                "matched by ID only; the roster calls this student {student}")};
    }

    // The number alone could be a group's, or come from another course.
    bool isUploader(const RosterStudent& other, const NameWords& name) const {
        if (other.account.platform != uploader_.platform ||
            other.account.number != uploader_.number)
            return false;
        if (hasName(other, name, isSimilarName)) return true;
        return uploader_.platform == Platform::moodle &&
               (other.names.empty() ||
                isSameName(name, nameWords(other.account.name)) ||
                hasName(other, name_, isSameName));
    }

    FileMatch matchUpload() const {
        const NameWords name = nameWords(uploader_.name);
        Rows accounts = index_.rowsWithAccount(uploader_.number);
        std::erase_if(accounts, [&](std::size_t row) {
            return !isUploader(student(row), name);
        });
        if (accounts.size() == 1)
            return checkAuthor(accounts.front(), Evidence::account);
        if (accounts.size() > 1)
            return refuse("several rows of the roster match");
        const Rows named = index_.rowsNamed(name, isSameName);
        if (!named.empty() && roster_.platform() == uploader_.platform) {
            return refuseStranger(text::message(
                "the roster has no {name} with the number {number}; download "
                "the roster and the files from the same assignment",
                {{"name", uploader_.name}, {"number", uploader_.number}}));
        }
        if (named.size() == 1)
            return checkAuthor(named.front(), hasRow(byId_, named.front())
                                                  ? Evidence::nameAndId
                                                  : Evidence::name);
        FileMatch found = matchContents();
        if (!found.row || hasRow(named, *found.row)) return found;
        // A group's or an anonymous upload says nothing about the student.
        const bool isPerson = !named.empty() || isSimilarName(name, name_);
        const bool isConfirmed =
            named.empty() &&
            (found.evidence == Evidence::nameAndId ||
             hasName(student(*found.row), name, isSameOrLongerName));
        if (isPerson && !isConfirmed) return refuseAuthor(*found.row);
        found.evidence = Evidence::partial;
        return found;
    }

    FileMatch refuseAuthor(std::size_t author) const {
        return refuse(
            text::message("uploaded by {uploader}, but its name or ID belongs "
                          "to another student, {student}",
                          {{"uploader", uploader_.name},
                           {"student", student(author).label}}));
    }

    // This row's student uploaded the file, but it could be a classmate's work.
    FileMatch checkAuthor(std::size_t row, Evidence evidence) const {
        if (!byBoth_.empty() && !hasRow(byBoth_, row))
            return refuseAuthor(byBoth_.front());
        const bool hasOthersId = !byId_.empty() && !hasRow(byId_, row);
        if (hasName(student(row), name_, isSimilarName) ||
            student(row).names.empty()) {
            if (!hasOthersId) return {row, evidence};
            return {
                row, evidence,
                about(
                    byId_.front(),
                    "matched by who uploaded it; the ID belongs to {student}")};
        }
        if (!byName_.empty()) return refuseAuthor(byName_.front());
        if (hasOthersId) return refuseAuthor(byId_.front());
        if (byId_.empty() && !similar().empty() && name_.size() > 1)
            return refuseAuthor(similar().front());
        return {
            row, evidence,
            about(row,
                  "matched to {student}, who uploaded it under another name")};
    }

    const RosterIndex& index_;
    const Roster& roster_;
    const Uploader& uploader_;
    NameWords name_;
    std::string id_;
    Rows byName_;
    mutable std::optional<Rows> similar_;
    Rows byLogin_;  // some students type their login or email as their name
    Rows byId_;
    Rows byBoth_;
};

FileMatch matchFile(const RosterIndex& index, const GradedFile& file) {
    FileMatch match = FileMatcher(index, file).match();
    if (!match.row && index.roster().mayHaveGarbledNames() &&
        !table::isAscii(file.student.name)) {
        match.note +=
            "; if the roster's accented letters are wrong, export it again and "
            "save it as UTF-8";
    }
    return match;
}

struct MatchedFile {
    const GradedFile* file;
    FileMatch match;
};

// Whether two files that match one row could still be from two people.
bool areRivals(const MatchedFile& a, const MatchedFile& b, bool hasNamesake) {
    const Evidence weaker = std::min(a.match.evidence, b.match.evidence);
    if (weaker == Evidence::account) return false;
    if (a.file->uploader.differsFrom(b.file->uploader)) return true;
    if (weaker == Evidence::partial) {
        const Student& first = a.file->student;
        const Student& second = b.file->student;
        if (idKey(first.id) != idKey(second.id) ||
            !isSameName(nameWords(first.name), nameWords(second.name)))
            return true;
    } else if (a.file->uploader.isSameAs(b.file->uploader)) {
        return false;
    }
    return hasNamesake && haveDifferentFirstTries(*a.file, *b.file);
}

// A file keeps the row only if it has better evidence than each of its rivals.
void settleRow(const RosterIndex& index, std::size_t row,
               const std::vector<MatchedFile*>& files) {
    const RosterStudent& student = index.roster().students()[row];
    for (MatchedFile* own : files) {
        // With the right ID, a merely similar name raises no doubt.
        const NameTest test = own->match.evidence == Evidence::nameAndId
                                  ? isSameOrLongerName
                                  : isSimilarName;
        const bool hasNamesake =
            index.rowsNamed(nameWords(own->file->student.name), test).size() >
            1;
        for (const MatchedFile* other : files) {
            if (other == own || other->match.evidence < own->match.evidence ||
                !areRivals(*own, *other, hasNamesake))
                continue;
            own->match.row.reset();
            own->match.note = text::message(
                "{file} also matches the row of {student}, and may be from a "
                "different person",
                {{"file", other->file->path}, {"student", student.label}});
            break;
        }
    }
}

}  // namespace

RosterMatch matchRoster(const Roster& roster,
                        const std::vector<GradedFile>& files,
                        const std::function<bool()>& isCanceled) {
    const RosterIndex index(roster);
    std::vector<MatchedFile> matches;
    for (const GradedFile& file : files) {
        if (isCanceled && isCanceled()) return {};
        matches.push_back({&file, matchFile(index, file)});
    }
    std::map<std::size_t, std::vector<MatchedFile*>> byRow;
    for (MatchedFile& matched : matches) {
        if (matched.match.row) byRow[*matched.match.row].push_back(&matched);
    }
    for (const auto& [row, candidates] : byRow) {
        if (candidates.size() > 1) settleRow(index, row, candidates);
    }
    RosterMatch result;
    for (const auto& [file, match] : matches) {
        GradebookEntry entry(*file);
        result.placements.push_back({match.row, singleLine(match.note),
                                     !match.row && !match.isStranger});
        if (!match.note.empty()) {
            result.messages.push_back(singleLine(text::message(
                match.row ? "{file}: {student} was {note}"
                          : "{file}: {student} is unmatched: {note}",
                {{"file", file->path},
                 {"student", entry.label()},
                 {"note", match.note}})));
        }
        if (!match.row) {
            result.unmatched.push_back(std::move(entry));
            continue;
        }
        const auto [kept, isNew] = result.matched.emplace(*match.row, entry);
        if (!isNew) kept->second.add(entry);
    }
    return result;
}

}  // namespace lockstep::grading

// SPDX-License-Identifier: GPL-3.0-or-later
#include "grades/regrading.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <string_view>
#include <system_error>
#include <vector>

#include "io/read_file.h"

namespace lockstep::grades {
namespace {

namespace fs = std::filesystem;
using grading::RosterStudent;

template <class Item, class Predicate>
std::optional<std::size_t> findOnly(const std::vector<Item>& items, Predicate matches) {
    const auto first = std::find_if(items.begin(), items.end(), matches);
    if (first == items.end() || std::any_of(first + 1, items.end(), matches)) return std::nullopt;
    return static_cast<std::size_t>(first - items.begin());
}

bool isSameRow(const RosterStudent& a, const RosterStudent& b) {
    return a.label == b.label && a.ids == b.ids && a.account.number == b.account.number;
}

template <class Item>
bool shareValue(const std::vector<Item>& a, const std::vector<Item>& b) {
    return std::any_of(a.begin(), a.end(), [&](const Item& item) {
        return !item.empty() && std::find(b.begin(), b.end(), item) != b.end();
    });
}

// Compares files rather than paths, because either one may be a link.
bool folderContains(const fs::path& folder, const fs::path& file) {
    std::error_code error;
    for (fs::recursive_directory_iterator
             at(folder, fs::directory_options::skip_permission_denied, error),
         end;
         !error && at != end; at.increment(error)) {
        if (isSameFile(at->path(), file)) return true;
    }
    return false;
}

// These columns are part of the released format, and survive being saved by a spreadsheet.
bool hasGradesHeader(std::string_view bytes) {
    const std::string_view header = bytes.substr(0, bytes.find_first_of("\r\n"));
    return header.find("After retries") != std::string_view::npos &&
           header.find("Unverified goals") != std::string_view::npos;
}

std::size_t countListed(const std::vector<RosterStudent>& students, const grading::Roster& roster) {
    std::set<std::string> keys;
    std::set<grading::NameWords> names;
    for (const RosterStudent& listed : roster.students()) {
        keys.insert(listed.label);
        keys.insert(listed.ids.begin(), listed.ids.end());
        names.insert(listed.names.begin(), listed.names.end());
    }
    std::size_t count = 0;
    for (const RosterStudent& student : students) {
        const bool hasName = !student.names.empty() && names.contains(student.names.front());
        const bool hasId = !student.ids.empty() && keys.contains(student.ids.front());
        if (hasName || hasId || keys.contains(student.label)) ++count;
    }
    return count;
}

// A filled roster carries no mark of ours, but unlike a student's table it lists most of the class.
bool isFilledRoster(const GradedClass& graded, const std::string& path, std::string_view bytes) {
    table::TableFault ignored;
    const auto saved = grading::Roster::read(bytes, ignored);
    if (!saved) return false;
    const std::size_t listed = countListed(graded.students, *saved);
    if (listed * 2 <= graded.students.size()) return false;
    if (graded.roster && graded.roster->identifyingColumns() == saved->identifyingColumns())
        return true;
    return listed > 1 && !saved->gradeColumns().empty() && !grading::uploaderOf(path).isKnown();
}

}  // namespace

std::optional<std::size_t> findFileAgain(const GradedClass& before, std::size_t file,
                                         const GradedClass& after) {
    const grading::GradedFile& old = before.files[file];
    const auto isSameSave = [&](const grading::GradedFile& other) {
        return other.savedAt == old.savedAt && other.student == old.student &&
               other.uploader.number == old.uploader.number;
    };
    // A new download changes the path, and a corrected lesson changes the checked work.
    const auto isInPlace = [&](const grading::GradedFile& other) {
        return isSameSave(other) && other.path == old.path;
    };
    if (const auto found = findOnly(after.files, isInPlace)) return found;
    return findOnly(after.files, [&](const grading::GradedFile& other) {
        return isSameSave(other) && other.work == old.work;
    });
}

std::optional<std::size_t> findStudentAgain(const GradedClass& before, std::size_t student,
                                            const GradedClass& after) {
    if (!before.roster && !after.roster) {
        const auto file =
            findFileAgain(before, before.entries.at(student).files().front().index, after);
        return file ? after.placements[*file].row : std::nullopt;
    }
    const RosterStudent& old = before.students[student];
    const auto isSamePerson = [&](const RosterStudent& other) {
        return isSameRow(old, other) ||
               (shareValue(old.names, other.names) && shareValue(old.ids, other.ids));
    };
    if (!findOnly(before.students, isSamePerson)) return std::nullopt;
    return findOnly(after.students, isSamePerson);
}

bool holdsGradesTable(const std::string& path) {
    std::error_code ignored;
    return fs::is_regular_file(path, ignored) &&
           hasGradesHeader(io::inspectFile(path, grading::maxRosterMegabytes << 20U).bytes);
}

bool isUpload(const GradedClass& graded, const std::string& path) {
    std::error_code ignored;
    if (!fs::is_regular_file(path, ignored) || fs::is_empty(path, ignored)) return false;
    const std::vector<std::string>& inputs = graded.request.submissions;
    const auto containsPath = [&](const std::string& input) { return folderContains(input, path); };
    if (std::none_of(inputs.begin(), inputs.end(), containsPath)) return false;
    const std::string bytes = io::inspectFile(path, grading::maxRosterMegabytes << 20U).bytes;
    return !hasGradesHeader(bytes) && !isFilledRoster(graded, path, bytes);
}

}  // namespace lockstep::grades

// SPDX-License-Identifier: GPL-3.0-or-later
#include "grading/suggestions.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/stable_sort.h"

namespace lockstep::grading {

namespace {

bool sharesNameWord(const NameWords& a, const NameWords& b) {
    return std::any_of(a.begin(), a.end(), [&](const std::string& word) {
        return word.size() > 1 && std::count(b.begin(), b.end(), word) > 0;
    });
}

// One wrong character, or two neighbors swapped.
bool isMistypedId(std::string a, const std::string& b) {
    if (a.size() != b.size() || a == b) return false;
    const auto [ours, theirs] = std::mismatch(a.begin(), a.end(), b.begin());
    if (std::equal(ours + 1, a.end(), theirs + 1)) return true;
    std::iter_swap(ours, ours + 1);
    return a == b;
}

template <class Value, class Test>
bool anyMatches(const std::vector<Value>& values, const Value& wanted,
                Test test) {
    return !wanted.empty() &&
           std::any_of(values.begin(), values.end(),
                       [&](const Value& value) { return test(value, wanted); });
}

}  // namespace

std::vector<Suggestion> suggestStudents(
    const std::vector<RosterStudent>& students, const GradedFile& file) {
    const Student& typed = file.student;
    const NameWords name = nameWords(typed.name);
    const NameWords uploader = nameWords(file.uploader.name);
    const std::string id = idKey(typed.id.empty() ? typed.name : typed.id);
    std::vector<Suggestion> ranked;
    for (std::size_t at = 0; at < students.size(); ++at) {
        const RosterStudent& student = students[at];
        Suggestion found{at};
        const auto add = [&](int weight, const char* reason) {
            found.weight += weight;
            found.reasons.emplace_back(reason);
        };
        if (anyMatches(student.names, uploader, isSameName)) {
            const bool isAccount =
                student.account.number == file.uploader.number;
            add(isAccount ? 12 : 6,
                isAccount ? "uploaded it" : "uploader's name");
        }
        if (anyMatches(student.names, name, isSameName)) {
            add(6, "same name");
        } else if (anyMatches(student.names, name, isSimilarName)) {
            add(4, "similar name");
        } else if (anyMatches(student.names, name, sharesNameWord)) {
            add(1, "part of the name");
        }
        // IDs are often consecutive, so a similar one means nothing by itself.
        if (anyMatches(student.ids, id, std::equal_to<>())) {
            add(5, "same ID");
        } else if (found.weight > 0 &&
                   anyMatches(student.ids, id, isMistypedId)) {
            add(2, "similar ID");
        }
        if (found.weight > 0) ranked.push_back(std::move(found));
    }
    stableSort(ranked, [](const auto& a, const auto& b) {
        return a.weight > b.weight;
    });
    return ranked;
}

}  // namespace lockstep::grading

// SPDX-License-Identifier: GPL-3.0-or-later
// The index only narrows down the candidates. The tests in names.h decide.
#include "grading/roster_index.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <limits>
#include <string_view>

#include "base/stable_sort.h"
#include "base/text.h"

namespace lockstep::grading {

namespace {

// Names that differ only in spacing or order have the same letters.
std::string sortedLettersOf(const NameWords& name) {
    std::string letters = text::join(name, "");
    std::sort(letters.begin(), letters.end());
    return letters;
}

// Two words that differ by one typo have one of these keys in common.
std::vector<std::string> typoKeysOf(const std::string& word) {
    std::vector<std::string> keys{word};
    for (std::size_t at = 0; at < word.size(); ++at)
        keys.push_back(std::string(word).erase(at, 1));
    return keys;
}

void addPosting(RosterRows& rows, std::size_t row) {
    if (rows.empty() || rows.back() != row) rows.push_back(row);
}

template <class Postings>
const RosterRows& postingsFor(const Postings& postings, std::string_view key) {
    static const RosterRows none;
    const auto found = postings.find(key);
    return found == postings.end() ? none : found->second;
}

RosterRows unionOfRows(const RosterRows& a, const RosterRows& b) {
    RosterRows rows;
    std::set_union(a.begin(), a.end(), b.begin(), b.end(),
                   std::back_inserter(rows));
    return rows;
}

}  // namespace

bool hasName(const RosterStudent& student, const NameWords& name,
             NameTest test) {
    return std::any_of(student.names.begin(), student.names.end(),
                       [&](const NameWords& own) { return test(own, name); });
}

RosterIndex::RosterIndex(const Roster& roster) : roster_(roster) {
    for (std::size_t row = 0; row < roster.students().size(); ++row) {
        const RosterStudent& student = roster.students()[row];
        for (const std::string& id : student.ids)
            addPosting(byId_[id], row);
        addPosting(byAccount_[student.account.number], row);
        fewestWords_.push_back(std::numeric_limits<std::size_t>::max());
        for (const NameWords& name : student.names) {
            if (!name.empty() && name.size() < fewestWords_.back())
                fewestWords_.back() = name.size();
            addPosting(byLetters_[sortedLettersOf(name)], row);
            for (const std::string& word : name)
                addPosting(byWord_[word], row);
        }
    }
    for (const auto& [word, rows] : byWord_) {
        for (const std::string& key : typoKeysOf(word))
            wordsByTypo_[key].push_back(&rows);
    }
}

RosterRows RosterIndex::rowsWithId(const std::string& id) const {
    return postingsFor(byId_, id);
}

RosterRows RosterIndex::rowsWithAccount(const std::string& number) const {
    return postingsFor(byAccount_, number);
}

// The rows of each word that abbreviates, extends or misspells this one.
std::vector<const RosterRows*> RosterIndex::wordsLike(
    const std::string& word) const {
    std::vector<const RosterRows*> words;
    for (std::size_t size = 1; size < word.size(); ++size)
        words.push_back(&postingsFor(byWord_, word.substr(0, size)));
    for (auto at = byWord_.lower_bound(word);
         at != byWord_.end() && at->first.starts_with(word); ++at)
        words.push_back(&at->second);
    for (const std::string& key : typoKeysOf(word)) {
        const auto found = wordsByTypo_.find(key);
        if (found == wordsByTypo_.end()) continue;
        words.insert(words.end(), found->second.begin(), found->second.end());
    }
    stableSort(words, std::less<>());
    words.erase(std::unique(words.begin(), words.end()), words.end());
    return words;
}

// In similar names, every word of the shorter one has a partner in the other.
RosterRows RosterIndex::rowsWithSimilarWords(const NameWords& name) const {
    std::vector<std::uint16_t> partners(fewestWords_.size());
    RosterRows rows;
    for (const std::string& word : name) {
        for (const RosterRows* similar : wordsLike(word)) {
            for (const std::size_t row : *similar) {
                if (++partners[row] == std::min(fewestWords_[row], name.size()))
                    rows.push_back(row);
            }
        }
    }
    std::sort(rows.begin(), rows.end());
    return rows;
}

RosterRows RosterIndex::rowsNamed(const NameWords& name, NameTest test) const {
    RosterRows rows = postingsFor(byLetters_, sortedLettersOf(name));
    if (test != isSameName)
        rows = unionOfRows(rows, rowsWithSimilarWords(name));
    std::erase_if(rows, [&](std::size_t row) {
        return !hasName(roster_.students()[row], name, test);
    });
    return rows;
}

}  // namespace lockstep::grading

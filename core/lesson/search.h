// SPDX-License-Identifier: GPL-3.0-or-later
// Searches lessons, lectures and courses, for the window and the command line.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "lesson/search_document.h"

namespace lockstep::lesson {

struct SearchHit {
    struct Highlight {
        std::size_t start = 0;  // in bytes
        std::size_t size = 0;
    };

    SearchKind kind = SearchKind::lesson;
    std::string id;       // a lesson's id, or a course's topic
    std::string excerpt;  // empty if no match can be quoted safely
    std::vector<Highlight> highlights;
};

struct SearchResults {
    const Term* term = nullptr;   // the glossary term that the query names
    std::vector<SearchHit> hits;  // best first
    std::string suggestion;       // if nothing was found: a query that works
};

// A hit contains every word of the query, or a synonym from the glossary.
// From best to worst, a hit
//   1. lists the query, or an alias of it, in `terms:`,
//   2. has it in its title,
//   3. links to it, if it is a glossary term that no lesson lists,
//   4. has it in its subtitle or as part of its terms,
//   5. has it in its text.
// Lectures follow all of these. Last come hits in which a short word of the
// query only begins a longer word.
class SearchIndex {
public:
    // The glossary must outlive the index. Ties follow the order of `courses`.
    SearchIndex(std::vector<const Lesson*> lessons,
                const std::vector<Course>& courses, const Glossary& glossary);

    SearchResults find(std::string_view query) const;

private:
    struct Name {
        SearchPhrase phrase;
        const Term* term;
    };
    class Query;

    const Term* termNamed(std::span<const SearchWord> words) const;
    SearchResults findWithoutSuggestion(std::string_view query) const;
    std::string suggest(std::string_view query) const;

    std::vector<SearchDocument> documents_;
    std::vector<Name> names_;  // headings before aliases
};

}  // namespace lockstep::lesson

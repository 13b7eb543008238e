// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

// Text tables as spreadsheets save them: lines of fields, some of them in
// quotes.
namespace lockstep::table {

// What is wrong, and where; line 0 for the file as a whole.
struct TableFault {
    int line = 0;
    std::string message;
};

struct Record {
    std::vector<std::string> cells;
    int line = 0;  // where it begins
};

// What parts the fields of a text.
struct Form {
    char separator = ',';
    bool spaced = false;    // a space stands behind each separator
    std::size_t start = 0;  // behind a line such as sep=;
    // Accepts an unquoted field such as: Robert "Bob" Smith
    bool allowsInnerQuotes = false;
};

// Found by what the text has: a line sep=; or a separator by which one line has
// all of the names, or else the one that gives all lines the same number of
// fields. False, and what is wrong, if two do.
bool findForm(std::string_view text, const std::vector<std::string>& names,
              Form& form, TableFault& fault);

inline constexpr std::size_t maxColumns = 16'384;

// Reads records as in RFC 4180, skipping empty lines and Markdown fences, and
// stops after `maxRecords`. Returns false for a misplaced quote or too many
// columns; `records` then holds the records above the error.
bool readRecords(std::string_view text, const Form& form,
                 std::size_t maxRecords, std::vector<Record>& records,
                 TableFault& fault);

// The number of cells up to the last one that is not blank.
std::size_t filledCells(const Record& record);

// Splits a column name into lowercase words: "avgLatency_ms" has three.
std::vector<std::string> wordsOfName(std::string_view name);
// Whether any of the words is in a list such as " id name ".
bool hasAnyWord(const std::vector<std::string>& words, std::string_view list);

bool isBlank(std::string_view cell);
// Without spaces at its ends and in small letters: names of columns are
// compared like this.
std::string asName(std::string_view cell);

}  // namespace lockstep::table

// SPDX-License-Identifier: GPL-3.0-or-later
#include "grading/roster_table.h"

#include <algorithm>
#include <string>
#include <utility>

namespace lockstep::grading {

namespace {

RosterTable splitRoster(std::string_view text, table::Form form,
                        std::size_t maxRecords) {
    form.allowsInnerQuotes = true;
    RosterTable result{form};
    table::TableFault error;
    if (!table::readRecords(text, form, maxRecords, result.records, error))
        result.error = error;
    result.layout = findLayout(result.records);
    return result;
}

std::vector<std::string> headerCellsOf(const RosterTable& roster) {
    if (roster.layout.studentRecords.empty()) return {};
    return roster.records[roster.layout.header].cells;
}

std::ptrdiff_t countKnownHeaders(const RosterTable& roster) {
    const std::vector<std::string> cells = headerCellsOf(roster);
    return std::count_if(cells.begin(), cells.end(), [](const auto& cell) {
        return roleOf(cell) != RosterRole::none;
    });
}

// Whether there are several columns, and every row has all of them.
bool isRectangular(const RosterTable& roster) {
    const std::size_t width = headerCellsOf(roster).size();
    const std::vector<std::size_t>& rows = roster.layout.studentRecords;
    return !roster.error && width > 1 &&
           std::all_of(rows.begin(), rows.end(), [&](std::size_t row) {
               return roster.records[row].cells.size() == width;
           });
}

}  // namespace

RosterTable readRosterTable(std::string_view text, std::size_t maxRecords) {
    table::Form form;
    table::TableFault ambiguous;
    const bool isClear = table::findForm(text, {}, form, ambiguous);
    RosterTable found = splitRoster(text, form, maxRecords);
    constexpr std::ptrdiff_t enoughHeaders = 2;
    if (form.start > 0 || countKnownHeaders(found) >= enoughHeaders)
        return found;
    // Counting separators is misled by names such as "Li, Bo". It also leaves
    // out the colon, which Moodle offers but other tables use only in times.
    for (const char separator : {';', '\t', ',', '|', ':'}) {
        if (separator == form.separator) continue;
        RosterTable other = splitRoster(text, {separator}, maxRecords);
        const bool isOnlyTable =
            separator == ':' && isRectangular(other) && !isRectangular(found);
        if (countKnownHeaders(other) >= enoughHeaders || isOnlyTable)
            return other;
    }
    if (!isClear) found.error = ambiguous;
    return found;
}

}  // namespace lockstep::grading

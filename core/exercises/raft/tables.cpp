// SPDX-License-Identifier: GPL-3.0-or-later
#include "exercises/raft/tables.h"

namespace lockstep::exercises::raft {

bool Table::setIndexes(Index first, Index last, std::string& error) {
    constexpr Index maxColumns = 16;
    if (last >= first + maxColumns) {
        error = "the table would show more than 16 indexes; use shorter logs";
        return false;
    }
    firstIndex = first;
    lastIndex = last;
    sheet.corner = "Index";
    for (Index index = first; index <= last; ++index)
        sheet.columns.push_back(std::to_string(index));
    return true;
}

Item& Table::addBlank(std::size_t column, std::string id, std::string label,
                      std::string answer, Explanation explanation) {
    sheet.items.push_back({std::move(id), std::move(label), std::move(answer),
                           sheet.rows.size() - 1, column});
    sheet.items.back().phrase = sheet.items.back().label;
    sheet.items.back().reason = explanation.text;
    explanations_.push_back(std::move(explanation));
    return sheet.items.back();
}

Item& Table::addGiven(std::size_t column, std::string value) {
    Item& item = addBlank(column, "given" + std::to_string(sheet.items.size()),
                          sheet.rows.back() + ", " + sheet.columns[column],
                          std::move(value), {});
    item.isGiven = true;
    return item;
}

Item& Table::addEntry(Index index, Term term) {
    Item& item = addGiven(index - firstIndex, std::to_string(term));
    item.text = item.answer;
    item.series = static_cast<int>(term) - 1;
    return item;
}

void Table::addLogRow(std::string heading, const Log& log) {
    sheet.rows.push_back(std::move(heading));
    for (Index index = firstIndex; index <= lastIndex; ++index) {
        if (log.stores(index)) addEntry(index, log.termAt(index));
        if (index == log.snapshotIndex())
            addEntry(index, log.snapshotTerm()).caption = "snapshot";
    }
}

Sheet Table::finish() {
    sheet.explain = [all = std::move(explanations_)](
                        std::size_t item, const Values&) { return all[item]; };
    return std::move(sheet);
}

}  // namespace lockstep::exercises::raft

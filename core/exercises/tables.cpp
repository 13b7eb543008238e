// SPDX-License-Identifier: GPL-3.0-or-later
#include "exercises/tables.h"

#include <fmt/format.h>

#include <algorithm>

namespace lockstep::exercises::tables {

Item& addBlank(Sheet& sheet, std::string_view row, std::string_view id,
               std::string_view label, std::string_view answer) {
    Item& item = sheet.items.emplace_back();
    item.id = id;
    item.phrase = item.label = label;
    item.answer = answer;
    while (item.row < sheet.rows.size() && sheet.rows[item.row] != row)
        ++item.row;
    if (item.row == sheet.rows.size()) sheet.rows.emplace_back(row);
    item.column = sheet.columns.size() - 1;
    return item;
}

void addGiven(Sheet& sheet, std::string_view row, std::string_view value) {
    addBlank(sheet, row, fmt::format("given{}", sheet.items.size()),
             fmt::format("{} ({})", row, sheet.columns.back()),
             value.empty() ? "–" : value)
        .isGiven = true;
}

NodeView::Field& addField(Fields& fields, std::string_view name,
                          std::string_view value) {
    fields.push_back({std::string(name), std::string(value)});
    return fields.back();
}

Item& addDecision(Sheet& sheet, std::size_t row, std::string_view id,
                  std::string_view options, std::string_view answer,
                  std::string_view reason) {
    NodeView::Field& field = row == NodeView::stateRow
                                 ? sheet.node.state.back()
                                 : sheet.node.reply.fields.back();
    field.item = sheet.items.size();
    Item& item = sheet.items.emplace_back();
    item.id = id;
    item.label = field.name;
    item.answer = answer;
    item.row = row;
    item.column = *field.item;
    item.reason = reason;
    while (!options.empty()) {
        const auto option = options.substr(0, options.find('|'));
        const std::string value(option.substr(0, option.find('=')));
        if (std::none_of(item.options.begin(), item.options.end(),
                         [&](const Option& one) { return one.value == value; }))
            item.options.push_back(
                {value, std::string(option.substr(option.find('=') + 1))});
        options.remove_prefix(std::min(option.size() + 1, options.size()));
    }
    return item;
}

int between(Random& random, int low, int high) {
    return low + static_cast<int>(
                     random.below(static_cast<std::uint64_t>(high - low) + 1));
}

std::string repeat(std::string_view lines, int count) {
    std::string result;
    while (count-- > 0)
        result += lines;
    return result;
}

}  // namespace lockstep::exercises::tables

// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/csv.h"

#include <algorithm>
#include <string_view>

#include "table/number.h"

namespace lockstep::table {
namespace {

// "-", "-5", "+1.5", "-1.234,50 %" and "-1e-07" are not formulas.
bool isSignedNumber(std::string_view text) {
    return text.find_first_not_of("0123456789., %", 1) == text.npos ||
           isNumber(text);
}

// Leading apostrophes are skipped so that the guard can be removed again.
// Spreadsheets for East Asian languages also evaluate the full-width signs.
bool isFormula(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of('\''), text.size()));
    text.remove_prefix(
        std::min(text.find_first_not_of(" \t\r\n"), text.size()));
    for (const std::string_view sign : {"=", "@", "＝", "＋", "－", "＠"}) {
        if (text.starts_with(sign)) return true;
    }
    const bool isSigned = text.starts_with('+') || text.starts_with('-');
    return isSigned && !isSignedNumber(text);
}

}  // namespace

std::string csvField(std::string cell) {
    cell = withGuard(std::move(cell));
    // Other separators are quoted too: a spreadsheet that splits at semicolons
    // would otherwise find a formula in "a;=1+1".
    const bool needsQuotes = cell.starts_with(' ') || cell.ends_with(' ') ||
                             cell.find_first_of(",;|\t\"\r\n") != cell.npos;
    if (!needsQuotes) return cell;
    std::string field = "\"";
    for (const char c : cell) {
        if (c == '"') field += '"';
        field += c;
    }
    return field + '"';
}

std::string csvRow(const std::vector<std::string>& cells,
                   std::string_view lineEnd) {
    std::string row;
    for (const std::string& cell : cells) {
        if (&cell != &cells.front()) row += ',';
        row += csvField(cell);
    }
    return row.append(lineEnd);
}

std::string withGuard(std::string cell) {
    if (isFormula(cell)) cell.insert(cell.begin(), '\'');
    return cell;
}

std::string withoutGuard(std::string cell) {
    if (cell.starts_with('\'') && isFormula(cell)) cell.erase(cell.begin());
    return cell;
}

}  // namespace lockstep::table

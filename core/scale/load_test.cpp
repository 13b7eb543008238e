// SPDX-License-Identifier: GPL-3.0-or-later
#include "scale/load_test.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>

#include "scale/points.h"
#include "table/encoding.h"

namespace lockstep::scale {
namespace {

using table::Record;
using Records = std::vector<Record>;

// Above its numbers a table has a title, remarks and names at most.
constexpr std::size_t mostAbove = 50;

// --- Numbers, as they are written in different countries --------------------

bool isDigit(char c) { return c >= '0' && c <= '9'; }

// Without what only groups the digits: apostrophes and spaces of any kind, also
// one that another encoding has made unreadable.
std::string withoutSpaces(std::string_view cell) {
    constexpr std::string_view spaces[] = {"\xC2\xA0", "\xE2\x80\xAF",
                                           "\xEF\xBF\xBD", " ", "'"};
    std::string text;
    while (!cell.empty()) {
        const auto* space = std::find_if(
            std::begin(spaces), std::end(spaces),
            [&](std::string_view one) { return cell.starts_with(one); });
        const bool isSpace = space != std::end(spaces);
        if (!isSpace) text += cell.front();
        cell.remove_prefix(isSpace ? space->size() : 1);
    }
    return text;
}

// What a comma in a cell says: 1 that it is the decimal sign, -1 that it groups
// thousands, 0 nothing.
int commaIn(const std::string& cell) {
    const std::size_t comma = cell.rfind(',');
    if (comma == std::string::npos || !isDigit(cell.front())) return 0;
    const std::size_t dot = cell.rfind('.');
    if (dot != std::string::npos) return comma > dot ? 1 : -1;
    if (cell.find(',') != comma) return -1;
    return cell.size() - comma == 4 && comma <= 3 ? 0 : 1;
}

bool hasDecimalComma(const Records& records, char separator) {
    bool hasComma = false;
    for (const Record& record : records) {
        for (const std::string& cell : record.cells) {
            const int says = commaIn(withoutSpaces(cell));
            if (says != 0) return says > 0;
            hasComma = hasComma || cell.find(',') != std::string::npos;
        }
    }
    return hasComma && separator == ';';
}

std::optional<double> numberIn(std::string_view cell, bool decimalComma) {
    std::string text = withoutSpaces(cell);
    std::erase(text, decimalComma ? '.' : ',');
    std::replace(text.begin(), text.end(), ',', '.');
    double number = 0;
    const char* end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, number);
    const bool isNumber = error == std::errc() && stop == end;
    return isNumber && std::isfinite(number) ? std::optional(number)
                                             : std::nullopt;
}

// --- The table --------------------------------------------------------------

struct Table {
    Records records;
    std::size_t first = 0;  // the first with numbers
    bool decimalComma = false;

    std::optional<double> at(const Record& record, std::size_t column) const {
        if (column >= record.cells.size()) return std::nullopt;
        return numberIn(record.cells[column], decimalComma);
    }
    std::vector<std::size_t> numbersOf(const Record& record) const {
        std::vector<std::size_t> columns;
        for (std::size_t i = 0; i < record.cells.size(); ++i) {
            if (at(record, i)) columns.push_back(i);
        }
        return columns;
    }
};

// Plotting programs part columns by spaces.
void splitAtSpaces(Record& record) {
    const std::string line = std::move(record.cells.front());
    record.cells.clear();
    std::size_t at = line.find_first_not_of(" \t");
    while (at != std::string::npos) {
        const std::size_t end =
            std::min(line.find_first_of(" \t", at), line.size());
        record.cells.push_back(line.substr(at, end - at));
        at = line.find_first_not_of(" \t", end);
    }
}

std::optional<Table> readTable(std::string_view bytes,
                               table::TableFault& fault) {
    const auto text = table::toUtf8(std::string(bytes), fault);
    table::Form form;
    Table result;
    if (!text || !findForm(*text, {"load", "throughput"}, form, fault) ||
        !readRecords(*text, form, result.records, fault)) {
        return std::nullopt;
    }
    const auto isWhole = [](const Record& one) {
        return one.cells.size() == 1;
    };
    if (std::all_of(result.records.begin(), result.records.end(), isWhole)) {
        for (Record& record : result.records)
            splitAtSpaces(record);
    }
    result.decimalComma = hasDecimalComma(result.records, form.separator);
    const std::size_t most = std::min(result.records.size(), mostAbove);
    while (result.first < most &&
           result.numbersOf(result.records[result.first]).size() < 2) {
        ++result.first;
    }
    if (result.first < most) return result;
    fault = {1,
             "there are no two columns with numbers, the load and the "
             "throughput"};
    return std::nullopt;
}

// --- Which columns ----------------------------------------------------------

// "Throughput (req/s)" has the words throughput, req and s.
bool hasWordOf(std::string_view name, std::string_view words) {
    std::string word;
    for (const char c : table::asName(name) + ' ') {
        const bool isLetter = (c >= 'a' && c <= 'z') || isDigit(c);
        if (isLetter) {
            word += c;
            continue;
        }
        const bool known = words.find(' ' + word + ' ') != words.npos;
        if (!word.empty() && known) return true;
        word.clear();
    }
    return false;
}

constexpr std::string_view loadWords =
    " load n clients client users user vus concurrency threads connections "
    "workers processors processes nodes servers cores cpus ";
constexpr std::string_view throughputWords =
    " throughput x rps tps qps ops requests req transactions queries ";

struct Columns {
    std::size_t load = 0;
    std::size_t throughput = 1;
};

// By the names above the numbers; of two columns the load comes first, unless
// the names say otherwise.
std::optional<Columns> columnsOf(const Table& table) {
    const auto numbers = table.numbersOf(table.records[table.first]);
    std::optional<std::size_t> load;
    std::optional<std::size_t> throughput;
    if (table.first > 0) {
        auto names = table.records[table.first - 1].cells;
        // A remark with the names: # load throughput
        if (names.front() == "#") names.erase(names.begin());
        for (const std::size_t i : numbers) {
            if (i >= names.size()) continue;
            if (!load && hasWordOf(names[i], loadWords)) {
                load = i;
            } else if (!throughput && hasWordOf(names[i], throughputWords)) {
                throughput = i;
            }
        }
    }
    if (load && throughput) return Columns{*load, *throughput};
    if (numbers.size() != 2) return std::nullopt;
    const std::size_t both = numbers[0] + numbers[1];
    if (throughput) return Columns{both - *throughput, *throughput};
    if (load) return Columns{*load, both - *load};
    return Columns{numbers[0], numbers[1]};
}

std::string shownCell(const Record& record, std::size_t column) {
    if (column >= record.cells.size() || record.cells[column].empty())
        return "nothing";
    return '\'' + record.cells[column].substr(0, 40) + '\'';
}

std::vector<Point> pointsOf(const Table& table, const Columns& columns,
                            std::vector<Fault>& faults) {
    std::vector<Point> points;
    for (std::size_t i = table.first; i < table.records.size(); ++i) {
        const Record& record = table.records[i];
        const auto load = table.at(record, columns.load);
        const auto throughput = table.at(record, columns.throughput);
        // Every curve of the law goes through this point.
        if (load == 0.0 && throughput == 0.0) continue;
        const bool isRight =
            load && *load > 0 && throughput && *throughput >= 0;
        if (!isRight) {
            const bool wrongLoad = !load || *load <= 0;
            faults.push_back(
                {{record.line, 1},
                 shownCell(record,
                           wrongLoad ? columns.load : columns.throughput) +
                     (wrongLoad ? " is no load; it has to be a number above 0, "
                                  "such as 8"
                                : " is no throughput; it has to be a number "
                                  "such as 6531.08")});
            return {};
        }
        points.push_back(
            {static_cast<std::int64_t>(std::floor(*load * 1e6 + 0.5)),
             static_cast<std::int64_t>(std::floor(*throughput * 1e6 + 0.5))});
    }
    return points;
}

}  // namespace

bool isLoadTest(std::string_view text) {
    constexpr std::size_t enough = 65'536;
    std::string_view sample = text.substr(0, enough);
    if (sample.size() < text.size())
        sample = sample.substr(0, sample.find_last_of("\r\n"));
    table::TableFault ignored;
    const auto table = readTable(sample, ignored);
    if (!table) return false;
    // Most lines of it are numbers.
    std::size_t numbers = 0;
    for (const Record& record : table->records)
        numbers += table->numbersOf(record).size() >= 2 ? 1 : 0;
    return 2 * numbers > table->records.size() - table->first;
}

std::string scriptOfLoadTest(std::string_view text,
                             std::vector<Fault>& faults) {
    table::TableFault fault;
    const auto table = readTable(text, fault);
    if (!table) {
        faults.push_back({{fault.line, 1}, fault.message});
        return {};
    }
    const auto columns = columnsOf(*table);
    if (!columns) {
        faults.push_back(
            {{table->records[table->first].line, 1},
             "there are more than two columns with numbers; name two of them "
             "load and throughput"});
        return {};
    }
    const auto points = pointsOf(*table, *columns, faults);
    // A line of a script has an end, but the law is fitted anew after each.
    constexpr std::size_t longLine = 60'000;
    std::string script = "topic scale";
    std::size_t full = 0;
    for (const Point& point : points) {
        if (script.size() >= full) {
            full = script.size() + longLine;
            script += "\npoints";
        }
        script += ' ' + textOf(std::vector<Point>{point});
    }
    return script + '\n';
}

}  // namespace lockstep::scale

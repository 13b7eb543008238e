// SPDX-License-Identifier: GPL-3.0-or-later
// What parts the fields of a text, by what it has.
#include <algorithm>
#include <map>

#include "base/message.h"
#include "base/stable_sort.h"
#include "table/records.h"

namespace lockstep::table {
namespace {

// So much of a text shows how all of it is written.
constexpr std::size_t sampleBytes = std::size_t{256} * 1024;
constexpr std::size_t sampleLines = 1000;
constexpr char separators[] = {',', ';', '\t', '|'};

using Fields = std::vector<std::string>;

// The text as it would be with this separator, quotes or not: nothing is wrong
// here yet.
std::vector<Fields> sampleWith(char separator, std::string_view text) {
    std::vector<Fields> lines;
    Fields fields{""};
    bool quoted = false;
    for (std::size_t i = 0; i < text.size() && lines.size() < sampleLines;
         ++i) {
        const char c = text[i];
        std::string& field = fields.back();
        if (c == '"') {
            const bool opens = !quoted && (isBlank(field) || field == "=");
            const bool closes =
                quoted && (i + 1 == text.size() || text[i + 1] != '"');
            if (quoted && !closes) ++i;
            quoted = opens || (quoted && !closes);
            field += c;
        } else if (!quoted && c == separator) {
            fields.emplace_back();
        } else if (!quoted && (c == '\n' || c == '\r')) {
            if (!std::all_of(fields.begin(), fields.end(), isBlank))
                lines.push_back(fields);
            fields = {""};
        } else {
            field += c;
        }
    }
    if (!std::all_of(fields.begin(), fields.end(), isBlank))
        lines.push_back(fields);
    return lines;
}

std::string plainName(std::string field) {
    field.erase(std::remove(field.begin(), field.end(), '"'), field.end());
    return asName(field);
}

bool hasAll(const std::vector<std::string>& names, const Fields& fields) {
    const auto isThere = [&](const std::string& name) {
        return std::any_of(
            fields.begin(), fields.end(),
            [&](const std::string& field) { return plainName(field) == name; });
    };
    return !names.empty() && std::all_of(names.begin(), names.end(), isThere);
}

bool isDigit(char c) { return c >= '0' && c <= '9'; }

// How well a separator fits.
struct Fit {
    Form form;
    bool named = false;  // a line has the names by it
    std::size_t alike =
        0;  // lines with the usual number of fields, which is more than one
    bool decimal = true;  // it stands between digits only, as in 1,5
};

Fit fitOf(char separator, std::string_view text,
          const std::vector<std::string>& names) {
    Fit fit;
    fit.form.separator = separator;
    bool unspaced = false;
    std::map<std::size_t, std::size_t> widths;
    for (const Fields& fields : sampleWith(separator, text)) {
        ++widths[fields.size()];
        fit.named = fit.named || hasAll(names, fields);
        for (std::size_t i = 1; i < fields.size(); ++i) {
            const std::string& before = fields[i - 1];
            const std::string& field = fields[i];
            const char first = field.empty() ? '"' : field.front();
            // Some programs put it before plain fields only.
            unspaced = unspaced || (first != ' ' && first != '"');
            fit.form.spaced = fit.form.spaced || first == ' ';
            fit.decimal = fit.decimal && !before.empty() &&
                          isDigit(before.back()) && !field.empty() &&
                          isDigit(field.front());
        }
    }
    for (const auto& [width, count] : widths) {
        if (width > 1) fit.alike = std::max(fit.alike, count);
    }
    fit.form.spaced = fit.form.spaced && !unspaced;
    return fit;
}

std::string shownSeparator(char separator) {
    return separator == '\t' ? "tabs" : std::string{'\'', separator, '\''};
}

// "sep=;", as spreadsheets write and obey it.
bool readHint(std::string_view text, Form& form) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    const bool quoted =
        line.size() == 7 && line.front() == '"' && line.back() == '"';
    const std::string_view hint = quoted ? line.substr(1, 5) : line;
    if (hint.size() != 5 || asName(hint.substr(0, 4)) != "sep=") return false;
    form.separator = hint[4];
    form.start = line.size();
    if (text.substr(form.start, 2) == "\r\n") ++form.start;
    form.start = std::min(form.start + 1, text.size());
    return true;
}

}  // namespace

bool findForm(std::string_view text, const std::vector<std::string>& names,
              Form& form, TableFault& fault) {
    std::string_view sample = text.substr(0, sampleBytes);
    if (sample.size() < text.size())
        sample = sample.substr(0, sample.find_last_of("\r\n"));
    if (readHint(text, form)) {
        form.spaced =
            fitOf(form.separator, sample.substr(form.start), names).form.spaced;
        return true;
    }
    std::vector<Fit> fits;
    for (const char separator : separators) {
        Fit fit = fitOf(separator, sample, names);
        if (fit.named) {
            form = fit.form;
            return true;
        }
        if (fit.alike > 0) fits.push_back(fit);
    }
    if (fits.empty()) return true;
    const auto better = [](const Fit& a, const Fit& b) {
        return a.alike != b.alike ? a.alike > b.alike : !a.decimal && b.decimal;
    };
    stableSort(fits, better);
    form = fits.front().form;
    if (fits.size() == 1 || better(fits[0], fits[1])) return true;
    const char other = fits[1].form.separator;
    fault = {
        1, text::message(
               "the field separator could be {first} or {second}; add a line "
               "such as sep={example} at the top of the file",
               {{"first", shownSeparator(form.separator)},
                {"second", shownSeparator(other)},
                {"example", form.separator == '\t' ? other : form.separator}})};
    return false;
}

}  // namespace lockstep::table

// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/records.h"

#include <algorithm>

namespace lockstep::table {
namespace {

// Reads record after record.
class RecordReader {
public:
    RecordReader(std::string_view text, const Form& form, TableFault& fault)
        : text_(text), form_(form), fault_(fault), at_(form.start) {
        line_ += static_cast<int>(at_ > 0);
    }

    bool atEnd() const { return at_ >= text_.size(); }

    // False if the record is broken.
    bool read(Record& record) {
        record.line = line_;
        record.cells.clear();
        if (readTitle(record)) return true;
        for (;;) {
            if (record.cells.size() == maxColumns) {
                return wrong(record.line,
                             "this line exceeds the limit of 16,384 columns; "
                             "delete the columns that you do not need");
            }
            std::string& cell = record.cells.emplace_back();
            const bool begins = record.cells.size() == 1;
            if (form_.spaced && !begins && !atEnd() && text_[at_] == ' ') ++at_;
            if (!readField(cell)) return false;
            if (atEnd()) return true;
            if (text_[at_] == form_.separator) {
                ++at_;
                continue;
            }
            skipLineEnd();
            return true;
        }
    }

private:
    bool ends() const {
        const char c = text_[at_];
        return c == form_.separator || c == '\n' || c == '\r';
    }

    // One line ends here, whichever of the three ways it does.
    void skipLineEnd() {
        if (text_.substr(at_, 2) == "\r\n") ++at_;
        ++at_;
        ++line_;
    }

    // Quotes have no special meaning in a line without separators, such as the
    // title: Results of the "spring" test.
    bool readTitle(Record& record) {
        const std::string_view rest = text_.substr(at_);
        const auto end = std::find_if(rest.begin(), rest.end(), [](char c) {
            return c == '\n' || c == '\r';
        });
        const std::string_view line(rest.begin(), end);
        const bool isProse =
            !line.starts_with('"') && line.find(form_.separator) == line.npos;
        if (!isProse) return false;
        record.cells.emplace_back(line);
        at_ += line.size();
        if (!atEnd()) skipLineEnd();
        return true;
    }

    bool readField(std::string& field) {
        // Exports for Excel write ="0042" to keep the leading zeros.
        if (form_.separator != '\t' && text_.substr(at_).starts_with("=\""))
            ++at_;
        if (!atEnd() && text_[at_] == '"') return readQuoted(field);
        const std::size_t from = at_;
        while (!atEnd() && !ends())
            ++at_;
        field = text_.substr(from, at_ - from);
        // Programs that part fields by tabs put none in quotes.
        const auto quotes = std::count(field.begin(), field.end(), '"');
        if (quotes == 0 || form_.separator == '\t') return true;
        // An odd number could mean that a quoted field was cut in two.
        if (form_.allowsInnerQuotes && quotes % 2 == 0) return true;
        return wrong(line_,
                     "unexpected quote in an unquoted field; put the whole "
                     "field in quotes and double any quotes inside it");
    }

    bool readQuoted(std::string& field) {
        const int began = line_;
        for (++at_;;) {
            if (atEnd())
                return wrong(began,
                             "unterminated quoted field; add a closing \"");
            const char c = text_[at_];
            if (c == '\n' || c == '\r') {
                skipLineEnd();
                field += '\n';
                continue;
            }
            ++at_;
            if (c == '"') {
                if (atEnd() || text_[at_] != '"') break;
                ++at_;
            }
            field += c;
        }
        if (atEnd() || ends()) return true;
        return wrong(line_,
                     "unexpected text after a closing quote; add a separator "
                     "or a line break");
    }

    bool wrong(int line, std::string message) {
        fault_ = {line, std::move(message)};
        return false;
    }

    std::string_view text_;
    const Form& form_;
    TableFault& fault_;
    std::size_t at_;
    int line_ = 1;
};

bool isEmptyLine(const Record& record) {
    return std::all_of(record.cells.begin(), record.cells.end(), isBlank);
}

// A table copied out of a chat or a page of documentation.
bool isFence(const Record& record) {
    return record.cells.size() == 1 &&
           record.cells.front().compare(0, 3, "```") == 0;
}

}  // namespace

bool readRecords(std::string_view text, const Form& form,
                 std::size_t maxRecords, std::vector<Record>& records,
                 TableFault& fault) {
    RecordReader reader(text, form, fault);
    while (!reader.atEnd() && records.size() < maxRecords) {
        Record record;
        if (!reader.read(record)) return false;
        if (!isEmptyLine(record) && !isFence(record))
            records.push_back(std::move(record));
    }
    return true;
}

std::size_t filledCells(const Record& record) {
    std::size_t count = record.cells.size();
    while (count > 0 && isBlank(record.cells[count - 1]))
        --count;
    return count;
}

std::vector<std::string> wordsOfName(std::string_view name) {
    std::vector<std::string> words(1);
    bool followsLower = false;
    for (const char c : name) {
        const bool isUpper = c >= 'A' && c <= 'Z';
        const bool isLower = c >= 'a' && c <= 'z';
        const bool isInWord = isUpper || isLower || (c >= '0' && c <= '9') ||
                              static_cast<unsigned char>(c) >= 0x80;
        const bool endsWord = !isInWord || (isUpper && followsLower);
        if (endsWord && !words.back().empty()) words.emplace_back();
        if (isInWord) words.back() += isUpper ? static_cast<char>(c + 32) : c;
        followsLower = isLower;
    }
    if (words.back().empty()) words.pop_back();
    return words;
}

bool hasAnyWord(const std::vector<std::string>& words, std::string_view list) {
    return std::any_of(words.begin(), words.end(), [&](const auto& word) {
        return list.find(' ' + word + ' ') != list.npos;
    });
}

bool isBlank(std::string_view cell) {
    return cell.find_first_not_of(" \t\n") == std::string_view::npos;
}

std::string asName(std::string_view cell) {
    const std::size_t first = cell.find_first_not_of(" \t\n");
    if (first == std::string_view::npos) return {};
    std::string name(
        cell.substr(first, cell.find_last_not_of(" \t\n") + 1 - first));
    std::transform(name.begin(), name.end(), name.begin(), [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c;
    });
    return name;
}

}  // namespace lockstep::table

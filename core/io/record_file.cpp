// SPDX-License-Identifier: GPL-3.0-or-later
#include "io/record_file.h"

#include <utility>

namespace lockstep::io {

std::string encodeRecords(const std::vector<Record>& records) {
    std::string text;
    for (const Record& record : records) {
        for (const std::string& field : record) {
            if (&field != &record.front()) text += '\t';
            for (const char byte : field) {
                if (byte == '\\' || byte == '\t' || byte == '\n') text += '\\';
                text += byte == '\t' ? 't' : byte == '\n' ? 'n' : byte;
            }
        }
        text += '\n';
    }
    return text;
}

std::vector<Record> decodeRecords(std::string_view text) {
    std::vector<Record> records;
    Record record(1);
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == '\n') {
            records.push_back(std::exchange(record, Record(1)));
        } else if (text[at] == '\t') {
            record.emplace_back();
        } else if (text[at] == '\\' && at + 1 < text.size()) {
            const char code = text[++at];
            record.back() += code == 't' ? '\t' : code == 'n' ? '\n' : code;
        } else {
            record.back() += text[at];
        }
    }
    return records;
}

}  // namespace lockstep::io

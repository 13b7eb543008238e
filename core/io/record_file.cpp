// SPDX-License-Identifier: GPL-3.0-or-later
#include "io/record_file.h"

#include <set>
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

std::string mergeRecords(std::string_view base, std::string_view ours,
                         std::string_view theirs) {
    if (theirs == base) return std::string(ours);
    const std::vector<Record> before = decodeRecords(base);
    std::vector<Record> both = decodeRecords(ours);
    const std::set<Record> old(before.begin(), before.end());
    const std::set<Record> own(both.begin(), both.end());
    std::erase_if(both, [&](const Record& one) { return old.contains(one); });
    for (Record& record : decodeRecords(theirs)) {
        const bool isChangedHere = old.contains(record) != own.contains(record);
        if (!isChangedHere) both.push_back(std::move(record));
    }
    return encodeRecords(both);
}

}  // namespace lockstep::io

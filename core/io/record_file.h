// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

// The format of autosaved work: one record per line, with tabs between its
// fields. A field can hold any bytes.
namespace lockstep::io {

using Record = std::vector<std::string>;

std::string encodeRecords(const std::vector<Record>& records);
// Every record has at least one field. An incomplete last line is ignored.
std::vector<Record> decodeRecords(std::string_view text);

// Returns `theirs` with the records that `ours` has added to `base` in front,
// and without those that it has removed.
std::string mergeRecords(std::string_view base, std::string_view ours,
                         std::string_view theirs);

}  // namespace lockstep::io

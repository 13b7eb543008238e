// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace lockstep::io {

struct ReadResult {
    std::string bytes;
    std::string error;  // such as "Permission denied"; empty on success
};

// Reads at most `maxBytes` from a file, or from standard input for "-".
ReadResult readFile(const std::string& path, std::size_t maxBytes);

// The same, but the file does not count as an input (see input_guard.h). Use it
// to decide whether an earlier output may be replaced.
ReadResult inspectFile(const std::string& path, std::size_t maxBytes);

}  // namespace lockstep::io

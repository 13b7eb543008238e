// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// The only code that writes files. New contents go to a temporary file in the
// same folder, which is flushed to disk and then renamed over the target. A
// failed write therefore leaves the old file intact and nothing else behind.
//
// A replaced file keeps its permissions, symbolic links are followed, and a
// read-only file is refused, as is an input (see input_guard.h). Devices, FIFOs
// and /dev/stdout cannot be replaced, so they are written directly.
namespace lockstep::io {

struct WriteError {
    std::string path;
    std::string reason;  // such as "No space left on device"

    // One line for the user: "PATH: cannot be written: REASON".
    std::string message() const;
};

struct FileContents {
    std::string path;
    std::string_view bytes;
};

[[nodiscard]] std::optional<WriteError> writeFile(const std::string& path,
                                                  std::string_view bytes);

// Replaces none of the files until all of them are safely on disk.
[[nodiscard]] std::optional<WriteError> writeFiles(
    const std::vector<FileContents>& files);

// Finds the errors that can be known in advance, before slow work begins.
[[nodiscard]] std::optional<WriteError> checkWritable(const std::string& path);

}  // namespace lockstep::io

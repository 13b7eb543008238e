// SPDX-License-Identifier: GPL-3.0-or-later
// An output replaces only an earlier output of the same kind, which is
// recognized by its contents.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::io {

// While a guard exists, every write on its thread (see atomic_write.h) follows
// that rule. The newest guard decides. Autosaves are not outputs, so do not run
// an event loop under a guard.
class OutputGuard {
public:
    // `replaceable` has the files that may be replaced whatever they hold, such
    // as one that the user has confirmed in a save dialog.
    explicit OutputGuard(std::vector<std::string> replaceable = {});
    ~OutputGuard();
    OutputGuard(const OutputGuard&) = delete;
    OutputGuard& operator=(const OutputGuard&) = delete;

    // Whether a guard keeps this file from being replaced with `bytes`. Without
    // them, whether it keeps the file from being replaced with any output.
    static bool protects(const std::string& path,
                         std::optional<std::string_view> bytes);

private:
    std::vector<std::string> replaceable_;
    const OutputGuard* outer_;
};

// For formats that people also write and edit, such as scripts. Appends a
// comment with a checksum, so that the file counts as an output only until
// someone changes it. `commentStart` is the format's, such as "# ".
std::string withOutputMark(std::string text, std::string_view commentStart);

}  // namespace lockstep::io

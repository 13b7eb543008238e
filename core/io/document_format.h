// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>

// Every autosaved file has a first line with its format version, and a last
// line that shows that it is complete:
//
//     # lockstep exam 1
//     ...
//     # end
//
// Both lines are comments in scripts and in YAML, so an autosaved run or figure
// opens like any other. Files from releases up to 0.6.0 have neither.
namespace lockstep::io {

// Returns nothing if the contents are intact. Otherwise it returns the part
// that can still be used, which may be empty. It may run on another thread.
using Repair = std::optional<std::string> (*)(std::string_view contents);

// Declare each format as a constant, because the store keeps pointers to it.
struct DocumentFormat {
    std::string_view id;    // one word, for the first line
    std::string_view name;  // completes "Your saved ... was damaged."
    int version = 1;
    Repair repair = nullptr;
};

// A Repair for text in which every line ends with a newline.
std::optional<std::string> keepCompleteLines(std::string_view contents);

// Adds a final newline to contents that lack one.
std::string encodeDocument(const DocumentFormat& format,
                           std::string_view contents);

struct DecodedDocument {
    enum class State { intact, damaged, newer };
    State state = State::intact;
    std::string contents = {};  // what can be used; nothing of a newer version
};
DecodedDocument decodeDocument(const DocumentFormat& format,
                               std::string_view bytes);

}  // namespace lockstep::io

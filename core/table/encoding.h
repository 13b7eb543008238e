// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "table/records.h"

namespace lockstep::table {

struct DecodedText {
    std::string text;  // in UTF-8, without a byte order mark
    // Set if some bytes could not be decoded. The text has U+FFFD for them.
    std::optional<TableFault> error;
};

// Decodes a table or a log. Detects UTF-8 and UTF-16, with or without a byte
// order mark, and Windows-1252 where the result reads as Western European text.
DecodedText decodeText(std::string_view bytes);

// Requires bytes without a byte order mark.
DecodedText decodeUtf16(std::string_view bytes, bool bigEndian);
// The reverse, from UTF-8. It adds no byte order mark.
std::string encodeUtf16(std::string_view text, bool bigEndian);

}  // namespace lockstep::table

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

bool isAscii(std::string_view text);

// Windows-1250, 1254 and 1257, whose text can pass for Windows-1252.
enum class CodePage { centralEuropean, turkish, baltic };
inline constexpr CodePage otherLatinCodePages[] = {
    CodePage::centralEuropean, CodePage::turkish, CodePage::baltic};
// What a text that was decoded as Windows-1252 says in another code page.
std::string reinterpreted(std::string_view text, CodePage page);

// Requires bytes without a byte order mark.
DecodedText decodeUtf16(std::string_view bytes, bool bigEndian);
// The reverse, from UTF-8. It adds no byte order mark.
std::string encodeUtf16(std::string_view text, bool bigEndian);

}  // namespace lockstep::table

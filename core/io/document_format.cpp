// SPDX-License-Identifier: GPL-3.0-or-later
#include "io/document_format.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace lockstep::io {

namespace {

constexpr std::string_view versionLineStart = "# lockstep ";
constexpr std::string_view lastDocumentLine = "# end\n";

std::string versionPrefixOf(const DocumentFormat& format) {
    return std::string(versionLineStart).append(format.id) + ' ';
}

std::string_view completeLinesOf(std::string_view text) {
    return text.substr(0, text.rfind('\n') + 1);
}

// Undoes what a Windows editor or a text-mode transfer does to a file. Users'
// text can contain a carriage return, so only the first line is evidence.
std::string withPlainLineEnds(std::string_view bytes) {
    constexpr std::string_view byteOrderMark = "\xEF\xBB\xBF";
    if (bytes.starts_with(byteOrderMark))
        bytes.remove_prefix(byteOrderMark.size());
    const bool isConverted = bytes.substr(0, bytes.find('\n')).ends_with('\r');
    if (!isConverted) return std::string(bytes);
    std::string text;
    for (const char byte : bytes) {
        if (byte == '\n' && text.ends_with('\r')) text.pop_back();
        text += byte;
    }
    return text;
}

// Returns 0 if the line has no valid version.
int versionIn(std::string_view digits) {
    int version = 0;
    const char* end = digits.data() + digits.size();
    const bool isNumber =
        std::from_chars(digits.data(), end, version).ptr == end;
    return isNumber ? std::max(version, 0) : 0;
}

}  // namespace

std::optional<std::string> keepCompleteLines(std::string_view contents) {
    const std::string_view usable =
        completeLinesOf(contents.substr(0, contents.find('\0')));
    if (usable.size() == contents.size()) return std::nullopt;
    return std::string(usable);
}

std::string encodeDocument(const DocumentFormat& format,
                           std::string_view contents) {
    std::string bytes =
        versionPrefixOf(format) + std::to_string(format.version) + '\n';
    bytes += contents;
    if (!bytes.ends_with('\n')) bytes += '\n';
    return bytes.append(lastDocumentLine);
}

DecodedDocument decodeDocument(const DocumentFormat& format,
                               std::string_view bytes) {
    using State = DecodedDocument::State;
    const std::string text = withPlainLineEnds(bytes);
    const std::string prefix = versionPrefixOf(format);
    std::string_view contents = text;
    // The file ends within what could be its first line.
    if (!text.empty() && prefix.starts_with(text)) return {State::damaged};
    bool isComplete = true;
    if (contents.starts_with(prefix)) {
        const std::size_t lineEnd = contents.find('\n');
        if (lineEnd == std::string_view::npos) return {State::damaged};
        const int version =
            versionIn(contents.substr(prefix.size(), lineEnd - prefix.size()));
        if (version > format.version) return {State::newer};
        const bool hasLastLine =
            contents.ends_with('\n' + std::string(lastDocumentLine));
        isComplete = hasLastLine && version > 0;
        contents.remove_prefix(lineEnd + 1);
        if (hasLastLine) contents.remove_suffix(lastDocumentLine.size());
        contents = completeLinesOf(contents);
    }
    if (format.repair != nullptr) {
        if (auto rescued = format.repair(contents))
            return {State::damaged, std::move(*rescued)};
    }
    return {isComplete ? State::intact : State::damaged, std::string(contents)};
}

}  // namespace lockstep::io

// SPDX-License-Identifier: GPL-3.0-or-later
#include "clocks/shiviz_layout.h"

#include <algorithm>
#include <optional>

#include "table/records.h"

namespace lockstep::clocks {
namespace {

using LogLines = std::vector<LogLine>;

bool hasKind(const LogLines& lines, std::size_t i, LineKind kind) {
    return i < lines.size() && lines[i].kind == kind;
}

std::size_t firstStamp(const LogLines& lines) {
    std::size_t i = 0;
    while (i < lines.size() && lines[i].kind != LineKind::stamp)
        ++i;
    return i;
}

// Such as 1700000000123, [10:01:07] or 2024-05-03T10:01:07Z. A short number is
// more likely a value that the program logged.
bool isTimestamp(std::string_view text) {
    constexpr std::size_t minLength = 4;
    return text.size() >= minLength &&
           text.find_first_of("0123456789") != text.npos &&
           text.find_first_not_of("0123456789 \t.,:/+-[]()|TZAPMUC") ==
               text.npos;
}

bool hasContent(std::string_view text) {
    return !isTimestamp(text) &&
           text.find_first_not_of(" \t,;:|[]()\"'") != text.npos;
}

bool isCommentLine(std::string_view line) {
    return line.starts_with('#') || line.starts_with("//") ||
           line.starts_with("--") || line.starts_with("```");
}

bool isCapitalized(std::string_view line) {
    return !line.empty() && line.front() >= 'A' && line.front() <= 'Z';
}

bool hasTitleWord(std::string_view line) {
    return table::hasAnyWord(
        table::wordsOfName(line),
        " log logs trace run test export exported report recorded generated "
        "captured output execution title shiviz govector ");
}

// Whether a trait sets the line apart from all text below the first clock.
bool standsOut(const LogLines& lines, std::size_t line,
               bool (*hasTrait)(std::string_view)) {
    if (!hasTrait(trimmed(lines[line].text))) return false;
    for (std::size_t i = firstStamp(lines); i < lines.size(); ++i) {
        if (lines[i].kind == LineKind::text && hasTrait(trimmed(lines[i].text)))
            return false;
    }
    return true;
}

// Whether the line directly above the first clock is a title. Otherwise it is
// the text of the first event.
bool beginsWithTitle(const LogLines& lines) {
    const std::size_t first = firstStamp(lines);
    if (!hasKind(lines, first - 1, LineKind::text)) return false;
    // GoVector starts every process with this event.
    const bool isGoVector =
        first + 1 < lines.size() &&
        trimmed(lines[first + 1].text) == "Initialization Complete";
    return isGoVector || standsOut(lines, first - 1, isCommentLine) ||
           standsOut(lines, first - 1, hasTitleWord) ||
           standsOut(lines, first - 1, isCapitalized);
}

std::optional<TextLayout> layoutOfPattern(std::string_view pattern) {
    const std::size_t event = pattern.find("(?<event>");
    const std::size_t clock = pattern.find("(?<clock>");
    if (event == pattern.npos) return std::nullopt;
    const std::size_t lineBreak = pattern.find("\\n", std::min(event, clock));
    if (lineBreak > std::max(event, clock)) return TextLayout::beside;
    return event < clock ? TextLayout::above : TextLayout::below;
}

// How many clocks there are, and how many of them have text in each position.
struct LayoutCounts {
    std::size_t stamps = 0;
    std::size_t above = 0;
    std::size_t below = 0;
    std::size_t beside = 0;
};

LayoutCounts countLayouts(const LogLines& lines, bool acrossEmptyLines) {
    LayoutCounts counts;
    LineKind previous = LineKind::ignored;
    for (const LogLine& line : lines) {
        if (acrossEmptyLines && line.kind == LineKind::ignored) continue;
        if (line.kind == LineKind::stamp) {
            ++counts.stamps;
            counts.above += previous == LineKind::text ? 1 : 0;
            counts.beside += inlineText(*line.stamp, "").empty() ? 0 : 1;
        } else if (line.kind == LineKind::text) {
            counts.below += previous == LineKind::stamp ? 1 : 0;
        }
        previous = line.kind;
    }
    return counts;
}

}  // namespace

bool isIndented(std::string_view line) {
    return line.starts_with(' ') || line.starts_with('\t');
}

std::string_view inlineText(const Stamp& stamp, std::string_view pattern) {
    if (layoutOfPattern(pattern) == TextLayout::beside) {
        const bool isBefore =
            pattern.find("(?<event>") < pattern.find("(?<clock>");
        return isBefore ? stamp.before : stamp.after;
    }
    if (hasContent(stamp.after)) return stamp.after;
    return hasContent(stamp.before) ? stamp.before : std::string_view();
}

TextLayout detectLayout(const LogLines& lines, std::string_view pattern) {
    LayoutCounts counts = countLayouts(lines, false);
    if (counts.above + counts.below == 0) counts = countLayouts(lines, true);
    const std::size_t separate = std::max(counts.above, counts.below);
    const auto stated = layoutOfPattern(pattern);
    if (stated && (stated == TextLayout::beside ? counts.beside : separate) > 0)
        return *stated;
    if (counts.beside > separate && 2 * separate <= counts.stamps)
        return TextLayout::beside;
    if (counts.above != counts.below) {
        return counts.above > counts.below ? TextLayout::above
                                           : TextLayout::below;
    }
    // In a tie, the log both begins and ends with text, or does neither.
    const bool beginsWithText =
        hasKind(lines, firstStamp(lines) - 1, LineKind::text);
    return !beginsWithText || beginsWithTitle(lines) ? TextLayout::below
                                                     : TextLayout::above;
}

void skipTitle(LogLines& lines) {
    const std::size_t first = firstStamp(lines);
    bool hasMultilineText = false;
    for (std::size_t i = first; i < lines.size(); ++i) {
        hasMultilineText |= hasKind(lines, i, LineKind::text) &&
                            hasKind(lines, i + 1, LineKind::text);
    }
    // Walks up from the first clock to the first line of its text.
    std::size_t start = first;
    while (hasKind(lines, start - 1, LineKind::ignored))
        --start;
    if (!hasKind(lines, start - 1, LineKind::text)) return;
    --start;
    if (standsOut(lines, start, isCommentLine)) ++start;
    while (start < first && hasKind(lines, start - 1, LineKind::text) &&
           (hasMultilineText || isIndented(lines[start].text)) &&
           !isCommentLine(lines[start - 1].text)) {
        --start;
    }
    if (start + 1 < first && standsOut(lines, start, hasTitleWord) &&
        hasKind(lines, start + 1, LineKind::text) &&
        !isIndented(lines[start + 1].text)) {
        ++start;
    }
    for (std::size_t i = 0; i < start; ++i) {
        if (lines[i].kind == LineKind::text) lines[i].kind = LineKind::title;
    }
}

}  // namespace lockstep::clocks

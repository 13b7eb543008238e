// SPDX-License-Identifier: GPL-3.0-or-later
#include "clocks/shiviz_reader.h"

#include <algorithm>
#include <optional>
#include <set>

#include "clocks/shiviz_layout.h"

namespace lockstep::clocks {
namespace {

bool isDelimiter(std::string_view line) {
    return trimmed(line).substr(0, 3) == "===";
}

std::string nameIn(std::string_view delimiter) {
    const std::size_t first = delimiter.find_first_not_of("= \t");
    if (first == std::string_view::npos) return {};
    const std::size_t last = delimiter.find_last_not_of("= \t");
    return std::string(delimiter.substr(first, last - first + 1));
}

std::vector<std::string_view> linesOf(std::string_view text) {
    std::vector<std::string_view> lines;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        lines.push_back(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return lines;
}

// The regular expression by which ShiViz finds events.
bool isEventPattern(std::string_view line) {
    return line.find("(?<clock>") != std::string_view::npos;
}

// The regular expression for the lines between executions, as far as it is
// plain text at its beginning and its end.
class DelimiterPattern {
public:
    DelimiterPattern() = default;
    explicit DelimiterPattern(std::string_view pattern) {
        constexpr std::string_view special = "()[]{}.*+?|";
        if (pattern.starts_with('^')) pattern.remove_prefix(1);
        if (pattern.ends_with('$')) pattern.remove_suffix(1);
        for (std::size_t i = 0; i < pattern.size(); ++i) {
            const bool isEscaped = pattern[i] == '\\' && i + 1 < pattern.size();
            if (isEscaped) ++i;
            const char c = pattern[i];
            const bool isSpecial = isEscaped ? isPartOfWord(c) && c != '-'
                                             : special.find(c) != special.npos;
            if (isSpecial) {
                isPlain_ = false;
                end_.clear();
            } else {
                (isPlain_ ? beginning_ : end_) += c;
            }
        }
    }

    // What stands between the two, if the line is a delimiter.
    std::optional<std::string_view> match(std::string_view line) const {
        line = trimmed(line);
        const std::size_t known = beginning_.size() + end_.size();
        const bool fits =
            isPlain_ ? line.size() == known : line.size() >= known;
        if (known == 0 || !fits || !line.starts_with(beginning_) ||
            !line.ends_with(end_)) {
            return std::nullopt;
        }
        return line.substr(beginning_.size(), line.size() - known);
    }

private:
    std::string beginning_;
    std::string end_;
    bool isPlain_ = true;
};

class LogReader {
public:
    LogReader(std::string_view text, std::vector<Fault>& faults)
        : faults_(faults) {
        for (const std::string_view line : linesOf(text))
            lines_.push_back({line});
        readPatterns();
        for (std::size_t i = 0; i < lines_.size(); ++i)
            classify(i);
        findQuotedClocks();
        if (!isTrace_) {
            layout_ = detectLayout(lines_, pattern_);
            if (layout_ == TextLayout::above) skipTitle(lines_);
        }
        findBrokenStamps();
    }

    std::vector<Execution> read() {
        std::vector<Execution> all(1);
        std::size_t first = 0;
        for (std::size_t i = 0; i <= lines_.size(); ++i) {
            if (i < lines_.size() && !isKind(i, LineKind::delimiter)) continue;
            readExecution(first, i, all.back());
            first = i + 1;
            if (i == lines_.size()) break;
            if (!all.back().events.empty()) all.emplace_back();
            const std::string_view line = lines_[i].text;
            all.back().name = nameIn(delimiter_.match(line).value_or(line));
        }
        if (all.back().events.empty()) all.pop_back();
        return all;
    }

private:
    bool isKind(std::size_t i, LineKind kind) const {
        return i < lines_.size() && lines_[i].kind == kind;
    }

    // A file for ShiViz begins with the pattern of an event, perhaps below a
    // title. The next line is the pattern of the delimiter or is empty, but
    // some files leave it out.
    void readPatterns() {
        std::size_t at = 0;
        for (; at + 2 < lines_.size(); ++at) {
            if (isEventPattern(lines_[at].text)) break;
            if (stampIn(lines_[at].text, "")) return;
        }
        if (at + 2 >= lines_.size()) return;
        pattern_ = lines_[at].text;
        for (std::size_t i = 0; i < at; ++i)
            lines_[i].text = {};
        const std::string_view next = trimmed(lines_[at + 1].text);
        const bool isPattern =
            next.starts_with('^') || next.find("(?<") != next.npos;
        const bool isTextFirst =
            pattern_.find("(?<event>") < pattern_.find("(?<clock>");
        const bool isOfLog =
            isDelimiter(next) || stampIn(next, "") ||
            (isTextFirst && stampIn(lines_[at + 2].text, next));
        if (isOfLog && !isPattern) return;
        delimiter_ = DelimiterPattern(next);
        lines_[at + 1].text = {};
    }

    void classify(std::size_t i) {
        LogLine& line = lines_[i];
        if (trimmed(line.text).empty() || isEventPattern(line.text)) return;
        const bool delimits =
            isDelimiter(line.text) || delimiter_.match(line.text);
        line.kind = delimits ? LineKind::delimiter : LineKind::text;
        if (delimits) return;
        auto stamp = stampIn(line.text, i > 0 ? lines_[i - 1].text : "");
        if (!stamp) return;
        line.kind = LineKind::stamp;
        processes_.insert(stamp->process);
        if (stamp->isApart) {
            lines_[i - 1].kind = LineKind::ignored;
            isTrace_ = true;
        }
        line.stamp = std::make_unique<Stamp>(std::move(*stamp));
    }

    // The text of an event may quote the clock of another event, as in
    // `got a {"a":1}`. Such a line is not an event of its own.
    void findQuotedClocks() {
        std::set<std::pair<std::string_view, std::uint32_t>> bare;
        for (const LogLine& line : lines_) {
            if (line.stamp && inlineText(*line.stamp, pattern_).empty())
                bare.emplace(line.stamp->process, line.stamp->own());
        }
        for (std::size_t i = 0; i < lines_.size(); ++i) {
            const Stamp* stamp = lines_[i].stamp.get();
            const bool isQuoted =
                stamp && !inlineText(*stamp, pattern_).empty() &&
                bare.contains({stamp->process, stamp->own()}) &&
                (isKind(i - 1, LineKind::stamp) ||
                 isKind(i + 1, LineKind::stamp));
            if (isQuoted) lines_[i].kind = LineKind::text;
        }
    }

    // Read as text, a damaged stamp would make its event or process disappear.
    void findBrokenStamps() {
        std::vector<std::pair<std::size_t, BrokenStamp>> found;
        bool hasText = false;
        for (std::size_t i = 0; i < lines_.size(); ++i) {
            const bool isTitle = isKind(i, LineKind::title);
            if ((!isKind(i, LineKind::text) && !isTitle) || lines_[i].stamp)
                continue;
            auto broken = brokenStampIn(lines_[i].text, processes_);
            hasText = hasText || !broken;
            if (broken) found.emplace_back(i, std::move(*broken));
        }
        // The text of every event may have a payload: put {"x":1}.
        hasText = hasText || std::count_if(found.begin(), found.end(),
                                           [](const auto& one) {
                                               return !one.second.namesProcess;
                                           }) > 1;
        const bool hasTextLines = hasText && layout_ != TextLayout::beside;
        for (const auto& [i, broken] : found) {
            if (hasTextLines && isEventText(i, broken)) continue;
            const std::string& name = broken.process;
            fault(i, (broken.lacksOwnEntry
                          ? "the vector clock of " + name +
                                " has no entry for " + name + " itself"
                          : "this is not a valid vector clock of " + name) +
                         "; write " + name + " {\"" + name +
                         "\":1}, with a number for each process");
        }
    }

    // Whether the line is where the text of an event belongs.
    bool isEventText(std::size_t i, const BrokenStamp& broken) const {
        const bool isBelow = layout_ == TextLayout::below;
        const bool touchesStamp =
            isKind(isBelow ? i - 1 : i + 1, LineKind::stamp);
        const std::size_t other = isBelow ? i + 1 : i - 1;
        const bool hasOwnText =
            isKind(other, LineKind::text) || isKind(other, LineKind::title);
        if (broken.namesProcess) return touchesStamp && !hasOwnText;
        return touchesStamp || (!hasOwnText && i > 0);
    }

    void readExecution(std::size_t first, std::size_t end,
                       Execution& execution) {
        std::string pending;  // text that waits for the stamp below it
        std::size_t pendingAt = first;
        bool isOpen = false;  // text lines continue the last event
        for (std::size_t i = first; i < end; ++i) {
            const LogLine& line = lines_[i];
            if (line.kind == LineKind::stamp) {
                LoggedEvent event{*line.stamp, {}, static_cast<int>(i) + 1};
                const bool isField =
                    layout_ != TextLayout::beside && !pattern_.empty();
                if (!isField) event.text = inlineText(event.stamp, pattern_);
                append(event.text, pending);
                pending.clear();
                execution.events.push_back(std::move(event));
                isOpen = layout_ != TextLayout::above;
            } else if (line.kind != LineKind::text) {
                // A TLC trace has paragraphs that describe the state.
                if (isTrace_ && trimmed(line.text).empty()) pending.clear();
            } else if (layout_ == TextLayout::beside) {
                // As in ShiViz, other output between the events is skipped.
                isOpen = isOpen && isIndented(line.text);
                if (isOpen) append(execution.events.back().text, line.text);
            } else if (isOpen) {
                append(execution.events.back().text, line.text);
            } else if (layout_ == TextLayout::above) {
                if (pending.empty()) pendingAt = i;
                append(pending, line.text);
            } else if (hasEvents_) {
                fault(i, "there is no vector clock above this text");
            }
        }
        std::for_each(execution.events.begin(), execution.events.end(),
                      fillEmptyText);
        hasEvents_ = hasEvents_ || !execution.events.empty();
        if (!pending.empty() && !isTrace_ && hasEvents_) {
            fault(pendingAt,
                  "no vector clock follows this text; if the log begins with a "
                  "title, add an empty line below the title");
        }
    }

    // A number that looks like a timestamp may be all that was logged.
    static void fillEmptyText(LoggedEvent& event) {
        for (const std::string& rest :
             {event.stamp.after, event.stamp.before}) {
            if (event.text.empty() &&
                rest.find_first_of("0123456789") != rest.npos)
                event.text = rest;
        }
    }

    static void append(std::string& text, std::string_view line) {
        if (!text.empty() && !line.empty()) text += ' ';
        text += trimmed(line);
    }

    void fault(std::size_t i, std::string why) {
        faults_.push_back({{static_cast<int>(i) + 1, 1}, std::move(why)});
    }

    std::vector<LogLine> lines_;
    std::string_view pattern_;  // of an event; empty if the log has none
    DelimiterPattern delimiter_;
    std::set<std::string, std::less<>> processes_;
    std::vector<Fault>& faults_;
    TextLayout layout_ = TextLayout::above;
    bool isTrace_ = false;    // of the TLC model checker
    bool hasEvents_ = false;  // in the executions read so far
};

}  // namespace

std::vector<Execution> readExecutions(std::string_view text,
                                      std::vector<Fault>& faults) {
    return LogReader(text, faults).read();
}

}  // namespace lockstep::clocks

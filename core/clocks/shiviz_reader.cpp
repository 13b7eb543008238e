// SPDX-License-Identifier: GPL-3.0-or-later
#include "clocks/shiviz_reader.h"

#include <algorithm>
#include <set>

#include "kernel/characters.h"
#include "kernel/number.h"

namespace lockstep::clocks {
namespace {

constexpr std::size_t longestText = 400;  // characters of an event

std::string_view trimmed(std::string_view text) {
    constexpr const char* spaces = " \t";
    const std::size_t first = text.find_first_not_of(spaces);
    if (first == std::string_view::npos) return {};
    return text.substr(first, text.find_last_not_of(spaces) - first + 1);
}

// Reads {"alice":3, "bob":1} from the front of a text. A trace of TLC has it in
// quotes, and its own quotes escaped.
class ClockReader {
public:
    explicit ClockReader(std::string_view text) : rest_(text) {}

    bool read(Stamp& stamp) {
        if (!take("{")) return false;
        do {
            isEscaped_ = take("\\");
            const std::string_view end = isEscaped_ ? "\\\"" : "\"";
            if (!take("\"")) return false;
            const std::size_t length = rest_.find(end);
            if (length == std::string_view::npos) return false;
            std::string name(rest_.substr(0, length));
            rest_.remove_prefix(length + end.size());
            if (!take(":")) return false;
            rest_ = trimmed(rest_);
            const std::size_t digits =
                std::min(rest_.find_first_not_of("0123456789"), rest_.size());
            const auto count = readNumber(rest_.substr(0, digits));
            if (!count) return false;
            rest_.remove_prefix(digits);
            stamp.entries.emplace_back(std::move(name), *count);
        } while (take(","));
        return take("}");
    }
    std::string_view rest() const { return rest_; }
    bool isEscaped() const { return isEscaped_; }

private:
    bool take(std::string_view sign) {
        const std::size_t first = rest_.find_first_not_of(" \t");
        if (first == std::string_view::npos ||
            rest_.substr(first, sign.size()) != sign)
            return false;
        rest_.remove_prefix(first + sign.size());
        return true;
    }

    std::string_view rest_;
    bool isEscaped_ = false;
};

bool isPartOfWord(char c) {
    return c == '_' || c == '-' || (c >= '0' && c <= '9') ||
           (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

// The process of a clock is the one of its entries that stands before it, at
// most with a bracket or the like in between: `node0] {"node0":1}`. It is taken
// off the text.
std::string takeProcess(const Stamp& stamp, std::string_view& before) {
    std::string_view rest = trimmed(before);
    for (int signs = 0; signs < 3 && !rest.empty(); ++signs) {
        std::string_view longest;
        for (const auto& entry : stamp.entries) {
            const std::string& name = entry.first;
            if (name.size() <= longest.size() || !rest.ends_with(name))
                continue;
            const std::size_t start = rest.size() - name.size();
            if (start == 0 || !isPartOfWord(rest[start - 1])) longest = name;
        }
        if (!longest.empty()) {
            before = rest.substr(0, rest.size() - longest.size());
            return std::string(longest);
        }
        if (isPartOfWord(rest.back())) break;
        rest = trimmed(rest.substr(0, rest.size() - 1));
    }
    return {};
}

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

enum class LineIs : std::uint8_t { nothing, text, stamp, delimiter };

// Finds the text of each event. It stands on the line of its clock or, in the
// whole log, either above or below it.
class LogReader {
public:
    LogReader(std::string_view text, std::vector<Fault>& faults)
        : lines_(linesOf(text)), faults_(faults) {
        kinds_.resize(lines_.size());
        stamps_.resize(lines_.size());
        readHead();
        std::set<std::string> processes;
        for (std::size_t i = 0; i < lines_.size(); ++i)
            sort(i, processes);
        findDirection();
    }

    std::vector<Execution> read() {
        std::vector<Execution> all(1);
        std::size_t first = 0;
        for (std::size_t i = 0; i <= lines_.size(); ++i) {
            if (i < lines_.size() && kinds_[i] != LineIs::delimiter) continue;
            readPart(first, i, all.back());
            first = i + 1;
            if (i == lines_.size()) break;
            if (!all.back().events.empty()) all.emplace_back();
            all.back().name =
                nameIn(delimiter_.match(lines_[i]).value_or(lines_[i]));
        }
        if (all.back().events.empty()) all.pop_back();
        return all;
    }

private:
    // A file for ShiViz begins with the pattern of an event. The second line
    // has that of the delimiter or is empty, but some leave it out.
    void readHead() {
        if (lines_.size() < 3 || !isEventPattern(lines_[0])) return;
        const std::string_view second = trimmed(lines_[1]);
        const bool isPattern =
            second.starts_with('^') || second.find("(?<") != second.npos;
        const bool isTextFirst =
            lines_[0].find("(?<event>") < lines_[0].find("(?<clock>");
        const bool isOfLog = isDelimiter(second) || stampIn(second, "") ||
                             (isTextFirst && stampIn(lines_[2], second));
        if (isOfLog && !isPattern) return;
        delimiter_ = DelimiterPattern(second);
        lines_[1] = {};
    }

    void sort(std::size_t i, std::set<std::string>& processes) {
        if (trimmed(lines_[i]).empty() || isEventPattern(lines_[i])) return;
        const bool delimits =
            isDelimiter(lines_[i]) || delimiter_.match(lines_[i]);
        kinds_[i] = delimits ? LineIs::delimiter : LineIs::text;
        if (kinds_[i] == LineIs::delimiter) return;
        auto stamp = stampIn(lines_[i], i > 0 ? lines_[i - 1] : "");
        if (!stamp) return;
        kinds_[i] = LineIs::stamp;
        if (processes.insert(stamp->process).second)
            known_.entries.emplace_back(stamp->process, 0);
        if (stamp->isApart) {
            kinds_[i - 1] = LineIs::nothing;
            isTrace_ = true;
        }
        stamps_[i] = std::move(stamp);
    }

    bool isText(std::size_t i) const {
        return i < lines_.size() && kinds_[i] == LineIs::text;
    }

    void findDirection() {
        std::size_t above = 0;
        std::size_t below = 0;
        std::size_t beside = 0;
        for (std::size_t i = 0; i < lines_.size(); ++i) {
            if (kinds_[i] != LineIs::stamp) continue;
            beside += stamps_[i]->text.empty() ? 0 : 1;
            above += isText(i - 1) ? 1 : 0;
            below += isText(i + 1) ? 1 : 0;
        }
        isBeside_ = beside > std::max(above, below);
        isBelow_ = below > above && !isTrace_;
    }

    void readPart(std::size_t first, std::size_t end, Execution& execution) {
        std::string words;  // those of the text lines since the last clock
        std::size_t wordsAt = end;
        for (std::size_t i = first; i < end; ++i) {
            if (kinds_[i] == LineIs::text) {
                if (isWrongClock(i)) {
                    words.clear();
                    continue;
                }
                if (words.empty()) wordsAt = i;
                addWords(words, lines_[i]);
            } else if (kinds_[i] == LineIs::stamp) {
                if (isBelow_) finish(execution, words, wordsAt);
                const Stamp& stamp = *stamps_[i];
                execution.events.push_back(
                    {stamp, stamp.text.empty() ? words : stamp.text,
                     static_cast<int>(i) + 1});
                words.clear();
            } else if (isTrace_ && trimmed(lines_[i]).empty()) {
                words.clear();  // a paragraph that says more of the state
            }
        }
        if (isBelow_) {
            finish(execution, words, wordsAt);
        } else if (!words.empty() && !isTrace_ && !isBeside_) {
            fault(wordsAt, "no vector clock follows this text");
        }
    }

    // The words below a clock belong to its event.
    void finish(Execution& execution, std::string& words, std::size_t at) {
        if (words.empty()) return;
        if (execution.events.empty()) {
            if (!isBeside_) fault(at, "no vector clock stands above this text");
        } else if (execution.events.back().text.empty()) {
            execution.events.back().text = words;
        }
        words.clear();
    }

    // A line that is meant to have a clock: a process, a brace, and behind it
    // nothing that can be read.
    bool isWrongClock(std::size_t i) {
        const std::size_t open = lines_[i].find('{');
        if (open == std::string_view::npos) return false;
        std::string_view before = lines_[i].substr(0, open);
        const std::string name = takeProcess(known_, before);
        if (name.empty()) return false;
        const std::string_view after = trimmed(lines_[i].substr(open + 1));
        const bool namesOne = std::any_of(
            known_.entries.begin(), known_.entries.end(), [&](const auto& one) {
                return after.starts_with('"' + one.first + '"');
            });
        if (!namesOne && !trimmed(before).empty()) return false;
        fault(i, "this is no vector clock of " + name + "; write " + name +
                     " {\"" + name + "\":1}, with a number for each process");
        return true;
    }

    static void addWords(std::string& words, std::string_view line) {
        if (words.size() > longestText) return;
        if (!words.empty()) words += ' ';
        words += firstCharacters(trimmed(line), longestText);
    }

    void fault(std::size_t i, std::string why) {
        faults_.push_back({{static_cast<int>(i) + 1, 1}, std::move(why)});
    }

    std::vector<std::string_view> lines_;
    std::vector<LineIs> kinds_;
    std::vector<std::optional<Stamp>> stamps_;
    DelimiterPattern delimiter_;
    Stamp known_;  // with all processes
    std::vector<Fault>& faults_;
    bool isBeside_ = false;  // texts stand on the lines of their clocks
    bool isBelow_ = false;
    bool isTrace_ = false;  // of TLC: paragraphs, with more in them than events
};

}  // namespace

std::uint32_t Stamp::own() const {
    for (const auto& [name, count] : entries) {
        if (name == process) return count;
    }
    return 0;
}

std::optional<Stamp> stampIn(std::string_view line, std::string_view above) {
    for (std::size_t open = line.find('{'); open != std::string_view::npos;
         open = line.find('{', open + 1)) {
        Stamp stamp;
        ClockReader reader(line.substr(open));
        if (!reader.read(stamp)) continue;
        std::string_view before = line.substr(0, open);
        stamp.process = takeProcess(stamp, before);
        if (stamp.process.empty()) {
            if (reader.isEscaped()) stamp.process = takeProcess(stamp, above);
            if (stamp.process.empty()) continue;
            stamp.isApart = true;
            return stamp;
        }
        const std::string_view after = trimmed(reader.rest());
        stamp.text = firstCharacters(after.empty() ? trimmed(before) : after,
                                     longestText);
        return stamp;
    }
    return std::nullopt;
}

std::vector<Execution> readExecutions(std::string_view text,
                                      std::vector<Fault>& faults) {
    return LogReader(text, faults).read();
}

}  // namespace lockstep::clocks

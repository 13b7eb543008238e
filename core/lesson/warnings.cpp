// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/warnings.h"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "base/message.h"
#include "lesson/markdown.h"
#include "lesson/run.h"
#include "script/player.h"
#include "script/reader.h"
#include "script/text.h"

namespace lockstep::lesson {

namespace {

constexpr std::size_t notFound = std::string_view::npos;

class IdleActionListener final : public script::Listener {
public:
    IdleActionListener(const Timeline& run, const Code& block, Faults& warnings)
        : run_(run), block_(block), warnings_(warnings) {}

    void began(const script::Command& command) override {
        if (!std::holds_alternative<script::ActCommand>(command.what)) return;
        digest_ = run_.world().digest();
        step_ = run_.step();
    }

    void ended(const script::Command& command) override {
        if (!std::holds_alternative<script::ActCommand>(command.what)) return;
        if (run_.step() == step_ || run_.world().digest() != digest_) return;
        if (isAcknowledged(command)) return;
        // The event of a topic's own action says why nothing happened.
        std::string reason;
        if (isTopicVerb(run_.actionAt(run_.step()).verb) &&
            !run_.events().empty()) {
            reason = told(run_.events().front(), run_.setup()).what;
            if (reason.ends_with('.')) reason.pop_back();
            reason = " (" + reason + ')';
        }
        warnings_.add(
            block_.body.place(command.place),
            text::message(
                "{action} had no effect{reason}; fix or remove it, "
                "or add '# no effect' if that is the point",
                {{"action", script::shown(command.text)}, {"reason", reason}}));
    }

private:
    bool isAcknowledged(const script::Command& command) const {
        const auto lines = script::linesOf(block_.text);
        const auto line = static_cast<std::size_t>(command.place.line - 1);
        return line < lines.size() &&
               lines[line].find("# no effect") != notFound;
    }

    const Timeline& run_;
    const Code& block_;
    Faults& warnings_;
    std::uint64_t digest_ = 0;
    Step step_ = 0;
};

bool isWordCharacter(std::string_view line, std::size_t at) {
    return at < line.size() &&
           std::isalnum(static_cast<unsigned char>(line[at])) != 0;
}

// Blanks out code spans and escaped dollar signs. `ticks` is the length of the
// delimiter of a span that is still open from the line before.
std::string withoutCode(std::string_view line, std::size_t& ticks) {
    std::string prose(line);
    for (std::size_t at = 0; at < line.size();) {
        std::size_t length = 1;
        bool isCode = ticks > 0;
        if (line[at] == '`') {
            length =
                std::min(line.find_first_not_of('`', at), line.size()) - at;
            if (ticks == 0 || ticks == length) ticks = length - ticks;
        } else if (ticks == 0 && line.substr(at).starts_with("\\$")) {
            length = 2;
            isCode = true;
        }
        if (isCode) prose.replace(at, length, length, 'x');
        at += length;
    }
    return prose;
}

// Follows Pandoc's rule, which tells "$2f + 1$" from "$5 and $10".
bool startsDollarMath(std::string_view line, std::size_t at) {
    if (at > 0 && isWordCharacter(line, at - 1)) return false;
    const std::size_t end = line.find('$', at + 1);
    if (end == notFound || isWordCharacter(line, end + 1)) return false;
    const std::string_view math = line.substr(at + 1, end - at - 1);
    if (math.empty() || math.front() == ' ' || math.back() == ' ') return false;
    const bool isPrice = math.front() >= '0' && math.front() <= '9' &&
                         math.find(' ') != notFound &&
                         math.find_first_of("=+-*/^_<>\\") == notFound;
    return !isPrice;
}

// Authors also write \[ and \] just to get literal brackets.
bool startsBracketMath(std::string_view rest) {
    if (rest.starts_with("\\(")) return true;
    if (!rest.starts_with("\\[")) return false;
    const std::string_view math = rest.substr(2, rest.find("\\]") - 2);
    return rest.size() == 2 || math.find_first_of("\\^=") != notFound;
}

// Reads the source, because Markdown drops the backslash of "\(" and splits
// formulas at underscores and asterisks.
class MathFinder {
public:
    explicit MathFinder(Faults& warnings) : warnings_(warnings) {}

    void read(std::string_view line) {
        ++number_;
        const std::size_t indent = line.find_first_not_of(' ');
        if (indent == notFound) {
            ticks_ = 0;
            mayIndentCode_ = true;
        } else if (!readFence(line.substr(indent))) {
            mayIndentCode_ = mayIndentCode_ && fence_.empty() && indent >= 4;
            if (!isListing_ && !mayIndentCode_) readProse(line);
        }
    }

private:
    bool readFence(std::string_view line) {
        if (!line.starts_with("```") && !line.starts_with("~~~")) return false;
        ticks_ = 0;
        if (!fence_.empty()) {
            if (!line.starts_with(fence_)) return true;
            fence_ = {};
            isListing_ = false;
            return true;
        }
        fence_ = line.substr(0, line.find_first_not_of(line.front()));
        std::string name(line.substr(fence_.size()));
        std::erase(name, ' ');
        isListing_ = !isLessonFence(name) || name == "do" || name == "lockstep";
        if (name == "math") warn({number_, 1});
        return true;
    }

    void readProse(std::string_view line) {
        const std::string prose = withoutCode(line, ticks_);
        std::size_t first = notFound;
        for (std::size_t at = prose.find_first_of("$\\"); at != notFound;
             at = prose.find_first_of("$\\", at + 1)) {
            const std::string_view rest = std::string_view(prose).substr(at);
            if (rest.starts_with("$$")) {
                readDisplayDelimiter({number_, script::columnOf(line, at++)});
            } else if (first == notFound &&
                       (rest.front() == '$' ? startsDollarMath(prose, at)
                                            : startsBracketMath(rest))) {
                first = at;
            }
        }
        if (first != notFound) warn({number_, script::columnOf(line, first)});
    }

    void readDisplayDelimiter(Place place) {
        isInDisplay_ = !isInDisplay_;
        if (!isInDisplay_) warn(displayStart_);
        displayStart_ = place;
    }

    void warn(Place place) {
        warnings_.add(place,
                      "LaTeX math is not rendered, so students see its source; "
                      "write plain text or Unicode, such as n² or 2f + 1");
    }

    Faults& warnings_;
    int number_ = 0;
    std::string_view fence_;  // that opened the current block
    bool isListing_ = false;
    bool mayIndentCode_ = false;
    std::size_t ticks_ = 0;
    bool isInDisplay_ = false;
    Place displayStart_;
};

}  // namespace

void warnAboutIdleActions(const Lesson& lesson, const Catalog& catalog,
                          Faults& warnings) {
    std::shared_ptr<Timeline> run;
    std::vector<Fault> ignored;  // the rehearsal reports errors
    for (std::size_t page = 0; page < lesson.pages.size(); ++page) {
        if (!lesson.pages[page].scenario.empty())
            run = openPage(lesson, page, catalog, ignored);
        for (const Piece& piece : lesson.pages[page].pieces) {
            const auto* block = std::get_if<Play>(&piece);
            if (!run || !block) continue;
            const auto commands =
                script::readCommands(block->script.text, *run, ignored);
            IdleActionListener listener(*run, block->script, warnings);
            if (!commands || script::Player(*run, listener).play(*commands) ==
                                 script::Outcome::refused)
                run.reset();
        }
    }
}

void warnAboutMath(std::string_view text, Faults& warnings) {
    Fault ignored;
    const std::string clean = script::cleanText(text, ignored).value_or("");
    MathFinder finder(warnings);
    for (const std::string_view line : script::linesOf(clean))
        finder.read(line);
}

}  // namespace lockstep::lesson

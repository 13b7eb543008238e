// SPDX-License-Identifier: GPL-3.0-or-later
#include "cap/jepsen.h"

#include <algorithm>
#include <map>
#include <utility>

#include "cap/edn.h"
#include "kernel/characters.h"
#include "kernel/number.h"
#include "kernel/words.h"

namespace lockstep::cap {
namespace {

// What a process did: it asked for something, or heard of it.
struct Event {
    std::string process;
    std::string type;  // ":invoke", ":ok", ":fail", ":info"
    std::string what;  // ":write"
    Edn value;
    std::optional<Edn> key;
    // Of a cas that failed: it was not carried out, and may have matched.
    bool isRefused = false;
    Place place;
};

// What a process is waiting for.
struct Open {
    std::string what;
    std::optional<std::string> key;
    std::size_t line = 0;  // of the script
};

bool isType(std::string_view word) {
    return word == ":invoke" || word == ":ok" || word == ":fail" ||
           word == ":info";
}

// What an operation is called here; empty if a register has no such one.
std::string operationNamed(std::string_view word) {
    if (word == ":read" || word == ":get") return "read";
    if (word == ":write" || word == ":put") return "write";
    if (word == ":cas") return "cas";
    if (word == ":append") return "append";
    return {};
}

// nil is no value; keywords and texts are what they say.
std::string textOf(const Edn& value) {
    if (value.is("nil")) return {};
    const bool isKeyword =
        value.kind == Edn::Kind::word && value.text.starts_with(':');
    return isKeyword ? value.text.substr(1) : value.text;
}

bool isPair(const Edn& value) {
    return value.kind == Edn::Kind::list && value.parts.size() == 2;
}

class Importing {
public:
    explicit Importing(std::vector<Fault>& faults) : faults_(faults) {}

    bool isWrong() const { return !faults_.empty(); }

    void take(Event event) {
        // The nemesis cuts networks and stops clocks; it asks for nothing.
        if (!readNumber(event.process)) return;
        if (!isType(event.type)) {
            wrong(event, shown(event.type) +
                             " is no type of an event; there are :invoke, :ok, "
                             ":fail and :info");
        } else if (event.type == ":invoke") {
            ask(event);
        } else {
            hear(event);
        }
    }

    std::string script() {
        if (processes_.empty() && faults_.empty()) {
            faults_.push_back(
                {{1, 1}, "no client asks for anything in this history"});
        }
        std::string lines;
        for (const std::string& line : lines_)
            lines += line + '\n';
        return "# A history of Jepsen: " + std::to_string(operations_) +
               " operations by " + std::to_string(processes_.size()) +
               " clients.\ntopic cap\n\n" + lines +
               "print linearizable offending\n";
    }

private:
    void ask(Event& event) {
        const std::string what = nameOf(event);
        if (what.empty()) return;
        const std::string client = 'C' + event.process;
        if (processes_.contains(event.process) &&
            !processes_[event.process].what.empty()) {
            lines_.push_back("heard " + client + " unknown");
        }
        const auto key = keyOf(event);
        processes_[event.process] = {what, key, lines_.size()};
        std::string operation = key.value_or("x");
        if (what == "cas") {
            if (!isPair(event.value)) {
                return wrong(event, "a cas needs two values, [1 2]");
            }
            const std::string expected = textOf(event.value.parts[0]);
            if (expected.find(',') != std::string::npos) {
                return wrong(event, "a cas cannot expect a text with a comma");
            }
            operation += '=' + expected + ',' + textOf(event.value.parts[1]);
        } else if (what != "read") {
            operation += '=' + plain(event);
        }
        ++operations_;
        lines_.push_back("asked " + client + ' ' + what + ' ' +
                         asWord(operation));
    }

    void hear(Event& event) {
        const auto open = processes_.find(event.process);
        if (open == processes_.end() || open->second.what.empty()) {
            return wrong(event, "process " + event.process +
                                    " hears an answer, and has asked for "
                                    "nothing");
        }
        const Open asked = std::exchange(open->second, {});
        if (!event.what.empty() && operationNamed(event.what) != asked.what) {
            return wrong(event, "process " + event.process +
                                    " hears an answer to " + event.what +
                                    ", and has asked to " + asked.what);
        }
        if (event.type == ":ok") takeKey(event, asked);
        lines_.push_back("heard C" + event.process + ' ' +
                         answer(event, asked.what));
    }

    // A read may name its key in the answer only.
    void takeKey(Event& event, const Open& asked) {
        event.what = ':' + asked.what;
        const auto key = keyOf(event);
        if (!key || key == asked.key) return;
        if (asked.key) {
            wrong(event, "process " + event.process + " hears of key " +
                             shown(*key) + ", and has asked for key " +
                             shown(*asked.key));
        } else if (asked.what == "read") {
            lines_[asked.line] =
                "asked C" + event.process + " read " + asWord(*key);
        }
    }

    std::string answer(const Event& event, const std::string& what) {
        if (event.type == ":info") return "unknown";
        if (event.type == ":fail") {
            const bool isCas = what == "cas" && !event.isRefused;
            return isCas || what == "write" ? "failed" : "refused";
        }
        if (what != "read") return "ok";
        const std::string value = plain(event);
        if (value.empty()) return "none";
        for (const char* word :
             {"ok", "none", "failed", "refused", "unknown"}) {
            if (value == word) return "value " + value;
        }
        // A text that looks like a number is one: nobody tells them apart.
        return asWord(value);
    }

    std::string nameOf(const Event& event) {
        std::string name = operationNamed(event.what);
        if (!name.empty()) return name;
        wrong(event, event.what +
                         " is not known of a register; it has :read, :write, "
                         ":cas, :get, :put and :append");
        return {};
    }

    // Where there are several keys, a value is a pair of key and value.
    std::optional<std::string> keyOf(Event& event) {
        std::string key;
        if (event.key) {
            key = textOf(*event.key);
        } else if (isPair(event.value) &&
                   (event.what != ":cas" || isPair(event.value.parts[1]))) {
            key = textOf(event.value.parts[0]);
            event.value = Edn(event.value.parts[1]);
        } else {
            return std::nullopt;
        }
        const bool mayFollow =
            event.type == ":invoke" && operationNamed(event.what) == "read";
        if (key.empty() && mayFollow) return std::nullopt;
        const bool isUsable =
            !key.empty() && key.find('=') == std::string::npos;
        if (!isUsable) wrong(event, "a key needs a name without =");
        return key;
    }

    std::string plain(const Event& event) {
        const bool isPlain = event.value.kind == Edn::Kind::word ||
                             event.value.kind == Edn::Kind::text;
        if (!isPlain) wrong(event, "a register holds one value, not a list");
        return textOf(event.value);
    }

    void wrong(const Event& event, std::string message) {
        if (faults_.empty())
            faults_.push_back({event.place, std::move(message)});
    }

    std::vector<Fault>& faults_;
    std::map<std::string, Open> processes_;
    std::vector<std::string> lines_;
    std::size_t operations_ = 0;
};

// --- EDN: a map for each event, alone or in a list. There :fail says no more
// than that nothing happened.

std::string wordOf(const Edn& map, std::string_view key) {
    const Edn* value = map.find(key);
    return value ? value->text : std::string();
}

void readMaps(std::string_view text, Importing& history,
              std::vector<Fault>& faults) {
    EdnReader reader(text);
    reader.enterList();
    while (!history.isWrong()) {
        const auto map = reader.next();
        if (!map) break;
        const std::string type = wordOf(*map, ":type");
        if (type.empty() || !map->find(":process")) {
            faults.push_back({map->place,
                              "this is no event; one has :process, :type, :f "
                              "and :value"});
            return;
        }
        Event event{wordOf(*map, ":process"),
                    type,
                    wordOf(*map, ":f"),
                    {},
                    std::nullopt,
                    true,
                    map->place};
        event.value.text = "nil";
        if (const Edn* value = map->find(":value")) event.value = *value;
        if (const Edn* key = map->find(":key")) event.key = *key;
        history.take(std::move(event));
    }
    if (reader.fault()) faults.push_back(*reader.fault());
}

// --- Lines: what a log has beside operations is read over. There a cas that
// failed has found another value, unless the line names an error.

constexpr const char* blanks = " \t\r";

std::string_view takeLine(std::string_view& text) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    return line;
}

std::string_view takeWord(std::string_view& text) {
    text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
    const std::string_view word = text.substr(0, text.find_first_of(blanks));
    text.remove_prefix(word.size());
    return word;
}

// "3 :invoke :write 4", after whatever the logger puts in front.
struct OperationLine {
    std::string_view process;
    std::string_view type;
    std::string_view what;
    std::string_view rest;
};

// The type is the first keyword of the line, and follows a number. That is not
// so in lines of the nemesis, or in the maps of an analysis.
std::optional<OperationLine> operationIn(std::string_view line) {
    std::string_view before;
    for (auto word = takeWord(line); !word.empty(); word = takeWord(line)) {
        const std::size_t first = word.find_first_not_of("{[(");
        if (first == word.npos || word[first] != ':' || word == ":") {
            before = word;
            continue;
        }
        const std::string_view what = takeWord(line);
        const bool isMeant = isType(word) || !operationNamed(what).empty();
        if (first > 0 || !isMeant || !readNumber(before)) break;
        return OperationLine{before, word, what, line};
    }
    return std::nullopt;
}

void readLine(const OperationLine& line, Place place, Importing& history,
              std::vector<Fault>& faults) {
    EdnReader reader(line.rest);
    auto value = reader.next();
    if (line.what.empty() || reader.fault()) {
        faults.push_back(
            {place, "this operation is not whole; write 3 :invoke :write 4"});
        return;
    }
    Event event;
    event.process = line.process;
    event.type = line.type;
    event.what = line.what;
    event.place = place;
    event.value.text = "nil";
    if (value) event.value = std::move(*value);
    // What went wrong stands in place of the value, or after it: :timed-out.
    event.isRefused =
        event.value.text.starts_with(':') || reader.next() || reader.fault();
    history.take(std::move(event));
}

bool beginsAnalysis(std::string_view line) {
    return line.find("jepsen.core") != line.npos &&
           (line.find("Analy") != line.npos ||
            line.find("Run complete") != line.npos);
}

void readLines(std::string_view text, Importing& history,
               std::vector<Fault>& faults) {
    bool isAnalysis = false;
    for (int number = 1; !text.empty() && faults.empty(); ++number) {
        const std::string_view line = takeLine(text);
        const auto operation = operationIn(line);
        if (!operation) {
            isAnalysis = isAnalysis || beginsAnalysis(line);
            continue;
        }
        const auto at =
            static_cast<std::size_t>(operation->process.data() - line.data());
        // An analysis quotes operations, without the logger's words.
        if (isAnalysis && at == line.find_first_not_of(blanks)) continue;
        readLine(*operation, {number, static_cast<int>(at) + 1}, history,
                 faults);
    }
}

// --- Which of the two a text is, if any.

bool invokesInMap(std::string_view line) {
    std::string_view before = ":type";  // it may end the line above
    for (auto word = takeWord(line); !word.empty(); word = takeWord(line)) {
        if (before.ends_with(":type") && word.starts_with(":invoke"))
            return true;
        before = word;
    }
    return false;
}

// As in host {"host":1}, where the host is named twice.
bool hasVectorClock(std::string_view line) {
    const std::size_t open = line.find(" {\"");
    if (open == line.npos) return false;
    std::string_view host = line.substr(0, open);
    host.remove_prefix(host.find_last_of(blanks) + 1);
    return line.find('"' + std::string(host) + "\":", open) != line.npos;
}

bool isJepsen(std::string_view text) {
    constexpr std::size_t enough = 1'000'000;
    text = text.substr(0, enough);
    std::string_view above;
    while (!text.empty()) {
        const std::string_view line = takeLine(text);
        if (line.find(":invoke") != line.npos &&
            (operationIn(line) || invokesInMap(line))) {
            // Beside a vector clock it is the text of an event for ShiViz.
            return !hasVectorClock(above) && !hasVectorClock(line) &&
                   !hasVectorClock(takeLine(text));
        }
        above = line;
    }
    return false;
}

// A log has maps too, in its settings and its analysis.
bool isMaps(std::string_view text) {
    EdnReader reader(text);
    reader.enterList();
    const auto first = reader.next();
    if (first && first->find(":process")) return true;
    for (std::string_view rest = text; !rest.empty();) {
        if (operationIn(takeLine(rest))) return false;
    }
    return text.find(":type") != text.npos;
}

std::string toScript(std::string_view text, std::vector<Fault>& faults) {
    Importing history(faults);
    if (isMaps(text)) {
        readMaps(text, history, faults);
    } else {
        readLines(text, history, faults);
    }
    return history.script();
}

}  // namespace

const Importer jepsen{"a Jepsen history", isJepsen, toScript};

}  // namespace lockstep::cap

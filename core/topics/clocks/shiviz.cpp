// SPDX-License-Identifier: GPL-3.0-or-later
#include "clocks/shiviz.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "base/message.h"
#include "base/stable_sort.h"
#include "clocks/shiviz_reader.h"
#include "clocks/world.h"
#include "kernel/words.h"

namespace lockstep::clocks {
namespace {

// An event becomes one line of a script, which is limited to 64 KB. The two
// extra bytes are the quotes.
constexpr std::size_t maxEventText = 60'000 + 2;

// The processes of a log, in the order in which they have their first event.
class Processes {
public:
    void add(const std::string& name) {
        places_.emplace(name, names_.size());
        names_.push_back(name);
    }
    std::optional<std::size_t> find(const std::string& name) const {
        const auto found = places_.find(name);
        if (found == places_.end()) return std::nullopt;
        return found->second;
    }
    const std::vector<std::string>& names() const { return names_; }

private:
    std::map<std::string, std::size_t> places_;
    std::vector<std::string> names_;
};

// As a head has it: a number or a word alone would be a count.
std::string wordOf(const std::string& name, std::size_t processes) {
    const bool beginsWithLetter = (name[0] >= 'a' && name[0] <= 'z') ||
                                  (name[0] >= 'A' && name[0] <= 'Z');
    return beginsWithLetter && processes > 1 ? asWord(name, ".:,;()")
                                             : inQuotes(name);
}

// Why a process cannot be called so; null if it can.
const char* whyNoName(const std::string& name) {
    constexpr std::size_t longest = 100;
    if (name.size() > longest)
        return "this process name exceeds the limit of 100 bytes; shorten it";
    if (name == "|" || name.find('*') != std::string::npos)
        return "a process name cannot be | or contain *; rename the process";
    return nullptr;
}

Processes readProcesses(const std::vector<Execution>& executions,
                        std::vector<Fault>& faults) {
    Processes processes;
    for (const Execution& execution : executions) {
        for (const LoggedEvent& event : execution.events) {
            const std::string& name = event.stamp.process;
            if (processes.find(name)) continue;
            const char* why = whyNoName(name);
            if (processes.names().size() == mostProcesses)
                why = "the log has too many processes; the limit is 64";
            if (why) faults.push_back({{event.line, 1}, why});
            if (processes.names().size() == mostProcesses) return processes;
            processes.add(name);
        }
    }
    return processes;
}

// Puts the events of an execution in an order in which each comes after its
// causes, else in that of the log.
class Sorter {
public:
    Sorter(const Execution& execution, const Processes& processes,
           std::vector<Fault>& faults)
        : faults_(faults), lines_(processes.names().size()) {
        for (const LoggedEvent& event : execution.events)
            place(event, *processes.find(event.stamp.process));
        for (Line& line : lines_)
            checkNumbers(line);
        for (Line& line : lines_)
            for (Entry& entry : line.events)
                readVector(entry, processes);
    }

    struct Entry {
        const LoggedEvent* event = nullptr;
        std::size_t process = 0;
        Counts vector;
        bool isWaiting = false;  // for its causes
    };

    // Calls `visit` with each entry. Requires that no fault was noted.
    template <class Visit>
    void sort(const Execution& execution, const Processes& processes,
              Visit visit) {
        for (const LoggedEvent& event : execution.events) {
            const std::size_t process = *processes.find(event.stamp.process);
            Line& line = lines_[process];
            if (event.stamp.own() <= line.done) continue;
            if (!visitUpTo(line.events[event.stamp.own() - 1], visit)) return;
        }
    }

private:
    struct Line {
        std::vector<Entry> events;  // by their own numbers
        std::size_t done = 0;
    };

    void place(const LoggedEvent& event, std::size_t process) {
        lines_[process].events.push_back({&event, process, {}});
    }

    // The n-th event of a process has n for itself.
    void checkNumbers(Line& line) {
        stableSort(line.events, [](const Entry& a, const Entry& b) {
            return a.event->stamp.own() < b.event->stamp.own();
        });
        std::uint32_t expected = 1;
        for (const Entry& entry : line.events) {
            const Stamp& stamp = entry.event->stamp;
            if (stamp.own() != expected) {
                fault(
                    *entry.event,
                    text::message("{process}'s own clock entry is {actual} but "
                                  "should be {expected}; number each process's "
                                  "events 1, 2, 3, and so on, or start a new "
                                  "execution with a line === NAME ===",
                                  {{"process", stamp.process},
                                   {"actual", stamp.own()},
                                   {"expected", expected}}));
                return;
            }
            ++expected;
        }
    }

    void readVector(Entry& entry, const Processes& processes) {
        entry.vector.assign(lines_.size(), 0U);
        for (const auto& [name, count] : entry.event->stamp.entries) {
            if (count == 0) continue;
            const auto process = processes.find(name);
            if (!process || count > lines_[*process].events.size()) {
                fault(*entry.event,
                      text::message("the vector clock refers to event {number} "
                                    "of {process}, which is not in the log",
                                    {{"number", count}, {"process", name}}));
                return;
            }
            entry.vector[*process] = count;
        }
    }

    // The next event that has to come before this one; null if none is missing.
    Entry* missingCause(const Entry& entry) {
        for (std::size_t i = 0; i < lines_.size(); ++i) {
            const std::size_t wanted =
                entry.vector[i] - (i == entry.process ? 1U : 0U);
            if (lines_[i].done < wanted)
                return &lines_[i].events[lines_[i].done];
        }
        return nullptr;
    }

    template <class Visit>
    bool visitUpTo(Entry& last, Visit visit) {
        std::vector<Entry*> waiting{&last};
        while (!waiting.empty()) {
            Entry& entry = *waiting.back();
            entry.isWaiting = true;
            if (Entry* cause = missingCause(entry)) {
                if (cause->isWaiting) {
                    fault(*cause->event,
                          "the vector clocks form a cycle, in which this event "
                          "happened before itself");
                    return false;
                }
                waiting.push_back(cause);
                continue;
            }
            visit(entry);
            ++lines_[entry.process].done;
            waiting.pop_back();
        }
        return true;
    }

    void fault(const LoggedEvent& event, std::string why) {
        faults_.push_back({{event.line, 1}, std::move(why)});
    }

    std::vector<Fault>& faults_;
    std::vector<Line> lines_;
};

std::string lineOf(const Sorter::Entry& entry, const std::string& name) {
    std::string line = "logged " + name + ' ';
    for (std::size_t i = 0; i < entry.vector.size(); ++i)
        line += (i == 0 ? "" : ",") + std::to_string(entry.vector[i]);
    const std::string& text = entry.event->text;
    return line + (text.empty() ? "" : ' ' + inQuotes(text)) + '\n';
}

// Each execution after the first is a branch of its own, from the start.
std::string beginningOf(const Execution& execution, std::size_t number,
                        std::set<std::string>& names) {
    if (number == 1) {
        return execution.name.empty()
                   ? ""
                   : "note " + inQuotes(execution.name) + '\n';
    }
    const std::string count = std::to_string(number);
    std::string name =
        execution.name.empty() ? "execution " + count : execution.name;
    if (!names.insert(name).second) name += " (" + count + ')';
    return "\ngo 0\nbranch " + inQuotes(name) + '\n';
}

}  // namespace

bool isShivizLog(std::string_view text) {
    constexpr std::size_t enough = 65'536;
    text = text.substr(0, enough);
    std::string_view above;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        const std::string_view line = text.substr(0, end);
        if (stampIn(line, above)) return true;
        above = line;
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return false;
}

std::string fromShiviz(std::string_view text, std::vector<Fault>& faults) {
    const std::vector<Execution> executions = readExecutions(text, faults);
    const Processes processes = readProcesses(executions, faults);
    if (!faults.empty()) return {};
    std::string script = "topic clocks\nservers";
    std::vector<std::string> words;
    for (const std::string& name : processes.names()) {
        words.push_back(wordOf(name, processes.names().size()));
        script += ' ' + words.back();
    }
    script += "\n\n";
    std::set<std::string> names{"main"};
    std::size_t number = 0;
    for (const Execution& execution : executions) {
        Sorter sorter(execution, processes, faults);
        if (!faults.empty()) continue;
        script += beginningOf(execution, ++number, names);
        sorter.sort(execution, processes, [&](const Sorter::Entry& entry) {
            if (inQuotes(entry.event->text).size() > maxEventText) {
                faults.push_back({{entry.event->line, 1},
                                  "the text of this event exceeds the limit of "
                                  "60,000 bytes; shorten it"});
            }
            script += lineOf(entry, words[entry.process]);
        });
    }
    if (number > 1) script += "\ngo main\n";
    return script;
}

}  // namespace lockstep::clocks

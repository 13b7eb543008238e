// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/action_sentence.h"

#include "base/message.h"
#include "script/split.h"

namespace lockstep::figures {

std::string actionSentence(const std::string& line, const Setup& setup,
                           FunctionRef<std::string(const std::string&)> displayName) {
    struct Form {
        std::string_view action;  // the topic and the verb
        std::size_t arguments;
        const char* sentence;
    };
    static constexpr Form forms[] = {
        {"raft timeout", 1, "{first} times out"},
        {"raft heartbeat", 1, "{first} sends heartbeats"},
        {"raft request", 2, "A client sends {last} to {first}"},
        {"paxos propose", 2, "{first} is asked to propose {last}"},
        {"balance request", 0, "A request arrives"},
        {"ring add", 1, "{first} joins"},
        {"ring remove", 1, "{first} leaves"},
        {"ring lookup", 1, "A client looks up {first}"},
        {"chord lookup", 2, "{first} looks up key {last}"},
        {"byzantine traitor", 1, "{first} becomes a traitor"},
        {"byzantine order", 1, "The commander's order is {first}"},
    };
    const std::vector<std::string> words = script::splitAt(line, " ");
    for (const Form& form : forms) {
        if (words.size() != form.arguments + 1 ||
            form.action != setup.scenario.topic + ' ' + words[0])
            continue;
        if (form.arguments == 0) return form.sentence;
        return text::message(
            form.sentence, {{"first", displayName(words[1])}, {"last", displayName(words.back())}});
    }
    return {};
}

}  // namespace lockstep::figures

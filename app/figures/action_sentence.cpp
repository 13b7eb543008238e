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
        {"broadcast broadcast", 1, "{first} broadcasts a message"},
        {"broadcast broadcast", 2, "{first} broadcasts {last}"},
        {"cap write", 2, "{first} starts to write {last}"},
        {"cap read", 2, "{first} starts to read {last}"},
        {"cap sync", 1, "{first} sends its data to the other replicas"},
        {"detector pause", 3, "{first} pauses for {second} {last}"},
        {"eventual add", 2, "{first} adds {last}"},
        {"eventual remove", 2, "{first} removes {last}"},
        {"eventual write", 2, "{first} writes {last}"},
        {"eventual increment", 1, "{first} increments the counter"},
        {"eventual increment", 2, "{first} increments the counter by {last}"},
        {"eventual sync", 2, "{first} sends its state to {last}"},
        {"eventual round", 0, "A gossip round begins"},
        {"maelstrom broadcast", 2, "A client asks {first} to broadcast {last}"},
        {"observe request", 0, "A request arrives"},
        {"retry call", 0, "Each client makes a call"},
        {"retry down", 0, "The service goes down"},
        {"retry up", 0, "The service comes up"},
        {"shard put", 2, "A client starts to write {first}={last}"},
        {"shard get", 1, "A client starts to read {first}"},
        {"snapshot snapshot", 1, "{first} initiates a snapshot"},
        {"snapshot transfer", 3, "{first} sends ${last} to {second}"},
        {"system call", 0, "Each client makes a call"},
        {"system hang", 1, "{first} hangs"},
    };
    // A quoted name can contain spaces.
    if (line.find('"') != std::string::npos) return {};
    const std::vector<std::string> words = script::splitAt(line, " ");
    for (const Form& form : forms) {
        if (words.size() != form.arguments + 1 ||
            form.action != setup.scenario.topic + ' ' + words[0])
            continue;
        if (form.arguments == 0) return form.sentence;
        return text::message(form.sentence,
                             {{"first", displayName(words[1])},
                              {"second", displayName(words[form.arguments > 1 ? 2 : 1])},
                              {"last", displayName(words.back())}});
    }
    return {};
}

}  // namespace lockstep::figures

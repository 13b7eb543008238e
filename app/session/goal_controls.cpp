// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/goal_controls.h"

#include <algorithm>
#include <map>

#include "base/message.h"
#include "base/text.h"
#include "kernel/words.h"
#include "lesson/sandbox.h"
#include "script/text.h"

namespace lockstep::session {

namespace {

// The names of a verb's arguments as its help shows them: "S", "KEY=VALUE".
std::vector<std::string> argumentNames(const VerbSpec& verb) {
    std::optional<Fault> ignored;
    std::vector<std::string> names;
    for (const Word& word : splitWords(verb.arguments, ignored))
        names.push_back(word.text);
    return names;
}

// A menu label such as "Read…" without its ellipsis, so that it can be used in a sentence.
std::string withoutEllipsis(std::string_view label) {
    label = label.substr(0, label.find("…"));
    return std::string(label.substr(0, label.find_last_not_of(' ') + 1));
}

// Records a script line's arguments under their names.
void noteArguments(std::string_view line, const TopicInfo& topic,
                   std::map<std::string, std::string>& latest) {
    std::optional<Fault> ignored;
    const std::vector<Word> words = splitWords(line, ignored);
    for (const VerbSpec& verb : topic.verbs) {
        if (words.empty() || !words.front().is(verb.name)) continue;
        const std::vector<std::string> names = argumentNames(verb);
        const std::size_t count = std::min({names.size(), verb.shape.size(), words.size() - 1});
        for (std::size_t at = 0; at < count && verb.shape[at] != Argument::options; ++at) {
            const Argument kind = verb.shape[at];
            const bool takesRest = kind == Argument::words || kind == Argument::duration;
            const std::string value =
                takesRest ? joinedWords(words, at + 1) : std::string(words[at + 1].raw);
            latest[names[at]] = value;
            // After "write x=1", a read should default to x.
            if (kind == Argument::keyValue)
                latest[names[at].substr(0, names[at].find('='))] = value.substr(0, value.find('='));
        }
    }
}

}  // namespace

std::vector<lesson::Tool> toolsForGoal(const lesson::Goal& goal, const TopicInfo& topic) {
    lesson::Page page;
    page.pieces.emplace_back(goal);
    return lesson::toolsOf(page, topic);
}

std::string actionLabel(const TopicInfo& topic, Verb verb) {
    if (isTopicVerb(verb)) {
        const VerbSpec& spec = topic.verbs[topicVerbIndex(verb)];
        for (const lesson::Sandbox::Button& button : lesson::builtInSandbox(topic.id).actions) {
            if (button.verb.name == spec.name) return withoutEllipsis(button.label);
        }
        return withoutEllipsis(spec.label);
    }
    switch (verb) {
        case Verb::deliver: return "Deliver a message";
        case Verb::drop: return "Drop a message";
        case Verb::duplicate: return "Duplicate a message";
        case Verb::delay: return "Delay a message";
        case Verb::crash: return "Crash a server";
        case Verb::restart: return "Restart a server";
        case Verb::slow: return "Change a server’s speed";
        case Verb::cut:
        case Verb::cutBoth: return "Cut a link";
        case Verb::heal:
        case Verb::healBoth:
        case Verb::healAll: return "Heal the network";
        case Verb::partition: return "Partition the network";
        case Verb::setDial:
        case Verb::setFlaw: break;
    }
    return {};
}

std::string suggestArguments(const lesson::Lesson& lesson, lesson::PieceKey goal,
                             const Offer& offer, const TopicInfo& topic) {
    if (!isTopicVerb(offer.action.verb)) return {};
    std::map<std::string, std::string> latest;
    for (std::size_t number = 0; number <= goal.first; ++number) {
        const std::vector<lesson::Piece>& pieces = lesson.pages[number].pieces;
        for (std::size_t at = 0; at < (number == goal.first ? goal.second : pieces.size()); ++at) {
            const auto* play = std::get_if<lesson::Play>(&pieces[at]);
            if (!play) continue;
            for (const std::string_view line : script::linesOf(play->script.text))
                noteArguments(line, topic, latest);
        }
    }
    const auto names = argumentNames(topic.verbs[topicVerbIndex(offer.action.verb)]);
    std::vector<std::string> values;
    for (const std::size_t open : offer.open) {
        const auto found = open < names.size() ? latest.find(names[open]) : latest.end();
        if (found == latest.end()) break;
        values.push_back(found->second);
    }
    return text::join(values, " ");
}

std::string toolLabel(const lesson::Tool& tool, const Timeline& timeline) {
    using Kind = lesson::Tool::Kind;
    switch (tool.kind) {
        case Kind::rewind: return "Go to start";
        case Kind::action:
            return actionLabel(timeline.topic().info(), tool.verb) + (tool.asksWord ? "…" : "");
        case Kind::flaw:
            return timeline.world().flaws().has(tool.index) ? "Restore the rule" : "Break the rule";
        case Kind::pass: return text::message("Run for {time}", {{"time", toText(tool.time)}});
        case Kind::settle: return "Let all messages arrive";
        case Kind::dial: break;
    }
    return {};
}

std::string toolCommand(const lesson::Tool& tool, const Timeline& timeline) {
    using Kind = lesson::Tool::Kind;
    switch (tool.kind) {
        case Kind::rewind: return "go 0";
        case Kind::flaw:
            return std::string("flaw ") + timeline.topic().info().flaws[tool.index].name +
                   (timeline.world().flaws().has(tool.index) ? " off" : " on");
        case Kind::pass: return "run " + toText(tool.time);
        case Kind::settle: return "settle";
        case Kind::action:
        case Kind::dial: break;
    }
    return {};
}

}  // namespace lockstep::session

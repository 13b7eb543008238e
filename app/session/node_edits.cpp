// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/node_edits.h"

#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "figures/header_edits.h"
#include "kernel/words.h"
#include "session/run_editor.h"

namespace lockstep::session {
namespace {

figures::Edit joinEdit(const DiagramScene& scene, const VerbSpec& verb) {
    constexpr int maxAttempts = 200;
    const Scenario& header = scene.timeline->setup().scenario;
    std::vector<std::string> candidates = header.spares;
    if (verb.shape.front() != Argument::server) {
        std::vector<std::string> names;
        for (const ScenarioServer& server : header.servers)
            names.push_back(server.name);
        for (int i = 0; i < maxAttempts; ++i) {
            names.push_back(figures::nextName(names));
            candidates.push_back(names.back());
        }
    }
    std::string firstError;
    for (const std::string& name : candidates) {
        if (findMark(scene.figure, drawing::ItemId("server", name).key())) continue;
        const std::string line = verb.name + (' ' + quotedWord(name));
        const std::string error = refusalOfLine(line, *scene.timeline);
        if (error.empty()) return {{line}};
        if (firstError.empty()) firstError = error;
    }
    return figures::rejected(firstError.empty() ? "No more nodes can join this run." : firstError);
}

// The value of the topic's count setting, or 0 if it has none.
std::int64_t countedNodes(const DiagramScene& scene) {
    const std::vector<DialInfo>& settings = scene.timeline->topic().info().dials;
    for (std::size_t i = 0; i < settings.size(); ++i) {
        if (settings[i].name == scene.topic->editor.countSetting)
            return scene.timeline->world().dial(i).low;
    }
    return 0;
}

figures::Edit countEdit(const DiagramScene& scene, std::int64_t count) {
    const std::string name = scene.topic->editor.countSetting;
    const std::string value = std::to_string(count);
    if (!scene.isSetUp) return {{name + ' ' + value}};
    return {{}, [name, value](Scenario& header) { figures::setSetting(header, name, value); }};
}

}  // namespace

const VerbSpec* joiningVerb(const DiagramScene& scene) {
    for (const VerbSpec& verb : scene.timeline->topic().info().verbs)
        if (verb.introduces && !verb.unlisted) return &verb;
    return nullptr;
}

bool hasVariableNodes(const DiagramScene& scene) {
    const TopicInterface& topic = scene.timeline->topic();
    if (scene.topic->editor.addNode || countedNodes(scene) > 0) return true;
    if (topic.info().fewestServers == topic.info().mostServers) return false;
    Scenario header = scene.timeline->setup().scenario;
    if (!header.derivedServers) return true;
    // Some topics only suggest their nodes, and others insist on them.
    figures::addNode(header);
    std::vector<Fault> errors;
    const auto world = topic.start(header, errors);
    return world && world->setup().serverCount() == header.servers.size();
}

figures::Edit addNodeEdit(const DiagramScene& scene) {
    const Timeline& timeline = *scene.timeline;
    if (const std::int64_t count = countedNodes(scene)) return countEdit(scene, count + 1);
    if (const VerbSpec* verb = scene.isSetUp ? nullptr : joiningVerb(scene)) {
        figures::Edit edit = joinEdit(scene, *verb);
        // A new node in the header would take the name of one that has joined since.
        const bool hasJoined = timeline.world().serverCount() != timeline.start().serverCount();
        if (edit.error.empty() || hasJoined) return edit;
    }
    const int most = timeline.topic().info().mostServers;
    if (std::ssize(timeline.setup().scenario.servers) >= most) {
        return figures::rejected(text::message("This topic supports at most {nodes}.",
                                               {{"nodes", text::count(most, "node")}}));
    }
    if (scene.topic->editor.addNode) return {{}, scene.topic->editor.addNode};
    return {{}, [](Scenario& header) { figures::addNode(header); }};
}

figures::Edit removeNodeEdit(const DiagramScene& scene, const std::string& name) {
    const Timeline& timeline = *scene.timeline;
    const auto server = timeline.setup().find(name);
    if (const std::int64_t count = countedNodes(scene)) {
        if (!server || server->index + 1 != count)
            return figures::rejected("only the last one can be removed");
        return count > 1 ? countEdit(scene, count - 1) : figures::rejected("it is the only one");
    }
    if (const VerbSpec* verb = scene.isSetUp ? nullptr : joiningVerb(scene)) {
        const std::string line = "remove " + quotedWord(name);
        const std::string error = refusalOfLine(line, timeline);
        // An action that takes a server is in the node's menu already.
        if (verb->shape.front() != Argument::server) return {{line}, {}, {}, error};
        if (error.empty()) return {};
    }
    const auto remove = scene.topic->editor.removeNode;
    const auto count = std::ssize(timeline.setup().scenario.servers);
    if (!server || server->index >= count || !hasVariableNodes(scene)) return {};
    if (count <= timeline.topic().info().fewestServers)
        return figures::rejected(count == 1 ? "it is the only node" : "too few nodes would remain");
    return {{}, [name, remove, topic = &timeline.topic().info()](Scenario& header) {
                remove ? remove(header, name) : figures::removeNode(header, name, *topic);
            }};
}

}  // namespace lockstep::session

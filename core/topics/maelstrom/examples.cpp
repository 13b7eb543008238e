// SPDX-License-Identifier: GPL-3.0-or-later
#include "maelstrom/examples.h"

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "maelstrom/events.h"
#include "maelstrom/json.h"
#include "maelstrom/services.h"

namespace lockstep::maelstrom {

struct ExampleState {
    // A message that is waiting for a response.
    struct Waiting {
        std::string to;
        Json body;
        Time deadline{};
        std::string client = {};  // whose request this is, if it is forwarded
        Json clientMessageId = {};
    };
    struct Versioned {
        std::string value;
        int version = 0;
    };

    std::vector<std::string> neighbors;
    std::map<int, Waiting> waiting;  // by msg_id
    int lastMessageId = 0;
    int generated = 0;
    Json values = Json::array();
    Json counts = Json::object();  // by node: [added, subtracted]
    std::int64_t total = 0;
    Time nextMerge = never;
    std::map<std::string, Versioned> registers;
    std::string_view role;  // in the election
    Time roleDeadline = never;
};

namespace {

constexpr Duration retryInterval = std::chrono::milliseconds(500);
constexpr Duration mergeInterval = std::chrono::seconds(1);
constexpr Duration primaryTimeout = std::chrono::seconds(1);
constexpr Duration answerTimeout = std::chrono::milliseconds(300);
constexpr Duration leaderTimeout = std::chrono::seconds(1);

class ExampleNode {
public:
    ExampleNode(World& world, ServerId id, ExampleState& state,
                const Playing& playing)
        : world_(world),
          name_(world.setup->name(id)),
          now_(world.cluster.now),
          workload_(world.settings.workload),
          state_(state),
          out_(world.cluster, id, playing) {
        for (const ServerId other : world.cluster.servers()) {
            if (other != id) peers_.push_back(world.setup->name(other));
        }
    }

    void receive(const Json& message) {
        from_ = stringMember(message, "src");
        body_ = member(message, "body");
        const std::string type = stringMember(body_, "type");
        if (body_.contains("in_reply_to")) {
            receiveResponse();
        } else if (type == "init") {
            state_.neighbors = peers_;
            if (isCounter(workload_)) state_.nextMerge = now_ + mergeInterval;
            reply();
            if (workload_ == Workload::none) startElection();
        } else if (workload_ == Workload::none) {
            handleElection(type);
        } else if (type == "topology") {
            state_.neighbors.clear();
            for (const Json& neighbor : body_["topology"][name_])
                state_.neighbors.push_back(neighbor.get<std::string>());
            reply();
        } else if (type == "echo") {
            reply("echo", body_["echo"]);
        } else if (type == "generate") {
            generate();
        } else if (isSet(workload_)) {
            handleSet(type);
        } else if (isCounter(workload_)) {
            handleCounter(type);
        } else {
            handleRegister(type);
        }
    }

    void fireTimers(Time due) {
        if (state_.roleDeadline <= due) fireElectionTimer();
        if (state_.nextMerge <= due) {
            state_.nextMerge = now_ + mergeInterval;
            sendCounts();
        }
        for (auto it = state_.waiting.begin(); it != state_.waiting.end();) {
            ExampleState::Waiting& waiting = it->second;
            if (waiting.deadline > due) {
                ++it;
            } else if (waiting.client.empty()) {
                waiting.deadline = now_ + retryInterval;
                send(waiting.to, waiting.body);
                ++it;
            } else {
                giveUpOnPrimary(waiting);
                it = state_.waiting.erase(it);
            }
        }
    }

    Reaction finish() {
        Json shown = Json::object();
        if (isSet(workload_)) shown["values"] = state_.values;
        if (isCounter(workload_)) shown["value"] = state_.total;
        if (workload_ == Workload::linKv) {
            shown["role"] = isPrimary() ? "primary" : "backup";
            for (const auto& [key, stored] : state_.registers)
                shown[plainText(parseJson(key))] = parseJson(stored.value);
        }
        if (workload_ == Workload::none) shown["role"] = state_.role;
        if (!shown.empty()) reaction_.log = "state " + toJson(shown) + '\n';
        if (!world_.flaws.has(Flaw::sendDeltas))
            reaction_.nextTimer = state_.nextMerge;
        reaction_.nextTimer =
            std::min(reaction_.nextTimer, state_.roleDeadline);
        for (const auto& [id, waiting] : state_.waiting)
            reaction_.nextTimer =
                std::min(reaction_.nextTimer, waiting.deadline);
        return std::move(reaction_);
    }

private:
    void send(const std::string& to, const Json& body) {
        reaction_.output += messageLine(name_, to, body) + '\n';
    }

    void respond(const std::string& to, const Json& messageId, Json body) {
        body["in_reply_to"] = messageId;
        send(to, body);
    }

    void reply(const char* field = nullptr, const Json& value = {}) {
        Json body = Json::object();
        body["type"] = stringMember(body_, "type") + "_ok";
        if (field) body[field] = value;
        respond(from_, body_["msg_id"], body);
    }

    void call(ExampleState::Waiting waiting, bool waits = true) {
        waiting.body["msg_id"] = ++state_.lastMessageId;
        send(waiting.to, waiting.body);
        if (waits) state_.waiting[state_.lastMessageId] = std::move(waiting);
    }

    void receiveResponse() {
        const auto found = state_.waiting.find(body_["in_reply_to"].get<int>());
        if (found == state_.waiting.end()) return;
        const ExampleState::Waiting& waiting = found->second;
        if (!waiting.client.empty())
            respond(waiting.client, waiting.clientMessageId, body_);
        state_.waiting.erase(found);
    }

    // [generate]
    void generate() {
        const int number = ++state_.generated;
        if (world_.flaws.has(Flaw::localIds)) {
            reply("id", number);
            out_.say(events.localId,
                     {Flaw::localIds,
                      "{server} generates the id {id} from its local counter "
                      "alone. A correct node would include its own name, so "
                      "that no other node could generate the same id."},
                     out_.self(), number);
            return;
        }
        // The counter restarts after a crash, so the time is included too.
        reply("id", name_ + '-' + std::to_string(now_.count() / 1000) + '-' +
                        std::to_string(number));
    }
    // [generate]

    // [gossip]
    void handleSet(const std::string& type) {
        Json& values = state_.values;
        if (type == "read") {
            return reply(workload_ == Workload::gSet ? "value" : "messages",
                         values);
        }
        reply();
        const Json& value = body_[type == "add" ? "element" : "message"];
        const auto place =
            std::lower_bound(values.begin(), values.end(), value);
        if (place != values.end() && *place == value) return;
        values.insert(place, value);
        for (const std::string& neighbor : state_.neighbors) {
            if (neighbor == from_) continue;
            call({neighbor,
                  {{"type", "gossip"}, {"message", value}},
                  now_ + retryInterval},
                 !world_.flaws.has(Flaw::noRetry));
        }
        sayIfGossipedOnce();
    }
    // [gossip]

    void sayIfGossipedOnce() {
        const auto& all = state_.neighbors;
        const auto isSender = [&](const std::string& name) {
            return name == from_;
        };
        if (!world_.flaws.has(Flaw::noRetry) ||
            std::all_of(all.begin(), all.end(), isSender))
            return;
        out_.say(
            events.gossipedOnce,
            {Flaw::noRetry,
             "{server} gossips the new value only once. A correct node would "
             "keep resending it until each neighbor acknowledges it."},
            out_.self());
    }

    // [counter]
    void handleCounter(const std::string& type) {
        if (type == "read") return reply("value", state_.total);
        if (type == "merge") {
            for (const auto& item : body_["counts"].items()) {
                for (const int side : {0, 1})
                    raise(item.key(), side, item.value()[side]);
            }
            return;
        }
        const auto delta = body_["delta"].get<std::int64_t>();
        if (type == "add") reply();
        if (world_.flaws.has(Flaw::sendDeltas) || type == "delta") {
            state_.total += delta;
            if (type != "add" || peers_.empty()) return;
            sendToPeers({{"type", "delta"}, {"delta", delta}});
            out_.say(events.deltaSent,
                     {Flaw::sendDeltas,
                      "{server} sends its peers just this change, and only "
                      "once. A correct node would send all of its counts "
                      "periodically, which makes up for lost messages."},
                     out_.self());
            return;
        }
        const int side = delta < 0 ? 1 : 0;
        raise(name_, side, countOf(name_, side) + (delta < 0 ? -delta : delta));
        sendCounts();
    }
    // [counter]

    std::int64_t countOf(const std::string& node, int side) {
        Json& counts = state_.counts[node];
        if (counts.is_null()) counts = Json::array({0, 0});
        return counts[side].get<std::int64_t>();
    }

    // Merging keeps the larger count, so receiving it twice does no harm.
    void raise(const std::string& node, int side, std::int64_t count) {
        const std::int64_t gain = count - countOf(node, side);
        if (gain <= 0) return;
        state_.counts[node][side] = count;
        state_.total += side == 0 ? gain : -gain;
    }

    void sendCounts() {
        sendToPeers({{"type", "merge"}, {"counts", state_.counts}});
    }

    void sendToPeers(const Json& body) {
        for (const std::string& peer : peers_)
            send(peer, body);
    }

    bool isPrimary() const { return name_ == world_.setup->name({0}); }

    // [register]
    void handleRegister(const std::string& type) {
        if (type != "replicate" && !isPrimary()) {
            return call({world_.setup->name({0}), body_, now_ + primaryTimeout,
                         from_, body_["msg_id"]});
        }
        const std::string key = toJson(body_["key"]);
        ExampleState::Versioned stored = lookUp(key);
        if (type == "replicate") {
            const int version = body_["version"];
            if (version > stored.version)
                state_.registers[key] = {toJson(body_["value"]), version};
            return;
        }
        const Json response = applyToRegister(body_, stored.value);
        respond(from_, body_["msg_id"], response);
        if (type == "read" || response["type"] == "error") return;
        ++stored.version;
        state_.registers[key] = stored;
        sendToPeers({{"type", "replicate"},
                     {"key", body_["key"]},
                     {"value", parseJson(stored.value)},
                     {"version", stored.version}});
    }
    // [register]

    ExampleState::Versioned lookUp(const std::string& key) const {
        const auto found = state_.registers.find(key);
        return found == state_.registers.end() ? ExampleState::Versioned{}
                                               : found->second;
    }

    // [fallback]
    void giveUpOnPrimary(const ExampleState::Waiting& waiting) {
        const bool isRead = waiting.body["type"] == "read";
        // The primary may have applied a write whose response was lost.
        Json response = errorBody(isRead ? unavailableError : timeoutError,
                                  "the primary did not respond");
        if (isRead && world_.flaws.has(Flaw::staleFallback)) {
            std::string value = lookUp(toJson(waiting.body["key"])).value;
            response = applyToRegister(waiting.body, value);
            out_.say(events.staleFallback,
                     {Flaw::staleFallback,
                      "{server} gets no response from the primary and answers "
                      "the read from its own replica. That replica may be "
                      "stale, so a correct node would return an error."},
                     out_.self());
        }
        respond(waiting.client, waiting.clientMessageId, response);
    }
    // [fallback]

    bool isHigher(const std::string& node) const {
        return world_.setup->find(node) > world_.setup->find(name_);
    }

    void become(std::string_view role, Duration timeout) {
        state_.role = role;
        state_.roleDeadline = now_ + timeout;
    }

    // [election]
    void startElection() {
        become("candidate", answerTimeout);
        for (const std::string& peer : peers_)
            if (isHigher(peer)) send(peer, {{"type", "election"}});
    }

    void handleElection(const std::string& type) {
        if (type == "election") send(from_, {{"type", "alive"}});
        if (isHigher(from_)) become("follower", leaderTimeout);
    }

    // Silence can also mean a partition, which gives each side a leader.
    void fireElectionTimer() {
        if (state_.role == "follower") return startElection();
        become("leader", answerTimeout);
        sendToPeers({{"type", "coordinator"}});
    }
    // [election]

    const World& world_;
    const std::string& name_;
    Time now_;
    Workload workload_;
    ExampleState& state_;
    Outbox<Message> out_;
    std::vector<std::string> peers_;
    std::string from_;
    Json body_;
    Reaction reaction_;
};

}  // namespace

Reaction runExample(World& world, ServerId id, std::string_view line,
                    const Playing& playing) {
    Node& node = world.nodes[id.index];
    const auto state = node.example.value
                           ? std::make_shared<ExampleState>(*node.example)
                           : std::make_shared<ExampleState>();
    ExampleNode example(world, id, *state, playing);
    if (line.empty()) {
        example.fireTimers(std::max(node.exampleTimer.due, world.cluster.now));
    } else {
        example.receive(parseJson(line));
    }
    Reaction reaction = example.finish();
    node.example.value = state;
    node.position = Digest().add(node.position).add(reaction.output).value();
    if (reaction.nextTimer == never) {
        node.exampleTimer.stop();
    } else if (!node.exampleTimer.running ||
               node.exampleTimer.due != reaction.nextTimer) {
        node.exampleTimer =
            world.cluster.after(reaction.nextTimer - world.cluster.now);
    }
    return reaction;
}

}  // namespace lockstep::maelstrom

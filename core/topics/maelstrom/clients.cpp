// SPDX-License-Identifier: GPL-3.0-or-later
#include "maelstrom/clients.h"

#include <algorithm>
#include <optional>
#include <string>

#include "base/message.h"
#include "base/text.h"
#include "maelstrom/events.h"
#include "maelstrom/nodes.h"
#include "maelstrom/output_text.h"
#include "maelstrom/services.h"

namespace lockstep::maelstrom {
namespace {

constexpr Duration clientLatency = std::chrono::milliseconds(1);
constexpr Duration finalRetryPause = std::chrono::seconds(2);
constexpr std::uint32_t maxFinalRounds = 3;

std::string clientName(std::uint32_t number) {
    return 'c' + std::to_string(number);
}

void sendBetweenClientAndNode(World& world, ServerId node,
                              const Message& message) {
    auto& cluster = world.cluster;
    const std::uint64_t order = cluster.nextOrder++;
    cluster.launch(node, node, cluster.now, cluster.now + clientLatency, order,
                   message);
}

// A client that timed out is never used again, because its request may still
// take effect.
Client takeClient(Clients& clients, ServerId node) {
    const auto found =
        std::find_if(clients.idle.begin(), clients.idle.end(),
                     [&](const Client& client) { return client.node == node; });
    if (found == clients.idle.end()) return {++clients.count, node, 0};
    const Client client = *found;
    clients.idle.erase(found);
    return client;
}

const char* valueField(RequestType type, Workload workload) {
    switch (type) {
        case RequestType::echo: return "echo";
        case RequestType::broadcast: return "message";
        case RequestType::add: return isSet(workload) ? "element" : "delta";
        case RequestType::cas: return "to";
        default: return "value";
    }
}

// Null if the response carries no result.
const char* resultField(RequestType type, Workload workload) {
    if (type == RequestType::echo) return "echo";
    if (type == RequestType::generate) return "id";
    if (type != RequestType::read) return nullptr;
    return workload == Workload::broadcast ? "messages" : "value";
}

std::optional<std::uint32_t> findPending(const World& world, Symbol client,
                                         const Json& messageId) {
    for (const std::uint32_t index : world.clients.pending) {
        const Request& request = world.clients.requests[index];
        if (messageId == request.messageId &&
            world.text(client) == clientName(request.client)) {
            return index;
        }
    }
    return {};
}

void setUnanswered(World& world, Symbol client, const Json& messageId,
                   bool isUnanswered) {
    const auto index = findPending(world, client, messageId);
    if (!index) return;
    Request request = world.clients.requests[*index];
    request.isUnanswered = isUnanswered;
    world.clients.requests.set(*index, request);
}

bool isDefiniteError(const Json& code) {
    constexpr int definite[] = {1, 10, 11, 12, 14, 20, 21, 22, 30};
    return std::any_of(std::begin(definite), std::end(definite),
                       [&](int known) { return code == known; });
}

// Returns what is wrong with a response, or an empty string.
std::string problemWithResponse(RequestType requested, Workload workload,
                                const Json& body) {
    const std::string type = stringMember(body, "type");
    if (type == "error") {
        return member(body, "code").is_number_integer()
                   ? ""
                   : "an error needs an integer code";
    }
    const std::string wanted = nameOf(requested) + std::string("_ok");
    if (type != wanted) {
        return text::message(
            "its type must be {wanted} or error, not '{type}'",
            {{"wanted", wanted}, {"type", shortened(type, 40)}});
    }
    const char* const field = resultField(requested, workload);
    if (!field) return {};
    if (!body.contains(field))
        return text::message("it has no {field} field", {{"field", field}});
    // Go encodes an empty list as null.
    const Json& result = body[field];
    if (isSet(workload) && !result.is_array() && !result.is_null())
        return text::message("{field} must be a list", {{"field", field}});
    if (isCounter(workload) && !result.is_number_integer())
        return "value must be an integer";
    return {};
}

void readResponse(const World& world, const Json& body, Request& request) {
    const Workload workload = world.settings.workload;
    const std::string problem =
        problemWithResponse(request.type, workload, body);
    if (!problem.empty()) {
        request.outcome = Outcome::malformed;
        request.result = world.symbol(problem);
    } else if (stringMember(body, "type") == "error") {
        request.outcome =
            isDefiniteError(body["code"]) ? Outcome::failed : Outcome::unknown;
        request.result = world.symbol(toJson(body["code"]));
    } else {
        request.outcome = Outcome::ok;
        if (const char* field = resultField(request.type, workload))
            request.result = world.symbol(toJson(body[field]));
    }
}

void endFinalRound(World& world, const Playing& playing) {
    Clients& clients = world.clients;
    if (clients.answeredFinal != world.cluster.servers() &&
        clients.finalRounds < maxFinalRounds) {
        clients.timer = world.cluster.after(finalRetryPause);
        return;
    }
    clients.phase = Phase::done;
    say(playing, events.finished,
        "The workload is complete. Of {requests}, {succeeded} succeeded.",
        world.symbol(text::count(clients.requests.size(), "request")),
        clients.succeeded);
}

void completeRequest(World& world, std::uint32_t index, Request request,
                     const Playing& playing) {
    Clients& clients = world.clients;
    request.completed = world.cluster.now;
    request.completedOrder = world.cluster.nextOrder++;
    clients.requests.set(index, request);
    std::erase(clients.pending, index);
    ++clients.completed;
    clients.lastCompleted = index;
    if (request.outcome == Outcome::ok) ++clients.succeeded;
    if (request.outcome != Outcome::timedOut) {
        clients.idle.insert(clients.idle.begin(),
                            {request.client, request.node, request.messageId});
    }
    if (request.isFinal && wasServed(world, request))
        clients.answeredFinal.insert(request.node);
    if (clients.phase == Phase::checking && clients.pending.empty())
        endFinalRound(world, playing);
}

void addRequest(World& world, ServerId node, const Call& call, bool isFinal) {
    Clients& clients = world.clients;
    const Client client = takeClient(clients, node);
    Request request;
    request.type = call.type;
    request.node = node;
    request.client = client.number;
    request.messageId = client.lastMessageId + 1;
    request.deadline = world.cluster.after(world.settings.timeout);
    request.isFinal = isFinal;
    Json body = {{"type", nameOf(call.type)}, {"msg_id", request.messageId}};
    const auto add = [&](const char* field, const std::string& word) {
        if (word.empty()) return Symbol::none;
        body[field] = valueOfWord(word);
        return world.symbol(toJson(body[field]));
    };
    request.key = add("key", call.key);
    request.expected = add("from", call.expected);
    request.value =
        add(valueField(call.type, world.settings.workload), call.value);
    clients.pending.push_back(
        static_cast<std::uint32_t>(clients.requests.size()));
    clients.requests.pushBack(request);
    const std::string name = clientName(client.number);
    sendBetweenClientAndNode(
        world, node,
        {Route::fromClient, world.symbol(nameOf(call.type)),
         world.symbol(messageLine(name, world.setup->name(node), body)),
         world.symbol(name)});
}

Call finalCall(World& world) {
    const Workload workload = world.settings.workload;
    if (!isPartOf(RequestType::read, workload))
        return world.clients.generator.next(workload, 0);
    if (workload != Workload::linKv) return {RequestType::read};
    const auto& requests = world.clients.requests;
    for (std::size_t at = requests.size(); at-- > 0;) {
        if (requests[at].type == RequestType::read) continue;
        return {RequestType::read,
                plainText(parseJson(world.text(requests[at].key)))};
    }
    return {RequestType::read, "0"};
}

}  // namespace

void createClients(World& world) {
    for (const ServerId id : world.cluster.servers())
        world.clients.idle.push_back({++world.clients.count, id, 0});
    world.clients.generator.random = Random(world.setup->scenario.seed);
}

bool isClient(const World& world, std::string_view name) {
    if (!name.starts_with('c')) return false;
    const Json number = parseJson(name.substr(1));
    return number.is_number_unsigned() && number >= 1U &&
           number <= world.clients.count;
}

// [request]
void sendRequest(World& world, ServerId node, const Call& call,
                 const Playing& playing) {
    addRequest(world, node, call, false);
    const Request& request = world.clients.requests.back();
    say(playing, events.requested, "{client} sends {request} to {server}.",
        world.symbol(clientName(request.client)),
        world.symbol(describeRequest(world, request)), node);
}
// [request]

void scheduleRequests(World& world) {
    Clients& clients = world.clients;
    if (clients.phase != Phase::running) return;
    if (world.settings.rate == 0 || clients.requests.size() >= maxRequests)
        return clients.timer.stop();
    for (const ServerId id : world.cluster.servers()) {
        const bool isStarting =
            world.cluster.up(id) && !world.nodes[id.index].isReady;
        if (isStarting && clients.requests.empty()) return;
    }
    if (clients.timer.running) return;
    clients.timer =
        world.cluster.after(clients.generator.pause(world.settings.rate));
}

void sendRandomRequest(World& world, const Playing& playing) {
    RequestGenerator& generator = world.clients.generator;
    const ServerId node{
        static_cast<std::uint16_t>(generator.random.below(world.nodes.size()))};
    sendRequest(world, node,
                generator.next(world.settings.workload, world.settings.rate),
                playing);
    world.clients.timer.stop();
    scheduleRequests(world);
}

void noteDelivery(World& world, const Message& message) {
    const Json json = parseJson(world.text(message.line));
    setUnanswered(world, message.party, json["body"]["msg_id"], true);
}

void sendToClient(World& world, ServerId node, Message message,
                  const Json& body) {
    setUnanswered(world, message.party, member(body, "in_reply_to"), false);
    message.route = Route::toClient;
    sendBetweenClientAndNode(world, node, message);
}

// [response]
void deliverToClient(World& world, const Packet<Message>& packet,
                     const Playing& playing) {
    const Message& message = packet.body;
    const std::string_view line = world.text(message.line);
    const Json json = world.settings.workload == Workload::uniqueIds
                          ? parseJson(withLongIntegersQuoted(line))
                          : parseJson(line);
    const Json& body = member(json, "body");
    const auto index =
        findPending(world, message.party, member(body, "in_reply_to"));
    if (!index) {
        return say(playing, events.ignored,
                   "{client} ignores {type} from {server}. Its in_reply_to "
                   "matches no request that {client} is waiting for.",
                   message.party, message.type, packet.from);
    }
    Request request = world.clients.requests[*index];
    readResponse(world, body, request);
    const Symbol call = world.symbol(describeRequest(world, request));
    if (request.outcome == Outcome::ok && request.result == Symbol::none) {
        say(playing, events.acknowledged,
            "{client} receives {server}'s acknowledgment of {request}.",
            message.party, packet.from, call);
    } else {
        say(playing, events.answered,
            "{client} receives {server}'s response to {request}: {result}.",
            message.party, packet.from, call,
            world.symbol(shortened(describeOutcome(world, request), 60)));
    }
    completeRequest(world, *index, request, playing);
}
// [response]

void expireRequest(World& world, std::uint32_t index, const Playing& playing) {
    Request request = world.clients.requests[index];
    request.outcome = Outcome::timedOut;
    say(playing, events.timedOut,
        "{client} times out waiting for {server} to answer {request}. The "
        "request may or may not have taken effect.",
        world.symbol(clientName(request.client)), request.node,
        world.symbol(describeRequest(world, request)));
    completeRequest(world, index, request, playing);
}

// [finish]
void beginRecovery(World& world, const Playing& playing) {
    auto& cluster = world.cluster;
    const bool hasReads = isPartOf(RequestType::read, world.settings.workload);
    const Duration pause = hasReads ? world.settings.recovery : clientLatency;
    world.clients.phase = Phase::recovering;
    world.clients.timer = cluster.after(pause);
    world.isDisturbed = false;
    cluster.partitioned = false;
    cluster.dials.loss = 0;
    cluster.dials.duplicate = 0;
    say(playing, events.recovering,
        "The clients stop, and every fault is repaired. Each node gets a final "
        "request in {pause}.",
        pause);
    for (const ServerId id : cluster.servers()) {
        const bool wasDown = !cluster.up(id);
        cluster.machine(id) = {};
        if (wasDown && !world.hasFailed()) startNode(world, id, playing);
    }
}
// [finish]

void sendFinalRequests(World& world, const Playing& playing) {
    Clients& clients = world.clients;
    clients.phase = Phase::checking;
    clients.timer.stop();
    ++clients.finalRounds;
    ServerSet asked;
    for (const ServerId id : world.cluster.servers()) {
        if (clients.answeredFinal.contains(id)) continue;
        addRequest(world, id, finalCall(world), true);
        asked.insert(id);
    }
    say(playing, events.checking,
        "The clients send a final {type} to {servers}.",
        nameOf(clients.requests.back().type), asked);
}

bool wasServed(const World& world, const Request& request) {
    if (request.outcome == Outcome::ok) return true;
    const std::string_view code = world.text(request.result);
    return world.settings.workload == Workload::linKv &&
           request.outcome == Outcome::failed &&
           request.type != RequestType::write &&
           (code == std::to_string(missingKeyError) ||
            (code == std::to_string(preconditionError) &&
             request.type == RequestType::cas));
}

}  // namespace lockstep::maelstrom

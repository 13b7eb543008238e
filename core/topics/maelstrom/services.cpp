// SPDX-License-Identifier: GPL-3.0-or-later
#include "maelstrom/services.h"

#include <cstddef>
#include <string>

#include "maelstrom/clients.h"
#include "maelstrom/events.h"

namespace lockstep::maelstrom {

Json errorBody(int code, const char* text) {
    return {{"type", "error"}, {"code", code}, {"text", text}};
}

Json applyToRegister(const Json& request, std::string& stored) {
    const std::string type = stringMember(request, "type");
    if (type != "read" && type != "write" && type != "cas")
        return errorBody(notSupportedError, "use read, write or cas");
    if (!request.contains("key"))
        return errorBody(malformedRequestError, "the request has no key");
    Json response = Json::object();
    response["type"] = type + "_ok";
    const bool creates =
        type == "write" ||
        (type == "cas" && member(request, "create_if_not_exists") == true);
    if (stored.empty() && !creates)
        return errorBody(missingKeyError, "key does not exist");
    if (type == "read") {
        response["value"] = parseJson(stored);
    } else if (type == "write") {
        stored = toJson(member(request, "value"));
    } else if (stored.empty() || stored == toJson(member(request, "from"))) {
        stored = toJson(member(request, "to"));
    } else {
        return errorBody(preconditionError, "the current value is different");
    }
    return response;
}

bool isService(std::string_view name) {
    return name == "lin-kv" || name == "seq-kv";
}

void callService(World& world, ServerId caller, Message message) {
    const bool isLinKv = world.text(message.party) == "lin-kv";
    (isLinKv ? world.usesLinKv : world.usesSeqKv) = true;
    message.route = Route::toService;
    world.cluster.schedule(caller, caller, message);
}

// [serve]
void deliverToService(World& world, const Packet<Message>& packet,
                      const Playing& playing) {
    const Symbol service = packet.body.party;
    const Json message = parseJson(world.text(packet.body.line));
    const Json& request = member(message, "body");
    const Symbol key = world.symbol(toJson(member(request, "key")));
    std::size_t at = 0;
    while (at < world.store.size() &&
           (world.store[at].service != service || world.store[at].key != key)) {
        ++at;
    }
    const bool exists = at < world.store.size();
    std::string value(exists ? world.text(world.store[at].value) : "");
    Json body = applyToRegister(request, value);
    if (exists) {
        world.store.set(at, {service, key, world.symbol(value)});
    } else if (!value.empty()) {
        world.store.pushBack({service, key, world.symbol(value)});
    }
    if (request.contains("msg_id")) body["in_reply_to"] = request["msg_id"];
    // A node may forward a request unchanged, so `src` can be someone else.
    const std::string source = stringMember(message, "src");
    Message response{
        Route::fromService, world.symbol(stringMember(body, "type")),
        world.symbol(messageLine(world.text(service), source, body)), service};
    if (const auto node = world.setup->find(source)) {
        world.cluster.schedule(*node, *node, response);
    } else if (isClient(world, source)) {
        response.party = world.symbol(source);
        sendToClient(world, packet.from, response, body);
    }
    say(playing, events.served,
        "The {service} service answers {server}'s {type} with {response}.",
        service, packet.from, packet.body.type, response.type);
}
// [serve]

}  // namespace lockstep::maelstrom

// SPDX-License-Identifier: GPL-3.0-or-later
// The messages in flight, and those that this step lost.
#include <algorithm>

#include "figures/kit/packet_traffic.h"
#include "figures/maelstrom/scene.h"
#include "maelstrom/output_text.h"

namespace lockstep::figures::maelstrom {
namespace {

using NodePacket = Packet<protocol::Message>;

// Thousands can be in flight. Those that are due first are drawn.
constexpr std::size_t maxPackets = 120;
constexpr double maxLabelWidth = 130;
constexpr std::size_t maxBodyLength = 300;

// The world records a packet to or from a client or a service as one from the node to itself.
std::size_t otherParty(const Scene& scene, const ClusterLayout& layout, const NodePacket& packet) {
    if (packet.body.route == Route::fromClient || packet.body.route == Route::toClient)
        return layout.clientIndex(packet.from.index);
    const std::vector<std::string> names = servicesUsed(scene.after);
    const auto found = std::find(names.begin(), names.end(), scene.after.text(packet.body.party));
    return layout.serviceIndex(static_cast<std::size_t>(found - names.begin()));
}

// A body can contain the sender's state, and even the type of a response can be an answer.
void declareAnswers(GraphMessage& message, Route route) {
    if (route == Route::toClient) {
        const std::string neutral = "A response to a client.";
        message.tip = revealing(responseFact, message.tip.text, neutral);
        message.description = revealing(responseFact, message.description.text, neutral);
        message.reveals = responseFact;
    } else if (route != Route::fromClient) {
        message.tip = revealing(stateFact, message.tip.text, message.description.text);
    }
}

}  // namespace

GraphTraffic clusterTraffic(const Moment& moment, const ClusterLayout& layout) {
    const Scene scene(moment);
    const auto style = [&](const NodePacket& packet, GraphMessage& message) {
        const protocol::Message& body = packet.body;
        const std::string type(scene.after.text(body.type));
        MessageWords about{type, scene.label(packet.from), scene.label(packet.to), {}};
        if (body.route != Route::peer) {
            const bool isInbound =
                body.route == Route::fromClient || body.route == Route::fromService;
            (isInbound ? about.from : about.to) = scene.label(scene.after.text(body.party));
            (isInbound ? message.from : message.to) = otherParty(scene, layout, packet);
        }
        if (type.ends_with("_ok")) message.look = PacketLook::yes;
        if (type == "error") message.look = PacketLook::no;
        message.label = elided(type, maxLabelWidth, size::small, Weight::medium);
        message.rank = message.isNew ? 1 : 2;
        message.description = about.sentence();
        about.fields = {
            protocol::shortened(jsonMember(scene.after.text(body.line), "body"), maxBodyLength)};
        message.tip = about.tip(packet.sent, packet.due, packet.id);
        declareAnswers(message, body.route);
    };
    return packetTraffic<protocol::World>(moment, maxPackets, style);
}

}  // namespace lockstep::figures::maelstrom

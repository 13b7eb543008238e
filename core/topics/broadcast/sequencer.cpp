// SPDX-License-Identifier: GPL-3.0-or-later
// Total order from one node that numbers every message.
#include "broadcast/member.h"

namespace lockstep::broadcast {
namespace {

void saySubmitted(Member& member, BroadcastId id) {
    const World& world = member.world;
    if (world.settings.sendsOnlyToSequencer &&
        member.self() != world.sequencer) {
        return member.say(
            events.sent,
            "{node} broadcasts {message}. It sends the message only to the "
            "sequencer, which will number and forward it.",
            member.self(), member.name(id));
    }
    member.say(events.sent,
               "{node} broadcasts {message}. Nodes must hold it back until it "
               "has a sequence number.",
               member.self(), member.name(id));
}

void sayGap(Member& member, BroadcastId head) {
    const Node& node = member.node;
    if (node.queue.size() > 1) {
        return member.say(
            events.held,
            "{node} holds back {message} and the rest of its queue. It does "
            "not know yet which message has number {number}.",
            member.self(), member.name(head), node.expected);
    }
    member.say(events.held,
               "{node} holds back {message}. It does not know yet which "
               "message has number {number}.",
               member.self(), member.name(head), node.expected);
}

// [number]
void assignNumber(Member& member, BroadcastId id) {
    const Priority number{++member.node.clock, member.self()};
    member.say(events.numbered,
               "The sequencer {node} gives {message} number {number} and tells "
               "the other nodes. It numbers messages in order of arrival.",
               member.self(), member.name(id), number.number);
    member.update(id, [&](Broadcast& one) { one.priority = number; });
    member.hold({id, number, true});
    member.sendToOthers({Message::Kind::order, id, number});
}
// [number]

// [submit]
void submit(Member& member, BroadcastId id) {
    const World& world = member.world;
    const bool isSequencer = member.self() == world.sequencer;
    saySubmitted(member, id);
    if (!world.settings.sendsOnlyToSequencer) {
        member.sendToOthers({Message::Kind::data, id});
    } else if (!isSequencer) {
        member.sendTo(world.sequencer, {Message::Kind::data, id});
    }
    member.hold({id});
    if (isSequencer) assignNumber(member, id);
}
// [submit]

// [receive]
void receiveSequenced(Member& member, ServerId from, const Message& message) {
    const BroadcastId id = message.id;
    const ServerId self = member.self();
    if (self == member.world.sequencer) return assignNumber(member, id);
    if (message.kind == Message::Kind::data) {
        if (!member.find(id)) member.hold({id});
        return member.say(
            events.received,
            "{node} receives {message} from {from} and queues it.", self,
            member.name(id), from);
    }
    // In this variant, the sequencer sends the message along with its number.
    if (member.world.settings.sendsOnlyToSequencer) {
        member.update(id, [&](Broadcast& one) {
            one.seenBy.insert(self);
            ++one.copies.at(self.index);
        });
    }
    if (message.priority.number < member.node.expected)
        return member.sayDuplicate(id, from);
    member.say(events.numberLearned,
               "{node} learns that {message} has number {number}.", self,
               member.name(id), message.priority.number);
    member.hold({id, message.priority, true});
}
// [receive]

// [deliver]
void deliverWithoutGaps(Member& member) {
    Node& node = member.node;
    while (!node.queue.empty()) {
        const Held head = node.queue.front();
        if (head.priority.number != node.expected) {
            if (member.hasDelivered(head.id)) return;
            return sayGap(member, head.id);
        }
        if (!member.world.broadcasts[head.id].seenBy.contains(member.self())) {
            return member.say(events.held,
                              "{node} waits for {message}. Its number has "
                              "arrived, but the message itself has not.",
                              member.self(), member.name(head.id));
        }
        ++node.expected;
        member.release(head.id);
        member.deliver(head.id,
                       "{node} delivers {message}. That message has the next "
                       "sequence number.");
    }
}
// [deliver]

}  // namespace

const Rules sequencerRules{submit, receiveSequenced, deliverWithoutGaps};

}  // namespace lockstep::broadcast

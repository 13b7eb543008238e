// SPDX-License-Identifier: GPL-3.0-or-later
// Node joins and stabilization (§IV-E.1, Figure 6).
#include <algorithm>

#include "base/text.h"
#include "chord/observer.h"
#include "chord/peer.h"

namespace lockstep::chord {
namespace {

// "key 24", "keys 24 and 25" or "12 keys".
Symbol keysPhrase(const World& world, const std::vector<Id>& keys) {
    Symbols& symbols = world.setup->symbols;
    if (keys.size() > 5) return symbols.intern(text::count(keys.size(), "key"));
    std::vector<std::string> numbers;
    numbers.reserve(keys.size());
    for (const Id key : keys)
        numbers.push_back(std::to_string(key));
    return symbols.intern(text::noun(keys.size(), "key") + ' ' +
                          text::list(numbers));
}

Message stabilizationMessage(Message::Kind kind, bool isManual) {
    Message message{kind};
    message.isManual = isManual;
    return message;
}

void observeStabilize(World& world, ServerId node) {
    Observation& seen = world.observed;
    seen.wasAtFixedPoint = !seen.stabilized.empty() &&
                           (seen.wasAtFixedPoint || isAtFixedPoint(world));
    seen.stabilized.insert(node);
}

}  // namespace

// [join]
void Peer::join(ServerId contact) {
    node_.contact = contact;
    say(events.joining,
        "{node} asks {contact} to look up its ID, {id}. The result will be "
        "{node}'s successor.",
        self(), contact, node_.id);
    call(contact,
         {Message::Kind::find, Purpose::join, node_.id, 0, false, {self()}});
}

void Peer::completeJoin(ServerId first) {
    if (!node_.contact) {
        return say(events.ignored,
                   "{node} ignores a second answer to its join request.",
                   self());
    }
    const bool isRejoining = node_.hasJoined();
    // A stale finger can lead the query back to a node that is rejoining.
    // Stabilization finds the right successor from any node of the other ring.
    setSuccessors({first == self() ? *node_.contact : first});
    node_.contact.reset();
    world_.observed.hasJoins = true;
    say(events.joined,
        isRejoining ? "{node} sets its successor to {successor}. Stabilization "
                      "will now merge their rings."
                    : "{node} sets its successor to {successor}. No other node "
                      "points to {node} until stabilization runs.",
        self(), successor());
}
// [join]

// [stabilize]
void Peer::stabilize(bool isManual) {
    observeStabilize(world_, self());
    say(isManual ? events.manualAsk : events.asked,
        "{node} asks its successor, {successor}, for that node's predecessor. "
        "A new node may have joined between them.",
        self(), successor());
    call(successor(), stabilizationMessage(Message::Kind::stabilize, isManual));
}

void Peer::receiveNeighbors(ServerId from, const Message& reply) {
    if (from != successor()) {
        return say(events.ignored,
                   "{node} ignores the reply from {from}, which is no longer "
                   "its successor.",
                   self(), from);
    }
    std::vector<ServerId> list{from};
    list.insert(list.end(), reply.nodes.begin(), reply.nodes.end());
    const auto& x = reply.predecessor;
    if (x && isBetween(node_.id, idOf(*x), idOf(from))) {
        list.insert(list.begin(), *x);
        say(events.newSuccessor,
            "{node} adopts {successor} as its successor. {successor} lies "
            "between {node} and its old successor, {old}.",
            self(), *x, from);
    }
    setSuccessors(list);
    if (successor() == self()) return;
    if (world_.flaws.has(Flaw::noNotify)) {
        return say(
            events.notifying,
            {Flaw::noNotify,
             "{node} does not notify {successor}. The correct rule "
             "would tell {successor} that {node} may be its predecessor."},
            self(), successor());
    }
    say(reply.isManual ? events.manualNotify : events.notifying,
        "{node} notifies its successor, {successor}. {node} may be that node's "
        "predecessor.",
        self(), successor());
    call(successor(),
         stabilizationMessage(Message::Kind::notify, reply.isManual));
}
// [stabilize]

// [neighbors]
void Peer::reportNeighbors(ServerId to, bool isManual) {
    Message reply = stabilizationMessage(Message::Kind::neighbors, isManual);
    reply.nodes = node_.successors;
    reply.predecessor = node_.predecessor;
    if (node_.predecessor) {
        say(isManual ? events.manualReport : events.reported,
            "{node} tells {to} that its predecessor is {predecessor}. It also "
            "sends its successor list.",
            self(), to, *node_.predecessor);
    } else {
        say(isManual ? events.manualReport : events.reported,
            "{node} tells {to} that it has no predecessor. It also sends its "
            "successor list.",
            self(), to);
    }
    call(to, reply);
}
// [neighbors]

// [notify]
void Peer::notify(ServerId candidate, bool isManual) {
    const auto old = node_.predecessor;
    if (!old || isBetween(idOf(*old), idOf(candidate), node_.id)) {
        node_.predecessor = candidate;
        world_.observed.stabilized.clear();
        say(events.newPredecessor,
            "{node} adopts {predecessor} as its predecessor. It knows of no "
            "closer one.",
            self(), candidate);
    } else {
        say(isManual ? events.manualKeep : events.samePredecessor,
            "{node} keeps {predecessor} as its predecessor. The notification "
            "did not come from a closer node.",
            self(), *old);
    }
    if (node_.predecessor == candidate) handOverKeys();
}
// [notify]

// [move-keys]
void Peer::handOverKeys() {
    const ServerId to = *node_.predecessor;
    const auto isForeign = [&](Id key) {
        return !isUpTo(idOf(to), key, node_.id);
    };
    Message moved{Message::Kind::keys};
    for (const Id key : node_.keys) {
        if (isForeign(key)) moved.keys.push_back(key);
    }
    if (moved.keys.empty()) return;
    if (world_.flaws.has(Flaw::unmovedKeys)) {
        return say(events.keysKept,
                   {Flaw::unmovedKeys,
                    "{node} keeps {keys}. The correct rule would hand over "
                    "every key that now belongs to {to}."},
                   self(), keysPhrase(world_, moved.keys), to);
    }
    say(events.keysSent,
        "{node} hands {keys} to {to}. {node} is now responsible only for the "
        "interval ({from}, {id}].",
        self(), keysPhrase(world_, moved.keys), to, idOf(to), node_.id);
    std::erase_if(node_.keys, isForeign);
    call(to, moved);
}

void Peer::receiveKeys(ServerId from, const std::vector<Id>& keys) {
    store(keys);
    say(events.keysReceived, "{node} takes over {keys} from {from}.", self(),
        keysPhrase(world_, keys), from);
}
// [move-keys]

// [fix-fingers]
void Peer::fixFinger(std::uint32_t index) {
    const Id start = world_.fingerStart(self(), index);
    say(events.fixing,
        "{node} refreshes finger {finger} by looking up {start}. That is "
        "({id} + {offset}) mod {size}.",
        self(), index + 1, start, node_.id, 1U << index,
        world_.settings.ringSize);
    receiveQuery({Message::Kind::find, Purpose::finger, start, index});
}

void Peer::setFinger(std::uint32_t index, ServerId finger) {
    // Only stabilization changes the first finger, which is the successor.
    if (index == 0 || node_.fingers[index] == finger) {
        return say(events.fingerKept,
                   "{node}'s finger {finger} is still {target}.", self(),
                   index + 1, *node_.fingers[index]);
    }
    node_.fingers[index] = finger;
    say(events.fingerFixed, "{node} sets finger {finger} to {target}.", self(),
        index + 1, finger);
}
// [fix-fingers]

// [check-predecessor]
void Peer::checkPredecessor() {
    if (!node_.predecessor || node_.predecessor == self()) return;
    say(events.pinged,
        "{node} pings its predecessor, {other}. It must forget a failed "
        "predecessor before it can accept a more distant one.",
        self(), *node_.predecessor);
    call(*node_.predecessor, {Message::Kind::ping});
}
// [check-predecessor]

void Peer::sayPinged(ServerId from) {
    say(events.pinged, "{node} acknowledges the ping from {other}.", self(),
        from);
}

void Peer::maintain() {
    if (node_.calls.size() >= maxPendingCalls) {
        return say(events.ignored,
                   "{node} skips its periodic tasks. Too many of its messages "
                   "are unacknowledged.",
                   self());
    }
    if (node_.contact) join(*node_.contact);
    if (!node_.hasJoined()) return;
    stabilize(false);
    checkPredecessor();
    node_.lastFixed = node_.lastFixed % (world_.idBits() - 1) + 1;
    fixFinger(node_.lastFixed);
}

}  // namespace lockstep::chord

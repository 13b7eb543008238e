// SPDX-License-Identifier: GPL-3.0-or-later
#include "shard/serve.h"

#include "shard/events.h"

namespace lockstep::shard {
namespace {

// [serve-get]
void serveGet(Shard& shard, const Request& request, ServerId client,
              Outbox& out) {
    const Row* row = shard.store.find(request.key, out.symbols);
    const bool found = row && row->live();
    if (found) {
        out.say(events.requestServed,
                "{shard} returns {key} = {value} to {client}.", shard.server,
                request.key, row->value, client);
    } else {
        out.say(events.requestServed,
                "{shard} has no row for {key}, so it replies to {client} that "
                "the key was not found.",
                shard.server, request.key, client);
    }
    const Symbol value = found ? row->value : Symbol::none;
    out.send(client, Reply{request.id, value, row ? row->written : 0});
}
// [serve-get]

// [serve-write]
// A write can arrive twice, after a retry or a network duplicate. The shard
// acknowledges it both times but applies it only once.
void serveWrite(Shard& shard, const Request& request, ServerId client,
                Outbox& out) {
    const Row* row = shard.store.find(request.key, out.symbols);
    if (row && lastOf(row->serials, client) >= request.id) {
        out.say(events.repeatSeen,
                "{shard} acknowledges a duplicate write from {client} without "
                "applying it again.",
                shard.server, client);
        out.send(client, Reply{request.id, row->value, row->written});
        return;
    }
    const std::uint32_t written =
        write(shard, request.key, request.value, client, request.id, out);
    if (request.kind == Kind::put) {
        out.say(events.requestServed,
                "{shard} writes {key} = {value} for {client}.", shard.server,
                request.key, request.value, client);
    } else {
        out.say(events.requestServed, "{shard} deletes {key} for {client}.",
                shard.server, request.key, client);
    }
    out.send(client, Reply{request.id, request.value, written});
}
// [serve-write]

void serve(Shard& shard, const Request& request, ServerId client, Outbox& out) {
    if (request.kind == Kind::get) {
        serveGet(shard, request, client, out);
    } else {
        serveWrite(shard, request, client, out);
    }
}

// [moved]
// The client's routing table is stale. MOVED names the current owner, and the
// client updates its table (Redis Cluster specification, "MOVED redirection").
void sendMoved(const Shard& shard, const Request& request, const Place& place,
               ServerId client, Outbox& out) {
    const Piece& piece = shard.directory.at(place);
    Span span = shard.directory.spanAt(place);
    if (out.scheme() == Scheme::slots) {
        span = slotSpan(place.number, place.number + 1);
    }
    out.say(events.movedSent,
            "{shard} does not own {place}, so it redirects the client to "
            "{owner} with MOVED.",
            shard.server, place, piece.owner);
    out.send(client, Moved{request.id, request.attempt, Area({span}),
                           piece.owner, piece.epoch});
}
// [moved]

// [ask]
// The slot is being moved and the row is not here, so it is either on the
// target or does not exist. The redirect is temporary because this shard still
// owns the slot (Redis Cluster specification, "ASK redirection").
void sendAsk(const Shard& shard, const Request& request, const Place& place,
             const Outgoing& move, ServerId client, Outbox& out) {
    out.say(events.askSent,
            "{shard} is moving {place}, so it redirects the client to {target} "
            "with ASK. Either {key} has already moved, or it does not exist.",
            shard.server, place, move.target, request.key);
    out.send(client, Ask{request.id, request.attempt, move.target, move.id});
}
// [ask]

void sayIfUnlocked(const Shard& shard, const Request& request, bool isMoving,
                   Outbox& out) {
    if (!isMoving) return;
    out.say(events.lockSkipped,
            {Flaw::unlockedMove,
             "{shard} accepts a request for {key} while the row is moving to "
             "another shard. A correct shard would lock the row and tell the "
             "client to try again."},
            shard.server, request.key);
}

void sayIfNotRedirected(const Shard& shard, const Request& request,
                        bool belongsHere, Outbox& out) {
    if (belongsHere) return;
    out.say(events.redirectSkipped,
            {Flaw::noRedirect,
             "{shard} serves the request for {key}, although that key belongs "
             "on another shard. A correct shard would redirect the client."},
            shard.server, request.key);
}

// [busy]
// A row is locked while it is in transit to another shard, and while a prepared
// transaction may be about to change it.
bool isBusy(const Shard& shard, const Request& request, Outbox& out) {
    const bool onItsWay = shard.isOnItsWay(request.key);
    if (onItsWay && !out.has(Flaw::unlockedMove)) {
        out.say(events.rowBusy,
                "{shard} tells the client to try again, because {key} is "
                "locked. The row is being moved to another shard.",
                shard.server, request.key);
        return true;
    }
    const Prepared* prepared = shard.preparedFor(request.key);
    if (!prepared) {
        sayIfUnlocked(shard, request, onItsWay, out);
        return false;
    }
    out.say(events.rowBusy,
            "{shard} tells the client to try again, because {key} is locked. "
            "The shard voted yes on transaction {transaction} and is waiting "
            "for the decision.",
            shard.server, request.key, prepared->id);
    return true;
}
// [busy]

}  // namespace

std::uint32_t write(Shard& shard, Symbol key, Symbol value, ServerId writer,
                    RequestId request, Outbox& out) {
    const Row* had = shard.store.find(key, out.symbols);
    Row row = had ? *had : Row();
    row.key = key;
    row.value = value;
    note(row.serials, writer, request);
    row.written = out.noteWrite(key, value);
    shard.store.put(row, out.symbols);
    return row.written;
}

// [serve-request]
// Normally the owner serves the request and any other shard replies MOVED.
// During a move, the source serves the rows that it still has and replies ASK
// for the rest. The target serves only clients that were redirected with ASK.
void receive(Shard& shard, const Request& request, ServerId client,
             Outbox& out) {
    ++shard.requests;
    const Place place = out.placeOf(request.key);
    const bool owns = shard.directory.at(place).owner == shard.id;
    const Outgoing* leaving = shard.outgoingAt(place);
    const Incoming* arriving = shard.incomingAt(place);
    const bool isHere = shard.store.find(request.key, out.symbols) != nullptr;
    const bool wentOver =
        leaving && leaving->phase != Outgoing::Phase::asking && !isHere;
    const bool wasSent = arriving && request.asking == arriving->id;

    if (isBusy(shard, request, out)) {
        out.send(client, TryAgain{request.id, request.attempt});
    } else if (out.has(Flaw::noRedirect)) {
        serve(shard, request, client, out);
        sayIfNotRedirected(shard, request, owns ? !wentOver : wasSent, out);
    } else if (owns && wentOver) {
        sendAsk(shard, request, place, *leaving, client, out);
    } else if (owns || wasSent) {
        serve(shard, request, client, out);
    } else {
        sendMoved(shard, request, place, client, out);
    }
}
// [serve-request]

}  // namespace lockstep::shard

// SPDX-License-Identifier: GPL-3.0-or-later
#include "shard/request.h"

#include "shard/events.h"

namespace lockstep::shard {
namespace {

constexpr std::uint32_t mostTries = 5;

Asked* find(Client& client, RequestId id) {
    return firstOf(client.asked,
                   [&](const Asked& asked) { return asked.id == id; });
}

// The answer is to what was sent last, not to something before it.
Asked* find(Client& client, RequestId id, std::uint32_t attempt) {
    Asked* asked = find(client, id);
    return asked && asked->attempt == attempt ? asked : nullptr;
}

void end(Client& client, const Asked& asked, Answer answer) {
    answer.kind = asked.kind;
    answer.key = asked.key;
    client.last = answer;
    eraseFrom(client.asked, &asked);
}

void send(Client& client, Asked& asked, ServerId to, MoveId asking,
          Outbox& out) {
    ++asked.attempt;
    asked.sentTo = out.primaryOf(to);
    asked.again = false;
    out.say(events.requestSent,
            "{client} sends a {kind} request for {key} to {shard}.",
            client.server, nameOf(asked.kind), asked.key, asked.sentTo);
    out.startTimer(asked.timer);
    out.send(to, Request{asked.id, asked.attempt, asked.kind, asked.key,
                         asked.value, asking});
}

// [unknown-shard]
// The routing table names a shard that no longer exists. The request must fail
// with an error, or it would be lost silently.
void refuse(Client& client, Asked& asked, ServerId shard, Outbox& out) {
    if (out.has(Flaw::unknownShard) && asked.kind != Kind::get) {
        out.say(events.answered,
                {Flaw::unknownShard,
                 "{client} reports that its {kind} of {key} succeeded, "
                 "although shard {shard} no longer exists. A correct client "
                 "would report an error and refresh its routing table."},
                client.server, nameOf(asked.kind), asked.key, shard);
        out.noteVoid(asked.key);
        Answer believed;
        believed.value = asked.value;
        end(client, asked, believed);
        return;
    }
    out.say(events.shardUnknown,
            "{client} reports an error: unknown shard {shard}. Its routing "
            "table maps {key} to a shard that no longer exists, so it asks the "
            "router for the current table.",
            client.server, shard, asked.key);
    Answer answer;
    answer.error = Answer::Error::unknownShard;
    answer.shard = shard;
    end(client, asked, answer);
    out.send(out.router(), Where{});
}
// [unknown-shard]

// [look-up]
// The client finds the owner in its cached routing table, without contacting
// the router.
void sendByDirectory(Client& client, Asked& asked, Outbox& out) {
    const ServerId owner = client.cache.at(out.placeOf(asked.key)).owner;
    if (!out.isMember(owner)) {
        refuse(client, asked, owner, out);
        return;
    }
    send(client, asked, owner, 0, out);
}
// [look-up]

Salt* find(World& world, Symbol key) {
    return firstOf(world.salts,
                   [&](const Salt& one) { return one.key == key; });
}

Symbol copyOf(const World& world, Symbol key, std::uint32_t copy) {
    Symbols& symbols = world.setup->symbols;
    return symbols.intern(std::string(symbols.text(key)) + '#' +
                          std::to_string(copy));
}

// [salt]
// Each salted key has its own hash, so the copies spread across the shards. A
// write becomes one write per copy, and those writes are not atomic.
std::vector<Symbol> saltedKeys(World& world, Symbol key, Kind kind) {
    Salt* known = find(world, key);
    if (!known) return {key};
    if (kind == Kind::get) {
        const std::uint32_t turn = known->reads;
        known->reads = (turn + 1) % known->copies;
        return {copyOf(world, key, turn + 1)};
    }
    std::vector<Symbol> keys;
    for (std::uint32_t i = 1; i <= known->copies; ++i)
        keys.push_back(copyOf(world, key, i));
    return keys;
}
// [salt]

}  // namespace

void ask(World& world, ServerId from, Kind kind, Symbol key, Symbol value,
         const Playing& playing) {
    Client& client = *world.clientOn(from);
    Outbox out(world, from, playing);
    for (const Symbol one : saltedKeys(world, key, kind)) {
        const Truth* truth = world.truthOf(one);
        Asked asked;
        asked.id = world.nextRequest++;
        asked.kind = kind;
        asked.key = one;
        asked.value = value;
        asked.notBefore = truth ? truth->promised : 0;
        client.asked.push_back(asked);
        sendByDirectory(client, client.asked.back(), out);
    }
}

void receive(Client& client, const Reply& reply, Outbox& out) {
    Asked* asked = find(client, reply.id);
    if (!asked) {
        out.say(
            events.lateAnswer,
            "{client} ignores a reply to a request that is no longer pending.",
            client.server);
        return;
    }
    out.noteAnswer(*asked, reply.written);
    if (asked->kind != Kind::get) {
        out.say(events.answered,
                "{client} receives an acknowledgment of its {kind} request for "
                "{key}.",
                client.server, nameOf(asked->kind), asked->key);
    } else if (reply.value == Symbol::none) {
        out.say(events.answered, "{client} is told that {key} was not found.",
                client.server, asked->key);
    } else {
        out.say(events.answered, "{client} reads {key} = {value}.",
                client.server, asked->key, reply.value);
    }
    end(client, *asked, {{}, {}, reply.value, {}, {}});
}

// [follow-moved]
// The client updates its routing table first, so that later requests go
// directly to the new owner.
void receive(Client& client, const Moved& moved, Outbox& out) {
    const bool news = client.cache.learn(moved.area, moved.owner, moved.epoch);
    if (news) {
        out.say(events.cacheHealed,
                "{client} updates its routing table: {owner} now owns {area}. "
                "Later requests will go there directly.",
                client.server, moved.owner, moved.area);
    }
    Asked* asked = find(client, moved.id, moved.attempt);
    if (!asked) return;
    out.noteRedirect(false);
    sendByDirectory(client, *asked, out);
}
// [follow-moved]

// [follow-ask]
// ASK applies to one request. The next request goes to the source again,
// because only the source knows which rows have yet to move.
void receive(Client& client, const Ask& ask, Outbox& out) {
    Asked* asked = find(client, ask.id, ask.attempt);
    if (!asked) return;
    out.noteRedirect(true);
    out.say(
        events.askFollowed,
        "{client} follows the ASK redirect to {shard}. The redirect applies to "
        "this request only, so the routing table does not change.",
        client.server, ask.target);
    send(client, *asked, ask.target, ask.move, out);
}
// [follow-ask]

void receive(Client& client, const TryAgain& tryAgain, Outbox& out) {
    Asked* asked = find(client, tryAgain.id, tryAgain.attempt);
    if (!asked) return;
    asked->again = true;
    out.startPause(asked->timer);
    out.say(events.waitsToRetry,
            "{client} will retry its request for {key} after a short delay.",
            client.server, asked->key);
}

// [refresh]
// Pending requests that the stale routing table sent to the wrong server are
// resent immediately.
void sendElsewhere(Client& client, Outbox& out) {
    SmallVector<RequestId, 4> elsewhere;
    for (const Asked& asked : client.asked) {
        const ServerId owner = client.cache.at(out.placeOf(asked.key)).owner;
        if (out.primaryOf(owner) != asked.sentTo && !asked.again) {
            elsewhere.push_back(asked.id);
        }
    }
    for (const RequestId id : elsewhere)
        sendByDirectory(client, *find(client, id), out);
}

void receive(Client& client, const Here& here, Outbox& out) {
    if (!client.cache.learn(here.directory)) return;
    out.say(events.directoryRead,
            "{client} updates its routing table from the router's copy.",
            client.server);
    sendElsewhere(client, out);
}

void receive(Client& client, const Lead& lead, Outbox& out) {
    if (!client.cache.learn(lead.view)) return;
    out.say(replicaEvents.viewLearned,
            "{client} updates its routing table: {primary} is now the primary "
            "of shard {shard}.",
            client.server, lead.view.members.front(), lead.view.shard);
    sendElsewhere(client, out);
}
// [refresh]

// [time-out]
// The client cannot tell whether the request was lost, the reply was lost, or
// either is just late. Resending is safe because shards detect duplicate
// writes.
void retry(Client& client, RequestId id, Outbox& out) {
    Asked& asked = *find(client, id);
    if (!asked.again) {
        ++asked.tries;
        if (asked.tries >= mostTries) {
            out.say(events.gaveUp,
                    "{client} gives up on its {kind} of {key}. After {tries} "
                    "attempts without a reply, it cannot tell whether the "
                    "request took effect.",
                    client.server, nameOf(asked.kind), asked.key, asked.tries);
            Answer answer;
            answer.error = Answer::Error::noAnswer;
            answer.shard = asked.sentTo;
            end(client, asked, answer);
            return;
        }
        out.say(events.timedOut,
                "{client} times out waiting for {shard} and retries. It also "
                "asks the router for the current routing table, in case {key} "
                "is now served elsewhere.",
                client.server, asked.sentTo, asked.key);
        out.send(out.router(), Where{});
    }
    sendByDirectory(client, asked, out);
}
// [time-out]

void salt(World& world, Symbol key, std::uint32_t copies,
          const Playing& playing) {
    if (const Salt* known = find(world, key)) {
        eraseFrom(world.salts, known);
    }
    Outbox out(world, world.asker, playing);
    if (copies == 1) {
        out.say(events.salted, "The key {key} is no longer salted.", key);
        return;
    }
    world.salts.push_back({key, copies, 0});
    out.say(
        events.salted,
        "The key {key} is now salted into {count} keys, starting with {key}#1. "
        "Each write updates all of them, and reads rotate among them.",
        key, copies);
}

}  // namespace lockstep::shard

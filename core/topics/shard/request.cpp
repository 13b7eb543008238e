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
    out.say(events.requestSent, "{client} sends {kind} {key} to {shard}.",
            client.server, nameOf(asked.kind), asked.key, asked.sentTo);
    out.startTimer(asked.timer);
    out.send(to, Request{asked.id, asked.attempt, asked.kind, asked.key,
                         asked.value, asking});
}

// [unknown-shard]
// The copy of the directory names a shard that does not exist. Sending the
// request anyway would lose it without a word.
void refuse(Client& client, Asked& asked, ServerId shard, Outbox& out) {
    if (out.has(Flaw::unknownShard) && asked.kind != Kind::get) {
        out.say(events.answered,
                "{client} believes that {kind} {key} is done, although there "
                "is no shard {shard} to do it. That rule is broken on purpose.",
                client.server, nameOf(asked.kind), asked.key, shard);
        out.noteVoid(asked.key);
        Answer believed;
        believed.value = asked.value;
        end(client, asked, believed);
        return;
    }
    out.say(
        events.shardUnknown,
        "{client} fails: unknown shard {shard}. Its directory gives {key} to a "
        "shard that does not exist, so it asks the router for a new one.",
        client.server, shard, asked.key);
    Answer answer;
    answer.error = Answer::Error::unknownShard;
    answer.shard = shard;
    end(client, asked, answer);
    out.send(out.router(), Where{});
}
// [unknown-shard]

// [look-up]
// The client asks nobody where a key is. Its copy of the directory says it.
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
// Each copy has its own hash, so the copies spread over the shards. A write
// becomes one write for each copy, and they do not happen at the same moment.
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
        out.say(events.lateAnswer, "{client} already has this answer.",
                client.server);
        return;
    }
    out.noteAnswer(*asked, reply.written);
    if (asked->kind != Kind::get) {
        out.say(events.answered, "{client} knows that {kind} {key} is done.",
                client.server, nameOf(asked->kind), asked->key);
    } else if (reply.value == Symbol::none) {
        out.say(events.answered, "{client} learns that there is no row {key}.",
                client.server, asked->key);
    } else {
        out.say(events.answered, "{client} learns that {key} = {value}.",
                client.server, asked->key, reply.value);
    }
    end(client, *asked, {{}, {}, reply.value, {}, {}});
}

// [follow-moved]
// The copy is corrected first, so that no request takes this detour again.
void receive(Client& client, const Moved& moved, Outbox& out) {
    const bool news = client.cache.learn(moved.area, moved.owner, moved.epoch);
    if (news) {
        out.say(events.cacheHealed,
                "{client} writes {owner} into its directory as the owner of "
                "{area}. Next time it will go there at once.",
                client.server, moved.owner, moved.area);
    }
    Asked* asked = find(client, moved.id, moved.attempt);
    if (!asked) return;
    out.noteRedirect(false);
    sendByDirectory(client, *asked, out);
}
// [follow-moved]

// [follow-ask]
// Only this one time: the next request goes to the owner again, because only
// the owner knows which rows have moved.
void receive(Client& client, const Ask& ask, Outbox& out) {
    Asked* asked = find(client, ask.id, ask.attempt);
    if (!asked) return;
    out.noteRedirect(true);
    out.say(
        events.askFollowed,
        "{client} asks {shard} just this once. Its directory stays as it is.",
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
            "{client} will try {key} again after a short wait.", client.server,
            asked->key);
}

// [refresh]
// Requests that went to the wrong shard by the old copy are sent to the right
// one at once.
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
            "{client} replaces its directory with the router's.",
            client.server);
    sendElsewhere(client, out);
}

void receive(Client& client, const Lead& lead, Outbox& out) {
    if (!client.cache.learn(lead.view)) return;
    out.say(replicaEvents.viewLearned,
            "{client} writes into its directory that {primary} leads shard "
            "{shard} now.",
            client.server, lead.view.members.front(), lead.view.shard);
    sendElsewhere(client, out);
}
// [refresh]

// [time-out]
// It cannot know whether its request was lost, or the answer, or whether it is
// only late. So it sends the same request again, and a shard does it only once.
void retry(Client& client, RequestId id, Outbox& out) {
    Asked& asked = *find(client, id);
    if (!asked.again) {
        ++asked.tries;
        if (asked.tries >= mostTries) {
            out.say(
                events.gaveUp,
                "{client} gives up on {kind} {key}. It has tried {tries} times "
                "without an answer, and does not know whether it was done.",
                client.server, nameOf(asked.kind), asked.key, asked.tries);
            Answer answer;
            answer.error = Answer::Error::noAnswer;
            answer.shard = asked.sentTo;
            end(client, asked, answer);
            return;
        }
        out.say(events.timedOut,
                "{client} has waited long enough for {shard}. It sends the "
                "same request again, and asks the router where {key} is.",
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
        out.say(events.salted, "From now on {key} is one row again.", key);
        return;
    }
    world.salts.push_back({key, copies, 0});
    out.say(events.salted,
            "From now on {key} is kept as {count} rows, {key}#1 and so on. A "
            "write changes all of them, and a read takes the next one.",
            key, copies);
}

}  // namespace lockstep::shard

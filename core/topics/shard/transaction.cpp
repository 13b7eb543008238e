// SPDX-License-Identifier: GPL-3.0-or-later
#include "shard/transaction.h"

#include "shard/events.h"
#include "shard/move.h"
#include "shard/serve.h"

namespace lockstep::shard {
namespace {

using Half = Transaction::Half;
using Phase = Transaction::Phase;

Transaction* find(Router& router, TransactionId id) {
    return firstOf(router.transactions,
                   [&](const Transaction& one) { return one.id == id; });
}

Half& halfOf(Transaction& transaction, Symbol key) {
    return transaction.halves[transaction.halves[0].key == key ? 0 : 1];
}

void end(Router& router, const Transaction& transaction, Outcome outcome) {
    router.pair = outcome;
    eraseFrom(router.transactions, &transaction);
    if (!router.waits()) router.resend.stop();
}

// [decide-abort]
// Nothing is written down for an abort. A shard that asks about a transaction
// without a record is told that it is aborted (presumed abort).
void decideAbort(Router& router, Transaction& transaction, Outbox& out) {
    for (const Half& half : transaction.halves)
        out.send(half.shard, Abort{transaction.id, half.key});
    out.noteAbort(transaction.id);
    end(router, transaction, Outcome::failed);
}
// [decide-abort]

// [decide-commit]
// Both have voted yes, so both can write. Once the decision is on disk the
// write will happen, whoever crashes now. All that is left is to tell the
// shards.
void decideCommit(Transaction& transaction, Outbox& out) {
    transaction.phase = Phase::committing;
    out.say(events.pairDecided,
            "Both shards have voted yes. {router} writes down that "
            "transaction {transaction} is committed, and only then tells "
            "them.",
            out.self(), transaction.id);
    for (const Half& half : transaction.halves)
        out.send(half.shard, Commit{transaction.id, half.key, half.value});
}
// [decide-commit]

// The flaw half-write: each shard is told to write, and nobody asks first
// whether the other can.
void writeUnasked(Router& router, Transaction& transaction, Outbox& out) {
    out.say(events.pairBegan,
            "{router} tells both shards to write, without asking them first. "
            "That rule is broken on purpose.",
            router.server);
    for (const Half& half : transaction.halves)
        out.send(half.shard, Commit{transaction.id, half.key, half.value});
    end(router, transaction, Outcome::done);
}

Prepared* find(Shard& shard, TransactionId id, Symbol key) {
    return firstOf(shard.prepared, [&](const Prepared& one) {
        return one.id == id && one.key == key;
    });
}

RequestId lastOf(const Shard& shard, Symbol key, const Outbox& out) {
    const Row* row = shard.store.find(key, out.symbols);
    return row ? lastOf(row->serials, out.router()) : 0;
}

// The row is free again: what waited for it goes on.
void release(Shard& shard, const Prepared& one, Outbox& out) {
    eraseFrom(shard.prepared, &one);
    if (!shard.waits()) shard.resend.stop();
    goOn(shard, out);
}

// Why a shard cannot promise to write this row; nothing if it can.
const char* objection(const Shard& shard, const Prepare& prepare,
                      const Outbox& out) {
    const Place place = out.placeOf(prepare.key);
    if (shard.directory.at(place).owner != shard.id) {
        return "it does not own the row";
    }
    if (shard.outgoingAt(place)) return "the row's place is moving";
    if (shard.preparedFor(prepare.key)) {
        return "another transaction holds the row";
    }
    if (lastOf(shard, prepare.key, out) > prepare.id) {
        return "a later transaction has already written the row";
    }
    return nullptr;
}

}  // namespace

KeyValue keyValueOf(const World& world, Symbol text) {
    Symbols& symbols = world.setup->symbols;
    const std::string_view both = symbols.text(text);
    const std::size_t equals = both.find('=');
    return {symbols.intern(both.substr(0, equals)),
            symbols.intern(both.substr(equals + 1))};
}

// [prepare]
// Phase 1: both shards are asked whether they can write their half, and each
// that says yes gives up the right to say no later.
void beginPair(Router& router, TransactionId id, const KeyValue& first,
               const KeyValue& second, Outbox& out) {
    Transaction transaction;
    transaction.id = id;
    const KeyValue* wishes[] = {&first, &second};
    for (std::size_t i = 0; i < 2; ++i) {
        const Place place = out.placeOf(wishes[i]->key);
        transaction.halves[i] = {wishes[i]->key, wishes[i]->value,
                                 router.directory.at(place).owner, false,
                                 false};
    }
    router.transactions.push_back(transaction);
    router.pair = Outcome::open;
    out.notePair(transaction);
    if (out.has(Flaw::halfWrite)) {
        writeUnasked(router, router.transactions.back(), out);
        return;
    }
    out.say(events.pairBegan,
            "{router} begins transaction {transaction}. It asks {first} "
            "whether it can write {key}, and {second} whether it can write "
            "{other}.",
            router.server, id, transaction.halves[0].shard, first.key,
            transaction.halves[1].shard, second.key);
    for (const Half& half : transaction.halves)
        out.send(half.shard, Prepare{id, half.key, half.value});
    out.startTimer(router.resend);
}
// [prepare]

// [count-votes]
void receive(Router& router, const Vote& vote, ServerId shard, Outbox& out) {
    router.directory.learn(vote.directory);
    Transaction* transaction = find(router, vote.id);
    if (!transaction) {
        // The transaction was aborted after a crash or a wait, and the shard
        // must not keep waiting.
        if (vote.yes) out.send(shard, Abort{vote.id, vote.key});
        return;
    }
    if (transaction->phase != Phase::voting) return;
    if (!vote.yes) {
        out.say(events.pairAborted,
                "{shard} has voted no, so {router} aborts transaction "
                "{transaction}. Neither shard writes anything.",
                shard, router.server, vote.id);
        decideAbort(router, *transaction, out);
        return;
    }
    halfOf(*transaction, vote.key).voted = true;
    const auto& halves = transaction->halves;
    if (halves[0].voted && halves[1].voted) {
        decideCommit(*transaction, out);
        return;
    }
    out.say(events.voteCounted,
            "{router} has a yes from {shard}, and waits for the other vote.",
            router.server, shard);
}
// [count-votes]

void receive(Router& router, const Done& done, Outbox& out) {
    Transaction* transaction = find(router, done.id);
    if (!transaction) return;
    halfOf(*transaction, done.key).done = true;
    out.noteDone(done.key, done.written);
    const auto& halves = transaction->halves;
    if (!halves[0].done || !halves[1].done) return;
    out.say(events.pairDone,
            "{router} knows that both halves of transaction {transaction} "
            "are written, and forgets it.",
            router.server, done.id);
    end(router, *transaction, Outcome::done);
}

// [answer-inquiry]
// What is on disk was committed. If it is not on disk, nobody can have been
// told that it was.
void receive(Router& router, const Inquire& inquire, ServerId shard,
             Outbox& out) {
    const Transaction* transaction = find(router, inquire.id);
    if (!transaction) {
        out.say(events.inquiryAnswered,
                "{router} has no record of transaction {transaction}, so it "
                "was not committed. It tells {shard} to forget it.",
                router.server, inquire.id, shard);
        out.send(shard, Abort{inquire.id, inquire.key});
        return;
    }
    if (transaction->phase == Phase::voting) return;
    out.say(events.inquiryAnswered,
            "{router} finds in its log that transaction {transaction} is "
            "committed, and tells {shard} again.",
            router.server, inquire.id, shard);
    for (const Half& half : transaction->halves) {
        if (half.key != inquire.key) continue;
        out.send(shard, Commit{inquire.id, half.key, half.value});
    }
}
// [answer-inquiry]

// [coordinator-times-out]
// Before the decision it may still say no. After the decision it can only
// continue.
void repeatPairs(Router& router, Outbox& out) {
    for (std::size_t i = router.transactions.size(); i-- > 0;) {
        Transaction& transaction = router.transactions[i];
        if (transaction.phase == Phase::voting) {
            out.say(events.pairAborted,
                    "{router} has waited long enough for a vote, and aborts "
                    "transaction {transaction}.",
                    router.server, transaction.id);
            decideAbort(router, transaction, out);
            continue;
        }
        for (const Half& half : transaction.halves) {
            if (half.done) continue;
            out.send(half.shard, Commit{transaction.id, half.key, half.value});
        }
    }
}
// [coordinator-times-out]

// [coordinator-crash]
// Votes were only in memory. So a transaction without a decision on disk is
// aborted.
void forgetVotes(World& world) {
    Router& router = world.router;
    for (std::size_t i = router.transactions.size(); i-- > 0;) {
        if (router.transactions[i].phase != Phase::voting) continue;
        world.forgetPair(router.transactions[i].id);
        router.transactions.erase(router.transactions.begin() +
                                  static_cast<std::ptrdiff_t>(i));
        router.pair = Outcome::failed;
    }
}
// [coordinator-crash]

// [vote]
// A shard that votes yes writes down what it has to write, and holds the row.
// It must be able to do it whatever happens, even after a crash, and nobody may
// read or write the row until the decision arrives.
void receive(Shard& shard, const Prepare& prepare, Outbox& out) {
    const auto vote = [&](bool yes) {
        out.send(out.router(),
                 Vote{prepare.id, prepare.key, yes, shard.directory});
    };
    const bool again = find(shard, prepare.id, prepare.key) != nullptr;
    if (again) {
        vote(true);
        return;
    }
    const RequestId last = lastOf(shard, prepare.key, out);
    if (last == prepare.id) return;  // committed, and long answered
    if (const char* why = objection(shard, prepare, out)) {
        out.say(events.pairRefused,
                "{shard} votes no on transaction {transaction}: {why}.",
                shard.server, prepare.id, why);
        vote(false);
        return;
    }
    shard.prepared.push_back({prepare.id, prepare.key, prepare.value});
    out.say(events.pairPrepared,
            "{shard} votes yes on transaction {transaction}. It holds {key} "
            "from now on, and may not change its mind.",
            shard.server, prepare.id, prepare.key);
    vote(true);
    out.startTimer(shard.resend);
}
// [vote]

// [commit]
// Phase 2. A decision that arrives twice is carried out once.
void receive(Shard& shard, const Commit& commit, Outbox& out) {
    const Prepared* held = find(shard, commit.id, commit.key);
    const bool owns =
        shard.directory.at(out.placeOf(commit.key)).owner == shard.id;
    const bool unasked = out.has(Flaw::halfWrite) && owns &&
                         lastOf(shard, commit.key, out) < commit.id;
    if (held || unasked) {
        const std::uint32_t written = write(shard, commit.key, commit.value,
                                            out.router(), commit.id, out);
        out.noteHalf(commit.id, commit.key, written);
        out.say(events.halfWritten,
                "{shard} writes {key} = {value}, its half of transaction "
                "{transaction}.",
                shard.server, commit.key, commit.value, commit.id);
        if (held) release(shard, *held, out);
    }
    const Row* row = shard.store.find(commit.key, out.symbols);
    out.send(out.router(), Done{commit.id, commit.key, row ? row->written : 0});
}
// [commit]

void receive(Shard& shard, const Abort& abort, Outbox& out) {
    const Prepared* held = find(shard, abort.id, abort.key);
    if (!held) return;
    out.say(events.halfForgotten,
            "{shard} forgets its half of transaction {transaction}. {key} is "
            "unchanged, and free again.",
            shard.server, abort.id, abort.key);
    release(shard, *held, out);
}

// [blocked]
// It has promised, so it cannot abort. It does not know how the other shard
// voted, so it cannot commit. Only the coordinator knows. If that is down, the
// shard is blocked, and so is the row (Skeen, "Nonblocking Commit Protocols",
// 1981).
void inquire(Shard& shard, Outbox& out) {
    for (std::size_t i = shard.prepared.size(); i-- > 0;) {
        const Prepared one = shard.prepared[i];
        if (out.has(Flaw::decidesAlone)) {
            out.say(
                events.halfForgotten,
                "{shard} gives up waiting, and aborts its half of transaction "
                "{transaction}. That rule is broken on purpose.",
                shard.server, one.id);
            release(shard, shard.prepared[i], out);
            continue;
        }
        out.say(events.blocked,
                "{shard} is blocked. It promised its half of transaction "
                "{transaction}, so it can neither commit nor abort by itself. "
                "It asks {router} for the decision.",
                shard.server, one.id, out.router());
        out.send(out.router(), Inquire{one.id, one.key});
    }
}
// [blocked]

}  // namespace lockstep::shard

// SPDX-License-Identifier: GPL-3.0-or-later
#include "shard/replicate.h"

#include "shard/events.h"

namespace lockstep::shard {
namespace {

constexpr std::uint32_t mostMissed = 2;

// Tells a server who leads a shard now, or asks the router for it.
template <class M>
void sendView(ServerId to, const View& view, Outbox& out) {
    const M message{view};
    out.sendTo(to, message);
}

void sendCopy(const Shard& primary, ServerId follower, Symbol row, bool news,
              Outbox& out) {
    out.sendTo(follower, Copy{primary.number, row, news, primary.copied});
}

// The first row that is not as it was; the first that is gone if there is none.
Symbol changedRow(const Store& was, const Store& is, const Symbols& symbols) {
    Symbol changed{};
    Symbol gone{};
    Store::Rows::visitChanges(was.rows(), is.rows(), {symbols},
                              [&](const Row* before, const Row* after) {
                                  Symbol& first = after ? changed : gone;
                                  if (first != Symbol::none) return;
                                  first = after ? after->key : before->key;
                              });
    return changed != Symbol::none ? changed : gone;
}

// [acknowledge]
// The primary releases a reply only when every follower has stored the update
// that the reply depends on. Whichever follower takes over will therefore have
// it.
void release(Shard& primary, Outbox& out) {
    std::uint32_t everywhere = primary.number;
    for (const Follower& one : primary.followers)
        everywhere = std::min(everywhere, one.stored);
    auto& unsaid = primary.unsaid;
    std::size_t free = 0;
    while (free < unsaid.size() && unsaid[free].number <= everywhere)
        ++free;
    if (free == 0) return;
    out.say(replicaEvents.released,
            "{primary} sends the replies that it was holding. Every replica "
            "that could take over now has update {number}.",
            primary.server, unsaid[free - 1].number);
    for (std::size_t i = 0; i < free; ++i)
        out.sendTo(out.primaryOf(unsaid[i].to), unsaid[i].message);
    unsaid.erase(unsaid.begin(),
                 unsaid.begin() + static_cast<std::ptrdiff_t>(free));
}
// [acknowledge]

// [change-view]
// An unresponsive follower delays every reply, so the primary asks to remove
// it. A new follower is added once it has caught up. The router must approve
// both changes, because the follower may be asking to become the primary at the
// same time (PacificA, "Reconfiguration").
void proposeView(const Shard& primary, Outbox& out) {
    const View& now = *primary.view();
    View then{primary.id, now.epoch + 1, {}};
    then.members.push_back(primary.server);
    for (const Follower& one : primary.followers) {
        const bool hasAll = one.stored == primary.number;
        const bool keepsUp = one.missed < mostMissed;
        if (hasAll || (now.has(one.server) && keepsUp)) {
            then.members.push_back(one.server);
        }
    }
    if (then.members == now.members) return;
    if (then.members.size() > now.members.size()) {
        out.say(replicaEvents.viewProposed,
                "{primary} asks the router to add a follower that has caught "
                "up. The change would start epoch {epoch}.",
                primary.server, then.epoch);
    } else {
        out.say(replicaEvents.viewProposed,
                "{primary} asks the router to remove an unresponsive follower. "
                "The change would start epoch {epoch}.",
                primary.server, then.epoch);
    }
    sendView<Propose>(out.router(), then, out);
}
// [change-view]

void copyToAll(Shard& primary, Symbol row, bool news, Outbox& out) {
    const ShardState& now = primary;
    if (news) primary.copied = {std::make_shared<const ShardState>(now)};
    ++primary.number;
    primary.epoch = primary.view()->epoch;
    for (const Follower& one : primary.followers)
        sendCopy(primary, one.server, row, news, out);
    if (!primary.resend.running) out.startTimer(primary.resend);
}

// [step-down]
// The held replies are discarded, because they may be out of date.
void stepDown(Shard& shard, Outbox& out) {
    shard.followers.clear();
    shard.unsaid.clear();
    shard.resend.stop();
    out.startWatch(shard.watch);
}
// [step-down]

// [take-lead]
// The new primary has every write that the old one acknowledged, and possibly
// some unacknowledged writes too. It copies its state to its followers before
// it replies to any request.
void takeLead(Shard& shard, Outbox& out) {
    const View view = *shard.view();
    shard.followers.clear();
    for (const ServerId member : view.members) {
        if (member != shard.server) shard.followers.push_back({member, 0, 0});
    }
    out.notePromotion();
    out.say(replicaEvents.promoted,
            "{server} becomes the primary of shard {shard} in epoch {epoch}. "
            "It continues from update {number}.",
            shard.server, shard.id, view.epoch, shard.number);
    shard.watch.stop();
    copyToAll(shard, Symbol::none, true, out);
    if (!shard.followers.empty()) out.startBeat(shard.watch);
    if (!shard.waits()) shard.resend.stop();
}
// [take-lead]

// The same primary with other followers: it waits for them alone.
void changeFollowers(Shard& shard, Outbox& out) {
    const View view = *shard.view();
    SmallVector<Follower, 2> followers;
    for (const ServerId member : view.members) {
        if (member == shard.server) continue;
        const Follower* known = shard.follower(member);
        followers.push_back(known ? *known : Follower{member, 0, 0});
    }
    shard.followers = followers;
    shard.epoch = view.epoch;
    out.say(replicaEvents.viewTaken,
            followers.size() == 1
                ? "{server} remains the primary of shard {shard} in epoch "
                  "{epoch}, with {count} follower."
                : "{server} remains the primary of shard {shard} in epoch "
                  "{epoch}, with {count} followers.",
            shard.server, shard.id, view.epoch, followers.size());
    if (followers.empty()) shard.watch.stop();
    release(shard, out);
    if (!shard.waits()) shard.resend.stop();
}

void askToFollow(const Shard& shard, Outbox& out) {
    const ServerId primary = shard.view()->members.front();
    out.say(replicaEvents.askedToJoin,
            "{server} has been removed from shard {shard}, so it asks "
            "{primary} to let it rejoin as a follower.",
            shard.server, shard.id, primary);
    out.sendTo(primary, Join{});
}

// [adopt-view]
// Returns false if the replica already knows this epoch or a later one.
bool adopt(Shard& shard, const View& view, Outbox& out) {
    const bool led = shard.leads();
    if (!shard.directory.learn(view)) return false;
    if (shard.leads()) {
        led ? changeFollowers(shard, out) : takeLead(shard, out);
        return true;
    }
    if (led) {
        out.say(replicaEvents.steppedDown,
                "{server} steps down as the primary of shard {shard}. It has "
                "learned that the primary of epoch {epoch} is {primary}.",
                shard.server, shard.id, view.epoch, view.members.front());
    }
    stepDown(shard, out);
    if (!shard.isMember()) askToFollow(shard, out);
    return true;
}
// [adopt-view]

}  // namespace

// [copy]
// The primary copies every change to its followers. Even for a read, it first
// checks with them that it is still the primary.
void replicate(Shard& primary, Outbox& out) {
    if (primary.followers.empty() || !primary.leads()) return;
    const ShardState& now = primary;
    const bool news = !(*primary.copied == now);
    const bool speaks = !primary.unsaid.empty() &&
                        primary.unsaid.back().number > primary.number;
    if (!news && !speaks) return;
    const Symbol row =
        changedRow(primary.copied->store, primary.store, out.symbols);
    copyToAll(primary, row, news, out);
    if (news) {
        out.say(replicaEvents.copySent,
                "{primary} copies update {number} to its followers. With "
                "synchronous replication, replies wait until every follower "
                "has acknowledged it.",
                primary.server, primary.number);
    } else {
        out.say(replicaEvents.copySent,
                "{primary} checks with its followers that it is still the "
                "primary. It holds its replies until they have all "
                "acknowledged this check (update {number}).",
                primary.server, primary.number);
    }
}
// [copy]

void receive(Shard& primary, const Copied& copied, ServerId follower,
             Outbox& out) {
    const bool current = primary.leads() && copied.epoch == primary.epoch;
    Follower* one = current ? primary.follower(follower) : nullptr;
    if (!one || copied.number < one->stored) return;
    one->stored = copied.number;
    one->missed = 0;
    release(primary, out);
    if (primary.isAhead()) {
        proposeView(primary, out);
    } else if (!primary.waits()) {
        primary.resend.stop();
    }
}

// [join]
// A returning replica may have missed updates, so it receives the full state.
// From then on the primary waits for its acknowledgments too, which keeps it up
// to date until the router adds it back.
void receive(Shard& primary, const Join&, ServerId newcomer, Outbox& out) {
    if (!primary.follower(newcomer)) {
        primary.followers.push_back({newcomer, 0, 0});
        out.say(
            replicaEvents.joining,
            "{primary} sends its full state to {server}, which is rejoining. "
            "From now on, it also waits for that replica's acknowledgments.",
            primary.server, newcomer);
        copyToAll(primary, Symbol::none, true, out);
        if (!primary.watch.running) out.startBeat(primary.watch);
    } else {
        sendCopy(primary, newcomer, Symbol::none, true, out);
    }
    if (!primary.resend.running) out.startTimer(primary.resend);
}
// [join]

void repeatCopies(Shard& primary, Outbox& out) {
    if (!primary.leads() || !primary.isAhead()) return;
    for (Follower& one : primary.followers) {
        if (one.stored == primary.number) continue;
        ++one.missed;
        out.say(replicaEvents.copyRepeated,
                "{primary} times out waiting for {follower} and resends update "
                "{number}.",
                primary.server, one.server, primary.number);
        sendCopy(primary, one.server, Symbol::none, true, out);
    }
    proposeView(primary, out);
}

void beat(Shard& primary, Outbox& out) {
    for (const Follower& one : primary.followers)
        out.sendTo(one.server, Beat{primary.view()->epoch});
    if (primary.gone && !primary.isAhead()) {
        primary.watch.stop();
        return;
    }
    out.startBeat(primary.watch);
}

// [store-copy]
// A replica accepts updates only from the primary of its own epoch or a later
// one. This fences off an old primary, which cannot reply to clients without
// the replica's acknowledgment.
void receive(Shard& shard, const Copy& copy, ServerId primary, Outbox& out) {
    const View theirs = *copy.state->directory.viewOf(shard.id);
    const bool old = theirs.epoch < shard.view()->epoch;
    if (old && !out.has(Flaw::oldPrimary)) {
        out.say(
            replicaEvents.copyRefused,
            "{server} rejects an update from {primary}. The update is from "
            "epoch {old}, but {leader} is now the primary, in epoch {epoch}.",
            shard.server, primary, theirs.epoch, shard.view()->members.front(),
            shard.view()->epoch);
        sendView<Lead>(primary, *shard.view(), out);
        return;
    }
    const bool newer =
        theirs.epoch > shard.epoch ||
        (theirs.epoch == shard.epoch && copy.number > shard.number);
    if (newer || old) {
        if (shard.leads()) stepDown(shard, out);
        static_cast<ShardState&>(shard) = *copy.state;
        shard.number = copy.number;
        shard.epoch = theirs.epoch;
        if (old) {
            out.say(replicaEvents.copyStored,
                    {Flaw::oldPrimary,
                     "{server} stores update {number} from {primary}, although "
                     "it is from an earlier epoch. A correct replica would "
                     "reject the update."},
                    shard.server, copy.number, primary);
        } else if (copy.news) {
            out.say(replicaEvents.copyStored,
                    "{server} stores update {number} from {primary}.",
                    shard.server, copy.number, primary);
        } else {
            out.say(replicaEvents.copyStored,
                    "{server} confirms that {primary} is still its primary.",
                    shard.server, primary);
        }
    }
    out.startWatch(shard.watch);
    out.sendTo(primary, Copied{theirs.epoch, copy.number});
}
// [store-copy]

void receive(Shard& shard, const Beat& beat, ServerId primary, Outbox& out) {
    if (beat.epoch < shard.view()->epoch) {
        sendView<Lead>(primary, *shard.view(), out);
    } else if (!shard.leads()) {
        out.startWatch(shard.watch);
    }
}

// [suspect]
// A silent primary may be down, slow or unreachable. The follower does not need
// to know which: once it is promoted, the old primary can no longer get the
// acknowledgments that it needs to serve requests.
void suspect(Shard& shard, Outbox& out) {
    const View now = *shard.view();
    if (shard.gone) {
        shard.watch.stop();
        return;
    }
    out.startWatch(shard.watch);
    if (!now.has(shard.server)) {
        out.sendTo(out.router(), Where{});
        return;
    }
    View then{shard.id, now.epoch + 1, {}};
    then.members.push_back(shard.server);
    for (const ServerId member : now.members) {
        const bool other = member != shard.server;
        if (other && member != now.members.front()) {
            then.members.push_back(member);
        }
    }
    out.say(replicaEvents.suspected,
            "{server} suspects that {primary} has failed. It asks the router "
            "to make it the primary of shard {shard} in epoch {epoch}.",
            shard.server, now.members.front(), shard.id, then.epoch);
    sendView<Propose>(out.router(), then, out);
}
// [suspect]

void receive(Shard& shard, const Lead& lead, Outbox& out) {
    if (lead.view.shard == shard.id) {
        adopt(shard, lead.view, out);
    } else {
        shard.directory.learn(lead.view);
    }
}

void receive(Shard& shard, const Here& here, Outbox& out) {
    bool news = false;
    for (const View& view : here.directory.views()) {
        news = view.shard == shard.id ? adopt(shard, view, out) : news;
        if (view.shard != shard.id) shard.directory.learn(view);
    }
    if (!news && !shard.isMember()) askToFollow(shard, out);
}

// Whom a primary waits for is on disk; what they have it asks anew.
void restartShard(Shard& shard, Outbox& out) {
    for (Follower& one : shard.followers)
        one = {one.server, 0, 0};
    if (shard.leads()) {
        if (shard.waits()) out.startTimer(shard.resend);
        if (!shard.followers.empty()) out.startBeat(shard.watch);
    } else if (!shard.gone) {
        out.startWatch(shard.watch);
    }
}

// [decide-view]
// The router accepts the first proposal for each epoch. A later proposer is
// told the result and may try again. So each epoch has one primary, which was a
// member in the previous epoch (PacificA, "the configuration manager").
void receive(Router& router, const Propose& propose, ServerId server,
             Outbox& out) {
    const View now = *router.directory.viewOf(propose.view.shard);
    if (propose.view.epoch != now.epoch + 1) {
        out.say(
            replicaEvents.viewKept,
            "{router} rejects an outdated proposal from {server}. Shard "
            "{shard} already has {primary} as its primary, in epoch {epoch}.",
            router.server, server, now.shard, now.members.front(), now.epoch);
        sendView<Lead>(server, now, out);
        return;
    }
    const View& then = propose.view;
    router.directory.learn(then);
    out.say(replicaEvents.viewDecided,
            then.members.size() == 2
                ? "{router} records that the primary of shard {shard} is "
                  "{primary} in epoch {epoch}, with {count} follower."
                : "{router} records that the primary of shard {shard} is "
                  "{primary} in epoch {epoch}, with {count} followers.",
            router.server, then.shard, then.members.front(), then.epoch,
            then.members.size() - 1);
    for (const ServerId member : then.members)
        sendView<Lead>(member, then, out);
    for (const ServerId member : now.members) {
        if (!then.has(member)) sendView<Lead>(member, then, out);
    }
}
// [decide-view]

}  // namespace lockstep::shard

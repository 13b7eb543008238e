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
// It sends an answer only when all its followers have what the answer is based
// on. So whichever of them leads next knows it too.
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
            "{primary} knows that every server that may lead after it has copy "
            "{number}. It sends the answers that waited for that.",
            primary.server, unsaid[free - 1].number);
    for (std::size_t i = 0; i < free; ++i)
        out.sendTo(out.primaryOf(unsaid[i].to), unsaid[i].message);
    unsaid.erase(unsaid.begin(),
                 unsaid.begin() + static_cast<std::ptrdiff_t>(free));
}
// [acknowledge]

// [change-view]
// A follower that does not keep up holds everybody up, and has to go. One that
// is not in the view yet comes in once it has everything. Only the router can
// decide that, because a follower that has to go might be about to lead
// (PacificA, "Reconfiguration").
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
                "{primary} asks the router to let in a follower that has "
                "caught up, in epoch {epoch}.",
                primary.server, then.epoch);
    } else {
        out.say(replicaEvents.viewProposed,
                "{primary} asks the router to continue without a follower that "
                "does not answer, in epoch {epoch}.",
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
// The answers that were waiting are never sent, because they may not be true
// any more.
void stepDown(Shard& shard, Outbox& out) {
    shard.followers.clear();
    shard.unsaid.clear();
    shard.resend.stop();
    out.startWatch(shard.watch);
}
// [step-down]

// [take-lead]
// It has everything that its old primary had acknowledged. What the primary had
// begun but not acknowledged may be here or not. What is here counts, and the
// followers of the new epoch get it before anything is answered.
void takeLead(Shard& shard, Outbox& out) {
    const View view = *shard.view();
    shard.followers.clear();
    for (const ServerId member : view.members) {
        if (member != shard.server) shard.followers.push_back({member, 0, 0});
    }
    out.notePromotion();
    out.say(replicaEvents.promoted,
            "{server} leads shard {shard} from now on, in epoch {epoch}. It "
            "continues from its copy {number}.",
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
            "{server} still leads shard {shard}, now in epoch {epoch}. "
            "Followers: {count}.",
            shard.server, shard.id, view.epoch, followers.size());
    if (followers.empty()) shard.watch.stop();
    release(shard, out);
    if (!shard.waits()) shard.resend.stop();
}

void askToFollow(const Shard& shard, Outbox& out) {
    const ServerId primary = shard.view()->members.front();
    out.say(replicaEvents.askedToJoin,
            "{server} is no longer one of the servers of shard {shard}. It "
            "asks the leader {primary} to let it follow.",
            shard.server, shard.id, primary);
    out.sendTo(primary, Join{});
}

// [adopt-view]
// False if that is not new.
bool adopt(Shard& shard, const View& view, Outbox& out) {
    const bool led = shard.leads();
    if (!shard.directory.learn(view)) return false;
    if (shard.leads()) {
        led ? changeFollowers(shard, out) : takeLead(shard, out);
        return true;
    }
    if (led) {
        out.say(replicaEvents.steppedDown,
                "{server} no longer leads shard {shard}: in epoch {epoch} the "
                "leader is {primary}.",
                shard.server, shard.id, view.epoch, view.members.front());
    }
    stepDown(shard, out);
    if (!shard.isMember()) askToFollow(shard, out);
    return true;
}
// [adopt-view]

}  // namespace

// [copy]
// Every change goes to the followers. Before it answers anything, even a read,
// it asks them whether it still leads.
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
                "{primary} sends its followers copy {number}. It answers "
                "nobody until all of them have stored it.",
                primary.server, primary.number);
    } else {
        out.say(
            replicaEvents.copySent,
            "{primary} asks its followers, with copy {number}, whether it "
            "still leads. It answers nobody until all of them have said yes.",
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
// A server that comes back has missed something. It is sent everything, and
// from here on the primary waits for it too. So it misses nothing more until
// the router has let it in.
void receive(Shard& primary, const Join&, ServerId newcomer, Outbox& out) {
    if (!primary.follower(newcomer)) {
        primary.followers.push_back({newcomer, 0, 0});
        out.say(replicaEvents.joining,
                "{primary} sends all that it has to its new follower {server}, "
                "and from now on waits for its answers too.",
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
                "{primary} has waited long enough for {follower}, and sends it "
                "copy {number} again.",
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
// A server takes a copy from the primary of its own epoch or a later one. It
// tells an older one who leads now. Without its yes the old primary cannot
// answer anybody.
void receive(Shard& shard, const Copy& copy, ServerId primary, Outbox& out) {
    const View theirs = *copy.state->directory.viewOf(shard.id);
    const bool old = theirs.epoch < shard.view()->epoch;
    if (old && !out.has(Flaw::oldPrimary)) {
        out.say(replicaEvents.copyRefused,
                "{server} refuses the copy from {primary}. Epoch {old} is "
                "over, and {leader} leads in epoch {epoch}.",
                shard.server, primary, theirs.epoch,
                shard.view()->members.front(), shard.view()->epoch);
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
        if (copy.news) {
            out.say(replicaEvents.copyStored,
                    "{server} stores copy {number} from {primary}.",
                    shard.server, copy.number, primary);
        } else {
            out.say(replicaEvents.copyStored,
                    "{server} knows of no other primary, and tells {primary} "
                    "so.",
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
// Silence may mean that the primary is down, slow or cut off. The follower
// cannot know, and need not know: if the router agrees, the old primary can no
// longer serve, whatever is wrong with it.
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
            "{server} has heard nothing from {primary} for too long. It asks "
            "the router to let it lead shard {shard} in epoch {epoch}.",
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
// If there are several proposals for one epoch, the first counts. A server that
// comes too late is told what was decided, and may propose again. So each epoch
// has one primary, and each primary was in the view before (PacificA, "the
// configuration manager").
void receive(Router& router, const Propose& propose, ServerId server,
             Outbox& out) {
    const View now = *router.directory.viewOf(propose.view.shard);
    if (propose.view.epoch != now.epoch + 1) {
        out.say(replicaEvents.viewKept,
                "{router} tells {server} that shard {shard} is led by "
                "{primary}, in epoch {epoch}.",
                router.server, server, now.shard, now.members.front(),
                now.epoch);
        sendView<Lead>(server, now, out);
        return;
    }
    const View& then = propose.view;
    router.directory.learn(then);
    out.say(replicaEvents.viewDecided,
            "{router} writes down that the leader of shard {shard} is "
            "{primary}, in epoch {epoch}. Followers: {count}.",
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

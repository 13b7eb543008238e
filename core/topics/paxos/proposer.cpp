// SPDX-License-Identifier: GPL-3.0-or-later
#include "paxos/proposer.h"

#include <algorithm>

#include "paxos/events.h"
#include "paxos/narration.h"
#include "paxos/outbox.h"

namespace lockstep::paxos {
namespace {

// [adopt-value]
// Phase 2a: adopt the value of the highest-numbered proposal in the promises,
// because it may already be chosen. If they report none, no lower ballot can
// choose a value, so the proposer may use its own (§2.2).
Symbol valueToPropose(const Proposer& proposer, Outbox& out) {
    const Vote& highest = proposer.reported[1];
    if (highest.none()) {
        if (proposer.wish == Symbol::none) return Symbol::none;
        out.say(events.valueFree,
                "{proposer} is free to propose its own value, {value}. None of "
                "the promises it received reports an accepted value [§2.2].",
                proposer, proposer.wish);
        return proposer.wish;
    }
    const Symbol wrong = out.has(Flaw::ignoresPromises)
                             ? proposer.wish
                             : proposer.counted.most();
    if (wrong != Symbol::none && wrong != highest.value) {
        sayWrongValue(proposer, wrong, highest.value, out);
        return wrong;
    }
    out.say(events.valueAdopted,
            "{proposer} adopts {value}. {value} was accepted in {ballot}, the "
            "highest ballot reported, so it may already be chosen [§2.2].",
            proposer, highest.value, highest.ballot,
            proposer.wish == highest.value ? Symbol::none : proposer.wish);
    return highest.value;
}
// [adopt-value]

// [issue]
// Phase 2a: send Accept to every acceptor. The quorum that accepts need not be
// the quorum that promised (§2.2).
void issue(Proposer& proposer, Slot slot, Symbol value, Outbox& out) {
    proposer.value = value;
    proposer.accepts.clear();
    if (out.dials.multi) {
        out.say(events.proposalIssued,
                "{proposer} asks the acceptors to accept {value} for slot "
                "{slot} in ballot {ballot} [§2.2].",
                proposer, value, slot, proposer.ballot);
    } else {
        sayIssued(proposer, out);
    }
    out.sendToAcceptors(Accept{{slot, proposer.ballot, value}});
}
// [issue]

// The end of an attempt that brought nothing through.
void abandon(Proposer& proposer) {
    proposer.phase = Phase::idle;
    proposer.promises.clear();
    proposer.reported.clear();
    proposer.counted.clear();
    proposer.accepts.clear();
    proposer.retry.stop();
    for (Wish& wish : proposer.wishes)
        wish.slot = 0;
}

void proposeOneValue(Proposer& proposer, Outbox& out) {
    const Symbol value = valueToPropose(proposer, out);
    if (value == Symbol::none) {
        out.say(events.nothingToPropose,
                "{proposer} has nothing to propose. No client has given it a "
                "value, and the promises do not report one.",
                proposer);
        abandon(proposer);
        return;
    }
    if (out.has(Flaw::promisesChoose)) {
        proposer.phase = Phase::done;
        proposer.value = value;
        proposer.retry.stop();
        out.say(events.attemptDone,
                {Flaw::promisesChoose,
                 "{proposer} wrongly concludes that {value} is chosen. It has "
                 "only promises, so a correct proposer would now send Accept "
                 "and wait for a quorum to accept [§2.2]."},
                proposer, value);
        return;
    }
    proposer.phase = Phase::accepting;
    issue(proposer, 1, value, out);
}

void noteReports(Proposer& proposer, const Promise& promise, Outbox& out) {
    for (const Proposal& report : promise.accepted) {
        if (out.has(Flaw::mostReportsWin)) proposer.counted.add(report.value);
        const Vote& highest = proposer.reported[report.slot];
        if (highest.none() || out.below(highest.ballot, report.ballot)) {
            proposer.reported.set(report.slot, {report.ballot, report.value});
        } else {
            sayIfReportIgnored(proposer, report, highest, out);
        }
    }
}

bool wantsMore(const Proposer& proposer, const Outbox& out) {
    return out.dials.multi ? !proposer.wishes.empty()
                           : proposer.wish != Symbol::none;
}

// What follows is about a log of slots (3).

// A command that was reported is proposed again anyway, so it needs no slot
// of its own.
void placeWish(Proposer& proposer, Slot slot, Symbol value) {
    for (Wish& wish : proposer.wishes) {
        if (wish.slot != 0 || wish.value != value) continue;
        wish.slot = slot;
        return;
    }
}

// A command that is chosen is wanted no longer; one whose slot went to
// another still needs one.
void settleWish(Proposer& proposer, Slot slot, Symbol value) {
    for (Wish& wish : proposer.wishes) {
        if (wish.slot == slot && wish.value != value) wish.slot = 0;
    }
    const auto granted =
        std::find_if(proposer.wishes.begin(), proposer.wishes.end(),
                     [&](const Wish& wish) { return wish.value == value; });
    if (granted != proposer.wishes.end()) proposer.wishes.erase(granted);
}

// [fix-slots]
// If a promise reported a value for a slot, that value may already be chosen,
// so the leader proposes it again (§3).
void fixReported(Proposer& proposer, Slot last, Outbox& out) {
    for (Slot slot = proposer.known.executed + 1; slot <= last; ++slot) {
        const Vote vote = proposer.reported[slot];
        const bool known = proposer.known.learned(slot) != Symbol::none;
        if (known || vote.none()) continue;
        out.say(
            events.slotFixed,
            "The new leader adopts {value} for slot {slot}. It was accepted "
            "there in ballot {ballot}, so it may already be chosen [§3].",
            vote.value, slot, vote.ballot);
        placeWish(proposer, slot, vote.value);
        issue(proposer, slot, vote.value, out);
    }
}
// [fix-slots]

// [fill-gaps]
// Nothing can have been chosen in a slot with no reported value. The leader
// fills it with a no-op so that later commands can be executed (§3).
void fillGaps(Proposer& proposer, Slot last, Outbox& out) {
    for (Slot slot = proposer.known.executed + 1; slot <= last; ++slot) {
        const bool known = proposer.known.learned(slot) != Symbol::none;
        if (known || !proposer.reported[slot].none()) continue;
        out.say(
            events.gapFilled,
            "Slot {slot} is a gap, so {proposer} proposes a no-op for it. "
            "Later commands cannot be executed until the gap is filled [§3].",
            slot, proposer);
        issue(proposer, slot, out.noop(), out);
    }
}
// [fill-gaps]

// [next-slot]
// The leader's promises cover every slot, so it skips phase 1 and proposes
// each new command for the next free slot (§3).
void proposeWishes(Proposer& proposer, Outbox& out) {
    for (std::size_t i = 0; i < proposer.wishes.size(); ++i) {
        if (proposer.wishes[i].slot != 0) continue;
        proposer.wishes[i].slot = proposer.next;
        issue(proposer, proposer.next++, proposer.wishes[i].value, out);
    }
}
// [next-slot]

// A leader is done while nothing that it proposed is open.
void updatePhase(Proposer& proposer) {
    const bool open = proposer.known.executed + 1 < proposer.next;
    proposer.phase = open ? Phase::accepting : Phase::done;
    if (open) return;
    proposer.attempts = 0;
    proposer.retry.stop();
}

// True if its phase 1 holds for all slots: it may propose at once.
bool leads(const Proposer& proposer) {
    return proposer.phase == Phase::accepting || proposer.phase == Phase::done;
}

void continueLeading(Proposer& proposer, Outbox& out) {
    if (out.dials.alpha != 0) return advanceWindow(proposer, out);
    proposeWishes(proposer, out);
    updatePhase(proposer);
}

// A client's command.
void proposeCommand(Proposer& proposer, Symbol value, Outbox& out) {
    proposer.wishes.push_back({value, 0});
    if (leads(proposer)) {
        out.say(events.valueProposed,
                "{proposer} receives the command {value}. It is already the "
                "leader with ballot {ballot}, so it skips phase 1 [§3].",
                proposer, value, proposer.ballot);
        continueLeading(proposer, out);
    } else {
        out.say(events.valueProposed,
                "{proposer} receives the command {value}. It is not the leader "
                "yet, so it must complete phase 1 first [§3].",
                proposer, value);
        if (proposer.phase != Phase::preparing) {
            prepare(proposer, out);
            return;
        }
        out.say(events.commandQueued,
                "The command {value} is queued until a quorum promises ballot "
                "{ballot}.",
                value, proposer.ballot);
    }
    if (!proposer.retry.running) out.startRetry(proposer, false);
}

// The slots that a new leader does phase 1 for: all that it does not know.
Instances unknownInstances(const Learner& known) {
    Instances instances{known.executed + 1, {}};
    for (Slot slot = instances.from; slot <= known.tallies.last(); ++slot) {
        if (known.learned(slot) != Symbol::none) {
            instances.known.push_back(slot);
        }
    }
    return instances;
}

// [lead]
// A proposer becomes the leader once a quorum has promised its ballot for all
// the slots it has not learned. It proposes the reported values again, fills
// the gaps, and then proposes new commands (§3).
void lead(Proposer& proposer, Outbox& out) {
    Slot last = proposer.reported.last();
    const Learner& known = proposer.known;
    for (Slot slot = known.tallies.last(); slot > last; --slot) {
        if (known.learned(slot) != Symbol::none) last = slot;
    }
    last = std::max(last, known.executed);
    sayLeading(proposer, out);
    proposer.next = last + 1;
    fixReported(proposer, last, out);
    fillGaps(proposer, last, out);
    proposeWishes(proposer, out);
    updatePhase(proposer);
}
// [lead]

}  // namespace

// [propose]
// When a client submits a value, the proposer starts phase 1 (§2.2).
void propose(Proposer& proposer, Symbol value, Outbox& out) {
    proposer.attempts = 0;
    if (out.dials.multi) {
        proposeCommand(proposer, value, out);
        return;
    }
    proposer.wish = value;
    out.say(events.valueProposed,
            "A client asks {proposer} to propose {value}.", proposer, value);
    prepare(proposer, out);
}
// [propose]

// [prepare]
// Phase 1a: the proposer picks a ballot higher than any it has used or seen,
// and sends it to the acceptors in a Prepare request (§2.2, §2.5).
void prepare(Proposer& proposer, Outbox& out) {
    abandon(proposer);
    proposer.tried = std::max(proposer.tried, proposer.seen) + 1;
    proposer.seen = proposer.tried;
    proposer.ballot = {proposer.tried, proposer.number};
    proposer.phase = Phase::preparing;
    if (!out.dials.multi) proposer.value = proposer.wish;
    const Prepare request{proposer.ballot, unknownInstances(proposer.known)};
    if (out.dials.multi) {
        out.say(
            events.ballotPrepared,
            "{proposer} starts ballot {ballot} for slots {instances}. One "
            "Prepare request covers every slot that it has not learned [§3].",
            proposer, proposer.ballot, request.instances);
    } else {
        out.say(
            events.ballotPrepared,
            "{proposer} starts ballot {ballot} and sends Prepare requests. It "
            "picks a round number higher than any it has used or seen [§2.5].",
            proposer, proposer.ballot);
    }
    sendPrepare(proposer, request, out);
    ++proposer.attempts;
    if (wantsMore(proposer, out)) out.startRetry(proposer, false);
}
// [prepare]

// [count-promises]
// Phase 2 begins once a quorum of acceptors has promised (§2.2).
void receive(Proposer& proposer, const Promise& promise, ServerId acceptor,
             Outbox& out) {
    if (!proposer.collectsPromises(promise.ballot, out.dials.alpha != 0)) {
        out.say(events.promiseIgnored,
                "{proposer} receives {acceptor}'s promise for ballot {ballot}. "
                "It no longer needs promises for that ballot.",
                proposer, acceptor, promise.ballot);
        return;
    }
    proposer.promises.insert(acceptor);
    noteReports(proposer, promise, out);
    if (out.dials.alpha != 0) return countMember(proposer, acceptor, out);
    sayPromiseCounted(proposer, acceptor, out);
    if (proposer.promises.size() < out.quorum1()) return;
    if (out.dials.multi) {
        lead(proposer, out);
    } else {
        proposeOneValue(proposer, out);
    }
}
// [count-promises]

// [count-accepts]
// The proposer counts Accepted replies. Once it has them from a quorum, it
// knows that its proposal is chosen.
void receive(Proposer& proposer, const Accepted& message, ServerId acceptor,
             Outbox& out) {
    if (out.dials.multi) {
        hear(proposer, message.proposal, acceptor, out);
        return;
    }
    const Ballot& ballot = message.proposal.ballot;
    if (!proposer.isIn(Phase::accepting, ballot)) {
        out.say(events.acceptIgnored,
                "{proposer} hears that {acceptor} accepted ballot {ballot}. "
                "It no longer needs replies to that ballot.",
                proposer, acceptor, ballot);
        return;
    }
    proposer.accepts.insert(acceptor);
    out.say(events.acceptCounted,
            "{proposer} hears that {acceptor} accepted ballot {ballot}. It now "
            "has {votes} of the {needed} it needs [§2.2].",
            proposer, acceptor, ballot, proposer.accepts.size(), out.quorum2());
    if (proposer.accepts.size() < out.quorum2()) return;
    proposer.phase = Phase::done;
    proposer.attempts = 0;
    proposer.retry.stop();
    sayDone(proposer, out);
}
// [count-accepts]

// [abandon]
// A rejection shows that a higher ballot has started, so the proposer abandons
// its own (§2.2). It retries only if backoff or immediate-retry is on.
void receive(Proposer& proposer, const Nack& nack, ServerId acceptor,
             Outbox& out) {
    proposer.seen = std::max(proposer.seen, nack.promised.round);
    const bool tries = proposer.isTrying(out.dials.multi);
    if (!tries || nack.ballot != proposer.ballot) {
        out.say(events.nackIgnored,
                "{proposer} ignores {acceptor}'s rejection of ballot {ballot}. "
                "It is no longer waiting for replies to that ballot.",
                proposer, acceptor, nack.ballot);
        return;
    }
    out.say(events.attemptAbandoned,
            "{proposer} abandons ballot {ballot}. {acceptor} rejected it, "
            "having promised the higher ballot {promised} [§2.2].",
            proposer, proposer.ballot, acceptor, nack.promised);
    abandon(proposer);
    if (wantsMore(proposer, out)) out.startRetry(proposer, true);
}
// [abandon]

// [stable-proposer]
// A proposer keeps only its highest round in stable storage (§2.5).
void crash(Proposer& proposer) {
    Proposer after;
    after.server = proposer.server;
    after.number = proposer.number;
    after.tried = proposer.tried;
    after.seen = proposer.tried;
    after.known.server = proposer.server;
    proposer = after;
}
// [stable-proposer]

// [leader-learns]
// The leader is also a learner for every slot. The acceptors notify it of each
// proposal they accept, whichever proposer sent it (§3).
void hear(Proposer& proposer, const Proposal& proposal, ServerId acceptor,
          Outbox& out) {
    Learner& known = proposer.known;
    const Slot executed = known.executed;
    const auto [news, chosen, voters] =
        hearVote(known, proposal, acceptor, out.quorum2());
    if (!news) {
        out.say(events.voteKnown,
                "{proposer} hears from {acceptor} about slot {slot}. It has "
                "already counted this acceptance or learned a value.",
                proposer, acceptor, proposal.slot);
        return;
    }
    if (proposal.ballot == proposer.ballot) proposer.accepts = voters;
    if (!chosen) {
        out.say(events.acceptCounted,
                "{proposer} hears that {acceptor} accepted the proposal for "
                "slot {slot} in ballot {ballot}. It now has {votes} of the "
                "{needed} it needs [§2.2].",
                proposer, acceptor, proposal.slot, proposal.ballot,
                voters.size(), out.quorum2());
        return;
    }
    saySlotDone(proposer, proposal, voters, out);
    settleWish(proposer, proposal.slot, proposal.value);
    if (out.dials.alpha != 0) return slideWindow(proposer, executed, out);
    if (!leads(proposer)) return;
    proposer.next =
        std::max(proposer.next, std::max(known.executed, proposal.slot) + 1);
    continueLeading(proposer, out);
}
// [leader-learns]

}  // namespace lockstep::paxos

// SPDX-License-Identifier: GPL-3.0-or-later
#include "paxos/proposer.h"

#include <algorithm>

#include "paxos/events.h"
#include "paxos/outbox.h"

namespace lockstep::paxos {
namespace {

// [adopt-value]
// Phase 2(a): the value is that of the highest-numbered proposal among the
// responses. It may be chosen already, and no other could be safe. If none
// was reported, nothing can have been chosen below this ballot, and the
// proposer is free to take its own (2.2).
Symbol valueToPropose(const Proposer& proposer, Outbox& out) {
    const Vote& highest = proposer.reported[1];
    if (highest.none()) {
        if (proposer.wish == Symbol::none) return Symbol::none;
        out.say(events.valueFree,
                "{proposer} is free to propose its own value {value}. None of "
                "the acceptors that promised has accepted anything (2.2).",
                proposer, proposer.wish);
        return proposer.wish;
    }
    const Symbol wrong = out.has(Flaw::ignoresPromises)
                             ? proposer.wish
                             : proposer.counted.most();
    if (wrong != Symbol::none && wrong != highest.value) {
        out.say(events.promisesIgnored,
                "{proposer} proposes {value}, although the highest ballot that "
                "was reported has {other}. That rule is broken on purpose.",
                proposer, wrong, highest.value);
        return wrong;
    }
    out.say(
        events.valueAdopted,
        "{proposer} adopts {value}. The promises report it in ballot {ballot}, "
        "the highest of all, so {value} may be chosen already (2.2).",
        proposer, highest.value, highest.ballot);
    return highest.value;
}
// [adopt-value]

// [issue]
// Phase 2(a): the accept request goes to all acceptors; they need not be
// those that promised (2.2).
void issue(Proposer& proposer, Slot slot, Symbol value, Outbox& out) {
    proposer.value = value;
    proposer.accepts.clear();
    if (out.dials.multi) {
        out.say(events.proposalIssued,
                "{proposer} asks the acceptors to accept {value} in slot "
                "{slot}, ballot {ballot} (2.2).",
                proposer, value, slot, proposer.ballot);
    } else {
        out.say(events.proposalIssued,
                "{proposer} asks all acceptors to accept {value} in ballot "
                "{ballot}. A quorum of {needed} has promised (2.2).",
                proposer, value, proposer.ballot, out.quorum1());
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
                "{proposer} has nothing to propose. It has no value of its "
                "own, and the promises report none.",
                proposer);
        abandon(proposer);
        return;
    }
    if (out.has(Flaw::promisesChoose)) {
        proposer.phase = Phase::done;
        proposer.value = value;
        proposer.retry.stop();
        out.say(events.attemptDone,
                "{proposer} believes that {value} is chosen. It has promises "
                "from a quorum, and takes them for acceptances. That rule is "
                "broken on purpose.",
                proposer, value);
        return;
    }
    proposer.phase = Phase::accepting;
    issue(proposer, 1, value, out);
}

void noteReports(Proposer& proposer, const Promise& promise,
                 const Outbox& out) {
    for (const Proposal& report : promise.accepted) {
        if (out.has(Flaw::mostReportsWin)) proposer.counted.add(report.value);
        const Vote& highest = proposer.reported[report.slot];
        if (highest.none() || out.below(highest.ballot, report.ballot)) {
            proposer.reported.set(report.slot, {report.ballot, report.value});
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
// In a slot where something was reported, the leader proposes that again: it
// may be chosen already (3).
void fixReported(Proposer& proposer, Slot last, Outbox& out) {
    for (Slot slot = proposer.known.executed + 1; slot <= last; ++slot) {
        const Vote vote = proposer.reported[slot];
        const bool known = proposer.known.learned(slot) != Symbol::none;
        if (known || vote.none()) continue;
        out.say(events.slotFixed,
                "{value} is fixed for slot {slot}. It was reported there in "
                "ballot {ballot}, so it may be chosen already (3).",
                vote.value, slot, vote.ballot);
        placeWish(proposer, slot, vote.value);
        issue(proposer, slot, vote.value, out);
    }
}
// [fix-slots]

// [fill-gaps]
// The slots in between are free. The leader fills them at once with no-ops, so
// that the commands after them can be executed (3).
void fillGaps(Proposer& proposer, Slot last, Outbox& out) {
    for (Slot slot = proposer.known.executed + 1; slot <= last; ++slot) {
        const bool known = proposer.known.learned(slot) != Symbol::none;
        if (known || !proposer.reported[slot].none()) continue;
        out.say(events.gapFilled,
                "Slot {slot} is a gap, and {proposer} fills it with a no-op. "
                "The commands after it are waiting to be executed (3).",
                slot, proposer);
        issue(proposer, slot, out.noop(), out);
    }
}
// [fill-gaps]

// [next-slot]
// A leader proposes a command for the next slot without phase 1: its promises
// hold for all slots (3).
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

// A client's command.
void proposeCommand(Proposer& proposer, Symbol value, Outbox& out) {
    proposer.wishes.push_back({value, 0});
    if (leads(proposer)) {
        out.say(events.valueProposed,
                "{proposer} is asked for {value}. It leads with ballot "
                "{ballot}, so it needs no phase 1 (3).",
                proposer, value, proposer.ballot);
        proposeWishes(proposer, out);
        updatePhase(proposer);
    } else {
        out.say(events.valueProposed,
                "{proposer} is asked for {value}. It does not lead yet, so it "
                "begins with phase 1 (3).",
                proposer, value);
        if (proposer.phase != Phase::preparing) {
            prepare(proposer, out);
            return;
        }
        out.say(events.commandQueued,
                "{value} waits until a quorum has promised ballot {ballot}.",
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
// With promises from a quorum for all slots that it does not know, the proposer
// leads: it proposes again what may be chosen already, fills the gaps, and
// continues after them (3).
void lead(Proposer& proposer, Outbox& out) {
    Slot last = proposer.reported.last();
    const Learner& known = proposer.known;
    for (Slot slot = known.tallies.last(); slot > last; --slot) {
        if (known.learned(slot) != Symbol::none) last = slot;
    }
    last = std::max(last, known.executed);
    out.say(events.leaderBegan,
            "{proposer} leads with ballot {ballot}. {promises} have promised "
            "it for all slots, and {needed} are enough (3).",
            proposer, proposer.ballot, proposer.promises, out.quorum1());
    proposer.next = last + 1;
    fixReported(proposer, last, out);
    fillGaps(proposer, last, out);
    proposeWishes(proposer, out);
    updatePhase(proposer);
}
// [lead]

}  // namespace

// [propose]
// A client asks for a value. The proposer begins with phase 1 (2.2).
void propose(Proposer& proposer, Symbol value, Outbox& out) {
    proposer.attempts = 0;
    if (out.dials.multi) {
        proposeCommand(proposer, value, out);
        return;
    }
    proposer.wish = value;
    out.say(events.valueProposed, "{proposer} is asked to propose {value}.",
            proposer, value);
    prepare(proposer, out);
}
// [propose]

// [prepare]
// Phase 1(a): the proposer selects a number higher than any it has used or
// seen, and sends a prepare with it to the acceptors (2.2, 2.5).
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
            "{proposer} prepares ballot {ballot} for the slots {instances}. A "
            "single phase 1 covers all slots that it does not know (3).",
            proposer, proposer.ballot, request.instances);
    } else {
        out.say(events.ballotPrepared,
                "{proposer} prepares ballot {ballot}. Its round is one higher "
                "than the highest it has seen (2.5).",
                proposer, proposer.ballot);
    }
    out.sendToAcceptors(request);
    ++proposer.attempts;
    if (wantsMore(proposer, out)) out.startRetry(proposer, false);
}
// [prepare]

// [count-promises]
// Once a quorum of acceptors has promised, phase 2 can begin (2.2).
void receive(Proposer& proposer, const Promise& promise, ServerId acceptor,
             Outbox& out) {
    if (!proposer.isIn(Phase::preparing, promise.ballot)) {
        out.say(events.promiseIgnored,
                "{proposer} ignores {acceptor}'s promise for ballot {ballot}. "
                "It has finished phase 1 of that ballot.",
                proposer, acceptor, promise.ballot);
        return;
    }
    proposer.promises.insert(acceptor);
    noteReports(proposer, promise, out);
    out.say(events.promiseCounted,
            "{proposer} counts {acceptor}'s promise for ballot {ballot}. It "
            "has {promises} of the {needed} it needs (2.2).",
            proposer, acceptor, proposer.ballot, proposer.promises.size(),
            out.quorum1());
    if (proposer.promises.size() < out.quorum1()) return;
    if (out.dials.multi) {
        lead(proposer, out);
    } else {
        proposeOneValue(proposer, out);
    }
}
// [count-promises]

// [count-accepts]
// A proposer counts for itself who accepted its proposal: with a quorum, the
// value is chosen.
void receive(Proposer& proposer, const Accepted& message, ServerId acceptor,
             Outbox& out) {
    if (out.dials.multi) {
        hear(proposer, message.proposal, acceptor, out);
        return;
    }
    const Ballot& ballot = message.proposal.ballot;
    if (!proposer.isIn(Phase::accepting, ballot)) {
        out.say(events.acceptIgnored,
                "{proposer} ignores that {acceptor} accepted ballot {ballot}. "
                "It has ended that attempt.",
                proposer, acceptor, ballot);
        return;
    }
    proposer.accepts.insert(acceptor);
    out.say(events.acceptCounted,
            "{proposer} counts that {acceptor} accepted ballot {ballot}. That "
            "makes {votes} of the {needed} it needs (2.2).",
            proposer, acceptor, ballot, proposer.accepts.size(), out.quorum2());
    if (proposer.accepts.size() < out.quorum2()) return;
    proposer.phase = Phase::done;
    proposer.attempts = 0;
    proposer.retry.stop();
    out.say(events.attemptDone,
            "{proposer} is done: {value} is chosen. {accepts} accepted ballot "
            "{ballot}, and {needed} are enough (2.2).",
            proposer, proposer.value, proposer.accepts, ballot, out.quorum2());
}
// [count-accepts]

// [abandon]
// A proposer that hears of a higher ballot abandons its own: it could not get
// it accepted any more (end of 2.2). It does not try again by itself, unless
// back-off is on.
void receive(Proposer& proposer, const Nack& nack, ServerId acceptor,
             Outbox& out) {
    proposer.seen = std::max(proposer.seen, nack.promised.round);
    const bool tries = proposer.isTrying(out.dials.multi);
    if (!tries || nack.ballot != proposer.ballot) {
        out.say(events.nackIgnored,
                "{proposer} ignores {acceptor}'s refusal of ballot {ballot}. "
                "It has ended that attempt.",
                proposer, acceptor, nack.ballot);
        return;
    }
    out.say(events.attemptAbandoned,
            "{proposer} abandons ballot {ballot}. {acceptor} has promised the "
            "higher ballot {promised}, so this one cannot succeed (2.2).",
            proposer, proposer.ballot, acceptor, nack.promised);
    abandon(proposer);
    if (wantsMore(proposer, out)) out.startRetry(proposer, true);
}
// [abandon]

// [stable-proposer]
// Only the highest number it has tried is on disk (2.5).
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
// The leader is a learner in all slots: it hears from the acceptors what they
// accept, its own proposals and others' (3).
void hear(Proposer& proposer, const Proposal& proposal, ServerId acceptor,
          Outbox& out) {
    Learner& known = proposer.known;
    const auto [news, chosen, voters] =
        hearVote(known, proposal, acceptor, out.quorum2());
    if (!news) {
        out.say(events.voteKnown,
                "{proposer} hears from {acceptor} about slot {slot}. It learns "
                "nothing new.",
                proposer, acceptor, proposal.slot);
        return;
    }
    if (proposal.ballot == proposer.ballot) proposer.accepts = voters;
    if (!chosen) {
        out.say(
            events.acceptCounted,
            "{proposer} counts that {acceptor} accepted slot {slot} in ballot "
            "{ballot}. That makes {votes} of the {needed} it needs (2.2).",
            proposer, acceptor, proposal.slot, proposal.ballot, voters.size(),
            out.quorum2());
        return;
    }
    out.say(events.attemptDone,
            "{proposer} knows that {value} is chosen in slot {slot}. A quorum "
            "of {needed} accepted ballot {ballot} (2.2).",
            proposer, proposal.value, proposal.slot, out.quorum2(),
            proposal.ballot);
    settleWish(proposer, proposal.slot, proposal.value);
    if (!leads(proposer)) return;
    proposer.next =
        std::max(proposer.next, std::max(known.executed, proposal.slot) + 1);
    proposeWishes(proposer, out);
    updatePhase(proposer);
}
// [leader-learns]

}  // namespace lockstep::paxos

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens in Paxos: the ids are a promise to scripts.
namespace lockstep::paxos {

struct EventKinds {
    EventKind valueProposed{"paxos.proposed",
                            {subject("proposer"), "value"},
                            Weight::milestone,
                            Glyph::pencil};
    EventKind commandQueued{"paxos.command_queued", {"value", "ballot"}};
    EventKind ballotPrepared{"paxos.prepared",
                             {subject("proposer"), "ballot"},
                             Weight::milestone,
                             Glyph::clock};
    EventKind promiseGiven{"paxos.promised", {subject("acceptor"), "ballot"}};
    EventKind requestRefused{
        "paxos.refused",
        {subject("acceptor"), "what", "ballot", "promised"},
        Weight::plain,
        Glyph::cross};
    EventKind promiseCounted{
        "paxos.promise_counted",
        {subject("proposer"), "acceptor", "ballot", "promises", "needed"}};
    EventKind promiseIgnored{"paxos.promise_ignored",
                             {subject("proposer"), "acceptor", "ballot"},
                             Weight::small};
    EventKind valueAdopted{
        "paxos.value_adopted",
        {subject("proposer"), "value", "ballot", internal("own")},
        Weight::milestone,
        Glyph::pencil};
    EventKind valueFree{"paxos.value_free", {subject("proposer"), "value"}};
    EventKind promisesIgnored{"paxos.promises_ignored",
                              {subject("proposer"), "value", "other"}};
    EventKind nothingToPropose{"paxos.nothing_to_propose",
                               {subject("proposer")}};
    EventKind proposalIssued{"paxos.issued", {subject("proposer")}};
    EventKind proposalAccepted{"paxos.accepted",
                               {subject("acceptor"), "value"}};
    EventKind acceptCounted{"paxos.accept_counted",
                            {subject("proposer"), "acceptor"}};
    EventKind acceptIgnored{"paxos.accept_ignored",
                            {subject("proposer"), "acceptor", "ballot"},
                            Weight::small};
    EventKind attemptDone{"paxos.done", {subject("proposer"), "value"}};
    EventKind attemptAbandoned{
        "paxos.abandoned",
        {subject("proposer"), "ballot", "acceptor", "promised"},
        Weight::milestone,
        Glyph::cross};
    EventKind nackIgnored{"paxos.nack_ignored",
                          {subject("proposer"), "acceptor", "ballot"},
                          Weight::small};
    EventKind retryScheduled{"paxos.retry_scheduled", {subject("proposer")}};
    EventKind valueChosen{
        "paxos.chosen", {subject("value")}, Weight::milestone, Glyph::check};
    EventKind voteCounted{
        "paxos.vote_counted",
        {subject("learner"), "acceptor", "value", "ballot", "votes", "needed"}};
    EventKind voteKnown{"paxos.vote_known", Weight::small};
    EventKind valueLearned{"paxos.learned",
                           {subject("learner"), "value"},
                           Weight::milestone,
                           Glyph::up};
    EventKind leaderBegan{"paxos.leading",
                          {subject("proposer"), "ballot", "promises", "needed"},
                          Weight::milestone,
                          Glyph::star};
    EventKind slotFixed{"paxos.slot_fixed", {"value", "slot", "ballot"}};
    EventKind gapFilled{"paxos.gap_filled", {"slot", "proposer"}};
    EventKind slotsExecuted{"paxos.executed", {subject("learner"), "slot"}};
    EventKind executionHeld{"paxos.execution_held",
                            {subject("learner"), "slot", "gap"}};
    EventKind promiseForgotten{"paxos.promise_forgotten",
                               {subject("acceptor"), "ballot"}};
    EventKind sentByHand{"paxos.sent_by_hand",
                         {subject("proposer"), "acceptor", "kind"}};

    // Only with a flaw.
    EventKind reportIgnored{"paxos.report_ignored",
                            {subject("proposer"), "value", "ballot", "other"}};
    EventKind ballotForgotten{"paxos.ballot_forgotten",
                              {subject("acceptor"), "value", "ballot"}};

    EventKind reconfigured{"paxos.reconfigured",
                           {"members", "first", "slot", "alpha"},
                           Weight::milestone,
                           Glyph::star};
    EventKind slotHeld{"paxos.slot_held", {subject("proposer"), "slot"}};
    EventKind membersPrepared{"paxos.members_prepared",
                              {subject("proposer"), "ballot", "members"}};
    EventKind decidedByHand{"paxos.decided_by_hand",
                            {subject("node"), "decision"},
                            Weight::milestone,
                            Glyph::pencil};
    EventKind acceptanceForgotten{"paxos.acceptance_forgotten",
                                  {subject("acceptor"), "value"}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::paxos

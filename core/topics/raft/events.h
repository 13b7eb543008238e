// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens in Raft: the ids are a promise to scripts.
namespace lockstep::raft {

struct EventKinds {
    EventKind electionStarted{"raft.election_started", Weight::milestone,
                              Glyph::clock};
    EventKind timeoutIgnored{"raft.timeout_ignored"};
    EventKind termAdopted{"raft.term_adopted"};
    EventKind steppedDown{"raft.stepped_down", Weight::plain, Glyph::warning};
    EventKind voteGranted{"raft.vote_granted"};
    EventKind voteDenied{"raft.vote_denied", Weight::plain, Glyph::cross};
    EventKind voteCounted{"raft.vote_counted"};
    EventKind voteIgnored{"raft.vote_ignored", Weight::small};
    EventKind leaderElected{"raft.leader_elected", Weight::milestone,
                            Glyph::star};
    EventKind heartbeatSent{"raft.heartbeat_sent", Weight::small};
    EventKind requestAccepted{"raft.request_accepted", Weight::milestone,
                              Glyph::pencil};
    EventKind requestRefused{"raft.request_refused"};
    EventKind entriesAppended{"raft.entries_appended"};
    EventKind entriesDeleted{"raft.entries_deleted", Weight::milestone,
                             Glyph::cross};
    EventKind heartbeatHeard{"raft.heartbeat_heard", Weight::small};
    EventKind appendRefused{"raft.append_refused", Weight::plain, Glyph::cross};
    EventKind replyIgnored{"raft.reply_ignored", Weight::small};
    EventKind replicated{"raft.replicated"};
    EventKind replyHeard{"raft.reply_heard", Weight::small};
    EventKind backedUp{"raft.backed_up"};
    EventKind committed{"raft.committed", Weight::milestone, Glyph::check};
    EventKind commitLearned{"raft.commit_learned"};
    EventKind commitWithheld{"raft.commit_withheld"};

    // Pre-vote, and leadership transfer.
    EventKind preVoteStarted{"raft.pre_vote_started", Weight::milestone,
                             Glyph::clock};
    EventKind preVoteGranted{"raft.pre_vote_granted"};
    EventKind preVoteDenied{"raft.pre_vote_denied", Weight::plain,
                            Glyph::cross};
    EventKind preVoteCounted{"raft.pre_vote_counted"};
    EventKind transferStarted{"raft.transfer_started", Weight::milestone,
                              Glyph::up};
    EventKind transferRefused{"raft.transfer_refused"};
    EventKind transferAbandoned{"raft.transfer_abandoned"};

    // Sessions and reads.
    EventKind requestAnswered{"raft.request_answered"};
    EventKind duplicateSkipped{"raft.duplicate_skipped"};
    EventKind readAsked{"raft.read_asked"};
    EventKind readRefused{"raft.read_refused"};
    EventKind readAnswered{"raft.read_answered", Weight::milestone,
                           Glyph::check};
    EventKind readAbandoned{"raft.read_abandoned"};
    EventKind termOpened{"raft.term_opened"};

    // Snapshots.
    EventKind snapshotTaken{"raft.snapshot_taken", Weight::milestone,
                            Glyph::pencil};
    EventKind snapshotRefused{"raft.snapshot_refused"};
    EventKind snapshotSent{"raft.snapshot_sent"};
    EventKind snapshotInstalled{"raft.snapshot_installed"};
    EventKind snapshotOld{"raft.snapshot_old", Weight::small};

    // Membership.
    EventKind changeAsked{"raft.change_asked"};
    EventKind changeRefused{"raft.change_refused"};
    EventKind catchUpRound{"raft.catch_up_round"};
    EventKind configurationAppended{"raft.configuration_appended",
                                    Weight::milestone, Glyph::pencil};
    EventKind configurationTaken{"raft.configuration_taken"};
    EventKind voteForgotten{"raft.vote_forgotten"};
    EventKind answerForgotten{"raft.answer_forgotten"};
    EventKind diskReplaced{"raft.disk_replaced"};

    // Only with a flaw.
    EventKind wrongQuorum{"raft.wrong_quorum"};
    EventKind stepDownSkipped{"raft.step_down_skipped"};
    EventKind consistencyCheckSkipped{"raft.consistency_check_skipped"};
    EventKind changedTooEarly{"raft.changed_too_early"};
    EventKind duplicateExecuted{"raft.duplicate_executed"};

    // Only with the `decide` action.
    EventKind decided{"raft.decided"};
};
inline constexpr EventKinds events;

}  // namespace lockstep::raft

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens in a sharded database: the ids are a promise to scripts.
namespace lockstep::shard {

struct EventKinds {
    EventKind requestSent{"shard.requested"};
    EventKind requestServed{"shard.served"};
    EventKind repeatSeen{"shard.repeat_seen"};
    EventKind movedSent{"shard.moved"};
    EventKind askSent{"shard.ask"};
    EventKind rowBusy{"shard.busy"};
    EventKind cacheHealed{"shard.cache_healed", Weight::milestone, Glyph::heal};
    EventKind askFollowed{"shard.ask_followed"};
    EventKind waitsToRetry{"shard.waits"};
    EventKind answered{"shard.answered", Weight::milestone, Glyph::check};
    EventKind lateAnswer{"shard.late_answer", Weight::small};
    EventKind timedOut{"shard.timed_out"};
    EventKind gaveUp{"shard.gave_up", Weight::milestone, Glyph::cross};
    EventKind shardUnknown{"shard.unknown_shard", Weight::milestone,
                           Glyph::cross};
    EventKind directorySent{"shard.directory_sent"};
    EventKind directoryRead{"shard.directory_read"};
    EventKind moveBegan{"shard.move_began", Weight::milestone, Glyph::clock};
    EventKind importing{"shard.importing"};
    EventKind rowSent{"shard.row_sent"};
    EventKind rowStored{"shard.row_stored"};
    EventKind rowGone{"shard.row_gone"};
    EventKind moveWaits{"shard.move_waits"};
    EventKind handedOver{"shard.handed_over"};
    EventKind ownerChanged{"shard.owner_changed", Weight::milestone,
                           Glyph::star};
    EventKind moveEnded{"shard.move_ended"};
    EventKind oldMove{"shard.old_move", Weight::small};
    EventKind newsHeard{"shard.news"};
    EventKind resent{"shard.resent"};
    EventKind shardAdded{"shard.added", Weight::milestone, Glyph::up};
    EventKind shardLeaving{"shard.leaving", Weight::milestone, Glyph::clock};
    EventKind shardGone{"shard.gone", Weight::milestone, Glyph::cross};
    EventKind rangeSplit{"shard.split", Weight::milestone, Glyph::cut};
    EventKind rangeMerged{"shard.merged", Weight::milestone, Glyph::heal};
    EventKind scanBegan{"shard.scan_began", Weight::milestone, Glyph::pencil};
    EventKind scanAnswered{"shard.scan_answered"};
    EventKind scanCounted{"shard.scan_counted"};
    EventKind scanRepeated{"shard.scan_repeated"};
    EventKind scanEnded{"shard.scan_ended", Weight::milestone, Glyph::check};
    EventKind pairBegan{"shard.pair_began", Weight::milestone, Glyph::pencil};
    EventKind pairPrepared{"shard.prepared"};
    EventKind pairRefused{"shard.vote_no"};
    EventKind voteCounted{"shard.vote_counted"};
    EventKind pairDecided{"shard.commit_decided", Weight::milestone,
                          Glyph::star};
    EventKind pairAborted{"shard.abort_decided", Weight::milestone,
                          Glyph::cross};
    EventKind halfWritten{"shard.half_written"};
    EventKind halfForgotten{"shard.half_forgotten"};
    EventKind pairDone{"shard.pair_done", Weight::milestone, Glyph::check};
    EventKind blocked{"shard.blocked", Weight::milestone, Glyph::warning};
    EventKind inquiryAnswered{"shard.inquiry_answered"};
    EventKind salted{"shard.salted", Weight::milestone, Glyph::pencil};

    // Only with a flaw.
    EventKind redirectSkipped{"shard.redirect_skipped"};
    EventKind lockSkipped{"shard.lock_skipped"};
    EventKind sentEarly{"shard.sent_early"};
};
inline constexpr EventKinds events;

// Among the servers of one shard.
struct ReplicaEventKinds {
    EventKind copySent{"shard.copy"};
    EventKind copyStored{"shard.copy_stored"};
    EventKind copyRefused{"shard.copy_refused", Weight::milestone,
                          Glyph::cross};
    EventKind copyRepeated{"shard.copy_repeated"};
    EventKind released{"shard.released"};
    EventKind suspected{"shard.suspected", Weight::milestone, Glyph::warning};
    EventKind viewProposed{"shard.view_proposed"};
    EventKind viewDecided{"shard.view_decided", Weight::milestone,
                          Glyph::pencil};
    EventKind viewKept{"shard.view_kept"};
    EventKind viewTaken{"shard.view_taken"};
    EventKind viewLearned{"shard.view_learned"};
    EventKind promoted{"shard.promoted", Weight::milestone, Glyph::star};
    EventKind steppedDown{"shard.stepped_down", Weight::milestone,
                          Glyph::cross};
    EventKind askedToJoin{"shard.asked_to_join"};
    EventKind joining{"shard.joining"};
    EventKind notPrimary{"shard.not_primary"};
    EventKind viewCorrected{"shard.view_corrected"};
};
inline constexpr ReplicaEventKinds replicaEvents;

}  // namespace lockstep::shard

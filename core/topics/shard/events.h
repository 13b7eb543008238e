// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens in a sharded database: the ids are a promise to scripts.
namespace lockstep::shard {

struct EventKinds {
    EventKind requestSent{"shard.requested",
                          {subject("client"), "kind", "key", "shard"}};
    EventKind requestServed{"shard.served", {subject("shard"), "key"}};
    EventKind repeatSeen{"shard.repeat_seen", {subject("shard"), "client"}};
    EventKind movedSent{"shard.moved", {subject("shard"), "place", "owner"}};
    EventKind askSent{"shard.ask",
                      {subject("shard"), "place", "target", "key"}};
    EventKind rowBusy{"shard.busy", {subject("shard"), "key"}};
    EventKind cacheHealed{"shard.cache_healed",
                          {subject("client"), "owner", "area"},
                          Weight::milestone,
                          Glyph::heal};
    EventKind askFollowed{"shard.ask_followed", {subject("client"), "shard"}};
    EventKind waitsToRetry{"shard.waits", {subject("client"), "key"}};
    EventKind answered{
        "shard.answered", {subject("client")}, Weight::milestone, Glyph::check};
    EventKind lateAnswer{
        "shard.late_answer", {subject("client")}, Weight::small};
    EventKind timedOut{"shard.timed_out", {subject("client"), "shard", "key"}};
    EventKind gaveUp{"shard.gave_up",
                     {subject("client"), "kind", "key", "tries"},
                     Weight::milestone,
                     Glyph::cross};
    EventKind shardUnknown{"shard.unknown_shard",
                           {subject("client"), "shard", "key"},
                           Weight::milestone,
                           Glyph::cross};
    EventKind directorySent{"shard.directory_sent",
                            {subject("router"), "client"}};
    EventKind directoryRead{"shard.directory_read", {subject("client")}};
    EventKind moveBegan{"shard.move_began",
                        {subject("source"), "area", "target"},
                        Weight::milestone,
                        Glyph::clock};
    EventKind importing{"shard.importing",
                        {subject("target"), "area", "source"}};
    EventKind rowSent{"shard.row_sent", {subject("source"), "key", "target"}};
    EventKind rowStored{"shard.row_stored",
                        {subject("target"), "key", "source"}};
    EventKind rowGone{"shard.row_gone", {subject("source"), "key", "target"}};
    EventKind moveWaits{"shard.move_waits"};
    EventKind handedOver{"shard.handed_over",
                         {subject("source"), "area", "target"}};
    EventKind ownerChanged{"shard.owner_changed",
                           {subject("target"), "area", "epoch", "source"},
                           Weight::milestone,
                           Glyph::star};
    EventKind moveEnded{"shard.move_ended",
                        {subject("source"), "area", "target"}};
    EventKind oldMove{"shard.old_move", {subject("target")}, Weight::small};
    EventKind newsHeard{"shard.news", {subject("router"), "owner", "area"}};
    EventKind resent{"shard.resent", {subject("shard")}};
    EventKind shardAdded{
        "shard.added", {subject("shard")}, Weight::milestone, Glyph::up};
    EventKind shardLeaving{"shard.leaving",
                           {subject("shard"), "count"},
                           Weight::milestone,
                           Glyph::clock};
    EventKind shardGone{
        "shard.gone", {subject("shard")}, Weight::milestone, Glyph::cross};
    EventKind rangeSplit{"shard.split",
                         {subject("shard"), "key"},
                         Weight::milestone,
                         Glyph::cut};
    EventKind rangeMerged{"shard.merged",
                          {subject("shard"), "key"},
                          Weight::milestone,
                          Glyph::heal};
    EventKind scanBegan{"shard.scan_began",
                        {subject("router"), "from", "to", "count"},
                        Weight::milestone,
                        Glyph::pencil};
    EventKind scanAnswered{"shard.scan_answered", {subject("shard"), "count"}};
    EventKind scanCounted{"shard.scan_counted",
                          {subject("router"), "shard", "left"}};
    EventKind scanRepeated{"shard.scan_repeated", {subject("router")}};
    EventKind scanEnded{"shard.scan_ended",
                        {subject("router")},
                        Weight::milestone,
                        Glyph::check};
    EventKind pairBegan{"shard.pair_began",
                        {subject("router")},
                        Weight::milestone,
                        Glyph::pencil};
    EventKind pairPrepared{"shard.prepared",
                           {subject("shard"), "transaction", "key"}};
    EventKind pairRefused{"shard.vote_no",
                          {subject("shard"), "transaction", "why"}};
    EventKind voteCounted{"shard.vote_counted", {subject("router"), "shard"}};
    EventKind pairDecided{"shard.commit_decided",
                          {subject("router"), "transaction"},
                          Weight::milestone,
                          Glyph::star};
    EventKind pairAborted{"shard.abort_decided", Weight::milestone,
                          Glyph::cross};
    EventKind halfWritten{"shard.half_written",
                          {subject("shard"), "key", "value", "transaction"}};
    EventKind halfForgotten{"shard.half_forgotten",
                            {subject("shard"), "transaction"}};
    EventKind pairDone{"shard.pair_done",
                       {subject("router"), "transaction"},
                       Weight::milestone,
                       Glyph::check};
    EventKind blocked{"shard.blocked",
                      {subject("shard"), "transaction", "router"},
                      Weight::milestone,
                      Glyph::warning};
    EventKind inquiryAnswered{"shard.inquiry_answered",
                              {subject("router"), "transaction", "shard"}};
    EventKind salted{"shard.salted", {"key"}, Weight::milestone, Glyph::pencil};

    // Only with a flaw.
    EventKind redirectSkipped{"shard.redirect_skipped",
                              {subject("shard"), "key"}};
    EventKind lockSkipped{"shard.lock_skipped", {subject("shard"), "key"}};
    EventKind sentEarly{"shard.sent_early",
                        {subject("primary"), "sends", "receiver"}};
};
inline constexpr EventKinds events;

// Among the servers of one shard.
struct ReplicaEventKinds {
    EventKind copySent{"shard.copy", {subject("primary"), "number"}};
    EventKind copyStored{"shard.copy_stored", {subject("server")}};
    EventKind copyRefused{
        "shard.copy_refused",
        {subject("server"), "primary", "old", "leader", "epoch"},
        Weight::milestone,
        Glyph::cross};
    EventKind copyRepeated{"shard.copy_repeated",
                           {subject("primary"), "follower", "number"}};
    EventKind released{"shard.released", {subject("primary"), "number"}};
    EventKind suspected{"shard.suspected",
                        {subject("server"), "primary", "shard", "epoch"},
                        Weight::milestone,
                        Glyph::warning};
    EventKind viewProposed{"shard.view_proposed",
                           {subject("primary"), "epoch"}};
    EventKind viewDecided{
        "shard.view_decided",
        {subject("router"), "shard", "primary", "epoch", "count"},
        Weight::milestone,
        Glyph::pencil};
    EventKind viewKept{
        "shard.view_kept",
        {subject("router"), "server", "shard", "primary", "epoch"}};
    EventKind viewTaken{"shard.view_taken",
                        {subject("server"), "shard", "epoch", "count"}};
    EventKind viewLearned{"shard.view_learned",
                          {subject("client"), "primary", "shard"}};
    EventKind promoted{"shard.promoted",
                       {subject("server"), "shard", "epoch", "number"},
                       Weight::milestone,
                       Glyph::star};
    EventKind steppedDown{"shard.stepped_down",
                          {subject("server"), "shard", "epoch", "primary"},
                          Weight::milestone,
                          Glyph::cross};
    EventKind askedToJoin{"shard.asked_to_join",
                          {subject("server"), "shard", "primary"}};
    EventKind joining{"shard.joining", {subject("primary"), "server"}};
    EventKind notPrimary{"shard.not_primary",
                         {subject("server"), "shard", "primary"}};
    EventKind viewCorrected{
        "shard.view_corrected",
        {subject("server"), "other", "primary", "shard", "epoch"}};
};
inline constexpr ReplicaEventKinds replicaEvents;

}  // namespace lockstep::shard

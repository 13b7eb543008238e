// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/event.h"

// What happens in Raft: the ids are a promise to scripts.
namespace lockstep::raft {

struct EventKinds {
    EventKind electionStarted{"raft.election_started",
                              {subject("server"), "term"},
                              Weight::milestone,
                              Glyph::clock};
    EventKind timeoutIgnored{"raft.timeout_ignored", {subject("server")}};
    EventKind termAdopted{"raft.term_adopted", {subject("server"), "term"}};
    EventKind steppedDown{"raft.stepped_down",
                          {subject("server")},
                          Weight::plain,
                          Glyph::warning};
    EventKind voteGranted{"raft.vote_granted",
                          {subject("voter"), "candidate", "term"}};
    EventKind voteDenied{"raft.vote_denied",
                         {subject("voter"), "candidate"},
                         Weight::plain,
                         Glyph::cross};
    EventKind voteCounted{"raft.vote_counted",
                          {subject("server"), "voter", "votes"}};
    EventKind voteIgnored{
        "raft.vote_ignored", {subject("server"), "voter"}, Weight::small};
    EventKind leaderElected{"raft.leader_elected",
                            {subject("server"), "term", "votes", "servers"},
                            Weight::milestone,
                            Glyph::star};
    EventKind heartbeatSent{
        "raft.heartbeat_sent", {subject("server")}, Weight::small};
    EventKind requestAccepted{"raft.request_accepted",
                              {subject("server"), "command", "index", "term"},
                              Weight::milestone,
                              Glyph::pencil};
    EventKind requestRefused{"raft.request_refused",
                             {subject("server"), "command"}};
    EventKind entriesAppended{"raft.entries_appended",
                              {subject("server"), "index", "leader"}};
    EventKind entriesDeleted{"raft.entries_deleted",
                             {subject("server"), "index"},
                             Weight::milestone,
                             Glyph::cross};
    EventKind heartbeatHeard{
        "raft.heartbeat_heard", {subject("server"), "leader"}, Weight::small};
    EventKind appendRefused{"raft.append_refused",
                            {subject("server"), "leader"},
                            Weight::plain,
                            Glyph::cross};
    EventKind replyIgnored{
        "raft.reply_ignored", {subject("server"), "follower"}, Weight::small};
    EventKind replicated{"raft.replicated", {"follower", "server", "index"}};
    EventKind replyHeard{
        "raft.reply_heard", {"follower", "server"}, Weight::small};
    EventKind backedUp{"raft.backed_up",
                       {subject("server"), "index", "follower"}};
    EventKind committed{"raft.committed",
                        {subject("index"), "server"},
                        Weight::milestone,
                        Glyph::check};
    EventKind commitLearned{"raft.commit_learned",
                            {subject("server"), "index"}};
    EventKind commitWithheld{"raft.commit_withheld",
                             {"index", "server", "old", "term"}};

    // Pre-vote, and leadership transfer.
    EventKind preVoteStarted{"raft.pre_vote_started",
                             {subject("server"), "term"},
                             Weight::milestone,
                             Glyph::clock};
    EventKind preVoteGranted{"raft.pre_vote_granted",
                             {subject("voter"), "candidate", "term"}};
    EventKind preVoteDenied{"raft.pre_vote_denied",
                            {subject("voter"), "candidate"},
                            Weight::plain,
                            Glyph::cross};
    EventKind preVoteCounted{"raft.pre_vote_counted",
                             {subject("server"), "voter"}};
    EventKind transferStarted{"raft.transfer_started",
                              {subject("server"), "target"},
                              Weight::milestone,
                              Glyph::up};
    EventKind transferRefused{"raft.transfer_refused", {subject("server")}};
    EventKind transferAbandoned{"raft.transfer_abandoned",
                                {subject("server"), "target"}};

    // Sessions and reads.
    EventKind requestAnswered{"raft.request_answered",
                              {subject("server"), "client", "serial"}};
    EventKind duplicateSkipped{
        "raft.duplicate_skipped",
        {subject("server"), "index", "client", "serial"}};
    EventKind readAsked{"raft.read_asked", {subject("server"), "key"}};
    EventKind readRefused{"raft.read_refused", {subject("server"), "key"}};
    EventKind readAnswered{"raft.read_answered",
                           {subject("server"), "key"},
                           Weight::milestone,
                           Glyph::check};
    EventKind readAbandoned{"raft.read_abandoned", {subject("server")}};
    EventKind termOpened{"raft.term_opened", {subject("server"), "index"}};

    // Snapshots.
    EventKind snapshotTaken{"raft.snapshot_taken",
                            {subject("server"), "index"},
                            Weight::milestone,
                            Glyph::pencil};
    EventKind snapshotRefused{"raft.snapshot_refused",
                              {subject("server"), "index"}};
    EventKind snapshotSent{"raft.snapshot_sent",
                           {subject("server"), "follower", "index"}};
    EventKind snapshotInstalled{"raft.snapshot_installed",
                                {subject("server"), "leader", "index"}};
    EventKind snapshotOld{"raft.snapshot_old",
                          {subject("server"), "leader", "index"},
                          Weight::small};

    // Membership.
    EventKind changeAsked{"raft.change_asked", {subject("server")}};
    EventKind changeRefused{"raft.change_refused", {subject("server")}};
    EventKind catchUpRound{"raft.catch_up_round",
                           {subject("server"), "newcomers", "index", "round"}};
    EventKind configurationAppended{"raft.configuration_appended",
                                    {subject("server")},
                                    Weight::milestone,
                                    Glyph::pencil};
    EventKind configurationTaken{"raft.configuration_taken",
                                 {subject("server")}};
    EventKind voteForgotten{"raft.vote_forgotten",
                            {subject("server"), "voted", "term"}};
    EventKind answerForgotten{"raft.answer_forgotten", {subject("server")}};
    EventKind diskReplaced{"raft.disk_replaced",
                           {subject("server"), "follower"}};

    // Only with a flaw.
    EventKind wrongQuorum{"raft.wrong_quorum", {subject("server"), "action"}};
    EventKind stepDownSkipped{"raft.step_down_skipped",
                              {subject("server"), "term"}};
    EventKind consistencyCheckSkipped{"raft.consistency_check_skipped",
                                      {subject("server"), "leader", "index"}};
    EventKind changedTooEarly{"raft.changed_too_early",
                              {subject("server"), "term"}};
    EventKind duplicateExecuted{
        "raft.duplicate_executed",
        {subject("server"), "client", "serial", "index"}};

    // Only with the `decide` action.
    EventKind decided{"raft.decided", {subject("server")}};
};
inline constexpr EventKinds events;

}  // namespace lockstep::raft

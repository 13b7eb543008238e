// SPDX-License-Identifier: GPL-3.0-or-later
#include "exercises/raft/rules.h"

#include "exercises/raft/node.h"

namespace lockstep::exercises::raft {
namespace {

// From easy to hard, with the kinds of input mixed.
constexpr RuleStories allRules[] = {
    {{"grant-vote", "Grant a vote",
      "Grant your vote if you have not voted in the candidate's term and its "
      "log is at least as up to date as yours.",
      "raft/election", "raft/grant-vote"},
     "timeout B, ask BA|"
     "elect AC, write A, write A, reboot A, elect BC, write B, timeout B, ask "
     "BA|"
     "elect BAC, write+ B, sync BAC, write? B, timeout B, ask BA|"
     "elect BAC, write B, sync BA, timeout C, pass CA, timeout B, ask BA"},
    {{"start-election", "Start an election",
      "When your election timer expires, increment your term, vote for "
      "yourself, restart the timer and request votes.",
      "raft/election", "raft/timeouts"},
     "elect BA, write? B, sync BA, on-timeout A"},
    {{"one-vote", "Vote only once per term",
      "Deny your vote if you have already voted for another server in this "
      "term, including yourself.",
      "raft/split-vote", "raft/grant-vote"},
     "timeout B, elect CA, ask BA|"
     "elect BAC, write+ B, timeout B, elect CA, ask BA|"
     "timeout B, elect AC, ask BA|"
     "timeout B, timeout A, pass AC, keep CA, ask BA"},
    {{"win-election", "Win an election",
      "A candidate with votes from a majority becomes the leader and sends "
      "heartbeats.",
      "raft/election", "raft/count-votes"},
     "timeout A, pass AB, ask BA|"
     "five, timeout A, pass AC, pass CA, pass AB, ask BA"},
    {{"append", "Append new entries",
      "If your log matches at prevLogIndex, append the entries that you do not "
      "have yet.",
      "raft/replication", "raft/append-entries"},
     "five, elect BAC, write+ B, heartbeat B, ask BA|"
     "elect BC, write B, sync BC, write? B, heartbeat B, ask BA|"
     "elect BA, write B, heartbeat B, pass BA, write B, heartbeat B, ask BA"},
    {{"await-votes", "Wait for a majority",
      "A candidate without a majority keeps waiting, even if a server denies "
      "its vote.",
      "raft/split-vote", "raft/count-votes"},
     "five, timeout A, pass AB, ask BA|"
     "timeout A, elect CB, pass AB, ask BA"},
    {{"commit", "Commit an entry",
      "Commit an entry from your own term once a majority stores it. This "
      "commits all earlier entries too.",
      "raft/replication", "raft/commit"},
     "elect AB, write+ A, heartbeat A, pass AB, ask BA, write? A|"
     "five, elect ABC, write+ A, sync AC, heartbeat A, pass AB, ask BA, write? "
     "A|"
     "elect CA, write C, sync CA, elect AB, sync AB, write A, pass AB, ask BA, "
     "write? A"},
    {{"missing-entry", "Reject entries after a gap",
      "Reject an AppendEntries if your log has no entry at prevLogIndex.",
      "raft/figure-7", "raft/append-entries"},
     "elect CB, write+ C, sync CB, elect BA, write B, heartbeat B, ask BA|"
     "elect CB, write C, sync CB, elect BC, write+ B, heartbeat B, ask BA"},
    {{"shorter-log", "Deny a vote to a shorter log",
      "If both logs end in the same term, deny your vote to a candidate whose "
      "log is shorter.",
      "raft/leader-crash", "raft/compare-logs"},
     "elect CAB, write C, sync CAB, write+ C, sync CA, timeout B, ask BA"},
    {{"await-replicas", "Wait for more replicas",
      "After a success, update matchIndex and nextIndex, but do not commit an "
      "entry that only a minority is known to store.",
      "raft/replication", "raft/commit"},
     "five, elect ABC, write+ A, heartbeat A, pass AB, ask BA, write? A"},
    {{"accept-command", "Accept a command",
      "The leader appends a client's command and replicates it. The entry is "
      "not committed yet.",
      "raft/replication", "raft/clients"},
     "elect AB, write? A, sync ABC, on-request A"},
    {{"older-log", "Compare last terms before lengths",
      "Deny your vote if the candidate's log ends in an earlier term than "
      "yours, even if it is longer.",
      "raft/leader-crash", "raft/compare-logs"},
     "elect BC, write B, write+ B, elect CA, write C, sync CA, timeout B, "
     "timeout B, ask BA"},
    {{"learn-commit", "Learn the commit index",
      "When you accept an AppendEntries with a higher leaderCommit, advance "
      "your commitIndex.",
      "raft/replication", "raft/commit"},
     "five, elect BAC, write+ B, sync BAC, write? B, heartbeat B, ask BA"},
    {{"stale-leader", "Reject a deposed leader",
      "Reject an AppendEntries whose term is lower than yours, even if the "
      "logs match.",
      "raft/minority", "raft/stale-leader"},
     "elect BA, write+ B, heartbeat B, ask BA, elect CA, write C, sync CA"},
    {{"step-down", "Adopt a higher term from a request",
      "A server that receives a request with a higher term adopts the term, "
      "clears its vote, and handles the request as a follower.",
      "raft/minority", "raft/stale-leader"},
     "elect ABC, write A, sync AB, timeout B, ask BA|"
     "elect ABC, write A, sync AC, timeout B, ask BA|"
     "timeout A, timeout B, timeout B, ask BA|"
     "elect AC, write? A, elect BC, write B, sync BC, heartbeat B, ask BA"},
    {{"redirect-client", "Redirect a client",
      "A follower does not append a client's command. It redirects the client "
      "to the leader.",
      "raft/replication", "raft/clients"},
     "elect BA, write? B, sync BAC, on-request A"},
    {{"conflict", "Replace conflicting entries",
      "If one of your entries has the same index as a new one but a different "
      "term, delete it and all later entries.",
      "raft/figure-7", "raft/append-entries"},
     "elect AC, write A, write+ A, reboot A, elect BC, write B, heartbeat B, "
     "ask BA|"
     "elect AC, write+ A, reboot A, elect BC, write B, sync BC, write? B, "
     "heartbeat B, ask BA"},
    {{"backtrack", "Backtrack after a rejection",
      "If a follower fails the consistency check, decrement its nextIndex and "
      "retry.",
      "raft/figure-7", "raft/indexes"},
     "elect AC, write+ A, elect AB, write? A, heartbeat A, pass AB, ask BA"},
    {{"mismatch", "Reject entries after a mismatch",
      "Reject an AppendEntries if your entry at prevLogIndex is not from "
      "prevLogTerm.",
      "raft/figure-7", "raft/append-entries"},
     "elect AC, write+ A, elect CB, write C, sync CB, sync CB, elect BA, write "
     "B, heartbeat B, ask BA"},
    {{"retry-election", "Retry an election",
      "A candidate whose timer expires starts another election in a new term.",
      "raft/split-vote", "raft/timeouts"},
     "timeout A, timeout B, timeout C, on-timeout A|"
     "five, timeout A, pass AB, pass BA, timeout C, pass CD, pass CE, "
     "on-timeout A"},
    {{"stale-candidate", "Deny a vote for an earlier term",
      "Reject a RequestVote whose term is lower than yours, and change "
      "nothing.",
      "raft/election", "raft/grant-vote"},
     "timeout B, ask BA, elect CA, elect CA|"
     "elect BAC, write+ B, timeout B, ask BA, elect CA, timeout A"},
    {{"restart", "Recover from a crash",
      "The term, the vote and the log survive a crash. The server restarts as "
      "a follower with a commitIndex of 0.",
      "raft/disk", "raft/recovery"},
     "elect BA, on-crash A|"
     "elect BA, write+ B, sync BA, on-crash A|"
     "elect AB, write A, sync AB, write A, on-crash A"},
    {{"lose-election", "Follow the winner",
      "A candidate that receives AppendEntries in its own term becomes a "
      "follower. Its vote does not change.",
      "raft/split-vote", "raft/timeouts"},
     "timeout A, elect BC, write? B, heartbeat B, ask BA"},
    {{"newer-reply", "Step down for a newer reply",
      "A leader or candidate that receives a reply with a higher term adopts "
      "the term, clears its vote, and becomes a follower.",
      "raft/minority", "raft/stale-leader"},
     "timeout A, timeout B, elect BC, pass AB, ask BA|"
     "elect AB, write+ A, elect CB, heartbeat A, pass AB, ask BA"},
    {{"repeat-vote", "Repeat a vote",
      "If the candidate that you voted for asks again in the same term, grant "
      "the vote again.",
      "raft/election", "raft/grant-vote"},
     "timeout B, repeat BA|"
     "elect BAC, write+ B, timeout B, repeat BA"},
    {{"send-entries", "Send entries from nextIndex",
      "Send a follower the entries starting at its nextIndex, along with the "
      "index and term of the entry before them.",
      "raft/next-index", "raft/indexes"},
     "elect AB, write A, sync AB, write+ A, on-heartbeat AB|"
     "elect AC, write A, sync AC, write A, on-heartbeat AB"},
    {{"stale-vote", "Ignore a vote from an earlier term",
      "A vote counts only in the term in which it was granted.",
      "raft/split-vote", "raft/count-votes"},
     "timeout A, pass AB, ask BA, timeout A"},
    {{"old-term-entry", "Do not commit an older entry directly",
      "Never commit an entry from an earlier term by counting its replicas.",
      "raft/figure-8", "raft/commit"},
     "elect AB, write A, elect CB, write C, elect AB, pass AB, pass BA, pass "
     "AB, ask BA, write? A"},
    {{"delayed-append", "Keep entries after a delayed request",
      "Accept a delayed or duplicate AppendEntries, but do not delete entries "
      "that do not conflict with it.",
      "raft/next-index", "raft/append-entries"},
     "elect BA, write? B, heartbeat B, ask BA, write+ B, sync BA|"
     "elect BA, write B, heartbeat B, repeat BA, sync BA, write B, sync BA"},
    {{"duplicate-vote", "Count each voter once",
      "A duplicate reply is not another vote.", "raft/election",
      "raft/count-votes"},
     "five, timeout A, pass AB, repeat BA"},
    {{"late-reply", "Ignore a late or duplicate reply",
      "A reply about entries that the follower has already confirmed changes "
      "nothing.",
      "raft/next-index", "raft/indexes"},
     "elect AB, write A, heartbeat A, pass AB, ask BA, write A, sync AB, "
     "write? A|"
     "elect CA, write C, sync CA, elect AB, pass AB, ask BA, sync AB, write A|"
     "five, elect ABC, write+ A, heartbeat A, pass AB, repeat BA"},
    {{"limit-commit", "Commit only verified entries",
      "Never advance commitIndex past the last entry that the request has "
      "shown to match the leader's log.",
      "raft/replication", "raft/commit"},
     "elect AC, write+ A, reboot A, elect BC, write+ B, sync BC, probe BA, ask "
     "BA|"
     "unbatched, elect BA, write B, write+ B, sync BC, heartbeat B, ask BA"},
    {{"stale-reply", "Ignore an acknowledgment from an earlier term",
      "A reply from an earlier term may refer to entries that have since been "
      "replaced.",
      "raft/deposed-leader", "raft/stale-leader"},
     "five, elect ABC, write A, write A, heartbeat A, pass AB, ask BA, elect "
     "CDE, write C, sync CA, elect ADE, write A, sync AD"},
    {{"reset-timer", "Restart the timer for the leader",
      "Every AppendEntries from the current leader restarts your election "
      "timer, even if the logs do not match.",
      "raft/election", "raft/timeouts"},
     "elect BAC, write? B, sync BAC, heartbeat B, ask BA|"
     "elect CB, write+ C, sync CB, elect BA, heartbeat B, ask BA"},
    {{"qualified-log", "Vote for a newer or equal log",
      "A candidate's log is up to date enough if it equals yours, or if it "
      "ends in a later term, even with fewer entries.",
      "raft/leader-crash", "raft/compare-logs"},
     "elect AC, write A, write+ A, reboot A, elect BC, write B, timeout B, ask "
     "BA|"
     "five, elect CAD, write C, write+ C, sync CA, elect BDE, write B, timeout "
     "B, ask BA|"
     "elect CAB, write+ C, sync CAB, timeout B, ask BA|"
     "five, elect CAB, write+ C, sync CAB, timeout D, timeout D, pass DA, "
     "timeout B, ask BA"},
};

const char* appendRule(std::string_view item, const ServerStep& step,
                       const AppendEntries& append) {
    const Log& log = step.before.log;
    if (item == "timer") return "reset-timer";
    if (item == "role" || item == "voted") return "lose-election";
    if (!step.accepted())
        return append.prevLogIndex > log.lastIndex() ? "missing-entry"
                                                     : "mismatch";
    if (item == "commit")
        return append.leaderCommit > append.lastIndex() ? "limit-commit"
                                                        : "learn-commit";
    if (log == step.after.log)
        return append.prevLogIndex < log.lastIndex() ? "delayed-append"
                                                     : "append";
    return Log::firstDifference(log, step.after.log) <= log.lastIndex()
               ? "conflict"
               : "append";
}

}  // namespace

const char* ruleFor(std::string_view item, const ServerStep& step,
                    std::string_view roundRule) {
    const Server& node = step.before;
    if (step.inputTerm() < node.currentTerm) return nullptr;
    const bool isNewTerm = step.inputTerm() > node.currentTerm;
    const bool adoptsTerm = isNewTerm && (item == "term" || item == "role");
    if (const auto* append = step.input<AppendEntries>()) {
        return adoptsTerm || (isNewTerm && item == "voted")
                   ? "step-down"
                   : appendRule(item, step, *append);
    }
    if (const auto* request = step.input<RequestVote>(); request && isNewTerm) {
        if (adoptsTerm) return "step-down";
        // These rounds grant the vote, but they test the log comparison.
        if (roundRule == "qualified-log") return nullptr;
        if (step.accepted()) return "grant-vote";
        return request->lastLogTerm < node.log.lastTerm() ? "older-log"
                                                          : "shorter-log";
    }
    const auto* reply = step.input<AppendReply>();
    const bool isProgress =
        reply && reply->success && !isNewTerm &&
        reply->index > node.peers[step.sender.index].matchIndex;
    return isProgress && (item == "match" || item == "next") ? "await-replicas"
                                                             : nullptr;
}

std::span<const RuleStories> ruleStories() { return allRules; }

}  // namespace lockstep::exercises::raft

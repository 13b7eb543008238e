// SPDX-License-Identifier: GPL-3.0-or-later
#include "byzantine/events.h"
#include "byzantine/topic.h"

namespace lockstep::byzantine {
namespace {

std::vector<ProtocolRule> ruleSummaries() {
    const char* const generals = "Lamport, Shostak and Pease §3";
    const char* const normal = "Castro and Liskov §4.2";
    const char* const changes = "Castro and Liskov §4.4";
    return {
        {"Relay the order",
         "In OM(m), each lieutenant passes on what it heard by acting as the "
         "commander in OM(m − 1).",
         generals, "byzantine/oral#relay", events.relayed.id},
        {"Take the majority",
         "A lieutenant decides on the majority of its values. Silence counts "
         "as retreat, and so does the lack of a majority.",
         generals, "byzantine/oral#majority", events.decided.id},
        {"Pre-prepare", "The primary gives each request a sequence number.",
         normal, "byzantine/pbft#pre-prepare", events.proposed.id},
        {"Prepare",
         "A backup accepts one request per view and number, and multicasts a "
         "prepare.",
         normal, "byzantine/pbft#prepare", events.prePrepared.id},
        {"Commit",
         "With the pre-prepare and 2f matching prepares, a replica multicasts "
         "a commit. With 2f + 1 commits as well, it executes in sequence.",
         normal, "byzantine/pbft#quorums", events.committed.id},
        {"Reply", "The client waits for f + 1 matching replies.",
         "Castro and Liskov §4.1", "byzantine/client#reply",
         events.accepted.id},
        {"New view",
         "From 2f + 1 view changes, the new primary proposes the request "
         "prepared in the highest view for each number, and fills gaps with "
         "no-ops.",
         changes, "byzantine/view_change#new-view", events.announced.id},
        {"Check the new view", "Each backup repeats the primary's calculation.",
         changes, "byzantine/view_change#verify", events.entered.id}};
}

std::vector<FlawSpec> flawSpecs() {
    return {
        {"three-replicas", "Trust a majority of three replicas",
         "PBFT uses simple majorities, as Raft does. With three replicas, two "
         "majorities may share only the traitor. With four, nothing changes."},
        {"small-quorum", "Use quorums of f + 1",
         "Two PBFT quorums need not share an honest replica, so a primary can "
         "commit different requests at one number."},
        {"double-count", "Count a sender twice",
         "A traitor can fill a PBFT quorum by repeating its own vote."},
        {"skip-commit", "Skip the commit phase",
         "A replica executes a request that a later view may never hear "
         "about."},
        {"one-reply", "Trust the first reply",
         "A traitor can give the PBFT client a false result."},
        {"unchecked-view", "Do not check a new view",
         "A traitor that becomes the primary can replace a committed "
         "request."},
        {"trust-commander", "Obey the commander directly",
         "Lieutenants ignore each other's reports, so a traitorous commander "
         "can split them."}};
}

}  // namespace

TopicInfo about() {
    TopicInfo info{"byzantine", "Byzantine faults", "Fundamentals",
                   "How nodes can agree even though some of them lie.", "view"};
    info.usualServers = 4;
    info.fewestServers = 3;
    info.mostServers = maxNodes;
    info.flaws = flawSpecs();
    info.eventKinds = eventsIn(events);
    info.protocol = ruleSummaries();
    info.givens = {{"traitor=yes", "The node is a traitor from the start."},
                   {"tells=L1:attack,L2:nothing",
                    "What it tells each node. This makes it a traitor."}};
    info.notes = {
        "By default, the generals are C, L1, L2 and so on, and the replicas "
        "are R0, R1 and so on, with one node named client. A round of OM(m) "
        "ends only when no messages are in flight, and a general that crashes "
        "counts as faulty. The signed messages algorithm, SM(m), is not "
        "simulated.",
        "In PBFT, a request's name serves as its digest, and its result is its "
        "sequence number. Signatures cannot be forged. Checkpoints and state "
        "transfer are not simulated, so a run has at most 20 requests, and a "
        "replica that misses messages catches up only in a view change. With n "
        "other than 3f + 1, a quorum is more than (n + f)/2 replicas.",
        "With at most f faulty replicas, every request completes once messages "
        "arrive in time. Lost votes are not resent; a view change replaces "
        "them. This takes two rules that §4.4 of the PBFT paper does not have. "
        "A primary that is waiting for a request starts its own timer when a "
        "replica leaves its view, and a replica answers a repeated view change "
        "with its own. With stall-recovery off, which recordings from 0.5.0 "
        "use, a request can stall forever.",
        "The PBFT paper's client waits for each result before it sends another "
        "request. Here, overlapping requests act as if they came from "
        "different clients, so they can execute in any order.",
        "In OM(1), explore tries both orders, every single traitor, and "
        "attack, retreat or silence in each of its messages. For OM(2) and "
        "PBFT, it tries standing lies (tell), and reorders only messages that "
        "compete at one node unless timeouts are budgeted. In OM(2) or with "
        "more than four replicas, it tries only some traitors and receivers. "
        "Finding nothing "
        "there is not a proof."};
    return info;
}

}  // namespace lockstep::byzantine

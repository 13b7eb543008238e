// SPDX-License-Identifier: GPL-3.0-or-later
#include "chord/events.h"
#include "chord/topic.h"

namespace lockstep::chord {
namespace {

std::vector<ProtocolRule> ruleSummaries() {
    return {
        {"Find a key's successor",
         "If the key lies in (n, successor], the successor owns it. Otherwise, "
         "n forwards the query to its farthest finger before the key.",
         "Chord, Figure 5", "chord/lookup#find-successor", events.forwarded.id},
        {"Join",
         "A new node asks any member to look up its ID, and takes the "
         "result as its successor.",
         "Chord, Figure 6", "chord/stabilize#join", events.joined.id},
        {"Stabilize",
         "A node adopts its successor's predecessor if that lies between them. "
         "It then notifies its successor.",
         "Chord, Figure 6", "chord/stabilize#stabilize",
         events.newSuccessor.id},
        {"Notify",
         "A notified node keeps the closer predecessor, and hands over the "
         "keys that it no longer owns.",
         "Chord, Figures 6 and 7", "chord/stabilize#notify",
         events.newPredecessor.id},
        {"Fix fingers",
         "Node n refreshes finger i by looking up n + 2^(i − 1).",
         "Chord, Figure 6", "chord/stabilize#fix-fingers",
         events.fingerFixed.id},
        {"Successor lists",
         "When its successor does not respond, a node switches to the next "
         "entry in its successor list.",
         "Chord §IV-E.3", "chord/peer#fail-over", events.failedOver.id}};
}

std::vector<FlawSpec> flawSpecs() {
    return {
        {"one-successor", "Keep only one successor",
         "When its successor fails, a node falls back on a finger, which can "
         "skip running nodes and give wrong answers."},
        {"no-notify", "Do not notify the successor",
         "No member ever learns about a new node, so it stays outside the "
         "ring."},
        {"no-wraparound", "Ignore wraparound in intervals",
         "No key seems to lie between the highest node and the lowest, so "
         "lookups for those keys go in circles."},
        {"overshoot", "Use a finger past the key",
         "A query jumps over its key and has to travel around the ring again."},
        {"unmoved-keys", "Do not move keys to a new node",
         "Lookups lead to the new node, but its keys are still at its "
         "successor."}};
}

}  // namespace

TopicInfo about() {
    TopicInfo info{"chord", "Chord", "Data storage",
                   "Finds a key's node in O(log N) hops, although no node "
                   "knows the whole ring."};
    info.usualServers = 10;
    info.mostServers = maxNodes;
    info.flaws = flawSpecs();
    info.eventKinds = eventsIn(events);
    info.protocol = ruleSummaries();
    info.givens = {
        {"joined=no",
         "The node starts outside the ring. A script's join "
         "command implies this for a node that the header does not list."},
        {"keys=24,30", "The keys that the node stores."},
        {"fingers=n14,n14,n21",
         "Its finger table, starting with the "
         "successor. Missing entries are empty."},
        {"successors=n14,n21", "Its successor list."},
        {"predecessor=n1", "Its predecessor, or none."}};
    info.notes = {
        "A node's name ends with its ID, as in servers n8 n14 n21. The ring "
        "starts stable. Without a servers line, it is the ring in Figure 2 of "
        "the 2003 Chord paper.",
        "Fingers are numbered from 1: finger i of node n is the successor of "
        "n + 2^(i − 1). A query goes to the farthest finger strictly before "
        "the key. Some courses number fingers from 0 and allow a finger equal "
        "to the key; routing inclusive gives their routes.",
        "In the paper, the key's predecessor returns the owner's address. Here "
        "it passes the query to the owner, which answers the first node "
        "directly, so a route has one more hop. Successor lists replace failed "
        "successors, but are not used as shortcuts.",
        "A message is acknowledged as it arrives, and the acknowledgment is "
        "not shown. A sender that gets none times out, so use run instead of "
        "settle after a crash. A duplicate or expired query is discarded. Keys "
        "are not replicated, and a restarted node "
        "keeps its tables. A node leaves only by crashing.",
        "A long partition can split the nodes into separate rings, which "
        "stabilization does not merge. Use join to make one node contact "
        "another ring."};
    return info;
}

}  // namespace lockstep::chord

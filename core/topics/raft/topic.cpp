// SPDX-License-Identifier: GPL-3.0-or-later
#include "catalog/catalog.h"
#include "explorer/explorer.h"
#include "kernel/adapter.h"
#include "raft/events.h"
#include "raft/raft.h"

namespace lockstep::raft {
namespace {

const std::vector<FlawSpec> flaws{
    {"counts-no-votes", "A candidate leads without counting votes",
     "It asks for votes, but does not wait for them.", true},
    {"forgets-vote", "A server forgets its vote when it restarts",
     "It can then vote twice in a term, and two leaders can be elected.", true},
    {"grants-stale-log", "A server votes for any log",
     "A leader that lacks committed entries can be elected.", true},
    {"commits-old-term", "A leader commits older terms by counting",
     "What it reported as committed can be overwritten (Figure 8).", true},
    {"skips-consistency-check", "A follower appends without checking",
     "Its entries can end up after different ones than in the leader's log.",
     true},
    {"ignores-newer-term", "A leader adopts a newer term and stays leader",
     "It leads a term that it was not elected for.", true},
    {"equal-timeouts", "All election timeouts are equal",
     "Everybody becomes a candidate at once, again and again: split votes "
     "for ever.",
     false},
    {"half-quorum", "Half of the servers are a quorum",
     "Two halves can each elect a leader.", true},
    {"two-changes", "Two servers are changed at once",
     "A majority of the old servers and one of the new ones may have no "
     "server in common.",
     true},
    {"changes-too-early", "A leader changes the cluster too early",
     "Before an entry of its own term is committed, an older leader's "
     "change may be under way unseen.",
     true},
    {"reads-alone", "A leader answers reads without asking",
     "Another may have been elected, and have committed a newer value.", true},
    {"applies-twice", "A command sent twice is executed twice",
     "A client that hears no answer sends its command again.", true},
    {"redraws-timeouts", "Timeouts are drawn anew at each tick",
     "A long timeout hardly ever lasts, so servers time out close together, "
     "and more votes are split.",
     false},
    {"answers-before-disk", "A server answers before it has written to disk",
     "A crash undoes what it stored for the last message that it answered: a "
     "vote or an entry that another server counts on.",
     true},
    {"all-must-agree", "All servers must agree",
     "A single server that is down stops everything: nobody is elected, and "
     "nothing is committed.",
     false},
    {"longest-log-wins", "The longest log wins, whatever its terms",
     "A leader can be elected that lacks committed entries.", true},
    {"cuts-to-message",
     "A follower deletes entries that a message does not have",
     "A message that comes late deletes entries that were stored since.", true},
    {"leaves-at-once",
     "A leader leaves before the new configuration is committed",
     "It steps down as soon as it has stored the configuration without itself, "
     "and nobody makes sure that the others get it.",
     false},
};

// What the dial shows is the first server's clock; each has its own.
DeclaredDial<World> clockDial() {
    return {{"drift",
             DialKind::factor,
             "S1 1",
             {0, 100'000},
             {0, 10'000'000},
             {},
             "How fast a server's clock runs, as a factor."},
            [](const World& world) {
                return DialValue{0, world.dials.clockRates[0]};
            },
            [](World& world, DialValue value) {
                world.dials.clockRates[static_cast<std::size_t>(value.low)] =
                    static_cast<std::int32_t>(value.high);
            }};
}

std::vector<DeclaredDial<World>> dials() {
    using Dial = DialOf<&World::dials>;
    constexpr DialBounds upToAMinute{1000, 60 * dialSecond};
    return {
        Dial("election-timeout", &Dials::electionTimeout, upToAMinute,
             "How long a server waits for a leader before it starts an "
             "election; drawn anew each time."),
        Dial("heartbeat", &Dials::heartbeat, upToAMinute,
             "How often a leader tells its followers that it is alive."),
        Dial("noop", &Dials::noop, "off on",
             "Whether a new leader appends an empty entry, which lets it "
             "commit older ones."),
        Dial("batch", &Dials::batch, {1, 1000},
             "How many entries a message carries at most."),
        Dial("backup", &Dials::backup, "plain fast",
             "After a refusal the leader goes back by one entry, or past a "
             "whole term."),
        Dial("prevote", &Dials::preVote, "off on",
             "Whether a server asks if it could win before it begins a new "
             "term."),
        Dial("membership", &Dials::membership, "single joint",
             "The cluster changes by one server at a time, or by joint "
             "consensus."),
        Dial("reads", &Dials::reads, "index lease",
             "Before a leader answers a read, a majority confirms that it "
             "still leads, or it trusts its clock."),
        Dial("sticky", &Dials::sticky, "off on",
             "Whether a server that hears from a leader ignores candidates."),
        Dial("catch-up", &Dials::catchUp, "off on",
             "Whether a newcomer gets the log before its vote counts."),
        clockDial(),
        Dial("check-quorum", &Dials::checkQuorum, "off on",
             "Whether a leader steps down when no majority answers it for an "
             "election timeout."),
        Dial("drift-bound", &Dials::driftBound, {usualRate, 10 * usualRate},
             "How fast one clock may run compared with another, as a factor. "
             "Leases are shorter by that factor."),
    };
}

const std::vector<ProtocolRule> protocol{
    {"Start an election",
     "A server that hears from no leader for its election timeout begins a "
     "new term, votes for itself and asks the others.",
     "Raft §5.2", "raft/election#start-election", "raft.election_started"},
    {"Grant a vote",
     "One vote a term, first come, first served, and only for a log at "
     "least as up to date as one's own.",
     "Raft §5.2, §5.4.1", "raft/election#grant-vote", "raft.vote_granted"},
    {"Count the votes",
     "A majority of all servers elects the leader of the term.", "Raft §5.2",
     "raft/election#count-votes", "raft.vote_counted"},
    {"Lead",
     "A new leader sends AppendEntries to all at once, and then at every "
     "heartbeat.",
     "Raft §5.2", "raft/election#become-leader", "raft.leader_elected"},
    {"Adopt a newer term",
     "A server that sees a newer term adopts it and becomes a follower.",
     "Raft §5.1", "raft/election#adopt-term", "raft.stepped_down"},

    {"Take a request",
     "The leader appends the command to its own log and sends it to the "
     "followers.",
     "Raft §5.3", "raft/clients#client-request", "raft.request_accepted"},
    {"Append if the logs agree",
     "A follower appends an entry only if the one before it is the same as the "
     "leader's: same index, same term.",
     "Raft §5.3", "raft/replication#append-entries", "raft.entries_appended"},
    {"Resolve a conflict",
     "An entry that differs from the leader's is deleted, and so are all that "
     "follow it.",
     "Raft §5.3", "raft/replication#resolve-conflict", "raft.entries_deleted"},
    {"Back up",
     "After a refusal the leader tries further back until the logs agree.",
     "Raft §5.3", "raft/replication#back-up", "raft.backed_up"},
    {"Commit",
     "An entry of the leader's own term is committed once a majority stores "
     "it, and so are all entries before it.",
     "Raft §5.3, §5.4.2", "raft/replication#commit-rule", "raft.committed"},
    {"Tell the followers",
     "Followers learn with the next message how far the log is committed, "
     "and apply it in order.",
     "Raft §5.3", "raft/replication#learn-commit", "raft.commit_learned"},

    {"Execute once",
     "A client numbers its commands, and the state machine executes none of "
     "them twice.",
     "Raft §8", "raft/state_machine#execute-once", "raft.duplicate_skipped"},
    {"Answer a read",
     "A leader answers once a majority has confirmed that it still leads, "
     "or within its lease.",
     "Raft §8, dissertation 6.4", "raft/clients#read", "raft.read_answered"},
    {"Take a snapshot",
     "A snapshot of the state machine takes the place of the entries that "
     "made it.",
     "Raft §7", "raft/install_snapshot#take-snapshot", "raft.snapshot_taken"},
    {"Install a snapshot",
     "A follower that needs discarded entries gets the leader's snapshot.",
     "Raft §7", "raft/install_snapshot#install-snapshot",
     "raft.snapshot_installed"},
    {"Ask before an election",
     "With pre-vote a server begins a term only if a majority would vote "
     "for it.",
     "dissertation 9.6", "raft/election#start-pre-vote",
     "raft.pre_vote_started"},
    {"Check the quorum",
     "With check-quorum a leader that no majority answers for an election "
     "timeout steps down.",
     "dissertation 6.2", "raft/election#check-quorum", "raft.stepped_down"},
    {"Write first, then answer",
     "Term, vote and entries are on disk before any message that mentions them "
     "is sent, so a restart changes none of them.",
     "Raft, Figure 2", "raft/raft#stable-storage", "server.restarted"},
    {"Hand over",
     "A leader brings its successor up to date and tells it to start an "
     "election.",
     "dissertation 3.10", "raft/membership#transfer", "raft.transfer_started"},
    {"Change the cluster",
     "One server at a time, or by joint consensus; a configuration counts "
     "as soon as it is in a server's log.",
     "Raft §6, dissertation 4", "raft/membership#change-membership",
     "raft.configuration_appended"},
};

// From where the explorer finds what some flaws break: from the start it would
// take too many steps.
std::vector<explorer::Trial> trials() {
    const std::string ledByS1 =
        "timeout S1\nsettle\nrequest S1 x=9\nsettle\nheartbeat S1\nsettle\n";
    return {
        {"commits-old-term", "timeout=2,request=0,crash=0",
         "servers 3\ngiven S1 term=3 log=1,2\ngiven S2 term=3 voted=S3 "
         "log=1\ngiven S3 term=3 voted=S3 log=1,3\n",
         "",
         "Begins as in Figure 8, with three servers: S1 led term 2, then S3 "
         "term 3."},
        {"two-changes", "timeout=1,add=2,request=0,crash=0", "servers 3\n",
         ledByS1,
         "Begins where S1 leads three servers; two more may be added."},
        {"changes-too-early", "timeout=2,add=0,request=0,crash=0",
         "servers 4\ncatch-up off\n",
         "timeout S1\nsettle\npartition S1 S5 | S2 S3 S4\nadd S5\ndeliver "
         "append S1->S5\ntimeout S2\nsettle\ncrash S1\nrestart S1\npartition "
         "S1 S5 | S2 S3 | S4\nremove S1\nsettle\npartition S1 S4 S5 | S2 S3\n",
         "Begins where S1 has added S5, and S2, which does not know, has "
         "removed S1."},
        {"reads-alone", "timeout=1,request=1,read=1,crash=0", "servers 3\n",
         ledByS1, "Begins where S1 leads, and x is 9."},
        {"applies-twice", "timeout=1,request=0,crash=0", "servers 3\n",
         "timeout S1\nsettle\nrequest S1 x=1 client=C1 serial=1\nrequest S1 "
         "x=1 client=C1 serial=1\n",
         "Begins where a client that heard no answer has asked S1 again."},
        {"longest-log-wins", "timeout=1,request=0,crash=0",
         "servers 3\ngiven S1 term=2 log=1,2 commit=2\ngiven S2 term=2 "
         "log=1,2\ngiven S3 term=2 log=1,1,1\n",
         "",
         "Begins where S1 and S2 have committed an entry of term 2, and S3 has "
         "more entries, all of term 1."},
        {"cuts-to-message", "timeout=1,request=0,crash=0", "servers 3\n",
         "timeout S1\ndeliver request-vote S1->S2\ndeliver vote S2->S1\n"
         "request S1 x=1\nheartbeat S1\n",
         "Begins where S1 has sent S2 a heartbeat without entries and then an "
         "entry, and either may arrive first."},
    };
}

std::vector<GivenSpec> givens() {
    return {
        {"term=8",
         "The newest term that it knows. If left out, the term of its last "
         "entry."},
        {"voted=S3", "Whom it voted for in that term."},
        {"snapshot=3:1", "Index and term of the last entry in its snapshot."},
        {"log=1,1,4", "The terms of its entries that come after the snapshot."},
        {"commit=2", "The last entry that it knows to be committed."},
    };
}

std::vector<const char*> notes() {
    return {
        "add and remove ask the leader of the newest term. Where the head has "
        "three servers, S4 to S9 may join, in that order. With joint consensus "
        "one change may add and remove several: add S4 with=S5,S6 "
        "without=S1,S2. A learner follows without a vote: add S4 learner. A "
        "later add S4 lets it vote.",
        "A leader waits for one answer from each follower: the one to its "
        "newest message. A heartbeat sends again what may not have arrived, "
        "and replaces the message before it, which may be lost. The leader "
        "still learns from the answer to an older message, but sends nothing "
        "in return.",
    };
}

}  // namespace

Declaration<World> Raft::declare() {
    TopicInfo about{
        "raft", "Raft", "Consensus",
        "Servers elect a leader, and the leader keeps their logs the same.",
        "term"};
    about.mostServers = static_cast<int>(mostServers);
    about.flaws = flaws;
    about.eventKinds = eventsIn(events);
    about.protocol = protocol;
    about.givens = givens();
    about.notes = notes();
    return {about, verbs(), dials(), facts(), claims()};
}

void addTo(Catalog& catalog) {
    catalog.add(
        std::make_unique<TopicOf<Raft>>(),
        explorer::of<Raft>(
            {3, {{"timeout", 2}, {"request", 2}, {"crash", 1}}, trials()}));
}

}  // namespace lockstep::raft

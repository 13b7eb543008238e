// SPDX-License-Identifier: GPL-3.0-or-later
#include "catalog/catalog.h"
#include "explorer/explorer.h"
#include "kernel/adapter.h"
#include "paxos/events.h"
#include "paxos/paxos.h"

namespace lockstep::paxos {
namespace {

std::vector<DeclaredDial<World>> dials() {
    using Dial = DialOf<&World::dials>;
    constexpr DialBounds oneOrMore{1, mostOfARole};
    return {
        Dial("proposers", &Dials::proposers, oneOrMore,
             "How many proposers there are.")
            .inHead(),
        Dial("acceptors", &Dials::acceptors, oneOrMore,
             "How many acceptors there are.")
            .inHead(),
        Dial("learners", &Dials::learners, {0, mostOfARole},
             "How many learners there are.")
            .inHead(),
        Dial("together", &Dials::together, "off on",
             "Whether P1, A1 and L1 live on one server S1, and crash with it.")
            .inHead(),
        Dial("quorum1", &Dials::quorum1, oneOrMore,
             "How many acceptors must promise before a proposal can be made.")
            .orUnset("majority")
            .inHead(),
        Dial("quorum2", &Dials::quorum2, oneOrMore,
             "How many acceptors must accept a proposal for its value to be "
             "chosen.")
            .orUnset("majority")
            .inHead(),
        Dial("multi", &Dials::multi, "off on",
             "Whether the servers agree on a log of many slots, with a leader, "
             "instead of on one value.")
            .inHead(),
        Dial("backoff", &Dials::backoff, "off on",
             "Whether a proposer that was refused tries again after a random "
             "time, longer each time."),
    };
}

const std::vector<FlawSpec> flaws{
    {"ignores-promises", "A proposer ignores what the promises report",
     "It proposes its own value, whatever was accepted, and two values get "
     "chosen.",
     true},
    {"forgets-promise", "An acceptor forgets its promise when it restarts",
     "It then accepts what it had promised not to, and two values get "
     "chosen.",
     true},
    {"shared-ballots", "Ballots are rounds without a proposer",
     "Two proposers can use the same number for different values.", true},
    {"accepts-below-promise", "An acceptor accepts below its promise",
     "An old proposal can succeed although a newer one has begun.", true},
    {"disjoint-quorums", "Quorums need not have a server in common",
     "A proposer may not hear which value is chosen already.", true},
    {"waits-for-all", "A proposer waits for the promises of all acceptors",
     "A single acceptor that is down stops everything, although a majority "
     "would be enough.",
     false},
    {"most-reports-win", "The value that most promises report wins",
     "The highest ballot does not count, and a value that is chosen already "
     "can be outvoted.",
     true},
    {"promises-choose", "A proposer takes promises for acceptances",
     "It believes that its value is chosen, although nobody has accepted it.",
     true},
};

const std::vector<ProtocolRule> protocol{
    {"1a. Prepare",
     "A proposer picks a ballot higher than any it has seen and asks the "
     "acceptors for a promise.",
     "Paxos Made Simple 2.2, phase 1(a)", "paxos/proposer#prepare",
     "paxos.prepared"},
    {"1b. Promise",
     "An acceptor promises to accept nothing lower, and reports the "
     "highest proposal it has accepted.",
     "Paxos Made Simple 2.2, phase 1(b)", "paxos/acceptor#promise",
     "paxos.promised"},
    {"2a. Adopt what was reported",
     "With promises from a quorum the proposer adopts the value of the highest "
     "ballot reported. It takes its own only if there is none.",
     "Paxos Made Simple 2.2, phase 2(a)", "paxos/proposer#adopt-value",
     "paxos.value_adopted"},
    {"2a. Ask to accept", "It asks all acceptors to accept that value.",
     "Paxos Made Simple 2.2, phase 2(a)", "paxos/proposer#issue",
     "paxos.issued"},
    {"2b. Accept",
     "An acceptor accepts a proposal unless it has promised a higher "
     "ballot.",
     "Paxos Made Simple 2.2, phase 2(b)", "paxos/acceptor#accept",
     "paxos.accepted"},
    {"Refuse",
     "A proposer that comes too late is told so, and abandons its ballot.",
     "Paxos Made Simple 2.2", "paxos/acceptor#nack", "paxos.refused"},
    {"Chosen", "A value is chosen once a quorum accepted the same ballot.",
     "Paxos Made Simple 2.2", "paxos/paxos#chosen", "paxos.chosen"},
    {"Learn",
     "Each acceptor tells each learner what it accepts. A learner knows the "
     "value once a quorum has accepted the same proposal.",
     "Paxos Made Simple 2.3", "paxos/learner#learn", "paxos.learned"},
    {"Back off",
     "Proposers can outbid each other for ever. One that waits for a random "
     "time lets the other finish.",
     "Paxos Made Simple 2.4", "paxos/outbox#back-off", "paxos.retry_scheduled"},
    {"Lead a log",
     "A single phase 1 covers all slots, so a leader proposes each command "
     "with phase 2 alone.",
     "Paxos Made Simple 3", "paxos/proposer#lead", "paxos.leading"},
    {"Fill the gaps",
     "A new leader proposes again what was reported, and fills the slots in "
     "between with no-ops.",
     "Paxos Made Simple 3", "paxos/proposer#fill-gaps", "paxos.gap_filled"},
};

std::vector<GivenSpec> givens() {
    return {
        {"promised=2.P1",
         "Of an acceptor: the ballot below which it answers nothing."},
        {"accepted=1.P1=x",
         "Of an acceptor: what it has accepted. With slots write accepted.3= "
         "or accepted.1..134=."},
        {"learned=x",
         "Of a learner, and with slots of a proposer too: the value that it "
         "knows to be chosen. For a single slot write learned.3=."},
        {"highest=2",
         "Of a proposer: the highest round that it has used or seen."},
    };
}

std::vector<const char*> notes() {
    return {
        "The dials proposers, acceptors and learners say how many there are: "
        "P1, A1, L1 and so on. Messages use these names even if the roles live "
        "on one server: deliver prepare P1->A2.",
        "The two quorums have to add up to more than there are acceptors, "
        "unless the flaw disjoint-quorums is on.",
        "Ballots compare by round, then by proposer. A refusal ends an "
        "attempt. Only with backoff does the proposer try again, and then also "
        "after an attempt that nobody answers.",
    };
}

}  // namespace

Declaration<World> Paxos::declare() {
    TopicInfo about{
        "paxos", "Paxos", "Consensus",
        "Acceptors choose one value, whoever proposes and whatever is lost.",
        "round"};
    about.usualServers = 6;
    about.mostServers = 3 * static_cast<int>(mostOfARole);
    about.flaws = flaws;
    about.eventKinds = eventsIn(events);
    about.protocol = protocol;
    about.givens = givens();
    about.notes = notes();
    return {about, verbs(), dials(), facts(), claims()};
}

void addTo(Catalog& catalog) {
    const std::vector<explorer::Trial> trials{
        {"forgets-promise", "propose=2,crash=1"},
        {"most-reports-win", "propose=1",
         "learners 0\ngiven A1 accepted=1.P1=x\ngiven A2 accepted=2.P2=y\n"
         "given A3 accepted=2.P2=y\ngiven P1 highest=2\n",
         "", "Begins where y is chosen, and A1 still has the older x."}};
    catalog.add(std::make_unique<TopicOf<Paxos>>(),
                explorer::of<Paxos>({6, {{"propose", 2}}, trials}));
}

}  // namespace lockstep::paxos

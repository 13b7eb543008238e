// SPDX-License-Identifier: GPL-3.0-or-later
// Exercises about how acceptors handle a sequence of requests.
#include "exercises/paxos/parts.h"
#include "paxos/events.h"

namespace lockstep::exercises::paxos {
namespace {

using protocol::Flaw;

constexpr std::size_t maxRequests = 12;

bool isForAcceptor(const Arrival& arrival) {
    if (!arrival.was().acceptorOn(arrival.at)) return false;
    const Envelope* packet = arrival.packet();
    return packet ? isRequest(packet->body)
                  : arrival.action.verb == Verb::restart;
}

std::string requestText(const Arrival& arrival) {
    if (const auto* prepare = arrival.message<Prepare>())
        return "Prepare " + ballotLabel(arrival.was(), prepare->ballot);
    if (const auto* accept = arrival.message<Accept>())
        return "Accept " + voteText(arrival.was(), accept->proposal.vote());
    return arrival.action.n == 0 ? "Restart" : "Disk lost";
}

std::string rulesNote(const World& world) {
    std::string note;
    const auto& flaws = protocol::Paxos::info().flaws;
    for (std::size_t i = 0; i < flaws.size(); ++i) {
        if (world.flaws.has(i))
            note +=
                text::message("Flaw: {title}. ", {{"title", flaws[i].title}});
    }
    return note.empty() ? "Ballots compare by round, then by proposer ID."
                        : note.substr(0, note.size() - 1);
}

// Runs the protocol on any acceptor state. False if it rejects the request.
bool handle(const Arrival& arrival, Acceptor& acceptor) {
    World world = arrival.was();
    *world.acceptorOn(arrival.at) = acceptor;
    Events events;
    if (const Envelope* packet = arrival.packet()) {
        protocol::Paxos::receive(world, *packet, {&events});
    } else {
        if (arrival.action.n != 0) protocol::Paxos::wipe(world, arrival.at);
        protocol::Paxos::restart(world, arrival.at, {});
    }
    acceptor = *world.acceptorOn(arrival.at);
    return events.empty() || events[0].kind != &protocol::events.requestRefused;
}

Explanation explainRestart(const Arrival& arrival) {
    const World& world = arrival.was();
    const char* title = "What is on the disk?";
    if (arrival.action.n != 0)
        return {title, "Without its disk, the acceptor starts from scratch."};
    if (world.has(Flaw::forgetsAcceptedBallot) ||
        world.has(Flaw::forgetsAcceptance) || world.has(Flaw::forgetsPromise))
        return {title,
                "A restart resets what the flaw leaves off the disk. "
                "Everything else survives."};
    return {title,
            "An acceptor saves its promise and its accepted proposal before it "
            "replies, so a restart loses neither."};
}

Explanation explainRequest(const Arrival& arrival, bool isAboutVote) {
    if (!arrival.packet()) return explainRestart(arrival);
    const World& world = arrival.was();
    const Acceptor& before = *world.acceptorOn(arrival.at);
    const Ballot ballot = ballotOf(arrival.packet()->body);
    const bool isPrepare = arrival.message<Prepare>() != nullptr;
    const bool isLower = world.below(ballot, before.promised);
    const auto with = [&](const char* title, const char* rule) {
        return Explanation{
            title,
            compareWithPromise(world, ballot, before.promised) + ' ' + rule,
            {{"Promised before", ballotLabel(world, before.promised)},
             {"Request", requestText(arrival), true}}};
    };
    if (isPrepare && isAboutVote)
        return {"Prepare carries no value",
                "A Prepare can change only the promise. The acceptor reports "
                "its accepted proposal and keeps it."};
    if (isLower && !isPrepare && world.has(Flaw::acceptsBelowPromise))
        return with(
            "Apply the flaw",
            "This acceptor accepts anyway, and its promise stays the same.");
    if (isLower)
        return with("A promise rules out lower ballots",
                    "A lower ballot changes nothing.");
    if (isPrepare)
        return with("A promise is not a lock",
                    "An acceptor promises every ballot that is not lower.");
    if (isAboutVote)
        return with(
            "Only the promise matters",
            before.accepted[1].none()
                ? "The acceptor does not need to have seen the Prepare."
                : "An earlier accepted value does not block a new one.");
    if (world.has(Flaw::acceptKeepsPromise))
        return with("Apply the flaw",
                    "This acceptor raises its promise only for a Prepare.");
    return with(
        "Accepting is also promising",
        "After accepting a ballot, an acceptor must reject lower ones.");
}

// Also traces a rejection back to the request that raised the promise.
Explanation explainGrant(const std::vector<Arrival>& arrivals,
                         std::size_t index) {
    const Arrival& arrival = arrivals[index];
    Explanation result = explainRequest(arrival, !arrival.message<Prepare>());
    Acceptor acceptor = *arrival.was().acceptorOn(arrival.at);
    if (handle(arrival, acceptor)) return result;
    int number = 0;
    for (std::size_t i = 0; i < index; ++i) {
        const Arrival& earlier = arrivals[i];
        if (earlier.at != arrival.at) continue;
        ++number;
        if (!earlier.packet() ||
            earlier.was().acceptorOn(arrival.at)->promised ==
                acceptor.promised ||
            earlier.now().acceptorOn(arrival.at)->promised != acceptor.promised)
            continue;
        result.text = text::message(
            "Event {number} raised the promise to {promised}{why}. The "
            "acceptor now rejects lower ballots, including {ballot}.",
            {{"number", number},
             {"promised", ballotLabel(arrival.was(), acceptor.promised)},
             {"why", earlier.message<Accept>()
                         ? ", because accepting a ballot also promises it"
                         : ""},
             {"ballot",
              ballotLabel(arrival.was(), ballotOf(arrival.packet()->body))}});
    }
    return result;
}

// Each row has two items: the promise, and then the accepted proposal.
bool followsInTrace(const Arrival& arrival, std::size_t item,
                    const Values& values) {
    const World& world = arrival.was();
    const std::size_t row = item - item % 2;
    if (values[row - 2].empty()) return false;
    Acceptor acceptor = *world.acceptorOn(arrival.at);
    acceptor.promised =
        readBallotLabel(values[row - 2], world).value_or(Ballot{});
    // A placeholder shows what happens to whichever proposal the student had.
    const Vote placeholder{{protocol::highestRound + 1, 0}, world.noop};
    acceptor.accepted.set(1, placeholder);
    handle(arrival, acceptor);
    if (item == row)
        return values[item] == ballotLabel(world, acceptor.promised);
    const Vote& vote = acceptor.accepted[1];
    std::string expected = values[item - 2];
    if (vote.ballot != protocol::lostBallot) {
        if (vote != placeholder) expected = voteText(world, vote);
    } else if (const auto at = expected.rfind('('); at != expected.npos) {
        expected = expected.substr(0, at) + "(0)";
    }
    return values[item] == expected;
}

// The promise is the last ballot that the student let this acceptor grant.
bool followsInGrants(const std::vector<Arrival>& arrivals, std::size_t index,
                     const std::string* marks) {
    const Arrival& arrival = arrivals[index];
    std::optional<Acceptor> acceptor;
    for (std::size_t i = 0; i <= index; ++i) {
        if (arrivals[i].at != arrival.at) continue;
        if (!acceptor) acceptor = *arrivals[i].was().acceptorOn(arrival.at);
        if (i == index)
            return handle(arrival, *acceptor) == (marks[i] == "yes");
        if (marks[i] != "no" && !handle(arrivals[i], *acceptor))
            acceptor->promised = ballotOf(arrivals[i].packet()->body);
    }
    return false;
}

// Offers every ballot and proposal that the trace mentions.
void addTraceOptions(Sheet& sheet, const World& world,
                     const std::vector<Arrival>& arrivals,
                     const Acceptor& first) {
    std::vector<Option> options[2] = {{{"none"}}, {{"none"}}};
    for (const Arrival& arrival : arrivals) {
        if (const Envelope* packet = arrival.packet())
            addOption(options[0], ballotLabel(world, ballotOf(packet->body)));
        const auto* accept = arrival.message<Accept>();
        const Vote vote = accept ? accept->proposal.vote() : first.accepted[1];
        addOption(options[1], voteText(world, vote));
        if (world.has(Flaw::forgetsAcceptedBallot) && !vote.none())
            addOption(options[1],
                      voteText(world, {protocol::lostBallot, vote.value}));
    }
    for (const Item& item : sheet.items)
        addOption(options[item.column], item.answer);
    for (Item& item : sheet.items) {
        item.isGiven |= options[item.column].size() == 1;
        if (!item.isGiven) item.options = options[item.column];
    }
}

}  // namespace

std::optional<Sheet> buildTrace(const Request& request, std::string& error) {
    const auto& world = request.run.world().as<World>();
    const ServerId server = serverIn(request);
    if (!world.acceptorOn(server))
        return fail(error, "name one acceptor, as in 'trace A1'");
    if (world.dials.multi)
        return fail(error, "this exercise is for one decision; turn multi off");
    std::vector<Arrival> arrivals;
    for (const Arrival& arrival : arrivalsIn(request))
        if (arrival.at == server && isForAcceptor(arrival))
            arrivals.push_back(arrival);
    if (arrivals.empty() || arrivals.size() > maxRequests)
        return fail(error,
                    "deliver 1 to 12 requests to this acceptor in the outcome");
    Sheet sheet;
    sheet.corner = acceptorName(world, server);
    sheet.columns = {"promised", "accepted"};
    sheet.note = rulesNote(world);
    sheet.rows = {"At the start"};
    const Acceptor& first = *arrivals[0].was().acceptorOn(server);
    addGiven(sheet, 0, ballotLabel(world, first.promised));
    addGiven(sheet, 1, voteText(world, first.accepted[1]));
    for (const Arrival& arrival : arrivals) {
        const std::string number = std::to_string(sheet.rows.size());
        sheet.rows.push_back(number + ". " + requestText(arrival));
        const Acceptor& after = *arrival.now().acceptorOn(server);
        addCell(sheet, 0, "promised" + number,
                "the promise after event " + number,
                ballotLabel(world, after.promised))
            .reason = explainRequest(arrival, false).text;
        addCell(sheet, 1, "accepted" + number,
                "the accepted proposal after event " + number,
                voteText(world, after.accepted[1]))
            .reason = explainRequest(arrival, true).text;
    }
    addTraceOptions(sheet, world, arrivals, first);
    sheet.follows = [arrivals](std::size_t item, const Values& values) {
        return followsInTrace(arrivals[item / 2 - 1], item, values);
    };
    sheet.explain = [arrivals](std::size_t item, const Values&) {
        return explainRequest(arrivals[item / 2 - 1], item % 2 == 1);
    };
    return sheet;
}

std::optional<Sheet> buildGranted(const Request& request, std::string& error) {
    std::vector<Arrival> arrivals;
    ServerSet servers;
    for (const Arrival& arrival : arrivalsIn(request)) {
        if (!isForAcceptor(arrival)) continue;
        arrivals.push_back(arrival);
        servers.insert(arrival.at);
    }
    if (arrivals.empty() || arrivals.size() > 2 * maxRequests)
        return fail(error,
                    "deliver 1 to 24 requests to the acceptors in the outcome");
    const World& world = arrivals[0].was();
    Sheet sheet;
    sheet.note = rulesNote(world);
    sheet.rows = {"Promised"};
    for (const ServerId server : servers) {
        sheet.columns.push_back(acceptorName(world, server));
        addGiven(sheet, sheet.columns.size() - 1,
                 ballotLabel(world, world.acceptorOn(server)->promised));
    }
    const std::size_t givens = sheet.items.size();
    std::vector<std::size_t> counts(givens);
    for (const Arrival& arrival : arrivals) {
        const auto column = static_cast<std::size_t>(
            (servers & ServerSet::firstOf(arrival.at.index)).size());
        const std::size_t row = ++counts[column];
        const std::string number = std::to_string(row);
        if (row == sheet.rows.size()) sheet.rows.push_back("Event " + number);
        Acceptor acceptor = *arrival.was().acceptorOn(arrival.at);
        Item& item =
            addCell(sheet, column, textOf(world, arrival.at) + '-' + number,
                    sheet.columns[column] + "'s event " + number,
                    handle(arrival, acceptor) ? "yes" : "no");
        item.row = row;
        item.text = requestText(arrival);
        item.isGiven = !arrival.packet();
        if (item.isGiven) item.answer = item.text;
        item.reason = explainRequest(arrival, !arrival.message<Prepare>()).text;
    }
    sheet.follows = [arrivals, givens](std::size_t item, const Values& values) {
        return followsInGrants(arrivals, item - givens, &values[givens]);
    };
    sheet.explain = [arrivals, givens](std::size_t item, const Values&) {
        return explainGrant(arrivals, item - givens);
    };
    return sheet;
}

}  // namespace lockstep::exercises::paxos

// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of Raft: a ring of servers with what flies between them, and their logs.
#include <algorithm>

#include "figures/board.h"
#include "figures/brief_board.h"
#include "figures/hush.h"
#include "figures/legend.h"
#include "figures/raft/scene.h"

namespace lockstep::figures::raft {
namespace {

constexpr BoardSizes sizes{{440, 360}, {760, 600}, 8};
// Smaller circles than the first have no room for a role in words, smaller than the second none
// for a name: then the whole picture is shown smaller instead.
constexpr double wordyRadius = 29;
constexpr double leastRadius = 21;
constexpr double mostShrinking = 0.5;
constexpr Size briefRing{leastBrief.width, 270};

// Logs to the right of the ring, or below it.
void divide(Scene& scene, const Rect& area, bool beside) {
    if (beside) {
        scene.logRoom = {area.width * 0.46, area.height};
        const Size table = logTableSize(scene, scene.logRoom);
        scene.ring = {area.x, area.y, area.width - table.width - 12, area.height};
        scene.logs = {area.right() - table.width, area.y + (area.height - table.height) / 2,
                      table.width, table.height};
        return;
    }
    scene.logRoom = {area.width, area.height * 0.45};
    const Size below = logTableSize(scene, scene.logRoom);
    scene.ring = {area.x, area.y, area.width, area.height - below.height - 8};
    scene.logs = {area.x + (area.width - below.width) / 2, area.bottom() - below.height,
                  below.width, below.height};
}

// Servers as large as the ring has room for, with timers and terms around them.
void placeServers(Scene& scene) {
    const Rect& ring = scene.ring;
    const double most = scene.brief ? wordyRadius + 2 : 44;
    for (double radius = std::clamp(ring.height / 6, 20.0, most); radius >= 20; radius -= 1) {
        scene.radius = radius;
        const double hull = scene.room.parted ? 12 : 0;
        const double outside = scene.timerRadius() + 6 + hull;
        const double votes = std::min(70.0, std::max(0.0, ring.width / 2 - 220));
        Rect area{ring.x + outside + votes, ring.y + outside, ring.width - 2 * (outside + votes),
                  ring.height - 2 * outside - 12};
        const double widest = area.height * (scene.room.servers > 5 ? 2.6 : 1.75);
        if (area.width > widest) {
            area.x += (area.width - widest) / 2;
            area.width = widest;
        }
        scene.places = ringPlaces(scene.room.servers, area);
        // Room between two neighbours for a packet, and for a word at 32 and above.
        const double gap = radius > 32 ? 92 : 44;
        if (largestRadius(scene.places, gap) >= scene.timerRadius()) return;
    }
}

// Where everything goes in a figure of this size: the logs beside the ring where there is width
// for both, else below; the other way round if that leaves the servers more room.
Scene sceneFor(const Scene& bare, Size size, bool caption) {
    const Rect whole = boardArea(size, caption, sizes);
    const Rect area = bare.brief ? widened(whole) : whole;
    const bool hasTable = logTableSize(bare, {area.width, area.height}).width > 0;
    const bool isWide = hasTable && area.width > 1.3 * area.height && area.width > 720;
    const auto laidOut = [&](bool beside) {
        Scene scene = bare;
        divide(scene, area, beside);
        placeServers(scene);
        return scene;
    };
    Scene usual = laidOut(isWide);
    if (usual.radius >= wordyRadius || !hasTable) return usual;
    Scene other = laidOut(!isWide);
    return other.radius > usual.radius ? other : usual;
}

std::string quietWords(const protocol::World& world) {
    const bool isFresh =
        std::all_of(world.servers.begin(), world.servers.end(),
                    [](const protocol::Server& server) { return server.currentTerm == 0; });
    return isFresh ? "Every server starts as a follower and waits for a leader's message."
                   : "Nothing has happened yet.";
}

ServerRing ringOf(const Scene& scene) {
    ServerRing ring{{}, scene.ring, scene.timerRadius(), scene.after.cluster.partitioned};
    for (const protocol::Server& server : scene.after.servers) {
        const Machine& machine = scene.after.cluster.machine(server.id);
        ring.servers.push_back({scene.name(server.id), scene.place(server.id),
                                scene.chip(server.id), scene.after.up(server.id), machine.cutTo,
                                machine.group});
    }
    return ring;
}

}  // namespace

const protocol::Server& Scene::was(ServerId id) const {
    static const protocol::Server fresh;
    return joined(id) ? fresh : before.server(id);
}

bool Scene::changed(ServerId id) const {
    if (joined(id)) return true;
    const protocol::Server& was = before.server(id);
    const protocol::Server& is = after.server(id);
    return was.role != is.role || was.currentTerm != is.currentTerm ||
           was.votedFor != is.votedFor || was.votesGranted != is.votesGranted ||
           was.votesDenied != is.votesDenied || was.commitIndex != is.commitIndex ||
           before.up(id) != after.up(id) || !(was.log == is.log) ||
           !(was.configuration == is.configuration) ||
           before.cluster.machine(id).slow != after.cluster.machine(id).slow;
}

// In a crowd the votes stand here too, and in a brief picture only here.
std::string Scene::chipWords(ServerId id) const {
    const protocol::Server& server = after.server(id);
    std::string words = termWords(server.currentTerm);
    if (after.up(id) && server.role == protocol::Role::candidate) {
        const int votes = server.votesGranted.size();
        if (brief)
            words += " · " + std::to_string(votes) + (votes == 1 ? " vote" : " votes");
        else if (crowded())
            words += " · " + voteWords(after, id);
    }
    const auto slow = after.cluster.machine(id).slow;
    if (slow > 1) words += " · slow ×" + std::to_string(slow);
    words += standingWords(after, id);
    words += questionWords(after, id);
    return words;
}

Rect Scene::chip(ServerId id) const {
    const double width = textWidth(chipWords(id), size::small, Weight::semibold) + 18;
    Rect rect = around(place(id) + Point{0, timerRadius() + 4}, {width, 18});
    if (brief) rect.x = std::max(ring.x, std::min(rect.x, ring.right() - width));
    return rect;
}

Figure raftFigure(const Moment& moment, const FigureOptions& options) {
    const Room room = roomFor(moment.after->as<protocol::World>(), options.room);
    const bool hasLogs = options.tables && (!options.brief || room.last > 0);
    const Scene bare{moment, options.tableFirst, room, hasLogs, options.brief};
    const auto sceneAt = [&](double growth) {
        return sceneFor(bare, {options.size.width / growth, options.size.height / growth},
                        options.caption);
    };
    // A high table or many servers need more room than the window has.
    double growth = growthFor(options.size, options.brief ? briefBoard(options, briefRing) : sizes);
    const double radius = options.brief ? wordyRadius : leastRadius;
    const double least = growth * mostShrinking;
    while (growth > least && sceneAt(growth).radius < radius)
        growth *= 0.94;
    const auto draw = [&](Figure& figure, const Rect&) {
        const Scene scene = sceneAt(growth);
        const ServerRing ring = ringOf(scene);
        addSides(figure, ring);
        addLinks(figure, ring);
        addServers(figure, scene);
        addLogTable(figure, scene);
        addTraffic(figure, scene, ring);
    };
    return board(moment, options, {quietWords(bare.after), describe(bare.after)}, draw, sizes,
                 growth);
}

namespace {

// How many votes there are can be counted in the picture; how many it takes is for later.
void hush(Figure& figure) {
    dropParts(figure, "votes/", {"count", "old-count"});
    dropCounts(figure);
}

// One leads, and all others follow.
void emblem(Mark& mark) {
    const Point leader{0, -20};
    for (const Point follower : {Point{-48, -2}, Point{48, -2}, Point{-28, 27}, Point{28, 27}}) {
        const std::string key = std::to_string(mark.parts.size());
        mark.add("link" + key, segment(leader, follower), stroked(Ink::line, 2));
        mark.add("entry" + key,
                 arrowHead(between(leader, follower, 0.56), follower - leader, 12, 11),
                 filled(Ink::request));
        mark.add("follower" + key, Circle{follower, 9},
                 outlined(Ink::follower.soft(), Ink::follower, 2.4));
    }
    mark.add("leader", Circle{leader, 15}, filled(Ink::leader));
    mark.add("star", star(leader, 10), filled(Ink::leader.on()));
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add({"raft", raftFigure, legend, {}, measure, hush, emblem});
}

namespace {

std::function<void(Mark&)> server(Look look, const char* name) {
    return [=](Mark& mark) { addServerShape(mark, look, 19, name, "a word too long to fit"); };
}

std::function<void(Mark&)> packet(PacketLook look) {
    return packetIcon(look, inkOfPacket(look), largePacket);
}

std::function<void(Mark&)> cell(bool committed, bool lit) {
    return [=](Mark& mark) { addCell(mark, {2, "x=7", committed, lit, 1}, {-24, -13, 48, 26}); };
}

void addVotes(Mark& mark) {
    const Vote votes[] = {Vote::granted, Vote::coming, Vote::denied, Vote::open};
    for (int i = 0; i < 4; ++i)
        addVote(mark, std::to_string(i), votes[i], {votePitch * (i - 1.5), 0});
}

void addTimer(Mark& mark) {
    mark.add("ground", Circle{{}, 17}, stroked(Ink::line, 3));
    mark.add("arc", Arc{{}, 17, 0, 230}, stroked(Ink::follower, 3));
}

void addProgressMarks(Mark& mark) {
    mark.add("dot", Circle{{-12, 0}, 4}, filled(Ink::leader));
    mark.add("tip", arrowHead({12, 0}, {0, -1}, 8, 11), filled(Ink::leader));
}

void addCommitMark(Mark& mark) {
    mark.add("line", Path{}.moveTo({8, -16}).lineTo({8, 0}).lineTo({-12, 0}).lineTo({-12, 16}),
             stroked(Ink::text, 2));
}

void addAppliedWords(Mark& mark) {
    mark.add(code("store", "x=7", {0, 4}, size::small, Ink::text, Anchor::middle));
}

}  // namespace

Figure legend(Size room) {
    return legendOf(
        "Raft",
        {
            {"SERVERS",
             {{"Follower", "answers, and waits for a leader", server(Look::follower, "S1")},
              {"Learner", "gets the log and has no vote", server(Look::learner, "S4")},
              {"Pre-candidate", "asks if it could win", server(Look::precandidate, "S2")},
              {"Candidate", "asks for votes", server(Look::candidate, "S2")},
              {"Leader", "takes requests and sends its log", server(Look::leader, "S3")},
              {"Down", "keeps its term, its vote and its log", server(Look::down, "S4")},
              {"Timer", "runs down to an election or a heartbeat", addTimer},
              {"Votes", "given, on the way, denied, no answer yet", addVotes}}},
            {"MESSAGES",
             {{"Request", "asks for a vote, or carries entries", packet(PacketLook::request)},
              {"Yes", "the vote is given, the entries fit", packet(PacketLook::yes)},
              {"No", "the vote is denied, the log differs", packet(PacketLook::no)},
              {"Lost", "ends on the way", addLostIcon},
              {"Cut", "messages this way do not arrive", addCutIcon},
              {"Partition", "only servers on one side talk", addSideIcon}}},
            {"LOGS",
             {{"Committed", "term and command, safe for good", cell(true, false)},
              {"Not committed", "as far as this server knows", cell(false, false)},
              {"Changed", "written or committed by this step", cell(true, true)},
              {"Commit line", "committed up to here, as a server knows", addCommitMark},
              {"Match and next", "what a follower has, and gets next", addProgressMarks},
              {"Applied", "the result of the committed entries", addAppliedWords}}},
        },
        room);
}

}  // namespace lockstep::figures::raft

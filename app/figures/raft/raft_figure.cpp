// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of Raft: a ring of servers with what flies between them, and their logs.
#include <algorithm>

#include "figures/kit/legend.h"
#include "figures/raft/draft.h"
#include "figures/raft/frames.h"

namespace lockstep::figures::raft {
namespace {

constexpr double minRadius = 20;
constexpr double roleRadius = 31;  // enough for the role below the name
constexpr double maxRadius = 44;

// Makes the servers as large as the panel allows, with their timers and chips around them.
void placeServers(Scene& scene, const Rect& area, bool reservesChips) {
    NodeGraph& graph = scene.graph;
    graph = graphOf(scene.after, area, 0);
    // Servers that join later in a lesson have their places already.
    if (!scene.after.cluster.partitioned) graph.nodes.resize(scene.room.servers);
    const auto fits = [&](double radius) {
        scene.radius = radius;
        const double rim = scene.timerRadius();
        for (NodeGraph::Node& node : graph.nodes) {
            const double width =
                std::max(2 * rim + 6, reservesChips ? scene.chip(node.server).width : 0);
            node.radius = rim;
            node.extent = {-width / 2, -rim - 3, width, 2 * rim + 16};
        }
        // Neighbors leave room for a message between them, and large servers also for its label.
        graph.spacing = radius > 32 ? 3 * radius : 44;
        // The roles matter more than the spacing within partition groups.
        if (radius == roleRadius && scene.after.cluster.partitioned) graph.spacing = 22;
        return tryLayOut(graph);
    };
    const double largest = std::min(area.height / 6, std::max(roleRadius, area.width / 10 - 10));
    auto radius = static_cast<int>(std::clamp(largest, minRadius, maxRadius));
    while (radius >= minRadius && !fits(radius))
        --radius;
    if (radius < minRadius) layOut(graph);
    graph.nodes.resize(scene.size());
    for (NodeGraph::Node& node : graph.nodes)
        node.plate = moved(scene.chip(node.server), node.center * -1);
}

bool doChipsFit(const NodeGraph& graph) {
    for (const NodeGraph::Node& node : graph.nodes) {
        const Rect chip = moved(node.plate, node.center);
        if (chip.width > graph.boxOf(node.server.index).width) return false;
        for (const NodeGraph::Node& other : graph.nodes) {
            if (&other != &node && (overlap(chip, moved(other.plate, other.center)) ||
                                    distanceToRect(other.center, chip) < other.radius - 4))
                return false;
        }
    }
    return true;
}

bool isBeforeFirstElection(const protocol::World& world) {
    return std::all_of(world.servers.begin(), world.servers.end(),
                       [](const protocol::Server& server) { return server.currentTerm == 0; });
}

// The ring is either wide, to go above the logs, or tall, to go beside them. Up to seven servers
// fit on a slide together with their logs. While the logs are empty, the ring has the figure to
// itself and asks for enough space to label every server and message.
std::vector<Placement> clusterPlacements(const Room& room) {
    const auto servers = static_cast<double>(std::max<std::size_t>(room.servers, 3));
    if (room.last == 0)
        return {{Dock::center, servers > 3 ? Size{415, 335} : Size{360, 280}, {700, 470}}};
    const Size wide{400, servers > 5 ? 260 : 280 - 20 * servers};
    const Size tall{servers == 6 || servers == 7 ? 172.0 : 280.0, 350};
    return {{Dock::center, wide, {560, 340}}, {Dock::center, tall, {420, 470}}};
}

std::string quietWords(const protocol::World& world) {
    return isBeforeFirstElection(world)
               ? "Every server starts as a follower and waits to hear from a leader."
               : "Nothing has happened yet.";
}

void drawCluster(Figure& figure, const Moment& moment, Scene scene, const Rect& area) {
    // Chips change from step to step, so they move the servers only if they have to.
    placeServers(scene, area, false);
    if (!doChipsFit(scene.graph)) placeServers(scene, area, true);
    drawGraph(figure, scene.graph, clusterTraffic(moment, scene),
              [&] { addServers(figure, scene); });
}

Diagram raftFrame(const Moment& moment, const Scene& scene, const ViewState& view) {
    Diagram diagram{quietWords(scene.after),
                    describe(scene.after) + describeLogs(scene),
                    {},
                    termWords(highestTerm(scene.after))};
    diagram.panels = {plainClusterPanel(moment, scene, view),
                      tablePanel("logs", logTable(scene, false), view, PanelKind::table),
                      tablePanel("commands", logTable(scene, true), view),
                      tablePanel("variables", variablesTable(scene), view),
                      tablePanel("progress", progressTable(scene), view),
                      statesPanel(scene, view),
                      electionQuorumsPanel(scene, view)};
    // The commands panel includes everything in the logs panel.
    if (std::count(view.framePanels.begin(), view.framePanels.end(), "commands") > 0)
        diagram.panels[1].draw = {};
    // A new figure shows the logs, or the cluster if they are all empty.
    if (scene.room.last > 0) {
        diagram.panels[0].kind = PanelKind::optional;
        diagram.panels[1].kind = PanelKind::essential;
    }
    return diagram;
}

Diagram raftDiagram(const Moment& moment, const ViewState& view) {
    const Scene scene{moment, view.firstColumn, roomFor(*moment.after, view.reserved)};
    if (view.isFrame) return raftFrame(moment, scene, view);
    const Panel cluster{"cluster", clusterPlacements(scene.room),
                        [moment, scene](Figure& figure, const Rect& area) {
                            drawCluster(figure, moment, scene, area);
                        }};
    return {quietWords(scene.after),
            describe(scene.after),
            {cluster, logsPanel(scene), plainClusterPanel(moment, scene, view),
             tablePanel("terms", logTable(scene, false), view), statesPanel(scene, view),
             electionQuorumsPanel(scene, view)}};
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

bool Scene::fitsLabel(ServerId id) const {
    return label(id) == name(id) ||
           textWidth(label(id), size::small, Weight::bold) <= nameWidthIn(radius);
}

// In a large cluster the vote dots may not fit, so the count is shown here too.
Phrase Scene::chipWords(ServerId id) const {
    const protocol::Server& server = after.server(id);
    Phrase words;
    if (crowded() && after.up(id) && server.role == protocol::Role::candidate)
        words += revealing(votesFact, " · " + voteWords(after, id));
    const auto slow = after.cluster.machine(id).slow;
    if (slow > 1) words += " · slow ×" + std::to_string(slow);
    if (std::string standing = standingWords(after, id); !standing.empty())
        words += revealing(configFact, std::move(standing));
    words += questionWords(after, id);
    // Term 0 only means that no election has started, and the chip would cover part of the timer.
    if (words.empty() && fitsLabel(id) && isBeforeFirstElection(after)) return {};
    return (fitsLabel(id) ? "term " : label(id) + " · term ") +
           revealing(termFact, std::to_string(server.currentTerm), "?") + words;
}

Rect Scene::chip(ServerId id) const {
    const double width = textWidth(chipWords(id).text, size::small, Weight::semibold) + 18;
    Rect rect = around(place(id) + Point{0, timerRadius() + 4}, {width, 18});
    const Rect& box = graph.boxOf(id.index);
    rect.x = std::max(box.x, std::min(rect.x, box.right() - width));
    return rect;
}

namespace {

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
    TopicFigures topic{.topic = "raft",
                       .diagram = raftDiagram,
                       .legend = legend,
                       .measure = measure,
                       .emblem = emblem};
    for (const std::string_view fact :
         {roleFact, termFact, votedFact, logFact, termsFact, commitFact, appliedFact, storeFact,
          snapshotFact, configFact, matchFact, nextFact})
        topic.stateFacts.emplace_back(fact);
    topic.drawsBlanks = true;
    topic.editor = editor();
    catalog.add(std::move(topic));
}

namespace {

std::function<void(Mark&)> server(Look look, const char* name) {
    return [=](Mark& mark) { addServerShape(mark, look, 19, name, "a word too long to fit"); };
}

std::function<void(Mark&)> cell(bool committed, bool lit) {
    return [=](Mark& mark) {
        addCell(mark, {2, Ink::series(1), "x=7", committed, lit, 1}, {-24, -13, 48, 26});
    };
}

void addVotes(Mark& mark) {
    const Vote votes[] = {Vote::granted, Vote::coming, Vote::denied, Vote::open};
    for (int i = 0; i < 4; ++i)
        addVote(mark, std::to_string(i), votes[i], {votePitch * (i - 1.5), 0});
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
    Figure figure = legendOf(
        "Raft",
        {
            {"SERVERS",
             {{"Follower", "responds to leaders and candidates", server(Look::follower, "S1")},
              {"Learner", "receives the log but does not vote", server(Look::learner, "S4")},
              {"Pre-candidate", "requests pre-votes", server(Look::precandidate, "S2")},
              {"Candidate", "requests votes", server(Look::candidate, "S2")},
              {"Leader", "accepts and replicates commands", server(Look::leader, "S3")},
              {"Down", "its term, vote, and log stay on disk", server(Look::down, "S4")},
              {"Timer", "time until an election or heartbeat", timerIcon(Ink::follower)},
              {"Votes", "granted, in flight, denied, no reply", addVotes}}},
            {"MESSAGES",
             {{"Request", "RequestVote or AppendEntries", messageIcon(PacketLook::request)},
              {"Accepted", "vote granted or entries stored", messageIcon(PacketLook::yes)},
              {"Rejected", "vote denied or entries rejected", messageIcon(PacketLook::no)},
              {"Lost", "dropped by the network", addLostIcon},
              {"Cut link", "drops messages in this direction", addCutIcon},
              {"Partition", "no messages cross between groups", addSideIcon}}},
            {"LOGS",
             {{"Committed", "shows the term and the command", cell(true, false)},
              {"Not committed", "as far as this server knows", cell(false, false)},
              {"Changed", "written or committed by this step", cell(true, true)},
              {"Commit index", "last entry known to be committed", addCommitMark},
              {"Match and next", "the leader's matchIndex and nextIndex", addProgressMarks},
              {"Applied", "contents of the state machine", addAppliedWords}}},
        },
        room);
    hideFacts(figure, {});  // removes the icons' stand-ins
    return figure;
}

}  // namespace lockstep::figures::raft

// SPDX-License-Identifier: GPL-3.0-or-later
// The chain of synchronous calls: a node for each stage, and below it a cell for each thread.
#include <fmt/format.h>

#include "figures/queue/scene.h"
#include "queue/events.h"

namespace lockstep::figures::queue {
namespace {

// The calls that have reached one stage.
struct StageLoad {
    std::vector<core::Call> threads;  // the first `maxTokens` that hold a thread, oldest first
    std::size_t blocked = 0;          // threads that wait for a later stage
    std::size_t abandoned = 0;        // queued calls whose client has timed out
};

std::vector<StageLoad> stageLoads(const core::World& world) {
    std::vector<StageLoad> loads(world.settings.stages);
    for (std::size_t slot = 0; slot < world.chain.calls.size(); ++slot) {
        const core::Call& call = world.chain.calls[slot];
        for (std::size_t stage = call.first; call.number != 0 && stage <= call.stage; ++stage) {
            StageLoad& load = loads[stage];
            if (stage == call.stage && call.waits) {
                load.abandoned += call.heard ? 1 : 0;
                continue;
            }
            load.blocked += stage < call.stage ? 1 : 0;
            if (load.threads.size() < maxTokens) load.threads.push_back(call);
        }
    }
    for (StageLoad& load : loads) {
        std::sort(load.threads.begin(), load.threads.end(),
                  [](const core::Call& a, const core::Call& b) { return a.number < b.number; });
    }
    return loads;
}

class CallsPanel {
public:
    CallsPanel(Figure& figure, const Step& step, const Rect& area)
        : figure_(figure),
          step_(step),
          world_(step.after),
          isTall_(area.height >= tallHeight &&
                  area.width >= 190.0 * std::max(world_.settings.stages, 3U)),
          area_(around(area.center(),
                       {area.width, std::min(area.height, isTall_ ? maxTallHeight : maxHeight)})),
          loads_(stageLoads(world_)),
          clientWidth_(std::clamp(area.width * 0.16, 72.0, 110.0)),
          stageWidth_((area.width - clientWidth_) / world_.settings.stages),
          radius_(std::clamp(std::min(area_.height * 0.15, stageWidth_ * 0.27), 28.0,
                             isTall_ ? 48.0 : 42.0)),
          nodeY_(area_.y + titleHeight + radius_) {}

    void draw() {
        addMark(figure_, "calls", Role::note, Layer::labels, area_.corner(),
                "A chain of synchronous calls.")
            .label("title",
                   world_.runsQueue() ? "Design 1: synchronous calls" : "Synchronous calls", {0, 7},
                   size::body, Weight::bold, Ink::text, Anchor::start);
        GraphNode previous = addClient();
        for (std::size_t stage = 0; stage < loads_.size(); ++stage) {
            GraphNode node = addStage(stage);
            addLink(stage, routeBetween(previous, node));
            addThreads(stage, node.center.x, previous.center);
            previous = std::move(node);
        }
        if (isTall_) addThreadKey();
    }

private:
    static constexpr double maxHeight = 290;
    // With this much height, threads are drawn large and have a key below them.
    static constexpr double tallHeight = 345;
    static constexpr double maxTallHeight = 370;
    static constexpr double titleHeight = 20;

    void addThreadKey() {
        const double y = area_.bottom() - smallToken / 2 - 2;
        Mark& mark = addMark(figure_, "thread-key", Role::note, Layer::labels, {},
                             "Each cell is a thread, which is working, blocked, or free.");
        double x = area_.x + clientWidth_ + 10;
        const auto add = [&](const std::string& text, const Style& style) {
            mark.add(text + "-cell", Box{around({x + 12, y}, {24, smallToken - 2}), 5}, style);
            mark.label(text, text + " thread", {x + 31, y}, size::small, Weight::medium, Ink::muted,
                       Anchor::start);
            x += (area_.width - clientWidth_) / 3;
        };
        add("working", outlined(Ink::request.soft(), Ink::request, 1.6));
        add("blocked", outlined(Ink::panel, Ink::candidate, 1.4, Dash::dashed));
        add("free", stroked(Ink::line, 1.2, Dash::dashed));
    }

    std::uint64_t waitingClients() const {
        const core::Answers& answers = world_.chain.answers;
        return world_.chain.asked - answers.served - answers.failed;
    }

    GraphNode addClient() {
        GraphNode node{{area_.x + clientWidth_ / 2, nodeY_}, radius_, step_.label("Clients")};
        const std::string waiting = text::count(waitingClients(), "call") + " open";
        std::vector<Note> notes = arrivalNotes(world_, "call");
        if (waitingClients() > 0) notes.push_back({waiting, Ink::candidate});
        if (const std::uint64_t failed = world_.chain.answers.failed; failed > 0)
            notes.push_back({text::count(failed, "call") + " failed", Ink::no, "calls.available"});
        if (const auto wait = waitNote(world_, world_.chain.answers, "calls.latency"))
            notes.push_back(*wait);
        addNotes(addNode(figure_, "callers", node, waiting + '.'), notes,
                 {6 - clientWidth_ / 2, radius_ + 4, clientWidth_ - 12,
                  area_.bottom() - nodeY_ - radius_ - 4});
        return node;
    }

    GraphNode addStage(std::size_t stage) {
        const ServerId id = serverAt(stage);
        const core::Stage& now = world_.chain.stages[stage];
        GraphNode node{
            {area_.x + clientWidth_ + stageWidth_ * (static_cast<double>(stage) + 0.5), nodeY_},
            radius_,
            step_.label(id)};
        node.isDown = !world_.cluster.up(id);
        const bool isWorking = now.busy > loads_[stage].blocked;
        node.state = node.isDown    ? "crashed"
                     : isWorking    ? "working"
                     : now.busy > 0 ? "blocked"
                                    : "idle";
        node.stateReveals = "SERVER.threads";
        node.ink = isWorking ? Ink::request : now.busy > 0 ? Ink::candidate : Ink::follower;
        addNode(figure_, {"server", step_.name(id)}, node,
                fmt::format("{} is {}.", node.name, node.state.text))
            .lit = step_.before.chain.stages[stage] != now;

        return node;
    }

    // The calls that are open across a link. A response travels back along it in no time.
    void addLink(std::size_t stage, const Flight& route) {
        const std::uint64_t open = stage == 0 ? waitingClients() : loads_[stage - 1].blocked;
        addArrow(figure_, {"way", stage}, route,
                 !world_.cluster.up(serverAt(stage)) ? Traffic::blocked
                 : open > 0                          ? Traffic::active
                                                     : Traffic::idle);
        const Point middle = between(route.from, route.to, 0.5);
        const std::string calls = text::count(open, "call");
        const std::string label =
            firstThatFitsPill({calls + " open", calls}, distance(route.from, route.to));
        if (stage > 0 && open > 0 && !label.empty()) {
            addPill(addMark(figure_, {"open", stage}, Role::decoration, Layer::labels, middle),
                    "count", label, {0, -19});
        }
        for (const Event& event : step_.events) {
            if (event.kind != &core::events.answered) continue;
            const Point offset{0, 15};
            Mark& mark = addMark(figure_, {"response", event.fields[0].value, stage},
                                 Role::decoration, Layer::packets, middle + offset);
            mark.flight = Flight{route.to + offset, mark.place, figure_.time, figure_.time};
            addVerdictDisc(mark, {}, 8, Ink::yes);
        }
    }

    std::vector<Note> threadNotes(std::size_t stage) const {
        const core::Stage& now = world_.chain.stages[stage];
        const StageLoad& load = loads_[stage];
        const std::uint32_t threads = world_.settings.threads;
        const std::string busy =
            firstThatFitsPill({fmt::format("{} of {} threads busy", now.busy, threads),
                               fmt::format("{}/{} threads", now.busy, threads)},
                              stageWidth_ + 2);
        std::vector<Note> notes{
            {busy, now.busy >= threads ? Ink::no : Ink::text, "SERVER.threads"}};
        if (now.waiting > 0) {
            notes.push_back(
                {fmt::format("{} queued at {}", now.waiting, step_.label(serverAt(stage))),
                 Ink::candidate, "calls.waiting"});
        }
        if (load.abandoned > 0) {
            notes.push_back(
                {fmt::format("({} timed out)", load.abandoned), Ink::muted, "calls.waiting"});
        }
        if (load.blocked > 0) {
            notes.push_back(
                {fmt::format("{} blocked on {}", load.blocked, step_.label(serverAt(stage + 1))),
                 Ink::candidate, "SERVER.threads"});
        }
        return notes;
    }

    void addThreads(std::size_t stage, double x, Point caller) {
        constexpr double maxWidth = 160;
        const double tokenHeight = isTall_ ? largeToken : smallToken;
        const double rowHeight = tokenHeight + 4;
        const double top = nodeY_ + radius_ + noteLineHeight + 11;
        const double width = std::min(stageWidth_ - 10, maxWidth);
        constexpr double notesHeight = 3 * noteLineHeight + 6;
        const double rows = isTall_                                               ? 3
                            : area_.bottom() - top >= 2 * rowHeight + notesHeight ? 2
                                                                                  : 1;
        const Rect cells{x - width / 2, top, width, rows * rowHeight};
        std::vector<Token> tokens;
        tokens.reserve(loads_[stage].threads.size());
        for (const core::Call& call : loads_[stage].threads) {
            const std::string number = std::to_string(call.number);
            if (call.stage > stage) {
                tokens.push_back({{"thread", call.number, stage},
                                  number,
                                  "A thread is waiting for the response to call " + number + '.',
                                  Ink::candidate,
                                  true});
                continue;
            }
            tokens.push_back(
                {{"call", call.number}, number, "Call " + number + " is being processed."});
            if (call.number > step_.before.asked) tokens.back().origin = caller;
        }
        const ItemId id("threads", step_.name(serverAt(stage)));
        addTokens(
            figure_, tokens,
            {id, cells, tokenHeight, world_.chain.stages[stage].busy, world_.settings.threads});
        const Rect notes{cells.x - 2, cells.bottom(), width + 4,
                         std::min(notesHeight, area_.bottom() - cells.bottom())};
        Mark& mark = addMark(figure_, id, Role::note, Layer::backdrop, {},
                             "The threads of " + step_.label(serverAt(stage)) + '.');
        const double cardTop = top - noteLineHeight - 5;
        addCard(mark, {cells.x - 3, cardTop, width + 6, notes.bottom() - cardTop});
        const std::string service = shortTime(world_.workAt(serverAt(stage), false)) + " per call";
        const bool isSlow = world_.cluster.machine(serverAt(stage)).slow > 1;
        mark.label("service", isSlow ? "slow: " + service : service, {x, cardTop + 10}, size::small,
                   Weight::medium, isSlow ? Ink::no : Ink::muted);
        addNotes(mark, threadNotes(stage), notes);
    }

    Figure& figure_;
    const Step& step_;
    const core::World& world_;
    bool isTall_;
    Rect area_;
    std::vector<StageLoad> loads_;
    double clientWidth_;
    double stageWidth_;
    double radius_;
    double nodeY_;
};

}  // namespace

Panel callsPanel(const Step& step) {
    const double width = std::max(415.0, 72 + 86.0 * step.after.settings.stages);
    return {"calls",
            {{Dock::center, {width, 178}, {620, 210}}},
            [step](Figure& figure, const Rect& area) { CallsPanel(figure, step, area).draw(); }};
}

}  // namespace lockstep::figures::queue

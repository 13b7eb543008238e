// SPDX-License-Identifier: GPL-3.0-or-later
// The path of a call: clients, retry and breaker in their order, load balancer and servers. An open
// call is a token, either at the server that has its request or at the retry while it backs off.
#include <fmt/format.h>

#include "balance/health.h"
#include "drawing/bounds.h"
#include "figures/balance/scene.h"
#include "figures/breaker/scene.h"
#include "figures/system/scene.h"
#include "system/night.h"

namespace lockstep::figures::system {
namespace {

enum class Stage : std::uint8_t { clients, retry, breaker, balancer };

constexpr double minColumnWidth = 76;
constexpr std::size_t maxServersPerColumn = 7;

std::vector<Stage> stagesOf(const core::World& world) {
    std::vector<Stage> stages{Stage::clients};
    if (world.clients.settings.attempts > 1 || world.clients.ghosts.retries > 0)
        stages.push_back(Stage::retry);
    if (world.settings.guarded)
        stages.insert(world.outside() ? stages.end() : stages.begin() + 1, Stage::breaker);
    stages.push_back(Stage::balancer);
    return stages;
}

std::size_t serverColumns(const core::World& world) {
    return (world.pool.servers.size() + maxServersPerColumn - 1) / maxServersPerColumn;
}

// What the breaker bases its next decision on. Its own clock only advances when it is used.
Note breakerReason(const breaker::World& guard, lockstep::Time now) {
    const breaker::Breaker& one = breaker::shownBreaker(guard);
    if (one.state == breaker::State::open) {
        const lockstep::Time left = breaker::waitEnds(one, guard.rules) - now;
        return {left.count() <= 0 ? "next call is a probe" : "probe in " + shortTime(left), Ink::no,
                "until"};
    }
    if (one.state == breaker::State::forcedOpen) return {"forced open", Ink::no};
    if (one.state == breaker::State::disabled) return {"all calls pass"};
    if (one.state == breaker::State::halfOpen) {
        return {fmt::format("{} of {} sent", one.probesLetThrough,
                            text::count(guard.rules.probes, "probe")),
                Ink::candidate, "probes"};
    }
    if (guard.rules.trip == breaker::Trip::consecutive) {
        return {fmt::format("{} of {} in a row", one.failuresInARow,
                            text::count(guard.rules.amount, "failure")),
                one.failuresInARow > 0 ? Ink::no : Ink::muted, "failures"};
    }
    const breaker::Tally tally = one.window.tally(guard.rules, now);
    return {fmt::format("{} of {} failed", tally.failures, text::count(tally.calls, "call")),
            tally.failures > 0 ? Ink::no : Ink::muted, "failures"};
}

Token callToken(std::uint64_t call, Phrase description) {
    return {{"call", call}, std::to_string(call), std::move(description)};
}

class RequestsPanel {
public:
    RequestsPanel(Figure& figure, const Scene& scene, const Rect& area)
        : figure_(figure),
          scene_(scene),
          world_(scene.world),
          area_(area),
          stages_(stagesOf(world_)),
          columns_(serverColumns(world_)) {
        constexpr double minTrayWidth = 120;
        const auto stages = static_cast<double>(stages_.size());
        const double serverWeight = 0.55 + 0.65 * static_cast<double>(columns_);
        const double spare = area.width - minColumnWidth * (stages + serverWeight);
        // The queue in front of each server goes beside it if there is room, and else below it.
        const bool hasTrays = world_.pool.settings.service && !world_.hasShards() &&
                              columns_ == 1 && spare >= minTrayWidth;
        trayWidth_ = hasTrays ? std::clamp(spare * 0.6, minTrayWidth, 240.0) : 0;
        columnWidth_ = (area.width - trayWidth_) / (stages + serverWeight);
        radius_ = std::clamp(columnWidth_ * 0.31, 25.0, 38.0);
        const double left = area.x + columnWidth_ * stages;
        pool_ = {left, area.y + columnTitleHeight, area.right() - trayWidth_ - left,
                 area.height - columnTitleHeight};
        rowHeight_ = pool_.height / static_cast<double>(servers());
        serverRadius_ =
            columns_ > 1 ? 16 : std::clamp(rowHeight_ * (hasTrays ? 0.42 : 0.26), 16.0, radius_);
        hasTokensBelow_ = !hasTrays && columns_ == 1 && rowHeight_ >= 2 * serverRadius_ + 44;
        // Level with the middle server.
        middle_ = (serverCenter(0).y + serverCenter(servers() - 1).y) / 2;
    }

    void draw() {
        for (std::size_t i = 0; i < stages_.size(); ++i) {
            if (i > 0) addStageLink(i);
            switch (stages_[i]) {
                case Stage::clients: addClients(stageCenter(i)); break;
                case Stage::retry: addRetry(stageCenter(i)); break;
                case Stage::breaker: addBreaker(stageCenter(i)); break;
                case Stage::balancer: addBalancer(stageCenter(i)); break;
            }
        }

        addColumnTitle(figure_, "servers", text::noun(servers(), "Server"),
                       {pool_.center().x,
                        world_.hasShards() ? area_.y
                                           : std::max(area_.y, serverCenter(0).y - serverRadius_ -
                                                                   columnTitleHeight - 4)});
        const std::vector<std::vector<Token>> tokens = requestTokens();
        for (std::size_t i = 0; i < servers(); ++i)
            addServer(serverAt(i), tokens[i]);
        if (!world_.night.began) return;
        const std::string time = core::timeOfNight(world_);
        addMark(figure_, "clock", Role::note, Layer::labels, area_.corner(), "It is " + time + '.')
            .label("time", time, {4, 12}, size::title, Weight::bold, Ink::text, Anchor::start);
    }

private:
    std::size_t servers() const { return world_.pool.servers.size(); }

    Point stageCenter(std::size_t index) const {
        return {area_.x + columnWidth_ * (static_cast<double>(index) + 0.5), middle_};
    }

    // Several columns of servers are staggered, so that arrows pass between them.
    Point serverCenter(std::size_t index) const {
        const double width = pool_.width / static_cast<double>(columns_);
        const double inRow = trayWidth_ > 0 || columns_ > 1 || servers() == 1
                                 ? rowHeight_ / 2 - (rowHeight_ > 150 ? nodeLift : 0)
                                 : centerInRow(rowHeight_, serverRadius_);
        return {pool_.x + width * (static_cast<double>(index % columns_) + 0.5),
                pool_.y + rowHeight_ * static_cast<double>(index) + inRow};
    }

    bool isLoaded() const { return world_.clients.settings.arrivals.has_value(); }
    bool isOpen() const {
        const breaker::State state = breaker::shownBreaker(world_.guard).state;
        return world_.settings.guarded && figures::breaker::isOpenLike(state);
    }

    void addStageLink(std::size_t to) {
        const auto before = stages_.begin() + static_cast<std::ptrdiff_t>(to);
        const bool isBehindBreaker = std::find(stages_.begin(), before, Stage::breaker) != before;
        Traffic traffic =
            isLoaded() || scene_.anyPicked() || scene_.refused ? Traffic::active : Traffic::idle;
        if (isBehindBreaker && (isOpen() || scene_.refused)) {
            const bool isRefusedHere = stages_[to - 1] == Stage::breaker && scene_.refused;
            traffic = isRefusedHere ? Traffic::blocked : Traffic::unused;
        }
        const Point rim{radius_, 0};
        addArrow(figure_, {"way", to}, {stageCenter(to - 1) + rim, stageCenter(to) - rim}, traffic);
    }

    // A node that holds an icon, so its title is above it.
    Mark& addStage(const char* id, const std::string& title, Point center, Ink ink,
                   const std::vector<Note>& notes, double notesTop = 8) {
        const std::string label = world_.setup->label(title);
        Phrase description = label + '.';
        for (const Note& note : notes) {
            const std::string sentence = ' ' + note.text + '.';
            description += revealing(note.reveals, sentence);
        }
        Mark& mark = addNode(figure_, id, {center, radius_, "", {}, ink}, std::move(description));
        const auto lines = wrapped(label, columnWidth_ - 4, size::label, Weight::semibold, 4);
        for (std::size_t i = 0; i < lines.size(); ++i) {
            const double y = -radius_ - 1 - 15 * static_cast<double>(lines.size() - i);
            mark.label("title-" + std::to_string(i), lines[i], {0, y}, size::label,
                       Weight::semibold, Ink::text);
        }
        const double top = radius_ + notesTop;
        addNotes(mark, notes,
                 {3 - columnWidth_ / 2, top, columnWidth_ - 6, area_.bottom() - center.y - top});
        return mark;
    }

    void addClients(Point center) {
        constexpr std::int64_t million = 1'000'000;
        std::vector<Note> notes;
        if (const auto& rate = world_.clients.settings.arrivals) {
            notes.push_back({'~' + text::fixedPoint(*rate, million) + " calls/s", Ink::text});
        } else {
            notes.push_back({text::count(world_.calls(), "call"), Ink::text});
        }
        if (world_.answered() > 0)
            notes.push_back({fmt::format("{} succeeded", world_.answered()), Ink::yes, "goodput"});
        // Only these two policies are compared by the calls that they favor.
        using Shed = decltype(world_.settings.shed);
        const Shed shed = world_.settings.shed;
        if (world_.answered() > 0 && (shed == Shed::priority || shed == Shed::queue)) {
            notes.push_back({fmt::format("({} priority)", world_.importantDone), Ink::yes,
                             "goodput.important"});
        }
        if (world_.errors() > 0)
            notes.push_back({fmt::format("{} failed", world_.errors()), Ink::no, "gaveup"});
        if (world_.degraded > 0)
            notes.push_back(
                {fmt::format("{} degraded", world_.degraded), Ink::candidate, "degraded"});
        addPeople(addStage("clients", "Clients", center, Ink::follower, notes), {0, 1});
    }

    void addRetry(Point center) {
        const retry::World& clients = world_.clients;
        const std::uint32_t rate = clients.rates.retries.at(world_.cluster.now);
        std::vector<Note> notes{{"up to " + text::count(clients.settings.attempts, "attempt")}};
        if (isLoaded()) {
            notes.push_back({text::count(rate, "retry", "retries") + "/s",
                             rate > 0 ? Ink::candidate : Ink::muted, "retries"});
        } else {
            notes.push_back(
                {text::count(clients.ghosts.retries, "retry", "retries"), Ink::text, "retries"});
        }
        if (clients.settings.budget) {
            notes.push_back({fmt::format("budget: {}", clients.allowance.budget / retry::token),
                             Ink::muted, "budget-left"});
        } else if (clients.settings.throttle) {
            notes.push_back({text::count(clients.allowance.throttle / retry::token, "token"),
                             Ink::muted, "tokens"});
        }
        const Ink ink = clients.retries.empty() ? Ink::follower : Ink::candidate;
        Mark& mark = addStage("retry", "Retry", center, ink, notes);
        mark.lit = clients.ghosts.retries != scene_.before.clients.ghosts.retries;
        const double loop = radius_ * 0.45;
        mark.add("loop", Arc{{}, loop, 60, 300}, stroked(ink, 2.6));
        mark.add("loop-head", arrowHead({3, -loop}, {1, 0.2}, 10, 11), filled(ink));
        addBackoffs(center);
    }

    // Above the retry: the calls that are waiting for their next attempt, the soonest first.
    void addBackoffs(Point center) {
        std::vector<std::pair<Timer, retry::Slot>> waiting;
        world_.clients.retries.visit(
            [&](const auto& entry) { waiting.emplace_back(entry.timer, entry.number); });
        if (waiting.empty()) return;
        std::sort(waiting.begin(), waiting.end(), [](const auto& a, const auto& b) {
            return std::pair(a.first.due, a.first.order) < std::pair(b.first.due, b.first.order);
        });
        std::vector<Token> tokens;
        for (const auto& [timer, slot] : waiting) {
            if (tokens.size() == maxTokens) break;
            const auto call = world_.clients.calls[slot].number;
            tokens.push_back(callToken(call, fmt::format("Call {} is backing off.", call)));
            tokens.back().ink = Ink::candidate;
            tokens.back().timer = countdownOf(timer);
        }
        const double width = std::min(1.9 * columnWidth_, 150.0);
        const Rect tray{center.x - width / 2, std::max(area_.y, center.y - radius_ - 88), width,
                        44};
        const std::string title = text::count(waiting.size(), "call") + " backing off";
        Mark& mark = addMark(figure_, "waiting", Role::note, Layer::links, {}, title + '.');
        addCard(mark, tray);
        mark.add("stem", segment({center.x, tray.bottom()}, {center.x, center.y - radius_ - 24}),
                 stroked(Ink::line, 1.3));
        mark.label("title", title, {center.x, tray.y + 10}, size::small, Weight::semibold,
                   Ink::candidate);
        addTokens(figure_, tokens,
                  {"waiting",
                   {tray.x + 3, tray.y + 20, tray.width - 6, smallToken + 1},
                   smallToken,
                   waiting.size()});
    }

    void addBreaker(Point center) {
        const breaker::Breaker& one = breaker::shownBreaker(world_.guard);
        const Ink ink = figures::breaker::inkOf(one.state);
        std::vector<Note> notes{breakerReason(world_.guard, world_.cluster.now)};
        if (world_.refused > 0)
            notes.push_back({fmt::format("{} rejected", world_.refused), Ink::text, "refused"});
        Mark& mark = addStage("breaker", "Circuit breaker", center, ink, notes, 30);
        mark.lit = one.state != breaker::shownBreaker(scene_.before.guard).state;
        const std::string state =
            one.state == breaker::State::forcedOpen ? "open" : breaker::stateText(one.state);
        mark.description += revealing("state", " It is " + state + '.');
        addPill(mark, "state", state, {0, radius_ + 18}, ink, "state");
        figures::breaker::addSwitch(mark, one.state, {0, isOpen() ? 6.0 : 0.0}, radius_ * 1.05);
        const lockstep::Time end = breaker::waitEnds(one, world_.guard.rules);
        if (one.state != breaker::State::open || end <= world_.cluster.now) return;
        const lockstep::Time start = end - world_.guard.rules.wait - one.waitShift;
        Part& ring = mark.add("wait", Arc{{}, radius_}, stroked(ink, 6));
        ring.countdown = Countdown{start.count(), end.count()};
        ring.reveals = "until";
    }

    void addBalancer(Point center) {
        std::vector<Note> notes{{figures::balance::policyName(world_.pool.settings.policy)}};
        if (isLoaded()) {
            notes.push_back({text::count(world_.load.at(world_.cluster.now), "request") + "/s",
                             Ink::text, "load"});
        } else {
            notes.push_back(
                {text::count(world_.pool.asked, "request") + " sent", Ink::text, "requests"});
        }
        if (world_.shed > 0)
            notes.push_back({fmt::format("{} shed", world_.shed), Ink::no, "shed"});
        Mark& mark = addStage("balancer", "Load balancer", center, Ink::follower, notes);
        const Point hub{-radius_ * 0.45, 0};
        mark.add("hub", Circle{hub, 4}, filled(Ink::follower));
        for (const int degrees : {55, 90, 125}) {
            const std::string key = std::to_string(degrees);
            const Point end = onCircle(hub, radius_ * 0.85, degrees);
            mark.add("spoke-" + key, segment(hub, end), stroked(Ink::follower, 2));
            mark.add("end-" + key, Circle{end, 3}, filled(Ink::follower));
        }
    }

    // By server: first the requests that are being served, and then the queue in arrival order.
    std::vector<std::vector<Token>> requestTokens() const {
        std::vector<balance::Slot> slots;
        for (balance::Slot slot = 0; slot < world_.journeys.size(); ++slot)
            if (world_.journeys[slot].request != 0) slots.push_back(slot);
        const auto& requests = world_.pool.requests;
        std::sort(slots.begin(), slots.end(), [&](balance::Slot a, balance::Slot b) {
            return std::pair(requests[a].waits, requests[a].number) <
                   std::pair(requests[b].waits, requests[b].number);
        });
        std::vector<std::vector<Token>> tokens(world_.pool.servers.size());
        for (const balance::Slot slot : slots) {
            std::vector<Token>& list = tokens[requests[slot].server.index];
            if (list.size() == maxTokens) continue;
            const core::Journey journey = world_.journeys[slot];
            const retry::Attempt& attempt = world_.clients.attempts[journey.attempt];
            if (attempt.abandoned) {
                list.push_back({{"abandoned", journey.request},
                                "×",
                                "A request whose client has given up.",
                                Ink::no,
                                true});
                continue;
            }
            list.push_back(callToken(
                attempt.call, fmt::format("Attempt {} of call {}.", attempt.number, attempt.call)));
            if (journey.request > scene_.before.pool.asked) list.back().origin = stageCenter(0);
        }
        return tokens;
    }

    Note serverNote(ServerId id) const {
        const balance::Server& server = world_.pool.server(id);
        const std::string label = world_.setup->label(id);
        if (server.conns == 0 && !balance::healthy(world_.pool, id))
            return {"out of rotation", Ink::candidate, "health.SERVER"};
        if (!isLoaded() && trayWidth_ == 0) {
            const char* verb = world_.cluster.up(id) ? " received" : " sent here";
            return {text::count(server.picks, "request") + verb, Ink::text, "requests"};
        }
        const std::string open = trayWidth_ > 0 ? text::count(server.conns, "request")
                                                : fmt::format("{} open", server.conns);
        return {open + " at " + label, server.waiting > 0 ? Ink::candidate : Ink::muted,
                "active.SERVER"};
    }

    void addServer(ServerId id, const std::vector<Token>& tokens) {
        const balance::Server& server = world_.pool.server(id);
        const std::string& name = world_.setup->name(id);
        const Point center = serverCenter(id.index);
        const bool isUp = world_.cluster.up(id);
        const bool isInRotation = balance::healthy(world_.pool, id);
        const bool isUsed = scene_.picked[id.index] || (isLoaded() && !isOpen());
        const Point exit = stageCenter(stages_.size() - 1) + Point{radius_, 0};
        const double turnX = servers() == 1 ? exit.x : pool_.x;
        addElbow(figure_, {"way", name}, {exit, center - Point{serverRadius_, 0}}, turnX,
                 !isInRotation ? Traffic::unused
                 : !isUp       ? Traffic::blocked
                 : isUsed      ? Traffic::active
                               : Traffic::idle);

        const char* state = server.hangs ? "hung" : server.conns > 0 ? "busy" : "idle";
        const double below =
            std::min(rowHeight_ - serverRadius_, area_.bottom() - center.y) - serverRadius_ - 4;
        MachineLook look{center, serverRadius_, revealing("state.SERVER", state, "?")};
        if (trayWidth_ == 0) look.notes = {serverNote(id)};
        const double tokenSpace = hasTokensBelow_ ? smallToken + 4 : 0;
        look.noteSpace = {pool_.width - 4, columns_ > 1 ? 0 : below - tokenSpace};
        Mark& mark = addMachine(figure_, world_, id, std::move(look));
        mark.lit = scene_.picked[id.index];
        if (server.hangs && isUp) {
            mark.add("hung", Circle{{}, serverRadius_}, stroked(Ink::no, 4, Dash::dashed)).reveals =
                "state.SERVER";
        }
        if (hasTokensBelow_) {
            const double top = std::max(boundsOf(mark).bottom(), center.y + serverRadius_ + 18) + 2;
            const double width = std::min(pool_.width - 8, 38.0 * server.conns);
            addTokens(figure_, tokens,
                      {{"requests", name},
                       {center.x - width / 2, top, width, smallToken + 1},
                       smallToken,
                       server.conns});
        }
        if (trayWidth_ > 0) addTray(id, tokens);
    }

    void addTray(ServerId id, const std::vector<Token>& tokens) {
        constexpr double titleHeight = 20;
        const Point server = serverCenter(id.index);
        const double left = server.x + serverRadius_ + 12;
        const double height = std::clamp(rowHeight_ - 6, titleHeight + smallToken + 3,
                                         titleHeight + 3 * (smallToken + 4) + 2);
        const Rect tray{left, server.y - height / 2, area_.right() - left, height};
        const Note note = serverNote(id);
        const ItemId item("requests", world_.setup->name(id));
        Mark& mark = addMark(figure_, item, Role::note, Layer::links, {},
                             "The requests at " + world_.setup->label(id) + '.');
        mark.add("stem", segment({server.x + serverRadius_, server.y}, {left, server.y}),
                 stroked(Ink::line, 1.3));
        addCard(mark, tray);
        mark.label("count",
                   revealing(note.reveals, note.text, "Requests at " + world_.setup->label(id)),
                   {tray.center().x, tray.y + 11}, size::small, Weight::semibold, note.ink);
        addTokens(figure_, tokens,
                  {item,
                   {tray.x + 4, tray.y + titleHeight, tray.width - 8, height - titleHeight - 2},
                   smallToken,
                   world_.pool.server(id).conns});
    }

    Figure& figure_;
    const Scene& scene_;
    const core::World& world_;
    Rect area_;
    std::vector<Stage> stages_;
    std::size_t columns_;  // of servers
    double trayWidth_ = 0;
    double columnWidth_ = 0;
    double radius_ = 0;
    double middle_ = 0;
    Rect pool_;
    double rowHeight_ = 0;
    double serverRadius_ = 0;
    bool hasTokensBelow_ = false;
};

}  // namespace

Panel requestsPanel(const Scene& scene) {
    const core::World& world = scene.world;
    const auto columns = static_cast<double>(serverColumns(world));
    const double width =
        minColumnWidth * (static_cast<double>(stagesOf(world).size()) + 0.55 + 0.65 * columns);
    const double rows = static_cast<double>(world.pool.servers.size()) / columns;
    const double height = std::max(230.0, columnTitleHeight + 46 * rows);
    const Size preferred{world.hasShards() ? width : 600, rows > 1 ? 330.0 : height};
    return {
        "requests",
        {{Dock::center, {width, height}, preferred}},
        [scene](Figure& figure, const Rect& area) { RequestsPanel(figure, scene, area).draw(); }};
}

}  // namespace lockstep::figures::system

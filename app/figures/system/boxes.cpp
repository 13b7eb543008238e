// SPDX-License-Identifier: GPL-3.0-or-later
// What a call meets: the clients, retry and breaker in their order, the balancer and its servers.
#include <algorithm>

#include "balance/health.h"
#include "drawing/bounds.h"
#include "figures/breaker/scene.h"
#include "figures/system/scene.h"

namespace lockstep::figures::system {
namespace {

// A centered line of small text in a box.
Part& addLine(Mark& mark, std::string key, const std::string& text, const Rect& box, double y) {
    return mark.write(std::move(key), elided(text, box.width - 12, size::small), {box.width / 2, y},
                      size::small, Weight::regular, Ink::muted, Anchor::middle);
}

void addLines(Mark& mark, const std::vector<std::string>& lines, const Rect& box) {
    for (std::size_t i = 0; i < lines.size(); ++i)
        addLine(mark, "line-" + std::to_string(i), lines[i], box, 41 + 15 * static_cast<double>(i));
}

std::string backoffWords(const retry::Settings& settings) {
    const char* const kinds[] = {"constant", "linear", "exponential"};
    return std::string(kinds[static_cast<std::size_t>(settings.backoff)]) + ", " +
           toText(settings.base);
}

std::string limitWords(const retry::World& clients) {
    if (clients.settings.budget)
        return "budget: " + std::to_string(clients.allowance.budget / retry::token) + " left";
    if (clients.settings.throttle)
        return "throttle: " + std::to_string(clients.allowance.throttle / retry::token) + " left";
    return "no budget";
}

// A part's own clock stands at its last turn: the time of the whole is given beside it.
std::string stateLine(const breaker::World& guard, lockstep::Time now) {
    const breaker::Breaker& one = breaker::shownBreaker(guard);
    if (one.state == breaker::State::open) {
        const lockstep::Time left = breaker::waitEnds(one, guard.rules) - now;
        return left.count() <= 0 ? "its wait is over" : "another " + shortTime(left);
    }
    if (one.state == breaker::State::forcedOpen) return "opened by hand";
    if (one.state == breaker::State::halfOpen)
        return "probes: " + std::to_string(one.probesLetThrough) + " of " +
               std::to_string(guard.rules.probes);
    if (guard.rules.trip == breaker::Trip::consecutive)
        return "failed in a row: " + std::to_string(one.failuresInARow) + '/' +
               std::to_string(guard.rules.amount);
    const breaker::Tally tally = one.window.tally(guard.rules, now);
    return std::to_string(tally.failures) + " of " + std::to_string(tally.calls) + " failed";
}

const char* switchWords(breaker::State state) {
    switch (state) {
        case breaker::State::closed:
        case breaker::State::disabled: return "Everything passes.";
        case breaker::State::halfOpen: return "A few pass, to find out.";
        case breaker::State::open:
        case breaker::State::forcedOpen: return "Nothing passes.";
    }
    return "";
}

// How far it is to opening: a bar of failures, and the stroke at which it opens. While it is open,
// what is left of its wait.
void addGauge(Mark& mark, const breaker::World& guard, lockstep::Time now, const Rect& rect) {
    const breaker::Breaker& one = breaker::shownBreaker(guard);
    const bool waits = one.state == breaker::State::open;
    double share = static_cast<double>(one.failuresInARow);
    double threshold = static_cast<double>(guard.rules.amount);
    double whole = threshold;
    if (waits) {
        share = static_cast<double>((breaker::waitEnds(one, guard.rules) - now).count());
        const lockstep::Duration wait = guard.rules.wait + one.waitShift;
        whole = std::max(1.0, static_cast<double>(wait.count()));
    } else if (guard.rules.trip != breaker::Trip::consecutive) {
        const breaker::Tally tally = one.window.tally(guard.rules, now);
        share = tally.failures;
        whole = std::max(1.0, static_cast<double>(tally.calls));
        threshold = whole * static_cast<double>(guard.rules.failureRate) / 1e6;
    }
    const double full = rect.width * std::min(1.0, share / whole);
    mark.add("gauge-room", Box{rect, 4}, filled(Ink::panel));
    const Rect bar{rect.x, rect.y, full, rect.height};
    if (full > 0) mark.add("gauge", Box{bar, 4}, filled(Ink::no)).reveals = "state";
    if (waits) return;
    const double x = rect.x + rect.width * std::min(1.0, threshold / whole);
    mark.add("gauge-threshold", segment({x, rect.y - 3}, {x, rect.bottom() + 3}),
             stroked(Ink::text, 2));
}

Mark boxMark(const ItemId& id, const Rect& rect, const std::string& title, Ink ink, bool strong) {
    Mark mark = markAt(id, Role::node, Layer::nodes, rect.corner(), title);
    mark.add("body", Box{{0, 0, rect.width, rect.height}, 10},
             strong ? outlined(ink.soft(), ink, 2.5) : outlined(Ink::panel, ink, 1.5));
    mark.write("title", elided(title, rect.width - 12, size::body, Weight::semibold),
               {rect.width / 2, 22}, size::body, Weight::semibold, Ink::text, Anchor::middle);
    return mark;
}

void addClients(Figure& figure, const Scene& scene, const Rect& rect) {
    const core::World& world = scene.world;
    Mark mark = boxMark("clients", rect, "Clients", Ink::follower, false);
    std::vector<std::string> lines{text::count(world.calls(), "call"),
                                   std::to_string(world.calls() - world.ended()) + " open",
                                   "✓ " + std::to_string(world.answered()) + " done",
                                   "× " + std::to_string(world.errors()) + " given up"};
    const bool showsDegraded = world.hasFallback() || world.degraded > 0;
    if (showsDegraded) lines.push_back(std::to_string(world.degraded) + " degraded");
    addLines(mark, lines, rect);
    // In a short box the extra line takes the icon's place.
    constexpr double heightForBoth = 160;
    if (!showsDegraded || rect.height >= heightForBoth)
        addPeople(mark, {rect.width / 2, rect.height - 26});
    mark.description = "The clients made " + text::count(world.calls(), "call") + '.';
    figure.marks.push_back(std::move(mark));
}

void addRetry(Figure& figure, const Scene& scene, const Rect& rect) {
    const retry::World& clients = scene.world.clients;
    Mark mark = boxMark("retry", rect, "↻ Retry", Ink::candidate, false);
    mark.lit = clients.ghosts.retries != scene.before.clients.ghosts.retries;
    addLines(mark,
             {clients.settings.attempts == 1
                  ? "one attempt"
                  : "up to " + std::to_string(clients.settings.attempts) + " attempts",
              backoffWords(clients.settings), limitWords(clients),
              text::count(clients.ghosts.retries, "retry", "retries") + " so far"},
             rect);
    if (clients.retries.empty())
        addQuiet(mark, "A call that failed waits here for its next attempt.",
                 {0, gateWords, rect.width, rect.height - gateWords});
    mark.description = "Retries so far: " + std::to_string(clients.ghosts.retries) + '.';
    figure.marks.push_back(std::move(mark));
}

void addBreaker(Figure& figure, const Scene& scene, const Rect& rect) {
    const breaker::World& guard = scene.world.guard;
    const breaker::State state = breaker::shownBreaker(guard).state;
    const Ink ink = figures::breaker::inkOf(state);
    Mark mark = boxMark("breaker", rect, "Breaker", ink, true);
    mark.lit = state != breaker::shownBreaker(scene.before.guard).state;
    mark.write("state", breaker::stateText(state), {rect.width / 2, 43}, size::heading,
               Weight::bold, ink, Anchor::middle);
    addLine(mark, "progress", stateLine(guard, scene.world.cluster.now), rect, 62).reveals =
        "state";
    addGauge(mark, guard, scene.world.cluster.now, {10, 72, rect.width - 20, 8});
    addLine(mark, "refused", std::to_string(scene.world.refused) + " refused", rect, 98);
    // The same switch as in the breaker's own picture.
    figures::breaker::addSwitch(mark, state, {rect.width / 2, rect.height * 0.76},
                                std::min(rect.width * 0.55, 1.5 * (rect.height * 0.76 - 106)));
    const bool hasWaited =
        state == breaker::State::open &&
        breaker::waitEnds(breaker::shownBreaker(guard), guard.rules) <= scene.world.cluster.now;
    addQuiet(mark, hasWaited ? "The next passes." : switchWords(state),
             {0, rect.height * 0.76 + 8, rect.width, rect.height * 0.24 - 8}, "state");
    mark.description = std::string("The breaker is ") + breaker::stateText(state) +
                       "; it refused " + std::to_string(scene.world.refused) + '.';
    figure.marks.push_back(std::move(mark));
}

// The policy's name, as its dial has it.
std::string policyName(const core::World& world) {
    for (const DialInfo& dial : lockstep::balance::Topic::info().dials) {
        if (dial.name == "policy")
            return dial.choices[static_cast<std::size_t>(world.pool.settings.policy)];
    }
    return "";
}

struct Look {
    Ink ink = Ink::follower;
    std::string words;
    bool down = false;
};

Look lookOf(const core::World& world, ServerId id) {
    const balance::Server& server = world.pool.server(id);
    if (!world.cluster.up(id)) return {Ink::down, "× crashed", true};
    if (server.hangs) return {Ink::no, "! hangs", false};
    if (!balance::healthy(world.pool, id))
        return {Ink::candidate, std::string("! ") + balance::healthText(world.pool, id), false};
    const int slow = world.cluster.machine(id).slow;
    if (slow > 1) return {Ink::candidate, std::to_string(slow) + " times slower", false};
    return {Ink::follower, "✓ up", false};
}

void addServer(Figure& figure, const Scene& scene, ServerId id, const Rect& rect) {
    const core::World& world = scene.world;
    const balance::Server& server = world.pool.server(id);
    const std::string name = world.setup->name(id);
    const Look look = lookOf(world, id);
    Mark& mark =
        addMark(figure, {"server", name}, Role::node, Layer::nodes, rect.corner(),
                name + ": " + look.words + ", " + text::count(server.conns, "request") + " open.");
    mark.lit = scene.picked[id.index];
    mark.add("body", Box{{0, 0, rect.width, rect.height}, 8},
             outlined(Ink::panel, mark.lit ? Ink::accent : look.ink, mark.lit ? 2.5 : 1.5,
                      look.down ? Dash::dashed : Dash::solid));
    // How it is comes first; the counts stand where there is room, beside it or at the foot.
    const std::string words = "  " + look.words;
    const double room = rect.width - 16 - textWidth(words, size::label, Weight::semibold);
    const std::string state =
        Names(*world.setup).shortened(name, room, size::label, Weight::semibold) + words;
    const std::string counts =
        text::count(server.picks, "pick") + " · " + std::to_string(server.waiting) + " wait";
    const double stateWidth = textWidth(state, size::label, Weight::semibold);
    const bool beside = stateWidth + textWidth(counts, size::small) + 32 <= rect.width;
    mark.write("name", elided(state, rect.width - 16, size::label, Weight::semibold), {8, 16},
               size::label, Weight::semibold, look.ink);
    if (beside || rect.height >= serverHead + tokenStep + serverFoot)
        mark.write("counts", counts, {rect.width - 8, beside ? 15 : rect.height - 7}, size::small,
                   Weight::regular, Ink::muted, Anchor::end);
    if (server.conns == 0 && world.cluster.up(id))
        addQuiet(mark, "no request", {0, serverHead, rect.width, rect.height - serverHead});
}

std::vector<Rect> placeServers(std::size_t count, const Rect& area) {
    const std::size_t columns = serverColumns(count);
    const std::size_t rows = serverRows(count);
    std::vector<Rect> servers;
    const double room = area.height / static_cast<double>(rows);
    const double tall = std::min(room - 8, 150.0);
    const double step = std::min(room, tall + 16);
    const double wide = (area.width + 8) / static_cast<double>(columns);
    for (std::size_t i = 0; i < count; ++i) {
        const double y = area.center().y + step * (static_cast<double>(i / columns) -
                                                   static_cast<double>(rows - 1) / 2);
        servers.push_back(
            {area.x + wide * static_cast<double>(i % columns), y - tall / 2, wide - 8, tall});
    }
    return servers;
}

void addBalancer(Figure& figure, const Scene& scene, const Rect& rect) {
    const auto& pool = scene.world.pool;
    Mark mark = boxMark("balancer", rect, "Balancer", Ink::leader, true);
    mark.description = "The balancer has forwarded " + text::count(pool.picked, "request") + '.';
    addLines(mark,
             wrapped(policyName(scene.world), rect.width - 12, size::small, Weight::regular, 4),
             rect);
    figure.marks.push_back(std::move(mark));
    // A separate mark, because it changes with every request.
    Mark& sent = addMark(figure, {"balancer", "count"}, Role::decoration, Layer::labels,
                         {rect.center().x, rect.y});
    sent.of = "balancer";
    sent.write("count", text::count(pool.asked, "request"), {0, rect.height - 10}, size::small,
               Weight::semibold, Ink::text, Anchor::middle);
}

// The arrow from the caller panel, which is either to the left of this one or above it.
void addWayIn(Figure& figure, const Scene& scene, const Rect& balancer, const Rect& area) {
    const bool breakerIsLast = scene.world.settings.guarded && scene.retryFirst();
    const Mark* gate = findMark(figure, breakerIsLast ? "breaker" : "retry");
    if (!gate) return;
    const Rect last = boundsOf(*gate);
    if (last.right() < balancer.x) {
        const double y = balancer.center().y;
        addWay(figure, "third", {last.right(), y}, {balancer.x, y}, scene.anyPicked());
        return;
    }
    const Point start{last.center().x, last.bottom()};
    const Point turn{balancer.center().x, (start.y + area.y + 4) / 2};
    Mark& way = addWay(figure, "third", turn, {turn.x, balancer.y}, scene.anyPicked());
    way.add("bend", segment(start, {start.x, turn.y}).lineTo(turn), way.parts.front().style);
}

// Joins the servers to the line that leads down to the order queue. Its place is where that starts.
void addWayOut(Figure& figure, const std::vector<Rect>& servers, double right, double x) {
    const Point start{x, servers.front().center().y};
    Path stubs;
    for (const Rect& server : servers) {
        const double y = server.center().y - start.y;
        stubs.moveTo({right - x, y}).lineTo({0, y});
    }
    addMark(figure, {"way", "out"}, Role::decoration, Layer::links, start)
        .add("stubs", stubs, stroked(Ink::line, 1.5));
}

}  // namespace

void addQuiet(Mark& mark, const std::string& text, const Rect& area, std::string_view reveals) {
    const auto lines = wrapped(text, area.width - 20, size::small, Weight::regular, 4);
    const double step = 15;
    const double high = step * static_cast<double>(lines.size());
    if (high > area.height) return;
    double y = area.y + (area.height - high) / 2 + 11;
    for (std::size_t i = 0; i < lines.size(); ++i, y += step)
        mark.write("quiet-" + std::to_string(i), lines[i], {area.center().x, y}, size::small,
                   Weight::regular, Ink::muted, Anchor::middle)
            .reveals = reveals;
}

Mark& addWay(Figure& figure, std::string_view name, Point from, Point to, bool lit, bool blocked) {
    Mark& mark = addMark(figure, {"way", name}, Role::link, Layer::links, {0, 0},
                         blocked ? "Refused here." : "Calls that pass go this way.");
    mark.lit = lit;
    const Ink ink = blocked ? Ink::no : lit ? Ink::accent : Ink::line;
    const Point direction = unit(to - from);
    const Point tip = to - direction * 6;
    const Point stop = between(from, to, 0.5);
    const double width = lit || blocked ? 3 : 1.5;
    mark.add("line", segment(from, blocked ? stop : tip), stroked(ink, width));
    if (blocked) {
        mark.add("cross", crossGlyph(stop + direction * 5, 6), stroked(ink, 3));
    } else {
        mark.add("head", arrowHead(tip, direction, 11, 9), filled(ink));
    }
    return mark;
}

void addCaller(Figure& figure, const Scene& scene, const Rect& area) {
    const double middle = area.center().y;
    const double gap = std::max(14.0, area.width * 0.04);
    const double height = std::min(area.height, 290.0);
    const double clientsWidth = std::max(86.0, area.width * 0.21);
    const double gateWidth = (area.width - clientsWidth) / 2 - gap;
    const Rect clients = around({area.x + clientsWidth / 2, middle}, {clientsWidth, height * 0.77});
    const Rect outer{clients.right() + gap, middle - height / 2, gateWidth, height};
    const Rect inner = moved(outer, {gateWidth + gap, 0});
    const bool retryFirst = scene.retryFirst();
    const bool refusedSecond = scene.refused && retryFirst;
    addWay(figure, "first", {clients.right(), middle}, {outer.x, middle},
           scene.anyPicked() || scene.refused, scene.refused && !retryFirst);
    addClients(figure, scene, clients);
    addRetry(figure, scene, retryFirst ? outer : inner);
    addWaiting(figure, scene, retryFirst ? outer : inner);
    if (!scene.world.settings.guarded) return;
    addWay(figure, "second", {outer.right(), middle}, {inner.x, middle},
           scene.anyPicked() || refusedSecond, refusedSecond);
    addBreaker(figure, scene, retryFirst ? inner : outer);
}

void addBackend(Figure& figure, const Scene& scene, const Rect& area) {
    const double width = std::clamp(area.width * 0.25, 86.0, 110.0);
    const Rect balancer = around({area.x + 6 + width / 2, area.center().y},
                                 {width, std::clamp(area.height * 0.5, 90.0, 130.0)});
    const double left = balancer.right() + std::clamp(area.width * 0.08, 20.0, 36.0);
    const double right = area.right() - (scene.world.hasShards() ? 16 : 0);
    const std::size_t count = scene.world.pool.servers.size();
    const std::vector<Rect> servers =
        placeServers(count, {left, area.y, right - left, area.height});
    addWayIn(figure, scene, balancer, area);
    for (std::size_t i = 0; i < count; ++i) {
        // The arrows leave the balancer side by side, in the order of the servers.
        const double share = static_cast<double>(i + 1) / static_cast<double>(count + 1);
        addWay(figure, scene.world.setup->name(serverAt(i)),
               {balancer.right(), balancer.y + balancer.height * share},
               {servers[i].x, servers[i].center().y}, scene.picked[i]);
        addServer(figure, scene, serverAt(i), servers[i]);
    }
    addBalancer(figure, scene, balancer);
    addRequests(figure, scene, servers);
    if (scene.world.hasShards()) addWayOut(figure, servers, right, area.right() - 6);
}

}  // namespace lockstep::figures::system

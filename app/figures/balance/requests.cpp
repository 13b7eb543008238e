// SPDX-License-Identifier: GPL-3.0-or-later
// The requests: tokens in each server's tray, and arrows and responses on the links.
#include <algorithm>
#include <set>

#include "figures/balance/scene.h"
#include "figures/kit/count.h"

namespace lockstep::figures::balance {
namespace {

constexpr Size minRequestCell{10, 10};
constexpr Size maxRequestCell{32, 32};
constexpr double maxNamedTokenWidth = 48;
constexpr double responseRadius = 8;
constexpr std::size_t maxOnLinks = 12;

// For each server, the requests in service by number, and then its queue in order.
std::vector<std::vector<core::Slot>> openRequestsOf(const core::World& world) {
    std::vector<std::vector<core::Slot>> open(world.servers.size());
    for (core::Slot slot = 0; slot < world.requests.size(); ++slot) {
        const core::Request& request = world.requests[slot];
        if (request.number != 0 && !request.waits) open[request.server.index].push_back(slot);
    }
    for (std::size_t i = 0; i < open.size(); ++i) {
        std::sort(open[i].begin(), open[i].end(), [&](core::Slot a, core::Slot b) {
            return world.requests[a].number < world.requests[b].number;
        });
        for (core::Slot at = world.servers[i].firstWaiting; at != core::noSlot;
             at = world.requests[at].next)
            open[i].push_back(at);
    }
    return open;
}

// Policies that hash the client label a request with the client's name.
std::string clientOf(const core::World& world, const core::Request& request) {
    if (!core::asksWho(world.settings.policy)) return {};
    return world.setup->label(world.setup->symbols.text(request.key));
}

void addRequestToken(Figure& figure, const Scene& scene, core::Slot slot, Point at, Size cell,
                     bool isNamed) {
    const core::World& world = scene.after;
    const core::Request& request = world.requests[slot];
    const std::string number = std::to_string(request.number);
    Mark& mark =
        addMark(figure, {"request", request.number}, Role::entry, Layer::packets, at,
                "Request " + number + (request.waits ? " is waiting at " : " is open at ") +
                    scene.label(request.server) + '.');
    mark.of = {"server", scene.name(request.server)};
    mark.lit = world.sentAt(slot).count() == scene.time;
    const double radius = cell.height * 0.39;
    const double width = isNamed ? cell.width - 4 : 2 * radius;
    mark.add("body", Box{around({}, {width, 2 * radius}), radius},
             outlined(request.waits ? Ink::panel : Ink::request, Ink::request, 1.4));
    const Phrase text = isNamed ? revealing("open", clientOf(world, request), number) : number;
    // All digits are measured alike, so that no token is blank between numbered ones.
    const std::string measured = isNamed ? text.text : std::string(number.size(), '2');
    if (radius > 8 && textWidth(measured, size::small, Weight::semibold) <= width - 3)
        mark.label("number", text, {}, size::small, Weight::semibold,
                   request.waits ? Ink::request : Ink::request.on());
    const Timer* end = world.ends.find(slot);
    if (isNamed || request.waits || !end || request.ends == core::Request::End::abandon) return;
    mark.add("work", Arc{{}, cell.height * 0.48}, stroked(Ink::request, cell.height / 16))
        .countdown = countdownOf(*end);
}

// An arrow keeps its id from the clients' link to the server's, so that it moves on.
Mark& addRequestArrow(Figure& figure, std::uint32_t request, const Flight& route, Point at) {
    Mark& mark = addMark(figure, {"sent", request}, Role::decoration, Layer::links, at);
    mark.add("head", arrowHead({}, unit(route.to - route.from), 18, 15),
             outlined(Ink::request, Ink::ground, 1));
    return mark;
}

void addNextRequest(Figure& figure, const Scene& scene) {
    const core::World& world = scene.after;
    const std::uint32_t number = world.asked + 1;
    const Flight route = routeBetween(scene.clients, scene.balancer);
    const Point middle = between(route.from, route.to, 0.5);
    Mark& arrow = addRequestArrow(figure, number, route, middle);
    const Timer* due = world.arrival.running ? &world.arrival : nullptr;
    if (!due && !world.thinking.empty()) due = &world.thinking.earliest().timer;
    if (due && due->due > due->started)
        arrow.flight = Flight{route.from, route.to, due->started.count(), due->due.count()};
    const std::string text = "request " + std::to_string(number);
    if (pillSize(text).width > route.to.x - route.from.x) return;
    addPill(addMark(figure, "next", Role::note, Layer::labels, middle - Point{0, 21},
                    "Request " + std::to_string(number) + " comes next."),
            "name", text, {});
}

// Arrows end beneath the server's node, which hides them once they have arrived.
void addForwardedRequests(Figure& figure, const Scene& scene) {
    const core::World& world = scene.after;
    std::set<std::uint32_t> drawn;
    const auto add = [&](std::uint32_t request, ServerId server, drawing::Time sent) {
        if (drawn.size() == maxOnLinks || !drawn.insert(request).second) return;
        const Flight route = scene.routeTo(server);
        const double x = scene.servers.x - scene.linkWidth() * 0.68;
        Mark& arrow = addRequestArrow(figure, request, route, pointAtX(route, x));
        const Point end = scene.hasRows() || scene.hasCells() ? scene.centerOf(server) : route.to;
        if (scene.travel > 0) arrow.flight = Flight{route.from, end, sent, sent + scene.travel};
    };
    if (!scene.picks.empty())
        add(scene.picks.back().request, scene.picks.back().server, scene.time);
    if (!scene.hasRows()) return;
    for (core::Slot slot = 0; scene.travel > 0 && slot < world.requests.size(); ++slot) {
        const core::Request& request = world.requests[slot];
        const drawing::Time sent = world.sentAt(slot).count();
        if (request.number != 0 && sent + scene.travel > scene.time)
            add(request.number, request.server, sent);
    }
    if (scene.picks.empty()) return;
    const Pick& pick = scene.picks.back();
    const std::string text = "request " + std::to_string(pick.request);
    const double x = scene.servers.x - scene.linkWidth() * 0.68;
    if (pillSize(text).width > scene.linkWidth() * 0.56) return;
    addPill(addMark(figure, {"forwarded", scene.name(pick.server)}, Role::decoration, Layer::labels,
                    pointAtX(scene.routeTo(pick.server), x) + Point{0, 22}),
            "name", text, {}, Ink::request);
}

Mark& addResponse(Figure& figure, const Scene& scene, const Gone& gone, Point at) {
    const bool wentOn = gone.fate == Fate::wentOn;
    const std::string server = wentOn ? scene.label(gone.server) : "";
    const std::string fates[] = {" finished.", " failed.",
                                 " was dropped because the queue was full.",
                                 " was rejected because no server was available.",
                                 " failed at " + server + " and was retried on another server."};
    Mark& mark = addMark(
        figure,
        wentOn ? ItemId("request", gone.request, "at", scene.name(gone.server))
               : ItemId("request", gone.request),
        Role::note, Layer::links, at,
        "Request " + std::to_string(gone.request) + fates[static_cast<std::size_t>(gone.fate)]);
    mark.lit = gone.when == scene.time;
    addVerdictDisc(mark, {}, responseRadius, gone.fate == Fate::done ? Ink::yes : Ink::no);
    return mark;
}

// Without service times no time passes, so responses stand in a row on their link.
void addResponses(Figure& figure, const Scene& scene) {
    constexpr double pitch = 2 * responseRadius + 2;
    for (std::size_t i = 0; i < std::min(scene.gone.size(), maxOnLinks); ++i) {
        const Gone& gone = scene.gone[i];
        const bool isRejected = gone.fate == Fate::rejected;
        const Flight route =
            isRejected ? routeBetween(scene.clients, scene.balancer) : scene.routeTo(gone.server);
        const auto earlier =
            std::count_if(scene.gone.begin(), scene.gone.begin() + static_cast<std::ptrdiff_t>(i),
                          [&](const Gone& other) { return other.server == gone.server; });
        const double away =
            std::min(pitch * (static_cast<double>(earlier) + 0.6), distance(route.from, route.to));
        Mark& mark = addResponse(figure, scene, gone,
                                 isRejected ? route.to + unit(route.from - route.to) * away
                                            : route.from + unit(route.to - route.from) * away);
        if (scene.travel > 0 && !isRejected)
            mark.flight = Flight{pointAtX(route, scene.servers.x - scene.linkWidth() * 0.4),
                                 scene.balancer.center, gone.when, gone.when + scene.travel};
    }
}

}  // namespace

void addOpenRequests(Figure& figure, const Scene& scene, const std::vector<Rect>& trays) {
    const auto open = openRequestsOf(scene.after);
    const core::Settings& settings = scene.after.settings;
    Count count{trays.front(), 0, minRequestCell, maxRequestCell};
    if (settings.service || settings.queue)
        count.capacity = std::size_t{settings.workers} + settings.queue.value_or(0);
    // All trays use the same tokens and the same width, so that they can be compared.
    double nameWidth = 0;
    for (std::size_t server = 0; server < open.size(); ++server) {
        count.largest = std::max(count.largest, open[server].size());
        count.area.width = std::min(count.area.width, trays[server].width);
        for (std::size_t i = 0; i < std::min(open[server].size(), maxOnLinks); ++i) {
            const std::string client = clientOf(scene.after, scene.after.requests[open[server][i]]);
            nameWidth = std::max(nameWidth, textWidth(client, size::small, Weight::semibold));
        }
    }
    const Size named{std::max(28.0, nameWidth + 14), 22};
    const bool isNamed = nameWidth > 0 && named.width <= maxNamedTokenWidth &&
                         CountGrid({count.area, count.largest, named}).shown() == count.largest;
    if (isNamed) count.minCell = count.maxCell = named;
    for (std::size_t server = 0; server < open.size(); ++server) {
        count.area.y = trays[server].y;
        count.total = open[server].size();
        const CountGrid grid(count);
        const std::string& name = scene.name(serverAt(server));
        for (std::size_t i = 0; i < grid.shown(); ++i)
            addRequestToken(figure, scene, open[server][i], grid.center(i), grid.cell(), isNamed);
        if (grid.shown() < count.total) grid.addRest(figure, {"more", name});
        if (grid.places() <= count.total || !scene.works(serverAt(server))) continue;
        Mark& mark = addMark(figure, {"places", name}, Role::decoration, Point{});
        for (std::size_t i = count.total; i < grid.places(); ++i)
            mark.add("place" + std::to_string(i), Circle{grid.center(i), 0.39 * grid.cell().height},
                     stroked(i < settings.workers ? Ink::follower : Ink::line, 1.2, Dash::dashed));
    }
}

void addTraffic(Figure& figure, const Scene& scene) {
    addNextRequest(figure, scene);
    addForwardedRequests(figure, scene);
    addResponses(figure, scene);
}

}  // namespace lockstep::figures::balance

// SPDX-License-Identifier: GPL-3.0-or-later
// Who asks, the balancer, and its links to the servers; and the requests: those in a server's hands
// and in its queue, those on their way to it and back.
#include <algorithm>
#include <cmath>

#include "balance/serve.h"
#include "figures/balance/scene.h"

namespace lockstep::figures::balance {
namespace {

// What comes, in two short lines.
std::pair<std::string, std::string> askingWords(const core::World& world) {
    const core::Settings& settings = world.settings;
    if (settings.loop == core::Loop::closed) {
        const std::size_t thinking = world.thinking.size();
        return {std::to_string(settings.clients) + " clients", std::to_string(thinking) + " think"};
    }
    if (!settings.arrivals) return {"clients", "by hand"};
    return {"clients", text::decimal(static_cast<double>(*settings.arrivals) / 1e6, 1) + " / s"};
}

void addClients(Figure& figure, const Scene& scene) {
    const auto [who, how] = askingWords(scene.after);
    Mark& mark = addMark(figure, "clients", Role::note, Layer::nodes, scene.people(),
                         "Requests come from " + who + ", " + how + '.');
    addPeople(mark, {0, 0});
    mark.write("who", who, {27, -6}, size::small, Weight::semibold, Ink::text);
    mark.write("how", how, {27, 8}, size::small, Weight::regular, Ink::muted);
}

void addBox(Figure& figure, const Scene& scene) {
    const core::World& world = scene.after;
    const bool panics = scene.panics;
    const std::string policy = policyName(world.settings.policy);
    Mark& mark = addMark(
        figure, "balancer", Role::note, Layer::nodes, scene.box.center(),
        world.crashed ? "The balancer has crashed." : "The balancer picks by " + policy + '.');
    mark.lit = !scene.picks.empty();
    const Rect box = around({}, {scene.box.width, scene.box.height});
    const Style style = world.crashed ? outlined(Ink::down.soft(), Ink::down, 1.6, Dash::dashed)
                                      : outlined(Ink::leader.soft(), Ink::leader, 2.5);
    mark.add("body", Box{box, 10}, style);
    std::vector<std::string> lines = wrapped(policy, box.width - 12, size::label, Weight::bold, 3);
    std::string below = text::count(world.picked, "pick");
    if (panics) below = "! panic: all";
    if (world.crashed) below = "× crashed";
    const double line = 16;
    double y = -line * static_cast<double>(lines.size()) / 2 - 3;
    for (std::size_t i = 0; i < lines.size(); ++i, y += line)
        mark.label("policy-" + std::to_string(i), lines[i], {0, y + line / 2}, size::label,
                   Weight::bold, world.crashed ? Ink::down : Ink::text);
    const bool warns = panics || world.crashed;
    // By itself, for it is all that changes with a pick.
    Mark& count = addMark(figure, "balancer-picks", Role::decoration, scene.box.center());
    count.of = "balancer";
    count.label("picks", below, {0, y + line / 2}, size::small,
                warns ? Weight::semibold : Weight::regular, warns ? Ink::no : Ink::muted);
}

// Solid to those that may be picked; lit to those that were.
void addLink(Figure& figure, const Scene& scene, ServerId id) {
    const bool picked = scene.isPicked(id);
    Mark& mark = addMark(figure, {"link", scene.lane > 0 ? scene.name(id) : "the pick"},
                         Role::decoration, Layer::nodes);
    // Over a field of cells it lies upon them: below them it would not be seen.
    mark.layer = scene.lane > 0 ? Layer::links : Layer::packets;
    mark.lit = picked;
    mark.place = scene.door();
    const bool usable = scene.usable(scene.after, id);
    Path way;
    way.moveTo({}).lineTo(scene.entry(id) - mark.place);
    if (scene.lane > 0) way.lineTo(Point{scene.columns.box, scene.middle(id)} - mark.place);
    Style style = stroked(Ink::line, 1.4, usable ? Dash::solid : Dash::dotted);
    if (picked) style = stroked(Ink::accent, scene.lane > 0 ? 2.4 : 1.6);
    mark.add("line", way, style);
}

}  // namespace

void addBalancer(Figure& figure, const Scene& scene) {
    for (std::size_t i = 0; scene.lane > 0 && i < scene.size(); ++i)
        addLink(figure, scene, serverAt(i));
    // Among very many one link swings from pick to pick.
    if (scene.lane == 0 && !scene.picks.empty()) addLink(figure, scene, scene.picks.back().server);
    Mark& way =
        addMark(figure, {"link", "clients"}, Role::decoration, Layer::links, scene.entrance());
    way.add("line", segment({}, {0, -40}), stroked(Ink::line, 1.4));
    addClients(figure, scene);
    addBox(figure, scene);
}

namespace {

ItemId idOf(std::uint32_t request) { return {"request", request}; }

double radiusIn(const Scene& scene) { return scene.lane >= 24 ? dotRadius : smallDotRadius; }
double pitchIn(const Scene& scene) { return 2 * radiusIn(scene) + 3; }

// Twice the work is twice the area, as far as there is room. 1: as much as most requests take.
double growthOf(const core::World& world, const core::Request& request) {
    if (!world.settings.service) return 1;
    const Duration mean = (world.settings.service->low + world.settings.service->high) / 2;
    if (mean.count() == 0) return 1;
    const Duration work = core::workOf(world.settings, request);
    return std::clamp(
        std::sqrt(static_cast<double>(work.count()) / static_cast<double>(mean.count())), 0.6,
        1.25);
}

// A request's number, where its dot has room for it.
void addNumber(Mark& mark, std::uint32_t number, double radius, Ink ink) {
    const double across = 2 * std::sqrt(std::max(0.0, radius * radius - 16));
    const std::string text = std::to_string(number);
    if (textWidth(text, size::small, Weight::semibold) > across + 1) return;
    mark.label("number", text, {0, 0}, size::small, Weight::semibold, ink);
}

// The requests of a server: those it works on by number, then its queue in order.
struct Hands {
    std::vector<core::Slot> working;
    std::vector<core::Slot> waiting;
};

std::vector<Hands> handsOf(const core::World& world) {
    std::vector<Hands> hands(world.servers.size());
    for (core::Slot slot = 0; slot < world.requests.size(); ++slot) {
        const core::Request& request = world.requests[slot];
        if (request.number == 0 || request.waits) continue;
        hands[request.server.index].working.push_back(slot);
    }
    for (std::size_t i = 0; i < hands.size(); ++i) {
        std::sort(hands[i].working.begin(), hands[i].working.end(),
                  [&](core::Slot a, core::Slot b) {
                      return world.requests[a].number < world.requests[b].number;
                  });
        for (core::Slot at = world.servers[i].firstWaiting; at != core::noSlot;
             at = world.requests[at].next)
            hands[i].waiting.push_back(at);
    }
    return hands;
}

// The requests of one server: in a row or two by number; if more come than fit there, the queue
// stands close together, column by column, so that one sees it grow.
class Held {
public:
    Held(Figure& figure, const Scene& scene, ServerId id)
        : figure_(figure), scene_(scene), id_(id), radius_(radiusIn(scene)) {
        const double room = scene.columns.dotsWidth;
        across_ =
            static_cast<std::size_t>(std::max(1.0, (room - 2 * radius_) / pitchIn(scene) + 1));
        rows_ = scene.lane >= 2 * pitchIn(scene) + 4 ? 2 : 1;
    }

    void add(const Hands& hands) {
        const std::size_t count = hands.working.size() + hands.waiting.size();
        if (count > across_ * rows_) return addCrowd(hands);
        const std::size_t empty = emptyPlaces();
        // One row in the middle while it has room.
        if (std::max(count, empty) <= across_) rows_ = 1;
        addEmpty(count, empty);
        for (std::size_t i = 0; i < count; ++i) {
            const bool works = i < hands.working.size();
            addDot(works ? hands.working[i] : hands.waiting[i - hands.working.size()], place(i),
                   radius_ - 1, works);
        }
    }

private:
    static constexpr double closePitch = 11;

    // Those at work stay large while they have room one below the other.
    void addCrowd(const Hands& hands) {
        const double high = scene_.lane - 6;
        const auto large = static_cast<std::size_t>(high / pitchIn(scene_));
        const bool apart = hands.working.size() <= large;
        std::vector<core::Slot> close = hands.waiting;
        if (!apart) close.insert(close.begin(), hands.working.begin(), hands.working.end());
        for (std::size_t i = 0; apart && i < hands.working.size(); ++i) {
            const double row =
                static_cast<double>(i) - static_cast<double>(hands.working.size() - 1) / 2;
            addDot(hands.working[i],
                   {scene_.columns.dots + radius_, scene_.middle(id_) + pitchIn(scene_) * row},
                   radius_ - 1, true);
        }
        const double from =
            scene_.columns.dots + (apart && !hands.working.empty() ? pitchIn(scene_) : 0);
        const double wide = scene_.columns.dots + scene_.columns.dotsWidth - from;
        const auto rows = static_cast<std::size_t>(std::max(1.0, high / closePitch));
        std::size_t shown = close.size();
        if (shown > rows * static_cast<std::size_t>(wide / closePitch)) {
            // The last columns say how many more there are.
            const std::string most = "+" + std::to_string(close.size());
            const double left = wide - textWidth(most, size::small, Weight::semibold) - 2;
            shown = rows * static_cast<std::size_t>(std::max(0.0, left / closePitch));
        }
        const auto at = [&](std::size_t i) {
            const double row = static_cast<double>(i % rows) - static_cast<double>(rows - 1) / 2;
            return Point{from + closePitch * (static_cast<double>(i / rows) + 0.5),
                         scene_.middle(id_) + closePitch * row};
        };
        for (std::size_t i = 0; i < shown; ++i)
            addDot(close[i], at(i), closePitch * 0.4, !scene_.after.requests[close[i]].waits);
        if (shown < close.size())
            addMore(close.size() - shown, {at(shown).x - closePitch / 2 + 2, scene_.middle(id_)});
    }

    Point place(std::size_t at) const {
        const auto column = static_cast<double>(at % across_);
        const double row = static_cast<double>(at / across_) - static_cast<double>(rows_ - 1) / 2;
        return {scene_.columns.dots + radius_ + pitchIn(scene_) * column,
                scene_.middle(id_) + pitchIn(scene_) * row};
    }

    // How many places a server has, where they are few enough to be shown.
    std::size_t emptyPlaces() const {
        const core::Settings& settings = scene_.after.settings;
        if (!settings.service && !settings.queue) return 0;
        const std::size_t all = settings.workers + settings.queue.value_or(0);
        return all <= across_ * rows_ ? all : 0;
    }

    // Workers solid, the queue's dotted.
    void addEmpty(std::size_t used, std::size_t all) {
        Mark mark = markAt({"places", scene_.name(id_)}, Role::decoration, Layer::nodes, place(0));
        for (std::size_t i = used; i < all; ++i) {
            const bool works = i < scene_.after.settings.workers;
            mark.add("place-" + std::to_string(i), Circle{place(i) - mark.place, radius_ - 1},
                     stroked(works ? Ink::follower : Ink::line, works ? 1.4 : 1.2,
                             works ? Dash::solid : Dash::dotted));
        }
        if (!mark.parts.empty()) figure_.marks.push_back(std::move(mark));
    }

    void addDot(core::Slot slot, Point at, double most, bool works) {
        const core::Request& request = scene_.after.requests[slot];
        Mark& mark = addMark(figure_, idOf(request.number), Role::entry, Layer::packets, at,
                             "Request " + std::to_string(request.number) +
                                 (works ? " is open at " : " waits at ") + scene_.name(id_) + '.');
        mark.of = {"server", scene_.name(id_)};
        // It is drawn on its way for a while.
        const drawing::Time sent = scene_.after.sentAt(slot).count();
        if (sent + scene_.travel > scene_.time)
            mark.flight = Flight{scene_.door(), at, sent, sent + scene_.travel};
        mark.lit = sent == scene_.time;
        const double radius = most * growthOf(scene_.after, request);
        mark.add("body", Circle{{}, radius},
                 outlined(works ? Ink::request : Ink::ground, Ink::request, 1.6));
        addNumber(mark, request.number, radius, works ? Ink::request.on() : Ink::request);
        const Timer* end = scene_.after.ends.find(slot);
        if (works && end && request.ends != core::Request::End::abandon)
            addRing(mark, *end, radius + 2);
    }

    // How much of the work is left.
    static void addRing(Mark& mark, const Timer& end, double radius) {
        mark.add("work", Arc{{}, radius, 0, 360}, stroked(Ink::request, 1.8)).countdown =
            Countdown{end.started.count(), end.due.count()};
    }

    void addMore(std::size_t count, Point at) {
        Mark& mark = addMark(figure_, {"more", scene_.name(id_)}, Role::note, Layer::packets, at,
                             std::to_string(count) + " more at " + scene_.name(id_) + '.');
        mark.label("more", "+" + std::to_string(count), {0, 0}, size::small, Weight::semibold,
                   Ink::text, Anchor::start);
    }

    Figure& figure_;
    const Scene& scene_;
    ServerId id_;
    double radius_;
    std::size_t across_ = 1;
    std::size_t rows_ = 1;
};

// A request that has ended, on its way back or turned away: ✓ or ✕ by what became of it.
Mark goneMark(const Scene& scene, const Gone& gone, Point place, double radius) {
    const bool done = gone.fate == Fate::done;
    const bool wentOn = gone.fate == Fate::wentOn;
    const std::string server = wentOn ? scene.name(gone.server) : "";
    const std::string fates[] = {" is done.", " failed.", " was dropped: the queue is full.",
                                 " was rejected: no server can take it.",
                                 " failed at " + server + " and went on to another server."};
    Mark mark = markAt(
        wentOn ? ItemId("request", gone.request, "at", server) : idOf(gone.request), Role::note,
        Layer::packets, place,
        "Request " + std::to_string(gone.request) + fates[static_cast<std::size_t>(gone.fate)]);
    mark.lit = gone.when == scene.time;
    const Ink ink = done ? Ink::yes : Ink::no;
    mark.add("body", Circle{{}, radius - 1}, outlined(ink, ink, 1.6));
    mark.add("sign", done ? checkGlyph({}, radius - 1) : crossGlyph({}, radius - 1),
             stroked(ink.on(), radius < dotRadius ? 1.4 : 2));
    return mark;
}

// One after the other, so that several at once do not hide each other.
Point beside(Point first, std::size_t count, double pitch) {
    return first + Point{0, pitch * static_cast<double>(count)};
}

void addGone(Figure& figure, const Scene& scene) {
    std::size_t turnedAway = 0;
    std::size_t returned = 0;
    constexpr std::size_t most = 12;
    for (const Gone& gone : scene.gone) {
        if (turnedAway + returned == most) return;
        const double radius = scene.lane > 0 ? radiusIn(scene) : smallDotRadius;
        if (gone.fate == Fate::rejected) {
            const Point place{scene.box.center().x, scene.box.bottom() + radius + 8};
            figure.marks.push_back(goneMark(
                scene, gone, place + Point{(2 * radius + 3) * static_cast<double>(turnedAway++), 0},
                radius));
            continue;
        }
        const Rect box = scene.boxOf(gone.server);
        const Point from{scene.lane > 0 ? box.x : box.center().x, box.center().y};
        if (scene.travel == 0) {
            // By hand no time passes: it stands where it came back to, or was turned away.
            const Point home =
                beside(scene.back() + Point{radius + 5, 0}, returned++, 2 * radius + 3);
            figure.marks.push_back(goneMark(scene, gone, home, radius));
            continue;
        }
        Mark mark = goneMark(scene, gone, from, radius);
        mark.flight = Flight{from, scene.back(), gone.when, gone.when + scene.travel};
        figure.marks.push_back(std::move(mark));
        ++returned;
    }
}

// Who comes next, on the way to the balancer or, by hand, before its door.
void addNext(Figure& figure, const Scene& scene) {
    const core::World& world = scene.after;
    const std::uint32_t number = world.asked + 1;
    const double radius = dotRadius - 1;
    Mark& mark = addMark(figure, idOf(number), Role::note, Layer::packets, scene.next(),
                         "Request " + std::to_string(number) + " comes next.");
    mark.add("body", Circle{{}, radius}, outlined(Ink::ground, Ink::request, 1.4, Dash::dashed));
    addNumber(mark, number, radius, Ink::request);
    const Timer* due = world.arrival.running ? &world.arrival : nullptr;
    if (!due && !world.thinking.empty()) due = &world.thinking.earliest().timer;
    if (due && due->due > due->started)
        mark.flight = Flight{scene.people(), scene.next(), due->started.count(), due->due.count()};
}

// Among many servers only what this step did flies.
void addFlights(Figure& figure, const Scene& scene) {
    for (const Pick& pick : scene.picks) {
        const bool over = std::any_of(scene.gone.begin(), scene.gone.end(), [&](const Gone& gone) {
            return gone.request == pick.request;
        });
        if (over) continue;
        const Point to = scene.tileOf(pick.server).center();
        Mark& mark = addMark(figure, idOf(pick.request), Role::decoration, Layer::packets, to);
        if (scene.travel > 0)
            mark.flight = Flight{scene.door(), to, scene.time, scene.time + scene.travel};
        mark.add("body", Circle{{}, smallDotRadius}, outlined(Ink::request, Ink::ground, 1));
    }
}

void addHeld(Figure& figure, const Scene& scene) {
    const auto hands = handsOf(scene.after);
    for (std::size_t i = 0; i < scene.size(); ++i)
        Held(figure, scene, serverAt(i)).add(hands[i]);
}

}  // namespace

void addRequests(Figure& figure, const Scene& scene) {
    addNext(figure, scene);
    scene.lane > 0 ? addHeld(figure, scene) : addFlights(figure, scene);
    addGone(figure, scene);
}

}  // namespace lockstep::figures::balance

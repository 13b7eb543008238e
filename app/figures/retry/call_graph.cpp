// SPDX-License-Identifier: GPL-3.0-or-later
// The clients, any layers in between, and the server. Requests travel on the upper lane and
// responses on the lower one. Each counter is written below the node that it belongs to.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "figures/kit/count.h"
#include "figures/kit/packets.h"
#include "figures/retry/scene.h"
#include "retry/dependency.h"

namespace lockstep::figures::retry {
namespace {

constexpr double notesHeight = 64;  // a pill and two lines
constexpr double noteLineHeight = 19;
constexpr double laneOffset = 10;
constexpr double laneLabelOffset = laneOffset + 22;
constexpr double hopLabelHeight = 20;
constexpr double minHopLength = 30;
constexpr std::size_t maxPackets = 8;

std::string arrivalRate(const core::Settings& settings) {
    return text::decimal(static_cast<double>(settings.arrivals.value_or(0)) / 1e6, 1) + " calls/s";
}

// The arrival rate must fit inside its node, because the notes take up the space below it.
double minRadiusOf(const Scene& scene) {
    const core::Settings& settings = scene.world.settings;
    double widest = settings.arrivals ? textWidth(arrivalRate(settings), size::small) + 3 : 0;
    for (std::uint32_t layer = 0; layer <= scene.world.settings.layers; ++layer)
        widest = std::max(widest, textWidth(scene.layerLabel(layer), size::small, Weight::bold));
    return std::max(33.0, widest / 2 + 5);
}

// The room above the nodes. With a queue, the request's label may sit above the queue's own.
double topMargin(const core::Settings& settings) {
    if (settings.layers > 1) return hopLabelHeight;
    return settings.service ? 31 : 5;
}

// A line of text below a node.
struct Note {
    const char* id;
    std::string text;
    std::string_view fact = {};
    Ink ink = Ink::muted;
};

class CallGraph {
public:
    CallGraph(Figure& figure, const Scene& scene, const Rect& area)
        : figure_(figure),
          scene_(scene),
          world_(scene.world),
          settings_(world_.settings),
          area_(area),
          latest_(scene.calls.empty() ? nullptr : &scene.calls.rbegin()->second) {
        const double top = topMargin(settings_);
        const double byHeight = (area.height - top - notesHeight) / 2;
        const double byWidth = area.width / (settings_.layers + 1) * 0.3;
        radius_ = std::max(minRadiusOf(scene), std::min({byHeight, byWidth, 62.0}));
        y_ = area.y + top + byHeight;
        clientHalfWidth_ =
            isGroup() ? std::max(radius_, std::min(area.width * 0.15, 90.0)) : radius_;
        const double inset = std::clamp((area.width - 420) / 6, 5.0, 50.0);
        left_ = area.x + inset + clientHalfWidth_;
        right_ = area.right() - inset - radius_;
    }

    void draw() {
        for (std::uint32_t layer = 0; layer < settings_.layers; ++layer)
            addHop(layer);
        isGroup() ? addClientGroup() : addCaller(0);
        for (std::uint32_t layer = 1; layer < settings_.layers; ++layer)
            addCaller(layer);
        addServer();
        if (settings_.service) addQueue();
        addNotes(left_, clientNotes());
        addNotes(right_, serverNotes());
    }

private:
    bool isGroup() const {
        return settings_.clients > 1 && !settings_.arrivals && settings_.layers == 1;
    }
    Point centerOf(std::uint32_t layer) const {
        return {std::lerp(left_, right_, static_cast<double>(layer) / settings_.layers), y_};
    }

    // --- Nodes --------------------------------------------------------------

    // The attempts of the latest call that reach the server for each attempt by this layer.
    std::int64_t fanOutBelow(std::uint32_t layer) const {
        std::int64_t product = 1;
        for (std::uint32_t below = layer + 1; below < settings_.layers; ++below)
            product *= settings_.attempts;
        return product;
    }
    std::int64_t sentBy(std::uint32_t layer) const {
        return latest_ ? (latest_->attempts.rbegin()->first - 1) / fanOutBelow(layer) + 1 : 0;
    }

    Phrase callerState(std::uint32_t layer) const {
        if (layer == 0 && settings_.arrivals) return arrivalRate(settings_);
        if (settings_.layers > 1) {
            const std::string attempts = text::count(settings_.attempts, "attempt");
            const bool fitsInside = textWidth(attempts, size::small) <= 2 * radius_ - 12;
            return fitsInside ? attempts : text::count(settings_.attempts, "try", "tries");
        }
        if (!latest_ || !latest_->isOpen()) return "idle";
        return latest_->retry && !settings_.hedge ? "retrying" : "waiting";
    }

    void addCaller(std::uint32_t layer) {
        GraphNode node{centerOf(layer), radius_, scene_.layerLabel(layer), callerState(layer)};
        if (settings_.layers == 1 && !settings_.arrivals) node.stateReveals = "open";
        const ItemId id = layer == 0 ? ItemId("client") : ItemId("layer", layer + 1);
        Mark& mark = addNode(figure_, id, node, node.name + ": " + node.state + '.');
        if (!scene_.hasOneClient() || settings_.layers > 1 || !latest_ || !latest_->retry) return;
        addTimerRing(mark, "backoff", {}, radius_ + 3.5, countdownOf(*latest_->retry),
                     Ink::candidate);
    }

    // One dot per client. Its ring runs out with its backoff.
    void addClientGroup() {
        const Size card{2 * clientHalfWidth_, 2 * radius_};
        const std::string title =
            labelOr(*world_.setup, "client", text::count(settings_.clients, "client"));
        Mark& mark = addMark(figure_, "client", Role::node, Layer::nodes, centerOf(0), title + '.');
        mark.add("body", Box{around({}, card), 12},
                 outlined(Ink::follower.soft(), Ink::follower, 2));
        mark.label("name", title, {0, 13 - radius_}, size::label, Weight::bold, Ink::text);
        const CountGrid grid({around({0, 9}, {card.width - 12, card.height - 27}),
                              settings_.clients,
                              {8, 8},
                              {34, 34},
                              CountAlign::center});
        grid.addRest(mark);
        const std::size_t count = grid.shown();
        const double pitch = grid.cell().width;
        for (std::size_t i = 0; i < count; ++i) {
            const Point center = grid.center(i);
            const std::string key = "client-" + std::to_string(i);
            const auto call = scene_.calls.find(static_cast<std::int64_t>(world_.made + 1 + i) -
                                                static_cast<std::int64_t>(count));
            if (call == scene_.calls.end()) {
                mark.add(key, Circle{center, 0.38 * pitch},
                         outlined(Ink::panel, Ink::follower, 1.2));
            } else if (const auto& retry = call->second.retry) {
                addTimerRing(mark, key + "-backoff", center, 0.33 * pitch, countdownOf(*retry),
                             Ink::candidate);
            } else {
                addResult(mark, key, call->second.attempts.rbegin()->second.result, center,
                          0.38 * pitch);
            }
        }
    }

    void addServer() {
        GraphNode node{centerOf(settings_.layers), radius_, scene_.layerLabel(settings_.layers),
                       "up", Ink::leader};
        node.stateReveals = "dependency";
        const core::Health health = core::seenHealth(world_);
        // A healthy service also returns errors, such as "not found", so those are not "failing".
        const bool isFailing = settings_.errors == 1'000'000 && settings_.permanent < 1'000'000;
        const bool returnedError =
            (health == core::Health::byHand || settings_.errors == 1'000'000) &&
            scene_.responses.result == Result::error;
        if (health == core::Health::down) {
            node.state = "down";
            node.isDown = true;
        } else if (health == core::Health::hangs) {
            node.state = "paused";
            node.ink = Ink::candidate;
        } else if (isFailing || returnedError) {
            node.state = isFailing ? "failing" : "error";
            node.ink = Ink::no;
        } else if (health == core::Health::byHand && isRequestPending()) {
            node.state = "busy";  // the outcome is still open, so it must not look healthy
            node.ink = Ink::candidate;
        }
        Mark& mark =
            addNode(figure_, {"server", world_.setup->name(serverAt(0))}, node,
                    node.name + (returnedError && !isFailing ? ": " : " is ") + node.state + '.');
        if (world_.served.running)
            addTimerRing(mark, "service", {}, radius_ + 3.5, countdownOf(world_.served),
                         Ink::request);
    }

    // --- The queue ----------------------------------------------------------

    double queueWidth() const {
        const double gap = (right_ - left_) / settings_.layers - radius_ - clientHalfWidth_;
        return settings_.service ? std::clamp(0.42 * gap, 36.0, 150.0) : 0;
    }

    // One card per queued attempt, the next one on the right. A dashed card's client has given up.
    void addQueue() {
        const Rect box{-queueWidth(), -17, queueWidth(), 34};
        const std::string length = text::grouped(world_.waiting) + " queued";
        Mark& mark = addMark(figure_, "queue", Role::note, Layer::nodes,
                             {right_ - radius_ - 11, y_}, revealing("queue", length));
        mark.add("box", Box{box, 5}, outlined(Ink::panel, Ink::muted, 1.2));
        const CountGrid grid({grown(box, -3), world_.waiting, {7, 28}, {9, 28}, CountAlign::right});
        grid.addRest(mark, "queue");
        core::Slot slot = world_.firstWaiting;
        for (std::size_t i = 0; i < grid.shown(); ++i) {
            const core::Attempt& attempt = world_.attempts[slot];
            mark.add("card-" + std::to_string(i),
                     Box{around(grid.center(i), {grid.cell().width - 2, 24}), 2},
                     attempt.abandoned ? outlined(Ink::no.soft(), Ink::no, 1, Dash::dashed)
                                       : outlined(Ink::request.soft(), Ink::request, 1))
                .reveals = "queue";
            slot = attempt.next;
        }
        if (settings_.layers > 1) return;
        const Duration wait = *settings_.service * world_.waiting;
        const bool isTooLong = settings_.timeout && wait > *settings_.timeout;
        const Ink ink = isTooLong ? Ink::no : Ink::muted;
        const double x = box.center().x;
        mark.label("length", length, {x, -27}, size::small, Weight::semibold, Ink::text).reveals =
            "queue";
        if (world_.waiting == 0) return;
        mark.label("wait", shortTime(wait) + " wait", {x, 27}, size::small, Weight::medium, ink)
            .reveals = "queue";
    }

    // --- Links --------------------------------------------------------------

    bool isRequestPending() const {
        const auto call = scene_.calls.find(scene_.requests.call);
        return call != scene_.calls.end() && call->second.isOpen() &&
               call->second.attempts.rbegin()->second.result == Result::pending;
    }

    void addHop(std::uint32_t layer) {
        const bool isLast = layer + 1 == settings_.layers;
        const double from = centerOf(layer).x + (layer == 0 ? clientHalfWidth_ : radius_) + 3;
        const double to = centerOf(layer + 1).x - radius_ - 3 -
                          (isLast && settings_.service ? queueWidth() + 10 : 0);
        const Flight up{{from, y_ - laneOffset}, {to, y_ - laneOffset}};
        const Flight down{{to, y_ + laneOffset}, {from, y_ + laneOffset}};
        const Traffic& requests = scene_.requests;
        const Traffic& responses = scene_.responses;
        const lockstep::Time now = world_.cluster.now;
        const bool isAnswered = responses.count > 0 && responses.step >= requests.step;
        addLane({"requests", layer + 1}, up, requests.count > 0 ? Ink::request : Ink::line);
        addLane({"responses", layer + 1}, down,
                settings_.arrivals ? responseNote().ink
                : isAnswered       ? inkOf(responses.result)
                                   : Ink::line);
        if (requests.count > 0 && (requests.time == now || isRequestPending()))
            addPackets(
                ItemId("request", layer + 1, settings_.layers > 1 ? sentBy(layer) : requests.step),
                up, requests);
        if (isAnswered && responses.time == now && (isLast || (latest_ && !latest_->isOpen())))
            addPackets({"response", layer + 1, responses.step}, down, responses);

        const double x = (from + to) / 2;
        if (settings_.layers > 1) {
            if (latest_)
                addLabel({"sent", layer + 1}, {x, y_ - radius_ - 10},
                         {"", text::count(sentBy(layer), "attempt"), "attempts", Ink::request});
            return;
        }
        // In a narrow graph, the request's label moves above the queue's own.
        const double offset = laneLabelOffset + (settings_.service && to - from < 130 ? 22 : 0);
        if (requests.count > 0) addLabel("request", {x, y_ - offset}, requestNote());
        if (!isAnswered && !(settings_.arrivals && responses.count > 0)) return;
        const Note note = responseNote();
        const double centerX = std::min(x, to - pillSize(note.text).width / 2);
        addLabel("response", {settings_.service ? centerX : x, y_ + laneLabelOffset - 2}, note);
    }

    void addLane(ItemId id, const Flight& route, Ink ink) {
        const Point direction = unit(route.to - route.from);
        addEdge(figure_, std::move(id), route, stroked(ink, 1.2))
            .add("head", arrowHead(route.to - direction * 4, direction, 8, 7), filled(ink));
    }

    // The simulation has no network delay, so packets move while the step is animated and then
    // rest at their destination, where the counters already include them.
    void addPackets(const ItemId& id, const Flight& lane, const Traffic& traffic) {
        constexpr double spacing = 18;
        const double span = distance(lane.from, lane.to);
        const Point direction = unit(lane.to - lane.from);
        const std::size_t count =
            std::min({traffic.count, maxPackets,
                      static_cast<std::size_t>(std::max(1.0, span / spacing - 2))});
        const double lead = span - spacing / 2;
        const bool isRequest = traffic.result == Result::pending;
        for (std::size_t i = 0; i < count; ++i) {
            const Point place = lane.from + direction * (lead - spacing * static_cast<double>(i));
            Mark& mark = addMark(figure_, id.child(std::to_string(i)), Role::decoration,
                                 Layer::packets, place);
            mark.flight = {lane.from, place, figure_.time, figure_.time};
            if (isRequest) {
                addPacketShape(mark, PacketLook::request, Ink::request, direction);
            } else {
                addResult(mark, "head", traffic.result, {}, 8);
            }
        }
    }

    Note requestNote() const {
        const Traffic& requests = scene_.requests;
        if (settings_.arrivals)
            return {"", fmt::format("{} attempts/s", world_.rates.attempts.at(world_.cluster.now)),
                    "load", Ink::request};
        std::string label = fmt::format("attempt {}", requests.attempt);
        if (requests.count > 1) {
            label = fmt::format("{} at once", requests.count);
        } else if (world_.made > 1) {
            label = fmt::format("call {}, attempt {}", requests.call, requests.attempt);
        }
        return {"", label, "attempts", Ink::request};
    }

    Note responseNote() const {
        const Traffic& responses = scene_.responses;
        if (settings_.arrivals) {
            const std::uint32_t goodput = world_.rates.goodput.at(world_.cluster.now);
            return {"",
                    text::count(goodput, "success", "successes") + "/s",
                    {},
                    goodput == 0 ? Ink::no : Ink::yes};
        }
        const char* const names[] = {"", "success", "error", "timeout", "no response"};
        std::string label = names[static_cast<std::size_t>(responses.result)];
        if (responses.retryAfter) label = "retry after " + shortTime(*responses.retryAfter);
        if (responses.forbidsRetry) label = "error, do not retry";
        if (responses.count > 1) label += fmt::format(" × {}", responses.count);
        return {"", label, {}, inkOf(responses.result)};
    }

    // --- Notes --------------------------------------------------------------

    void addLabel(ItemId id, Point center, const Note& note) {
        center.y = std::max(center.y, area_.y + pillSize(note.text).height / 2);
        Mark& mark = addMark(figure_, std::move(id), Role::note, Layer::table, center, note.text);
        mark.reveals = note.fact;
        addPill(mark, "pill", note.text, {}, note.ink);
    }

    // The first note is a pill.
    void addNotes(double x, const std::vector<Note>& notes) {
        double y = y_ + radius_ + 16;
        for (const Note& note : notes) {
            const bool isFirst = &note == &notes.front();
            const double half = pillSize(note.text).width / 2;
            const Point center{std::clamp(x, area_.x + half, area_.right() - half), y};
            y += noteLineHeight + (isFirst ? 2 : 0);
            if (isFirst) {
                addLabel(note.id, center, note);
                continue;
            }
            Mark& mark = addMark(figure_, note.id, Role::note, Layer::table, center, note.text);
            mark.reveals = note.fact;
            mark.label("text", note.text, {}, size::small, Weight::medium, note.ink);
        }
    }

    Note clientStatus() const {
        if (settings_.arrivals && settings_.timeout)
            return {"status", "timeout: " + shortTime(*settings_.timeout)};
        if (!scene_.hasOneClient()) {
            const std::size_t open = world_.made - world_.succeeded - world_.gaveUp;
            if (world_.retries.empty() || settings_.hedge)
                return {"status", text::count(open, "call") + " in progress", "open"};
            return {"status", text::count(world_.retries.size(), "call") + " backing off",
                    "retries", Ink::candidate};
        }
        if (!latest_) return {"status", "no calls yet", "open"};
        if (latest_->succeeded) return {"status", "call succeeded", "goodput", Ink::yes};
        if (latest_->gaveUp) return {"status", "gave up", "gaveup", Ink::no};
        if (!latest_->retry) return {"status", "no response yet"};
        return {"status",
                (settings_.hedge ? "hedging after " : "backing off for ") +
                    shortTime(latest_->retry->due - latest_->retry->started),
                "delays", Ink::candidate};
    }

    std::vector<Note> clientNotes() const {
        std::vector<Note> notes{clientStatus()};
        const auto tokens = [](std::int64_t millionths) {
            return text::decimal(static_cast<double>(millionths) / core::token, 1);
        };
        if (settings_.budget)
            notes.push_back({"limit", "retry tokens left: " + tokens(world_.allowance.budget),
                             "budget-left", Ink::text});
        if (settings_.throttle)
            notes.push_back({settings_.budget ? "throttle" : "limit",
                             fmt::format("throttle: {} of {} tokens",
                                         tokens(world_.allowance.throttle), *settings_.throttle),
                             "tokens", Ink::text});
        if (notes.size() < 3 && world_.made > 1 && world_.succeeded + world_.gaveUp > 0)
            notes.push_back(
                {"totals",
                 fmt::format("{} succeeded, {} gave up", text::grouped(world_.succeeded),
                             text::grouped(world_.gaveUp)),
                 "goodput"});
        if (notes.size() < 3 && settings_.layers == 1 && !settings_.arrivals)
            notes.insert(
                notes.begin() + 1,
                {"policy", "up to " + text::count(settings_.attempts, "attempt") + " per call",
                 "attempts"});
        return notes;
    }

    std::vector<Note> serverNotes() const {
        const char* verb = core::seenHealth(world_) == core::Health::down ? " sent" : " received";
        std::vector<Note> notes{
            {"received", text::count(world_.tried, "attempt") + verb, "attempts"}};
        if (settings_.arrivals && settings_.service) {
            const double capacity = 1e6 / static_cast<double>(settings_.service->count());
            notes.front() = {"received", "capacity: " + text::decimal(capacity, 1) + " attempts/s"};
        }
        const bool hasDuplicates = world_.doneAgain > 0;
        const bool isNamed = world_.setup->scenario.labels.contains("effects");
        if (isNamed || settings_.keys || (!settings_.arrivals && world_.done != world_.succeeded))
            notes.push_back({"effects",
                             fmt::format("{}: {}", labelOr(*world_.setup, "effects", "executions"),
                                         world_.done),
                             "effects", hasDuplicates ? Ink::no : Ink::text});
        if (world_.wasted > 0) {
            notes.push_back(
                {"wasted", text::grouped(world_.wasted) + " answered too late", "wasted", Ink::no});
        } else if (hasDuplicates) {
            notes.push_back(
                {"duplicates", text::count(world_.doneAgain, "duplicate"), "duplicates", Ink::no});
        } else if (settings_.keys && scene_.hasOneClient()) {
            const bool isStored =
                world_.made > 0 && world_.effects[world_.made - 1].recorded.has_value();
            notes.push_back({"key", isStored ? "idempotency key stored" : "no key stored"});
        }
        return notes;
    }

    Figure& figure_;
    const Scene& scene_;
    const core::World& world_;
    const core::Settings& settings_;
    Rect area_;
    const CallView* latest_;  // null before the first call
    double radius_ = 0;
    double clientHalfWidth_ = 0;
    double y_ = 0;     // of the nodes' centers
    double left_ = 0;  // the client's center
    double right_ = 0;
};

}  // namespace

Panel graphPanel(const SharedScene& scene) {
    const std::uint32_t layers = scene->world.settings.layers;
    const double diameter = 2 * minRadiusOf(*scene);
    const Size minimum{
        std::max({370.0, (diameter + minHopLength) * (layers + 1) - minHopLength + 10,
                  2 * diameter + 200}),
        diameter + notesHeight + topMargin(scene->world.settings)};
    return {"graph",
            {{Dock::top, minimum, {600, minimum.height + 26}}},
            [scene](Figure& figure, const Rect& area) { CallGraph(figure, *scene, area).draw(); }};
}

}  // namespace lockstep::figures::retry

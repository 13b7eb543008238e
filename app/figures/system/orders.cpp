// SPDX-License-Identifier: GPL-3.0-or-later
// Below the servers, and back from right to left: the queue, its consumers, and the shards with
// their followers and their router. An order is a card that goes from place to place.
#include <algorithm>

#include "figures/system/scene.h"

namespace lockstep::figures::system {
namespace {

namespace queue = lockstep::queue;
namespace shard = lockstep::shard;

constexpr Size card{11, 17};
constexpr double headingRoom = 18;

class OrdersDrawing {
public:
    OrdersDrawing(Figure& figure, const Scene& scene, const Rect& area)
        : figure_(figure),
          scene_(scene),
          world_(scene.world),
          places_(world_.cluster.size()),
          top_(area.y) {
        const auto column = [&](double from, double to) {
            return Rect{area.x + area.width * from, area.y + headingRoom, area.width * (to - from),
                        area.height - headingRoom};
        };
        queue_ = column(0.75, 1);
        placeConsumers(column(0.53, 0.7));
        placeShards(column(0.13, 0.46));
        const Rect router = column(0, 0.1);
        places_[world_.data.router.server.index] = around(router.center(), {router.width, 34});
        addHeading("router", "ROUTER", router.x);
        addHeading("queue", "QUEUE", queue_.x);
    }

    void draw() {
        addWayDown();
        addQueue();
        addWaitingOrders();
        for (const ServerId id : consumers_)
            addConsumer(id);
        for (const shard::Shard& server : world_.data.shards)
            addShardServer(server);
        addMachine(world_.data.router.server, "", "✓ up", Ink::follower);
        addMessages();
    }

private:
    static Rect rowOf(const Rect& area, std::size_t row, std::size_t rows) {
        const double each = area.height / static_cast<double>(rows);
        return around({area.center().x, area.y + each * (static_cast<double>(row) + 0.5)},
                      {area.width, std::min(each - 7, 44.0)});
    }

    void addHeading(const std::string& id, const char* text, double x) {
        addMark(figure_, {"heading", id}, Role::decoration, {x, top_})
            .add(heading("title", text, {2, 10}));
    }

    void placeConsumers(const Rect& area) {
        for (const shard::Client& client : world_.data.clients) {
            const bool isBusy = world_.orders.queue.consumers[client.server.index].message != 0;
            if (isBusy || core::isOnDuty(world_, client.server))
                consumers_.push_back(client.server);
        }
        for (std::size_t i = 0; i < consumers_.size(); ++i)
            places_[consumers_[i].index] = rowOf(area, i, consumers_.size());
        addHeading("consumers", "CONSUMERS", area.x);
    }

    // A row for each shard, its first primary next to the consumers.
    void placeShards(const Rect& area) {
        const std::size_t replicas = world_.data.dials.replicas;
        const double gap = replicas > 2 ? 10 : 24;
        const double each = (area.width + gap) / static_cast<double>(replicas);
        for (std::size_t i = 0; i < world_.data.shards.size(); ++i) {
            Rect rect = rowOf(area, i / replicas, *world_.settings.shards);
            rect.x = area.right() + gap - each * static_cast<double>(i % replicas + 1);
            rect.width = each - gap;
            const ServerId id = world_.data.shards[i].server;
            places_[id.index] = rect;
            if (i % replicas == 0) continue;
            addMark(figure_, {"copies", world_.setup->name(id)}, Role::decoration, Layer::links,
                    {rect.right(), rect.center().y})
                .add("line", segment({}, {gap, 0}), stroked(Ink::line, 1.5));
        }
        addHeading("shards", "SHARDS", area.x);
    }

    // From each server around the corner into the queue.
    void addWayDown() {
        const queue::Queue& is = world_.orders.queue;
        const queue::Queue& was = scene_.before.orders.queue;
        const double x = queue_.right() - 6;
        const Mark* servers = findMark(figure_, ItemId("way", "out").key());
        addWay(figure_, "queue", {x, servers ? servers->place.y : top_}, {x, queue_.y + 2},
               is.accepted != was.accepted, is.answers.failed != was.answers.failed);
    }

    void addQueue() {
        const queue::Queue& orders = world_.orders.queue;
        const auto& limit = world_.orders.settings.limit;
        const std::uint32_t waiting = queue::waitingIn(orders);
        const bool isFull = limit && waiting > 0 && waiting >= *limit;
        const std::string state = (isFull ? "! full: " : "") + std::to_string(waiting) +
                                  (limit ? " of " + std::to_string(*limit) : " waiting");
        Mark& mark = addMark(figure_, "queue", Role::node, Layer::nodes, queue_.corner(),
                             "The queue of orders: " + state + '.');
        mark.add("body", Box{{0, 3, queue_.width, queue_.height - 6}, 10},
                 outlined(Ink::panel, isFull ? Ink::no : Ink::request, isFull ? 2.5 : 1.5));
        mark.write("state", state, {10, 22}, size::label, Weight::semibold,
                   isFull ? Ink::no : Ink::text);
        std::string aside;
        for (const auto& [count, word] : {std::pair{orders.answers.failed, " refused"},
                                          {orders.dead, " dead"},
                                          {orders.lost, " lost"}}) {
            if (count > 0) aside += (aside.empty() ? "" : " · ") + std::to_string(count) + word;
        }
        if (!aside.empty())
            mark.write("aside", elided(aside, queue_.width - 20, size::small),
                       {10, queue_.height - 12}, size::small, Weight::regular, Ink::no);
        if (waiting == 0)
            addQuiet(mark, "An order waits here until a consumer is free.",
                     {0, 26, queue_.width, queue_.height - 48});
    }

    void addOrder(queue::Number message, Point at) {
        ItemId id("order", message);
        // The queue may have given it to somebody else as well.
        while (findMark(figure_, id.key()))
            id = id.child("again");
        const bool isPoisoned = world_.orders.isPoisoned(message);
        const Ink ink = isPoisoned ? Ink::no : Ink::request;
        Mark& mark = addMark(figure_, id, Role::entry, Layer::packets, at,
                             "Message " + std::to_string(message) + ", the order of call " +
                                 std::to_string(world_.callers[message - 1]) + '.');
        mark.add("card", Box{around({}, card), 2.5}, outlined(ink.soft(), ink, 1.3));
        if (isPoisoned) mark.label("poison", "!", {}, size::small, Weight::bold, ink);
    }

    // The oldest next to the consumers.
    void addWaitingOrders() {
        const Size step{card.width + 4, card.height + 4};
        const int rows = std::max(1, static_cast<int>((queue_.height - 56) / step.height));
        const int room = rows * static_cast<int>((queue_.width - 16) / step.width);
        const queue::Line& line = world_.orders.queue.lines[0];
        const int shown = std::min(room, static_cast<int>(line.waiting));
        queue::Number message = line.first;
        for (int i = 0; i < shown; message = queue::messageOf(world_.orders, message).next) {
            if (queue::messageOf(world_.orders, message).state != queue::Message::State::waiting)
                continue;
            const int column = i / rows;
            addOrder(message, queue_.corner() +
                                  Point{16 + step.width * column, 41 + step.height * (i % rows)});
            ++i;
        }
    }

    // Its name above how it is, or beside it where the box is low.
    void addMachine(ServerId id, const std::string& sign, std::string state, Ink ink) {
        const Rect& rect = places_[id.index];
        const std::string& name = world_.setup->name(id);
        const bool isUp = world_.cluster.up(id);
        if (const int slow = world_.cluster.machine(id).slow; slow > 1) {
            state = "slow ×" + std::to_string(slow);
            ink = Ink::candidate;
        }
        if (!isUp) {
            state = "× crashed";
            ink = Ink::down;
        }
        Mark& mark = addMark(figure_, {"server", name}, Role::node, Layer::nodes, rect.corner(),
                             name + ": " + state + '.');
        mark.add("body", Box{{0, 0, rect.width, rect.height}, 8},
                 outlined(isUp && !sign.empty() ? ink.soft() : Ink::panel, ink, 1.5,
                          isUp ? Dash::solid : Dash::dashed));
        const std::string title = (isUp ? sign : "") + name;
        const double apart = rect.height >= 34 ? 7.5 : 0;
        const double left = apart > 0 ? 8 : 14 + textWidth(title, size::label, Weight::semibold);
        mark.label("name", title, {8, rect.height / 2 - apart}, size::label, Weight::semibold, ink,
                   Anchor::start);
        if (left + textWidth(state, size::small) + 4 > rect.width) return;
        mark.label("state", state, {left, rect.height / 2 + apart}, size::small, Weight::regular,
                   Ink::muted, Anchor::start);
    }

    void addConsumer(ServerId id) {
        const queue::Number message = world_.orders.queue.consumers[id.index].message;
        const Rect& rect = places_[id.index];
        const std::string& name = world_.setup->name(id);
        const auto& asked = world_.data.clientOn(id)->asked;
        const bool isStuck = !asked.empty() && asked.front().tries > 0;
        const char* state = isStuck          ? "no answer"
                            : !asked.empty() ? "stores"
                            : message != 0   ? "works"
                                             : "idle";
        addMachine(id, "", state, isStuck ? Ink::candidate : Ink::follower);
        const double y = rect.center().y;
        addWay(figure_, name, {queue_.x, y}, {rect.right(), y},
               message != 0 && message != scene_.before.orders.queue.consumers[id.index].message);
        if (message != 0) addOrder(message, {rect.right() - 14, y});
        Path links;
        for (const shard::Shard& server : world_.data.shards) {
            const Rect& other = places_[server.server.index];
            if (server.server == server.id)
                links.moveTo({rect.x, y}).lineTo({other.right(), other.center().y});
        }
        addMark(figure_, {"writes", name}, Role::decoration, Layer::links)
            .add("lines", links, stroked(Ink::line, 1));
    }

    void addShardServer(const shard::Shard& server) {
        const std::string state =
            server.isMember() ? text::count(server.store.live(), "order") : "catches up";
        addMachine(server.server, server.leads() ? "★ " : "", state,
                   server.leads() ? Ink::leader : Ink::follower);
    }

    // Dots, since the topic shard is the place to read them.
    void addMessages() {
        for (const auto& packet : world_.data.cluster.packets) {
            const Rect& from = places_[packet.from.index];
            const Rect& to = places_[packet.to.index];
            if (from.width == 0 || to.width == 0) continue;
            const bool isLeftwards = to.x < from.x;
            const Flight way{{isLeftwards ? from.x : from.right(), from.center().y},
                             {isLeftwards ? to.right() : to.x, to.center().y},
                             packet.sent.count(),
                             packet.due.count()};
            Mark& mark = addMark(figure_, {"carried", packet.id}, Role::decoration, Layer::packets,
                                 way.from);
            mark.flight = way;
            const bool isBeat = std::holds_alternative<shard::Beat>(packet.body);
            mark.add("dot", Circle{{}, isBeat ? 2.5 : 4},
                     filled(isBeat        ? Ink::muted
                            : isLeftwards ? Ink::request
                                          : Ink::yes));
        }
    }

    Figure& figure_;
    const Scene& scene_;
    const core::World& world_;
    std::vector<Rect> places_;  // by server; empty: not shown here
    std::vector<ServerId> consumers_;
    double top_;
    Rect queue_;
};

}  // namespace

void addOrders(Figure& figure, const Scene& scene, const Rect& area) {
    OrdersDrawing(figure, scene, area).draw();
}

}  // namespace lockstep::figures::system

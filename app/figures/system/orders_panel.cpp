// SPDX-License-Identifier: GPL-3.0-or-later
// Behind the servers: the order queue, its consumers, and a row for each shard. An order is a token
// that moves from the queue to a consumer.
#include <fmt/format.h>

#include "figures/system/scene.h"

namespace lockstep::figures::system {
namespace {

namespace orders = lockstep::queue;
namespace shard = lockstep::shard;

constexpr double queueColumnWidth = 90;
constexpr double consumerColumnWidth = 88;
constexpr double replicaColumnWidth = 70;

double minOrdersWidth(const core::World& world) {
    return queueColumnWidth + consumerColumnWidth + replicaColumnWidth * world.data.dials.replicas;
}

class OrdersPanel {
public:
    OrdersPanel(Figure& figure, const Scene& scene, const Rect& area)
        : figure_(figure),
          scene_(scene),
          world_(scene.world),
          queue_(world_.orders.queue),
          area_(area),
          stretch_(area.width / minOrdersWidth(world_)),
          nodes_(world_.cluster.size()) {
        const Rect body{area.x, area.y + columnTitleHeight, area.width,
                        area.height - columnTitleHeight};
        placeShards(body);
        placeConsumers(body);
        constexpr Size box{56, 5 * (smallToken + 4) + 8};
        box_ = around({area.x + queueColumnWidth * stretch_ / 2, body.center().y - nodeLift}, box);
    }

    void draw() {
        addQueue();
        addColumnTitle(figure_, "consumers", "Consumers",
                       {nodes_[consumers_.front().index].center.x, area_.y});
        addColumnTitle(figure_, "shards", "Database shards", {shardsX_, area_.y});
        for (const ServerId id : consumers_)
            addConsumer(id);
        for (const shard::Shard& server : world_.data.shards)
            addShardServer(server);
        const GraphNode& router = nodes_[world_.data.router.server.index];
        addMachine(figure_, world_, world_.data.router.server,
                   {router.center,
                    router.radius,
                    "shard router",
                    Ink::follower,
                    {},
                    {consumerColumnWidth, noteLineHeight}});
        addPackets();
    }

private:
    // A crashed primary may still believe that it leads its shard.
    bool isPrimary(const shard::Shard& server) const {
        return shard::primaryOf(world_.data, server.id) == &server;
    }

    void placeShards(const Rect& body) {
        const std::size_t replicas = world_.data.dials.replicas;
        const double width = replicaColumnWidth * stretch_;
        const double left = body.right() - width * static_cast<double>(replicas);
        shardsX_ = std::min((left + body.right()) / 2, body.right() - 50);
        shardRow_ = body.height / *world_.settings.shards;
        const double radius = std::min({(shardRow_ - 22) / 2, 28 * stretch_, 34.0});
        const auto& servers = world_.data.shards;
        for (std::size_t first = 0, row = 0; first < servers.size(); first += replicas, ++row) {
            const double y =
                body.y + shardRow_ * static_cast<double>(row) + centerInRow(shardRow_, radius);
            // The primary comes first, next to the consumers that write to it.
            std::vector<const shard::Shard*> members;
            for (std::size_t i = first; i < first + replicas; ++i)
                members.insert(isPrimary(servers[i]) ? members.begin() : members.end(),
                               &servers[i]);
            for (std::size_t i = 0; i < replicas; ++i)
                nodes_[members[i]->server.index] = {
                    {left + width * (static_cast<double>(i) + 0.5), y}, radius, ""};
        }
    }

    // The router takes the bottom of the consumers' column.
    void placeConsumers(const Rect& body) {
        for (const shard::Client& client : world_.data.clients) {
            const bool isBusy = queue_.consumers[client.server.index].message != 0;
            if (isBusy || core::isOnDuty(world_, client.server))
                consumers_.push_back(client.server);
        }
        const double x = body.x + (queueColumnWidth + consumerColumnWidth * 0.45) * stretch_;
        consumerRow_ = (body.height - 2 * nodeLift) / static_cast<double>(consumers_.size());
        const double radius = std::min({consumerRow_ / 2 - 11, 27 * stretch_, 34.0});
        for (std::size_t i = 0; i < consumers_.size(); ++i) {
            nodes_[consumers_[i].index] = {
                {x, body.y + consumerRow_ * (static_cast<double>(i) + 0.5)}, radius, ""};
        }
        nodes_[world_.data.router.server.index] = {{x, body.bottom() - 32}, 14, ""};
    }

    // An order has the number of the call that placed it, so that it can be followed from a server.
    Token orderToken(orders::Number message, ItemId id) const {
        const std::string number = std::to_string(world_.callers[message - 1]);
        const bool isPoisoned = world_.orders.isPoisoned(message);
        return {std::move(id), isPoisoned ? number + '!' : number,
                fmt::format("Message {}, the order of call {}.", message, number),
                isPoisoned ? Ink::no : Ink::request};
    }

    std::vector<Note> queueNotes() const {
        const auto& limit = world_.orders.settings.limit;
        const std::uint32_t waiting = orders::waitingIn(queue_);
        const bool isFull = limit && waiting > 0 && waiting >= *limit;
        std::vector<Note> notes{
            {(isFull ? "full: " : "") + text::count(waiting, "order") + " waiting",
             isFull ? Ink::no : Ink::text, "orders.open"}};
        if (queue_.answers.failed > 0)
            notes.push_back(
                {fmt::format("{} rejected", queue_.answers.failed), Ink::no, "orders.refused"});
        if (queue_.dead > 0)
            notes.push_back({text::count(queue_.dead, "dead letter"), Ink::no, "orders.dead"});
        if (queue_.lost > 0)
            notes.push_back({text::count(queue_.lost, "order") + " lost", Ink::no, "orders.lost"});
        return notes;
    }

    void addQueue() {
        std::optional<Point> sender;
        for (std::size_t i = 0; i < world_.pool.servers.size(); ++i) {
            const std::string& name = world_.setup->name(serverAt(i));
            const Mark* server = findMark(figure_, ItemId("server", name).key());
            // Only the cluster panel draws a server as a circle that the queue can connect to.
            const Circle* body = server && !server->parts.empty()
                                     ? std::get_if<Circle>(&server->parts.front().shape)
                                     : nullptr;
            if (!body) break;
            const balance::Server& now = world_.pool.servers[i];
            const bool hasSent = now.finished > scene_.before.pool.servers[i].finished;
            if (hasSent) sender = server->place;
            addElbow(figure_, {"way", "queue", name},
                     {server->place + Point{body->radius, 0}, {box_.x, box_.center().y}},
                     area_.x - 4,
                     !world_.cluster.up(serverAt(i)) ? Traffic::unused
                     : hasSent                       ? Traffic::active
                                                     : Traffic::idle);
        }
        addColumnTitle(figure_, "queue", "Queue", {box_.center().x, area_.y});
        Mark& mark = addMark(figure_, "queue", Role::node, Layer::nodes, {}, "The order queue.");
        mark.add("body", Box{box_, 10}, outlined(Ink::panel, Ink::follower, 2));
        addNotes(mark, queueNotes(),
                 {box_.center().x - 40, box_.bottom() + 8, 80, area_.bottom() - box_.bottom() - 8});

        const orders::Line& line = queue_.lines[0];
        std::vector<Token> tokens;
        for (orders::Number message = line.first;
             tokens.size() < std::min<std::size_t>(line.waiting, maxTokens);
             message = orders::messageOf(world_.orders, message).next) {
            if (orders::messageOf(world_.orders, message).state != orders::Message::State::waiting)
                continue;
            tokens.push_back(orderToken(message, {"order", message}));
            if (message > scene_.before.orders.asked) tokens.back().origin = sender;
        }
        addTokens(figure_, tokens, {"queue", grown(box_, -5), smallToken, line.waiting, 5});
    }

    void addConsumer(ServerId id) {
        const orders::Number message = queue_.consumers[id.index].message;
        const GraphNode& node = nodes_[id.index];
        const std::string& name = world_.setup->name(id);
        const auto& asked = world_.data.clientOn(id)->asked;
        const bool isUp = world_.cluster.up(id);
        const bool isWriting = isUp && !asked.empty();
        const bool isStuck =
            isWriting && (asked.front().tries > 0 || !world_.cluster.up(asked.front().sentTo));
        const Point exit{box_.right(), std::clamp(node.center.y, box_.y + 10, box_.bottom() - 10)};
        addArrow(figure_, {"way", name}, routeBetween({exit, 0, ""}, node),
                 !isUp          ? Traffic::unused
                 : message != 0 ? Traffic::active
                                : Traffic::idle);
        for (const shard::Shard& server : world_.data.shards) {
            if (!isPrimary(server)) continue;
            const Flight route = routeBetween(node, nodes_[server.server.index]);
            const ItemId link("writes", name, world_.setup->name(server.id));
            const bool isTarget = isWriting && nodes_[asked.front().sentTo.index].center.y ==
                                                   nodes_[server.server.index].center.y;
            if (isTarget) {
                addArrow(figure_, link, route, isStuck ? Traffic::blocked : Traffic::active);
            } else {
                addEdge(figure_, link, route, stroked(Ink::line, 1.3));
            }
        }
        const char* state = isStuck        ? "stuck"
                            : isWriting    ? "writing"
                            : message != 0 ? "busy"
                                           : "idle";
        const Ink ink = isStuck ? Ink::no : message != 0 ? Ink::request : Ink::follower;
        addMachine(figure_, world_, id,
                   {node.center,
                    node.radius,
                    state,
                    ink,
                    {},
                    {consumerColumnWidth, consumerRow_ - 2 * node.radius - 2}});
        if (message == 0) return;
        // After a timeout, the queue may have given the same order to another consumer.
        ItemId item("order", message);
        if (findMark(figure_, item.key())) item = item.child(name);
        Token token = orderToken(message, std::move(item));
        if (message > scene_.before.orders.asked) token.origin = box_.center();
        addToken(figure_, token, node.center + Point{-node.radius * 0.9, -node.radius * 0.95},
                 smallToken);
    }

    void addShardServer(const shard::Shard& server) {
        const GraphNode& node = nodes_[server.server.index];
        if (!isPrimary(server)) {
            const Point step{replicaColumnWidth * stretch_, 0};
            addEdge(figure_, {"replication", world_.setup->name(server.server)},
                    routeBetween({node.center - step, node.radius, ""}, node),
                    stroked(Ink::muted, 1.3));
        }
        const char* role = server.leads() ? "primary" : server.isMember() ? "follower" : "syncing";
        addMachine(figure_, world_, server.server,
                   {node.center,
                    node.radius,
                    revealing("role.SERVER", role, "?"),
                    server.leads() ? Ink::leader : Ink::follower,
                    {{text::count(server.store.live(), "order"), Ink::muted, "rows.SERVER"}},
                    {replicaColumnWidth * stretch_, shardRow_ - 2 * node.radius - 4}});
    }

    // Only dots: the topic "shard" explains these messages.
    void addPackets() {
        for (const auto& packet : world_.data.cluster.packets) {
            const GraphNode& from = nodes_[packet.from.index];
            const GraphNode& to = nodes_[packet.to.index];
            if (from.center == Point() || to.center == Point()) continue;
            const Flight route = routeBetween(from, to, packet.sent.count(), packet.due.count());
            Mark& mark = addMark(figure_, {"carried", packet.id}, Role::decoration, Layer::links,
                                 route.from);
            mark.flight = route;
            const bool isHeartbeat = std::holds_alternative<shard::Beat>(packet.body);
            mark.add("dot", Circle{{}, isHeartbeat ? 2.5 : 4.5},
                     filled(isHeartbeat                   ? Ink::muted
                            : to.center.x > from.center.x ? Ink::request
                                                          : Ink::yes));
        }
    }

    Figure& figure_;
    const Scene& scene_;
    const core::World& world_;
    const orders::Queue& queue_;
    Rect area_;
    double stretch_;                // of the columns' minimum widths
    std::vector<GraphNode> nodes_;  // by server; at the origin if it is not in this panel
    std::vector<ServerId> consumers_;
    double shardsX_ = 0;
    double shardRow_ = 0;
    double consumerRow_ = 0;
    Rect box_;
};

}  // namespace

Panel ordersPanel(const Scene& scene) {
    const Size minimum{minOrdersWidth(scene.world), 300};
    return {"orders",
            {{Dock::right, minimum, {minimum.width * 1.2, 330}}},
            [scene](Figure& figure, const Rect& area) { OrdersPanel(figure, scene, area).draw(); }};
}

}  // namespace lockstep::figures::system

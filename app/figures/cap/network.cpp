// SPDX-License-Identifier: GPL-3.0-or-later
// Servers on an arc, each with its clients below it, the links between them and what is on its way.
#include <cmath>
#include <map>

#include "figures/cap/scene.h"

namespace lockstep::figures::cap {
namespace {

constexpr double rowHeight = 15;
constexpr double sideMargin = 14;

class Network {
public:
    Network(Figure& figure, const Moment& moment, const Rect& area)
        : figure_(figure), moment_(moment), step_(moment), world_(step_.after), area_(area) {
        // Many servers are smaller, and still apart.
        const double room = area.width / static_cast<double>(world_.servers.size());
        radius_ = std::min(std::clamp(area.height / 14, 18.0, 25.0), room / 2 - 5);
        plateWidth_ = std::min(std::clamp(room - 36, 80.0, 112.0), room - 6);
        ring_.area = area;
        ring_.isLinked = [this](std::size_t a, std::size_t b) {
            return isLinked(serverAt(std::min(a, b)), serverAt(std::max(a, b)));
        };
        ring_.rim = radius_ + 7;
        ring_.partitioned = world_.cluster.partitioned;
        for (const ServerId id : world_.cluster.servers()) {
            const Machine& machine = world_.cluster.machine(id);
            const Point place = placeOf(id);
            ring_.servers.push_back({step_.name(id), place, plateOf(id, place), machine.up,
                                     machine.cutTo, machine.group});
        }
    }

    void draw() {
        addPartition();
        addLinks(figure_, ring_);
        for (const ServerId id : world_.allServers())
            addServer(id);
        for (const core::Client& client : world_.clients)
            addClient(client);
        addTraffic();
    }

private:
    // Servers are numbered before clients. Clients do not talk to each other, and in local mode
    // each talks only to its own server.
    bool isLinked(ServerId lower, ServerId higher) const {
        if (world_.isServer(higher)) return true;
        if (world_.settings.mode == core::Mode::local) return world_.client(higher).home == lower;
        return world_.isServer(lower);
    }

    double columnOf(ServerId server) const {
        const auto count = static_cast<double>(world_.servers.size());
        return area_.x + area_.width * (server.index + 0.5) / count;
    }

    // The ones in the middle stand higher, so that no link runs through a server.
    Point placeOf(ServerId id) const {
        const auto count = static_cast<double>(world_.servers.size());
        if (world_.isServer(id)) {
            const double turn = count > 1 ? id.index / (count - 1) : 0.5;
            const double arc = count > 2 ? 2 * radius_ + 14 : 0;
            return {columnOf(id), area_.y + radius_ + 6 + arc * (1 - std::sin(turn * 3.14159265))};
        }
        const core::Client& client = world_.client(id);
        double before = 0;
        double all = 0;
        for (const core::Client& other : world_.clients) {
            if (other.home != client.home) continue;
            before += other.self < id ? 1 : 0;
            ++all;
        }
        const double room = area_.width / count / std::max(all, 1.0);
        const double x = columnOf(client.home) + (before - (all - 1) / 2) * room;
        return {x, area_.bottom() - 38};
    }

    std::vector<std::string> linesOf(ServerId id) const {
        std::vector<std::string> lines;
        const std::size_t mostLines = area_.height < 260 ? 2 : 3;
        const core::Rows& rows = world_.at(id).copy.rows;
        for (const core::Row& row : rows) {
            if (lines.size() + 1 == mostLines && rows.size() > mostLines) {
                lines.push_back(std::to_string(rows.size() - lines.size()) + " more");
                break;
            }
            lines.push_back(textOf(world_, row));
        }
        return lines;
    }

    Rect plateOf(ServerId id, Point place) const {
        if (!world_.isServer(id)) return around(place + Point{0, 26}, {plateWidth_, 16});
        const auto lines = static_cast<double>(std::max<std::size_t>(1, linesOf(id).size()));
        const double height = rowHeight * lines + 5;
        return {place.x - plateWidth_ / 2, place.y + radius_ + 6, plateWidth_, height};
    }

    // So that a side holds a server or a client together with its words.
    void enclose(std::vector<Point>& hull, ServerId id) const {
        const auto& one = ring_.servers[id.index];
        const Rect body = around(one.place, {2 * radius_, 2 * radius_});
        const Rect all = grown(united(body, one.plate), 5 - sideMargin);
        for (const double x : {all.x, all.right()})
            for (const double y : {all.y, all.bottom()})
                hull.push_back({x, y});
    }

    // A side is drawn around each server with its clients; neighbours on one side share it.
    void addPartition() {
        if (!ring_.partitioned) return;
        std::map<int, std::vector<std::vector<Point>>> sides;
        int last = -1;
        for (const ServerId id : world_.allServers()) {
            const int side = ring_.servers[id.index].side;
            auto& hulls = sides[side];
            if (side != last) hulls.emplace_back();
            enclose(hulls.back(), id);
            last = side;
            for (const core::Client& client : world_.clients) {
                if (client.home != id) continue;
                const auto& place = ring_.servers[client.self.index];
                if (place.side == side) {
                    enclose(hulls.back(), client.self);
                } else {
                    enclose(sides[place.side].emplace_back(), client.self);
                }
            }
        }
        char letter = 'A';
        for (const auto& [side, hulls] : sides) {
            Mark& mark =
                addMark(figure_, {"side", std::string(1, letter)}, Role::decoration,
                        Layer::backdrop, {}, std::string("Side ") + letter + " of the partition.");
            int count = 0;
            for (const auto& places : hulls) {
                const std::string key = "hull-" + std::to_string(++count);
                const Path hull = softHull(places, sideMargin);
                mark.add(key, hull, filled(Ink::accent.soft())).style.opacity = 0.6;
                mark.add(key + "-edge", hull, stroked(Ink::accent, 1.2, Dash::dashed));
            }
            ++letter;
        }
    }

    void addServer(ServerId id) {
        const auto& server = ring_.servers[id.index];
        const std::vector<std::string> lines = linesOf(id);
        Mark& mark =
            addMark(figure_, {"server", server.name}, Role::node, Layer::nodes, server.place,
                    server.name + (server.up ? " has " : " is down. It has ") +
                        (lines.empty() ? "nothing" : text::join(lines, " ")) + '.');
        addServerShape(mark, server.up, radius_, server.name, step_.names);
        mark.lit = step_.before.cluster.up(id) != server.up ||
                   step_.before.at(id).copy != step_.after.at(id).copy;
        const Rect plate = moved(server.plate, Point{} - server.place);
        mark.add("plate", Box{plate, 5},
                 outlined(Ink::panel, mark.lit ? Ink::accent : Ink::line, mark.lit ? 1.8 : 1));
        double y = plate.y + 2 + rowHeight / 2;
        for (std::size_t i = 0; i < lines.size(); ++i, y += rowHeight) {
            mark.label("row-" + std::to_string(i),
                       elided(lines[i], plateWidth_ - 8, size::small, Weight::medium), {0, y},
                       size::small, Weight::medium, Ink::text);
        }
        if (lines.empty())
            mark.label("row", "empty", {0, y}, size::small, Weight::regular, Ink::muted);
        addClock(mark, id, plate);
    }

    // Only a clock that is wrong is worth a look.
    void addClock(Mark& mark, ServerId id, const Rect& plate) const {
        const Duration wrong(core::clockOf(world_, id) - world_.cluster.now.count());
        if (wrong.count() == 0) return;
        const std::string text = (wrong.count() > 0 ? "+" : "") + shortTime(wrong);
        mark.label("clock", "clock " + text, {0, plate.bottom() + 9}, size::small, Weight::medium,
                   Ink::candidate);
        mark.description += " Its clock is wrong by " + toText(wrong) + '.';
    }

    void addClient(const core::Client& client) {
        const auto& place = ring_.servers[client.self.index];
        const std::uint32_t last = world_.history.lastOf(client.name);
        std::string state = "idle";
        Ink ink = Ink::muted;
        if (client.asked != 0) {
            state = "waiting";
        } else if (last != 0 && world_.history.at(last).outcome == core::Outcome::unavailable) {
            state = "no answer";
            ink = Ink::no;
        } else if (last != 0 && !world_.history.at(last).changes()) {
            const Symbol value = world_.history.at(last).value;
            state = "read ";
            state += value == Symbol::none ? "none" : world_.setup->symbols.text(value);
        } else if (last != 0) {
            state = "wrote";
        }
        Mark& mark = addMark(figure_, {"server", place.name}, Role::node, Layer::nodes, place.place,
                             place.name + ", a client: " + state + '.');
        addClientShape(mark, place.up, place.name, client.asked != 0, std::min(44.0, plateWidth_));
        mark.label("state", elided(state, plateWidth_, size::small, Weight::medium), {0, 27},
                   size::small, Weight::medium, ink);
        const core::Client& before = step_.before.client(client.self);
        mark.lit = before.asked != client.asked;
    }

    FlyingMessage flying(const Packet<core::Message>& packet) const {
        MessageView view{packet.id, packet.from, packet.to, packet.sent, packet.due, "", {}};
        describeMessage(world_, packet.body, view);
        const MessageWords words = wordsOf(view, *world_.setup);
        FlyingMessage message{packet.id, packet.from, packet.to, packet.sent, packet.due};
        const bool isAnswer = std::holds_alternative<core::Found>(packet.body) ||
                              std::holds_alternative<core::Written>(packet.body);
        message.look = isAnswer                                          ? PacketLook::yes
                       : std::holds_alternative<core::Sync>(packet.body) ? PacketLook::row
                                                                         : PacketLook::request;
        message.label = view.kind;
        if (const auto* write = std::get_if<core::Write>(&packet.body))
            message.label = textOf(world_, write->row);
        if (const auto* found = std::get_if<core::Found>(&packet.body))
            message.label = textOf(world_, found->row);
        message.description = words.sentence();
        message.tip = words.tip(packet.sent, packet.due, packet.id);
        message.isNew = !step_.before.cluster.find(packet.id);
        return message;
    }

    void addTraffic() {
        std::vector<FlyingMessage> messages;
        for (const auto& packet : world_.cluster.packets)
            messages.push_back(flying(packet));
        const auto next = moment_.after->next();
        const drawing::Time until = next ? next->time.count() : figure_.time;
        std::vector<Label> labels;
        addMessages(figure_, ring_, messages, until, labels);
        addLostMessages(
            figure_, ring_, step_.events,
            [&](MessageId id) -> std::optional<FlyingMessage> {
                const auto* packet = step_.before.cluster.find(id);
                if (!packet) return std::nullopt;
                return flying(*packet);
            },
            labels);
        addLabels(figure_, ring_, std::move(labels), until);
    }

    Figure& figure_;
    const Moment& moment_;
    Step step_;
    const core::World& world_;
    Rect area_;
    ServerRing ring_;
    double radius_ = 0;
    double plateWidth_ = 0;
};

}  // namespace

void addClientShape(Mark& mark, bool up, const std::string& name, bool waits, double width) {
    const Ink ink = !up ? Ink::down : waits ? Ink::candidate : Ink::leader;
    mark.add("body", Box{around({}, {width, 30}), 9},
             outlined(ink.soft(), ink, 2, up && !waits ? Dash::solid : Dash::dashed));
    mark.label("name", name, {}, size::body, Weight::bold, up ? Ink::text : Ink::down);
}

void addNetwork(Figure& figure, const Moment& moment, const Rect& area) {
    Network(figure, moment, area).draw();
}

}  // namespace lockstep::figures::cap

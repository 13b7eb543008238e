// SPDX-License-Identifier: GPL-3.0-or-later
#include <array>

#include "figures/observe/scene.h"

namespace lockstep::figures::observe {
namespace {

constexpr double badgeHeight = 10;  // above the top row of cards

// Where the services stand, as shares of the area; the users are left of them all.
constexpr std::array<Point, 5> places{
    {{0.26, 0.5}, {0.56, 0.18}, {0.87, 0.18}, {0.56, 0.82}, {0.87, 0.82}}};
constexpr std::array<std::pair<int, int>, 4> ways{{{0, 1}, {1, 2}, {0, 3}, {3, 4}}};

class Map {
public:
    Map(Figure& figure, const Step& step, const Rect& area)
        : figure_(figure),
          step_(step),
          area_{area.x, area.y + badgeHeight, area.width, area.height - badgeHeight},
          card_{std::clamp(area.width * 0.19, 74.0, 118.0),
                std::clamp(area_.height * 0.4, 36.0, 50.0)} {}

    void draw(const Moment& moment) {
        addUsers();
        for (const auto& [from, to] : ways)
            addWay(serverAt(static_cast<std::size_t>(from)),
                   serverAt(static_cast<std::size_t>(to)));
        for (const ServerId id : step_.after.cluster.servers())
            addService(id);
        moment.after->visitMessages([&](const MessageView& view) { addMessage(view); });
    }

private:
    // The point of a card's edge on the way to another point.
    Point edgeTowards(Point from, Point to) const {
        const Point way = to - from;
        const double across = std::abs(way.x) / (card_.width / 2);
        const double along = std::abs(way.y) / (card_.height / 2);
        return from + way * (1 / std::max({across, along, 1.0}));
    }

    Point placeOf(ServerId id) const {
        const Point share = places[id.index];
        const double room = area_.width - card_.width;
        return {
            area_.x + card_.width / 2 + room * (share.x - 0.13) / 0.74,
            area_.y + card_.height / 2 + (area_.height - card_.height) * (share.y - 0.18) / 0.64};
    }

    void addUsers() {
        const Point front = placeOf({0});
        const Point at{area_.x + 22, front.y};
        const auto count = step_.after.requests.size();
        Mark& mark = addMark(figure_, "users", Role::note, Layer::nodes, at,
                             "Users, who have bought " + std::to_string(count) + " times.");
        addPeople(mark, {0, -4});
        mark.lit = count != step_.before.requests.size();
        Mark& way = addMark(figure_, {"way", "users"}, Role::decoration, Layer::links);
        way.add("line", segment(at + Point{24, 0}, {front.x - card_.width / 2 - 4, front.y}),
                stroked(Ink::line, 1.6));
    }

    void addWay(ServerId from, ServerId to) {
        const Point a = edgeTowards(placeOf(from), placeOf(to));
        const Point b = edgeTowards(placeOf(to), placeOf(from));
        Mark& mark = addMark(figure_, ItemId::link(step_.name(from), step_.name(to)), Role::link,
                             Layer::links, {}, step_.name(from) + " asks " + step_.name(to) + '.');
        const bool isCut = step_.after.cluster.blocked(from, to);
        mark.add("line", segment(a, b),
                 stroked(isCut ? Ink::no : Ink::line, 1.6, isCut ? Dash::dashed : Dash::solid));
    }

    // What a service is doing, or nothing if it is idle or down.
    std::optional<std::string> activityOf(ServerId id) const {
        const shop::World& world = step_.after;
        if (!world.cluster.up(id)) return std::nullopt;
        int works = 0;
        int waits = 0;
        for (std::size_t i = 0; i < world.visits.size(); ++i) {
            const shop::Visit& visit = world.visits[i];
            if (visit.number == 0 || visit.service != id) continue;
            ++(world.work.find(static_cast<std::uint32_t>(i)) ? works : waits);
        }
        if (works > 0) return works == 1 ? "works" : "works at " + std::to_string(works);
        if (waits > 0) return waits == 1 ? "waits" : std::to_string(waits) + " wait";
        return std::nullopt;
    }

    void addService(ServerId id) {
        const shop::World& world = step_.after;
        const std::string& name = step_.name(id);
        const bool up = world.cluster.up(id);
        const auto activity = activityOf(id);
        const std::string doing = activity.value_or(up ? "idle" : "down");
        const int slow = world.cluster.machine(id).slow;
        Mark& mark = addMark(figure_, {"server", name}, Role::node, Layer::nodes, placeOf(id),
                             name + (up ? ": " + doing + '.' : " is down."));
        const bool busy = activity.has_value();
        const Ink ink = !up ? Ink::down : busy ? Ink::accent : Ink::follower;
        mark.add("card", Box{around({}, card_), 9},
                 outlined(busy ? ink.soft() : Ink::panel, ink, busy ? 2 : 1.4,
                          up ? Dash::solid : Dash::dashed));
        mark.write("name", name, {0, -3}, size::heading, Weight::bold, up ? Ink::text : Ink::muted,
                   Anchor::middle);
        mark.write("doing", doing, {0, card_.height / 5 + 5}, size::small, Weight::medium,
                   Ink::muted, Anchor::middle);
        if (slow > 1) addSlow(mark, slow);
        mark.lit = step_.before.at(id) != world.at(id);
    }

    // A badge on the card's upper edge.
    void addSlow(Mark& mark, int times) const {
        constexpr std::string_view fact = "blame.REQUEST";
        const std::string words = "slow ×" + std::to_string(times);
        const Point at{0, -card_.height / 2 - 4};
        const double width = textWidth(words, size::small, Weight::semibold) + 10;
        mark.add("slow-ground", Box{around(at, {width, 14}), 7},
                 outlined(Ink::candidate.soft(), Ink::candidate, 1))
            .reveals = fact;
        mark.label("slow", words, at, size::small, Weight::semibold, Ink::text).reveals = fact;
    }

    void addMessage(const MessageView& view) {
        const Point from = edgeTowards(placeOf(view.from), placeOf(view.to));
        const Point to = edgeTowards(placeOf(view.to), placeOf(view.from));
        const bool isNew = step_.before.cluster.find(view.id) == nullptr;
        Mark mark = packetMark(view.id, {from, to, view.sent.count(), view.due.count()}, isNew);
        const MessageWords words = wordsOf(view, *step_.after.setup);
        mark.description = words.sentence();
        mark.tip = words.tip(view.sent, view.due, view.id);
        const auto* answer = std::get_if<shop::Answer>(&step_.after.cluster.find(view.id)->body);
        const PacketLook look = !answer          ? PacketLook::request
                                : answer->failed ? PacketLook::no
                                                 : PacketLook::yes;
        addPacketShape(mark, look, inkOfPacket(look), to - from);
        figure_.marks.push_back(std::move(mark));
    }

    Figure& figure_;
    const Step& step_;
    Rect area_;
    Size card_;
};

}  // namespace

void addShop(Figure& figure, const Moment& moment, const Rect& area) {
    Map(figure, Step(moment), area).draw(moment);
}

}  // namespace lockstep::figures::observe

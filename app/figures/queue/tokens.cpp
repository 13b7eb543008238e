// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/queue/scene.h"

namespace lockstep::figures::queue {
namespace {

constexpr double gap = 5;
constexpr double moreWidth = 34;

Style styleOf(Look look) {
    switch (look) {
        case Look::works: return outlined(Ink::request.soft(), Ink::request, 1.8);
        case Look::waits: return outlined(Ink::candidate.soft(), Ink::candidate, 1.3);
        case Look::holds: return outlined(Ink::panel, Ink::request, 1.3, Dash::dashed);
        case Look::hidden: return outlined(Ink::panel, Ink::muted, 1.3, Dash::dotted);
        case Look::remapped: return outlined(Ink::candidate.soft(), Ink::no, 1.8, Dash::dotted);
        case Look::dead: return outlined(Ink::no.soft(), Ink::no, 1.5);
        case Look::settled: return outlined(Ink::request.soft(), Ink::no, 1.8, Dash::dashed);
    }
    return {};
}

}  // namespace

// "12", "12 a" with its key, "12!" if it always fails.
std::string tokenText(const core::World& world, core::Number number) {
    std::string text = std::to_string(number);
    if (world.isPoisoned(number)) text += '!';
    const Symbol key = core::messageOf(world, number).key;
    if (key != Symbol::none)
        text += ' ' + elided(world.setup->symbols.text(key), 40, size::small, Weight::medium);
    return text;
}

double tokenWidth(const std::string& text) {
    return std::max(26.0, textWidth(text, size::small, Weight::semibold) + 12);
}

void addToken(Mark& mark, const std::string& text, Look look) {
    const bool isQuiet = look == Look::holds || look == Look::hidden;
    mark.add("ground",
             Box{around({}, {tokenWidth(text), tokenHeight}), look == Look::dead ? 2.0 : 10.0},
             styleOf(look));
    mark.label("text", text, {}, size::small, Weight::semibold, isQuiet ? Ink::muted : Ink::text);
}

std::optional<Point> Places::next(double width) {
    if (at_.x + width > area_.right() && at_.x > area_.x)
        at_ = {area_.x, at_.y + tokenHeight + gap};
    if (at_.y + tokenHeight > area_.bottom() + 0.5) return std::nullopt;
    const Point middle{at_.x + width / 2, at_.y + tokenHeight / 2};
    at_.x += width + gap;
    return middle;
}

namespace {

void addMore(Figure& figure, const ItemId& id, Places places, std::size_t count) {
    const auto place = places.next(moreWidth);
    if (!place) return;
    const std::string number = std::to_string(count);
    addMark(figure, id.child("more"), Role::note, Layer::packets, *place, number + " more.")
        .label("count", '+' + number, {}, size::small, Weight::semibold, Ink::muted);
}

}  // namespace

void addTokens(Figure& figure, const Step& step, const std::vector<Token>& tokens, const Rect& area,
               const ItemId& id, std::size_t unlisted) {
    Places places(area);
    for (std::size_t i = 0; i < tokens.size(); ++i) {
        const Token& token = tokens[i];
        const std::string text = tokenText(step.after, token.number);
        const double width = tokenWidth(text);
        const Places before = places;
        const auto place = places.next(width);
        // Behind it there has to be room for how many more there are.
        Places behind = places;
        const bool isLast = i + 1 == tokens.size() && unlisted == 0;
        if (!place || (!isLast && !behind.next(moreWidth))) {
            addMore(figure, id, before, tokens.size() - i + unlisted);
            return;
        }
        Mark& mark =
            addMark(figure, token.id, Role::entry, Layer::packets, *place, token.description);
        addToken(mark, text, token.look);
    }
    if (unlisted > 0) addMore(figure, id, places, unlisted);
}

std::string stateWord(const core::World& world, ServerId id) {
    if (!world.cluster.up(id)) return "down";
    const auto slow = world.cluster.machine(id).slow;
    return slow > 1 ? "slow ×" + std::to_string(slow) : "";
}

void addArrow(Figure& figure, const ItemId& id, const Rect& lane, Point at) {
    Mark& mark = addMark(figure, id, Role::decoration, Layer::links, at);
    const double tip = arrowRoom(lane) - 7;
    mark.add("line", segment({3, 0}, {tip - 2, 0}), stroked(Ink::muted, 1.8));
    mark.add("tip", arrowHead({tip, 0}, {1, 0}, 9, 9), filled(Ink::muted));
}

std::string clausesWithin(std::vector<std::string> clauses, double width, double size) {
    while (clauses.size() > 1 &&
           textWidth(text::join(clauses, " · "), size, Weight::medium) > width)
        clauses.pop_back();
    return text::join(clauses, " · ");
}

void addHead(Figure& figure, const ItemId& id, const Rect& lane, const std::string& title,
             const std::vector<std::string>& summary) {
    Mark& mark = addMark(figure, id, Role::note, Layer::labels, lane.corner(),
                         text::join(summary, ", ") + '.');
    mark.add(heading("title", title, {0, 13}));
    const double room = lane.width - textWidth(std::get<Text>(mark.parts.back().shape)) - 10;
    mark.write("said", clausesWithin(summary, room, size::label), {lane.width, 13}, size::label,
               Weight::medium, Ink::text, Anchor::end);
}

void addPeopleAt(Figure& figure, const ItemId& id, const Rect& lane, std::uint64_t waiting,
                 const std::string& what) {
    Mark& mark = addMark(figure, id, Role::note, Layer::nodes,
                         {lane.x + peopleWidth(lane) / 2 - 2, lane.center().y + laneHead / 2},
                         std::to_string(waiting) + ' ' + what + '.');
    addPeople(mark, {0, -14});
    mark.label("waiting", std::to_string(waiting), {0, 14}, size::heading, Weight::bold,
               waiting > 0 ? Ink::candidate : Ink::muted);
    mark.label("what", waiting == 1 ? "waits" : "wait", {0, 30}, size::small, Weight::regular,
               Ink::muted);
}

}  // namespace lockstep::figures::queue

// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/tokens.h"

#include <algorithm>
#include <cmath>

namespace lockstep::figures {
namespace {

constexpr double tokenGap = 4;
constexpr double timerWidth = 15;

bool hasKeyBelow(const Token& token, double height) {
    return !token.key.empty() && height >= largeToken;
}

Phrase firstLineOf(const Token& token, double height) {
    if (token.key.empty() || hasKeyBelow(token, height)) return token.text;
    return token.text + ' ' + token.key;
}

double tokenTextSize(double height) { return height >= largeToken ? size::label : size::small; }

}  // namespace

bool stateFits(std::string_view state, double radius) {
    return radius >= 22 && textWidth(state, size::small) <= 2 * radius - 12;
}

Mark& addArrow(Figure& figure, ItemId id, const Flight& route, Traffic traffic) {
    const bool isActive = traffic == Traffic::active;
    const bool isDashed = traffic == Traffic::unused || traffic == Traffic::blocked;
    const Ink ink = isActive ? Ink::request : traffic == Traffic::blocked ? Ink::no : Ink::muted;
    const Point direction = unit(route.to - route.from);
    const double head = isActive ? 11 : 8;
    const Flight shaft{route.from, route.to - direction * (isDashed ? 0 : head)};
    Mark& mark = addEdge(figure, std::move(id), shaft,
                         stroked(ink, isActive ? 2.6 : 1.3, isDashed ? Dash::dashed : Dash::solid));
    if (traffic == Traffic::blocked) {
        const Point middle = between(route.from, route.to, 0.5);
        addVerdictDisc(mark, middle, 8, Ink::no);
    } else if (!isDashed) {
        mark.add("head", arrowHead(route.to - direction * (head / 2 + 1), direction, head, head),
                 filled(ink));
    }
    return mark;
}

double tokenWidth(const Token& token, double height) {
    const double text =
        std::max(textWidth(firstLineOf(token, height).text, tokenTextSize(height), Weight::bold),
                 textWidth(token.key, size::small));
    return std::max(height + 4, text + 8) + (token.timer ? timerWidth : 0);
}

void addTokenShape(Mark& mark, const Token& token, double height) {
    const double width = tokenWidth(token, height);
    mark.add("card", Box{around({}, {width, height}), 5},
             token.isDashed ? outlined(Ink::panel, token.ink, 1.4, Dash::dashed)
                            : outlined(token.ink.soft(), token.ink, 1.6));
    const Point middle{token.timer ? -timerWidth / 2 : 0, hasKeyBelow(token, height) ? -7.0 : 0.0};
    mark.label("text", firstLineOf(token, height), middle, tokenTextSize(height), Weight::bold,
               token.isDashed ? Ink::muted : Ink::text);
    if (hasKeyBelow(token, height))
        mark.label("key", token.key, {middle.x, 6}, size::small, Weight::regular, Ink::text);
    if (token.timer) addTimerRing(mark, "timer", {width / 2 - 11, 0}, 4.5, *token.timer, token.ink);
}

void addToken(Figure& figure, const Token& token, Point center, double height) {
    Mark& mark = addMark(figure, token.id, Role::entry, Layer::packets, center, token.description);
    if (token.origin) mark.flight = Flight{*token.origin, center, figure.time, figure.time};
    addTokenShape(mark, token, height);
}

void addTokens(Figure& figure, const std::vector<Token>& tokens, const TokenGrid& grid) {
    const Rect area = grown(grid.area, tokenGap / 2);
    double width = grid.tokenHeight + 4;
    for (const Token& token : tokens)
        width = std::max(width, tokenWidth(token, grid.tokenHeight));
    const double columns = std::max(1.0, std::floor(area.width / (width + tokenGap)));
    const Size cell{std::max(area.width / columns, width + tokenGap), grid.tokenHeight + tokenGap};
    const CountGrid cells({around(area.center(), {cell.width * columns, area.height}), grid.total,
                           cell, cell, grid.align, grid.capacity, 0,
                           tokens.size() < grid.total ? tokens.size() : maxTokens});
    for (std::size_t i = 0; i < cells.shown(); ++i)
        addToken(figure, tokens[i], cells.center(i), grid.tokenHeight);
    cells.addRest(figure, grid.id.child("more"));
}

}  // namespace lockstep::figures

// SPDX-License-Identifier: GPL-3.0-or-later
// Pieces for graphs in which work queues up: a numbered token for each message or call, and arrows.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "figures/kit/card.h"
#include "figures/kit/count.h"
#include "figures/kit/graph.h"

namespace lockstep::figures {

// Whether addNode() would draw this state inside a node rather than below it.
bool stateFits(std::string_view state, double radius);

enum class Traffic : std::uint8_t {
    idle,
    active,
    unused,  // dashed, such as the link to a crashed server
    blocked,
};
Mark& addArrow(Figure& figure, ItemId id, const Flight& route, Traffic traffic);

inline constexpr double smallToken = 20;
inline constexpr double largeToken = 32;

struct Token {
    ItemId id;
    Phrase text;
    Phrase description;
    Ink ink = Ink::request;
    bool isDashed = false;
    std::string key = {};
    std::optional<Point> origin = {};     // a new token slides in from here
    std::optional<Countdown> timer = {};  // a ring beside the text
};
double tokenWidth(const Token& token, double height);
void addTokenShape(Mark& mark, const Token& token, double height);
void addToken(Figure& figure, const Token& token, Point center, double height);

// Callers list at most this many tokens for a grid.
inline constexpr std::size_t maxTokens = 60;

struct TokenGrid {
    ItemId id;
    Rect area;
    double tokenHeight = smallToken;
    std::size_t total = 0;     // the tokens that are not drawn are counted in the last cell
    std::size_t capacity = 0;  // free places up to this many are outlined
    CountAlign align = CountAlign::topLeft;
};

void addTokens(Figure& figure, const std::vector<Token>& tokens, const TokenGrid& grid);

}  // namespace lockstep::figures

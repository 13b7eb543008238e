// SPDX-License-Identifier: GPL-3.0-or-later
// Pieces for graphs in which work queues up: a numbered token for each message or call, arrows, and
// notes below a node. The topic "system" uses them too.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "figures/graph.h"

namespace lockstep::figures::queue {

struct Note {
    std::string text;
    Ink ink = Ink::muted;
    std::string_view reveals = {};
};
inline constexpr double noteLineHeight = 14;
// Wraps and centers the notes from the top of `area`, which is relative to the mark. Stops at the
// first note that does not fit.
void addNotes(Mark& mark, const std::vector<Note>& notes, const Rect& area);

// The first of these texts that fits in a pill of this width, or an empty one.
std::string firstThatFits(const std::vector<std::string>& texts, double width);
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
    bool fromRight = false;
};
void addTokens(Figure& figure, const std::vector<Token>& tokens, const TokenGrid& grid);

}  // namespace lockstep::figures::queue

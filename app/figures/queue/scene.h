// SPDX-License-Identifier: GPL-3.0-or-later
// The same work in two lanes: above the chain of calls, below the queue. A piece of work has its
// number in both, and is a token that goes from place to place.
#pragma once

#include <optional>
#include <string>

#include "figures/marks.h"
#include "queue/queue.h"

namespace lockstep::figures::queue {

namespace core = lockstep::queue;
using Step = StepOf<core::World>;

inline constexpr double laneHead = 26;

inline double peopleWidth(const Rect& lane) { return std::clamp(lane.width * 0.1, 40.0, 62.0); }
inline double arrowRoom(const Rect& lane) { return std::clamp(lane.width * 0.042, 17.0, 26.0); }

// From a point to the right, across `arrowRoom`.
void addArrow(Figure& figure, const ItemId& id, const Rect& lane, Point at);
// Joins as many clauses as fit, and at least the first.
std::string clausesWithin(std::vector<std::string> clauses, double width, double size);

// The partitions that accept new messages, and the closed ones that still hold some.
std::vector<std::uint32_t> visiblePartitions(const core::World& world);

void addCalls(Figure& figure, const Step& step, const Rect& lane);
void addQueue(Figure& figure, const Step& step, const Rect& lane);

// The title of a lane at its left, and at its right what it comes to.
void addHead(Figure& figure, const ItemId& id, const Rect& lane, const std::string& title,
             const std::vector<std::string>& summary);
// Those who ask, at the left of a lane, and how many of them wait.
void addPeopleAt(Figure& figure, const ItemId& id, const Rect& lane, std::uint64_t waiting,
                 const std::string& what);

// --- Tokens -----------------------------------------------------------------

enum class Look {
    works,     // somebody is at it
    holds,     // a thread that waits for the next stage
    waits,     // for a thread, for a consumer, for room
    hidden,    // taken, and nobody is at it any more
    remapped,  // waiting, but new messages with its key go to another partition
    dead,
    settled,  // acknowledged before it is done
};

inline constexpr double tokenHeight = 21;

std::string tokenText(const core::World& world, core::Number number);
double tokenWidth(const std::string& text);
void addToken(Mark& mark, const std::string& text, Look look);

// Places from left to right, then in the next row, until there is no more room.
class Places {
public:
    explicit Places(const Rect& area) : area_(area), at_(area.corner()) {}
    // The middle of the next one.
    std::optional<Point> next(double width);

private:
    Rect area_;
    Point at_;
};

// Tokens of which each may need another width: those that find room, and then how many more.
struct Token {
    core::Number number = 0;
    Look look = Look::waits;
    ItemId id;                // of its mark
    std::string description;  // a sentence
};
void addTokens(Figure& figure, const Step& step, const std::vector<Token>& tokens, const Rect& area,
               const ItemId& id, std::size_t unlisted = 0);

// "down", "slow ×10", or nothing.
std::string stateWord(const core::World& world, ServerId id);

}  // namespace lockstep::figures::queue

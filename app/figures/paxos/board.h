// SPDX-License-Identifier: GPL-3.0-or-later
// The panel `board`. Servers keep their places, and the columns share the width between them.
#pragma once

#include "figures/paxos/board_model.h"
#include "figures/paxos/scene.h"

namespace lockstep::figures::paxos {

// The columns' headings.
inline constexpr const char* ballotNotation = "ballot";
// Locks and the word "Promise".
inline constexpr const char* promiseNotation = "promise";
// A ballot as scripts write it, such as 2.P1, under its plain number.
inline constexpr const char* roundNotation = "round";

Panel boardPanel(const Moment& moment, const ViewState& view);

void addClosedCellIcon(Mark& mark);

struct BoardLayout {
    BoardLayout(const protocol::World& world, std::size_t columnCount, const Rect& space);

    Point proposer(std::size_t number) const;
    Point acceptor(std::size_t number) const;
    Point learner(std::size_t number) const;
    Rect cell(std::size_t column, std::size_t row) const;
    double pitch() const { return grid.width / static_cast<double>(columns); }
    // Where a proposer's link turns down into the lane on the right of a column.
    Point laneTop(std::size_t number, std::size_t column) const;

    std::size_t columns, proposers, learners;
    Rect area;
    Rect grid;
    double rowPitch, proposerRadius, acceptorRadius, learnerRadius;
};

struct BoardScene {
    const Moment& moment;
    const protocol::World& world;
    const ViewState& view;
    const Board& board;
    BoardLayout layout;

    bool shows(const char* notation) const { return !view.hides(notation); }
};

// Adds the links, the partition and the messages, once everything else is drawn.
void addBoardTraffic(Figure& figure, const BoardScene& scene);

}  // namespace lockstep::figures::paxos

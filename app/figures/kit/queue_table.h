// SPDX-License-Identifier: GPL-3.0-or-later
// For each node, the items that it has finished with and those that still wait, as rows of chips.
#pragma once

#include "figures/kit/state_table.h"

namespace lockstep::figures {

struct QueueChip {
    enum class Look : std::uint8_t { tentative, settled, done };

    std::string name;  // unique in its list; a chip slides from the queue to the log
    Ink ink;
    Look look = Look::done;
    Phrase detail = {};
};
void addQueueChip(Mark& mark, const QueueChip& chip, Size size);

struct QueueTable {
    static constexpr std::size_t maxLogChips = 16;

    struct Column {
        const char* item;  // a row's list is the item ITEM/NODE
        const char* title;
        std::string_view reveals;
        double chipWidth = 30;
    };
    struct Row {
        std::string node;
        std::string label;
        bool isDown = false;
        std::size_t logLength = 0;
        std::vector<QueueChip> log = {};    // the last maxLogChips
        std::vector<QueueChip> queue = {};  // the head first
        // What the head waits for. The first wording that fits is shown.
        std::vector<Phrase> notes = {};
    };

    Column log;  // equal positions line up across the rows
    Column queue;
    std::size_t slotCount = 3;  // how many chips a list may come to hold
    std::vector<Row> rows = {};
};

Panel queueTablePanel(const char* name, QueueTable table, const ViewState& view);

}  // namespace lockstep::figures

// SPDX-License-Identifier: GPL-3.0-or-later
// A table of values that questions can hide. It serves the live diagram, frames and worksheets.
#pragma once

#include "figures/kit/marks.h"
#include "figures/panel.h"

namespace lockstep::figures {

struct StateValue {
    std::string text = {};
    // While this fact is hidden, the value is a question mark. On a worksheet, it is a blank.
    std::string_view reveals = {};
    Ink ink = {};            // with an ink, the value is in a box
    bool isPending = false;  // the box is dashed
    // Unless this fact is hidden, the value is in a solid red box, with `alertText` if there is
    // any.
    std::string_view alert = {};
    std::string alertText = {};
    Phrase tip = {};  // of a cell that is an item

    double width() const;
    Phrase phrase() const;
    bool operator==(const StateValue&) const = default;
};
void addStateValue(Mark& mark, const std::string& key, const StateValue& value, const Rect& rect,
                   bool isBlank);

// The text of a value that is a list.
std::string listOf(const auto& items, const char* separator, const auto& toText) {
    std::string all;
    for (const auto& item : items)
        all += (all.empty() ? "" : separator) + toText(item);
    return all;
}

struct StateTable {
    struct Row {
        ItemId id;
        std::string name;
        std::vector<StateValue> cells = {};  // without any, the name is a note: "3 more states"
        // With these, each cell is an item, which a question's blank can replace.
        std::vector<ItemId> cellIds = {};
        StateValue tag = {};  // tints the row and follows it; a hidden tag leaves no trace
    };

    std::string title;  // in capitals
    std::vector<std::string> columns = {};
    std::vector<Row> rows = {};
    std::vector<StateValue> summary = {};   // lines below the rows, in the item PANEL/summary
    std::vector<std::string> prompts = {};  // shown while those lines are blank or hidden
    // These reserve space for later steps.
    std::size_t minRows = 0;
    double minCellWidth = 53;
    double minWidth = 260;
    double tagWidth = 0;
    ItemId id = {};                                                // by default, the panel's name
    std::string corner = {};                                       // the heading of the names
    std::vector<std::pair<std::string, StateValue>> details = {};  // labeled lines below the rows
    std::vector<double> columnWidths = {};                         // a minimum for each column

    // To get down to `maxRows`, replaces the rows that repeat the first one's last cell by a note.
    void foldRepeats(std::size_t maxRows);
};

// It docks to the right of the center panels or below them.
Panel stateTablePanel(const char* name, StateTable table, const ViewState& view, PanelKind kind);

}  // namespace lockstep::figures

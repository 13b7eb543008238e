// SPDX-License-Identifier: GPL-3.0-or-later
// The editable marks that all editors share. Each draws itself and registers its Control.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "diagrams/kit/marks.h"
#include "diagrams/kit/table_layout.h"
#include "diagrams/model/controls.h"

namespace lockstep::figures {

// These may outlive the world, so they capture values. Leaving a field unchanged calls neither.
using NumberEdit = std::function<Edit(std::int64_t)>;
using TextEdit = std::function<Edit(const std::string&)>;

struct Widget {
    enum class Frame : std::uint8_t { solid, dashed, none };

    ItemId id;
    Rect rect;
    std::string name;  // for its form's title and for screen readers: "S1's commit index"
    Ink ink = {};      // by default neutral; Ink::muted dims a value that the user has not set
    Frame frame = Frame::solid;
};

struct NumberInput {
    std::optional<std::int64_t> value;
    std::int64_t min = 0;
    std::int64_t max = 1'000'000;
    NumberEdit set = {};
    // With it, the field may be emptied. Its summary labels a button: "Delete".
    Edit clear = {};
    std::int64_t step = 1;   // for steppers, and between the values offered to the mouse
    bool isDefault = false;  // so that choosing the same value with the mouse still sets it
};

struct TextInput {
    std::string value;
    TextEdit set;                               // also gets empty text
    std::vector<std::string> suggestions = {};  // offered to the mouse
    Edit clear = {};                            // its summary labels a button
    std::string placeholder = "none";
    std::string summary = {};  // shown instead of a value that does not fit: "5 points"
};

// Each function appends its marks to the figure and returns the control, to be extended. A widget
// with an empty rectangle, such as a cell on another page, is not drawn.
class Widgets {
public:
    // Without controls, the marks are only drawn.
    Widgets(Figure& figure, Controls* controls) : figure_(figure), controls_(controls) {}

    Control& numberCell(const Widget& widget, NumberInput input);
    Control& textCell(const Widget& widget, TextInput input);
    Control& dropDown(const Widget& widget, const std::string& value,
                      std::vector<FormField::Choice> choices, TextEdit set);
    // The width that a framed drop-down needs to show `label` in full.
    static double dropDownWidth(const std::string& label);
    // "− term 3 +". The ids of its buttons are the children "less" and "more".
    Control& stepper(const Widget& widget, const std::string& label, NumberInput input);
    // Labeled with the widget's name. A dashed one adds something, and has a plus sign.
    Control& button(const Widget& widget, Response response);
    // Give it the id of the cell that it adds and set Control::tabForm, so that Tab fills a row.
    Control& plusCell(const Widget& widget, Response response);
    // Underlined text. The response is usually renameForm().
    Control& editableName(const Widget& widget, const std::string& label,
                          std::function<Response()> respond, Anchor anchor = Anchor::middle);

    // A card with a title in capitals, and a hint if it fits. Returns the area inside it.
    Rect card(const ItemId& id, const Rect& area, const std::string& title,
              const std::string& hint = {});
    // Lays out the grid at the top of the area, and draws its headings and paging arrows, whose ids
    // are the children "earlier" and "later". Pass ViewState::firstColumn.
    void grid(const ItemId& id, TableLayout& table, const Rect& area, std::uint32_t firstColumn);
    // The same, with the rest of the area for the problem card.
    void gridWithProblem(const ItemId& id, TableLayout& table, const Rect& area,
                         std::uint32_t firstColumn);

    // The least height of a card with a grid, and what a problem adds to it.
    static double cardHeight(std::size_t rows);
    static constexpr double problemHeight = 128;
    static constexpr double stepperHeight = 24;
    static double stepperWidth(const std::string& label);
    static double buttonWidth(const std::string& label);
    static constexpr Size cardPadding{16, 34};  // in total

private:
    Mark& addFrame(const Widget& widget, const std::string& value, double corner = 5);
    Control& addControl(const ItemId& id, std::string hint, Cursor cursor,
                        std::function<Response()> respond);
    void addPageArrow(const ItemId& id, const Rect& rect, int direction, std::size_t column);

    Figure& figure_;
    Controls* controls_;
    Control unused_;
};

// The in-place forms of the cells. Their buttons offer values, so that the mouse is enough.
Form numberForm(const std::string& name, const NumberInput& input);
Form textForm(const std::string& name, const TextInput& input);
// A button for a form or menu, labeled with the edit's summary.
Form::Button editButton(Edit edit, bool startsGroup = false);

}  // namespace lockstep::figures

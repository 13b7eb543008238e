// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/state_table.h"

#include <numeric>

#include "figures/kit/graph.h"

namespace lockstep::figures {
namespace {

class StateTablePainter {
public:
    StateTablePainter(const char* name, StateTable table, bool isBlank)
        : name_(name), table_(std::move(table)), isBlank_(isBlank) {
        for (const std::string& column : table_.columns)
            widths_.push_back(std::max(table_.minCellWidth, textWidth(column, size::small)) + gap);
        for (std::size_t i = 0; i < table_.columnWidths.size(); ++i)
            widths_[i] = std::max(widths_[i], table_.columnWidths[i] + gap);
        for (const StateTable::Row& row : table_.rows) {
            if (row.cells.empty()) continue;
            nameWidth_ = std::max(nameWidth_, textWidth(row.name, size::label, Weight::bold) + 8);
            for (std::size_t i = 0; i < row.cells.size(); ++i)
                widths_[i] = std::max(widths_[i], row.cells[i].width() + gap);
        }
    }

    Size minimum() const {
        double width = std::max(table_.minWidth, rowWidth());
        for (const StateValue& line : table_.summary)
            width = std::max(width, line.width());
        for (const auto& [label, value] : table_.details)
            width = std::max(width, textWidth(label, size::small) + value.width());
        return {width + 2 * padding, heightFor(minPitch)};
    }
    Size preferred() const { return {minimum().width + 16, heightFor(maxPitch)}; }

    void operator()(Figure& figure, const Rect& area) const {
        const double pitch = std::min(maxPitch, (area.height - heightFor(0)) / lineCount());
        const Rect card =
            around(area.center(), {std::min(area.width, 1.5 * minimum().width), heightFor(pitch)});
        Rect line{card.x + padding, card.y + headerHeight, card.width - 2 * padding, pitch - gap};
        Mark& frame = addMark(figure, table_.id.empty() ? name_ : table_.id, Role::decoration,
                              Layer::backdrop);
        addCard(frame, card);
        frame.add(heading("title", table_.title, {line.x, card.y + 18}));
        if (!table_.corner.empty())
            addMuted(frame, "corner", table_.corner, {line.x + 3, line.y - 10});
        for (std::size_t i = 0; i < widths_.size(); ++i) {
            addMuted(frame, "column" + std::to_string(i), table_.columns[i],
                     {cellIn(line, i).center().x, line.y - 10});
        }
        for (const StateTable::Row& row : table_.rows) {
            addRow(figure, row, line);
            line.y += pitch;
        }
        for (const auto& [label, value] : table_.details) {
            Mark& mark =
                addMark(figure, table_.id.child(label), Role::note, Layer::table, {}, label);
            if (!isBlank_) mark.description += ": " + value.phrase();
            mark.add("rule", segment({line.x, line.y - 1}, {line.right(), line.y - 1}),
                     stroked(Ink::line, 1));
            addMuted(mark, "label", label, {line.x, line.center().y + 1}, Anchor::start);
            const double left =
                textWidth(table_.details.front().first, size::small) + (isBlank_ ? 7 : 2);
            addStateValue(mark, "value", value,
                          {line.x + left, line.y + 1, line.width - left, line.height}, isBlank_);
            line.y += pitch;
        }
        if (table_.summary.empty()) return;
        line.y = card.bottom() - gap - pitch * static_cast<double>(table_.summary.size());
        Mark& mark = addMark(figure, {name_, "summary"}, Role::note, Layer::table);
        mark.description = "Summary:";
        for (std::size_t i = 0; i < table_.summary.size(); ++i, line.y += pitch) {
            addStateValue(mark, "line" + std::to_string(i), table_.summary[i], line, isBlank_);
            if (!isBlank_) mark.description += " " + table_.summary[i].phrase() + '.';
            if (table_.summary[i].reveals.empty() || i >= table_.prompts.size()) continue;
            addMuted(mark, "prompt" + std::to_string(i), table_.prompts[i],
                     {line.x + gap, line.center().y}, Anchor::start)
                .standsInFor = isBlank_ ? "" : table_.summary[i].reveals;
        }
    }

private:
    static constexpr double gap = 4;
    static constexpr double padding = 9;
    static constexpr double headerHeight = 43;
    static constexpr double minPitch = 21;
    static constexpr double maxPitch = 28;

    double lineCount() const {
        return static_cast<double>(std::max(table_.minRows, table_.rows.size()) +
                                   table_.summary.size() + table_.details.size());
    }
    double heightFor(double pitch) const { return headerHeight + pitch * lineCount() + 2 * gap; }
    double rowWidth() const {
        return std::accumulate(widths_.begin(), widths_.end(), nameWidth_ + table_.tagWidth);
    }

    Rect cellIn(const Rect& line, std::size_t column) const {
        const double spare = (line.width - rowWidth()) / static_cast<double>(widths_.size());
        double x = line.x + nameWidth_ + gap;
        for (std::size_t i = 0; i < column; ++i)
            x += widths_[i] + spare;
        return {x, line.y, widths_[column] + spare - gap, line.height};
    }

    void addCellItems(Figure& figure, const StateTable::Row& row, const Rect& line) const {
        for (std::size_t i = 0; i < row.cells.size(); ++i) {
            Mark& mark =
                addMark(figure, row.cellIds[i], Role::note, Layer::table, {}, table_.columns[i]);
            if (!isBlank_) mark.tip = row.cells[i].tip;
            mark.add("slot", Box{cellIn(line, i), 4}, {});
            addStateValue(mark, "value", row.cells[i], cellIn(line, i), isBlank_);
            if (!isBlank_) mark.description += ": " + row.cells[i].phrase();
        }
    }

    void addRow(Figure& figure, const StateTable::Row& row, const Rect& line) const {
        Mark& mark = addMark(figure, row.id, Role::note, Layer::table, {}, row.name);
        if (row.cells.empty()) {
            addMuted(mark, "note", row.name, line.center());
            return;
        }
        if (row.tag.ink && !isBlank_) {
            mark.add("tint", Box{{line.x - gap, line.y, line.width + 2 * gap, line.height}, 4},
                     filled(row.tag.ink.soft()))
                .reveals = row.tag.reveals;
            mark.label("tag", row.tag.text, {line.right(), line.center().y}, size::small,
                       Weight::semibold, row.tag.ink, Anchor::end)
                .reveals = row.tag.reveals;
        }
        mark.label("name", row.name, {line.x, line.center().y}, size::label, Weight::bold,
                   Ink::text, Anchor::start);
        if (!row.cellIds.empty()) return addCellItems(figure, row, line);
        for (std::size_t i = 0; i < row.cells.size(); ++i) {
            addStateValue(mark, "cell" + std::to_string(i), row.cells[i], cellIn(line, i),
                          isBlank_);
            if (!isBlank_ && !row.cells[i].text.empty())
                mark.description += "; " + table_.columns[i] + ": " + row.cells[i].phrase();
        }
    }

    const char* name_;
    StateTable table_;
    bool isBlank_;
    double nameWidth_ = 0;
    std::vector<double> widths_;
};

}  // namespace

void StateTable::foldRepeats(std::size_t maxRows) {
    if (rows.size() <= maxRows) return;
    const auto first = rows.begin() + 1;
    const auto end = std::find_if(
        first, rows.end() - static_cast<std::ptrdiff_t>(maxRows - 2), [&](const Row& row) {
            return row.cells.back() != rows[0].cells.back() || row.tag != rows[0].tag;
        });
    if (end - first < 2) return;
    *first = {first->id,
              "Rows " + first->name + " to " + (end - 1)->name + " match row " + rows[0].name};
    rows.erase(first + 1, end);
}

double StateValue::width() const {
    return std::max(textWidth(text, size::label, Weight::semibold),
                    textWidth(alertText, size::label, Weight::semibold)) +
           8;
}

Phrase StateValue::phrase() const {
    if (!alertText.empty()) return revealing(alert, alertText, reveals.empty() ? text : "?");
    return reveals.empty() ? text : revealing(reveals, text, "?");
}

void addStateValue(Mark& mark, const std::string& key, const StateValue& value, const Rect& rect,
                   bool isBlank) {
    if (isBlank && !value.reveals.empty()) return addBlank(mark, key, rect);
    if (!value.alert.empty()) {
        const std::size_t first = mark.parts.size();
        addStateValue(mark, key, {value.text, value.reveals, value.ink, value.isPending}, rect,
                      false);
        for (std::size_t i = first; i < mark.parts.size(); ++i)
            mark.parts[i].standsInFor = value.alert;
        mark.add(key + "-alert", Box{rect, 4}, filled(Ink::no)).reveals = value.alert;
        mark.label(key + "-alert-text", value.phrase(), rect.center(), size::label,
                   Weight::semibold, Ink::no.on())
            .reveals = value.alert;
        return;
    }
    if (value.text.empty()) return;
    if (value.ink) {
        const Dash dash = value.isPending ? Dash::dashed : Dash::solid;
        mark.add(key, Box{rect, 4}, outlined(value.ink.soft(), value.ink, 1, dash)).reveals =
            value.reveals;
    }
    mark.label(key + "-text", value.phrase(), rect.center(), size::label, Weight::semibold,
               Ink::text);
}

Panel stateTablePanel(const char* name, StateTable table, const ViewState& view, PanelKind kind) {
    const StateTablePainter painter(name, std::move(table), view.isBlank);
    return {name,
            {{Dock::right, painter.minimum(), painter.preferred()},
             {Dock::bottom, painter.minimum(), painter.preferred()}},
            painter,
            kind};
}

}  // namespace lockstep::figures

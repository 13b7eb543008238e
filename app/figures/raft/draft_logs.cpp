// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/raft/draft_logs.h"

#include <algorithm>
#include <cmath>

#include "base/message.h"

namespace lockstep::figures::raft {
namespace {

// What every server has replaced with a snapshot needs only one column.
protocol::Index firstEditedIndex(const Draft& draft) {
    protocol::Index first = draft.world().servers[0].log.snapshotIndex();
    for (const protocol::Server& server : draft.world().servers)
        first = std::min(first, server.log.snapshotIndex());
    return std::max<protocol::Index>(first, 1);
}

// One place in a log, with or without an entry.
struct LogCell {
    Draft draft;
    ServerId id;
    protocol::Index index;

    const protocol::Log& log() const { return draft.world().server(id).log; }
    std::string name() const {
        return text::message("{server}'s entry {index}",
                             {{"server", draft.label(id)}, {"index", index}});
    }
    Response fill() const {
        return {draft.setEntry(id, index, std::max<protocol::Term>(log().lastTerm(), 1))};
    }

    Form commandForm() const {
        const std::string command = draft.command(log()[index]);
        const std::size_t equals = command.find('=');
        const bool isSet = equals != std::string::npos;
        const auto set = [cell = *this](const std::string& written) {
            return cell.draft.setCommand(cell.index, cell.log().termAt(cell.index), written);
        };
        Form form{name(),
                  {{"Key", FormField::Kind::text, isSet ? command.substr(0, equals) : "x"},
                   {"Value", FormField::Kind::text,
                    isSet ? command.substr(equals + 1) : std::to_string(index)}}};
        form.submit = [set](const FormValues& values, std::size_t) {
            if (values[0].empty() || values[1].empty()) return rejected("Enter a key and a value.");
            if (values[0].find('=') != std::string::npos)
                return rejected("A key cannot contain “=”.");
            return set(values[0] + '=' + values[1]);
        };
        if (!command.empty())
            form.buttons.push_back({"Remove the command", [set] { return Response{set("")}; }});
        return form;
    }

    Form termForm() const {
        NumberInput input{{}, 1};
        input.set = [cell = *this](std::int64_t term) {
            return cell.draft.setEntry(cell.id, cell.index, static_cast<protocol::Term>(term));
        };
        if (!log().stores(index)) return numberForm(name(), input);
        input.value = log().termAt(index);
        input.clear = draft.deleteEntries(id, index, index, "Delete");
        Form form = numberForm(name(), input);
        if (const protocol::Index last = log().lastIndex(); index < last)
            form.buttons.push_back(
                editButton(draft.deleteEntries(id, index, last, "Delete to the end"), true));
        form.buttons.push_back(
            {"Command…", [cell = *this] { return showForm(cell.commandForm()); }, {}, true});
        return form;
    }
};

void addLogCell(Figure& figure, Controls& controls, const LogCell& cell, const Rect& rect) {
    const protocol::Log& log = cell.log();
    Widgets widgets(figure, &controls);
    Widget widget{{"entry", cell.draft.name(cell.id), cell.index}, rect, cell.name()};
    if (log.stores(cell.index)) {
        const protocol::Entry& entry = log[cell.index];
        const std::string command = cell.draft.command(entry);
        widget.ink = TermInks(cell.draft.world()).of(entry.term);
        if (cell.index > cell.draft.world().server(cell.id).commitIndex)
            widget.frame = Widget::Frame::dashed;
        Control& control =
            command.empty()
                ? widgets.numberCell(widget, {entry.term})
                : widgets.textCell(widget, {std::to_string(entry.term) + " · " + command, {}});
        control.hint = "Click to change this entry's term or to delete it.";
        control.click = [cell](Point) { return showForm(cell.termForm()); };
    } else if (cell.index == log.lastIndex() + 1) {
        widget.name = text::message("Add {entry}", {{"entry", cell.name()}});
        widgets.plusCell(widget, cell.fill()).tabForm = [cell] { return cell.termForm(); };
    } else {
        addMark(figure, widget.id, Role::decoration, Layer::table)
            .add("body", Box{rect, 5}, stroked(Ink::line, 1))
            .style.opacity = 0.55;
        controls.areas.emplace_back(rect, Control{"Click to fill the log up to here.", Cursor::add,
                                                  [cell](Point) { return cell.fill(); }});
    }
}

// The bar can stand at any of `stops`, the first of which means the commit index `lowest`.
void addCommitBar(Figure& figure, Controls& controls, const Draft& draft, ServerId id,
                  const Rect& row, const std::vector<double>& stops, protocol::Index lowest) {
    const protocol::Index commit = draft.world().server(id).commitIndex;
    if (!draft.world().up(id) || commit < lowest || commit - lowest >= stops.size()) return;
    const std::string name =
        text::message("{server}'s commit index", {{"server", draft.label(id)}});
    Mark& mark =
        addMark(figure, {"commit-bar", draft.name(id)}, Role::entry, Layer::labels,
                {stops[commit - lowest], row.center().y}, name + ": " + std::to_string(commit));
    mark.add("target", Box{around({}, {11, row.height})}, filled(Ink::panel)).style.opacity = 0;
    mark.add("bar", Box{around({}, {2, row.height + 2}), 1}, filled(Ink::text));
    mark.add("grip", Box{around({}, {5, 13}), 2.5}, filled(Ink::text));
    NumberInput input{commit};
    input.set = [draft, id](std::int64_t index) {
        return draft.set(id, "commit", index == 0 ? "" : std::to_string(index),
                         text::message("Commit index {index}", {{"index", index}}));
    };
    Control& control = controls[mark.id];
    control = {"Drag to set the commit index.", Cursor::sideways,
               [name, input](Point) { return showForm(numberForm(name, input)); }};
    control.feedback = Control::Feedback::result;
    control.drag = [set = input.set, stops, lowest](const Drag& drag) {
        protocol::Index nearest = 0;
        for (protocol::Index i = 1; i < stops.size(); ++i)
            if (drag.to().x > (stops[i - 1] + stops[i]) / 2) nearest = i;
        return set(lowest + nearest);
    };
}

}  // namespace

std::vector<EditGrid::Column> logColumns(const Draft& draft, protocol::Index fewest) {
    constexpr protocol::Index most = 10'000;
    const protocol::Index first = firstEditedIndex(draft);
    protocol::Index last = first + fewest - 1;
    for (const protocol::Server& server : draft.world().servers)
        last = std::max(last, server.log.lastIndex() + 1);
    std::vector<EditGrid::Column> columns;
    for (protocol::Index index = first; index <= std::min(last, first + most); ++index) {
        // Short logs leave room for a finger.
        EditGrid::Column column{std::to_string(index), last - first < 9 ? 28.0 : 20.0};
        column.minWidth = std::max(column.minWidth, textWidth(column.heading, size::small) + 2);
        for (const protocol::Server& server : draft.world().servers) {
            if (!server.log.stores(index)) continue;
            const std::string command = draft.command(server.log[index]);
            const double width = textWidth(std::to_string(server.log.termAt(index)) + command,
                                           size::small, Weight::semibold);
            column.minWidth = std::clamp(width + (command.empty() ? 5 : 18), column.minWidth, 96.0);
        }
        column.maxWidth = std::max(column.maxWidth, column.minWidth + 10);
        columns.push_back(std::move(column));
    }
    return columns;
}

void addEditableLog(Figure& figure, Controls& controls, const Draft& draft, ServerId id,
                    const EditGrid& grid, std::size_t columns) {
    const protocol::Log& log = draft.world().server(id).log;
    const protocol::Index first = firstEditedIndex(draft);
    std::vector<double> stops;
    protocol::Index lowest = 0;
    Rect snapshot;
    for (protocol::Index column = 0; column < columns; ++column) {
        if (!grid.shows(column)) continue;
        const Rect rect = grid.cell(id.index, column);
        if (stops.empty()) {
            stops.push_back(rect.x - grid.gap / 2);
            lowest = first + column - 1;
        }
        stops.push_back(rect.right() + grid.gap / 2);
        if (first + column <= log.snapshotIndex())
            snapshot = united(snapshot, rect);
        else
            addLogCell(figure, controls, {draft, id, first + column}, rect);
    }
    if (!snapshot.isEmpty()) {
        constexpr double foldHeight = 5;  // drawn above the block
        snapshot.y += foldHeight;
        snapshot.height -= foldHeight;
        addSnapshotBlock(addMark(figure, {"entry", draft.name(id), log.snapshotIndex()},
                                 Role::decoration, Layer::table),
                         {TermInks(draft.world()).of(log.snapshotTerm()), log.snapshotIndex()},
                         snapshot);
    }
    addCommitBar(figure, controls, draft, id, grid.nameCell(id.index), stops, lowest);
}

}  // namespace lockstep::figures::raft

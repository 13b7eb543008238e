// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/queue_table.h"

#include "figures/kit/graph.h"

namespace lockstep::figures {
namespace {

Phrase queueChipText(const QueueChip& chip) {
    return chip.detail.empty() ? Phrase(chip.name) : chip.name + ' ' + chip.detail;
}

class QueueTablePainter {
public:
    QueueTablePainter(const char* name, QueueTable table, const ViewState& view)
        : name_(name),
          table_(std::move(table)),
          isBlank_(view.isBlank),
          minWidth_(view.isFrame ? 270 : 350) {
        for (const QueueTable::Row& row : table_.rows) {
            nameWidth_ = std::max(nameWidth_, textWidth(row.label, size::body, Weight::bold) + 9);
            longestLog_ = std::max(longestLog_, row.logLength);
        }
    }

    Size sizeFor(std::size_t logSlots, std::size_t queueSlots, double pitch) const {
        const double lists = std::max(minLogWidth, widthOf(table_.log, logSlots)) +
                             std::max(minQueueWidth, widthOf(table_.queue, queueSlots));
        return {std::max(minWidth_, 2 * padding + nameWidth_ + headWidth + lists),
                headerHeight + pitch * static_cast<double>(table_.rows.size())};
    }

    void operator()(Figure& figure, const Rect& area) const {
        const double pitch = std::min(
            maxPitch, (area.height - headerHeight) / static_cast<double>(table_.rows.size()));
        const Size full = sizeFor(table_.slotCount, table_.slotCount, pitch);
        const Rect card =
            around(area.center(), {std::min(area.width, std::max(480.0, full.width)), full.height});
        const double lists = card.width - 2 * padding - nameWidth_ - headWidth;
        const double queueWidth = queueShare(lists);
        Rect log{card.x + padding + nameWidth_, card.y + headerHeight + (pitch - minPitch) / 3 + 3,
                 lists - queueWidth, chipHeight + (pitch - minPitch) / 3};
        const double queueLeft = log.right() + headWidth;
        Mark& frame = addMark(figure, name_, Role::decoration, Layer::backdrop);
        addCard(frame, card);
        frame.add(heading("log", table_.log.title, {log.x, card.y + 16}));
        frame.add(heading("queue", table_.queue.title, {queueLeft, card.y + 16}));
        double top = card.y + headerHeight;
        for (const QueueTable::Row& row : table_.rows) {
            Mark& line = addMark(figure, {name_, row.node}, Role::decoration, Layer::backdrop);
            line.add("rule", segment({card.x, top}, {card.right(), top}), stroked(Ink::line, 1));
            line.label("label", row.label, {card.x + padding, log.center().y}, size::body,
                       Weight::bold, row.isDown ? Ink::down : Ink::text, Anchor::start);
            const Rect below{card.x + padding, log.bottom() + 1, card.width - 2 * padding, 14};
            if (row.isDown)
                addMuted(line, "down", "down", {below.x, below.center().y}, Anchor::start);
            if (!row.isDown && !isBlank_) addNote(line, row, below, queueLeft);
            addLog(figure, row, log);
            addQueue(figure, row, {queueLeft, log.y, queueWidth, log.height});
            log.y += pitch;
            top += pitch;
        }
    }

    static constexpr double minPitch = 38;
    static constexpr double maxPitch = 50;

private:
    static constexpr double gap = 3;
    static constexpr double padding = 9;
    static constexpr double headerHeight = 23;
    static constexpr double headWidth = 14;
    static constexpr double chipHeight = 19;
    static constexpr double minLogWidth = 72;
    static constexpr double minQueueWidth = 130;

    static double widthOf(const QueueTable::Column& column, std::size_t slotCount) {
        return (column.chipWidth + gap) * static_cast<double>(slotCount);
    }
    static std::size_t capacity(const QueueTable::Column& column, double width) {
        return std::clamp<std::size_t>(static_cast<std::size_t>((width + 1) / widthOf(column, 1)),
                                       2, QueueTable::maxLogChips);
    }
    static Rect slot(const QueueTable::Column& column, const Rect& list, std::size_t index) {
        return {list.x + widthOf(column, index), list.y, column.chipWidth, list.height};
    }

    // If the lists cannot both be complete, a long log takes space from the queue.
    double queueShare(double lists) const {
        const double even =
            lists * widthOf(table_.queue, 1) / (widthOf(table_.queue, 1) + widthOf(table_.log, 1));
        const double least =
            widthOf(table_.queue, std::max<std::size_t>(3, capacity(table_.queue, even) - 1));
        return std::max(
            minQueueWidth,
            std::min(even, std::max(least, lists - widthOf(table_.log, isBlank_ ? table_.slotCount
                                                                                : longestLog_))));
    }

    void addNote(Mark& mark, const QueueTable::Row& row, const Rect& rect, double left) const {
        for (const Phrase& note : row.notes) {
            const double width = textWidth(note.text, size::small);
            if (width > rect.width) continue;
            addMuted(mark, "note", note, {std::min(left, rect.right() - width), rect.center().y},
                     Anchor::start)
                .reveals = table_.queue.reveals;
            return;
        }
    }

    Mark& addList(Figure& figure, const QueueTable::Column& column, const QueueTable::Row& row,
                  const std::vector<QueueChip>& chips, const Rect& rect) const {
        Mark& mark = addMark(figure, {column.item, row.node}, Role::note, Layer::nodes, {},
                             row.label + ", " + column.item);
        if (isBlank_) {
            addBlank(mark, "blank", {rect.x, rect.y, rect.width, rect.height + 11});
            return mark;
        }
        std::vector<std::string> names(chips.size());
        for (std::size_t i = 0; i < chips.size(); ++i)
            names[i] = chips[i].name;
        mark.description +=
            ": " + revealing(column.reveals, names.empty() ? "none" : text::join(names, ", "), "?");
        mark.add("track", Box{rect, 4}, filled(Ink::ground));
        addMuted(mark, "hidden", "?", rect.center()).standsInFor = column.reveals;
        return mark;
    }

    static void addChip(Figure& figure, const QueueTable::Column& column, const std::string& node,
                        QueueChip chip, const Rect& rect) {
        Mark& mark = addMark(figure, unusedId(figure, {"chip", node, chip.name}, column.item),
                             Role::decoration, Layer::table, rect.center());
        mark.of = {column.item, node};
        mark.reveals = column.reveals;
        const double detail = textWidth(chip.detail.text, size::label, Weight::semibold);
        chip.name = elided(chip.name, rect.width - detail - 4, size::label, Weight::semibold);
        addQueueChip(mark, chip, {rect.width, rect.height});
    }

    void addLog(Figure& figure, const QueueTable::Row& row, const Rect& rect) const {
        const QueueTable::Column& column = table_.log;
        Mark& list = addList(figure, column, row, row.log, rect);
        if (isBlank_) return;
        const std::size_t slotCount = capacity(column, rect.width);
        const std::size_t first = longestLog_ > slotCount ? longestLog_ - slotCount + 1 : 0;
        if (const std::size_t earlier = std::min(first, row.logLength)) {
            addMuted(list, "earlier", '+' + std::to_string(earlier), slot(column, rect, 0).center())
                .reveals = column.reveals;
        }
        for (std::size_t i = first; i < row.logLength; ++i) {
            addChip(figure, column, row.node, row.log[row.log.size() - (row.logLength - i)],
                    slot(column, rect, first > 0 ? i - first + 1 : i));
        }
    }

    void addQueue(Figure& figure, const QueueTable::Row& row, const Rect& rect) const {
        const QueueTable::Column& column = table_.queue;
        Mark& list = addList(figure, column, row, row.queue, rect);
        if (isBlank_ || row.queue.empty()) return;
        list.add("head", arrowHead({rect.x - 6, rect.center().y}, {1, 0}, 7, 9), filled(Ink::text))
            .reveals = column.reveals;
        const std::size_t slotCount = capacity(column, rect.width);
        const std::size_t shown = row.queue.size() > slotCount ? slotCount - 1 : row.queue.size();
        if (shown < row.queue.size()) {
            addMuted(list, "more", '+' + std::to_string(row.queue.size() - shown),
                     slot(column, rect, shown).center())
                .reveals = column.reveals;
        }
        for (std::size_t i = 0; i < shown; ++i)
            addChip(figure, column, row.node, row.queue[i], slot(column, rect, i));
    }

    const char* name_;
    QueueTable table_;
    bool isBlank_;
    double minWidth_;
    double nameWidth_ = 0;
    std::size_t longestLog_ = 0;
};

}  // namespace

void addQueueChip(Mark& mark, const QueueChip& chip, Size size) {
    const bool isDone = chip.look == QueueChip::Look::done;
    const Style style = chip.look == QueueChip::Look::tentative
                            ? outlined(Ink::panel, chip.ink, 1.3, Dash::dashed)
                            : outlined(isDone ? chip.ink : chip.ink.soft(), chip.ink, 1.6);
    mark.add("box", Box{grown(around({}, size), -0.5), 4}, style);
    if (chip.name.empty()) return;
    mark.label("text", queueChipText(chip), {}, size::label, Weight::semibold,
               isDone ? chip.ink.on() : Ink::text);
}

Panel queueTablePanel(const char* name, QueueTable table, const ViewState& view) {
    table.slotCount = std::clamp<std::size_t>(table.slotCount, 2, QueueTable::maxLogChips);
    const std::size_t logSlots = std::min<std::size_t>(table.slotCount, view.isFrame ? 8 : 6);
    const std::size_t queueSlots = std::min<std::size_t>(table.slotCount, view.isFrame ? 4 : 3);
    const QueueTablePainter painter(name, std::move(table), view);
    const Size least = view.isFrame
                           ? painter.sizeFor(logSlots, queueSlots, QueueTablePainter::minPitch)
                           : painter.sizeFor(queueSlots, queueSlots, QueueTablePainter::minPitch);
    const Size preferred = painter.sizeFor(logSlots, queueSlots, QueueTablePainter::maxPitch);
    return {name, {{Dock::right, least, preferred}, {Dock::bottom, least, preferred}}, painter};
}

}  // namespace lockstep::figures

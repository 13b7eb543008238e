// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/table_log.h"

#include <algorithm>
#include <utility>

#include "figures/kit/graph.h"

namespace lockstep::figures {
namespace {

using EntryKind = LogEntry::Kind;
constexpr double entryDetailGap = 4;

void addEntryCovers(Mark& mark, const LogEntry& entry, const Rect& rect) {
    for (std::size_t i = 0; i < entry.reveals.size() && !entry.reveals[i].empty(); ++i) {
        mark.add("cover" + std::to_string(i), Box{grown(rect, 1), 5},
                 outlined(Ink::panel, Ink::line, 1.2))
            .standsInFor = entry.reveals[i];
    }
    for (std::size_t i = 0; i < entry.reveals.size() && !entry.reveals[i].empty(); ++i) {
        Part& question = addMuted(mark, "hidden" + std::to_string(i), "?", rect.center());
        question.standsInFor = entry.reveals[i];
        if (i > 0) question.reveals = entry.reveals[0];  // one is enough if both are hidden
    }
}

void addEntryText(Mark& mark, const LogEntry& entry, const Rect& rect, double textSize) {
    constexpr double minElidedWidth = 28;
    const double space = rect.width - (entry.detail.empty() ? 2 : 6);
    const std::string text = elided(entry.text, rect.width - 2, textSize, Weight::bold);
    const double used = textWidth(text, textSize, Weight::bold) + entryDetailGap;
    std::string detail = elided(entry.detail, space - used, textSize);
    if (detail != entry.detail && space - used < minElidedWidth) detail.clear();
    const auto write = [&](const char* key, const std::string& words, double shift, Weight weight,
                           Ink ink) {
        const std::string_view fact = entry.reveals[1];
        mark.label(key, fact.empty() ? Phrase(words) : revealing(fact, words),
                   rect.center() + Point{shift, 0}, textSize, weight, ink)
            .reveals = entry.reveals[0];
    };
    const double shift = detail.empty() ? 0 : (textWidth(detail, textSize) + entryDetailGap) / 2;
    write("text", text, -shift, Weight::bold, entry.ink);
    if (!detail.empty()) write("detail", detail, used / 2, Weight::regular, Ink::text);
}

void addSnapshotShape(Mark& mark, const LogEntry& entry, Rect rect) {
    // The sheets behind the first one say that it holds more than it shows.
    const double step = std::clamp((rect.height - 14) / 4, 0.0, 2.5);
    rect.y += 2 * step;
    rect.height -= 2 * step;
    for (int sheet = 2; sheet >= 0; --sheet) {
        const double inset = step * sheet;
        mark.add("sheet-" + std::to_string(sheet),
                 Box{{rect.x + inset, rect.y - inset, rect.width - 2 * inset, rect.height}, 5},
                 outlined(sheet == 0 ? entry.ink.soft() : Ink::panel, entry.ink, 1.4));
    }
    for (const std::string& text : {entry.text, entry.detail}) {
        if (textWidth(text, size::small, Weight::semibold) > rect.width - 3) continue;
        mark.label("words", text, rect.center(), size::small, Weight::semibold, Ink::text);
        return;
    }
}

// From the entry in the row above to the start of the band.
void addOriginArrow(Mark& band, double x, double gap) {
    constexpr double inset = 5;
    if (gap < inset) return;  // it would cover the text
    const Style line = stroked(Ink::text, 1.4);
    band.add("from", segment({x, -gap}, {x, -gap / 2}), line);
    band.add("delay", segment({x, -gap / 2}, {inset, -gap / 2}), line);
    band.add("tip", arrowHead({inset, 2}, {0, 1}, 2 + gap / 2, 8), filled(Ink::text));
}

void addMarkerLine(Figure& figure, const ReplicatedLog& log, const LogView& view,
                   const std::vector<LogMarker>& pieces) {
    const TableLayout& layout = view.layout;
    const std::string_view fact = pieces[0].reveals;
    Path path;
    double x = 0;
    for (std::size_t i = 0; i < pieces.size(); ++i) {
        const std::uint32_t index = std::min(pieces[i].index, view.last);
        const Rect cell = view.cell(pieces[i].row, std::max(index, view.first));
        x = index < view.first ? cell.x - layout.gap / 2 : cell.right() + layout.gap / 2;
        const double top = cell.center().y - layout.rowPitch / 2;
        const bool isJoined = i > 0 && pieces[i - 1].row + 1 == pieces[i].row;
        (isJoined ? path.lineTo({x, top}) : path.moveTo({x, top}))
            .lineTo({x, top + layout.rowPitch});
    }
    Mark& mark = addMark(figure, pieces[0].id, Role::note, Layer::front, {},
                         revealing(fact, pieces[0].description.text));
    mark.lit = pieces[0].isLit;
    mark.add("line", path, stroked(Ink::text, 2)).reveals = fact;
    const auto isDiscarded = [](const Mark& one) { return one.id.kind() == "discarded"; };
    if (log.lineLabel.empty() || std::any_of(figure.marks.begin(), figure.marks.end(), isDiscarded))
        return;
    const double width = textWidth(log.lineLabel, size::small, Weight::semibold);
    mark.write("word", log.lineLabel,
               {std::max(layout.bounds.x, x - width), layout.bounds.bottom() + 12}, size::small,
               Weight::semibold, Ink::text)
        .reveals = fact;
}

}  // namespace

std::string LogView::omittedText(const ReplicatedLog& log) const {
    const auto range = [](std::uint32_t from, std::uint32_t to) {
        return std::to_string(from) + (from == to ? "" : " to " + std::to_string(to));
    };
    std::vector<std::string> ranges;
    if (first > 1) ranges.push_back("‹ " + range(1, first - 1));
    if (log.last > last) ranges.push_back(range(last + 1, log.last) + " ›");
    return ranges.empty() ? "" : text::join(ranges, " and ") + " not shown";
}

double entryWidth(const std::string& text, const std::string& detail) {
    return textWidth(text, size::small, Weight::bold) + 14 +
           (detail.empty() ? 0 : entryDetailGap + textWidth(detail, size::small));
}

void addEntryShape(Mark& mark, const LogEntry& entry, const Rect& rect, double textSize) {
    const std::string_view fact =
        entry.pendingReveals.empty() ? entry.reveals[0] : entry.pendingReveals;
    if (entry.isLit) mark.add("lit", Box{grown(rect, 3.5), 8}, filled(Ink::lit)).reveals = fact;
    if (entry.kind == EntryKind::snapshot) return addSnapshotShape(mark, entry, rect);
    if (entry.kind == EntryKind::note) {
        addMuted(mark, "text", elided(entry.text, rect.width - 6, size::small),
                 {rect.x + 6, rect.center().y}, Anchor::start);
        return;
    }
    if (entry.text.empty()) {
        // An outline would make an empty place look like an entry.
        mark.add("cell", Box{rect, 5}, filled(Ink::line)).style.opacity = 0.22;
    } else {
        const Dash dash = entry.isPending ? Dash::dashed : Dash::solid;
        mark.add("cell", Box{rect, 5}, outlined(entry.ink.soft(), entry.ink, 1.5, dash)).reveals =
            fact;
        if (!entry.pendingReveals.empty())
            mark.add("blank", Box{rect, 5}, filled(entry.ink.soft())).standsInFor = fact;
        addEntryText(mark, entry, rect, textSize);
    }
    const Path strike = segment({rect.x, rect.bottom()}, {rect.right(), rect.y});
    if (entry.kind == EntryKind::discarded) mark.add("strike", strike, stroked(Ink::no, 2));
    if (!entry.crossedOutBy.empty())
        mark.add("excluded", strike, stroked(Ink::line, 1.2)).reveals = entry.crossedOutBy;
    if (entry.kind == EntryKind::entry) addEntryCovers(mark, entry, rect);
}

void addLogRow(Figure& figure, const ReplicatedLog& log, const LogView& view, std::size_t row,
               double textSize, bool isLive, bool isDown) {
    for (LogEntry& entry : log.entries(row, view.first, view.last)) {
        const bool isDiscarded = entry.kind == EntryKind::discarded;
        if (isDiscarded && !isLive) continue;
        entry.isLit = entry.isLit && isLive && !isDiscarded;
        const Rect cell = view.cell(row, entry.index, entry.span);
        const Rect rect =
            isDiscarded ? Rect{cell.x, view.layout.bounds.bottom() + 1, cell.width, 16} : cell;
        const bool isEmpty = entry.text.empty() && isLive;
        Mark mark =
            markAt(unusedId(figure, entry.id, "still"), isEmpty ? Role::decoration : Role::entry,
                   isDiscarded ? Layer::packets : Layer::table, rect.corner(), entry.description);
        mark.lit = entry.isLit || isDiscarded;
        if (entry.kind != EntryKind::entry) mark.reveals = entry.reveals[0];
        addEntryShape(mark, entry, {0, 0, rect.width, rect.height}, textSize);
        const auto jumpFrom = [&](Point from) {
            mark.flight = Flight{from, rect.corner(), figure.time, figure.time};
        };
        if (isDiscarded) {
            jumpFrom(cell.corner());
        } else if (view.shows(entry.origin)) {
            addOriginArrow(mark, view.cell(row, entry.origin).center().x - rect.x,
                           view.layout.rowPitch - rect.height);
        }
        if (const Mark* node =
                isLive && !entry.source.empty() ? findMark(figure, entry.source.key()) : nullptr)
            jumpFrom(node->place - Point{rect.width, rect.height} * 0.5);
        for (Part& part : mark.parts)
            if (isLive && isDown && part.standsInFor.empty()) part.style.opacity *= 0.45;
        figure.marks.push_back(std::move(mark));
    }
}

void addMarkerShape(Mark& mark, const std::string& key, LogMarker::Kind kind, Point at) {
    const Style style = outlined(Ink::leader, Ink::ground, 1.2);
    if (kind == LogMarker::Kind::dot) {
        mark.add(key, Circle{at, 3.6}, style);
    } else {
        mark.add(key, arrowHead(at, {0, -1}, 7.5, 10), style);
    }
}

void addLogMarkers(Figure& figure, const ReplicatedLog& log, const LogView& view) {
    std::vector<LogMarker> line;
    for (const LogMarker& marker : log.markers) {
        if (marker.kind == LogMarker::Kind::line) {
            if (!line.empty() && line[0].id != marker.id)
                addMarkerLine(figure, log, view, std::exchange(line, {}));
            line.push_back(marker);
        } else if (view.shows(marker.index)) {
            const Rect cell = view.cell(marker.row, marker.index);
            Mark& mark = addMark(figure, marker.id, Role::note, Layer::front,
                                 {cell.center().x, cell.bottom() + 0.5}, marker.description);
            mark.reveals = marker.reveals;
            addMarkerShape(mark, "marker", marker.kind, {});
        }
    }
    if (!line.empty()) addMarkerLine(figure, log, view, line);
}

}  // namespace lockstep::figures

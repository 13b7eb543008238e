// SPDX-License-Identifier: GPL-3.0-or-later
// The logs side by side: an index a column, a server a row. Dashed cells are not committed as far
// as their server knows; the thick line is how far each server knows the log to be committed. At
// the right stands what the entries that a server has applied have come to.
#include <algorithm>

#include "figures/raft/log_grid.h"
#include "figures/raft/scene.h"

namespace lockstep::figures::raft {
namespace {

using protocol::Index;
using protocol::Server;

// Beside the cluster, the table shows fewer columns rather than grow wider than this.
constexpr double maxWidthBeside = 440;
constexpr double minWidth = 240;
constexpr double openEndedWidth = 340;

class Table {
public:
    Table(Figure& figure, const Scene& scene, const Rect& area)
        : figure_(figure),
          scene_(scene),
          world_(scene.after),
          grid_(gridFor(scene, {area.width, area.height})),
          corner_(
              around(area.center(), {grid_.width(), fullTableSize(scene, grid_.rowPitch).height})
                  .corner()),
          right_(area.right()) {
        // Columns are added at the right, so a table that may grow starts at the left.
        if (scene.isOpenEnded)
            corner_.x = area.center().x - std::min(area.width, maxWidthBeside) / 2;
        if (corner_.x + grid_.width() > right_) corner_.x = area.x;
    }

    void add() {
        place(grid_.header({"log", "header"}, "LOGS", 15));
        for (std::size_t row = 0; row < grid_.rows; ++row)
            addRow(row);
        addCommitLine();
        if (grid_.appliedWidth > 0) addApplied();
        if (const Server* leader = leaderOf(world_)) addProgress(*leader);
        addKeys();
    }

private:
    void place(Mark&& mark, Point at = {}) {
        mark.place = corner_ + at;
        figure_.marks.push_back(std::move(mark));
    }

    void addRow(std::size_t row) {
        const ServerId id = serverAt(row);
        const Server& server = world_.server(id);
        const bool isUp = world_.up(id);
        Mark name = markAt({"log", scene_.name(id)}, Role::note, Layer::table);
        name.of = {"server", scene_.name(id)};
        name.description =
            "The log of " + scene_.label(id) +
            revealing(logFact, " has " + text::count(server.log.lastIndex(), "entry", "entries")) +
            '.';
        name.write("name",
                   scene_.names.shortened(scene_.label(id), grid_.nameWidth - 12, size::label,
                                          Weight::semibold),
                   {0, grid_.top(row) + baselineAt(grid_.cellHeight / 2, size::label)}, size::label,
                   Weight::semibold, isUp ? Ink::text : Ink::down);
        if (server.log.lastIndex() < grid_.first && grid_.first > 1) addShortLog(name, server, row);
        place(std::move(name));
        if (server.log.snapshotIndex() >= grid_.first) addSnapshot(server, row);
        const Index from = std::max(grid_.first, server.log.firstIndex());
        for (Index index = from; index < grid_.first + grid_.columns; ++index)
            addCellAt(server, row, index);
        addDiscarded(server, row);
    }

    // What a snapshot replaced is folded into one block, as wide as its entries were.
    void addSnapshot(const Server& server, std::size_t row) {
        const Index last = server.log.snapshotIndex();
        const Rect from = grid_.cell(grid_.first, row);
        const Rect to = grid_.cell(std::min(last, grid_.first + grid_.columns - 1), row);
        const Rect block{0, 0, to.right() - from.x, from.height};
        const std::string name = scene_.name(server.id);
        Mark mark = markAt({"snapshot", name}, Role::entry, Layer::table);
        mark.lit = scene_.was(server.id).log.snapshotIndex() != last;
        mark.reveals = snapshotFact;
        mark.description = "The snapshot on " + scene_.label(name) +
                           " replaces its entries up to index " + std::to_string(last) + '.';
        SnapshotLook look;
        look.ink = scene_.inks.of(server.log.snapshotTerm());
        look.last = last;
        look.lit = mark.lit;
        look.opacity = world_.up(server.id) ? 1 : 0.45;
        addSnapshotBlock(mark, look, block);
        place(std::move(mark), from.corner());
    }

    // A log that ends before the columns shown says so where its entries would be.
    void addShortLog(Mark& mark, const Server& server, std::size_t row) {
        const Rect cell = grid_.cell(grid_.first, row);
        const Index last = server.log.lastIndex();
        mark.label("ends", last == 0 ? "‹ empty" : "‹ ends at " + std::to_string(last),
                   {cell.x + 6, cell.center().y}, size::small, Weight::medium, Ink::muted,
                   Anchor::start)
            .reveals = logFact;
    }

    void addCellAt(const Server& server, std::size_t row, Index index) {
        const Rect rect = grid_.cell(index, row);
        const std::string name = scene_.name(server.id);
        const ItemId id{"cell", name, index};
        if (index > server.log.lastIndex()) {
            Mark blank = markAt(id, Role::decoration, Layer::table);
            Style style = stroked(Ink::line, 1.2);
            style.opacity = world_.up(server.id) ? 0.6 : 0.35;
            blank.add("cell", Box{{0, 0, rect.width, rect.height}, 5}, style);
            addCovers(blank, {0, 0, rect.width, rect.height});
            place(std::move(blank), rect.corner());
            return;
        }
        const protocol::Entry& entry = server.log[index];
        Mark mark = markAt(id, Role::entry, Layer::table);
        CellLook look;
        look.term = entry.term;
        look.ink = scene_.inks.of(entry.term);
        look.command = cellWords(world_, entry);
        look.committed = index <= server.commitIndex;
        look.lit = isNew(server.id, index);
        look.opacity = world_.up(server.id) ? 1 : 0.45;
        mark.lit = look.lit;
        const std::string command = commandWords(world_, entry);
        mark.description =
            "Entry " + std::to_string(index) + " on " + scene_.label(name) + ':' +
            revealing(logFact, command.empty() ? "" : ' ' + command) +
            revealing(termsFact, " from " + termWords(entry.term)) +
            revealing(commitFact, look.committed ? ", committed" : ", not known to be committed") +
            '.';
        addCell(mark, look, {0, 0, rect.width, rect.height});
        addCovers(mark, {0, 0, rect.width, rect.height});
        // A new entry comes from the server that has just received it.
        const Mark* node = findMark(figure_, ItemId("server", name).key());
        if (node && isWritten(server.id, index))
            mark.flight = jumpTo(rect, node->place - Point{rect.width, rect.height} * 0.5);
        place(std::move(mark), rect.corner());
    }

    Flight jumpTo(const Rect& cell, Point from) const {
        return {from, corner_ + cell.corner(), figure_.time, figure_.time};
    }

    // The entries that this step deleted are pushed out past the end of the log, and crossed out.
    void addDiscarded(const Server& server, std::size_t row) {
        const protocol::Log& was = scene_.was(server.id).log;
        Index column = server.log.lastIndex() + 1;
        for (Index index = std::max(grid_.first, was.firstIndex());
             index <= was.lastIndex() && grid_.shows(column); ++index) {
            if (!grid_.shows(index) ||
                (index <= server.log.lastIndex() && !isWritten(server.id, index)))
                continue;
            const Rect rect = grid_.cell(column++, row);
            const Rect box{0, 0, rect.width, rect.height};
            Mark mark =
                markAt({"discarded", scene_.name(server.id), index}, Role::note, Layer::packets);
            mark.description =
                scene_.label(server.id) + " has discarded its entry " + std::to_string(index) + '.';
            mark.reveals = logFact;
            mark.lit = true;
            mark.flight = jumpTo(rect, corner_ + grid_.cell(index, row).corner());
            addCell(mark,
                    {was[index].term, Ink::no,
                     rect.width < scene_.room.cell ? "" : cellWords(world_, was[index])},
                    box);
            mark.add("strike", segment({-2, rect.height + 1}, {rect.width + 2, -1}),
                     stroked(Ink::no, 2));
            place(std::move(mark), rect.corner());
        }
    }

    bool isWritten(ServerId id, Index index) const {
        const protocol::Log& was = scene_.was(id).log;
        const protocol::Log& is = world_.server(id).log;
        return index > was.lastIndex() ||
               (was.stores(index) && is.stores(index) && !(was[index] == is[index]));
    }

    // Whether this step wrote the entry, or made it committed.
    bool isNew(ServerId id, Index index) const {
        return isWritten(id, index) ||
               (index > scene_.was(id).commitIndex && index <= world_.server(id).commitIndex);
    }

    // Down a row a piece of the line; where the next row knows more or less, a step aside.
    void addCommitLine() {
        Index most = 0;
        for (const Server& server : world_.servers)
            most = std::max(most, server.commitIndex);
        if (most == 0) return;
        Mark mark = markAt({"log", "commit"}, Role::note, Layer::front);
        mark.reveals = commitFact;
        mark.description = "The commit index of each server.";
        Path path;
        double lastX = 0;
        double wordX = 0;  // below the last piece, though a server that is down follows
        for (std::size_t row = 0; row < grid_.rows; ++row) {
            const Server& server = world_.servers[row];
            if (!world_.up(server.id)) {
                lastX = 0;
                continue;
            }
            const double x = grid_.commitX(server.commitIndex);
            const double gap = grid_.rowPitch - grid_.cellHeight;
            const double top = grid_.top(row) - gap / 2;
            lastX == 0 ? path.moveTo({x, top}) : path.lineTo({x, top});
            path.lineTo({x, top + grid_.rowPitch});
            lastX = x;
            wordX = x;
        }
        mark.add("line", path, stroked(Ink::text, 2));
        if (wordX != 0) {
            const double width = textWidth("committed", size::small, Weight::semibold);
            const double x = std::max(0.0, std::min(wordX, grid_.cellsEnd()) - width);
            mark.write("word", "committed", {x, grid_.bottom() + 12}, size::small, Weight::semibold,
                       Ink::text);
        }
        place(std::move(mark));
    }

    void addApplied() {
        Mark header = markAt({"log", "applied"}, Role::decoration, Layer::table);
        header.add(heading("title", "APPLIED", {0, 15}));
        place(std::move(header), {grid_.appliedLeft(), 0});
        for (std::size_t row = 0; row < grid_.rows; ++row)
            addAppliedAt(row);
    }

    // What a server keeps of it is gone when it crashes, and comes back from the log.
    void addAppliedAt(std::size_t row) {
        const ServerId id = serverAt(row);
        const Server& server = world_.server(id);
        if (!world_.up(id)) return;
        const std::string name = scene_.name(id);
        const std::string store = storeWords(world_, id);
        Mark mark = markAt({"log", "applied", name}, Role::note, Layer::table);
        mark.of = {"server", name};
        mark.lit = scene_.was(id).lastApplied != server.lastApplied;
        mark.reveals = appliedFact;
        mark.description = scene_.label(id) + " has applied " +
                           text::count(server.lastApplied, "entry", "entries") +
                           revealing(storeFact, store.empty() ? "" : ": " + store) + '.';
        const Rect room{-5, 0, grid_.appliedWidth + 10, grid_.cellHeight};
        if (mark.lit) mark.add("lit", Box{room, 5}, filled(Ink::lit));
        const std::string shown = store.empty() ? "–" : store;
        mark.add(code(
            "store",
            revealing(storeFact,
                      elided(shown, grid_.appliedWidth, size::small, Weight::regular, Face::code),
                      "?"),
            {0, baselineAt(grid_.cellHeight / 2, size::small)}, size::small,
            store.empty() ? Ink::muted : Ink::text));
        place(std::move(mark), {grid_.appliedLeft(), grid_.top(row)});
    }

    void addProgress(const Server& leader) {
        for (std::size_t row = 0; row < grid_.rows && row < leader.peers.size(); ++row) {
            const ServerId id = serverAt(row);
            if (id == leader.id) continue;
            const protocol::Progress& progress = leader.peers[row];
            const std::string name = scene_.name(id);
            const double line = grid_.top(row) + grid_.cellHeight;
            if (progress.matchIndex > 0 && grid_.shows(progress.matchIndex)) {
                Mark mark = markAt({"log", "match", name}, Role::note, Layer::front);
                mark.reveals = matchFact;
                mark.description = scene_.label(leader.id) + " knows that " + scene_.label(id) +
                                   " matches its log up to index " +
                                   std::to_string(progress.matchIndex) + '.';
                mark.add("dot", Circle{{}, 3.4}, outlined(Ink::leader, Ink::ground, 1.2));
                place(std::move(mark), {grid_.middle(progress.matchIndex), line});
            }
            if (!grid_.shows(progress.nextIndex)) continue;
            Mark mark = markAt({"log", "next", name}, Role::note, Layer::front);
            mark.reveals = nextFact;
            mark.description = scene_.label(leader.id) + " will send entry " +
                               std::to_string(progress.nextIndex) + " to " + scene_.label(id) +
                               " next.";
            mark.add("tip", arrowHead({0, 1.5}, {0, -1}, 7.5, 10),
                     outlined(Ink::leader, Ink::ground, 1.2));
            place(std::move(mark), {grid_.middle(progress.nextIndex), line});
        }
    }

    void addKeys() {
        Mark mark = markAt({"log", "keys"}, Role::note, Layer::table);
        const double y = grid_.bottom() + footerHeight - 6;
        double x = 0;
        const auto fits = [&](const std::string& text, double more = 0) {
            return corner_.x + x + more + textWidth(text, size::small) < right_;
        };
        const auto say = [&](const std::string& key, const std::string& text) {
            mark.write(key, text, {x, y}, size::small, Weight::regular, Ink::muted);
            x += textWidth(text, size::small) + 14;
        };
        // What is not shown matters more than the keys, which the legend has too.
        const std::string hidden = grid_.omittedText();
        const double hint = hidden.empty() ? 0 : textWidth(hidden, size::small) + 14;
        constexpr double shortKeys = 100;
        const Server* leader = leaderOf(world_);
        if (leader && grid_.rows > 1 && fits("", shortKeys + hint)) {
            const std::string name = scene_.label(leader->id);
            mark.description =
                "The matchIndex and nextIndex that " + name + " keeps for each follower.";
            mark.add("dot", Circle{{4, y - 4}, 3.4}, filled(Ink::leader));
            x += 13;
            const bool spelledOut = fits("matchIndex nextIndex", 27 + hint);
            say("match", spelledOut ? "matchIndex" : "match");
            mark.add("tip", arrowHead({x + 4, y - 4}, {0, -1}, 6.5, 9), filled(Ink::leader));
            x += 13;
            say("next", spelledOut ? "nextIndex" : "next");
        }
        if (!hidden.empty() && fits(hidden)) say("hidden", hidden);
        if (!mark.parts.empty()) place(std::move(mark));
    }

    Figure& figure_;
    const Scene& scene_;
    const protocol::World& world_;
    Grid grid_;
    Point corner_;
    double right_;  // of the panel
};

void addEmptyNote(Figure& figure, const Rect& area) {
    const std::string note = "All logs are empty.";
    addMark(figure, {"log", "empty"}, Role::note, area.center(), note)
        .label("words", note, {}, size::label, Weight::regular, Ink::muted);
}

}  // namespace

void addCovers(Mark& cell, const Rect& rect) {
    const Box cover{grown(rect, 1), 5};
    cell.add("terms-cover", cover, outlined(Ink::panel, Ink::line, 1.2)).standsInFor = termsFact;
    cell.add("log-cover", cover, outlined(Ink::panel, Ink::line, 1.2)).standsInFor = logFact;
    Part question =
        words("terms-hidden", "?", {rect.center().x, baselineAt(rect.center().y, size::small)},
              size::small, Weight::regular, Ink::muted, Anchor::middle);
    cell.add(question).standsInFor = termsFact;
    question.key = "log-hidden";
    question.reveals = termsFact;  // one question mark is enough if both are hidden
    cell.add(std::move(question)).standsInFor = logFact;
}

void addCell(Mark& mark, const CellLook& look, const Rect& rect) {
    const Ink ink = look.ink;
    if (look.lit) mark.add("lit", Box{grown(rect, 3.5), 8}, filled(Ink::lit)).reveals = commitFact;
    Style style = outlined(ink.soft(), ink, 1.6, look.committed ? Dash::solid : Dash::dashed);
    style.opacity = look.opacity;
    mark.add("cell", Box{rect, 5}, style).reveals = commitFact;
    style.stroke = Ink::none;
    mark.add("blank", Box{rect, 5}, style).standsInFor = commitFact;

    const std::string term = std::to_string(look.term);
    const double termWidth = textWidth(term, size::small, Weight::bold);
    const double room = rect.width - termWidth - 14;
    const std::string command =
        look.command.empty() ? look.command
                             : elided(look.command, room, size::small, Weight::regular, Face::code);
    const double commandWidth = textWidth(command, size::small, Weight::regular, Face::code);
    const double gap = command.empty() ? 0 : 4;
    const double left = rect.center().x - (termWidth + gap + commandWidth) / 2;
    const double line = baselineAt(rect.center().y, size::small);
    Part& number = mark.write("term", revealing(termsFact, term), {left, line}, size::small,
                              Weight::bold, ink);
    number.style.opacity = look.opacity;
    number.reveals = logFact;
    if (command.empty()) return;
    Part& text = mark.add(code("command", revealing(termsFact, command),
                               {left + termWidth + gap, line}, size::small, Ink::text));
    text.style.opacity = look.opacity;
    text.reveals = logFact;
}

Panel logsPanel(const Scene& scene) {
    if (scene.room.last == 0 && !scene.isOpenEnded)
        return {"logs", {{Dock::bottom, {120, 20}}}, addEmptyNote, PanelKind::table};
    const Size minimum{minWidth, fullTableSize(scene, minRowPitch).height};
    Size preferred = fullTableSize(scene, maxRowPitch);
    preferred.width =
        scene.isOpenEnded ? openEndedWidth : std::min(preferred.width, maxWidthBeside);
    return {"logs",
            {{Dock::right, minimum, preferred}, {Dock::bottom, minimum, preferred}},
            [scene](Figure& figure, const Rect& area) { Table(figure, scene, area).add(); },
            PanelKind::table};
}

void addSnapshotBlock(Mark& mark, const SnapshotLook& look, const Rect& rect) {
    const Ink ink = look.ink;
    if (look.lit) mark.add("lit", Box{grown(rect, 3.5), 8}, filled(Ink::lit));
    // Sheets behind the first one: there is more in it than is shown.
    for (int sheet = 2; sheet >= 0; --sheet) {
        Style style = outlined(sheet == 0 ? ink.soft() : Ink::panel, ink, 1.4);
        style.opacity = look.opacity;
        const double inset = 2.5 * sheet;
        const Rect box{rect.x + inset, rect.y - inset, rect.width - 2 * inset, rect.height};
        mark.add("sheet-" + std::to_string(sheet), Box{box, 5}, style);
    }
    const std::string whole = "snapshot to " + std::to_string(look.last);
    const std::string symbol = "≤" + std::to_string(look.last);
    const double room = rect.width - 8;
    const std::string text =
        textWidth(whole, size::small, Weight::semibold) <= room ? whole : symbol;
    Part& label =
        mark.label("words", text, rect.center(), size::small, Weight::semibold, Ink::text);
    label.style.opacity = look.opacity;
}

}  // namespace lockstep::figures::raft

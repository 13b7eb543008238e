// SPDX-License-Identifier: GPL-3.0-or-later
// The logs and the servers' variables as plain tables.
#include <fmt/format.h>

#include <cmath>

#include "figures/raft/frames.h"
#include "figures/raft/log_grid.h"

namespace lockstep::figures::raft {
namespace {

constexpr protocol::Index minFrameColumns = 3;
constexpr protocol::Index maxTermColumns = 20;
constexpr protocol::Index maxCommandColumns = 10;

double digitsWidth(std::uint32_t number) {
    return cellTextWidth(std::string(std::to_string(number).size(), '0'));
}

LegendItem leaderBadge() {
    return {"leader", [](Mark& mark) {
                mark.reveals = roleFact;
                addLeaderStar(mark, {}, 6.2);
            }};
}

FrameTable serverRows(const Scene& scene, const char* kind) {
    FrameTable table{.reservedRows = scene.room.servers, .hasBadges = true};
    for (const protocol::Server& server : scene.after.servers) {
        FrameTable::Row row{{kind, scene.name(server.id)}, scene.label(server.id)};
        row.of = {"server", scene.name(server.id)};
        if (server.role == protocol::Role::leader) row.badge = leaderBadge();
        if (!scene.after.up(server.id)) row.badge = crashedBadge();
        table.rows.push_back(std::move(row));
    }
    return table;
}

FrameTable::Cell entryCell(const Scene& scene, const protocol::Server& server,
                           protocol::Index index, bool showsCommands) {
    FrameTable::Cell cell{{"cell", scene.name(server.id), index}};
    cell.description = fmt::format("Index {} on {}", index, scene.label(server.id));
    if (server.log.stores(index)) {
        const protocol::Entry& entry = server.log[index];
        cell.text = std::to_string(entry.term);
        cell.ink = scene.inks.of(entry.term);
        if (showsCommands) cell.detail = cellWords(scene.after, entry);
        if (index > server.commitIndex) cell.dash = Dash::dashed;
        cell.description += revealing(termsFact, ": " + termWords(entry.term));
    }
    cell.description += '.';
    return cell;
}

std::vector<FrameTable::Cell> logCells(const Scene& scene, const protocol::Server& server,
                                       const LogGrid& shown, bool showsCommands) {
    const protocol::Log& log = server.log;
    const std::string& name = scene.name(server.id);
    if (shown.first > 1 && log.lastIndex() < shown.first) {
        return {
            {.id = {"cell", name, log.lastIndex()},
             .text = log.lastIndex() == 0 ? "empty" : fmt::format("‹ ends at {}", log.lastIndex()),
             .ink = Ink::muted,
             .span = shown.columns}};
    }
    std::vector<FrameTable::Cell> cells;
    if (log.snapshotIndex() >= shown.first) {
        const protocol::Index span = log.firstIndex() - shown.first;
        cells.push_back({.id = {"snapshot", name},
                         .text = span > 2 ? "snapshot" : "S",
                         .ink = Ink::follower,
                         .span = span});
    }
    for (auto index = std::max(shown.first, log.firstIndex()); index <= shown.end(); ++index)
        cells.push_back(entryCell(scene, server, index, showsCommands));
    return cells;
}

void declareCellAnswers(Mark& cell) {
    Part plain = cell.parts.front();
    for (Part& one : cell.parts) {
        const auto* text = std::get_if<Text>(&one.shape);
        one.reveals = text ? logFact : commitFact;
        if (text) one.spoilers = revealing(termsFact, text->words).spoilers;
    }
    plain.key = "blank";
    plain.standsInFor = commitFact;
    if (plain.style.stroke) plain.style = outlined(plain.style.fill, Ink::line, 0.8);
    addCovers(cell, std::get<Box>(plain.shape).rect);
    cell.parts.insert(cell.parts.begin(), std::move(plain));
}

std::vector<LegendItem> logLegend(const FrameTable& table, bool showsCommands) {
    bool hasCommitted = false;
    bool hasUncommitted = false;
    bool hasShortSnapshot = false;
    for (const FrameTable::Row& row : table.rows) {
        for (const FrameTable::Cell& cell : row.cells) {
            if (cell.id.kind() == "snapshot" && cell.span <= 2) hasShortSnapshot = true;
            if (cell.ink.meaning != Meaning::series) continue;
            (cell.dash == Dash::solid ? hasCommitted : hasUncommitted) = true;
        }
    }
    std::vector<LegendItem> legend{
        {showsCommands ? "Entries show term and command." : "Each entry shows its term."}};
    if (hasShortSnapshot) legend.push_back({"S is a snapshot."});
    if (hasCommitted) legend.push_back(cellLegend("known committed", Dash::solid));
    if (hasUncommitted) legend.push_back(cellLegend("not known", Dash::dashed));
    return legend;
}

}  // namespace

FrameTable logTable(const Scene& scene, bool showsCommands) {
    LogGrid shown;
    shown.columns = std::clamp(scene.room.last, minFrameColumns,
                               showsCommands ? maxCommandColumns : maxTermColumns);
    shown.showEnd(scene.room.last, longest(scene.after));

    FrameTable table = serverRows(scene, "log");
    table.corner = "index";
    // In coarse steps, so that the width of a blank says little about its entry.
    const double commandWidth = 12 * std::floor(scene.room.cell / 12);
    const double width = std::max({digitsWidth(scene.room.term), digitsWidth(scene.room.last) - 6,
                                   showsCommands ? commandWidth : 0});
    for (protocol::Index index = shown.first; index <= shown.end(); ++index)
        table.columns.push_back({std::to_string(index), width});
    for (const protocol::Server& server : scene.after.servers)
        table.rows[server.id.index].cells = logCells(scene, server, shown, showsCommands);
    if (scene.room.last > shown.columns)
        table.footer = shown.first > 1 ? shown.omittedText() : "All entries are shown.";
    table.legend = logLegend(table, showsCommands);
    table.decorateCell = declareCellAnswers;
    return table;
}

std::string describeLogs(const Scene& scene) {
    std::string all;
    for (const protocol::Server& server : scene.after.servers) {
        const protocol::Index last = server.log.lastIndex();
        const auto first =
            std::max(server.log.firstIndex(), last + 1 - std::min(last, maxTermColumns));
        std::vector<std::string> terms;
        for (protocol::Index index = first; index <= last; ++index)
            terms.push_back(std::to_string(server.log.termAt(index)));
        if (terms.empty()) continue;
        all += fmt::format(" The log of {} {} {} {}.", scene.label(server.id),
                           first > 1 ? "ends with" : "has", text::noun(terms.size(), "term"),
                           text::join(terms, ", "));
    }
    return all;
}

FrameTable variablesTable(const Scene& scene) {
    FrameTable table = serverRows(scene, "variables");
    table.columns = {{"term", digitsWidth(scene.room.term)},
                     {"voted for", std::min(scene.room.name, 120.0)},
                     {"commit", digitsWidth(scene.room.last)}};
    for (const protocol::Server& server : scene.after.servers) {
        const std::string& name = scene.name(server.id);
        table.rows[server.id.index].cells = {
            {{"cell", name, "term"},
             std::to_string(server.currentTerm),
             scene.inks.of(server.currentTerm)},
            {{"cell", name, "voted"},
             server.votedFor ? scene.label(*server.votedFor) : "none",
             server.votedFor ? Ink::text : Ink::muted},
            {{"cell", name, "commit"},
             scene.after.up(server.id) ? std::to_string(server.commitIndex) : "–"}};
    }
    return table;
}

FrameTable progressTable(const Scene& scene) {
    FrameTable table = serverRows(scene, "progress");
    table.columns = {{"nextIndex"}, {"matchIndex"}};
    const protocol::Server* leader = leaderOf(scene.after);
    for (std::size_t i = 0; i < scene.size(); ++i) {
        const std::string& name = scene.name(serverAt(i));
        const bool isKnown = leader && leader->id.index != i && i < leader->peers.size();
        table.rows[i].cells = {
            {{"cell", name, "next"}, isKnown ? std::to_string(leader->peers[i].nextIndex) : "–"},
            {{"cell", name, "match"}, isKnown ? std::to_string(leader->peers[i].matchIndex) : "–"}};
    }
    return table;
}

}  // namespace lockstep::figures::raft

// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/raft/log_grid.h"

#include "figures/raft/scene.h"

namespace lockstep::figures::raft {
namespace {

using protocol::Index;
using protocol::Server;

constexpr Index fewestColumns = 5;
constexpr double narrowestCell = 26;
constexpr double widestCell = 106;  // a joint configuration fits: 2 S1–S3|S1–S5

double widthOf(const std::string& command, protocol::Term term) {
    double width = textWidth(std::to_string(term), size::small, Weight::bold) + 14;
    if (!command.empty()) width += 4 + textWidth(command, size::small, Weight::regular, Face::code);
    return std::clamp(width, narrowestCell, widestCell);
}

// The widest entry at any of these indices.
double cellWidthFor(const protocol::World& world, Index from, Index to) {
    double widest = narrowestCell;
    for (const Server& server : world.servers) {
        const Index last = std::min(to, server.log.lastIndex());
        for (Index index = std::max(from, server.log.firstIndex()); index <= last; ++index) {
            const protocol::Entry& entry = server.log[index];
            widest = std::max(widest, widthOf(cellWords(world, entry), entry.term));
        }
    }
    return widest;
}

// As many as there is room for, and at least one.
template <class Pitch>
void placeColumns(Grid& grid, double room, Index end, Pitch pitch) {
    double right = 0;
    grid.lefts = {grid.nameWidth};
    for (Index index = grid.first; index <= end; ++index) {
        right += pitch(index);
        if (right > room && grid.columns > 0) return;
        grid.lefts.push_back(grid.nameWidth + right);
        ++grid.columns;
    }
}

constexpr double bareColumn = 1;
constexpr double wordyColumn = 2;

// What there is at this index: nothing, terms alone, or a command.
double kindOfColumn(const protocol::World& world, Index index) {
    double kind = 0;
    for (const Server& server : world.servers) {
        if (!server.log.stores(index)) continue;
        if (!cellWords(world, server.log[index]).empty()) return wordyColumn;
        kind = bareColumn;
    }
    return kind;
}

// Whether there are entries at this index, or will be, and none has a command.
bool isBare(const Scene& scene, Index index) {
    const auto& columns = scene.room.columns;
    const double later = index <= columns.size() ? columns[index - 1] : 0;
    return std::max(kindOfColumn(scene.after, index), later) == bareColumn;
}

double appliedWidthFor(const protocol::World& world) {
    double widest = textWidth("APPLIED", size::small, Weight::semibold) + 8;
    for (const Server& server : world.servers)
        widest = std::max(widest, textWidth(storeWords(world, server.id), size::small,
                                            Weight::regular, Face::code));
    return std::min(widest, 150.0);
}

// Logs with many terms alone in them (Figure 7) are shown whole if narrower cells and names do it.
bool showWhole(Grid& grid, const Scene& scene, Size most, double usual) {
    constexpr double narrowestBare = 12.5;
    constexpr double narrowestName = 40;
    const double name = std::max(scene.room.name + 12, narrowestName);
    double room = most.width - name;
    int bare = 0;
    for (Index index = 1; index <= grid.reserved; ++index) {
        if (isBare(scene, index))
            ++bare;
        else
            room -= usual + columnGap;
    }
    if (bare == 0 || room / bare < narrowestBare + columnGap) return false;
    grid.nameWidth = name;
    grid.appliedWidth = 0;
    grid.first = 1;
    placeColumns(grid, most.width - name + 0.5, grid.reserved, [&](Index index) {
        return isBare(scene, index) ? room / bare : usual + columnGap;
    });
    return true;
}

double nameWidthFor(const Room& room) { return std::clamp(room.name + 18, 50.0, 120.0); }

}  // namespace

Index longest(const protocol::World& world) {
    Index last = 0;
    for (const Server& server : world.servers)
        last = std::max(last, server.log.lastIndex());
    return last;
}

protocol::Term highestTerm(const protocol::World& world) {
    protocol::Term term = 0;
    for (const Server& server : world.servers)
        term = std::max({term, server.currentTerm, server.log.lastTerm()});
    return term;
}

const Server* leaderOf(const protocol::World& world) {
    const Server* leader = nullptr;
    for (const Server& server : world.servers)
        if (world.up(server.id) && server.role == protocol::Role::leader &&
            (!leader || server.currentTerm > leader->currentTerm))
            leader = &server;
    return leader;
}

// The last few entries decide how wide cells are: those are what is shown, and a long log is not
// read through.
std::vector<double> measure(const AnyWorld& any) {
    const auto& world = any.as<protocol::World>();
    constexpr Index looked = 40;
    const Index last = longest(world);
    double name = 0;
    for (const Server& server : world.servers)
        name =
            std::max(name, textWidth(world.setup->label(server.id), size::label, Weight::semibold));
    std::vector<double> numbers{static_cast<double>(world.servers.size()),
                                static_cast<double>(last),
                                cellWidthFor(world, last > looked ? last - looked : 1, last),
                                appliedWidthFor(world),
                                name,
                                static_cast<double>(highestTerm(world))};
    for (Index index = 1; index <= std::min(last, looked); ++index)
        numbers.push_back(kindOfColumn(world, index));
    return numbers;
}

Room roomFor(const AnyWorld& now, const std::vector<double>& page) {
    std::vector<double> sizes = measure(now);
    sizes.resize(std::max(sizes.size(), page.size()));
    for (std::size_t i = 0; i < page.size(); ++i)
        sizes[i] = std::max(sizes[i], page[i]);
    return {.servers = static_cast<std::size_t>(sizes[0]),
            .last = static_cast<Index>(sizes[1]),
            .cell = sizes[2],
            .applied = sizes[3],
            .name = sizes[4],
            .term = static_cast<protocol::Term>(sizes[5]),
            .columns = std::vector<double>(sizes.begin() + 6, sizes.end())};
}

// In a cell the servers alone say that it is a configuration.
std::string cellWords(const protocol::World& world, const protocol::Entry& entry) {
    if (entry.configuration.empty()) return commandWords(world, entry);
    return memberWords(world, entry.configuration);
}

Size fullTableSize(const Scene& scene, double rowPitch) {
    const Room& room = scene.room;
    const Index columns = std::max(room.last + 1, fewestColumns);
    const auto bare =
        static_cast<double>(std::count(room.columns.begin(), room.columns.end(), bareColumn));
    const double cells = bare * narrowestCell + (columns - bare) * room.cell + columns * columnGap;
    // One pixel to spare, so that a rounding error cannot cost a column.
    return {nameWidthFor(room) + cells + appliedGap + room.applied + 1,
            headerHeight + rowPitch * static_cast<double>(room.servers) + footerHeight};
}

Grid gridFor(const Scene& scene, Size most) {
    const protocol::World& world = scene.after;
    Grid grid;
    grid.firstTop = headerHeight;
    grid.rows = world.servers.size();
    const double rowSpace = most.height - headerHeight - footerHeight;
    grid.rowPitch =
        std::clamp(rowSpace / static_cast<double>(scene.room.servers), minRowPitch, maxRowPitch);
    grid.cellHeight = grid.rowPitch * 26 / maxRowPitch;
    grid.nameWidth = nameWidthFor(scene.room);
    grid.last = longest(world);
    grid.reserved = scene.room.last;
    const double usual = scene.room.cell;
    double room = most.width - grid.nameWidth;
    // The Applied column gives way to entries, but not to spare empty columns.
    const double applied = appliedGap + scene.room.applied;
    const Index needed = std::min(grid.reserved + 1, fewestColumns + 2);
    if (room - applied >= (usual + columnGap) * needed) {
        grid.appliedWidth = applied - appliedGap;
        room -= applied;
    }
    // Entries without a command need no more room than their term.
    const auto pitch = [&](Index index) {
        return columnGap + (isBare(scene, index) ? cellWidthFor(world, index, index) : usual);
    };
    // One column more than there is, for what comes next.
    grid.first = grid.last + 1;
    for (double left = room - pitch(grid.first); grid.first > 1; --grid.first) {
        left -= pitch(grid.first - 1);
        if (left < 0) break;
    }
    if (grid.first > 1 && showWhole(grid, scene, most, usual)) return grid;
    // Where there is room for one column only, it is of what there is.
    grid.first = std::min(grid.first, std::max<Index>(grid.last, 1));
    if (scene.firstIndex > 0) grid.first = std::min(grid.first, scene.firstIndex);
    placeColumns(grid, room, std::max(grid.reserved + 1, fewestColumns), pitch);
    return grid;
}

}  // namespace lockstep::figures::raft

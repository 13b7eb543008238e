// SPDX-License-Identifier: GPL-3.0-or-later
// The log: a slot a column; what an observer sees chosen, what each acceptor has accepted, what
// each learner has learned and how far it has executed.
#include <algorithm>
#include <cmath>

#include "figures/kit/table.h"
#include "figures/paxos/scene.h"
#include "kernel/label.h"
#include "paxos/text.h"

namespace lockstep::figures::paxos {
namespace {

using protocol::Slot;

constexpr double headerHeight = 19;
constexpr double maxHeaderGap = 6;  // keeps a highlight off the slot numbers
constexpr double roomyCellWidth = 60;
constexpr double minRowPitch = 18;
constexpr double maxRowPitch = 32;
constexpr double nameWidth = 70;
constexpr double columnGap = LogGrid::gap;
constexpr double footerHeight = 16;
constexpr Slot fewestColumns = 4;

// What the table needs for every step of the page.
struct TableExtent {
    double rows = 0;
    double columns = 0;
    double cellWidth = 0;

    Size size(double shownColumns, double rowPitch) const {
        return {nameWidth + (cellWidth + columnGap) * shownColumns,
                headerHeight + rowPitch * rows + footerHeight};
    }
};

class Table {
public:
    Table(Figure& figure, const Moment& moment, const TableExtent& extent, const Rect& area)
        : figure_(figure), step_(moment), world_(step_.after) {
        const double headerGap =
            std::clamp(area.height - extent.size(1, minRowPitch).height, 0.0, maxHeaderGap);
        grid_.firstTop = headerHeight + headerGap;
        grid_.rowPitch = std::clamp((area.height - grid_.firstTop - footerHeight) / extent.rows,
                                    minRowPitch, maxRowPitch);
        grid_.cellHeight = std::max(15.0, grid_.rowPitch * 0.75);
        const double room = area.width - nameWidth;
        const double columns = std::clamp(std::floor((room + 0.5) / (extent.cellWidth + columnGap)),
                                          1.0, extent.columns);
        grid_.columns = static_cast<Slot>(columns);
        // Cells grow into any width that is left.
        const double pitch = std::max(extent.cellWidth + columnGap,
                                      std::min(roomyCellWidth + columnGap, room / columns));
        for (Slot i = 0; i <= grid_.columns; ++i)
            grid_.lefts.push_back(nameWidth + pitch * i);
        bounds_ = around(area.center(),
                         {grid_.lefts.back(), extent.size(1, grid_.rowPitch).height + headerGap});
        // If not all slots fit, show the last ones, but never skip the first gap.
        grid_.last = lastSlot(world_);
        const Slot gap = step_.before.ghosts.observer.executed + 1;
        if (grid_.last > grid_.columns) grid_.first = std::min(grid_.last + 1 - grid_.columns, gap);
    }

    void add() {
        place(grid_.header({"slots", "header"}, "SLOTS", 12));
        std::size_t row = 0;
        addName(row, "observer", "Chosen", std::nullopt);
        for (Slot slot = grid_.first; slot <= grid_.end(); ++slot)
            addChosen(row, slot);
        if (world_.dials.alpha != 0) addMembers(++row);
        for (const auto& acceptor : world_.acceptors) {
            ++row;
            const bool up = world_.up(acceptor.server);
            const std::string name = protocol::roleName('A', acceptor.number);
            addName(row, name, step_.label(name), acceptor.server);
            for (Slot slot = grid_.first; slot <= grid_.end(); ++slot)
                addAccepted(row, acceptor, slot, up);
        }
        for (const auto& learner : world_.learners) {
            ++row;
            const bool up = world_.up(learner.server);
            const std::string name = protocol::roleName('L', learner.number);
            addName(row, name, step_.label(name), learner.server);
            for (Slot slot = grid_.first; slot <= grid_.end(); ++slot)
                addLearned(row, learner, slot, up);
            addExecuted(row, learner);
        }
        addFooter(row + 1);
    }

private:
    void place(Mark&& mark, Point at = {}) {
        mark.place = bounds_.corner() + at;
        figure_.marks.push_back(std::move(mark));
    }

    void addName(std::size_t row, const std::string& key, const std::string& name,
                 std::optional<ServerId> server) {
        Mark mark = markAt({"slots", key}, Role::note, {},
                           server     ? name + "'s value for each slot."
                           : row == 0 ? "The chosen value for each slot."
                                      : "The acceptors that decide each slot.");
        if (server) mark.of = {"server", step_.name(*server)};
        const bool down = server && !world_.up(*server);
        const bool fits = textWidth(name, size::label, Weight::semibold) < nameWidth - columnGap;
        mark.label("name", fits ? name : key, {0, grid_.cellHeight / 2}, size::label,
                   Weight::semibold, down ? Ink::down : Ink::text, Anchor::start);
        place(std::move(mark), {0, grid_.top(row)});
    }

    struct Cell {
        std::string text;
        Ink ink = Ink::muted;
        bool filled = false;
        bool gap = false;
        bool lit = false;
        double opacity = 1;
        std::string description;
        bool isExcluded = false;  // the acceptor is not a member for this slot
    };

    void addCell(std::size_t row, const std::string& name, Slot slot, const Cell& cell,
                 std::string_view fact) {
        Mark mark =
            markAt({"cell", name, slot}, cell.filled || cell.gap ? Role::entry : Role::decoration,
                   {}, revealing(fact, cell.description));
        mark.lit = cell.lit;
        const Rect rect{0, 0, grid_.cell(slot, row).width, grid_.cellHeight};
        if (cell.lit) mark.add("lit", Box{grown(rect, 3.5), 8}, filled(Ink::lit));
        const Style gap = outlined(Ink::candidate.soft(), Ink::candidate, 1.6, Dash::dashed);
        Style style = cell.filled ? outlined(cell.ink.soft(), cell.ink, 1.6)
                      : cell.gap  ? gap
                                  : stroked(Ink::line, 1.2);
        style.opacity = cell.filled || cell.gap ? cell.opacity : 0.6 * cell.opacity;
        mark.add("blank", Box{rect, 5}, stroked(Ink::line, 1.2)).standsInFor = fact;
        mark.add("cell", Box{rect, 5}, style).reveals = fact;
        if (cell.isExcluded) {
            mark.add("excluded", segment({4, rect.height - 3}, {rect.width - 4, 3}),
                     stroked(Ink::line, 1.2))
                .reveals = membersFact;
        }
        const std::string text =
            elided(cell.text, rect.width - 6, size::small, Weight::semibold, Face::code);
        if (!text.empty()) {
            const Point middle{rect.width / 2, baselineAt(grid_.cellHeight / 2, size::small)};
            mark.add(code("value", revealing(fact, text), middle, size::small,
                          cell.gap ? Ink::candidate : Ink::text, Anchor::middle, Weight::semibold))
                .style.opacity = cell.opacity;
        }
        place(std::move(mark), {grid_.left(slot), grid_.top(row)});
    }

    void addChosen(std::size_t row, Slot slot) {
        const auto values = world_.chosenIn(slot);
        const auto were = step_.before.chosenIn(slot);
        Cell cell;
        const std::string name = "Slot " + std::to_string(slot);
        if (values.size() > 1) {
            cell = {"two",
                    Ink::no,
                    true,
                    false,
                    values.size() != were.size(),
                    1,
                    name + ": two values are chosen."};
        } else if (values.size() == 1) {
            const std::string value = valueWords(world_, values[0]);
            cell = {value,
                    Ink::leader,
                    true,
                    false,
                    were.empty(),
                    1,
                    name + ": " + value + " is chosen."};
        } else if (slot < lastChosen()) {
            cell = {"gap",
                    Ink::candidate,
                    false,
                    true,
                    false,
                    1,
                    name + " is a gap: it is undecided, but a later slot is chosen."};
        }
        addCell(row, "observer", slot, cell, chosenInSlotFact);
    }

    // One band for each configuration, under an arrow from the command that chose it.
    void addMembers(std::size_t row) {
        addName(row, "members", "Members", std::nullopt);
        for (Slot first = grid_.first, last = first; first <= grid_.end(); first = ++last) {
            const ServerSet members = membersOf(world_, first);
            while (last < grid_.end() && membersOf(world_, last + 1) == members)
                ++last;
            const std::string names =
                members.empty() ? "unknown"
                                : labelNames(joinAcceptors(world_, members), *world_.setup);
            Mark mark = markAt({"cell", "members", first}, Role::note, {},
                               "Members from slot " + std::to_string(first) + ": " + names + '.');
            mark.reveals = membersFact;
            const Rect band{0, 0, grid_.left(last + 1) - grid_.left(first) - columnGap,
                            grid_.cellHeight};
            mark.add("band", Box{band, 5},
                     members.empty() ? stroked(Ink::muted, 1.2, Dash::dashed)
                                     : outlined(Ink::follower.soft(), Ink::follower, 1.6));
            mark.label("names", elided(names, band.width - 4, size::small), band.center(),
                       size::small, Weight::regular, Ink::text);
            const Slot alpha = world_.dials.alpha;
            if (!members.empty() && first >= grid_.first + alpha)
                addDelayArrow(mark, first - alpha, first);
            place(std::move(mark), {grid_.left(first), grid_.top(row)});
        }
    }

    void addDelayArrow(Mark& band, Slot from, Slot to) const {
        constexpr double inset = 5;
        const double gap = grid_.rowPitch - grid_.cellHeight;
        if (gap < inset) return;  // it would cover the text
        const double x = grid_.cell(from, 0).center().x - grid_.left(to);
        const Style line = stroked(Ink::text, 1.4);
        band.add("from", segment({x, -gap}, {x, -gap / 2}), line);
        band.add("delay", segment({x, -gap / 2}, {inset, -gap / 2}), line);
        band.add("tip", arrowHead({inset, 2}, {0, 1}, 2 + gap / 2, 8), filled(Ink::text));
    }

    Slot lastChosen() const {
        Slot last = world_.ghosts.observer.tallies.last();
        while (last > 0 && world_.chosenIn(last).empty())
            --last;
        return last;
    }

    void addAccepted(std::size_t row, const protocol::Acceptor& acceptor, Slot slot, bool up) {
        const protocol::Vote& vote = acceptor.accepted[slot];
        const std::string name = protocol::roleName('A', acceptor.number);
        Cell cell;
        cell.opacity = up ? 1 : 0.45;
        if (!vote.none()) {
            cell.text = valueWords(world_, vote.value);
            cell.ink = inkOf(world_, vote.ballot);
            cell.filled = true;
            cell.lit = !(step_.before.acceptors[acceptor.number].accepted[slot] == vote);
            cell.description = step_.label(name) + " accepted " + cell.text + " in slot " +
                               std::to_string(slot) + ", ballot " +
                               ballotLabel(world_, vote.ballot) + '.';
        } else if (const ServerSet members = membersOf(world_, slot); !members.empty()) {
            cell.isExcluded = !members.contains(acceptor.server);
        }
        addCell(row, name, slot, cell, acceptedInSlotFact);
    }

    void addLearned(std::size_t row, const protocol::Learner& learner, Slot slot, bool up) {
        const Symbol value = learner.learned(slot);
        const std::string name = protocol::roleName('L', learner.number);
        Cell cell;
        cell.opacity = up ? 1 : 0.45;
        if (value != Symbol::none) {
            cell.text = valueWords(world_, value);
            cell.ink = Ink::leader;
            cell.filled = true;
            cell.lit = step_.before.learners[learner.number].learned(slot) != value;
            cell.description = step_.label(name) + " has learned " + cell.text + " in slot " +
                               std::to_string(slot) + '.';
        }
        addCell(row, name, slot, cell, learnedInSlotFact);
    }

    bool hasExecutedLine(const protocol::Learner& learner) const {
        return learner.executed > 0 && learner.executed + 1 >= grid_.first &&
               learner.executed <= grid_.end();
    }

    // A thick line behind the last slot that is executed.
    void addExecuted(std::size_t row, const protocol::Learner& learner) {
        if (!hasExecutedLine(learner)) return;
        const std::string name = protocol::roleName('L', learner.number);
        Mark mark = markAt({"slots", "executed", name}, Role::note, Layer::front, {},
                           revealing(executedFact, step_.label(name) + " has executed " +
                                                       executedWords(learner.executed) + '.'));
        mark.lit = step_.before.learners[learner.number].executed != learner.executed;
        const double x = grid_.left(learner.executed + 1) - columnGap / 2;
        mark.add("line", segment({x, -4}, {x, grid_.cellHeight + 4}), stroked(Ink::text, 2.4))
            .reveals = executedFact;
        place(std::move(mark), {0, grid_.top(row)});
    }

    void addFooter(std::size_t rows) {
        Mark mark = markAt({"slots", "footer"}, Role::note, Layer::table);
        std::string hidden = grid_.omittedText();
        if (world_.dials.alpha != 0) {
            hidden = "α = " + std::to_string(world_.dials.alpha) + " · " +
                     (hidden.empty() ? "crossed out: not a member" : hidden);
        }
        std::string legend;
        for (const auto& learner : world_.learners)
            if (hasExecutedLine(learner)) legend = "thick line: last slot executed";
        if (!hidden.empty() && !legend.empty()) {
            legend.insert(0, " · ");
            if (textWidth(hidden + legend, size::small) > bounds_.width) legend.clear();
        }
        if (hidden.empty() && legend.empty()) return;
        // The legend is hidden whenever the line is.
        mark.description =
            hidden + revealing(executedFact, legend, hidden.empty() ? "Legend" : "") + '.';
        mark.write("words",
                   elided(hidden, bounds_.width, size::small) +
                       revealing(executedFact, elided(legend, bounds_.width, size::small)),
                   {0, 14}, size::small, Weight::regular, Ink::muted);
        place(std::move(mark), {0, grid_.top(rows) - 2});
    }

    Figure& figure_;
    StepOf<protocol::World> step_;
    const protocol::World& world_;
    LogGrid grid_;
    Rect bounds_;
};

}  // namespace

Slot lastSlot(const protocol::World& world) {
    Slot last = world.ghosts.observer.tallies.last();
    for (const auto& acceptor : world.acceptors)
        last = std::max(last, acceptor.accepted.last());
    for (const auto& learner : world.learners)
        last = std::max(last, learner.tallies.last());
    return last;
}

double cellWidthFor(const protocol::World& world) {
    double widest = world.dials.alpha == 0 ? 34 : roomyCellWidth;
    const Slot last = lastSlot(world);
    for (Slot slot = last > 24 ? last - 24 : 1; slot <= last; ++slot) {
        for (const auto& acceptor : world.acceptors) {
            const Symbol value = acceptor.accepted[slot].value;
            const double width =
                textWidth(valueWords(world, value), size::small, Weight::semibold, Face::code);
            widest = std::max(widest, width + 12);
        }
    }
    return std::min(widest, 74.0);
}

Panel slotsPanel(const Moment& moment, const Extent& reserved) {
    constexpr double maxWidthBeside = 360;
    const auto& world = moment.after->as<protocol::World>();
    const TableExtent extent{
        static_cast<double>((world.dials.alpha == 0 ? 1 : 2) + world.acceptors.size() +
                            world.learners.size()),
        std::max<double>(fewestColumns, reserved.slots + std::max<int>(1, world.dials.alpha)),
        reserved.cellWidth};
    const Size minimum = extent.size(fewestColumns, minRowPitch);
    Size preferred = extent.size(extent.columns, maxRowPitch);
    preferred.width = std::min(preferred.width, maxWidthBeside);
    const auto draw = [moment, extent](Figure& figure, const Rect& area) {
        Table(figure, moment, extent, area).add();
    };
    return {"slots",
            {{Dock::right, minimum, preferred}, {Dock::bottom, minimum, preferred}},
            draw,
            PanelKind::table};
}

}  // namespace lockstep::figures::paxos

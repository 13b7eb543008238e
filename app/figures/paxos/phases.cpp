// SPDX-License-Identifier: GPL-3.0-or-later
// The phase strip: one row for each recent ballot, showing how far its proposer has come.
#include <algorithm>

#include "figures/kit/graph.h"
#include "figures/paxos/scene.h"
#include "paxos/text.h"

namespace lockstep::figures::paxos {
namespace {

constexpr double stripHeader = 25;
constexpr double stripPadding = 6;
constexpr double minStripPitch = 20;
constexpr double maxStripPitch = 24;
constexpr double maxStripRows = 3;
constexpr double minStripWidth = 400;
constexpr double wideStripWidth = 660;  // has room for full wording and check marks
constexpr double chevronDepth = 7;

enum class Progress : std::uint8_t { pending, skipped, active, stalled, done, failed };

struct PhaseCell {
    Progress progress = Progress::pending;
    Phrase text = {};
};

Path chevron(const Rect& rect, bool isFirst) {
    const double middle = rect.center().y;
    return polygon({rect.corner(),
                    {rect.right() - chevronDepth, rect.y},
                    {rect.right(), middle},
                    {rect.right() - chevronDepth, rect.bottom()},
                    {rect.x, rect.bottom()},
                    {rect.x + (isFirst ? 0 : chevronDepth), middle}});
}

class PhaseStrip {
public:
    PhaseStrip(Figure& figure, const protocol::World& world, const Rect& area, double rows)
        : figure_(figure),
          world_(world),
          area_(area),
          isWide_(area.width >= wideStripWidth),
          titleWidth_((isWide_ ? 104 : 58) + std::min(extraBallotWidth(world_), area.width / 3)),
          pitch_(std::min(maxStripPitch, (area.height - stripHeader - stripPadding) / rows)),
          rows_(static_cast<std::size_t>(rows)) {}

    void add(const std::vector<Attempt>& attempts) {
        Mark& frame = addMark(figure_, "phases", Role::note, Layer::backdrop, area_.corner(),
                              "The phases of the latest ballots.");
        addCard(frame, {0, 0, area_.width, area_.height});
        for (const Rung rung : allRungs) {
            frame.label(phaseName(rung), std::string(phaseName(rung)) + ' ' + messageName(rung),
                        {cellRect(rung).x + chevronDepth + 4, stripHeader / 2 - 1}, size::small,
                        Weight::semibold, Ink::text, Anchor::start);
        }
        const std::size_t first = attempts.size() - std::min(attempts.size(), rows_);
        if (first > 0)
            addMuted(frame, "latest", "Latest " + std::to_string(rows_),
                     {stripPadding + 2, stripHeader / 2 - 1}, Anchor::start);
        for (std::size_t row = 0; row < rows_; ++row) {
            const Point place{area_.x, area_.y + stripHeader + pitch_ * static_cast<double>(row)};
            if (first + row < attempts.size())
                addRow(attempts[first + row], place);
            else
                addEmptyRow(row, place);
        }
    }

private:
    static constexpr Rung allRungs[] = {Rung::prepare, Rung::promise, Rung::accept, Rung::accepted};

    Rect cellRect(Rung rung) const {
        const double pitch = (area_.width - titleWidth_ - stripPadding - 4) / 4;
        return {titleWidth_ + pitch * static_cast<double>(rung), 0, pitch + 4, pitch_ - 3};
    }

    // Step 1a or 2a lasts until an acceptor answers the request.
    Progress requestProgress(const Attempt& attempt, Rung reply) const {
        const bool isCurrent = world_.proposerOf(attempt.ballot).ballot == attempt.ballot;
        return isCurrent && !attempt.abandoned && !attempt.has(reply) ? Progress::active
                                                                      : Progress::done;
    }

    PhaseCell replyCell(const Attempt& attempt, Reply reply) const {
        const bool isPromise = reply == Reply::promise;
        const Rung rung = isPromise ? Rung::promise : Rung::accepted;
        const int count = isPromise ? attempt.promises : attempt.accepts;
        const std::string proposer =
            world_.setup->label(protocol::roleName('P', attempt.ballot.proposer));
        const Phrase tally = heardText(world_, isWide_ ? proposer : "", reply, count);
        if (count >= quorumSize(world_, reply)) return {Progress::done, tally};
        if (attempt.abandoned) {
            const std::vector<Leg>& legs = attempt.of(rung);
            const bool isRejected =
                std::any_of(legs.begin(), legs.end(), [](const Leg& leg) { return leg.refused; });
            return {Progress::failed, isRejected ? "Rejected" : "Abandoned"};
        }
        if (requestProgress(attempt, rung) == Progress::active) return {Progress::pending, tally};
        const bool isCurrent = world_.proposerOf(attempt.ballot).ballot == attempt.ballot;
        return {isCurrent ? Progress::active : Progress::stalled, tally};
    }

    PhaseCell cellOf(const Attempt& attempt, Rung rung) const {
        const bool isPhaseOne = rung == Rung::prepare || rung == Rung::promise;
        if (isPhaseOne && attempt.slot != 0) return {Progress::skipped, "Not repeated"};
        if (!isPhaseOne && world_.dials.multi && attempt.slot == 0)
            return {Progress::skipped, "Once per slot"};
        if (!attempt.has(isPhaseOne ? Rung::prepare : Rung::accept)) return {};
        const Progress sent = requestProgress(attempt, isPhaseOne ? Rung::promise : Rung::accepted);
        if (rung == Rung::prepare)
            return {sent, isWide_ && world_.dials.multi ? "Sent for all slots" : "Sent"};
        if (rung != Rung::accept)
            return replyCell(attempt, isPhaseOne ? Reply::promise : Reply::acceptance);
        const double space = cellRect(rung).width - (isWide_ ? 124 : 48);
        const std::string value = valueWords(world_, attempt.value);
        if (textWidth(value, size::small, Weight::medium) > space)
            return {sent, revealing(valueFact, elided(value, space + 28, size::small))};
        return {sent, "Sent" + revealing(valueFact, (isWide_ ? " with value " : " ") + value)};
    }

    void addCell(Mark& mark, Rung rung, const PhaseCell& cell, Ink ballotInk) const {
        const std::string key = phaseName(rung);
        const Rect rect = cellRect(rung);
        Style style = filled(Ink::down.soft());
        Ink ink = Ink::muted;
        if (cell.progress == Progress::active) {
            style = filled(ballotInk);
            ink = ballotInk.on();
        } else if (cell.progress == Progress::stalled) {
            style = outlined(Ink::panel, ballotInk, 1, Dash::dashed);
        } else if (cell.progress == Progress::done || cell.progress == Progress::failed) {
            ink = cell.progress == Progress::done ? ballotInk : Ink::no;
            style = filled(ink.soft());
        }
        mark.add(key, chevron(rect, rung == Rung::prepare), style);
        if (cell.text.empty()) return;
        Point at{rect.x + chevronDepth + 4, rect.center().y};
        if (isWide_ && (cell.progress == Progress::done || cell.progress == Progress::failed)) {
            const Point icon = at + Point{5, 0};
            mark.add(key + "-disc", Circle{icon, 5.5}, filled(ink));
            mark.add(
                key + "-sign",
                cell.progress == Progress::done ? checkGlyph(icon, 5.5) : crossGlyph(icon, 5.5),
                stroked(ink.on(), 1.4));
            at.x += 15;
        }
        mark.label(key + "-text", cell.text, at, size::small, Weight::medium, ink, Anchor::start);
    }

    void addRow(const Attempt& attempt, Point place) {
        const std::string ballot = ballotLabel(world_, attempt.ballot);
        const std::string slot = "Slot " + std::to_string(attempt.slot);
        const std::string title = attempt.slot == 0 ? (isWide_ ? "Ballot " : "") + ballot
                                  : isWide_         ? slot + ", " + ballot
                                                    : slot;
        const ItemId id =
            attempt.slot == 0 ? ItemId("phases", ballot) : ItemId("phases", ballot, attempt.slot);
        Mark& mark =
            addMark(figure_, id, Role::note, place, title + progressOf(world_, attempt) + '.');
        const Ink ink = inkOf(world_, attempt.ballot);
        mark.label("title", title, {stripPadding + 2, (pitch_ - 3) / 2}, size::small,
                   Weight::semibold, ink, Anchor::start);
        for (const Rung rung : allRungs) {
            const PhaseCell cell = cellOf(attempt, rung);
            const Phrase description = title + ", " + messageName(rung) + ": " +
                                       (cell.text.empty() ? "not reached" : cell.text) + '.';
            addCell(addMark(figure_, id.child(phaseName(rung)), Role::note, place, description),
                    rung, cell, ink);
        }
    }

    void addEmptyRow(std::size_t row, Point place) {
        Mark& mark = addMark(figure_, {"phases", "empty", row}, Role::decoration, place);
        if (row == 0) {
            // A run can start with acceptors that have already taken part in a ballot.
            bool hasEarlier = false;
            for (const auto& acceptor : world_.acceptors)
                hasEarlier = hasEarlier || acceptor.promised.round > 0;
            const char* title = hasEarlier ? "No new ballot" : "No ballot yet";
            mark.label("title", isWide_ ? title : "None", {stripPadding + 2, (pitch_ - 3) / 2},
                       size::small, Weight::regular, Ink::muted, Anchor::start);
        }
        for (const Rung rung : allRungs)
            addCell(mark, rung, {}, Ink::muted);
    }

    Figure& figure_;
    const protocol::World& world_;
    Rect area_;
    bool isWide_;
    double titleWidth_;
    double pitch_;
    std::size_t rows_;
};

}  // namespace

Panel phasesPanel(const Moment& moment, const Extent& extent, const SharedAttempts& attempts) {
    const auto& world = moment.after->as<protocol::World>();
    const double rows =
        world.dials.multi
            ? maxStripRows
            : std::clamp(std::max(extent.ballots, static_cast<double>(world.proposers.size())), 1.0,
                         maxStripRows);
    const double frame = stripHeader + stripPadding;
    return {"phases",
            {{Dock::bottom,
              {minStripWidth, frame + rows * minStripPitch},
              {minStripWidth, frame + rows * maxStripPitch}}},
            [&world, rows, attempts](Figure& figure, const Rect& area) {
                PhaseStrip(figure, world, area, rows).add(*attempts);
            },
            PanelKind::optional};
}

}  // namespace lockstep::figures::paxos

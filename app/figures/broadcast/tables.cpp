// SPDX-License-Identifier: GPL-3.0-or-later
// What each node has delivered and is holding back, and which orders the deliveries satisfy.
#include "broadcast/member.h"
#include "figures/broadcast/scene.h"
#include "figures/kit/verdict_list.h"

namespace lockstep::figures::broadcast {
namespace {

// What the head of a queue waits for, in detail and then briefly.
std::vector<Phrase> waitNotes(const group::World& world, ServerId id) {
    const group::Node& node = world.at(id);
    const group::Held& head = node.queue.front();
    const group::Broadcast& message = world.broadcasts[head.id];
    const Protocol protocol = world.settings.protocol;
    std::vector<std::string> known;
    std::vector<std::string> missing;
    if (protocol == Protocol::lamport) {
        for (const ServerId other : awaitedNodes(world, id)) {
            missing.push_back(world.setup->label(other));
            known.push_back(missing.back() + " (heard " +
                            std::to_string(node.heard.at(other.index)) + ')');
        }
        const auto from = [&](const std::string& nodes) {
            const std::string time = std::to_string(head.priority.number);
            return revealing("SERVER.awaiting", "needs time ≥ " + time + " from " + nodes, "");
        };
        return {from(text::join(known, ", ")), from(text::join(missing, ", ")),
                from(text::count(missing.size(), "node"))};
    }
    if (protocol == Protocol::isis) {
        if (message.sender != id)
            return {"needs the final priority from " + world.setup->label(message.sender),
                    "needs the final priority"};
        for (const ServerId other : world.cluster.servers()) {
            if (head.proposers.contains(other))
                known.push_back(labelOf(world, {message.proposals.at(other.index), other}));
            else
                missing.push_back(world.setup->label(other));
        }
        return {"proposals: " + revealing(proposalFact, text::join(known, ", "), "?") +
                    "; waiting for " + text::join(missing, ", "),
                "needs " + text::count(missing.size(), "more proposal")};
    }
    if (protocol == Protocol::sequencer) {
        if (head.priority.number == node.expected) return {"has the number, needs the message"};
        return {"needs sequence number " +
                revealing(deliveredFact, std::to_string(node.expected), "?")};
    }
    const auto earlier = missingPredecessor(world, id, head.id, protocol);
    return {earlier ? "must deliver " + messageName(world, *earlier) + " first" : ""};
}

// Exercises ask for the ISIS numbers after the queue has emptied. The longest list comes first.
std::vector<Phrase> proposalNotes(const group::World& world, ServerId node) {
    std::vector<Phrase> notes;
    if (world.settings.protocol != Protocol::isis) return notes;
    Phrase list;
    const auto end = static_cast<group::BroadcastId>(world.broadcasts.size());
    for (group::BroadcastId id = end; id-- > end - std::min(end, 4U);) {
        const group::Broadcast& message = world.broadcasts[id];
        if (!message.deliveredBy.contains(node)) continue;
        list = messageName(world, id) + ' ' +
               priorityText(world, {message.proposals.at(node.index), node}, false) + " (final " +
               priorityText(world, message.priority, true) + (list.empty() ? ")" : "), ") + list;
        notes.insert(notes.begin(), "proposed " + list);
    }
    return notes;
}

}  // namespace

Phrase priorityText(const group::World& world, group::Priority priority, bool isFinal,
                    const char* suffix) {
    if (priority.number == 0) return {};
    const std::string text = labelOf(world, priority) + suffix;
    return revealing(isFinal ? priorityFact : proposalFact,
                     world.settings.protocol == Protocol::sequencer ? '#' + text : text, "?");
}

Panel queuesPanel(const group::World& world, const ViewState& view) {
    using Look = QueueChip::Look;
    QueueTable table{{"delivered", "DELIVERED", deliveredFact},
                     {"queue", "HOLD-BACK QUEUE", queueFact},
                     world.broadcasts.size()};
    if (view.reserved.size() == 2) {
        table.slotCount = std::max(table.slotCount, static_cast<std::size_t>(view.reserved[0]));
        table.log.chipWidth = std::clamp(view.reserved[1], table.log.chipWidth, 90.0);
    }
    const auto chip = [&](group::BroadcastId id, Look look, const Phrase& detail) {
        table.log.chipWidth =
            std::clamp(StateValue{messageName(world, id)}.width(), table.log.chipWidth, 90.0);
        return QueueChip{messageName(world, id), sequenceInk(id), look, detail};
    };
    double numberWidth = 0;
    for (const ServerId id : world.cluster.servers()) {
        const group::Node& node = world.at(id);
        const std::size_t count = node.delivered.size();
        QueueTable::Row row{
            world.setup->name(id),
            Names(*world.setup).shortened(world.setup->label(id), 88, size::body, Weight::bold),
            !world.cluster.up(id), count};
        for (std::size_t i = count - std::min(count, QueueTable::maxLogChips); i < count; ++i)
            row.log.push_back(chip(node.delivered[i], Look::done, {}));
        for (const group::Held& held : node.queue) {
            const Look look =
                held.isFinal || !world.ordersTotally() ? Look::settled : Look::tentative;
            row.queue.push_back(
                chip(held.id, look,
                     priorityText(world, held.priority, held.isFinal, held.isFinal ? "" : "?")));
        }
        row.notes = node.queue.empty() ? proposalNotes(world, id) : waitNotes(world, id);
        table.rows.push_back(std::move(row));
        numberWidth = std::max(
            numberWidth, StateValue{labelOf(world, {std::max(8U, node.clock), id})}.width() + 3);
    }
    table.queue.chipWidth = table.log.chipWidth + (world.ordersTotally() ? numberWidth : 0);
    return queueTablePanel("queues", std::move(table), view);
}

Panel ordersPanel(const group::World& world, const ViewState& view) {
    const Setup& setup = *world.setup;
    const auto order = [&](const char* label, const char* fact, const char* meaning,
                           const std::optional<group::Misorder>& found) -> VerdictRow {
        if (!found) return {label, {"yes", fact, Ink::yes}, meaning};
        const std::string link =
            &found == &world.observed.total  ? " where " + setup.label(found->other) + " delivered "
            : &found == &world.observed.fifo ? " before the same sender's "
                                             : " before its causal predecessor ";
        return {label,
                {"no", fact, Ink::no},
                setup.label(found->node) + " delivered " + messageName(world, found->early) + link +
                    messageName(world, found->missing)};
    };
    VerdictRow agreement{"Agreement", {"yes", "agreement", Ink::yes}, "No correct node is behind"};
    if (const auto id = findDisagreement(world)) {
        const ServerSet have = survivors(world) & world.broadcasts[*id].deliveredBy;
        const ServerSet lack(survivors(world).bits() & ~have.bits());
        agreement.verdict = {"pending", "agreement", Ink::candidate, true};
        if (isAtRest(world)) agreement.verdict = {"no", "agreement", Ink::no};
        agreement.reason = setup.label(*have.begin()) + " has delivered " +
                           messageName(world, *id) + ", but " + setup.label(*lack.begin()) +
                           " has not";
    }
    VerdictRow blocked{"Blocked", {"no", "blocked"}};
    if (isBlocked(world))
        blocked = {"Blocked",
                   {"yes", "blocked", Ink::no},
                   "A message is held back, and nothing more is on its way"};
    return verdictListPanel(
        "orders",
        {order("FIFO order", "fifo", "So far in this run, each sender's order was kept",
               world.observed.fifo),
         order("Causal order", "causal", "So far, causes came first", world.observed.causal),
         order("Total order", "total", "So far, the orders match", world.observed.total), agreement,
         blocked},
        view);
}

}  // namespace lockstep::figures::broadcast

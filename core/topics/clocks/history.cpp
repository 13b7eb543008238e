// SPDX-License-Identifier: GPL-3.0-or-later
#include "clocks/history.h"

#include <algorithm>

#include "clocks/happen.h"
#include "clocks/stamps.h"

namespace lockstep::clocks {
namespace {

// A topological sort that takes the leftmost event whose causes are all done.
class CausalSorter {
public:
    explicit CausalSorter(History& history)
        : history_(history),
          incoming_(history.events.size()),
          sortedIndex_(history.events.size(), History::none) {
        for (const History::Event& event : history.events) {
            Line& line = lines_[event.id.process.index];
            if (line.events.empty())
                line.events = history.eventsOf(event.id.process);
        }
        for (History::Message& message : history.messages) {
            message.cycle.clear();
            if (message.receive != History::none)
                incoming_[message.receive].push_back(&message);
        }
    }

    void sort() {
        while (sorted_.size() < history_.events.size())
            advanceOnce();
        std::vector<History::Message> messages;
        for (std::size_t send = 0; send < sorted_.size(); ++send) {
            for (const History::Message& old : history_.messages) {
                if (sortedIndex_[old.send] != send) continue;
                messages.push_back(old);
                messages.back().send = send;
                if (old.receive != History::none)
                    messages.back().receive = sortedIndex_[old.receive];
            }
        }
        history_ = {std::move(sorted_), std::move(messages)};
    }

private:
    struct Line {
        std::vector<std::size_t> events;
        std::size_t done = 0;
        std::uint32_t column = 0;  // of the last event that is done

        std::size_t next() const { return events[done]; }
    };

    const Line& senderOf(const History::Message& message) const {
        return lines_[history_.events[message.send].id.process.index];
    }

    History::Message* awaitedBy(const Line& line) const {
        for (History::Message* message : incoming_[line.next()]) {
            if (message->cycle.empty() &&
                sortedIndex_[message->send] == History::none)
                return message;
        }
        return nullptr;
    }

    std::uint32_t nextColumn(const Line& line) const {
        std::uint32_t after = line.column;
        for (const History::Message* message : incoming_[line.next()]) {
            if (message->cycle.empty())
                after = std::max(after,
                                 sorted_[sortedIndex_[message->send]].column);
        }
        return std::max(after + 1, history_.events[line.next()].column);
    }

    void advanceOnce() {
        Line* ready = nullptr;
        History::Message* awaited = nullptr;
        for (Line& line : lines_) {
            if (line.done == line.events.size()) continue;
            if (History::Message* message = awaitedBy(line)) {
                awaited = message;
            } else if (!ready || nextColumn(line) < nextColumn(*ready)) {
                ready = &line;
            }
        }
        if (!ready) return breakCycle(awaited);
        ready->column = nextColumn(*ready);
        sortedIndex_[ready->next()] = sorted_.size();
        sorted_.push_back(history_.events[ready->next()]);
        sorted_.back().column = ready->column;
        ++ready->done;
    }

    // Every process waits for another, so following them leads into a cycle.
    // Blames the message that is drawn furthest backward.
    void breakCycle(History::Message* message) {
        std::vector<History::Message*> path;
        for (; message && std::count(path.begin(), path.end(), message) == 0;
             message = awaitedBy(senderOf(*message)))
            path.push_back(message);
        path.erase(path.begin(), std::find(path.begin(), path.end(), message));
        const auto& all = history_.events;
        const auto isMoreBackward = [&](const auto* a, const auto* b) {
            return all[a->receive].column + all[b->send].column <
                   all[b->receive].column + all[a->send].column;
        };
        std::rotate(path.begin(),
                    std::min_element(path.begin(), path.end(), isMoreBackward),
                    path.end());
        for (auto step = path.rbegin(); step != path.rend(); ++step) {
            const std::size_t first = senderOf(**step).next();
            path[0]->cycle.push_back(all[first].id);
            if (first != (*step)->send)
                path[0]->cycle.push_back(all[(*step)->send].id);
        }
    }

    History& history_;
    std::vector<Line> lines_{mostProcesses};
    std::vector<std::vector<History::Message*>> incoming_;
    std::vector<std::size_t> sortedIndex_;
    std::vector<History::Event> sorted_;
};

Letter letterOf(const World& world, const History::Event& send) {
    return {send.id, send.isBroadcast, world.event(send.id).stamps};
}

// An event that receives several messages acts on their maximum.
void mergeLetter(World& world, ServerId receiver, const Letter& letter,
                 Letter& merged) {
    Stamps& stamps = merged.stamps;
    stamps.lamport = std::max(stamps.lamport, letter.stamps.lamport);
    stamps.hybrid = std::max(stamps.hybrid, letter.stamps.hybrid);
    if (world.isCausal() && !letter.broadcast) return;
    stamps.vector = maximumOf(stamps.vector, letter.stamps.vector);
    merged.broadcast = letter.broadcast;
    if (world.isCausal())
        ++world.at(receiver).delivered[letter.sent.process.index];
}

void addGivenEvent(World& world, const History& history, std::size_t index) {
    const History::Event& given = history.events[index];
    const ServerId id = given.id.process;
    Process& process = world.at(id);
    Occurrence event;
    event.other = id;
    Letter merged;
    merged.stamps.vector = Counts(world.processes.size(), 0U);
    MessageId messageId = 0;
    for (const History::Message& message : history.messages) {
        ++messageId;
        if (message.send == index && event.what == What::local) {
            event.what = What::send;
            event.other = message.receiver;
        }
        if (message.receive != index || !message.cycle.empty()) continue;
        const Letter letter = letterOf(world, history.events[message.send]);
        event.what = What::receipt;
        event.other = letter.sent.process;
        event.heard.push_back({letter.sent, messageId});
        mergeLetter(world, id, letter, merged);
    }
    if (given.isBroadcast) {
        event.what = What::broadcast;
        event.other = id;
    }
    if (given.isBroadcast && world.isCausal()) {
        ++process.delivered[id.index];
        event.delivered = process.delivered;
    }
    process.shown = given.time.value_or(process.shown);
    advance(world, id, event.what, event.heard.empty() ? nullptr : &merged);
    addEvent(world, id, event);
}

}  // namespace

std::vector<std::size_t> History::eventsOf(ServerId process) const {
    std::vector<std::size_t> line;
    for (std::size_t i = 0; i < events.size(); ++i) {
        if (events[i].id.process != process) continue;
        const auto isEarlier = [&](std::size_t other) {
            return events[other].column <= events[i].column;
        };
        line.insert(std::partition_point(line.begin(), line.end(), isEarlier),
                    i);
    }
    return line;
}

std::uint32_t History::lastColumn() const {
    std::uint32_t last = 0;
    for (const Event& event : events)
        last = std::max(last, event.column);
    return last;
}

std::uint32_t History::cutAt(ServerId process) const {
    std::vector<std::size_t> line = eventsOf(process);
    while (!line.empty() && !events[line.back()].isInCut)
        line.pop_back();
    return static_cast<std::uint32_t>(line.size());
}

bool History::hasCut() const {
    return std::any_of(events.begin(), events.end(),
                       [](const Event& event) { return event.isInCut; });
}

void sortCausally(History& history) { CausalSorter(history).sort(); }

void applyHistory(World& world, History history) {
    if (history.events.empty()) return;
    const std::vector<Process> initial = world.processes;
    for (std::size_t i = 0; i < history.events.size(); ++i)
        addGivenEvent(world, history, i);
    for (const ServerId id : world.cluster.servers())
        world.at(id).shown =
            std::max(world.at(id).shown, initial[id.index].shown);
    for (const History::Message& message : history.messages) {
        const History::Event& send = history.events[message.send];
        if (message.receive == History::none) {
            world.cluster.schedule(send.id.process, message.receiver,
                                   letterOf(world, send));
        } else {
            ++world.cluster.nextMessage;
        }
    }
    if (history.hasCut()) {
        world.cut = Counts(world.processes.size(), 0U);
        for (const ServerId id : world.cluster.servers())
            (*world.cut)[id.index] = history.cutAt(id);
    }
    world.given = {std::make_shared<const History>(std::move(history))};
}

}  // namespace lockstep::clocks

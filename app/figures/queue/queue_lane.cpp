// SPDX-License-Identifier: GPL-3.0-or-later
// The queue, its consumers with what each has, and the dead letters.
#include <cmath>

#include "figures/queue/scene.h"

namespace lockstep::figures::queue {
namespace {

using State = core::Message::State;

constexpr double labelHeight = 17;
constexpr std::size_t mostPartitions = 5;
constexpr std::uint32_t mostListed = 400;

class Lane {
public:
    Lane(Figure& figure, const Step& step, const Rect& lane)
        : figure_(figure), step_(step), world_(step.after), queue_(world_.queue), lane_(lane) {
        const double x = lane.x + peopleWidth(lane_) + arrowRoom(lane_);
        const double width = lane.width - peopleWidth(lane_) - 2 * arrowRoom(lane_);
        const Rect room{x, lane.y + laneHead, width, lane.height - laneHead};
        const bool hasDead = world_.settings.receives || queue_.dead > 0;
        const double dead = hasDead ? std::min(58.0, room.height * 0.34) : 0;
        store_ = {room.x, room.y, width * 0.56, room.height - dead - (hasDead ? 8 : 0)};
        dead_ = {room.x, room.bottom() - dead, store_.width, dead};
        consumers_ = {store_.right() + arrowRoom(lane_), room.y, width - store_.width, room.height};
    }

    void draw() {
        addHead(figure_, "queue", lane_, "QUEUE", summary());
        addPeopleAt(figure_, "senders", lane_, queue_.blocked.waiting, "senders wait for room");
        addArrow(figure_, {"way", "in"}, lane_, {store_.x - arrowRoom(lane_), store_.center().y});
        addArrow(figure_, {"way", "out"}, lane_, {store_.right(), store_.center().y});
        addStore();
        if (dead_.height > 0) addDead();
        addConsumers();
    }

private:
    std::vector<std::string> summary() const {
        std::vector<std::string> clauses{std::to_string(queue_.done) + " done"};
        const auto add = [&](std::uint64_t count, const char* what) {
            if (count > 0) clauses.push_back(std::to_string(count) + what);
        };
        if (!queue_.inOrder) clauses.emplace_back("out of order");
        add(queue_.twice, " done twice");
        add(queue_.lost, " lost");
        add(queue_.answers.failed, " refused");
        if (const core::Number oldest = core::oldestOf(world_))
            clauses.push_back(
                "the oldest is " +
                shortTime(world_.cluster.now - core::messageOf(world_, oldest).published) + " old");
        return clauses;
    }

    // Taken by a consumer that is no longer at it.
    bool isForsaken(const core::Hidden& hidden) const {
        return queue_.consumers[hidden.consumer.index].message != hidden.message;
    }

    bool isRemapped(core::Number number) const {
        const core::Message& message = core::messageOf(world_, number);
        return message.key != Symbol::none &&
               core::choosePartition(world_, number) != message.partition;
    }

    std::vector<Token> tokensOf(std::size_t partition) const {
        std::vector<Token> tokens;
        const auto add = [&](core::Number number, Look look, const char* how) {
            tokens.push_back(
                {number, look, {"message", number}, "Message " + std::to_string(number) + how});
        };
        for (const core::Hidden& hidden : queue_.hidden)
            if (isForsaken(hidden) && core::partitionOf(world_, hidden.message) == partition)
                add(hidden.message, Look::hidden, " is hidden until its time is over.");
        const core::Line& line = queue_.lines[partition];
        core::Number at = line.first;
        for (std::uint32_t left = std::min(line.waiting, mostListed); left > 0;
             at = core::messageOf(world_, at).next) {
            if (core::messageOf(world_, at).state != State::waiting) continue;
            if (isRemapped(at)) {
                add(at, Look::remapped, " waits, but its key now maps to another partition.");
            } else {
                add(at, Look::waits, " waits.");
            }
            --left;
        }
        return tokens;
    }

    void addStore() {
        const std::uint32_t waiting = core::waitingIn(queue_);
        const auto& limit = world_.settings.limit;
        std::string title =
            waiting == 0 && !limit ? "NOTHING WAITS" : "WAITING: " + std::to_string(waiting);
        if (limit) title += " OF " + std::to_string(*limit);
        const auto hidden =
            std::count_if(queue_.hidden.begin(), queue_.hidden.end(),
                          [this](const core::Hidden& one) { return isForsaken(one); });
        if (waiting == 0 && hidden > 0) title = "HIDDEN: " + std::to_string(hidden);
        const bool isFull = limit && waiting >= *limit;
        Mark& mark = addMark(figure_, "store", Role::note, Layer::nodes, store_.corner(),
                             std::to_string(waiting) + " messages wait.");
        mark.lit = core::waitingIn(step_.before.queue) != waiting;
        mark.add("box", Box{{0, 0, store_.width, store_.height}, 8},
                 outlined(Ink::panel, isFull ? Ink::no : Ink::line, isFull ? 2 : 1.2));
        mark.add(heading("title", title, {9, 15}));
        const std::vector<std::uint32_t> partitions = visiblePartitions(world_);
        const std::size_t all = partitions.size();
        const std::size_t shown = std::min(all, mostPartitions);
        const double high = (store_.height - labelHeight - 8) / static_cast<double>(shown);
        for (std::size_t row = 0; row < shown; ++row) {
            const std::uint32_t i = partitions[row];
            Rect area{store_.x + 8, store_.y + labelHeight + 4 + high * static_cast<double>(row),
                      store_.width - 16, high - 3};
            if (all > 1) area = addPartition(i, area);
            addTokens(figure_, step_, tokensOf(i), area, {"partition", i + 1},
                      std::max(queue_.lines[i].waiting, mostListed) - mostListed);
        }
        if (all > shown)
            addMark(figure_, "partitions", Role::note, Layer::labels,
                    {store_.right() - 9, store_.y + 15})
                .write("more", std::to_string(all - shown) + " more partitions", {}, size::small,
                       Weight::regular, Ink::muted, Anchor::end);
    }

    // Its name at the left, and a line above it.
    Rect addPartition(std::size_t number, const Rect& area) {
        const bool isClosed = number >= queue_.partitions;
        const std::string name = "P" + std::to_string(number + 1);
        const std::string label = isClosed ? name + " (closed)" : name;
        Mark& mark = addMark(figure_, {"partition", name}, Role::note, Layer::labels, area.corner(),
                             "Partition " + std::to_string(number + 1) +
                                 (isClosed ? " is closed to new messages." : "."));
        if (number > 0) mark.add("line", segment({0, -2}, {area.width, -2}), stroked(Ink::line, 1));
        mark.label("name", label, {0, tokenHeight / 2}, size::small, Weight::semibold, Ink::muted,
                   Anchor::start);
        const double indent = isClosed ? textWidth(label, size::small, Weight::semibold) + 8 : 26;
        return {area.x + indent, area.y, area.width - indent, area.height};
    }

    void addDead() {
        Mark& mark = addMark(figure_, "dead", Role::note, Layer::nodes, dead_.corner(),
                             text::count(queue_.dead, "dead letter") + '.');
        mark.lit = step_.before.queue.dead != queue_.dead;
        mark.add("box", Box{{0, 0, dead_.width, dead_.height}, 8},
                 outlined(Ink::panel, queue_.dead > 0 ? Ink::no : Ink::line, 1.2));
        mark.add(
            heading("title", text::count(queue_.dead, "DEAD LETTER", "DEAD LETTERS"), {9, 15}));
        std::vector<Token> tokens;
        for (core::Number number = 1; number <= world_.asked && tokens.size() < queue_.dead;
             ++number) {
            if (core::messageOf(world_, number).state != State::dead) continue;
            const std::string name = std::to_string(number);
            tokens.push_back({number,
                              Look::dead,
                              {"message", number},
                              "Message " + name + " is a dead letter."});
        }
        addTokens(figure_, step_, tokens,
                  {dead_.x + 8, dead_.y + 20, dead_.width - 16, dead_.height - 24}, "dead");
    }

    void addConsumers() {
        const std::size_t count = world_.settings.consumers;
        constexpr double least = 40;
        const auto fit = static_cast<std::size_t>(std::max(1.0, consumers_.height / least));
        const std::size_t columns = (count + fit - 1) / fit;
        const std::size_t rows = (count + columns - 1) / columns;
        const double wide = consumers_.width / static_cast<double>(columns);
        const double high = std::min(consumers_.height / static_cast<double>(rows), 74.0);
        // Around the arrow that leads to them.
        const double top =
            std::max(consumers_.y, store_.center().y - high * static_cast<double>(rows) / 2 + 3);
        for (std::size_t i = 0; i < count; ++i) {
            const Rect box{consumers_.x + wide * static_cast<double>(i / rows),
                           top + high * static_cast<double>(i % rows), wide - (columns > 1 ? 6 : 0),
                           high - 6};
            addConsumer(serverAt(i), box);
        }
    }

    std::string doing(const core::Consumer& consumer) const {
        if (consumer.message == 0) return "idle";
        if (consumer.acknowledges) return "acknowledges";
        return consumer.acknowledged ? "works, acknowledged" : "works";
    }

    void addConsumer(ServerId id, const Rect& box) {
        const core::Consumer& consumer = queue_.consumers[id.index];
        const bool up = world_.cluster.up(id);
        const std::string& name = step_.name(id);
        const std::string state = stateWord(world_, id);
        const bool isOnly = world_.settings.style == core::Style::queue;
        Mark mark =
            markAt({isOnly ? "server" : "consumer", name}, Role::node, Layer::nodes, box.corner(),
                   name + (up ? ": " + doing(consumer) : std::string(" is down")) + '.');
        if (!isOnly) mark.of = {"server", name};
        const core::Consumer& before = step_.before.queue.consumers[std::min<std::size_t>(
            id.index, step_.before.queue.consumers.size() - 1)];
        mark.lit =
            before.message != consumer.message || before.acknowledges != consumer.acknowledges;
        mark.add("box", Box{{0, 0, box.width, box.height}, 8},
                 up ? outlined(Ink::panel, mark.lit ? Ink::accent : Ink::line, mark.lit ? 2 : 1.2)
                    : outlined(Ink::down.soft(), Ink::down, 1.5, Dash::dashed));
        // In a narrow box what it does stands below its name.
        const bool isStacked = box.width < 190 && box.height >= 36;
        const double middle = box.height / 2 - (isStacked ? 6 : 0);
        mark.label("name", name, {9, middle}, size::heading, Weight::bold,
                   up ? Ink::text : Ink::down, Anchor::start);
        const double left = 9 + textWidth(name, size::heading, Weight::bold) + 10;
        const double after = consumer.message == 0
                                 ? left
                                 : addWork(consumer, {box.x, box.y, box.width, 2 * middle}, left);
        const std::string said = up && state.empty() ? doing(consumer) : up ? state : "down";
        const Point at = isStacked ? Point{9, middle + 17} : Point{after, middle};
        if (box.width - at.x > 34)
            mark.label("doing", elided(said, box.width - at.x - 8, size::small), at, size::small,
                       Weight::regular, state.empty() ? Ink::muted : Ink::candidate, Anchor::start);
        figure_.marks.push_back(std::move(mark));
    }

    // What it has, and how far it is with that; returns where there is room again.
    double addWork(const core::Consumer& consumer, const Rect& box, double left) {
        const core::Number number = consumer.message;
        const std::string text = tokenText(world_, number);
        const double width = tokenWidth(text);
        const Point place{box.x + left + width / 2, box.center().y};
        // Two consumers may be working on the same message.
        ItemId id("message", number);
        while (findMark(figure_, id.key()))
            id = id.child("again");
        Mark& mark = addMark(figure_, id, Role::entry, Layer::packets, place,
                             "Message " + std::to_string(number) + " is being processed.");
        addToken(mark, text, consumer.acknowledged ? Look::settled : Look::works);
        if (!consumer.next.running || consumer.acknowledges || left + width + 26 > box.width)
            return left + width + 10;
        Part& arc = mark.add("time", Arc{{width / 2 + 15, 0}, 7, 0, 360}, stroked(Ink::request, 3));
        arc.countdown = Countdown{consumer.next.started.count(), consumer.next.due.count()};
        return left + width + 32;
    }

    Figure& figure_;
    const Step& step_;
    const core::World& world_;
    const core::Queue& queue_;
    Rect lane_;
    Rect store_;
    Rect dead_;
    Rect consumers_;
};

}  // namespace

std::vector<std::uint32_t> visiblePartitions(const core::World& world) {
    const core::Queue& queue = world.queue;
    std::vector<std::uint32_t> partitions;
    for (std::uint32_t i = 0; i < queue.lines.size(); ++i) {
        const bool hasHidden = std::any_of(
            queue.hidden.begin(), queue.hidden.end(),
            [&](const core::Hidden& one) { return core::partitionOf(world, one.message) == i; });
        if (i < queue.partitions || queue.lines[i].waiting > 0 || hasHidden)
            partitions.push_back(i);
    }
    return partitions;
}

void addQueue(Figure& figure, const Step& step, const Rect& lane) {
    Lane(figure, step, lane).draw();
}

}  // namespace lockstep::figures::queue

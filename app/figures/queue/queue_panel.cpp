// SPDX-License-Identifier: GPL-3.0-or-later
// Producer, queue and consumers, from left to right. The queue holds the waiting messages, and
// opposite each consumer the message that is hidden while that consumer works on it.
#include <fmt/format.h>

#include "figures/queue/scene.h"
#include "queue/events.h"

namespace lockstep::figures::queue {
namespace {

using MessageState = core::Message::State;

constexpr double minQueueWidth = 415;
constexpr double headerHeight = 50;

constexpr std::size_t maxConsumerRows = 9;
constexpr std::size_t maxPartitionRows = 6;

bool hasDeadLetterQueue(const core::World& world) {
    return world.settings.receives || world.queue.dead > 0;
}

// The partitions that accept new messages, and the closed ones that still hold some.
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

// The message that the queue hides for a consumer: preferably the one that it is working on.
const core::Hidden* hiddenFor(const core::Queue& queue, ServerId id) {
    const core::Hidden* found = nullptr;
    for (const core::Hidden& hidden : queue.hidden) {
        const bool isCurrent = hidden.message == queue.consumers[id.index].message;
        if (hidden.consumer == id && (!found || isCurrent)) found = &hidden;
    }
    return found;
}

// A consumer that the settings have removed stays until its last message is settled.
std::size_t consumerCount(const core::World& world) {
    std::size_t count = world.settings.consumers;
    for (std::size_t i = count; i < world.queue.consumers.size(); ++i)
        if (world.queue.consumers[i].message != 0 || hiddenFor(world.queue, serverAt(i)))
            count = i + 1;
    return count;
}

class QueuePanel {
public:
    QueuePanel(Figure& figure, const Step& step, const Rect& area)
        : figure_(figure),
          step_(step),
          world_(step.after),
          queue_(world_.queue),
          area_(area),
          noun_(step.label("message")),
          partitions_(visiblePartitions(world_)),
          consumers_(consumerCount(world_)),
          rows_(std::min(consumers_, maxConsumerRows)) {
        const double extra = std::max(0.0, area.width - minQueueWidth);
        radius_ = std::min(30 + extra * 0.035, 44.0);
        const double left = area.x + 2 * radius_ + std::min(18 + extra * 0.1, 80.0);
        const double right = area.right() - 2 * radius_ - std::min(62 + extra * 0.3, 160.0);
        const double below = hasDeadLetterQueue(world_) ? deadLetterHeight : 0;
        const double height =
            std::min(area.height - below, std::max(310.0, 170.0 * static_cast<double>(rows_)));
        box_ = {left, area.center().y - (height + below) / 2, right - left, height};
        const Rect body{left + 8, box_.y + headerHeight, box_.width - 16,
                        height - headerHeight - 4};
        const double gap = std::min(14 + extra * 0.04, 30.0);
        const double slotWidth = std::min(body.width * 0.44, 190.0);
        waiting_ = {body.x, body.y, body.width - slotWidth - gap, body.height};
        inFlight_ = {body.right() - slotWidth, body.y, slotWidth, body.height};
        rowHeight_ = body.height / static_cast<double>(rows_);
        producer_ = {area.x + radius_, body.center().y};
    }

    void draw() {
        addBox();
        addProducer();
        for (std::size_t row = 0; row < std::min(partitions_.size(), maxPartitionRows); ++row)
            addPartition(row);
        for (std::size_t row = 0; row < shownConsumers(); ++row) {
            addSlot(serverAt(row));
            addConsumer(serverAt(row));
        }
        addConsumerNotes();
        if (hasDeadLetterQueue(world_))
            addDeadLetterQueue(figure_, step_, box_, inFlight_.center().x);
    }

private:
    std::size_t shownConsumers() const { return consumers_ > rows_ ? rows_ - 1 : rows_; }
    double rowY(std::size_t row) const {
        return inFlight_.y + rowHeight_ * (static_cast<double>(row) + 0.5) - 2;
    }
    double consumerRadius() const {
        return std::min(radius_, rowHeight_ / 2 - (rowHeight_ > 70 ? 6 : 2));
    }
    double consumerX() const { return area_.right() - radius_; }
    double tokenHeight() const { return rowHeight_ >= 66 ? largeToken : smallToken; }

    // The message in this step's event of a kind about a consumer, or 0.
    core::Number messageIn(const EventKind& kind, ServerId id, std::size_t consumerField) const {
        for (const Event& event : step_.events) {
            if (event.kind == &kind && event.fields[consumerField].value == id.index)
                return static_cast<core::Number>(event.fields[1 - consumerField].value);
        }
        return 0;
    }
    core::Number timedOutAt(ServerId id) const { return messageIn(core::events.shown, id, 1); }

    bool isAssigned(ServerId id, std::size_t partition) const {
        return id.index < world_.settings.consumers && world_.cluster.up(id) &&
               core::owns(world_, id, partition);
    }
    bool lacksPartition(ServerId id) const {
        return queue_.partitions > 1 &&
               std::none_of(partitions_.begin(), partitions_.end(),
                            [&](std::uint32_t partition) { return isAssigned(id, partition); });
    }

    Token queuedToken(core::Number number, const char* state) const {
        Token token = messageToken(world_, number, {"message", number},
                                   fmt::format("Message {} {}.", number, state));
        if (number > step_.before.asked) token.origin = producer_;
        return token;
    }

    void addBox() {
        const std::uint32_t waiting = core::waitingIn(queue_);
        const auto& limit = world_.settings.limit;
        const bool isFull = limit && waiting >= *limit;
        const std::string count = isFull  ? fmt::format("Full: {} waiting", waiting)
                                  : limit ? fmt::format("{} of {} waiting", waiting, *limit)
                                          : fmt::format("{} waiting", waiting);
        Mark& mark = addMark(figure_, "queue", Role::node, Layer::backdrop, {},
                             "The message queue" + revealing("waiting", ": " + count) + '.');
        mark.add("body", Box{box_, 12}, outlined(Ink::panel, Ink::follower, 2));
        mark.label("title", world_.runsCalls() ? "Design 2: message queue" : "Message queue",
                   {box_.center().x, box_.y + 15}, size::body, Weight::bold, Ink::text);
        const double y = box_.y + headerHeight - 16;
        mark.label("waiting", revealing("waiting", count, "Waiting"), {waiting_.center().x, y},
                   size::label, Weight::semibold, isFull ? Ink::no : Ink::muted);
        mark.label(
            "in-flight",
            revealing("in-flight", fmt::format("{} in flight", queue_.hidden.size()), "In flight"),
            {inFlight_.center().x, y}, size::label, Weight::semibold, Ink::muted);
    }

    void addProducer() {
        const GraphNode node{producer_, radius_, step_.label("Producer")};
        std::vector<Note> notes = arrivalNotes(world_, noun_);
        if (queue_.blocked.waiting > 0) {
            notes.push_back(
                {fmt::format("{} blocked", queue_.blocked.waiting), Ink::candidate, "blocked"});
        }
        if (queue_.answers.failed > 0)
            notes.push_back(
                {fmt::format("{} rejected", queue_.answers.failed), Ink::no, "available"});
        if (const auto wait = waitNote(world_, queue_.answers, "queue.latency"))
            notes.push_back(*wait);
        addNotes(addNode(figure_, "senders", node, "The producer sends messages to the queue."),
                 notes,
                 {-radius_ - 5, radius_ + 6, 2 * radius_ + 10,
                  area_.bottom() - producer_.y - radius_ - 4});
        const bool isTurnedAway =
            queue_.blocked.waiting > 0 || queue_.answers.failed > step_.before.queue.answers.failed;
        const bool isSending =
            world_.settings.arrivals || queue_.accepted > step_.before.queue.accepted;
        addArrow(figure_, {"way", "in"}, {producer_ + Point{radius_, 0}, {box_.x, producer_.y}},
                 isTurnedAway ? Traffic::blocked
                 : isSending  ? Traffic::active
                              : Traffic::idle);
    }

    std::vector<Token> waitingTokens(const core::Line& line) const {
        std::vector<Token> tokens;
        const std::size_t count = std::min<std::size_t>(line.waiting, maxTokens);
        for (core::Number number = line.first; tokens.size() < count;
             number = core::messageOf(world_, number).next) {
            const core::Message& message = core::messageOf(world_, number);
            if (message.state != MessageState::waiting) continue;
            const bool isRemapped = message.key != Symbol::none &&
                                    core::choosePartition(world_, number) != message.partition;
            tokens.push_back(queuedToken(
                number, isRemapped ? "is waiting, but its key now maps to another partition"
                                   : "is waiting"));
            tokens.back().isDashed = isRemapped;
        }
        return tokens;
    }

    void addPartition(std::size_t row) {
        const std::size_t rows = std::min(partitions_.size(), maxPartitionRows);
        const double height = waiting_.height / static_cast<double>(rows);
        const Rect tray{waiting_.x, waiting_.y + height * static_cast<double>(row), waiting_.width,
                        height - 4};
        const std::uint32_t partition = partitions_[row];
        const bool isSummary = row + 1 == rows && partitions_.size() > rows;
        const std::string name =
            isSummary ? fmt::format("{} more partitions", partitions_.size() - row)
            : partition < queue_.partitions ? fmt::format("Partition {}", partition + 1)
                                            : fmt::format("P{} (closed)", partition + 1);
        Mark& mark = addMark(figure_, {"partition", fmt::format("P{}", partition + 1)}, Role::node,
                             Layer::links, {}, rows > 1 ? name + '.' : "The waiting messages.");
        mark.add("tray", Box{tray, 8}, outlined(Ink::ground, Ink::line, 1.2));
        const double title = rows > 1 ? 18 : 6;
        if (rows > 1) {
            mark.label("name", name, {tray.center().x, tray.y + 10}, size::small, Weight::semibold,
                       Ink::muted);
        }
        if (isSummary) return;
        const core::Line& line = queue_.lines[partition];
        const std::size_t capacity = rows == 1 ? world_.settings.limit.value_or(0) : 0;
        if (line.waiting == 0 && capacity == 0) {
            addMuted(mark, "empty", "empty", tray.center() + Point{0, rows > 1 ? 7.0 : 0.0})
                .reveals = "waiting";
        }
        const Rect cells{tray.x + 3, tray.y + title, tray.width - 6, tray.height - title - 2};
        const bool isRoomy = cells.height >= largeToken && cells.width >= 110 && capacity <= 12;
        addTokens(figure_, waitingTokens(line),
                  {{"partition", partition + 1},
                   cells,
                   isRoomy ? largeToken : smallToken,
                   line.waiting,
                   capacity,
                   CountAlign::topRight});
        for (std::size_t i = 0; i < shownConsumers(); ++i) {
            if (rows > 1 && !isAssigned(serverAt(i), partition)) continue;
            addArrow(figure_, {"assignment", partition, i},
                     {{tray.right(), rows > 1 ? tray.center().y : rowY(i)}, {inFlight_.x, rowY(i)}},
                     Traffic::idle);
        }
    }

    std::vector<Note> slotNotes(ServerId id, const core::Hidden* hidden, bool isBrief) const {
        const core::Consumer& consumer = queue_.consumers[id.index];
        if (!hidden && consumer.acknowledged)
            return {{isBrief ? "Deleted" : "Already deleted from the queue", Ink::no}};
        if (!hidden) return {{"Timed out", Ink::no}, {"No ack from " + step_.label(id), Ink::text}};
        const std::string timeout = shortTime(hidden->until.due - hidden->until.started);
        std::vector<Note> notes{
            {isBrief ? "Hidden" : "Kept until " + step_.label(id) + " acknowledges", Ink::text},
            {(isBrief ? "for " : "Timeout: ") + timeout}};
        if (const int receives = core::messageOf(world_, hidden->message).receives; receives > 1)
            notes.push_back({fmt::format("Delivery {}", receives), Ink::no, "receives.NUMBER"});
        return notes;
    }

    // What the queue knows about a consumer's message: it is hidden until a timer runs out.
    void addSlot(ServerId id) {
        constexpr double maxHeight = 160;
        const Rect slot = around(
            {inFlight_.center().x, rowY(id.index)},
            {inFlight_.width, std::min(rowHeight_ - (rowHeight_ > 120 ? 10 : 4), maxHeight)});
        const core::Hidden* hidden = hiddenFor(queue_, id);
        const core::Number working = queue_.consumers[id.index].message;
        const core::Number number = hidden ? hidden->message : working ? working : timedOutAt(id);
        Mark mark = markAt({"slot", step_.name(id)}, Role::node, Layer::links, {},
                           "What the queue holds for " + step_.label(id) + '.');
        if (number == 0) {
            mark.add("card", Box{slot, 8}, stroked(Ink::line, 1.2, Dash::dashed));
            addNotes(mark, {{"none for " + step_.label(id), Ink::muted, "in-flight"}},
                     around(slot.center(), {slot.width, noteLineHeight}));
            figure_.marks.push_back(std::move(mark));
            return;
        }
        addCard(mark, slot, {}, timedOutAt(id) != 0);
        const double ring = tokenHeight() == largeToken ? 28 : 0;
        const bool isStacked = slot.height >= 108;
        const bool hasSideNotes = !isStacked && slot.width >= 120;
        Point center = slot.center();
        if (isStacked) {
            center.y = slot.y + ring + std::max(5.0, (slot.height - 120) / 2);
            const double top = center.y + ring + 4;
            addNotes(mark, slotNotes(id, hidden, false),
                     {slot.x + 2, top, slot.width - 4, slot.bottom() - top});
        } else if (hasSideNotes) {
            center.x = slot.x + 35;
            addNotes(mark, slotNotes(id, hidden, true),
                     {slot.x + 66, slot.center().y - noteLineHeight - 1, slot.width - 68,
                      slot.height / 2 + noteLineHeight});
        }
        Token token = queuedToken(number, "is hidden until it is acknowledged or times out");
        token.text = revealing("SERVER.message", token.text.text, "?");
        if (hidden) {
            const Countdown timeout = countdownOf(hidden->until);
            if (ring > 0) addTimerRing(mark, "visibility", center, ring, timeout, Ink::candidate);
            if (ring == 0) token.timer = timeout;
        } else {
            token.id = {"released", step_.name(id), number};
            token.description =
                "The queue no longer holds this message for " + step_.label(id) + '.';
            token.isDashed = true;
        }
        figure_.marks.push_back(std::move(mark));
        addToken(figure_, token, center, tokenHeight());
        // Fade the queue's copy while the consumer has the message, so it is not counted twice.
        if (hidden && number == working) {
            for (Part& part : figure_.marks.back().parts)
                part.style.opacity = 0.45;
        }
    }

    void addConsumer(ServerId id) {
        const core::Consumer& consumer = queue_.consumers[id.index];
        GraphNode node{{consumerX(), rowY(id.index)}, consumerRadius(), step_.label(id)};
        node.isDown = !world_.cluster.up(id);
        node.ink = consumer.message != 0 ? Ink::request : Ink::follower;
        const std::string state = node.isDown                           ? "crashed"
                                  : consumer.message == 0               ? "idle"
                                  : consumer.finished                   ? "done"
                                  : world_.cluster.machine(id).slow > 1 ? "slow"
                                                                        : "busy";
        if (stateFits(state, node.radius)) node.state = state;
        node.stateReveals = "SERVER.message";
        // With both styles, the stage in the call chain stands for the server.
        const ItemId server("server", step_.name(id));
        const bool isAlsoStage = findMark(figure_, server.key()) != nullptr;
        Mark& mark = addNode(figure_, isAlsoStage ? ItemId("consumer", step_.name(id)) : server,
                             node, fmt::format("{} is {}.", node.name, state));
        if (isAlsoStage) mark.of = server;
        mark.lit = step_.before.queue.consumers[id.index].message != consumer.message;
        if (consumer.next.running && !consumer.acknowledges) {
            mark.add("work", Arc{{}, node.radius}, stroked(Ink::request, 5)).countdown =
                countdownOf(consumer.next);
        }
        addLink(id, {{box_.right(), node.center.y}, node.center - Point{node.radius, 0}});
    }

    // What travels between the queue and a consumer: a copy of the message, and then its ack.
    void addLink(ServerId id, const Flight& route) {
        const core::Number number = queue_.consumers[id.index].message;
        const bool isAckMissing = number == 0 && (hiddenFor(queue_, id) || timedOutAt(id) != 0);
        const bool isUp = world_.cluster.up(id);
        const bool isUnassigned = isUp && number == 0 && lacksPartition(id);
        const std::string& name = step_.name(id);
        addArrow(figure_, {"way", name}, route,
                 isAckMissing            ? Traffic::blocked
                 : number != 0           ? Traffic::active
                 : !isUp || isUnassigned ? Traffic::unused
                                         : Traffic::idle);
        const Point middle = between(route.from, route.to, 0.5);
        if (number != 0) {
            Token token = messageToken(world_, number, {"delivery", name, number},
                                       step_.label(id) + " is processing this message.");
            token.text = revealing("SERVER.message", token.text.text, "?");
            token.origin = route.from;
            addToken(figure_, token, middle, tokenHeight());
        }
        const core::Number acknowledged = messageIn(core::events.acknowledged, id, 0);
        if (acknowledged != 0) {
            Mark& ack = addMark(figure_, {"ack", name, acknowledged}, Role::decoration,
                                Layer::packets, route.from + Point{4, 0});
            ack.flight = Flight{route.to, ack.place, figure_.time, figure_.time};
            addVerdictDisc(ack, {}, 9, Ink::yes);
        }

        const double offset = tokenHeight() / 2 + 12;
        const bool hasRoomAround = rowHeight_ >= 2 * offset + 19;
        const auto addStatus = [&](const char* kind, const std::vector<std::string>& texts,
                                   double y, Ink ink, std::string_view reveals = {}) {
            const std::string text = firstThatFitsPill(texts, distance(route.from, route.to));
            if (text.empty() || (y != 0 && !hasRoomAround)) return;
            addPillNote(figure_, {kind, name}, middle + Point{0, y}, {text, ink, reveals},
                        step_.label(id) + ": " + text + '.', Layer::labels);
        };
        if (isAckMissing) {
            addStatus("status", {"no acknowledgment", "no ack"}, hasRoomAround ? -offset : 0,
                      Ink::no);
        } else if (isUnassigned) {
            addStatus("status", {"no partition"}, 0, Ink::muted, "partition.NUMBER");
        } else if (acknowledged != 0) {
            addStatus("status", {fmt::format("ack {} {}", noun_, acknowledged), "ack"}, -offset,
                      Ink::yes);
        } else if (number != 0) {
            addStatus("status",
                      {fmt::format("processing {} {}", noun_, number),
                       fmt::format("{} {}", noun_, number)},
                      -offset, Ink::muted, "SERVER.message");
        }
        if (const int slow = world_.cluster.machine(id).slow; isUp && slow > 1)
            addStatus("slowdown", {fmt::format("{}× slower", slow), fmt::format("{}×", slow)},
                      offset, Ink::no);
    }

    void addConsumerNotes() {
        const double bottom = rowY(0) - consumerRadius() - 4;
        Mark& mark = addMark(figure_, "consumers", Role::note, Layer::labels, {consumerX(), bottom},
                             text::count(consumers_, "consumer") + '.');
        mark.label("title", text::noun(consumers_, "Consumer"), {0, -23}, size::label,
                   Weight::semibold, Ink::text);
        const std::string service = shortTime(world_.settings.service);
        const bool isShort = textWidth(service + " each", size::small) <= 2 * radius_ + 10;
        addMuted(mark, "service", isShort ? service + " each" : service, {0, -8});
        if (consumers_ == rows_) return;
        std::size_t busy = 0;
        for (std::size_t i = shownConsumers(); i < consumers_; ++i)
            busy += queue_.consumers[i].message != 0 ? 1 : 0;
        mark.label("more", fmt::format("{} more, {} busy", consumers_ - shownConsumers(), busy),
                   {radius_, rowY(rows_ - 1) - bottom}, size::small, Weight::semibold, Ink::muted,
                   Anchor::end);
    }

    Figure& figure_;
    const Step& step_;
    const core::World& world_;
    const core::Queue& queue_;
    Rect area_;
    std::string noun_;
    std::vector<std::uint32_t> partitions_;
    std::size_t consumers_;
    std::size_t rows_;
    double radius_ = 0;
    double rowHeight_ = 0;
    Point producer_;
    Rect box_;
    Rect waiting_;
    Rect inFlight_;
};

}  // namespace

Panel queuePanel(const Step& step) {
    const core::World& world = step.after;
    const auto consumers = static_cast<double>(std::min(consumerCount(world), maxConsumerRows));
    const auto partitions =
        static_cast<double>(std::min(visiblePartitions(world).size(), maxPartitionRows));
    const double below = hasDeadLetterQueue(world) ? deadLetterHeight : 0;
    const double height = headerHeight + 4 + std::max({110.0, 36 * consumers, 46 * partitions});
    const double preferred = std::min(100 * consumers + 95 + below, 350.0);
    return {"queue",
            {{Dock::center, {minQueueWidth, height + below}, {620, preferred}}},
            [step](Figure& figure, const Rect& area) { QueuePanel(figure, step, area).draw(); }};
}

}  // namespace lockstep::figures::queue

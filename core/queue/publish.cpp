// SPDX-License-Identifier: GPL-3.0-or-later
// What comes into the queue, and where it waits.
#include "queue/events.h"
#include "queue/queue.h"

namespace lockstep::queue {
namespace {

using State = Message::State;

// [limit]
// There is room while fewer wait than may. Without a limit the queue grows for
// as long as more comes than is done.
bool hasRoom(const World& world, Number message) {
    const auto& limit = world.settings.limit;
    if (!limit || waitingIn(world.queue) < *limit) return true;
    // What is taken at once does not wait.
    const auto isIdle = [&](ServerId id) {
        return world.cluster.up(id) &&
               world.queue.consumers[id.index].message == 0;
    };
    if (waitingIn(world.queue) > 0 || keepsItsTurn(world, message))
        return false;
    for (std::uint16_t i = 0; i < world.settings.consumers; ++i) {
        if (isIdle({i})) return true;
    }
    return false;
}
// [limit]

void accept(World& world, Number number, const Playing& playing) {
    Queue& queue = world.queue;
    change(world, number, [](Message& one) { one.state = State::waiting; });
    append(world, queue.lines[lineOf(world, number)], number);
    ++queue.accepted;
    queue.answers.serve(world.cluster.now - messageOf(world, number).published);
    hand(world, playing);
}

}  // namespace

// [publish]
// The sender has its answer as soon as the message is in the queue. It does not
// wait for the work.
void publish(World& world, const Work& work, const Playing& playing) {
    Message message;
    message.key = work.key;
    message.hangs = work.hangs;
    message.published = world.cluster.now;
    world.queue.messages.set(work.number - 1, message);
    if (hasRoom(world, work.number) && world.queue.blocked.waiting == 0) {
        say(playing, events.published,
            "Message {message} is in the queue. Its sender goes on and does "
            "not wait for the work.",
            work.number);
        accept(world, work.number, playing);
    } else if (world.settings.full == Full::block) {
        change(world, work.number,
               [](Message& one) { one.state = State::blocked; });
        append(world, world.queue.blocked, work.number);
        say(playing, events.blocked,
            "The queue is full, and the sender of message {message} has to "
            "wait for room.",
            work.number);
    } else {
        change(world, work.number,
               [](Message& one) { one.state = State::refused; });
        ++world.queue.answers.failed;
        say(playing, events.refused,
            "The queue is full and refuses message {message}. Its sender knows "
            "at once.",
            work.number);
    }
}
// [publish]

void admit(World& world, const Playing& playing) {
    for (Number first = firstBlocked(world);
         first != 0 && hasRoom(world, first); first = firstBlocked(world)) {
        world.queue.blocked.first = messageOf(world, first).next;
        --world.queue.blocked.waiting;
        say(playing, events.published,
            "There is room for message {message} now, and its sender goes on.",
            first);
        accept(world, first, playing);
    }
}

void turnAway(World& world, Number message, const Playing& playing) {
    change(world, message, [](Message& one) { one.state = State::refused; });
    --world.queue.blocked.waiting;
    ++world.queue.answers.failed;
    say(playing, events.turnedAway,
        "The sender of message {message} has waited for room for too long, and "
        "gives up.",
        message);
}

// [partition]
// The same key always waits in the same partition. What has no key is shared
// out in turn.
std::size_t lineOf(const World& world, Number message) {
    const std::size_t count = world.queue.lines.size();
    const Symbol key = messageOf(world, message).key;
    if (key == Symbol::none) return (message - 1) % count;
    return world.setup->symbols.hash(key) % count;
}
// [partition]

// In a queue that is not divided, only a key asks for an order.
bool keepsItsTurn(const World& world, Number message) {
    const auto& partitions = world.settings.partitions;
    return partitions &&
           (*partitions > 1 || messageOf(world, message).key != Symbol::none);
}

void append(World& world, Line& line, Number message) {
    change(world, message, [](Message& one) { one.next = 0; });
    if (line.waiting == 0) {
        line.first = message;
    } else {
        change(world, line.last, [&](Message& one) { one.next = message; });
    }
    line.last = message;
    ++line.waiting;
}

void share(World& world) {
    std::vector<Number> waiting;
    for (const Line& line : world.queue.lines) {
        Number at = line.first;
        for (std::uint32_t left = line.waiting; left > 0;
             at = messageOf(world, at).next) {
            if (messageOf(world, at).state != State::waiting) continue;
            waiting.push_back(at);
            --left;
        }
    }
    std::sort(waiting.begin(), waiting.end());
    world.queue.lines.assign(world.settings.partitions.value_or(1), Line{});
    for (const Number message : waiting)
        append(world, world.queue.lines[lineOf(world, message)], message);
}

std::uint32_t waitingIn(const Queue& queue) {
    std::uint32_t count = 0;
    for (const Line& line : queue.lines)
        count += line.waiting;
    return count;
}

std::uint64_t openIn(const Queue& queue) {
    return queue.accepted - queue.settled - queue.dead - queue.lost;
}

Number firstBlocked(const World& world) {
    const Line& line = world.queue.blocked;
    if (line.waiting == 0) return 0;
    Number first = line.first;
    while (messageOf(world, first).state != State::blocked)
        first = messageOf(world, first).next;
    return first;
}

Number oldestOf(const World& world) {
    const Queue& queue = world.queue;
    if (openIn(queue) == 0) return 0;
    for (Number at = queue.oldest; at <= queue.messages.size(); ++at) {
        const State state = messageOf(world, at).state;
        const bool isOpen = state == State::waiting || state == State::out ||
                            state == State::taken;
        if (isOpen) return at;
    }
    return 0;
}

std::optional<Duration> ageOfOldest(const World& world, Time now) {
    const Number oldest = oldestOf(world);
    if (oldest == 0) return std::nullopt;
    return now - messageOf(world, oldest).published;
}

}  // namespace lockstep::queue

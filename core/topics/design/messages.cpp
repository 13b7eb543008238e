// SPDX-License-Identifier: GPL-3.0-or-later
// Message queues, which answer at once and deliver later.
#include "design/flow.h"

namespace lockstep::design {
namespace {

using ServerNumbers = SmallVector<ServerNumber, maxServersPerPart>;

ServerNumbers serversWithFreeWorkers(const World& world, const Part& service) {
    ServerNumbers free;
    for (ServerNumber i = 0; i < service.servers.size(); ++i) {
        const Server& server = service.servers[i];
        if (world.isUp(server) && server.busy < service.settings.workers)
            free.push_back(i);
    }
    return free;
}

// Of the queues that feed a service, the one with the oldest message in front.
Part* queueWithOldestMessage(World& world, PartIndex service) {
    Part* oldest = nullptr;
    const auto frontOf = [&](const Part& queue) {
        return world.calls[queue.messages.firstWaiting].started;
    };
    for (const Arrow& arrow : world.arrows) {
        Part& queue = world.parts[arrow.from];
        if (arrow.to != service || queue.messages.waiting == 0) continue;
        if (!oldest || frontOf(queue) < frontOf(*oldest)) oldest = &queue;
    }
    return oldest;
}

bool hasRoom(const World& world, const Part& queue) {
    const auto& limit = queue.settings.limit;
    if (!limit || queue.messages.waiting < *limit) return true;
    // A message that a worker takes at once does not wait.
    return !queue.arrows.empty() &&
           !serversWithFreeWorkers(
                world, world.parts[world.arrows[queue.arrows.front()].to])
                .empty();
}

void joinQueue(const Flow& flow, Part& queue, Slot message) {
    World& world = flow.world;
    Call& waiting = world.calls.writable(message);
    waiting.phase = Call::Phase::queued;
    waiting.started = world.now();
    requests::enqueue(world.calls, queue.messages, message);
    flow.countOpenRequest();
    if (!queue.arrows.empty())
        deliverMessages(flow, world.arrows[queue.arrows.front()].to);
}

void deleteMessage(World& world, Slot message) {
    world.calls.giveBack(message);
    --world.unfinished.count;
}

}  // namespace

// [enqueue]
// A queue answers immediately, so its caller does not depend on the service
// behind it. It fails only when it is full.
void arriveAtQueue(const Flow& flow, Slot call) {
    World& world = flow.world;
    const Call sender = world.calls[call];
    Part& queue = world.parts[world.arrows[sender.arrow].to];
    queue.counts.requests.add(world.now());
    if (!hasRoom(world, queue)) {
        ++queue.counts.dropped;
        flow.say(events.queueFull,
                 "The queue {part} rejects the message of request {request}. "
                 "It has reached its limit.",
                 sender.number, queue.name);
        return respond(flow, call, 0, Response::failure);
    }
    ++queue.counts.finished;
    ++world.unfinished.count;
    flow.say(events.enqueued,
             "The queue {part} accepts the message of request {request}.",
             sender.number, queue.name);
    const Slot slot = world.calls.take();
    Call& message = world.calls.writable(slot);
    message.number = sender.number;
    message.key = sender.key;
    message.caller = Call::Caller::queue;
    if (!queue.arrows.empty())
        message.firstArrow = message.arrow = queue.arrows.front();
    joinQueue(flow, queue, slot);
    respond(flow, call, 0, Response::success);
}
// [enqueue]

// [deliver]
// A queue hands its oldest message to a free worker, so a backlog builds up in
// the queue and not at the servers.
void deliverMessages(const Flow& flow, PartIndex service) {
    World& world = flow.world;
    const Part& consumer = world.parts[service];
    while (Part* queue = queueWithOldestMessage(world, service)) {
        const ServerNumbers free = serversWithFreeWorkers(world, consumer);
        if (free.empty()) return;
        const ServerNumber server = free[queue->random.below(free.size())];
        const Slot slot = takeFirst(world.calls, queue->messages);
        --world.openRequests;
        Call& message = world.calls.writable(slot);
        Arrow& arrow = world.arrows[message.arrow];
        if (++message.attempts == 1) arrow.calls.add(world.now());
        arrow.attempts.add(world.now());
        message.phase = Call::Phase::attempting;
        message.pendingResponses = 1;
        message.hasFailed = false;
        flow.say(events.delivered,
                 "The queue {part} delivers the message of request {request} "
                 "to {server}.",
                 message.number, queue->name, consumer.servers[server].id);
        arriveAtServer(flow, slot, server);
    }
}
// [deliver]

// [redeliver]
// A failed message rejoins the back of its queue, until it has been delivered
// as many times as `receives` allows.
void endDelivery(const Flow& flow, Slot message, bool hasSucceeded) {
    World& world = flow.world;
    if (hasSucceeded) return deleteMessage(world, message);
    const Call failed = world.calls[message];
    Part& queue = world.parts[world.arrows[failed.arrow].from];
    const auto& receives = queue.settings.receives;
    if (receives && failed.attempts >= *receives) {
        ++queue.counts.dead;
        flow.say(events.dead,
                 "The queue {part} gives up on the message of request "
                 "{request}. Delivery {deliveries} failed, and no more are "
                 "allowed.",
                 failed.number, queue.name, failed.attempts);
        return deleteMessage(world, message);
    }
    flow.say(events.requeued,
             "The message of request {request} rejoins the queue {part}. Its "
             "delivery failed.",
             failed.number, queue.name);
    joinQueue(flow, queue, message);
}
// [redeliver]

}  // namespace lockstep::design

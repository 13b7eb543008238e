// SPDX-License-Identifier: GPL-3.0-or-later
#include "queue/topic.h"

#include "catalog/catalog.h"
#include "explorer/explorer.h"
#include "kernel/settings_play.h"
#include "queue/calls.h"
#include "queue/events.h"

namespace lockstep::queue {
namespace {

std::vector<FlawSpec> flaws() {
    return {
        {"acknowledges-first", "Messages are acknowledged before the work",
         "The queue forgets what nobody has done, and a crash loses it."},
        {"short-visibility", "A message is hidden for too short a time",
         "After a tenth of the visibility timeout others see it again, and do "
         "what is being done."},
    };
}

const std::vector<ProtocolRule> protocol{
    {"Call and wait",
     "Each stage keeps a thread until all stages below it have answered.",
     "Google SRE book, ch. 22", "queue/calls#call", "queue.called"},
    {"Publish and go on",
     "The queue answers as soon as it has the message, before anybody works on "
     "it.",
     "Hohpe and Woolf 2003", "queue/publish#publish", "queue.published"},
    {"Hide what is taken",
     "A message that a consumer takes stays in the queue, out of sight.",
     "Amazon SQS", "queue/consume#take", "queue.taken"},
    {"Acknowledge",
     "Only then does the queue forget it. Before the work or after it makes "
     "all the difference.",
     "RabbitMQ, Consumer Acknowledgements", "queue/consume#acknowledge",
     "queue.acknowledged"},
    {"Show it again",
     "What is not acknowledged in time is given to somebody else.",
     "Amazon SQS", "queue/consume#visibility", "queue.shown"},
    {"Put dead letters aside",
     "What was taken too often and never done goes out of the way.",
     "Amazon SQS", "queue/consume#dead-letters", "queue.dead"},
    {"Partition by key",
     "While the partition count stays the same, all messages with one key go "
     "to one partition, and each partition has one consumer.",
     "Kreps, Narkhede and Rao 2011", "queue/publish#partition", "queue.taken"},
    {"Leave messages in their partition",
     "Added partitions start empty. A key may map to a new partition while its "
     "older messages still wait in the old one.",
     "Apache Kafka documentation, Modifying topics",
     "queue/publish#repartition", "queue.repartitioned"},
    {"Have a limit", "A full queue refuses more, or makes its senders wait.",
     "", "queue/publish#limit", "queue.refused"},
};

using Dial = DialOf<&World::settings>;
constexpr DialBounds someTime{1, dialHour};

std::vector<DeclaredDial<World>> dials() {
    return {
        Dial(
            "style", &Settings::style, "calls queue both",
            "How the work is done: by a chain of calls, through a queue, or in "
            "both ways beside each other."),
        Dial("stages", &Settings::stages, {1, mostStages},
             "How many services call each other. Each does a part of the work.")
            .inHead(),
        Dial("threads", &Settings::threads, {1, 1'000'000},
             "How many calls a stage can have at once, those included that "
             "wait for the next stage."),
        Dial("consumers", &Settings::consumers, {1, mostConsumers},
             "How many servers take messages from the queue."),
        Dial("arrivals", &Settings::arrivals, {1, 100'000 * dialSecond},
             "How many pieces of work come by themselves in a second, on "
             "average.")
            .then(startArrivals),
        Dial("keys", &Settings::keys, {1, 1000},
             "How many different keys these have. With none they have no key."),
        Dial("service", &Settings::service, someTime,
             "How long each stage works on a call, and a consumer on a "
             "message."),
        Dial("hangs", &Settings::hangs, anyShare,
             "How many of those that come by themselves hang."),
        Dial("hang", &Settings::hang, someTime,
             "How long the work on one of these takes."),
        Dial("timeout", &Settings::timeout, someTime,
             "How long a client waits for an answer, or a sender for room."),
        Dial(
            "limit", &Settings::limit, {0, 1'000'000},
            "How many messages can wait in the queue, and how many calls for a "
            "thread of a stage."),
        Dial("full", &Settings::full, "reject block",
             "What happens to more than that: they are refused, or their "
             "senders wait."),
        Dial("acknowledge", &Settings::acknowledge, "after before",
             "Whether consumers acknowledge a message after the work or before "
             "it."),
        Dial("visibility", &Settings::visibility, {1000, 24 * dialHour},
             "How long a message that a consumer has is hidden from others."),
        Dial("receives", &Settings::receives, {1, 1000},
             "How often a message can be taken before it goes to the dead "
             "letters."),
        Dial("partitions", &Settings::partitions, {1, 1000},
             "How many partitions new messages are spread over by key. Each "
             "partition has one consumer. With 1, any consumer can take a "
             "message that has no key; with none, any message."),
    };
}

std::vector<const char*> notes() {
    return {
        "The servers are W1, W2 and so on. In the chain of calls W1 is the "
        "first stage, W2 the next. For the queue W1, W2 and so on are the "
        "consumers. So a crash, or slow W2 x10, hits both ways at once.",
        "What arrives, and when, does not depend on the other dials: the same "
        "head in another style meets the same work.",
        "After the work a consumer acknowledges in a step of its own, at the "
        "same moment. Whoever crashes it in between has the message done "
        "twice.",
        "A message at which a consumer fails goes back at once: to the end of "
        "the queue, or to its place in a partition, where the others wait "
        "behind it.",
        "Any acknowledgement makes the queue forget a message, even a late one "
        "while somebody else has the message.",
        "Changing partitions never moves a message, so it can break per-key "
        "order unless the queue is drained first. Kafka refuses to lower the "
        "count; here the surplus partitions are closed to new messages and "
        "drained.",
        "This queue hands out messages oldest first. A standard Amazon SQS "
        "queue does not guarantee that; an SQS FIFO queue does, within each "
        "message group.",
    };
}

// Each flaw does its harm in the queue; the second takes time, and begins where
// that has passed.
std::vector<explorer::Trial> trials() {
    return {
        {"acknowledges-first", "publish=1,acknowledge=1,crash=1",
         "style queue\n", "", "Begins with an empty queue."},
        {"short-visibility", "publish=0,finish=1,expire=1,crash=0",
         "style queue\nservice 10 s\n", "publish\nidle 3 s\n",
         "Begins where a consumer has been at work for three seconds."},
    };
}

// The invariants judge only what happened in the current step.
void beginStep(Queue& queue) {
    queue.vanished = queue.shownEarly = queue.overtaken = 0;
}

}  // namespace

void Topic::prepare(Scenario& scenario, std::vector<Fault>& faults) {
    if (!scenario.servers.empty() && scenario.serversPlace.line > 0) {
        faults.push_back({scenario.serversPlace,
                          "in queue the dials consumers and stages say how "
                          "many servers there are; write consumers 3"});
        return;
    }
    const Settings settings = simulate::withDialsOf<Topic>(scenario).settings;
    scenario.servers.clear();
    scenario.derivedServers = true;
    for (std::uint32_t i = 1; i <= std::max(settings.consumers, leastServers);
         ++i) {
        scenario.servers.push_back({"W" + std::to_string(i), 1});
    }
}

void Topic::start(World& world, std::vector<Fault>& faults) {
    DeclaredTopic::start(world, faults);
    world.queue.consumers.resize(world.cluster.size());
    repartition(world, {});
}

std::string Topic::dialRefusal(const World& world, std::size_t index,
                               DialValue value) {
    const auto servers = static_cast<std::int64_t>(world.cluster.size());
    if (declared().dials[index].info().name == "consumers" &&
        value.low > servers) {
        return "there are " + std::to_string(servers) +
               " servers; for more set consumers in the head";
    }
    return DeclaredTopic::dialRefusal(world, index, value);
}

void Topic::apply(World& world, const Action& action, const Playing& playing) {
    beginStep(world.queue);
    DeclaredTopic::apply(world, action, playing);
}

// There may be room or consumers now for what waits.
void Topic::adjusted(World& world, const Playing& playing) {
    beginStep(world.queue);
    repartition(world, playing);
    hand(world, playing);
    admit(world, playing);
}

void Topic::crash(World& world, ServerId server, const Playing& playing) {
    beginStep(world.queue);
    if (server.index < world.settings.stages) {
        breakStage(world, server.index, playing);
    }
    abandon(world, server, playing);
}

void Topic::restart(World& world, ServerId, const Playing& playing) {
    beginStep(world.queue);
    hand(world, playing);
}

Action Topic::ofCall(const World& world, QueueVerb verb, Slot slot) {
    return topicAction(verb, world.chain.calls[slot].number, slot);
}

Declaration<World> Topic::declare() {
    TopicInfo about{"queue", "Calls and queues", "Fundamentals",
                    "The same work by a chain of calls, and through a queue."};
    about.usualServers = 3;
    about.mostServers = static_cast<int>(mostConsumers);
    about.network = false;
    about.flaws = flaws();
    about.eventKinds = eventsIn(events);
    about.protocol = protocol;
    about.corrections = {{"0.4.0", "partitions",
                          "waiting messages stay in their partition when the "
                          "partition count changes"}};
    about.notes = notes();
    return {about, verbs(), dials(), facts(), claims(), gauges()};
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>(),
                explorer::of<Topic>({3,
                                     {{"publish", 2},
                                      {"finish", 2},
                                      {"acknowledge", 2},
                                      {"expire", 1},
                                      {"crash", 1}},
                                     trials()}));
}

}  // namespace lockstep::queue

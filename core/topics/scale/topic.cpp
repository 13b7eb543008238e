// SPDX-License-Identifier: GPL-3.0-or-later
#include "scale/topic.h"

#include "catalog/catalog.h"
#include "kernel/adapter.h"
#include "scale/events.h"
#include "scale/load_test.h"
#include "scale/work.h"

namespace lockstep::scale {
namespace {

std::vector<FlawSpec> flaws() {
    return {
        {"own-queues", "Each worker has a queue of its own",
         "One stands idle while jobs wait for another."},
        {"forgets-the-wait", "The clock starts when work begins",
         "The times look good, and whoever waits does not count."},
    };
}

const std::vector<ProtocolRule> protocol{
    {"A job comes", "It goes to a worker that is free, or waits.",
     "Erlang 1909", "scale/work#arrive", "scale.began"},
    {"One queue for all", "Whoever is free takes the job that came first.",
     "Kleinrock 1975", "scale/work#one-queue", "scale.waits"},
    {"The serial part",
     "One worker runs the serial part of a job while the others wait.",
     "Amdahl 1967", "scale/schedule#tasks", "scale.serial"},
    {"The exchange", "Each worker sends its result to every other worker.",
     "Gunther 2008", "scale/schedule#phases", "scale.exchange"},
    {"The Universal Scalability Law",
     "Contention limits throughput, and coherency can make it fall.",
     "Gunther 2008", "scale/law#law", "scale.swept"},
    {"Erlang C", "How long jobs wait, if they come at random.", "Erlang 1917",
     "scale/law#erlang-c", "scale.waits"},
    {"A closed loop", "A client that waits for its answer sends nothing.",
     "Schroeder and others 2006", "scale/work#client", "scale.finished"},
    {"What was omitted",
     "The jobs that it meant to send are counted afterwards.", "HdrHistogram",
     "scale/times#omitted", "scale.stalled"},
    {"Fit the law", "The curve that is nearest to what was measured.",
     "Gunther 2007", "scale/fit#least-squares", "scale.given"},
};

const std::vector<Correction> corrections{
    {"0.4.0", "contention",
     "the time lost to contention comes from a simulated serial part"},
    {"0.4.0", "coherency",
     "the time lost to coherency comes from simulated messages"},
    {"0.4.0", "sweep",
     "a sweep without clients times one job that is split across the workers"},
};

using Dial = DialOf<&World::settings>;

const std::vector<DeclaredDial<World>> dials{
    Dial("workers", &Settings::workers, {1, mostWorkers},
         "How many workers there are."),
    Dial("contention", &Settings::contention, anyShare,
         "The serial fraction of a job: one worker runs it while all the "
         "others wait."),
    Dial("coherency", &Settings::coherency, anyShare,
         "The time to send one message to another worker, as a fraction of a "
         "job. Each pair of workers exchanges two messages, so a pair costs "
         "twice this much."),
    Dial("clients", &Settings::clients, {1, 10'000},
         "A closed loop: so many clients, each of which waits for its answer "
         "before it sends the next job."),
    Dial("pace", &Settings::pace, {1, dialHour},
         "How often a client of the closed loop means to send a job. With none "
         "it sends as soon as it has its answer."),
    Dial("arrivals", &Settings::arrivals, {1, 1'000'000 * dialSecond},
         "An open loop: how many jobs come in a second on average, whatever is "
         "going on.")
        .then(startArrivals),
    Dial("service", &Settings::service, {1, dialHour},
         "How long one worker alone takes for a job, on average."),
    Dial("service-distribution", &Settings::distribution,
         "exponential constant",
         "Whether most jobs are short and a few very long, or all alike."),
    Dial("queue", &Settings::queue, {0, 1'000'000}, "How many jobs can wait."),
};

}  // namespace

Declaration<World> Topic::declare() {
    TopicInfo about{"scale", "Scaling", "Fundamentals",
                    "What more workers bring, and why jobs wait."};
    about.usualServers = 1;
    about.mostServers = 1;
    about.network = false;
    about.machines = false;
    about.flaws = flaws();
    about.protocol = protocol;
    about.corrections = corrections;
    about.eventKinds = eventsIn(events);
    about.notes = {
        "Without clients or arrivals, only the actions job and split create "
        "work.",
        "A split job takes the service time on one worker. It holds all "
        "workers until it finishes, and only the split facts measure it.",
        "Other jobs run on one worker each. They are independent if contention "
        "and coherency are 0. Otherwise, a job that starts as one of N running "
        "jobs takes as long as a batch of N such jobs split across N workers. "
        "This is not a model of a lock, which blocks only the workers that "
        "need it.",
        "A sweep times a split job for each number of workers. With clients or "
        "the flaw own-queues, it runs a closed-loop load test instead.",
    };
    return {about, verbs(), dials, facts(), claims(), gauges()};
}

// The workers are a number, and need no names from the head.
void Topic::prepare(Scenario& scenario, std::vector<Fault>&) {
    if (!scenario.servers.empty()) return;
    scenario.derivedServers = true;
    scenario.servers = {{"pool", 1}};
}

void Topic::start(World& world, std::vector<Fault>& faults) {
    DeclaredTopic::start(world, faults);
    world.traffic = Random(world.cluster.random.next());
    startArrivals(world);
    startWork(world, {});
}

void Topic::adjusted(World& world, const Playing& playing) {
    startWork(world, playing);
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>());
    catalog.add(Importer{"a load test", isLoadTest, scriptOfLoadTest});
}

}  // namespace lockstep::scale

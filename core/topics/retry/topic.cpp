// SPDX-License-Identifier: GPL-3.0-or-later
#include "retry/topic.h"

#include "catalog/catalog.h"
#include "kernel/adapter.h"
#include "requests/growth.h"
#include "retry/client.h"
#include "retry/dependency.h"
#include "retry/events.h"

namespace lockstep::retry {
namespace {

std::vector<FlawSpec> flaws() {
    return {
        {"all-errors", "Every error is retried",
         "Even those that no retry can fix, and those after which the "
         "dependency asks for none.",
         true},
        {"no-jitter", "Delays have no jitter",
         "Clients that failed together come back together, every time.", false},
        {"no-cap", "Delays have no cap",
         "They double until nobody waits for the answer any more.", true},
    };
}

const std::vector<ProtocolRule> protocol{
    {"Try",
     "An attempt goes to the dependency. Each one is as much work for it as "
     "the first.",
     "gRPC A6", "retry/client#attempt", "retry.attempt"},
    {"Handle the answer",
     "A success ends the call, an error leads to the next attempt or to the "
     "end.",
     "gRPC A6", "retry/client#hear", "retry.failed"},
    {"May it be retried?",
     "Only if a retry can help, and only if throttle and budget allow it.",
     "gRPC A6, Finagle", "retry/client#may-retry", "retry.gave_up"},
    {"Back off", "A client waits longer each time, up to the cap.", "AWS, 2015",
     "retry/policy#backoff", "retry.backs_off"},
    {"Jitter", "Chance spreads out clients that failed together.", "AWS, 2015",
     "retry/policy#jitter", "retry.backs_off"},
    {"Budget", "Retries stay a small part of the calls, whatever happens.",
     "Finagle, SRE", "retry/policy#budget", "retry.gave_up"},
    {"Throttle",
     "An error that is worth a retry costs a token, a success earns a part of "
     "one.",
     "gRPC A6", "retry/policy#throttle", "retry.gave_up"},
    {"Push back",
     "With an error the dependency may ask the client to wait, or not to retry "
     "at all.",
     "gRPC A6", "retry/dependency#push-back", "retry.pushed_back"},
    {"Hedge",
     "When the first attempt takes long, a second one is sent without waiting "
     "for it.",
     "gRPC A6", "retry/client#hedge", "retry.attempt"},
    {"Layers multiply",
     "Each layer retries the one below it, so three attempts in each of three "
     "layers can become 27.",
     "SRE, ch. 22", "retry/client#next-layer", "retry.attempt"},
    {"Serve, even in vain",
     "The dependency does not know which callers have given up.",
     "Metastable failures, 2021", "retry/dependency#serve", "retry.wasted"},
    {"Do it once",
     "A key tells the dependency that it has done this call already.",
     "Stripe, Idempotent requests", "retry/dependency#perform",
     "retry.recognized"},
    {"One at a time",
     "While a call is being carried out, another attempt with its key is "
     "refused.",
     "IETF draft, The Idempotency-Key HTTP Header Field",
     "retry/dependency#conflict", "retry.conflict"},
};

using Dial = DialOf<&World::settings>;
constexpr DialBounds anyTime{0, dialHour};
constexpr DialBounds someTime{1, dialHour};

const std::vector<DeclaredDial<World>> dials{
    Dial("backoff", &Settings::backoff, "constant linear exponential",
         "How the time between attempts grows."),
    Dial("base", &Settings::base, anyTime, "The time before the first retry."),
    Dial("factor", &Settings::factor, {dialSecond, 100 * dialSecond},
         "How many times as long each exponential delay is as the one before."),
    Dial("cap", &Settings::cap, {0, 24 * dialHour},
         "The longest that a client backs off."),
    Dial("jitter", &Settings::jitter, "none full equal decorrelated fifth",
         "How much of a delay is left to chance."),
    Dial("attempts", &Settings::attempts, {1, 100},
         "How many attempts a call may make, the first included."),
    Dial("deadline", &Settings::deadline, someTime,
         "How long a call may take with all its attempts."),
    Dial("hedge", &Settings::hedge, someTime,
         "How long to wait for an answer before another attempt is sent as "
         "well."),
    Dial("budget", &Settings::budget, DialShares{{0, 10'000'000}},
         "Retries allowed, as a share of the calls. All clients and layers "
         "share this budget; in real systems each process has its own.")
        .then(startAllowance),
    Dial("burst", &Settings::burst, {0, 100'000},
         "How many retries the budget can save up. It begins with this many.")
        .then(startAllowance),
    Dial("throttle", &Settings::throttle, {1, 1000},
         "How many tokens gRPC's throttle has. While half of them or fewer are "
         "left, there are no retries. All clients share it; in gRPC each "
         "client has its own.")
        .then(startAllowance),
    Dial("token-ratio", &Settings::tokenRatio, {0, 1000 * dialSecond},
         "What a success gives back to the throttle. An error that is worth a "
         "retry takes 1."),
    Dial("clients", &Settings::clients, {1, 1000},
         "How many clients make a call at each command call."),
    Dial("layers", &Settings::layers, {1, mostLayers},
         "How many layers retry. Each one retries the one below it."),
    Dial("arrivals", &Settings::arrivals, {1, 100'000 * dialSecond},
         "How many calls come by themselves in a second, on average.")
        .then(startArrivals),
    Dial("service", &Settings::service, someTime,
         "How long the dependency takes for an attempt, one after the other. "
         "With none, you answer by hand."),
    Dial("timeout", &Settings::timeout, someTime,
         "How long a client waits for an attempt."),
    Dial("queue", &Settings::queue, {0, 1'000'000},
         "How many attempts can wait at the dependency."),
    Dial("errors", &Settings::errors, anyShare,
         "How many of the attempts fail."),
    Dial("permanent", &Settings::permanent, anyShare,
         "How many of these errors no retry can fix."),
    Dial("lost-replies", &Settings::lostReplies, anyShare,
         "How many replies are lost after the work was done."),
    Dial("keys", &Settings::keys, "off on",
         "Whether a call has an idempotency key, so that the dependency does "
         "it once."),
    Dial("key-required", &Settings::keyRequired, "off on",
         "Whether the dependency refuses a call without a key (400)."),
    Dial("key-store", &Settings::keyStore, "together apart",
         "Whether the dependency writes effect and key in one transaction, or "
         "one after the other."),
    Dial("key-expiry", &Settings::keyExpiry, {1, 24 * dialHour},
         "How long the dependency remembers a key."),
    Dial("crash-at", &Settings::crashAt, "none before between after",
         "Where the dependency crashes at the next attempt: before the effect, "
         "between effect and key, or after both. It is back at once."),
    Dial("rest", &Settings::rest, someTime,
         "How long the dependency asks clients to wait, with each error that "
         "may go away."),
    Dial("forbidden", &Settings::forbidden, anyShare,
         "With how many of these errors it asks clients not to retry at all."),
};

// It compares changes, so a step costs the same however many calls are open.
void callsEndOnce(const World& before, const World& world,
                  const Breach& broken) {
    const auto openIn = [](const World& one) {
        return std::int64_t{one.made} -
               static_cast<std::int64_t>(one.succeeded + one.gaveUp);
    };
    const std::int64_t open =
        openIn(before) +
        requests::growthOf(before.calls, world.calls,
                           [](const Call& call) { return call.number != 0; });
    if (open == openIn(world)) return;
    broken(
        "Of {calls} calls, {done} succeeded, {lost} were given up and {open} "
        "are open.",
        world.made, world.succeeded, world.gaveUp,
        static_cast<std::uint64_t>(open));
}

void withinBudget(const World&, const World& world, const Breach& broken) {
    const std::uint64_t retries = world.ghosts.budgeted;
    const bool over =
        static_cast<std::int64_t>(retries) * token > world.ghosts.earned;
    if (!over) return;
    broken("{retries} retries are more than the budget has earned.", retries);
}

std::vector<DeclaredClaim<World>> claims() {
    return {
        {"few-attempts", "Not too many attempts",
         "A call makes no more attempts than it may, the first included. "
         "Layers multiply that number.",
         "gRPC A6",
         [](const World&, const World& world, const Breach& broken) {
             const auto& attempts = world.ghosts.step.tooMany;
             if (!attempts) return;
             broken("A call made {attempts} attempts, which is too many.",
                    *attempts);
         }},
        {"before-deadline", "Before the deadline",
         "No attempt is made after the deadline of its call.", "gRPC A6",
         [](const World&, const World& world, const Breach& broken) {
             if (!world.ghosts.step.triedLate) return;
             broken("An attempt is made after the deadline of its call.");
         },
         [](const World&, const World& world) {
             return world.settings.deadline ? nullptr
                                            : "calls have no deadline";
         }},
        {"within-budget", "Within the budget",
         "Retries are never more than the budget has earned.", "Finagle",
         withinBudget,
         [](const World&, const World& world) {
             return world.settings.budget ? nullptr : "retries have no budget";
         }},
        {"within-cap", "Within the cap",
         "No client backs off for longer than the cap, unless the dependency "
         "asks for it.",
         "AWS, 2015",
         [](const World&, const World& world, const Breach& broken) {
             const auto& delay = world.ghosts.step.tooLong;
             if (!delay) return;
             broken(
                 "A client waits {delay}, which is more than the cap of {cap}.",
                 *delay, world.settings.cap);
         }},
        {"only-what-helps", "Only retries that can help",
         "No client retries an error that no retry can fix, or one after which "
         "the dependency asks for no retry.",
         "gRPC A6",
         [](const World&, const World& world, const Breach& broken) {
             const Ghosts::Step& step = world.ghosts.step;
             if (step.retriedPermanent) {
                 broken("An error is retried although no retry can fix it.");
             } else if (step.retriedForbidden) {
                 broken(
                     "An error is retried although the dependency asks for no "
                     "retry.");
             }
         }},
        {"every-call-ends-once", "Each call ends once",
         "A call is either open, has succeeded or is given up.", "counting",
         callsEndOnce},
        {"done-once", "Done once",
         "A call with an idempotency key is carried out once, however often it "
         "is tried.",
         "Stripe, Idempotent requests",
         [](const World&, const World& world, const Breach& broken) {
             const CallNumber call = world.ghosts.step.doneTwice;
             if (call == 0) return;
             broken("Call {call} is carried out again, although it has a key.",
                    call);
         },
         [](const World&, const World& world) -> const char* {
             const Settings& settings = world.settings;
             if (!settings.keys) return "calls have no idempotency keys";
             if (settings.keyExpiry) return "keys are forgotten after a while";
             return settings.keyStore == KeyStore::apart
                        ? "effect and key are written one after the other"
                        : nullptr;
         }},
    };
}

const std::vector<Correction> corrections{
    {"0.3.0", "fifth", "jitter ends at the cap before it is drawn"},
    {"0.3.0", "decorrelated", "jitter ends at the cap before it is drawn"},
    {"0.3.0", "throttle",
     "an error that no retry can fix costs the throttle no token"},
    {"0.3.0", "keys",
     "an attempt that comes while its call is being carried out is refused"},
};

std::vector<const char*> notes() {
    return {
        "Until the first down, up or hang you answer by hand, with succeed, "
        "fail, refuse, forbid, lose and push-back. After that, or with a "
        "service time, the dependency answers by itself.",
        "jitter draws each delay at random. full: anything up to its length. "
        "equal: between half of it and all of it. decorrelated: from base to "
        "three times the delay before. fifth: up to a fifth less or more, as "
        "gRPC does. A range that would go past the cap ends there, so that "
        "clients do not all wait for exactly the cap.",
        "With keys on the dependency does a call once, and sends the same "
        "reply to each further attempt. reuse 1 is another call with the key "
        "of call 1, which it refuses (422).",
        "gRPC's throttle counts an error only if it is worth a retry, or if "
        "the dependency asks for no retry. The answer of refuse leaves the "
        "tokens as they are.",
    };
}

}  // namespace

Declaration<World> Topic::declare() {
    TopicInfo about{
        "retry", "Retries", "Fault tolerance",
        "Clients try again when a call fails, without making things worse.",
        "health"};
    about.usualServers = 1;
    about.mostServers = 1;
    about.network = false;
    about.machines = false;
    about.flaws = flaws();
    about.protocol = protocol;
    about.eventKinds = eventsIn(events);
    about.corrections = corrections;
    about.notes = notes();
    return {about, verbs(), dials, facts(), claims(), gauges()};
}

// There is one dependency, and it needs no name from the head.
void Topic::prepare(Scenario& scenario, std::vector<Fault>&) {
    if (!scenario.servers.empty()) return;
    scenario.derivedServers = true;
    scenario.servers = {{"dependency", 1}};
}

void Topic::start(World& world, std::vector<Fault>& faults) {
    DeclaredTopic::start(world, faults);
    startAllowance(world);
}

void Topic::apply(World& world, const Action& action, const Playing& playing) {
    world.ghosts.step = {};
    DeclaredTopic::apply(world, action, playing);
}

// As the charts and the picture have it: up, if it serves by itself.
std::uint32_t Topic::era(const World& world) {
    return static_cast<std::uint32_t>(seenHealth(world));
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>());
}

}  // namespace lockstep::retry

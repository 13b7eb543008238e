// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/topic.h"

#include "catalog/catalog.h"
#include "kernel/adapter.h"
#include "observe/events.h"
#include "observe/files.h"
#include "observe/recorded.h"
#include "observe/shop.h"
#include "observe/trace_import.h"

namespace lockstep::observe {
namespace {

// --- Dials ------------------------------------------------------------------

// Dials of the head are turned before the world has begun.
Service& serviceOf(World& world, DialValue value) {
    const auto index = static_cast<std::size_t>(value.low);
    if (world.services.size() <= index) world.services.resize(index + 1);
    return world.services[index];
}

// A dial that names a service: errors pay 5 %.
template <auto Field>
DeclaredDial<World> ofService(const char* name, DialKind kind,
                              const char* usual, std::int64_t least,
                              std::int64_t most, const char* summary) {
    DialInfo info{name, kind, usual, {0, least}, {0, most}, {}, summary};
    if (kind == DialKind::option) info.choices = {"off", "on"};
    using Setting = std::remove_reference_t<decltype(Service().*Field)>;
    return {info,
            [](const World& world) {
                if (world.services.empty()) return DialValue{};
                // The last service at which it was turned, else the first.
                std::size_t at = world.services.size() - 1;
                while (at > 0 && world.services[at].*Field == Service().*Field)
                    --at;
                const DialValue shown = shownOnDial(world.services[at].*Field);
                return DialValue{static_cast<std::int64_t>(at), shown.low};
            },
            [](World& world, DialValue value) {
                Setting& setting = serviceOf(world, value).*Field;
                setFromDial(setting, {value.high, value.high});
            }};
}

std::string_view textOf(const World& world, Symbol symbol) {
    return world.setup->symbols.text(symbol);
}

// Why a dial that is a text cannot say this.
std::string wrongText(std::string_view dial, std::string_view text) {
    if (dial == "sampling" && !samplingIn(text)) {
        return "sampling takes all, head 10 % or tail";
    }
    if (dial == "buckets" && !Histogram::withBounds(text)) {
        return "buckets takes up to 15 rising times in seconds, such as 0.1 "
               "0.2 0.3";
    }
    return {};
}

void fitBuckets(World& world) {
    const std::string_view text = textOf(world, world.settings.buckets);
    const auto histogram = Histogram::withBounds(text);
    for (Service& service : world.services)
        service.shown = histogram.value_or(Histogram());
}

void fitSampling(World& world) {
    const std::string_view text = textOf(world, world.settings.sampling);
    world.sampling = samplingIn(text).value_or(Sampling{});
}

std::vector<DeclaredDial<World>> dials() {
    using Dial = DialOf<&World::settings>;
    using OfAlert = DialOf<&World::alerting>;
    constexpr std::int64_t day = 24 * dialHour;
    return {
        Dial("arrivals", &Settings::arrivals, {1, 10'000 * dialSecond},
             "How many users come by themselves in a second, on average.")
            .then(startArrivals),
        Dial("timeout", &Settings::timeout, {1000, dialHour},
             "How long a service waits for an answer."),
        ofService<&Service::errors>(
            "errors", DialKind::share, "pay 0 %", 0, 1'000'000,
            "How many requests fail at a service, at random."),
        ofService<&Service::propagates>(
            "propagation", DialKind::option, "pay on", 0, 1,
            "Whether a service hands the header traceparent on."),
        ofService<&Service::offset>(
            "offset", DialKind::offset, "pay 0 ms", -dialHour, dialHour,
            "How far a service's clock is ahead, or behind: -40 ms."),
        Dial("sampling", &Settings::sampling,
             "Which traces are kept: all, head 10 % (so many, chosen at their "
             "beginning) or tail (those that failed or took long).")
            .orUnset("all")
            .then(fitSampling),
        Dial("buckets", &Settings::buckets,
             "The bounds of the buckets in which metrics count latencies, in "
             "seconds.")
            .orUnset("0.1 0.2 0.3 0.45")
            .then(fitBuckets),
        OfAlert("objective", &AlertSettings::objective,
                DialShares{{500'000, 999'999}},
                "How many requests have to succeed, over 30 days."),
        OfAlert("alert", &AlertSettings::rule, "threshold burn-rate",
                "What the alert goes by: a share of errors, or how fast the "
                "error budget is spent, over two windows at once."),
        OfAlert("threshold", &AlertSettings::threshold, anyShare,
                "The share of errors above which the alert threshold pages."),
        OfAlert("window", &AlertSettings::window, {dialSecond, 30 * day},
                "The time over which it counts them."),
        OfAlert("hold", &AlertSettings::hold, {0, 30 * day},
                "How long it has to be above the threshold before it pages."),
    };
}

// --- What is said -----------------------------------------------------------

const std::vector<ProtocolRule> protocol{
    {"Hand the header on",
     "Each call carries its trace and the span that it comes from.",
     "W3C Trace Context", "observe/shop#propagate", "observe.began"},
    {"Hang spans from each other",
     "A span begins with the call and ends with the answer.", "OpenTelemetry",
     "observe/trace#begin-span", "observe.began"},
    {"Adjust for clock skew",
     "A child span that does not fit inside its parent is centered in it.",
     "Jaeger, clock skew adjuster", "observe/skew#adjust-skew",
     "observe.began"},
    {"Find what was waited for",
     "Only what lies on the critical path can make an answer come sooner.",
     "Uber, CRISP, 2022", "observe/trace#critical-path", "observe.answered"},
    {"Count in buckets",
     "A metric forgets each latency, and keeps how many there were up to each "
     "bound.",
     "Prometheus", "observe/histogram#histogram-quantile", "observe.answered"},
    {"Page by burn rate",
     "A long window shows that the errors are significant, and a short window "
     "that they are still occurring.",
     "Google, SRE workbook, chapter 5", "observe/alert#burn-rate",
     "observe.paged"},
};

// Any failed request can trigger the default alert, so the first correction
// applies to every recording of the topic.
const std::vector<Correction> corrections{
    {"0.4.0", "observe", "an alert can fire before its window has filled"},
    {"0.4.0", "hold", "a pending alert is evaluated even without requests"},
    {"0.4.0", "try-out", "an alert is tested on ten days instead of nine"},
};

std::vector<const char*> notes() {
    return {
        "front asks cart, which asks stock. Then front asks pay, which tells "
        "mail and does not wait for it. slow stock x10 makes a service slow.",
        "trace.1, critical.1, blame.1 and log.1 are about request 1. front.p95 "
        "takes any percentage, and so does front.shown.p95. burn.1h takes any "
        "window. context.\"…\" takes any traceparent.",
        "lockstep export run.lockstep -o trace.json writes the traces, which "
        "Jaeger and other programs open. With metrics.txt it writes the "
        "metrics as Prometheus reads them, with log.jsonl the logs.",
        "Spans and log lines are timestamped by their service's clock, and "
        "offset applies to those already recorded as well. A span that does "
        "not fit inside its parent is shifted, as in Jaeger: see adjusted.1 "
        "and adjustment.1.pay. The shift is an estimate, so siblings can end "
        "up in the wrong order.",
        "lockstep import reads OTLP, Jaeger and Zipkin v2 JSON, with up to 64 "
        "services. Comments at the top of the script list anything irregular, "
        "such as spans whose parent is missing.",
        "The burn-rate alert pages when the burn rate exceeds 14.4 over both 1 "
        "hour and 5 minutes, or 6 over both 6 hours and 30 minutes. It opens a "
        "ticket when the burn rate exceeds 1 over both 3 days and 6 hours.",
        "Alerts can fire from 10 s into a run, because a rate needs two "
        "samples. As in Prometheus, a window that is longer than the run so "
        "far uses the requests that it contains, so a few early errors can be "
        "enough for a page.",
        "Changing buckets restarts every histogram, including its sum and "
        "count. A histogram set with given has no known sum, so it is exported "
        "without _sum.",
    };
}

}  // namespace

std::vector<DeclaredClaim<World>> claims() {
    return {
        {"hangs-from-asker", "Spans hang together",
         "A span hangs from the span of whoever asked for it.",
         "W3C Trace Context, parent-id",
         [](const World& before, const World& world, const Breach& broken) {
             const SpanNumber wrong = world.ghosts.wrongParent;
             if (wrong == before.ghosts.wrongParent) return;
             broken(
                 "A span of {service} hangs from one that did not ask for "
                 "it.",
                 world.span(wrong).service);
         }},
        {"ends-once", "Each request ends once",
         "A request is either open, or has been answered or refused once.",
         "counting",
         [](const World&, const World& world, const Breach& broken) {
             std::uint64_t open = 0;
             for (Slot slot = 0; slot < world.visits.size(); ++slot) {
                 const Visit& visit = world.visits[slot];
                 const bool isUsers = visit.caller == visit.service;
                 if (visit.number != 0 && isUsers) ++open;
             }
             const std::uint64_t ended = world.tally.total().all;
             if (world.requests.size() == ended + open) return;
             broken(
                 "Of {requests} requests {open} are open and {ended} have "
                 "ended.",
                 static_cast<std::uint64_t>(world.requests.size()), open,
                 ended);
         },
         [](const World&, const World& world) {
             return world.isRecorded() ? "these traces were recorded elsewhere"
                                       : nullptr;
         }},
        {"alarm-ends", "An alarm ends with its cause",
         "Nobody is paged half an hour after the last error.",
         "Google, SRE workbook, chapter 5",
         [](const World& before, const World& world, const Breach& broken) {
             if (!world.ghosts.lateAlarm || before.ghosts.lateAlarm) return;
             broken(
                 "The page still fires, though nothing has failed for half "
                 "an hour.");
         },
         [](const World&, const World& world) {
             return world.alerting.rule == AlertRule::burnRate
                        ? nullptr
                        : "the alert goes by a threshold";
         }},
    };
}

std::vector<DeclaredGauge<World>> gauges() {
    using Number = std::optional<double>;
    return {
        {"rate", "Requests", "a second",
         [](const World& world) -> Number {
             return world.services.empty()
                        ? 0
                        : world.at(front).rate.at(world.cluster.now);
         }},
        {"p95", "Latency p95", "ms",
         [](const World& world) -> Number {
             const auto time = world.at(front).sorted.percentile(95);
             if (!time) return std::nullopt;
             return static_cast<double>(time->count()) / 1000;
         }},
        {"shown-p95", "The same from buckets", "ms",
         [](const World& world) -> Number {
             const auto time = world.at(front).shown.quantile(95);
             if (!time) return std::nullopt;
             return static_cast<double>(time->count()) / 1000;
         }},
        {"errors", "Errors in the last minute", "%",
         [](const World& world) -> Number {
             const Time from = world.cluster.now - std::chrono::minutes(1);
             const Count count = world.tally.since(from);
             if (count.all == 0) return std::nullopt;
             return 100 * static_cast<double>(count.bad) /
                    static_cast<double>(count.all);
         }},
        {"burn", "Burn rate over 1 hour", "times",
         [](const World& world) -> Number {
             const Burn burn = burnOf(world.tally, world.cluster.now,
                                      std::chrono::hours(1), world.alerting);
             if (burn.allowed == 0) return std::nullopt;
             return static_cast<double>(burn.spent) /
                    static_cast<double>(burn.allowed);
         }},
        {"budget", "Error budget left", "%",
         [](const World& world) -> Number {
             return budgetLeft(world.tally, world.cluster.now, world.alerting) /
                    10'000.0;
         }},
    };
}

// The shop's services, unless the head brings the traces of others.
void Topic::prepare(Scenario& scenario, std::vector<Fault>& faults) {
    for (const Setting& dial : scenario.dials) {
        const std::string why = wrongText(dial.name, dial.value);
        if (!why.empty()) faults.push_back({dial.valuePlace, why});
    }
    const bool isShop = scenario.givens.empty() || scenario.servers.empty();
    if (!isShop || scenario.derivedServers) return;
    if (!scenario.servers.empty()) {
        faults.push_back(
            {scenario.serversPlace,
             "the services are front, cart, stock, pay and mail; leave this "
             "line out, or give spans: given " +
                 quotedWord(scenario.servers[0].name) + " span=NAME to=12"});
        return;
    }
    scenario.derivedServers = true;
    for (const std::string_view name : shopServices)
        scenario.servers.push_back({std::string(name)});
}

void Topic::start(World& world, std::vector<Fault>& faults) {
    world.services.resize(world.cluster.size());
    fitBuckets(world);
    for (const Given& given : world.setup->scenario.givens) {
        const ServerId service = *world.setup->find(given.server);
        std::string why;
        if (given.settings[0].name == "buckets") {
            const auto histogram =
                Histogram::withCounts(given.settings[0].value);
            if (histogram) {
                world.at(service).shown = *histogram;
                continue;
            }
            why =
                "buckets must be rising counts up to each bound, such as "
                "0.1:5,0.2:7,inf:12";
        } else {
            why = readSpan(world, service, given);
        }
        if (!why.empty()) faults.push_back({given.place, why});
    }
    const std::string missing = schedule(world);
    if (!missing.empty()) faults.push_back({{}, missing});
}

void Topic::receive(World& world, const Packet<Message>& packet,
                    const Playing& playing) {
    observe::receive(world, packet, playing);
}

void Topic::crash(World& world, ServerId service) {
    forgetVisits(world, service);
}

std::string Topic::dialRefusal(const World& world, std::size_t index,
                               DialValue value) {
    const DialInfo& dial = declared().dials[index].info();
    const bool isText = dial.kind == DialKind::text && value.isSet();
    if (!isText) return {};
    return wrongText(dial.name, textOf(world, static_cast<Symbol>(value.low)));
}

Declaration<World> Topic::declare() {
    TopicInfo about{"observe", "Observability", "Practices",
                    "Traces, metrics, logs and alerts of a small shop: "
                    "something is slow, and one has to find it."};
    about.usualServers = static_cast<int>(shopServices.size());
    about.mostServers = 64;
    about.flaws = {
        {"passes-on-unchanged",
         "A service hands on the header that it was given",
         "Spans hang from the wrong one, and the waterfall misleads."},
        {"long-window-only", "The alert looks at the long window alone",
         "It goes on for hours after all is well."},
    };
    about.eventKinds = eventsIn(events);
    about.protocol = protocol;
    about.givens = {
        {"buckets=0.1:5,0.2:7,inf:12",
         "What its metrics have counted: how many took at most so many "
         "seconds."},
        {"span=NAME", "A span that was recorded elsewhere, with its name."},
        {"trace=1", "The trace that it belongs to."},
        {"of=1",
         "The recorded span that it hangs from, by its number in the head."},
        {"from=0", "When it began, in ms."},
        {"to=12.5", "When it ended, in ms."},
        {"error=yes", "It failed."},
        {"awaited=no", "Nobody waited for it."},
        {"host=NAME", "The host that it ran on; a host has one clock."},
        {"adjusted=-40",
         "The clock skew correction that from and to already include, in ms."},
        {"incomplete=yes", "Its duration was not recorded."},
        {"orphan=yes", "Its real parent is missing from the trace."},
        {"call-delay=5", "The network time of the call to it, in ms."},
        {"reply-delay=5", "The network time of its response, in ms."},
    };
    about.corrections = corrections;
    about.corrections.push_back(
        {"0.4.0", "offset",
         "spans are timestamped by their service's clock and then adjusted "
         "for clock skew"});
    about.corrections.push_back(
        {"0.4.0", "given",
         "a span that does not fit inside its parent is centered in it, "
         "whether its clock is ahead or behind"});
    about.notes = notes();
    return {about, verbs(), dials(), facts(), claims(), gauges()};
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>());
    catalog.add(otlpImporter);
    catalog.add(jaegerImporter);
    catalog.add(zipkinImporter);
    catalog.add(Writer{
        "observe", ".json", "traces, which Jaeger and others open (OTLP)",
        [](const AnyWorld& world) { return tracesOf(world.as<World>()); }});
    catalog.add(Writer{
        "observe", ".txt", "metrics, as Prometheus reads them",
        [](const AnyWorld& world) { return metricsOf(world.as<World>()); }});
    catalog.add(Writer{
        "observe", ".jsonl", "logs, a line of JSON each",
        [](const AnyWorld& world) { return logsOf(world.as<World>()); }});
}

}  // namespace lockstep::observe

// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/shop.h"

#include "observe/events.h"
#include "observe/trace.h"
#include "requests/arrivals.h"

namespace lockstep::observe {
namespace {

using std::chrono::milliseconds;

constexpr ServerId cart{1};
constexpr ServerId stock{2};
constexpr ServerId pay{3};
constexpr ServerId mail{4};

constexpr Task work(int time) {
    return {Task::What::work, milliseconds(time), {}};
}
constexpr Task ask(ServerId whom) { return {Task::What::ask, {}, whom}; }
constexpr Task tell(ServerId whom) { return {Task::What::tell, {}, whom}; }

constexpr Task ofFront[] = {work(10), ask(cart), ask(pay), work(10)};
constexpr Task ofCart[] = {work(20), ask(stock)};
constexpr Task ofStock[] = {work(40)};
constexpr Task ofPay[] = {work(50), tell(mail)};
constexpr Task ofMail[] = {work(80)};

Outbox<Message> outboxOf(World& world, ServerId service,
                         const Playing& playing) {
    return {world.cluster, service, playing};
}

// --- Visits -----------------------------------------------------------------

// [begin]
void begin(World& world, ServerId service, ServerId caller, Time asked,
           const Call& call, const Playing& playing) {
    Visit visit;
    visit.number = ++world.visitCount;
    visit.request = call.request;
    visit.service = service;
    visit.caller = caller;
    visit.asker = call.asker;
    visit.asked = asked;
    visit.began = world.cluster.now;
    beginSpan(world, visit, call.context, playing);
    const Slot slot = world.visits.take();
    world.visits.set(slot, visit);
    outboxOf(world, service, playing)
        .say(events.began, "{service} begins with request {request}.", service,
             call.request);
    goOn(world, slot, playing);
}
// [begin]

// [propagate]
// The header says to which trace the next span belongs, and from which span it
// hangs. A service that does not hand it on tears the trace.
Context handedOn(const World& world, const Visit& visit) {
    return world.at(visit.service).propagates ? visit.context : Context{};
}
// [propagate]

void askNext(World& world, Slot slot, const Task& task,
             const Playing& playing) {
    const Visit visit = world.visits[slot];
    const bool waits = task.what == Task::What::ask;
    const VisitId asker =
        waits ? VisitId{slot, visit.number} : VisitId{noSlot, 0};
    auto out = outboxOf(world, visit.service, playing);
    out.send(task.whom, Call{visit.request, handedOn(world, visit), asker});
    out.say(events.asked,
            waits ? "{service} asks {other}, and waits."
                  : "{service} tells {other}, and does not wait.",
            visit.service, task.whom);
    if (!waits) return;
    world.timeouts.set(slot, world.cluster.after(world.settings.timeout));
}

// --- Metrics ----------------------------------------------------------------

void endRequest(World& world, const Visit& visit, bool failed,
                const Playing& playing) {
    const auto usual = world.latencies.percentile(90);
    const Duration took = closeRequest(world, visit.request, failed);
    world.latencies.add(took);
    const bool isOdd = failed || (usual && took > *usual);
    if (world.sampling.atTail && !isOdd) {
        Request request = world.request(visit.request);
        request.firstSpan = request.lastSpan = 0;
        world.requests.set(visit.request - 1, request);
    }
    say(playing, failed ? events.refused : events.answered,
        failed ? "The user gets an error after {time}, for request {request}."
               : "The user has the answer after {time}, for request {request}.",
        took, visit.request);
    watch(world, playing);
}

// [finish]
void finish(World& world, Slot slot, bool failed, const Playing& playing) {
    const Visit visit = world.visits[slot];
    auto out = outboxOf(world, visit.service, playing);
    const bool ownError =
        !failed && world.cluster.random.chance(world.at(visit.service).errors);
    failed = failed || ownError;
    if (ownError) {
        out.say(events.failed, "{service} fails at request {request}.",
                visit.service, visit.request);
    } else {
        out.say(events.ended,
                "{service} has done its part of request {request}.",
                visit.service, visit.request);
    }
    measure(world, visit.service, world.cluster.now - visit.began, failed);
    endSpan(world, visit.span, failed);
    world.work.remove(slot);
    world.timeouts.remove(slot);
    world.visits.giveBack(slot);
    if (visit.asker.slot != noSlot) {
        out.send(visit.caller,
                 Answer{visit.request, visit.asker, failed, visit.span});
    } else if (visit.service == front) {
        endRequest(world, visit, failed, playing);
    }
}
// [finish]

void hear(World& world, const Answer& answer, const Playing& playing) {
    const Slot slot = answer.asker.slot;
    const bool waits = slot < world.visits.size() &&
                       world.visits[slot].number == answer.asker.number;
    if (!waits) return;
    hearOf(world, answer.span);
    world.timeouts.remove(slot);
    if (answer.failed) {
        finish(world, slot, true, playing);
    } else {
        goOn(world, slot, playing);
    }
}

}  // namespace

// [metrics]
// All that a metric keeps: it ended, in which bucket, and how.
void measure(World& world, ServerId id, Duration took, bool failed) {
    Service& service = world.at(id);
    service.shown.add(took);
    service.took.pushBack(took);
    service.sorted.add(took);
    service.rate.add(world.cluster.now);
    if (failed) ++service.failed;
}
// [metrics]

Duration closeRequest(World& world, RequestNumber number, bool failed) {
    Request request = world.request(number);
    request.open = false;
    request.failed = failed;
    request.ended = world.cluster.now;
    world.requests.set(number - 1, request);
    world.tally.add(world.cluster.now, 1, failed ? 1 : 0);
    return request.ended - request.began;
}

std::span<const Task> tasksOf(ServerId service) {
    if (service == front) return ofFront;
    if (service == cart) return ofCart;
    if (service == stock) return ofStock;
    return service == pay ? std::span<const Task>(ofPay) : ofMail;
}

void request(World& world, const Playing& playing) {
    Request request;
    request.began = world.cluster.now;
    world.requests.pushBack(request);
    const auto number = static_cast<RequestNumber>(world.requests.size());
    say(playing, events.requested, "A user buys: request {request}.", number);
    begin(world, front, front, world.cluster.now, {number, {}, {}}, playing);
}

void startArrivals(World& world) {
    world.arrival = requests::arrivalTimer(world.cluster, world.cluster.random,
                                           world.settings.arrivals);
}

void receive(World& world, const Packet<Message>& packet,
             const Playing& playing) {
    if (const auto* call = std::get_if<Call>(&packet.body)) {
        begin(world, packet.to, packet.from, packet.sent, *call, playing);
    } else {
        hear(world, std::get<Answer>(packet.body), playing);
    }
}

// [go-on]
// Its next task; after the last one it is done.
void goOn(World& world, Slot slot, const Playing& playing) {
    for (;;) {
        Visit visit = world.visits[slot];
        const auto tasks = tasksOf(visit.service);
        world.work.remove(slot);
        if (visit.task == tasks.size()) {
            finish(world, slot, false, playing);
            return;
        }
        const Task& task = tasks[visit.task++];
        world.visits.set(slot, visit);
        if (task.what == Task::What::work) {
            const int slow = world.cluster.machine(visit.service).slow;
            world.work.set(slot, world.cluster.after(task.time * slow));
            return;
        }
        askNext(world, slot, task, playing);
        if (task.what == Task::What::ask) return;
    }
}
// [go-on]

void giveUp(World& world, Slot slot, const Playing& playing) {
    const Visit visit = world.visits[slot];
    outboxOf(world, visit.service, playing)
        .say(events.gaveUp,
             "{service} has waited {time} for an answer and gives up on "
             "request {request}.",
             visit.service, world.settings.timeout, visit.request);
    finish(world, slot, true, playing);
}

void forgetVisits(World& world, ServerId service) {
    for (Slot slot = 0; slot < world.visits.size(); ++slot) {
        const Visit visit = world.visits[slot];
        if (visit.number == 0 || visit.service != service) continue;
        endSpan(world, visit.span, true);
        world.work.remove(slot);
        world.timeouts.remove(slot);
        world.visits.giveBack(slot);
        if (visit.asker.slot != noSlot || service != front) continue;
        closeRequest(world, visit.request, true);
        world.evaluation = world.cluster.after(evaluationInterval);
    }
}

// [watch]
void watch(World& world, const Playing& playing) {
    const Alerts before = world.alerts;
    const AlertSettings& settings = world.alerting;
    const bool longOnly = world.flaws.has(Flaw::longWindowOnly);
    const Time now = world.cluster.now;
    evaluate(world.alerts, world.tally, now, settings, longOnly);
    const bool pages = world.alerts.page.firing;
    const bool tickets = world.alerts.ticket.firing;
    if (pages && !before.page.firing) {
        say(playing, events.paged,
            "The alert pages the on-call engineer. The recent error rate is "
            "too high.");
    }
    if (tickets && !before.ticket.firing) {
        say(playing, events.ticketed,
            "The alert opens a ticket. At this burn rate, the error budget "
            "will not last 30 days.");
    }
    if (before.page.firing && !pages) {
        say(playing, events.calmed,
            "The alert resolves. The recent error rate is low again.");
    }
    const bool isQuiet =
        world.tally.since(now - std::chrono::minutes(30)).bad == 0;
    world.ghosts.lateAlarm =
        pages && isQuiet && settings.rule == AlertRule::burnRate;
    // Even without requests, an alert must end and a pending one must fire.
    world.evaluation = {};
    if (pages || tickets || world.alerts.aboveSince) {
        world.evaluation = world.cluster.after(evaluationInterval);
    }
}
// [watch]

}  // namespace lockstep::observe

// SPDX-License-Identifier: GPL-3.0-or-later
#include "kernel/causes.h"

#include <algorithm>
#include <set>

#include "kernel/step_trace.h"

namespace lockstep {

namespace {

constexpr Step maxLookback = 2000;
constexpr std::size_t maxCauses = 60;
constexpr int maxFlawedCauses = 3;

bool hasEventWhere(const TracedStep& step, FunctionRef<bool(const Event&)> is) {
    return std::any_of(step.events.begin(), step.events.end(),
                       [&](const Event& event) { return is(event); });
}

bool reachesWeight(const TracedStep& step, Weight weight) {
    return hasEventWhere(
        step, [&](const Event& event) { return event.kind->weight >= weight; });
}

bool namesField(const Event& event, const Field& field) {
    return std::find(event.fields.begin(), event.fields.end(), field) !=
           event.fields.end();
}

// Whether the later event cites the earlier one, as a refusal names the ballot
// that was promised. Numbers alone can match by coincidence.
bool citesEvent(const Event& later, const Event& earlier) {
    if (later.kind == earlier.kind || earlier.kind->weight == Weight::small ||
        later.kind->weight == Weight::small)
        return false;
    int names = 0;
    for (const Field& field : earlier.fields) {
        if (!namesField(later, field)) return false;
        if (field.kind != Field::Kind::number) ++names;
    }
    return names >= 2;
}

// Whether both steps report the same kind of reply, such as a counted vote.
bool reportAlike(const TracedStep& one, const TracedStep& other) {
    return hasEventWhere(one, [&](const Event& event) {
        return event.kind->weight == Weight::plain &&
               hasEventWhere(other, [&](const Event& same) {
                   return same.kind == event.kind;
               });
    });
}

class CauseFinder {
public:
    CauseFinder(const Timeline& timeline, Step step)
        : trace_(timeline, step > maxLookback ? step - maxLookback : 1) {
        while (trace_.last() < step && trace_.extend()) {
        }
    }

    CausalChain find(const Events& violations) {
        follow(trace_.last());
        for (const Event& violation : violations)
            followDecisionsIn(violation);
        followQueue();
        if (!violations.empty()) followFlaws();
        followQueue();

        CausalChain chain{{found_.begin(), found_.end()}, {}, {}};
        for (const Step step : chain.steps) {
            const TracedStep& cause = trace_.at(step);
            if (cause.action.verb == Verb::deliver ||
                cause.action.verb == Verb::drop)
                chain.messages.push_back(cause.action.n);
            if (const auto server = cause.server())
                chain.servers.insert(*server);
        }
        return chain;
    }

private:
    using Test = FunctionRef<bool(const TracedStep&)>;

    // The latest matching step before this one, or 0.
    Step latestBefore(Step step, Test matches) const {
        while (step > trace_.first())
            if (matches(trace_.at(--step))) return step;
        return 0;
    }

    std::optional<ServerId> senderOf(const TracedStep& step) const {
        if (step.sentAt == 0) return std::nullopt;
        return trace_.at(step.sentAt).server();
    }

    bool include(Step step) {
        return step > 0 && found_.size() < maxCauses &&
               found_.insert(step).second;
    }

    // Includes a step, and later its own causes.
    void follow(Step step) {
        if (include(step)) queue_.push_back(step);
    }

    void followQueue() {
        while (followed_ < queue_.size()) {
            const TracedStep& step = trace_.at(queue_[followed_++]);
            follow(step.sentAt);
            if (!step.server()) continue;
            followQuorum(step);
            followCited(step);
            if (step.isByClock && step.action.verb != Verb::deliver)
                includeReasonForTimer(step);
        }
    }

    // A member either replied to the server that counted it, or was counted by
    // an observer for what it did itself.
    void followQuorum(const TracedStep& decision) {
        for (const ServerId member : decidersOf(decision.events)) {
            if (member == decision.server() || member == senderOf(decision))
                continue;
            follow(latestBefore(decision.step, [&](const TracedStep& step) {
                const bool isReply = step.server() == decision.server() &&
                                     senderOf(step) == member;
                return (isReply || step.server() == member) &&
                       reportAlike(step, decision);
            }));
        }
    }

    void followCited(const TracedStep& later) {
        follow(latestBefore(later.step, [&](const TracedStep& step) {
            return step.server() == later.server() &&
                   hasEventWhere(step, [&](const Event& earlier) {
                       return hasEventWhere(later, [&](const Event& event) {
                           return citesEvent(event, earlier);
                       });
                   });
        }));
    }

    // Timers fire again and again, so these reasons end the chain.
    void includeReasonForTimer(const TracedStep& timer) {
        const bool isRoutine = !reachesWeight(timer, Weight::plain);
        const Step own = latestBefore(timer.step, [&](const TracedStep& step) {
            return step.server() == timer.server() &&
                   reachesWeight(step,
                                 isRoutine ? Weight::milestone : Weight::plain);
        });
        if (own > 0 && reachesWeight(trace_.at(own), Weight::milestone))
            include(own);
        if (!isRoutine) include(causeOfSilence(timer));
    }

    // The crash of the last server that this one heard from, or a network
    // failure since that message was sent.
    Step causeOfSilence(const TracedStep& timer) const {
        const Step heard =
            latestBefore(timer.step, [&](const TracedStep& step) {
                return step.server() == timer.server() && step.sentAt > 0;
            });
        if (heard == 0) return 0;
        const TracedStep& message = trace_.at(heard);
        return latestBefore(timer.step, [&](const TracedStep& step) {
            if (step.step < message.sentAt) return false;
            const Action& action = step.action;
            if (action.verb == Verb::crash)
                return action.a == senderOf(message);
            if (action.verb == Verb::cut || action.verb == Verb::cutBoth)
                return action.a == timer.server() || action.b == timer.server();
            return action.verb == Verb::partition;
        });
    }

    // A violation names what conflicts: two leaders, two values, an index.
    void followDecisionsIn(const Event& violation) {
        for (const Field& field : violation.fields) {
            const auto decides = [&](const Event& event) {
                return !event.deciders.empty() && !event.fields.empty() &&
                       event.fields[0] == field &&
                       event.kind->weight == Weight::milestone;
            };
            follow(latestBefore(trace_.last() + 1, [&](const TracedStep& step) {
                return hasEventWhere(step, decides);
            }));
        }
    }

    // Adds the latest flawed decisions that happened before any cause.
    void followFlaws() {
        std::set<Step> senders;
        std::set<ServerId> informed;
        int count = 0;
        for (auto step = trace_.steps().rbegin();
             step != trace_.steps().rend() && count < maxFlawedCauses; ++step) {
            const auto server = step->server();
            const bool isInPast = found_.contains(step->step) ||
                                  senders.contains(step->step) ||
                                  (server && informed.contains(*server));
            if (!isInPast) continue;
            if (server) informed.insert(*server);
            senders.insert(step->sentAt);
            if (!hasEventWhere(*step, [](const Event& event) {
                    return event.sentence.flaw.has_value();
                }))
                continue;
            follow(step->step);
            ++count;
        }
    }

    StepTrace trace_;
    std::set<Step> found_;
    std::vector<Step> queue_;
    std::size_t followed_ = 0;
};

}  // namespace

CausalChain causesOf(const Timeline& timeline, Step step) {
    Events violations;
    timeline.visitSteps(
        step, step,
        [&](Step, const AnyWorld& before, const AnyWorld& after,
            const Events&) { violations = violationsBetween(before, after); });
    return CauseFinder(timeline, step).find(violations);
}

Events violationsBetween(const AnyWorld& before, const AnyWorld& after) {
    std::vector<Violation> violations;
    Verdicts verdicts(&violations);
    after.check(before, verdicts);
    Events explanations;
    for (const Violation& violation : violations)
        explanations.push_back(violation.explanation);
    return explanations;
}

}  // namespace lockstep

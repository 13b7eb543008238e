// SPDX-License-Identifier: GPL-3.0-or-later
// What recent events say about the hosts: whether their calls fail, and where the latest one went.
#include <algorithm>

#include "breaker/events.h"
#include "figures/breaker/scene.h"
#include "figures/kit/recent.h"

namespace lockstep::figures::breaker {
namespace {

// How the last calls to a host ended, since it went down or came up.
class Health {
public:
    void end(bool failed) {
        isKnown_ = true;
        row_ = failed ? row_ + 1 : 0;
        ended_ = std::min(ended_ + 1, 3);
    }
    void turn() {
        *this = {};
        isKnown_ = true;
    }
    bool isKnown() const { return isKnown_; }
    // All of the last three; a single failure among successes says little.
    bool fails() const { return row_ > 0 && row_ >= ended_; }

private:
    bool isKnown_ = false;
    int row_ = 0;
    int ended_ = 0;
};

ServerId hostOf(const core::World& before, const core::World& after, const Action& action,
                std::int64_t number) {
    for (const core::Call& call : before.calls)
        if (call.number == number) return call.host;
    // It ended as it began: at the host that was named, or at the next in turn.
    const auto named = after.setup->find(after.setup->symbols.text(symbolOf(action.n)));
    const auto turn = static_cast<std::size_t>(number - 1) % core::hostCount(after);
    return named ? *named : ServerId{static_cast<std::uint16_t>(turn)};
}

std::vector<Health> healthOf(const Moment& moment, Step most) {
    std::vector<Health> hosts(core::hostCount(moment.after->as<core::World>()));
    const Step first = moment.step > most ? moment.step - most : 1;
    moment.history->visitSteps(
        first, moment.step,
        [&](Step step, const AnyWorld& from, const AnyWorld& to, const Events& events) {
            const auto& before = from.as<core::World>();
            const auto& after = to.as<core::World>();
            for (std::uint16_t i = 0; i < hosts.size(); ++i)
                if (core::isUp(before, {i}) != core::isUp(after, {i})) hosts[i].turn();
            for (const Event& event : events) {
                const CallStatus* status = callStatusIn(event);
                if (!status) continue;
                const bool failed = status->sign == Sign::bad;
                if (!failed && status->sign != Sign::good && status->sign != Sign::slow) continue;
                const ServerId host =
                    hostOf(before, after, moment.history->actionAt(step), event.fields[0].value);
                hosts[host.index].end(failed);
            }
        });
    return hosts;
}

}  // namespace

const CallStatus* callStatusIn(const Event& event) {
    static const CallStatus statuses[] = {{&core::events.callPassed, Sign::waiting, "pending"},
                                          {&core::events.probePassed, Sign::waiting, "probe"},
                                          {&core::events.refused, Sign::refused, "rejected"},
                                          {&core::events.throttled, Sign::refused, "rejected"},
                                          {&core::events.noThread, Sign::starved, "no thread"},
                                          {&core::events.succeeded, Sign::good, "success"},
                                          {&core::events.wasSlow, Sign::slow, "slow"},
                                          {&core::events.failed, Sign::bad, "failed"},
                                          {&core::events.gaveUp, Sign::bad, "timeout"},
                                          {&core::events.turnedAway, Sign::bad, "overload"}};
    for (const CallStatus& status : statuses)
        if (status.kind == event.kind) return &status;
    return nullptr;
}

std::optional<LatestCall> latestCall(const Moment& moment) {
    constexpr Step lookBack = 3;
    constexpr Duration maxAge{1'000'000};  // of a call that has ended
    const lockstep::Time now = moment.after->as<core::World>().cluster.now;
    std::optional<LatestCall> latest;
    const auto read = [&](const Event& event, Step step, const auto& before, const auto& after) {
        // A call to a host that has since changed its state would be misleading.
        if (event.kind == &core::events.wentDown || event.kind == &core::events.cameUp)
            latest.reset();
        if (event.kind == &core::events.fellBack && latest) latest->outcome = "fallback";
        const CallStatus* status = callStatusIn(event);
        if (!status) return;
        const std::int64_t number = event.fields[0].value;
        const ServerId host = hostOf(before, after, moment.history->actionAt(step), number);
        latest = LatestCall{number, host, status->sign, status->word};
        if (status->sign != Sign::waiting && now - moment.history->timeAt(step) > maxAge)
            latest.reset();
    };
    visitRecentEvents<core::World>(moment, lookBack, read);
    return latest;
}

std::vector<bool> failingHosts(const Moment& moment) {
    const auto& world = moment.after->as<core::World>();
    std::vector<bool> failing(core::hostCount(world));
    if (!moment.history || moment.step == 0) return failing;
    // An open breaker refuses so many that one has to look back further.
    for (const Step most : {160U, 4000U}) {
        const std::vector<Health> hosts = healthOf(moment, most);
        for (std::uint16_t i = 0; i < hosts.size(); ++i)
            failing[i] = core::isUp(world, {i}) && hosts[i].fails();
        const bool known = std::all_of(hosts.begin(), hosts.end(),
                                       [](const Health& host) { return host.isKnown(); });
        if (known || moment.step <= most) break;
    }
    return failing;
}

}  // namespace lockstep::figures::breaker

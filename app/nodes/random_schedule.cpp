// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodes/random_schedule.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/stable_sort.h"
#include "base/text.h"
#include "kernel/random.h"
#include "maelstrom/world.h"
#include "script/beside.h"

namespace lockstep::nodes {
namespace {

using std::chrono::milliseconds;

class FaultPlanner {
public:
    FaultPlanner(const AnyWorld& start, const TopicInfo& topic, std::uint64_t seed)
        : start_(start), topic_(topic), random_(mixed(seed)) {}

    // One fault at a time, with calm periods in between. Some outlast an election timeout.
    void addTo(SchedulePlan& plan, std::vector<FaultType> faults) {
        // A single node has no links, so it can only crash.
        if (start_.serverCount() < 2)
            std::erase_if(faults, [](FaultType fault) { return fault != FaultType::crash; });
        if (faults.empty()) return;
        for (end_ = {}; (begin_ = end_ + upTo(plan.finish / 4)) < plan.finish;) {
            end_ = begin_ + milliseconds(100) + upTo(plan.finish / 2);
            plan.items.push_back(fault(faults[random_.below(faults.size())]));
        }
    }

    // The first partition comes early, so that a short run has one too.
    void addNemesis(SchedulePlan& plan, Duration interval) {
        if (start_.serverCount() < 2) return;
        const auto period = [&] { return interval / 2 + upTo(interval); };
        const Duration lead = std::min(interval, plan.finish / 8);
        for (begin_ = lead + upTo(lead); begin_ < plan.finish; begin_ = end_ + period()) {
            const bool isRing = end_ > Time() && start_.serverCount() > 3 && random_.below(3) == 0;
            end_ = begin_ + period();
            plan.items.push_back(isRing ? majoritiesRing() : splitInTwo(shuffledNodes()));
        }
    }

private:
    Duration upTo(Duration longest) {
        return milliseconds(random_.below(static_cast<std::uint64_t>(longest.count()) / 1000 + 1));
    }

    std::vector<std::string> shuffledNodes() {
        std::vector<std::string> names;
        for (const ServerId id : ServerSet::firstOf(start_.serverCount())) {
            const auto place = static_cast<std::ptrdiff_t>(random_.below(names.size() + 1));
            names.insert(names.begin() + place, start_.setup().name(id));
        }
        return names;
    }

    // Changes settings for the duration of the fault.
    SchedulePlan::Item change(const std::vector<std::pair<std::string, std::string>>& settings) {
        SchedulePlan::Item item;
        for (const auto& [name, value] : settings)
            item.push_back({begin_, name + ' ' + value});
        for (const auto& [name, value] : settings) {
            for (std::size_t index = 0; index < topic_.dials.size(); ++index) {
                const DialInfo& dial = topic_.dials[index];
                if (dial.name == name)
                    item.push_back({end_, name + ' ' + toText(dial, start_.dial(index))});
            }
        }
        return item;
    }

    SchedulePlan::Item partition() {
        std::vector<std::string> names = shuffledNodes();
        if (random_.below(4) == 0) {
            const char* const link = random_.below(2) == 0 ? "-" : "->";
            return {{begin_, "cut " + names[0] + link + names[1]}, {end_, "heal"}};
        }
        return splitInTwo(std::move(names));
    }

    // Every node reaches a majority, but no two nodes reach the same one.
    SchedulePlan::Item majoritiesRing() {
        const std::vector<std::string> names = shuffledNodes();
        const std::size_t reach = (names.size() / 2 + 1) / 2;
        SchedulePlan::Item item;
        for (std::size_t a = 0; a < names.size(); ++a) {
            for (std::size_t b = a + reach + 1; b < names.size(); ++b) {
                if (a + names.size() - b > reach)
                    item.push_back({begin_, "cut " + names[a] + '-' + names[b]});
            }
        }
        item.push_back({end_, "heal"});
        return item;
    }

    SchedulePlan::Item splitInTwo(std::vector<std::string> names) {
        // The largest minority comes closest to being a quorum.
        const std::size_t half = names.size() / 2;
        const auto split =
            names.begin() +
            static_cast<std::ptrdiff_t>(random_.below(2) == 0 ? half : 1 + random_.below(half));
        std::sort(names.begin(), split);
        std::sort(split, names.end());
        names.insert(split, "|");
        return {{begin_, "partition " + text::join(names, " ")}, {end_, "heal"}};
    }

    SchedulePlan::Item fault(FaultType type) {
        const std::string share = std::to_string(10 + 10 * random_.below(5)) + '%';
        switch (type) {
            case FaultType::partition: return partition();
            case FaultType::loss: return change({{"loss", share}});
            case FaultType::duplicate: return change({{"duplicate", share}});
            case FaultType::delay: {
                const std::string longest = std::to_string(100U << random_.below(4));
                return change({{"latency", "1.." + longest + " ms"}, {"reorder", "on"}});
            }
            case FaultType::crash: break;
        }
        const std::string node = shuffledNodes().front();
        return {{begin_, "crash " + node}, {end_, "restart " + node}};
    }

    const AnyWorld& start_;
    const TopicInfo& topic_;
    Random random_;
    Time begin_{};
    Time end_{};
};

}  // namespace

std::vector<std::string> faultNames() {
    return {"partition", "loss", "delay", "duplicate", "crash"};
}

std::vector<FaultType> defaultFaults() {
    return {FaultType::partition, FaultType::loss, FaultType::delay};
}

Schedule SchedulePlan::schedule() const {
    Schedule result{scenario, {}, finish};
    for (const Item& item : items) {
        std::copy_if(item.begin(), item.end(), std::back_inserter(result.commands),
                     [&](const TimedCommand& command) { return command.time <= finish; });
    }
    stableSort(result.commands,
               [](const TimedCommand& a, const TimedCommand& b) { return a.time < b.time; });
    return result;
}

SchedulePlan randomPlan(const Scenario& scenario, const AnyWorld& start, const TopicInfo& topic,
                        const std::vector<FaultType>& faults, Duration length) {
    SchedulePlan plan{script::withDial(scenario, "rate", "0"), {}, length};
    const auto& world = start.as<maelstrom::World>();
    // Many bugs need overlapping requests on one node.
    if (world.isStrict())
        setDefault(plan.scenario, "concurrency", std::to_string(2 * start.serverCount()));
    const maelstrom::Settings& settings = world.settings;
    const std::uint32_t rate = std::max<std::uint32_t>(settings.rate, 1);
    maelstrom::RequestGenerator generator{.random = Random(scenario.seed),
                                          .isStrict = world.isStrict()};
    for (Time time = milliseconds(50);
         world.hasClients() && time < length && plan.items.size() < world.maxRequests();
         time += generator.pause(rate)) {
        const ServerId node{
            static_cast<std::uint16_t>(generator.random.below(start.serverCount()))};
        plan.items.push_back(
            {{.time = time,
              .line = toCommand(generator.next(settings.workload, rate), start.setup().name(node)),
              .needsIdleClient = true}});
    }
    FaultPlanner(start, topic, scenario.seed).addTo(plan, faults);
    stableSort(plan.items,
               [](const auto& a, const auto& b) { return a.front().time < b.front().time; });
    return plan;
}

void addPartitions(Schedule& schedule, const TopicInterface& topic, Duration interval) {
    std::vector<Fault> faults;  // playing the schedule reports them
    const auto start = topic.start(schedule.scenario, faults);
    if (!start) return;
    SchedulePlan plan{schedule.scenario, {schedule.commands}, schedule.finish};
    FaultPlanner(*start, topic.info(), schedule.scenario.seed).addNemesis(plan, interval);
    schedule = plan.schedule();
}

}  // namespace lockstep::nodes

// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockstep/load_balancer.h"
#include "api/caller_clock.h"
#include "api/ignored_options.h"
#include "api/open_tickets.h"
#include "api/validation.h"
#include "balance/pool.h"

namespace lockstep::api {
namespace {

// Beyond these, the policies' integer arithmetic would overflow.
constexpr std::uint32_t maxOpenRequests = 1'000'000;
constexpr Duration maxLatency = std::chrono::hours(1);

bool usesWeights(BalancingPolicy policy) {
    return policy == BalancingPolicy::weightedRoundRobin ||
           policy == BalancingPolicy::smoothWeightedRoundRobin ||
           policy == BalancingPolicy::weightedLeastConnections ||
           policy == BalancingPolicy::ringHash ||
           policy == BalancingPolicy::boundedHash ||
           policy == BalancingPolicy::maglev;
}

std::vector<std::string> unusedBy(const LoadBalancerOptions& options) {
    using Options = LoadBalancerOptions;
    const BalancingPolicy policy = options.policy;
    IgnoredOptions ignored(options);
    if (!usesWeights(policy) && hasUnequalWeights(options.servers))
        ignored.add("weight",
                    "with this policy; make the weights equal, or use a policy "
                    "such as weightedLeastConnections");
    if (policy != BalancingPolicy::twoChoices &&
        policy != BalancingPolicy::peakEwma)
        ignored.add("choices", &Options::choices,
                    "with this policy; use twoChoices or peakEwma");
    if (policy != BalancingPolicy::peakEwma)
        ignored.add("decay", &Options::decay, "with this policy; use peakEwma");
    if (options.choices == 1)
        ignored.add("decay", &Options::decay,
                    "on a sample of one server; raise choices");
    if (policy != BalancingPolicy::ringHash &&
        policy != BalancingPolicy::boundedHash)
        ignored.add("virtualNodes", &Options::virtualNodes,
                    "with this policy; use ringHash or boundedHash");
    if (policy != BalancingPolicy::boundedHash)
        ignored.add("bound", &Options::bound,
                    "with this policy; use boundedHash");
    if (policy != BalancingPolicy::maglev)
        ignored.add("tableSize", &Options::tableSize,
                    "with this policy; use maglev");
    return ignored.lines();
}

}  // namespace

// The policies keep their state in a world, whose timers never run here.
struct LoadBalancer::Impl {
    LoadBalancerOptions options;
    OpenTickets requests;
    Setup setup{Scenario()};
    balance::World world;
    CallerClock clock;
};

LoadBalancer::LoadBalancer(std::unique_ptr<Impl> impl)
    : impl_(std::move(impl)) {}
LoadBalancer::LoadBalancer(LoadBalancer&& other) noexcept = default;
LoadBalancer& LoadBalancer::operator=(LoadBalancer&& other) noexcept = default;
LoadBalancer::~LoadBalancer() = default;

Result<LoadBalancer> LoadBalancer::create(const LoadBalancerOptions& options,
                                          std::uint64_t seed) {
    Validator check;
    check.servers(options.servers, 1000);
    check.enumerator("policy", options.policy, BalancingPolicy::maglev);
    check.range("choices", options.choices, 1, 100);
    check.range("decay", options.decay, Duration(1000), maxLatency);
    check.range("virtualNodes", options.virtualNodes, 1, 10'000);
    check.range("bound", options.bound, 1, 10);
    check.tableSize(options.tableSize);
    check.refuse(unusedBy(options));
    if (check.failed()) return check.error();

    auto impl = std::make_unique<Impl>();
    impl->options = options;
    balance::World& world = impl->world;
    world.setup = {&impl->setup};
    world.cluster.random = Random(seed);
    for (const Server& server : options.servers) {
        impl->setup.scenario.servers.push_back({server.name, server.weight});
        balance::Server& added = world.servers.emplace_back();
        added.weight = added.effectiveWeight = server.weight;
    }
    world.settings.policy = static_cast<balance::Policy>(options.policy);
    world.settings.choices = options.choices;
    world.settings.decay = options.decay;
    world.settings.virtualNodes = options.virtualNodes;
    world.settings.bound = toMillionths(options.bound);
    world.settings.tableSize = options.tableSize;
    return LoadBalancer(std::move(impl));
}

Result<Pick> LoadBalancer::pick(Timestamp now, std::string_view key) {
    balance::World& world = impl_->world;
    const balance::Policy policy = world.settings.policy;
    if (world.open >= maxOpenRequests &&
        (policy == balance::Policy::ewma ||
         policy == balance::Policy::boundedHash))
        return refused("a million requests are open; call finish() for each");

    world.cluster.now = impl_->clock.advanceTo(now);
    const balance::Tried none;
    balance::Pool pool(world, Symbol::none, none, false);
    pool.setClient(key);
    const auto choice = balance::pickBy(policy, pool);
    if (!choice) return refused("no server is available");
    ++world.open;
    ++world.server(choice->server).conns;
    Pick::Ticket ticket;
    ticket.issuer_ = impl_.get();
    ticket.number_ = impl_->requests.open();
    return Pick{choice->server.index, world.setup->name(choice->server), now,
                ticket};
}

Status LoadBalancer::finish(const Pick& request, Timestamp now) {
    balance::World& world = impl_->world;
    // A pick that the caller rebuilt from its fields has no ticket.
    const Pick::Ticket& ticket = request.ticket;
    if (ticket.issuer_ && ticket.issuer_ != impl_.get())
        return refused(
            "that request is not open here; finish it on the load "
            "balancer that picked it");
    if (request.index >= world.servers.size() ||
        request.server != impl_->options.servers[request.index].name ||
        world.servers[request.index].conns == 0 ||
        (ticket.issuer_ && !impl_->requests.close(ticket.number_)))
        return refused("that request is not open; finish each pick only once");

    balance::Server& server = world.servers[request.index];
    --world.open;
    --server.conns;
    const Duration latency =
        std::chrono::duration_cast<Duration>(now) -
        std::chrono::duration_cast<Duration>(request.started);
    balance::observe(server.cost, std::clamp(latency, Duration(), maxLatency),
                     impl_->clock.advanceTo(now), world.settings.decay);
    return {};
}

Status LoadBalancer::setAvailable(std::string_view server, bool isAvailable) {
    const auto index = indexOf(impl_->options.servers, server);
    if (!index) return index.error();
    impl_->world.servers[*index].down = !isAvailable;
    impl_->world.allUsable = {};
    return {};
}

std::vector<std::string> LoadBalancer::warnings() const {
    using Options = LoadBalancerOptions;
    const Options& options = impl_->options;
    IgnoredOptions ignored(options);
    if (options.choices > std::ssize(options.servers))
        ignored.add("choices", &Options::choices,
                    "above the number of servers; lower it");
    return ignored.lines();
}

}  // namespace lockstep::api

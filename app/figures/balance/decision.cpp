// SPDX-License-Identifier: GPL-3.0-or-later
// The card above the load balancer. In a step with a pick, it shows the values that the policy
// compared; otherwise, the values that it would compare now.
#include <fmt/format.h>

#include <algorithm>

#include "balance/hashing.h"
#include "balance/pool.h"
#include "figures/balance/scene.h"
#include "figures/kit/value_table.h"

namespace lockstep::figures::balance {
namespace {

using core::Policy;

constexpr double cardPadding = 10;
constexpr double cardLine = 16;
constexpr std::size_t maxCardRows = 16;
constexpr std::size_t sampledCardRows = 5;  // if there are more servers than that
constexpr std::int64_t fullyWarm = 1000;

struct PolicyText {
    const char* name;
    const char* rule;
    const char* reason;  // beside the winner
};

PolicyText policyText(Policy policy) {
    switch (policy) {
        case Policy::random: return {"Random", "Pick any server at random.", "picked"};
        case Policy::roundRobin:
            return {"Round robin", "Pick the server after the previous one.", ""};
        case Policy::weightedRoundRobin:
            return {"Weighted round robin",
                    "Give each server as many turns in a row as its weight.", "its turn"};
        case Policy::smoothWeightedRoundRobin:
            return {"Smooth weighted round robin",
                    "Add each server's weight to its score, then pick the highest.", "highest"};
        case Policy::dynamicWeightedRoundRobin:
            return {"Dynamic weighted round robin",
                    "Faster servers score higher. Pick the highest score.", "highest"};
        case Policy::leastConnections:
            return {"Least connections", "Pick the server with the fewest open requests.",
                    "fewest"};
        case Policy::weightedLeastConnections:
            return {"Weighted least connections",
                    "Pick the lowest ratio of open requests to weight.", "lowest"};
        case Policy::twoChoices:
            return {"Power of two choices", "Sample servers at random, then pick the least busy.",
                    "fewest"};
        case Policy::ewma:
            return {"Peak EWMA", "Sample servers. Pick the lowest latency × (open + 1).", "lowest"};
        case Policy::sourceHash:
            return {"Source hash", "Take the client's hash mod the number of servers.", "picked"};
        case Policy::ringHash:
            return {"Ring hash", "Pick the first server after the client's hash on the ring.",
                    "nearest"};
        case Policy::boundedHash:
            return {"Bounded-load hash", "Follow the ring to the first server that is not full.",
                    "has room"};
        case Policy::maglev: return {"Maglev", "Look up the client's hash in a table.", "picked"};
    }
    return {"", "", ""};
}

struct CardLayout {
    std::vector<std::string> title;
    double titleSize = size::heading;
    std::vector<std::string> rule;
    std::size_t rows = 0;
    double rowHeight = 0;
    double footer = 0;

    double header() const {
        return cardPadding + (titleSize + 4) * static_cast<double>(title.size()) +
               cardLine * static_cast<double>(rule.size()) + 4;
    }
    double height() const { return header() + rowHeight * static_cast<double>(rows) + footer; }
};

// It depends only on the settings, so that the card keeps its size from step to step.
CardLayout layOutCard(const Scene& scene, Size available) {
    const core::Settings& settings = scene.after.settings;
    const double width = available.width - 2 * cardPadding;
    const bool hasDetail = settings.policy == Policy::smoothWeightedRoundRobin ||
                           settings.policy == Policy::sourceHash ||
                           settings.policy == Policy::maglev ||
                           countsConnections(settings.policy) || settings.panic ||
                           scene.after.has(core::Flaw::staleCounts);
    CardLayout card;
    card.titleSize = width > 190 ? size::heading : size::label;
    card.title = wrapped(policyName(settings.policy), width, card.titleSize, Weight::bold, 3);
    card.rule = wrapped(policyText(settings.policy).rule, width, size::small, Weight::regular, 4);
    card.footer = cardPadding + 2 + (hasDetail ? 2 : 1) * cardLine;
    card.rows = scene.size() > maxCardRows ? sampledCardRows : scene.size();
    const auto space = [&] { return available.height - card.header() - card.footer; };
    if (space() < minTableRow * static_cast<double>(card.rows)) card.rule.clear();
    card.rows = std::min(card.rows, static_cast<std::size_t>(std::max(2.0, space() / minTableRow)));
    card.rowHeight = std::clamp(space() / static_cast<double>(card.rows), minTableRow, maxTableRow);
    return card;
}

// Round robin's next server. One in slow start skips turns until it has saved up a whole pick,
// which takes at most ten rounds.
std::optional<ServerId> nextInTurn(const Scene& scene) {
    const auto count = static_cast<std::uint16_t>(scene.size());
    std::uint16_t at = scene.after.turn.last.value_or(static_cast<std::uint16_t>(count - 1));
    for (std::int64_t round = 1; round <= 10; ++round) {
        for (std::uint16_t seen = 0; seen < count; ++seen) {
            at = static_cast<std::uint16_t>(at + 1 < count ? at + 1 : 0);
            const std::int64_t due =
                scene.after.servers[at].saved + round * core::warmth(scene.after, {at});
            if (scene.usable(scene.after, {at}) && due >= fullyWarm) return ServerId{at};
        }
    }
    return std::nullopt;
}

// A server's input to the decision.
struct Input {
    Phrase text;
    std::uint32_t connections = 0;  // also drawn as dots
};

class DecisionCard {
public:
    DecisionCard(Figure& figure, const Scene& scene, Point corner, Size available)
        : figure_(figure),
          scene_(scene),
          world_(scene.after),
          policy_(world_.settings.policy),
          pick_(scene.picks.empty() ? nullptr : &scene.picks.back()),
          // A pick can take a server out of the pool, after it has been compared.
          seen_(scene.picks.size() == 1 ? scene.before : scene.after),
          layout_(layOutCard(scene, available)),
          rect_{corner.x, corner.y, available.width, layout_.height()} {
        if (world_.picked > 0)
            lastPicked_ = ServerId{world_.picks[(world_.picked - 1) % core::picksKept]};
        if (policy_ == Policy::roundRobin) next_ = nextInTurn(scene);
    }

    void draw() {
        addFrame();
        addTail();
        ValueTable table{.noun = "server", .verdict = policyText(policy_).reason};
        if (scene_.isOverridden) table.verdict = "";
        for (const ServerId id : shownServers())
            table.rows.push_back(rowOf(id));
        table.omitted = scene_.size() - table.rows.size();
        addTable(figure_, table,
                 {rect_.x + 4, rect_.y + layout_.header(), rect_.width - 8,
                  rect_.height - layout_.header() - layout_.footer});
    }

private:
    // If not all fit: the last pick, and the servers that it was compared with or that follow it.
    std::vector<ServerId> shownServers() const {
        const std::size_t count = layout_.rows - (layout_.rows < scene_.size() ? 1 : 0);
        const ServerId first = lastPicked_.value_or(ServerId{});
        std::vector<ServerId> shown{first};
        const auto add = [&](ServerId id) {
            if (shown.size() < count && std::count(shown.begin(), shown.end(), id) == 0)
                shown.push_back(id);
        };
        if (pick_ && world_.scores.value) {
            for (const core::Score& score : *world_.scores)
                add({score.server});
        }
        for (std::size_t i = 1; shown.size() < count; ++i)
            add(serverAt((first.index + i) % scene_.size()));
        std::sort(shown.begin(), shown.end());
        return shown;
    }

    std::size_t usableBefore(std::size_t end) const {
        std::size_t count = 0;
        for (std::size_t i = 0; i < end; ++i)
            count += scene_.usable(seen_, serverAt(i)) ? 1U : 0U;
        return count;
    }

    std::string warmthText(ServerId id) const {
        const std::int64_t warmth = core::warmth(world_, id);
        return warmth == fullyWarm ? "" : fmt::format(", {}% warm", warmth / 10);
    }

    Input connectionsOf(ServerId id, const core::Score* score) const {
        const bool isStale = world_.has(core::Flaw::staleCounts) && !world_.staleConns.empty();
        std::uint32_t open = isStale ? world_.staleConns[id.index] : world_.server(id).conns;
        if (score) open = static_cast<std::uint32_t>(score->value.value_or(0));
        const std::string count = std::to_string(open) + " open";
        if (policy_ != Policy::weightedLeastConnections)
            return {revealing("active.SERVER", count + warmthText(id)), open};
        const auto weight =
            static_cast<double>(world_.server(id).weight * core::warmth(world_, id));
        return {revealing("active.SERVER", count + " ÷ " + text::decimal(weight / fullyWarm, 1)),
                open};
    }

    // What the server had before the pick is known unless a failure or slow start changed its gain.
    std::string pointsOf(ServerId id, const core::Score* score) const {
        const core::Server& server = world_.server(id);
        const std::int64_t sum = score ? score->value.value_or(0) : server.currentWeight;
        const bool isSteady = policy_ == Policy::smoothWeightedRoundRobin &&
                              server.effectiveWeight == server.weight && !world_.settings.slowStart;
        if (!score || (scene_.picks.size() > 1 && !isSteady)) return "score " + signedText(sum);
        const std::int64_t had =
            scene_.picks.size() == 1 ? scene_.before.server(id).currentWeight : sum - server.weight;
        return fmt::format("{} + {} = {}", signedText(had), sum - had, signedText(sum));
    }

    std::string latencyOf(ServerId id, const core::Score* score) const {
        const core::Cost& cost = world_.server(id).cost;
        if (!score)
            return cost.answers == 0 ? "no data" : "latency " + shortTime(Duration(cost.average));
        return (score->value ? "cost " + shortTime(Duration(*score->value)) : "no data") +
               warmthText(id);
    }

    // Progress toward the threshold at which active checks change the server's status.
    Phrase checksOf(const core::Server& server) const {
        const core::Settings& settings = world_.settings;
        return revealing("health.SERVER",
                         fmt::format("{}/{} checks {}", server.checksInARow,
                                     server.checkedDown ? settings.rise : settings.fall,
                                     server.checkedDown ? "passed" : "failed"));
    }

    Input inputOf(ServerId id) const {
        const core::Score* score = scene_.score(id);
        const core::Server& server = world_.server(id);
        if (!pick_ && world_.settings.checkEvery && server.checksInARow > 0 && !server.down &&
            (server.checkedDown || policy_ == Policy::roundRobin))
            return {checksOf(server)};
        if (!scene_.usable(seen_, id) && !wins(id))
            return {revealing("health.SERVER", exclusionOf(seen_, id))};
        const bool isSampling = policy_ == Policy::twoChoices || policy_ == Policy::ewma;
        if (isSampling && pick_ && !score) return {"not sampled"};
        switch (policy_) {
            case Policy::random: return {warmthText(id).empty() ? "equal odds" : "lower odds"};
            case Policy::roundRobin:
                if (wins(id) && !scene_.usable(world_, id))
                    return {revealing("health.SERVER", "now " + exclusionOf(world_, id),
                                      "current pick")};
                if (wins(id)) return {"current pick"};
                if (next_ == id) return {revealing("picks", "next pick", "in rotation")};
                return {lastPicked_ == id ? Phrase("previous pick")
                                          : revealing("picks", "later", "in rotation")};
            case Policy::weightedRoundRobin:
                if (world_.turn.last == id.index)
                    return {text::count(world_.turn.left, "turn") + " left"};
                return {revealing("weight.SERVER",
                                  "weight " + std::to_string(world_.server(id).weight))};
            case Policy::smoothWeightedRoundRobin:
            case Policy::dynamicWeightedRoundRobin:
                return {revealing("current.SERVER", pointsOf(id, score))};
            case Policy::leastConnections:
            case Policy::weightedLeastConnections:
            case Policy::twoChoices: return connectionsOf(id, score);
            case Policy::ewma: return {revealing("latency.SERVER", latencyOf(id, score))};
            case Policy::sourceHash: return {"remainder " + std::to_string(usableBefore(id.index))};
            case Policy::ringHash: return {score ? score->text + " away" : pick_ ? "farther" : ""};
            case Policy::boundedHash:
                return {score ? score->text + " open" : pick_ ? "farther" : ""};
            case Policy::maglev: return {score ? score->text + " entries" : ""};
        }
        return {};
    }

    bool wins(ServerId id) const { return pick_ && pick_->server == id; }

    ValueTable::Row rowOf(ServerId id) const {
        const Input input = inputOf(id);
        return {.id = {"score", scene_.name(id)},
                .name = scene_.label(id),
                .value = input.text,
                .ink = wins(id) || scene_.usable(seen_, id) ? Ink::text : Ink::no,
                .reveals = "active.SERVER",
                .dots = input.connections,
                .highlighted = wins(id),
                .of = {"server", scene_.name(id)}};
    }

    // The rest of the calculation, or a warning about its inputs.
    Phrase detail() const {
        if (scene_.isOverridden) return "Your decision";
        if (scene_.panics) return revealing("panic", "Panic: using all servers");
        const bool readsCounts =
            countsConnections(policy_) || policy_ == Policy::ewma || policy_ == Policy::boundedHash;
        if (readsCounts && world_.has(core::Flaw::staleCounts)) return "Counts up to 1 s old";
        if (!pick_) return {};
        if (countsConnections(policy_)) return "Counts before this pick";
        const std::string hash = "hash(" + world_.setup->label(pick_->client) + ')';
        if (policy_ == Policy::sourceHash) {
            return revealing("open",
                             fmt::format("{} mod {} = {}", hash, usableBefore(scene_.size()),
                                         usableBefore(pick_->server.index)));
        }
        const auto& lookup = world_.lookup.value;
        if (policy_ == Policy::maglev && lookup && !lookup->table.empty())
            return fmt::format("{}: entry {}", hash, core::entryOf(pick_->client, *lookup));
        const core::Score* score = scene_.score(pick_->server);
        if (policy_ != Policy::smoothWeightedRoundRobin || !score) return {};
        return revealing("current.SERVER", subtractionFrom(score->value.value_or(0)));
    }

    bool fitsLine(const std::string& line, double size, Weight weight) const {
        return textWidth(line, size, weight) <= rect_.width - cardPadding - 4;
    }

    // What the winner's score loses, in the longest wording that fits.
    std::string subtractionFrom(std::int64_t score) const {
        const std::int64_t left = world_.server(pick_->server).currentWeight;
        const std::string whose = world_.has(core::Flaw::ownWeight) ? "own" : "total";
        const auto equation = [&](const std::string& term) {
            return fmt::format("{} − {} ({}) = {}", signedText(score), score - left, term,
                               signedText(left));
        };
        const std::string full = equation(whose + " weight");
        const std::string named = scene_.label(pick_->server) + ": " + full;
        for (const std::string& line : {"Then " + named, named, full})
            if (fitsLine(line, size::small, Weight::medium)) return line;
        return equation(whose);
    }

    void addTail() {
        const Point tip = scene_.balancer.center - Point{0, scene_.balancer.radius + 2};
        const double y = rect_.bottom() - 1;
        addMark(figure_, {"decision", "tail"}, Role::decoration, Layer::nodes)
            .add("tail", segment({tip.x - 9, y}, tip).lineTo({tip.x + 9, y}),
                 outlined(Ink::panel, Ink::muted, 1.2));
    }

    void addFrame() {
        const PolicyText text = policyText(policy_);
        Mark& mark = addMark(figure_, "decision", Role::note, Layer::nodes, rect_.corner(),
                             policyName(policy_) + ". " + text.rule);
        addCard(mark, {0, 0, rect_.width, rect_.height});
        mark.parts.front().style.stroke = Ink::muted;
        double y = cardPadding - 2;
        const auto addLine = [&](const std::string& key, const Phrase& line, double size,
                                 Weight weight, Ink ink) {
            if (line.empty() || !fitsLine(line.text, size, weight)) return;
            mark.write(key, line, {cardPadding, y}, size, weight, ink);
        };
        for (std::size_t i = 0; i < layout_.title.size(); ++i) {
            y += layout_.titleSize + 4;
            addLine("title" + std::to_string(i), layout_.title[i], layout_.titleSize, Weight::bold,
                    Ink::text);
        }
        for (std::size_t i = 0; i < layout_.rule.size(); ++i) {
            y += cardLine;
            addLine("rule" + std::to_string(i), layout_.rule[i], size::small, Weight::regular,
                    Ink::muted);
        }
        y = rect_.height - cardPadding;
        addLine("outcome",
                pick_ ? fmt::format("Request {} → {}", pick_->request, scene_.label(pick_->server))
                      : fmt::format("Next: request {}", world_.asked + 1),
                size::small, Weight::semibold, pick_ ? Ink::text : Ink::muted);
        y -= cardLine;
        if (layout_.footer > 2 * cardLine)
            addLine("detail", detail(), size::small, Weight::medium, Ink::text);
    }

    Figure& figure_;
    const Scene& scene_;
    const core::World& world_;
    Policy policy_;
    const Pick* pick_;
    const core::World& seen_;
    CardLayout layout_;
    Rect rect_;
    std::optional<ServerId> lastPicked_;
    std::optional<ServerId> next_;
};

}  // namespace

Size decisionCardSize(const Scene& scene, Size available) {
    return {available.width, layOutCard(scene, available).height()};
}

void addDecisionCard(Figure& figure, const Scene& scene, Point corner, Size available) {
    DecisionCard(figure, scene, corner, available).draw();
}

std::string policyName(core::Policy policy) { return policyText(policy).name; }

bool countsConnections(Policy policy) {
    return policy == Policy::leastConnections || policy == Policy::weightedLeastConnections ||
           policy == Policy::twoChoices;
}

std::string signedText(std::int64_t value) {
    return value < 0 ? "−" + std::to_string(-value) : std::to_string(value);
}

}  // namespace lockstep::figures::balance

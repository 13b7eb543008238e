// SPDX-License-Identifier: GPL-3.0-or-later
// A lane a server: the server, what it has in hand, its share against its weight, what became of
// its requests. Before it stands what the policy compares, and who won: of smooth weighted round
// robin the whole reckoning, before and after; of the others one cell a server.
#include <numeric>

#include "balance/hashing.h"
#include "balance/health.h"
#include "balance/pool.h"
#include "figures/balance/scene.h"

namespace lockstep::figures::balance {
namespace {

constexpr double barHeight = 9;

std::uint64_t weightsOf(const core::World& world) {
    return std::accumulate(world.servers.begin(), world.servers.end(), std::uint64_t{0},
                           [](std::uint64_t sum, const core::Server& server) {
                               return sum + static_cast<std::uint64_t>(server.weight);
                           });
}

std::uint64_t lostOf(const core::Server& server) { return server.failed + server.dropped; }

std::string meanOf(const core::Server& server) {
    if (server.finished == 0) return "–";
    return shortDuration(
        Duration(server.took.count() / static_cast<std::int64_t>(server.finished)));
}

bool changed(const Scene& scene, ServerId id) {
    const core::Server& was = scene.before.server(id);
    const core::Server& is = scene.after.server(id);
    return was.picks != is.picks || was.conns != is.conns || was.weight != is.weight ||
           stateWord(scene.before, id) != stateWord(scene.after, id);
}

class Lane {
public:
    Lane(const Scene& scene, ServerId id)
        : scene_(scene), id_(id), server_(scene.after.server(id)) {
        mark_ = markAt({"server", scene.name(id)}, Role::node, Layer::nodes,
                       {scene.columns.box + scene.columns.boxWidth / 2, scene.middle(id)},
                       describe(scene.after, id));
        mark_.lit = changed(scene, id);
        if (mark_.lit) mark_.add("halo", Box{grown(own(), 5), 9}, filled(Ink::lit));
    }

    Mark made(std::uint64_t weights) {
        addBox();
        if (scene_.columns.shareWidth > 0) {
            addShare(weights);
            scene_.columns.counts > 0 ? addCounts() : addLine();
        }
        return std::move(mark_);
    }

private:
    // The box, and a place in the lane, from the mark's own.
    Rect own() const { return moved(scene_.boxOf(id_), mark_.place * -1); }
    Point at(double x, double y) const { return Point{x - mark_.place.x, y}; }

    void addBox() {
        const std::string state = stateWord(scene_.after, id_);
        const bool up = scene_.after.up(id_) && !server_.hangs;
        const bool usable = scene_.usable(scene_.after, id_);
        const Rect box = own();
        const bool well = up && usable;
        mark_.add("body", Box{box, 7},
                  well ? outlined(Scene::ink(id_).soft(), Scene::ink(id_), 2)
                       : outlined(Ink::down.soft(), Ink::down, 1.6, Dash::dashed));
        const bool twoLines = box.height >= 32 && !state.empty();
        const double size = box.height >= 32 ? size::heading : size::label;
        const std::string cross = !twoLines && !well ? "× " : "";
        const double room = box.width - 8 - textWidth(cross, size, Weight::bold);
        const std::string name =
            cross + scene_.names.shortened(scene_.name(id_), room, size, Weight::bold);
        mark_.write("name", name, {0, twoLines ? -2 : baselineAt(0, size)}, size, Weight::bold,
                    well ? Ink::text : Ink::down, Anchor::middle);
        if (!twoLines) return;
        const std::string sign = well ? state : "× " + state;
        mark_.write("state", elided(sign, box.width - 6, size::small), {0, 12}, size::small,
                    Weight::medium, well ? Ink::muted : Ink::no, Anchor::middle);
    }

    void addShare(std::uint64_t weights) {
        const double text = 46;
        const double width = scene_.columns.shareWidth - text;
        const double y =
            scene_.columns.counts > 0 || scene_.lane < 38 ? -barHeight / 2 : -barHeight - 1;
        const Point left = at(scene_.columns.share, y);
        const double all = std::max<double>(1, static_cast<double>(scene_.after.picked));
        const double share = static_cast<double>(server_.picks) / all;
        mark_.add("ground", Box{{left.x, left.y, width, barHeight}, 3},
                  filled(Ink::follower.soft()));
        if (server_.picks > 0)
            mark_.add("share", Box{{left.x, left.y, std::max(2.0, width * share), barHeight}, 3},
                      filled(Scene::ink(id_)));
        const double fair = static_cast<double>(server_.weight) / static_cast<double>(weights);
        const double tick = left.x + width * fair;
        mark_.add("fair", segment({tick, left.y - 3}, {tick, left.y + barHeight + 3}),
                  stroked(Ink::text, 1.6));
        mark_
            .label("percent", percentOf(server_.picks, scene_.after.picked),
                   {left.x + scene_.columns.shareWidth, left.y + barHeight / 2}, size::small,
                   Weight::semibold, Ink::text, Anchor::end)
            .reveals = "share.SERVER";
    }

    void addCounts() {
        const std::uint64_t lost = lostOf(server_);
        double x = scene_.columns.counts;
        const auto add = [&](const char* key, const std::string& text, bool isBad) {
            x += scene_.columns.countWidth;
            mark_.write(key, text, at(x, baselineAt(0, size::label)), size::label,
                        isBad ? Weight::semibold : Weight::regular, isBad ? Ink::no : Ink::text,
                        Anchor::end);
        };
        add("done", std::to_string(server_.finished), false);
        add("lost", lost == 0 ? "–" : "× " + std::to_string(lost), lost > 0);
        add("mean", meanOf(server_), false);
    }

    // The same in one line below the share, where there is less room.
    void addLine() {
        if (scene_.lane < 38) return;
        std::string text = "✓ " + std::to_string(server_.finished);
        if (lostOf(server_) > 0) text += " · × " + std::to_string(lostOf(server_));
        const std::string mean = server_.finished > 0 ? " · " + meanOf(server_) : "";
        if (textWidth(text + mean, size::small) <= scene_.columns.shareWidth) text += mean;
        mark_.write("counts", text, at(scene_.columns.share, 15), size::small, Weight::regular,
                    lostOf(server_) > 0 ? Ink::no : Ink::muted);
    }

    const Scene& scene_;
    ServerId id_;
    const core::Server& server_;
    Mark mark_;
};

// What each column is, above the first lane.
void addHeadings(Figure& figure, const Scene& scene) {
    const Columns& columns = scene.columns;
    Mark& mark =
        addMark(figure, "headings", Role::decoration, Layer::labels, {0, scene.servers.y - 8});
    const auto add = [&](const char* key, const std::string& text, double x, Anchor anchor) {
        mark.add(heading(key, text, {x, 0}, anchor));
    };
    const core::Settings& settings = scene.after.settings;
    // Narrow, there is no room for more.
    std::string hand = "SERVING";
    if (columns.counts > 0 && (settings.service || settings.queue)) {
        hand = settings.workers == 1 ? "WORK" : "WORK ×" + std::to_string(settings.workers);
        hand += settings.queue ? " · QUEUE " + std::to_string(*settings.queue) : " · QUEUE";
    }
    add("server", "SERVER", columns.box + columns.boxWidth / 2, Anchor::middle);
    const double handWidth = textWidth(std::get<Text>(heading("hand", hand, {}).shape));
    if (handWidth <= columns.dotsWidth) add("hand", hand, columns.dots, Anchor::start);
    if (columns.shareWidth > 0)
        add("share", columns.counts > 0 ? "SHARE │ WEIGHT" : "SHARE", columns.share, Anchor::start);
    if (columns.counts > 0) {
        double x = columns.counts;
        // What failed at a server may have gone on to another.
        add("done", "DONE", x += columns.countWidth, Anchor::end);
        add("lost", settings.nextServer ? "FAILED" : "LOST", x += columns.countWidth, Anchor::end);
        add("mean", "MEAN", x + columns.countWidth, Anchor::end);
    }
}

}  // namespace

void addLanes(Figure& figure, const Scene& scene) {
    addHeadings(figure, scene);
    const std::uint64_t weights = weightsOf(scene.after);
    for (std::size_t i = 0; i < scene.size(); ++i) {
        const ServerId id = serverAt(i);
        figure.marks.push_back(Lane(scene, id).made(weights));
    }
}

namespace {

using core::Policy;

// Over the column: what is in its cells.
const char* titleOf(Policy policy) {
    switch (policy) {
        case Policy::random: return "RANDOM";
        case Policy::roundRobin: return "TURN";
        case Policy::weightedRoundRobin: return "LEFT IN BLOCK";
        case Policy::smoothWeightedRoundRobin: return "CURRENT WEIGHT";
        case Policy::dynamicWeightedRoundRobin: return "WEIGHT · CURRENT";
        case Policy::leastConnections: return "OPEN";
        case Policy::weightedLeastConnections: return "OPEN / WEIGHT";
        case Policy::twoChoices: return "DRAWN: OPEN";
        case Policy::ewma: return "LATENCY × OPEN";
        case Policy::sourceHash: return "HASH MOD N";
        case Policy::ringHash: return "AFTER THE HASH";
        case Policy::boundedHash: return "OPEN / BOUND";
        case Policy::maglev: return "ENTRIES";
    }
    return "";
}

// A server's place among those that may be picked, as source hash counts them.
std::size_t placeAmongUsable(const Scene& scene, const core::World& world, ServerId id) {
    std::size_t place = 0;
    for (std::uint16_t i = 0; i < id.index; ++i) {
        if (scene.usable(world, {i})) ++place;
    }
    return place;
}

// Whose turn it is after this step. In slow start a server lets it pass until it has put by a whole
// pick, which takes ten rounds at most.
std::optional<ServerId> nextInTurn(const Scene& scene) {
    const auto count = static_cast<std::uint16_t>(scene.size());
    const auto& last = scene.after.turn.last;
    std::uint16_t at = last ? *last : static_cast<std::uint16_t>(count - 1);
    for (std::int64_t round = 1; round <= 10; ++round) {
        for (std::uint16_t seen = 0; seen < count; ++seen) {
            at = static_cast<std::uint16_t>(at + 1 < count ? at + 1 : 0);
            const std::int64_t due =
                scene.after.servers[at].saved + round * core::warmth(scene.after, {at});
            if (scene.usable(scene.after, {at}) && due >= 1000) return ServerId{at};
        }
    }
    return std::nullopt;
}

std::string signedText(std::int64_t value) {
    return value < 0 ? "−" + std::to_string(-value) : std::to_string(value);
}

std::string openWords(std::uint32_t open) { return std::to_string(open) + " open"; }

class Scores {
public:
    explicit Scores(const Scene& scene)
        : scene_(scene),
          policy_(scene.after.settings.policy),
          last_(scene.picks.empty() ? nullptr : &scene.picks.back()),
          fastest_(core::fastestMean(scene.after)) {}

    // The text of a cell; empty: nothing to say of this server.
    std::string cell(ServerId id) const {
        const bool isOnePick = scene_.picks.size() == 1;
        if (!scene_.usable(isOnePick ? scene_.before : scene_.after, id) && !wins(id)) return "out";
        const core::Score* score = scene_.score(id);
        const core::Server& server = scene_.after.server(id);
        switch (policy_) {
            case Policy::random: return wins(id) ? "drawn" : "";
            case Policy::roundRobin: return turnWords(id);
            case Policy::weightedRoundRobin:
                return score ? score->text + (score->value == 1 ? ", its last" : "") : "";
            case Policy::smoothWeightedRoundRobin: return std::to_string(server.currentWeight);
            case Policy::dynamicWeightedRoundRobin:
                return std::to_string(core::dynamicWeight(server.cost, fastest_)) + " · " +
                       signedText(server.currentWeight);
            case Policy::leastConnections:
                return score ? loadWords(*score) : last_ ? "" : openWords(server.conns);
            case Policy::weightedLeastConnections:
                if (last_ && !score) return "– / " + weightNow(id);
                return std::to_string(score ? score->value.value_or(0) : server.conns) + " / " +
                       weightNow(id);
            case Policy::twoChoices:
                if (last_) return score ? loadWords(*score) : "not drawn";
                return "";
            case Policy::ewma:
                if (last_) return score ? costWords(*score) : "not drawn";
                return "";
            case Policy::sourceHash:
                return std::to_string(
                    placeAmongUsable(scene_, last_ ? scene_.before : scene_.after, id));
            case Policy::ringHash:
            case Policy::boundedHash: return score ? score->text : last_ ? "not reached" : "";
            case Policy::maglev: return score ? score->text : "";
        }
        return {};
    }

    bool wins(ServerId id) const { return last_ && last_->server == id; }
    bool isNext(ServerId id) const {
        return policy_ == Policy::roundRobin && !wins(id) && nextInTurn(scene_) == id;
    }
    // A server that the policy looked at and did not take.
    bool loses(ServerId id) const { return !wins(id) && scene_.score(id); }

private:
    // "3", or in slow start "3 at 10 %".
    static std::string loadWords(const core::Score& score) {
        return score.warmth == 1000 ? score.text + " open" : score.text;
    }

    static std::string costWords(const core::Score& score) {
        const std::string cost = score.value ? shortDuration(Duration(*score.value)) : "?";
        if (score.warmth == 1000) return cost;
        return cost + " at " + std::to_string(score.warmth / 10) + " %";
    }

    // What slow start leaves of its weight.
    std::string weightNow(ServerId id) const {
        const auto weight = static_cast<double>(scene_.after.server(id).weight);
        return text::decimal(weight * static_cast<double>(core::warmth(scene_.after, id)) / 1000,
                             1);
    }

    std::string turnWords(ServerId id) const {
        if (wins(id)) return "its turn";
        return isNext(id) ? "next" : "";
    }

    const Scene& scene_;
    Policy policy_;
    const Pick* last_;
    std::int64_t fastest_;  // of all, the mean of three answers
};

void addTitle(Figure& figure, const Scene& scene, const std::string& text) {
    Mark& mark = addMark(figure, "scores", Role::decoration, Layer::labels,
                         {scene.columns.score + scene.columns.scoreWidth / 2, scene.servers.y - 8});
    mark.add(heading("title", text, {}, Anchor::middle));
}

Mark cellMark(const Scene& scene, ServerId id, std::string description) {
    Mark mark = markAt({"score", scene.name(id)}, Role::note, Layer::labels,
                       {scene.columns.score, scene.middle(id)}, std::move(description));
    mark.of = {"server", scene.name(id)};
    return mark;
}

double cellHeight(const Scene& scene) { return std::min(26.0, scene.lane - 4); }

void addCells(Figure& figure, const Scene& scene) {
    const Scores scores(scene);
    addTitle(figure, scene, titleOf(scene.after.settings.policy));
    const double width = scene.columns.scoreWidth;
    for (std::size_t i = 0; i < scene.size(); ++i) {
        const ServerId id = serverAt(i);
        std::string text = scores.cell(id);
        if (text.empty()) continue;
        const bool wins = scores.wins(id);
        if (wins) text = "✓ " + text;
        Mark mark = cellMark(scene, id, scene.name(id) + ": " + text + '.');
        mark.lit = wins;
        if (scores.isNext(id)) mark.reveals = "picks";
        const bool plain = !wins && !scores.loses(id);
        const double height = cellHeight(scene);
        mark.add("ground", Box{{0, -height / 2, width, height}, height / 2},
                 wins ? outlined(Ink::accent.soft(), Ink::accent, 2)
                      : outlined(Ink::ground, Ink::line, 1));
        mark.label("text",
                   elided(text, width - 10, size::label, wins ? Weight::bold : Weight::medium),
                   {width / 2, 0}, size::label, wins ? Weight::bold : Weight::medium,
                   plain ? Ink::muted : Ink::text);
        figure.marks.push_back(std::move(mark));
    }
}

// Before, what it gains, the sum that is compared, and after the winner has paid. Of several picks
// in one step the last; what was before it is known if no failure took weight meanwhile.
struct Reckoning {
    std::optional<std::int64_t> before, gains, sum;
    std::int64_t after = 0;
};

Reckoning reckoningOf(const Scene& scene, ServerId id) {
    Reckoning row;
    row.after = scene.after.server(id).currentWeight;
    const core::Score* score = scene.score(id);
    if (!score) return row;
    row.sum = score->value.value_or(0);
    if (scene.picks.size() == 1) {
        row.before = scene.before.server(id).currentWeight;
        row.gains = *row.sum - *row.before;
        return row;
    }
    const core::Server& server = scene.after.server(id);
    if (server.effectiveWeight != server.weight || scene.after.settings.slowStart) return row;
    row.gains = server.weight;
    row.before = *row.sum - *row.gains;
    return row;
}

// What all gained together, which the winner pays; or, by the flaw, its own.
std::optional<std::int64_t> paidIn(const Scene& scene) {
    if (scene.picks.empty()) return std::nullopt;
    const Reckoning row = reckoningOf(scene, scene.picks.back().server);
    if (!row.sum) return std::nullopt;
    return *row.sum - row.after;
}

// Whether the numbers of a row stand apart at the usual size.
bool fitsColumn(const Reckoning& row, double column) {
    const auto fits = [column](std::optional<std::int64_t> number) {
        return !number || textWidth(signedText(*number), size::label, Weight::bold) <= column - 4;
    };
    return fits(row.before) && fits(row.sum) && fits(row.after);
}

void addRow(Figure& figure, const Scene& scene, ServerId id) {
    const Reckoning row = reckoningOf(scene, id);
    const bool wins = !scene.picks.empty() && scene.picks.back().server == id;
    const double column = scene.columns.scoreWidth / 4;
    const double height = cellHeight(scene);
    Mark mark = cellMark(scene, id,
                         scene.name(id) + " has the current weight " + signedText(row.after) + '.');
    mark.lit = wins;
    const double size = fitsColumn(row, column) ? size::label : size::small;
    const auto add = [&](const char* key, int at, const std::string& text, bool bold, Ink ink) {
        mark.label(key, elided(text, column + 4, size), {column * (at + 0.5), 0}, size,
                   bold ? Weight::bold : Weight::regular, ink);
    };
    mark.add(
        "ground", Box{{0, -height / 2, column * 4, height}, 7},
        wins ? outlined(Ink::accent.soft(), Ink::accent, 2) : outlined(Ink::ground, Ink::line, 1));
    if (row.before) add("before", 0, signedText(*row.before), false, Ink::muted);
    if (row.gains) add("gains", 1, "+" + signedText(*row.gains), false, Ink::muted);
    if (row.sum) {
        const std::string sum = signedText(*row.sum);
        const bool ticked = wins && textWidth("✓ " + sum, size::label, Weight::bold) <= column + 4;
        add("sum", 2, (ticked ? "✓ " : "") + sum, true, Ink::text);
    }
    if (!scene.usable(scene.after, id) && !row.sum) add("out", 2, "out", false, Ink::muted);
    add("after", 3, signedText(row.after), row.sum.has_value(), row.sum ? Ink::text : Ink::muted);
    figure.marks.push_back(std::move(mark));
}

void addReckoning(Figure& figure, const Scene& scene) {
    const double column = scene.columns.scoreWidth / 4;
    Mark& mark = addMark(figure, "scores", Role::note, Layer::labels,
                         {scene.columns.score, scene.servers.y - 8});
    const char* titles[] = {"WAS", "ADD", "SUM", "IS"};
    for (int i = 0; i < 4; ++i)
        mark.add(heading("title-" + std::to_string(i), titles[i], {column * (i + 0.5), 0},
                         Anchor::middle));
    for (std::size_t i = 0; i < scene.size(); ++i)
        addRow(figure, scene, serverAt(i));
    const auto paid = paidIn(scene);
    if (!paid) return;
    const bool wrong = scene.after.has(core::Flaw::ownWeight);
    const std::string text = "pays " + signedText(*paid) + (wrong ? ", its own" : ", the total");
    Mark& note = addMark(figure, "paid", Role::note, Layer::labels,
                         {scene.columns.score,
                          scene.servers.y + scene.lane * static_cast<double>(scene.size()) + 10},
                         "The winner " + text + '.');
    note.write("paid", "the highest wins and " + text, {}, size::small, Weight::medium,
               wrong ? Ink::no : Ink::muted);
}

}  // namespace

void addScores(Figure& figure, const Scene& scene) {
    const bool smooth = scene.after.settings.policy == Policy::smoothWeightedRoundRobin;
    smooth ? addReckoning(figure, scene) : addCells(figure, scene);
}

}  // namespace lockstep::figures::balance

// SPDX-License-Identifier: GPL-3.0-or-later
// Small server cards, each with its queue as a row of dots on the link in front of it.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "balance/topic.h"
#include "drawing/bounds.h"
#include "figures/balance/editing.h"
#include "figures/balance/scene.h"
#include "figures/kit/slider.h"

namespace lockstep::figures::balance {
namespace {

constexpr double minPitchForSlider = 84;
constexpr double minPitchForLabel = 54;
constexpr double minStackedCard = 34;  // a lower card has its name and its note on one line

// The requests per second that a server gets in the long run, if the settings alone decide that.
std::optional<double> offeredRate(const Scene& scene, ServerId id) {
    using enum core::Policy;
    const core::Settings& settings = scene.after.settings;
    const core::Policy policy = settings.policy;
    const bool isWeighted = policy == weightedRoundRobin || policy == smoothWeightedRoundRobin;
    const bool isFixed = isWeighted || policy == roundRobin || policy == random;
    if (!isFixed || !settings.arrivals || !settings.service || settings.slowStart ||
        settings.nextServer || settings.loop != core::Loop::open || scene.after.crashed ||
        scene.after.has(core::Flaw::ownWeight) || !scene.works(id) ||
        !scene.usable(scene.after, id))
        return std::nullopt;
    const auto turns = [&](ServerId one) {
        return isWeighted ? static_cast<double>(scene.after.server(one).weight) : 1;
    };
    double all = 0;
    for (std::size_t i = 0; i < scene.size(); ++i)
        if (scene.usable(scene.after, serverAt(i))) all += turns(serverAt(i));
    return static_cast<double>(*settings.arrivals) / 1e6 * turns(id) / all;
}

// Of the last picks that have left the load balancer. Empty while there are too few.
std::string recentShare(const Scene& scene, ServerId id) {
    const std::uint64_t window = 10 * std::max<std::size_t>(3, scene.size());
    std::uint64_t picked = scene.after.picked;
    for (const auto& [step, plan] : scene.moving) {
        for (const Hop& hop : plan.hops)
            if (hop.kind == Hop::Kind::send && step->age < hop.phase.start && picked > 0) --picked;
    }
    if (picked < window) return {};
    double count = 0;
    for (std::uint64_t pick = picked - window; pick < picked; ++pick)
        if (scene.after.picks[pick % core::picksKept] == id.index) ++count;
    return fmt::format("{:.0f}%", 100 * count / static_cast<double>(window));
}

// Above the queue: an overload, or else the server's share, or else its spare capacity.
void addLinkLabel(Mark& mark, const Scene& scene, const Layout& layout, ServerId id) {
    const core::World& world = scene.after;
    const std::optional<double> rate = offeredRate(scene, id);
    const double capacity = 1e6 * world.settings.workers /
                            std::max(1.0, static_cast<double>(meanServiceAt(world, id).count()));
    const bool isOverloaded = rate && *rate > capacity;
    const std::string share = scene.shows("shares") ? recentShare(scene, id) : "";
    std::vector<std::string> texts;
    if (rate && scene.shows("rates") &&
        (isOverloaded || (!scene.shows("shares") && scene.shows("capacity")))) {
        const std::string gets = "gets " + text::decimal(*rate, 1);
        const std::string finishes =
            (isOverloaded ? ", finishes " : ", could finish ") + text::decimal(capacity, 1);
        texts = {gets + " a second" + finishes, gets + "/s" + finishes, gets + "/s"};
    } else if (!share.empty()) {
        texts = {share};
        if (id.index == 0) texts.insert(texts.begin(), share + " of requests");
    }
    const double size = layout.cell.height > largestDot ? size::body : size::small;
    const std::string text =
        firstThatFits(texts, layout.card.x - layout.servers.x - 8, size, Weight::semibold);
    if (text.empty()) return;
    mark.label("label", revealing("mean.SERVER", text),
               {layout.queue.right() - 2, layout.queue.y - 9}, size, Weight::semibold,
               isOverloaded || !scene.works(id) ? Ink::no : Ink::muted, Anchor::end);
}

void addQueueNotes(Figure& figure, const Scene& scene, const Layout& layout, ServerId id) {
    const std::uint32_t open = scene.after.server(id).conns;
    Mark& mark = addMark(figure, {"requests", scene.name(id)}, Role::note, Layer::nodes,
                         layout.offsetOf(id), "The requests at " + scene.label(id) + '.');
    mark.add("area", Box{layout.queue, 5}, {});
    if (layout.pitch.height >= minPitchForLabel) addLinkLabel(mark, scene, layout, id);
    Mark& count = addMark(figure, {"connections", scene.name(id)}, Role::note, Layer::nodes,
                          layout.offsetOf(id),
                          revealing("active.SERVER", scene.label(id) + " has " +
                                                         text::count(open, "open request") + '.'));
    count.of = {"server", scene.name(id)};
    count.add("area", Box{layout.card, 5}, {});
    if (!layout.hasBars) return;
    Rect bar = grown(layout.queue, -2);
    bar.width *= std::min(1.0, open / static_cast<double>(layout.longest + layout.slots));
    bar.x = layout.queue.right() - bar.width;
    count.add("bar", Box{bar, 3}, filled(Ink::follower)).reveals = "active.SERVER";
}

// The service time or what is wrong, and then what sets the server apart in the pool.
std::vector<Phrase> smallCardNotes(const Scene& scene, ServerId id) {
    const core::World& world = scene.after;
    std::vector<Phrase> notes;
    if (!scene.works(id)) {
        notes.push_back(revealing("state.SERVER", world.up(id) ? "hung" : "crashed"));
    } else if (world.settings.service) {
        notes.push_back(revealing("mean.SERVER", shortTime(meanServiceAt(world, id))));
    }
    if (world.server(id).backup) notes.push_back(revealing("backup.SERVER", "backup"));
    if (hasWeights(world) && core::readsConfiguredWeights(world.settings.policy))
        notes.push_back(
            revealing("weight.SERVER", "weight " + std::to_string(world.server(id).weight)));
    return notes;
}

void addSmallCard(Figure& figure, const Scene& scene, const Layout& layout, ServerId id) {
    constexpr double lineHeight = 14;
    const Rect card = moved(layout.card, layout.offsetOf(id));
    const bool works = scene.works(id);
    const bool isSlow = scene.after.cluster.machine(id).slow > scene.after.server(id).speed;
    const Ink trouble = isSlow || !works ? Ink::no : Ink::none;
    Mark& mark = addMark(figure, {"server", scene.name(id)}, Role::node, Layer::nodes,
                         card.corner(), describe(scene.after, id));
    mark.add("body", Box{{0, 0, card.width, card.height}, std::min(9.0, card.height / 4)},
             outlined(works ? Ink::panel : Ink::ground, trouble ? trouble : Ink::follower, 1.6,
                      works ? Dash::solid : Dash::dashed));
    const double side = layout.workers.height;
    for (std::size_t i = 0; i < layout.slots; ++i)
        mark.add("worker" + std::to_string(i),
                 Circle{{side * (static_cast<double>(i) + 0.5), card.height / 2}, 0.35 * side},
                 stroked(Ink::line, 0.06 * side));
    const bool isStacked = card.height >= minStackedCard;
    std::vector<Phrase> notes = smallCardNotes(scene, id);
    notes.resize(std::min<std::size_t>(notes.size(), card.height >= 48 ? 2 : 1));
    const double left = card.width - layout.nameWidth;
    const double size = isStacked ? size::heading : size::label;
    const double room = isStacked ? layout.nameWidth - 6 : layout.nameWidth - 52;
    Point at{left + room / 2, card.height / 2};
    if (isStacked) at.y -= lineHeight / 2 * static_cast<double>(notes.size()) + 1;
    mark.label("name", scene.names.shortened(scene.label(id), room, size, Weight::bold), at, size,
               Weight::bold, Ink::text);
    at = isStacked ? at + Point{0, 2} : Point{card.width - 27, at.y};
    for (std::size_t i = 0; i < notes.size(); ++i) {
        if (isStacked) at.y += lineHeight;
        mark.label("note" + std::to_string(i), notes[i], at, size::small, Weight::semibold,
                   i == 0 && trouble ? trouble : Ink::muted);
    }
    if (!works && isStacked) addCrashBadge(mark, {card.width - 3, 4}, 6, "state.SERVER");
}

}  // namespace

Ink waitInk(const core::World& world, Duration waited) {
    constexpr Ink orange = Ink::series(1);
    const Duration service = meanService(world.settings);
    if (service.count() == 0 || waited < 2 * service) return Ink::follower;
    return waited < 3 * service ? orange : Ink::no;
}

void fillServedToken(Mark& mark) {
    const auto body = std::ranges::find(mark.parts, "body", &Part::key);
    const auto work = std::ranges::find(mark.parts, "work", &Part::key);
    if (work == mark.parts.end() || mark.find("text")) return;
    const double radius = boundsOf(*body).height / 2;
    body->shape = Circle{{}, 0.66 * radius};
    body->style = filled(work->style.stroke);
    work->shape = Arc{{}, 0.92 * radius};
    work->style = stroked(Ink::yes, 0.16 * radius);
}

void layOutLinkQueues(Layout& layout, const Scene& scene) {
    constexpr double pileWidth = 32;
    const core::Settings& settings = scene.after.settings;
    const double pitch = layout.pitch.height;
    const double y = layout.doorOf({}).y;
    const bool isNarrow = layout.servers.width < 300;
    const double height = std::min(isNarrow ? 48.0 : 56.0, pitch - std::min(6.0, pitch / 10));
    const double name = measureCards(scene).nameWidth;
    layout.nameWidth = height >= minStackedCard ? std::max(56.0, 1.4 * name + 8) : 1.2 * name + 58;
    layout.nameWidth = std::min(layout.nameWidth, 0.5 * layout.servers.width);
    const double side = std::min(isNarrow ? std::min(30.0, height) : height,
                                 0.3 * layout.servers.width / settings.workers);
    if ((settings.service || settings.queue) && settings.workers <= maxWorkerSlots &&
        side >= std::min(24.0, height))
        layout.slots = settings.workers;
    const double slots = side * static_cast<double>(layout.slots);
    const double width = std::max(slots, 10.0) + layout.nameWidth;
    layout.card = {layout.servers.right() - width, y - height / 2, width, height};
    layout.workers = {layout.card.x, y - side / 2, slots, side};

    const double share = pitch >= minPitchForLabel ? 0.44 : 0.62;
    const double cell = isNarrow ? 14 : std::clamp(std::floor(share * pitch), 14.0, 28.0);
    const double rows = isNarrow && pitch >= minPitchForSlider ? 2 : 1;
    const double right = layout.card.x - 5;
    const double columns = std::max(1.0, std::floor((right - layout.servers.x - pileWidth) / cell));
    layout.cell = {cell, cell};
    layout.queue = {right - columns * cell, y - rows * cell / 2, columns * cell, rows * cell};
    layout.hasNumbers = cell >= 22;
    layout.longest = longestQueue(scene, layout.slots);
    layout.hasBars = layout.longest > maxQueuedTokens(scene.after);
}

void addLinkQueues(Figure& figure, const Scene& scene, const Layout& layout) {
    constexpr double labelWidth = 34;
    const bool hasSliders = layout.pitch.height >= minPitchForSlider &&
                            scene.after.settings.service && scene.shows("speed");
    Mark labels = markAt("headings", Role::decoration, Layer::labels);
    labels.add("area", Box{layout.card, 0}, {});
    for (std::size_t i = 0; i < scene.size(); ++i) {
        const ServerId id = serverAt(i);
        addSmallCard(figure, scene, layout, id);
        addQueueNotes(figure, scene, layout, id);
        if (!hasSliders) continue;
        const Rect card = moved(layout.card, layout.offsetOf(id));
        const Rect track{card.x + labelWidth, card.bottom() + 3, card.width - labelWidth,
                         sliderHeight};
        addMuted(labels, std::to_string(i), "speed", {card.x, track.center().y}, Anchor::start);
        addSpeedSlider(figure, scene, id, track);
    }
    figure.marks.push_back(std::move(labels));
}

}  // namespace lockstep::figures::balance

// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/clocks/icons.h"

#include <algorithm>

#include "drawing/bounds.h"
#include "figures/kit/legend.h"
#include "figures/kit/sequence.h"

namespace lockstep::figures::clocks {
namespace {

std::function<void(Mark&)> dot(Ink ink) {
    return [=](Mark& mark) {
        mark.add("dot", Circle{{}, 13}, outlined(ink.soft(), ink, 2));
        mark.label("lamport", "4", {}, size::body, Weight::bold, Ink::text);
    };
}

std::function<void(Mark&)> band(Causality causality) {
    return [=](Mark& mark) { addCausalBand(mark, causality, {-34, 0}, {34, 0}); };
}

// Its place is the middle of its left edge.
Mark causalLegend(const std::vector<std::string>& labels) {
    constexpr double sampleWidth = 22;
    constexpr Causality kinds[] = {Causality::past, Causality::future, Causality::none};
    Mark mark = markAt("causal-legend", Role::decoration, Layer::labels);
    mark.add("ground", Box{}, filled(Ink::ground));
    double x = 6;
    for (std::size_t i = 0; i < labels.size(); ++i) {
        Mark entry;
        if (kinds[i] == Causality::none) {
            entry.add("line", segment({x, 0}, {x + sampleWidth, 0}), stroked(Ink::follower, 1.5));
        } else {
            addCausalBand(entry, kinds[i], {x, 0}, {x + sampleWidth, 0});
        }
        x += sampleWidth + 9;
        entry.label("text", labels[i], {x, 0}, size::small, Weight::medium, Ink::text,
                    Anchor::start);
        x += textWidth(labels[i], size::small, Weight::medium) + 16;
        for (Part& part : entry.parts) {
            part.key += std::to_string(i);
            mark.parts.push_back(std::move(part));
        }
    }
    mark.parts.front().shape = Box{{0, -9, x - 10, 18}, 4};
    return mark;
}

}  // namespace

void addCausalLegend(Figure& figure, const std::string& event, const Rect& row) {
    std::vector<Rect> taken;
    std::vector<double> starts{row.x};
    for (const Mark& mark : figure.marks) {
        if (mark.role != Role::note || !contains(row, boundsOf(mark).center())) continue;
        taken.push_back(boundsOf(mark));
        starts.push_back(taken.back().right() + 12);
    }
    const auto fit = [&](Mark& mark) {
        const double width = boundsOf(mark).width;
        for (const double x : starts) {
            const auto isInTheWay = [&](const Rect& other) {
                return other.x < x + width && x < other.right();
            };
            if (x + width > row.right() || std::any_of(taken.begin(), taken.end(), isInTheWay))
                continue;
            mark.place = {x, row.center().y};
            return true;
        }
        mark.place = {row.x, row.center().y};
        return false;
    };
    Mark legend = causalLegend(
        {"happened before " + event, "happened after " + event, "concurrent with " + event});
    if (!fit(legend)) {
        legend = causalLegend({"past", "future", "concurrent"});
        fit(legend);
    }
    figure.marks.push_back(std::move(legend));
}

Figure clocksLegend(Size room) {
    const auto cut = [](Mark& mark) {
        mark.add("line", segment({0, -16}, {0, 16}), stroked(Ink::yes, 2.6));
    };
    const auto number = [](const char* text) {
        return [=](Mark& mark) {
            mark.add(code("number", text, {0, 4}, size::small, Ink::text, Anchor::middle));
        };
    };
    return legendOf("time and ordering",
                    {{"EVENTS",
                      {{"Event", "a number inside is its Lamport timestamp", dot(Ink::request)},
                       {"Vector clock", "one entry for each process", number("[2 5 1]")},
                       {"Hybrid clock", "a time in ms and a counter", number("10.6")},
                       {"Cut", "solid if consistent, dashed if not", cut}}},
                     {"POINT AT AN EVENT",
                      {{"Causal past", "events that happened before it", band(Causality::past)},
                       {"Causal future", "events that it happened before", band(Causality::future)},
                       {"Concurrent", "neither before nor after it", dot(Ink::request)}}}},
                    room);
}

// Messages between the lines of three processes.
void emblem(Mark& mark) {
    for (int i = -1; i <= 1; ++i)
        mark.add("line" + std::to_string(i + 1), segment({40.0 * i, -34}, {40.0 * i, 34}),
                 stroked(Ink::muted, 2.2));
    const std::pair<Point, Point> messages[] = {{{-40, -24}, {0, -6}}, {{0, 6}, {40, 24}}};
    for (const auto& [from, to] : messages) {
        const std::string key = std::to_string(mark.parts.size());
        mark.add("way" + key, segment(from, to), stroked(Ink::request, 2.4));
        mark.add("head" + key, arrowHead(between(from, to, 0.8), to - from, 12, 11),
                 filled(Ink::request));
        mark.add("sent" + key, Circle{from, 6}, filled(Ink::text));
        mark.add("taken" + key, Circle{to, 6}, filled(Ink::text));
    }
    mark.add("apart", Circle{{40, -18}, 6}, filled(Ink::accent));
}

}  // namespace lockstep::figures::clocks

// SPDX-License-Identifier: GPL-3.0-or-later
// The score: speed against false alarms. Nobody in the picture could know it.
#include "detector/score.h"
#include "detector/phi.h"
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

using core::Detector;

constexpr double rowHeight = 21;
constexpr double scoreHead = 26;

struct ScoreRow {
    std::string name;
    Detector by{};
};

std::vector<ScoreRow> rowsOf(const World& world, bool brief) {
    if (world.isSwim()) return {{"SWIM", Detector::swim}};
    const ScoreRow timeout{"Timeout of " + toText(timeoutInForce(world)), Detector::timeout};
    if (brief) return {timeout};
    return {timeout,
            {"Phi at " + text::decimal(core::thresholdOf(world.settings), 1), Detector::phi}};
}

std::string countOf(std::uint32_t count, const char* one, const char* many) {
    return std::to_string(count) + ' ' + (count == 1 ? one : many);
}

}  // namespace

double scoreHeight(const World& world, bool brief) {
    return scoreHead + rowHeight * static_cast<double>(rowsOf(world, brief).size());
}

void addScore(Figure& figure, const World& world, const Rect& area, bool brief) {
    Mark& mark = addMark(figure, "score", Role::note, area.corner());
    mark.add("rule", segment({0, 2}, {area.width, 2}), stroked(Ink::line, 1));
    mark.add(heading("title", "SCORE", {0, 18}));
    const double found = (brief ? 0.39 : 0.3) * area.width;
    const double wrong = (brief ? 0.71 : 0.6) * area.width;
    mark.add(heading("found", brief ? "CRASH FOUND" : "CRASHES FOUND AFTER", {found, 18}));
    mark.add(heading("wrong", "FALSE ALARMS", {wrong, 18}));
    double y = scoreHead + 14;
    for (const ScoreRow& row : rowsOf(world, brief)) {
        const auto time = core::detectionTime(world, row.by);
        const std::string took = time ? shortTime(*time) + " on average" : "no crash found yet";
        const std::uint32_t alarms = world.score(row.by).falseAlarms;
        std::string words = alarms == 0 ? "none"
                                        : countOf(alarms, "server suspected that was up",
                                                  "suspicions of servers that were up");
        if (row.by == Detector::swim && world.falseDeaths > 0)
            words += ", " + std::to_string(world.falseDeaths) + " declared dead";
        const std::string after = time ? "after " + shortTime(*time) : "–";
        mark.write("name-" + row.name, row.name, {0, y}, size::body, Weight::semibold, Ink::text);
        mark.write("found-" + row.name, brief ? after : took, {found, y}, size::body,
                   Weight::regular, time ? Ink::text : Ink::muted);
        mark.write("wrong-" + row.name, brief ? std::to_string(alarms) : words, {wrong, y},
                   size::body, brief ? Weight::bold : Weight::regular,
                   alarms > 0 ? Ink::no : Ink::muted);
        mark.description +=
            (mark.description.empty() ? "" : " ") + row.name + ": " + took + ", " + words + '.';
        y += rowHeight;
    }
}

}  // namespace lockstep::figures::detector

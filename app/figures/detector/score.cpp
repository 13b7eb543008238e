// SPDX-License-Identifier: GPL-3.0-or-later
// The score: speed against false alarms. Nobody in the picture could know it.
#include "detector/score.h"
#include "detector/phi.h"
#include "figures/detector/scene.h"

namespace lockstep::figures::detector {
namespace {

using core::Detector;

// Where the columns begin, as fractions of the width.
constexpr double delayColumn = 0.38;
constexpr double alarmsColumn = 0.7;

void addScoreRow(Mark& mark, const World& world, Detector by, const std::string& name, double y,
                 double width) {
    const auto time = core::detectionTime(world, by);
    const std::string delay = time ? shortTime(*time) + " on average" : "no crash found";
    const std::uint32_t alarms = world.score(by).falseAlarms;
    std::string deaths;
    if (by == Detector::swim && world.falseDeaths > 0)
        deaths = " (" + std::to_string(world.falseDeaths) + " declared dead)";
    std::string count = std::to_string(alarms);
    if (textWidth(count + deaths, size::body) <= (1 - alarmsColumn) * width) count += deaths;
    const std::string key = std::to_string(static_cast<int>(by));
    mark.write("name-" + key, name, {0, y}, size::body, Weight::semibold, Ink::text);
    mark.write("delay-" + key, delay, {delayColumn * width, y}, size::body, Weight::regular,
               time ? Ink::text : Ink::muted);
    mark.write("alarms-" + key, count, {alarmsColumn * width, y}, size::body, Weight::regular,
               alarms > 0 ? Ink::no : Ink::muted);
    mark.description +=
        ' ' + name + ": " + delay + ", " + text::count(alarms, "false alarm") + deaths + '.';
}

}  // namespace

void addScore(Figure& figure, const Moment& moment, const Rect& area) {
    const World& world = moment.after->as<World>();
    const double width = std::min(area.width, 640.0);
    Mark& mark = addMark(figure, "score", Role::note, area.corner(), "Score.");
    mark.add("rule", segment({0, 2}, {area.width, 2}), stroked(Ink::line, 1));
    mark.add(heading("title", "SCORE", {0, 18}));
    mark.add(heading("delay", "DETECTION TIME", {delayColumn * width, 18}));
    mark.add(heading("alarms", "FALSE ALARMS", {alarmsColumn * width, 18}));
    if (world.isSwim()) return addScoreRow(mark, world, Detector::swim, "SWIM", 40, width);
    addScoreRow(mark, world, Detector::timeout, "Timeout of " + toText(timeoutInForce(world)), 40,
                width);
    addScoreRow(mark, world, Detector::phi,
                "Phi at " + text::decimal(core::thresholdOf(world.settings), 1), 61, width);
}

}  // namespace lockstep::figures::detector

// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs: in a line from left to right, the first one nearest to the workers, and with those who
// work on them. A job keeps its mark, so that it is seen to move.
#include <fmt/core.h>

#include <cmath>

#include "figures/scale/scene.h"

namespace lockstep::figures::scale {
namespace {

constexpr std::size_t mostWorkersDrawn = 120;
constexpr Size jobSize{38, 22};
constexpr double jobPitch = 42;
constexpr double rowPitch = 28;

// The workers in rows of equal length, on the right.
struct Grid {
    Rect area;
    std::size_t columns = 1;
    std::size_t rows = 1;
    double pitch = 0;

    Point placeOf(std::size_t worker) const {
        const double left = area.right() - pitch * static_cast<double>(columns);
        const double top = area.center().y - pitch * static_cast<double>(rows) / 2;
        return {left + pitch * (static_cast<double>(worker % columns) + 0.5),
                top + pitch * (static_cast<double>(worker / columns) + 0.5)};
    }
    double left() const { return area.right() - pitch * static_cast<double>(columns); }
    double radius() const { return std::min(pitch / 2 - 5, 27.0); }
};

Grid gridOf(const Rect& area, std::size_t workers, bool oneColumn) {
    Grid best;
    for (std::size_t columns = 1; columns <= workers; ++columns) {
        const std::size_t rows = (workers + columns - 1) / columns;
        const double pitch = std::min({area.width / static_cast<double>(columns),
                                       area.height / static_cast<double>(rows), 84.0});
        if (pitch > best.pitch + 1e-9) best = {area, columns, rows, pitch};
        if (oneColumn) break;
    }
    return best;
}

void addJob(Figure& figure, const Step& step, core::Slot slot, Point at, double scale) {
    const core::Job& job = step.after.jobs[slot];
    const std::string number = std::to_string(job.number);
    const lockstep::Duration age = step.after.cluster.now - job.arrived;
    Mark& mark = addMark(figure, {"job", job.number}, Role::entry, Layer::front, at,
                         "Job " + number + " came " + toText(age) + " ago.");
    mark.lit = job.number > step.before.arrived;
    // Long waits are seen from afar.
    const bool old = age > 10 * step.after.settings.service;
    const Ink ink = old ? Ink::no : Ink::request;
    const Rect box = around({}, {jobSize.width * scale, jobSize.height * scale});
    mark.add("box", Box{box, 4 * scale}, outlined(ink.soft(), ink, mark.lit ? 2.4 : 1.4));
    // Five digits fit, which is enough to tell neighbors apart.
    const std::string shown =
        job.number < 100'000 ? number : fmt::format("{:05}", job.number % 100'000);
    if (scale >= 0.95) mark.label("number", shown, {}, size::small, Weight::medium, Ink::text);
}

void addWorker(Figure& figure, const Step& step, const Grid& grid, std::size_t number) {
    const core::Worker& worker = step.after.workers[number];
    const bool works = worker.job != core::noSlot;
    const std::string name = std::to_string(number + 1);
    const double radius = grid.radius();
    Mark& mark = addMark(
        figure, {"worker", number + 1}, Role::note, Layer::nodes, grid.placeOf(number),
        "Worker " + name +
            (works
                 ? " is at work on job " + std::to_string(step.after.jobs[worker.job].number) + '.'
                 : " is free."));
    const Ink ink = works ? Ink::leader : Ink::follower;
    mark.add(
        "body", Circle{{}, radius},
        outlined(works ? ink.soft() : Ink::panel, ink, 1.6, works ? Dash::solid : Dash::dashed));
    if (!works) return;
    const Timer* end = step.after.ends.find(static_cast<std::uint32_t>(number));
    if (end) {
        Part ring = part("left", Arc{{}, radius, 0, 360}, stroked(ink, std::min(4.0, radius / 4)));
        ring.countdown = Countdown{end->started.count(), end->due.count()};
        mark.add(std::move(ring));
    }
    const double scale = std::min(1.0, 1.68 * radius / jobSize.width);
    addJob(figure, step, worker.job, grid.placeOf(number), scale);
}

// From the workers to the left, then in rows below each other.
void addLine(Figure& figure, const Step& step, const core::Line& line, const Rect& area,
             const ItemId& moreId) {
    const auto columns = static_cast<std::size_t>(std::max(1.0, area.width / jobPitch));
    const auto rows = static_cast<std::size_t>(std::max(1.0, area.height / rowPitch));
    const std::size_t shown = std::min<std::size_t>(line.waiting, columns * rows);
    const std::size_t used = std::min(rows, (shown + columns - 1) / columns);
    const double top = area.center().y - rowPitch * static_cast<double>(used) / 2;
    core::Slot slot = line.firstWaiting;
    for (std::size_t i = 0; i < shown; ++i, slot = step.after.jobs[slot].next) {
        const double column = static_cast<double>(i % columns) + 0.5;
        const double row = static_cast<double>(i / columns) + 0.5;
        addJob(figure, step, slot, {area.right() - jobPitch * column, top + rowPitch * row}, 1);
    }
    if (line.waiting <= shown) return;
    const std::string words = "and " + std::to_string(line.waiting - shown) + " more";
    Mark& mark = addMark(figure, moreId, Role::note, {area.x, area.bottom() + 12}, words);
    mark.write("words", words, {}, size::small, Weight::semibold, Ink::no);
}

std::string sourceWords(const core::Settings& settings) {
    if (settings.arrivals)
        return text::decimal(static_cast<double>(*settings.arrivals) / 1e6, 2) +
               " jobs come in a second";
    if (settings.clients)
        return std::to_string(*settings.clients) + (*settings.clients == 1
                                                        ? " client waits for its answer"
                                                        : " clients wait for their answers");
    return "jobs come by hand";
}

}  // namespace

void addJobs(Figure& figure, const Step& step, const Rect& area) {
    const World& world = step.after;
    Mark& head =
        addMark(figure, "source", Role::note, area.corner(),
                sourceWords(world.settings) + ", " + std::to_string(world.waiting) + " wait.");
    head.add(heading("title", "WAITING: " + std::to_string(world.waiting), {0, 12}));
    head.write("source", sourceWords(world.settings), {0, 30}, size::label, Weight::medium,
               Ink::muted);
    // A worker that was taken away is seen until it has nothing left to do.
    std::size_t present = world.workers.size();
    while (present > world.settings.workers && world.workers[present - 1].job == core::noSlot &&
           world.workers[present - 1].line.waiting == 0)
        --present;
    const std::size_t there = std::min(present, mostWorkersDrawn);
    const bool own = world.has(core::Flaw::ownQueues);
    const Rect room{area.x + area.width * 0.55, area.y + 22, area.width * 0.45, area.height - 22};
    const Grid grid = gridOf(room, there, own);
    Mark& title = addMark(figure, "workers", Role::decoration, {area.right(), area.y});
    const std::string hidden =
        present > there ? ", " + std::to_string(there) + " OF THEM HERE" : std::string();
    title.add(heading("title",
                      "AT WORK: " + std::to_string(world.working) + " OF " +
                          std::to_string(world.settings.workers) + hidden,
                      {0, 12}, Anchor::end));
    const double right = grid.left() - 16;
    const double left = area.x + 8;
    for (std::size_t i = 0; i < there; ++i) {
        addWorker(figure, step, grid, i);
        const core::Line& line = world.workers[i].line;
        const double y = grid.placeOf(i).y;
        if (line.waiting > 0)
            addLine(figure, step, line, {left, y - rowPitch / 2, right - left, rowPitch},
                    {"more", i + 1});
    }
    if (!own && world.line.waiting == 0) {
        Mark& way = addMark(figure, "way", Role::decoration, Layer::backdrop, {0, room.center().y});
        way.add("line", segment({left, 0}, {right, 0}), stroked(Ink::muted, 1.6, Dash::dotted));
        way.add("tip", arrowHead({right + 4, 0}, {1, 0}, 10, 10), filled(Ink::muted));
    }
    addLine(figure, step, world.line, {left, area.y + 40, right - left, area.height - 58}, "more");
}

}  // namespace lockstep::figures::scale

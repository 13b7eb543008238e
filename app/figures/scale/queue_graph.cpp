// SPDX-License-Identifier: GPL-3.0-or-later
// Jobs move from their source through a queue to a worker, and on to "Done". A job keeps its mark,
// so it slides from each place to the next.
#include <fmt/format.h>

#include "figures/kit/count.h"
#include "figures/scale/scene.h"

namespace lockstep::figures::scale {
namespace {

constexpr std::size_t maxWorkersDrawn = 120;
constexpr double slotWidth = 42;  // for one job, in a queue or in front of a worker
constexpr double minSlotWidth = 6;
constexpr double maxJobHeight = 44;
constexpr double captionLine = 20;
constexpr double loopHeight = 24;
constexpr double minOwnQueuePitch = 16;

// The workers in rows of equal length.
struct WorkerGrid {
    std::size_t count = 1;
    std::size_t columns = 1;
    Size cell;
    double radius = 0;
    bool hasSlots = true;  // otherwise a job is drawn inside its worker
    Rect bounds = {};

    std::size_t rows() const { return (count + columns - 1) / columns; }
    Point workerAt(std::size_t index) const {
        const std::size_t row = index / columns;
        return {bounds.x + cell.width * static_cast<double>(index % columns + 1) -
                    (hasSlots ? radius + 4 : cell.width / 2),
                bounds.y + cell.height * (static_cast<double>(row) + 0.5)};
    }
    Rect jobAt(std::size_t index) const {
        if (!hasSlots) return around(workerAt(index), {radius, radius});
        return around(workerAt(index) - Point{radius + 3 + slotWidth / 2, 0},
                      {slotWidth - 4, std::min({maxJobHeight, 1.5 * radius, 14 + 0.7 * radius})});
    }
};

WorkerGrid gridWith(Size room, std::size_t count, std::size_t columns, bool hasSlots,
                    double maxRadius) {
    WorkerGrid grid{count, columns, {}, 0, hasSlots};
    const double height = room.height / static_cast<double>(grid.rows());
    const double extra = hasSlots ? slotWidth + 10 : 3;
    grid.radius = std::min({height / 2 - std::min(4.0, height / 12),
                            (room.width / static_cast<double>(columns) - extra) / 2, maxRadius});
    grid.cell = {2 * grid.radius + extra,
                 std::min(height, count == 1 ? 2 * grid.radius + 6 : 3 * grid.radius)};
    return grid;
}

// One column if the workers fit. Otherwise the grid with the largest nodes.
WorkerGrid chooseGrid(Size room, std::size_t count, bool needsOneColumn, double maxRadius) {
    constexpr double minColumnRadius = 15;
    constexpr double minSlotRadius = 11;
    WorkerGrid best = gridWith(room, count, 1, true, maxRadius);
    if (needsOneColumn || best.radius >= minColumnRadius) return best;
    for (const bool hasSlots : {true, false}) {
        for (std::size_t columns = 2; columns <= count; ++columns) {
            const WorkerGrid grid = gridWith(room, count, columns, hasSlots, maxRadius);
            if (grid.radius > best.radius) best = grid;
        }
        if (best.radius >= minSlotRadius) break;
    }
    return best;
}

GraphNode sourceNode(const World& world) {
    const core::Settings& settings = world.settings;
    GraphNode node{{}, 0, world.setup->label("Users")};
    std::vector<std::string> load;
    if (settings.clients) load.push_back(text::count(*settings.clients, "client"));
    if (settings.arrivals)
        load.push_back(text::decimal(static_cast<double>(*settings.arrivals) / 1e6, 2) + " jobs/s");
    // With both kinds of load, the clients take the place of the name.
    if (load.size() == 2) node.name = load.front();
    if (!load.empty()) node.state = (load.size() == 2 ? "+" : "") + load.back();
    return node;
}

// A worker that was removed stays visible until it has nothing left to do.
std::size_t workersPresent(const World& world) {
    std::size_t present = world.workers.size();
    while (present > world.settings.workers && world.workers[present - 1].job == core::noSlot &&
           world.workers[present - 1].line.waiting == 0)
        --present;
    return present;
}

class QueueGraph {
public:
    QueueGraph(Figure& figure, const Step& step, const Rect& area)
        : figure_(figure),
          step_(step),
          world_(step.after),
          area_(area),
          hasOwnQueues_(world_.has(core::Flaw::ownQueues)),
          source_(sourceNode(world_)) {
        const double height =
            area.height - 2 * captionLine - (world_.settings.clients ? loopHeight : 0);
        const double y = area.y + captionLine + height / 2;
        const double radius = std::clamp(std::min(area.width * 0.072, height * 0.42), 28.0, 46.0);
        const double sourceWidth = std::max({2 * radius, pillSize(source_.state.text).width,
                                             textWidth(source_.name, size::small, Weight::bold)});
        source_.center = {area.x + sourceWidth / 2, y};
        source_.radius = radius;
        done_ = {{area.right() - radius - 2, y}, radius - 2, step.label("Done")};

        std::size_t count = std::min(workersPresent(world_), maxWorkersDrawn);
        if (hasOwnQueues_)
            count = std::min(count, static_cast<std::size_t>(height / minOwnQueuePitch));
        grid_ = chooseGrid({area.width * 0.38, height}, count, hasOwnQueues_, radius);
        // Links that fan out to several workers need more room.
        const bool fansOut = grid_.columns == 1 && count > 1;
        const double gap = fansOut ? (area.width - 200) * 0.13 : area.width * 0.04;
        const Size used{grid_.cell.width * static_cast<double>(grid_.columns),
                        grid_.cell.height * static_cast<double>(grid_.rows())};
        grid_.bounds = {done_.center.x - done_.radius - gap - used.width, y - used.height / 2,
                        used.width, used.height};
        queueLeft_ = source_.center.x + radius + (hasOwnQueues_ ? gap : area.width * 0.04);
        queueRight_ = grid_.bounds.x - (hasOwnQueues_ ? 8 : gap);
    }

    void draw() {
        addLinks();
        addEnds();
        addWorkerCaptions();
        for (std::size_t i = 0; i < grid_.count; ++i) {
            addWorker(i);
            if (hasOwnQueues_) addOwnQueue(i);
        }
        addSharedQueue();
        if (world_.settings.clients) addResponseLoop();
    }

private:
    void addLinks() {
        const double y = source_.center.y;
        const Point start{source_.center.x + source_.radius, y};
        const Point end{done_.center.x - done_.radius - 7, y};
        Mark& mark = addMark(figure_, "links", Role::decoration, Layer::backdrop);
        Path path;
        const auto addArrow = [&](const std::string& key, Point tip) {
            mark.add(key, arrowHead(tip, {1, 0}, 9, 9), filled(Ink::muted));
        };
        if (!hasOwnQueues_) path.moveTo(start).lineTo({queueLeft_, y});
        if (grid_.columns > 1) {
            path.moveTo({queueRight_, y}).lineTo({grid_.bounds.x, y});
            path.moveTo({grid_.bounds.right(), y}).lineTo(end);
            addCard(mark, grown(grid_.bounds, 2));
        }
        for (std::size_t i = 0; grid_.columns == 1 && i < grid_.count; ++i) {
            const Point worker = grid_.workerAt(i);
            if (hasOwnQueues_) addCurvedLink(path, start, {queueLeft_, worker.y});
            addCurvedLink(path, {queueRight_, hasOwnQueues_ ? worker.y : y},
                          {grid_.jobAt(i).x, worker.y});
            addCurvedLink(path, worker + Point{grid_.radius, 0}, end);
        }
        mark.add("lines", path, stroked(Ink::line, 1.8));
        if (!hasOwnQueues_) addArrow("arrive", {queueLeft_ - 6, y});
        addArrow("leave", end + Point{1, 0});
    }

    void addEnds() {
        addNode(figure_, "source", source_, text::count(world_.arrived, "job") + " so far.").role =
            Role::note;
        const std::string finished = text::grouped(world_.totals.finished);
        const std::string count = finished + ' ' + text::noun(world_.totals.finished, "job");
        Mark& done =
            addNode(figure_, "done", done_, revealing("finished", count, "Jobs") + " finished.");
        done.role = Role::note;
        const Phrase label = revealing("finished", count);
        const double overhang = textWidth(count, size::small) / 2 - done_.radius;
        addMuted(done, "count", label, {-std::max(0.0, overhang), done_.radius + 11});
    }

    void addWorkerCaptions() {
        const core::Settings& settings = world_.settings;
        const Rect& bounds = grid_.bounds;
        const std::uint32_t workers = std::max(settings.workers, world_.working);
        const std::string busy = workers == 1
                                     ? "1 worker"
                                     : fmt::format("{} of {} workers {}", world_.working, workers,
                                                   isStalled() ? "stalled" : "busy");
        const std::string shown = grid_.count < workersPresent(world_)
                                      ? fmt::format(" ({} shown)", grid_.count)
                                      : std::string();
        const double halfWidth = textWidth(busy + shown, size::label, Weight::semibold) / 2;
        const double x = std::min(bounds.center().x, area_.right() - halfWidth);
        addMark(figure_, "workers", Role::note, {x, bounds.y - captionLine / 2 - 1},
                revealing("working", busy, "The workers") + '.')
            .label("busy", revealing("working", busy, "Workers") + shown, {}, size::label,
                   Weight::semibold, Ink::text);
        const std::string service =
            (isErlang(world_) ? "mean " : "") + shortTime(settings.service) + " per job";
        // Keeps clear of the count below the "Done" node.
        const double right = std::min(bounds.center().x + textWidth(service, size::small) / 2,
                                      done_.center.x - done_.radius - 12);
        addMark(figure_, "service", Role::note, {right, bounds.bottom() + captionLine / 2 + 1},
                "Service time: " + service + '.')
            .label("time", service, {}, size::small, Weight::regular, Ink::muted, Anchor::end);
    }

    bool isStalled() const { return world_.stalledUntil > world_.cluster.now; }

    void addWorker(std::size_t index) {
        const auto number = static_cast<std::uint32_t>(index);
        const core::Slot slot = world_.workers[index].job;
        const bool isIdle = slot == core::noSlot;
        const std::string activity =
            isIdle ? " is idle." : fmt::format(" is running job {}.", world_.jobs[slot].number);
        const char* state = isStalled() ? "stalled" : isIdle ? "idle" : "busy";
        Mark& mark = addWorkerNode(figure_, world_, {"worker", index + 1},
                                   {number, grid_.workerAt(index), grid_.radius, isIdle, state},
                                   workerName(world_, number) + activity);
        if (!isIdle && !grid_.hasSlots) mark.parts.resize(1);  // the job would cover its name
        if (const Timer* end = world_.ends.find(number)) {
            mark.add("left", Arc{{}, grid_.radius},
                     stroked(isStalled() ? Ink::no : Ink::leader, std::min(5.0, grid_.radius / 4)))
                .countdown = countdownOf(*end);
        }
        // A worker that is idle while jobs wait is the cause of avoidable delay.
        if (isIdle && world_.waiting > 0) mark.parts.front().style.fill = Ink::lit;
        if (isIdle) {
            addEmptySlot(index);
        } else {
            addJob(world_.jobs[slot], grid_.jobAt(index));
        }
        addFinishedJob(index);
    }

    void addEmptySlot(std::size_t index) {
        if (!grid_.hasSlots) return;
        const Rect box = grid_.jobAt(index);
        Mark& mark = addMark(figure_, {"slot", index + 1}, Role::decoration, Layer::links);
        mark.add("box", Box{box, 4}, outlined(Ink::ground, Ink::muted, 1.2, Dash::dashed));
        if (grid_.radius < 26 && box.height >= size::small + 2)
            addMuted(mark, "idle", "idle", box.center()).reveals = "working";
    }

    // The job that this step finished slides into the "Done" node.
    void addFinishedJob(std::size_t index) {
        const World& before = step_.before;
        if (index >= before.workers.size() || before.workers[index].job == core::noSlot) return;
        const core::Slot slot = before.workers[index].job;
        const std::uint32_t number = before.jobs[slot].number;
        if (world_.jobs[slot].number == number) return;
        Mark& mark = addMark(figure_, {"job", number}, Role::entry, Layer::front,
                             onCircle(done_.center, done_.radius, -45),
                             fmt::format("Job {} has finished.", number));
        addVerdictDisc(mark, {}, 9, Ink::yes);
    }

    void addJob(const core::Job& job, const Rect& box) {
        const Duration age = world_.cluster.now - job.arrived;
        Mark& mark = addMark(figure_, {"job", job.number}, Role::entry, Layer::front, box.center(),
                             fmt::format("Job {} arrived {} ago.", job.number, toText(age)));
        mark.lit = job.number > step_.before.arrived;
        if (mark.lit) mark.flight = Flight{source_.center, mark.place, figure_.time, figure_.time};
        const Ink ink = age > 10 * world_.settings.service ? Ink::no : Ink::request;
        mark.add("box", Box{around({}, {box.width, box.height}), std::min(4.0, box.width / 4)},
                 outlined(ink.soft(), ink, std::min(1.6, box.width / 4)));
        if (box.width < slotWidth - 5 || box.height < size::small + 2) return;
        // Five digits fit, which is enough to tell neighbors apart.
        const std::string number = job.number < 100'000
                                       ? std::to_string(job.number)
                                       : fmt::format("{:05}", job.number % 100'000);
        mark.label("number", number, {}, size::small, Weight::medium, Ink::text);
    }

    // The front of the queue is on the right. Jobs get narrower as the queue fills up.
    void addWaitingJobs(const ItemId& id, const core::Line& line, const Rect& box) {
        const double height = box.height - std::min(10.0, box.height / 4);
        std::uint32_t longest = 0;
        for (std::size_t i = 0; i < grid_.count; ++i)
            longest = std::max(longest, world_.workers[i].line.waiting);
        const CountGrid grid({around(box.center(), {box.width - 6, height}),
                              line.waiting,
                              {minSlotWidth, height},
                              {slotWidth, height},
                              CountAlign::right,
                              0,
                              longest});
        const Size card{grid.cell().width - std::min(4.0, grid.cell().width / 4), height};
        core::Slot slot = line.firstWaiting;
        for (std::size_t i = 0; i < grid.shown(); ++i, slot = world_.jobs[slot].next)
            addJob(world_.jobs[slot], around(grid.center(i), card));
        grid.addRest(figure_, id.child("more"), "waiting");
    }

    Rect queueAt(double y, double height) const {
        return {queueLeft_, y - height / 2, queueRight_ - queueLeft_, height};
    }

    Mark& addQueueBox(ItemId id, const Rect& box, Phrase description) {
        Mark& mark =
            addMark(figure_, std::move(id), Role::note, Layer::links, {}, std::move(description));
        mark.add("box", Box{box, std::min(8.0, box.height / 4)},
                 outlined(Ink::panel, Ink::follower, 1.8));
        return mark;
    }

    void addOwnQueue(std::size_t index) {
        const core::Line& line = world_.workers[index].line;
        const double pitch = grid_.cell.height;
        const bool hasLabel = pitch >= 54;
        const Rect box =
            queueAt(grid_.workerAt(index).y, std::min(maxJobHeight, pitch - (hasLabel ? 24 : 4)));
        const std::string name = workerName(world_, static_cast<std::uint32_t>(index));
        const Phrase label =
            revealing("waiting", fmt::format("{} waiting at ", line.waiting), "Queue for ") + name;
        Mark& mark = addQueueBox({"queue", index + 1}, box, label + '.');
        if (hasLabel) {
            mark.label("count", label, {box.center().x, box.y - 9}, size::small, Weight::medium,
                       line.waiting > 0 ? Ink::text : Ink::muted);
        }
        addWaitingJobs({"queue", index + 1}, line, box);
    }

    void addSharedQueue() {
        const Phrase waiting =
            revealing("waiting", text::count(world_.waiting, "job") + " waiting");
        Point below{area_.x, area_.y + captionLine / 2 - 4};
        if (hasOwnQueues_) {
            addMark(figure_, "queue", Role::note, below, waiting)
                .label("count", waiting + revealing("waiting", " in total"), {}, size::label,
                       Weight::semibold, Ink::text, Anchor::start);
        } else {
            const Rect box = queueAt(source_.center.y, std::min(maxJobHeight, source_.radius) + 10);
            below = {box.center().x, box.bottom() + 11};
            Mark& mark = addQueueBox("queue", box, waiting);
            mark.label("name", step_.label("Queue"), {below.x, box.y - 11}, size::body,
                       Weight::bold, Ink::text);
            mark.label("count", waiting, below, size::small, Weight::medium, Ink::text);
            addWaitingJobs("queue", world_.line, box);
        }
        if (world_.rejected == 0) return;
        const std::string rejected = text::count(world_.rejected, "job") + " rejected";
        Mark& mark = addMark(figure_, "rejected", Role::note, below + Point{0, 15}, rejected + '.');
        mark.reveals = "rejected";
        mark.label("count", rejected, {}, size::small, Weight::semibold, Ink::no,
                   hasOwnQueues_ ? Anchor::start : Anchor::middle);
    }

    // In a closed loop, each response lets its client send the next job.
    void addResponseLoop() {
        constexpr double corner = 16;
        constexpr double labelHeight = 22;  // of the text below the two nodes
        const double top = source_.center.y + source_.radius + labelHeight;
        const double y = std::min(area_.bottom() - 9, std::max(top, grid_.bounds.bottom()) + 40);
        const double left = source_.center.x;
        const double right = done_.center.x;
        const bool hasPill = textWidth(source_.state.text, size::small) > 2 * source_.radius - 12;
        const double tip = hasPill ? top + 5 : top - labelHeight + 7;
        const double turn = std::max(top, y - corner);
        Path path;
        path.moveTo({right, top}).lineTo({right, turn});
        path.curveTo({right, y}, {right, y}, {right - corner, y}).lineTo({left + corner, y});
        path.curveTo({left, y}, {left, y}, {left, turn}).lineTo({left, tip});
        Mark& line = addMark(figure_, {"loop", "line"}, Role::decoration, Layer::backdrop);
        line.add("line", path, stroked(Ink::muted, 1.6, Dash::dashed));
        line.add("arrow", arrowHead({left, tip}, {0, -1}, 9, 9), filled(Ink::muted));
        const std::string label = "client waits for each response";
        addPill(addMark(figure_, "loop", Role::note, {(left + right) / 2, y},
                        "Each client sends its next job only after it receives a response."),
                "label", label, {});
    }

    Figure& figure_;
    const Step& step_;
    const World& world_;
    Rect area_;
    bool hasOwnQueues_;
    GraphNode source_;
    GraphNode done_;
    WorkerGrid grid_;
    double queueLeft_ = 0;
    double queueRight_ = 0;
};

}  // namespace

void addQueueGraph(Figure& figure, const Step& step, const Rect& area) {
    QueueGraph(figure, step, area).draw();
}

}  // namespace lockstep::figures::scale

// SPDX-License-Identifier: GPL-3.0-or-later
// The way of a call: the caller's threads, the switch that lets it pass or not, and the dependency
// with its hosts. Where the call of this step came to its end is marked.
#include <algorithm>

#include "breaker/events.h"
#include "figures/breaker/scene.h"

namespace lockstep::figures::breaker {
namespace {

constexpr double slotSize = 22;
constexpr double slotGap = 4;
constexpr std::size_t mostHosts = 6;
constexpr double pathHeight = 66;
constexpr double minCallersWidth = 108;  // four threads
constexpr double gateWidth = 132;

// Up to three hosts stand in one row, and more in two.
std::size_t hostColumns(const core::World& world) {
    const std::size_t shown = std::min(core::hostCount(world), mostHosts);
    return shown <= 3 ? shown : (shown + 1) / 2;
}

double minHostsWidth(const core::World& world) {
    double name = 0;
    for (std::size_t i = 0; i < std::min(core::hostCount(world), mostHosts); ++i)
        name = std::max(name,
                        textWidth(world.setup->name(serverAt(i)), size::label, Weight::semibold));
    return std::max(132.0, (std::min(name, 80.0) + 36) * static_cast<double>(hostColumns(world)));
}

class PathPicture {
public:
    PathPicture(Figure& figure, const Scene& scene, const Rect& area)
        : figure_(figure), scene_(scene), failing_(failingHosts(scene.moment)) {
        const double top = area.center().y - pathHeight / 2;
        const double hosts = std::max(area.width * 0.28, minHostsWidth(scene.after));
        callers_ = {area.x, top, std::min(area.width * 0.42, area.width - hosts - gateWidth),
                    pathHeight};
        hosts_ = {area.right() - hosts, top, hosts, pathHeight};
        line_ = top + 34;
    }

    void draw() {
        addCallers();
        addLine();
        addHosts();
        addAsked();
    }

private:
    // --- Callers ------------------------------------------------------------

    std::string callersTitle() const {
        const std::uint32_t callers = scene_.after.around.callers;
        return callers == 1 ? "CALLER" : std::to_string(callers) + " CALLERS";
    }

    Phrase threadsWords() const {
        const core::World& world = scene_.after;
        std::string words = text::count(world.calls.size(), "call") + " waiting";
        if (world.around.threads)
            words = std::to_string(world.calls.size()) + " of " + text::count(threads(), "thread") +
                    " busy";
        if (world.starved > 0) words += " · " + std::to_string(world.starved) + " found none";
        return world.around.threads ? revealing("calls", words) : words;
    }

    void addCallers() {
        Mark& head = addMark(figure_, "threads", Role::note, callers_.corner(), threadsWords());
        head.add(heading("title", callersTitle(), {0, 12}));
        head.write("words", threadsWords(), {0, 62}, size::small, Weight::medium,
                   full() ? Ink::no : Ink::muted);
        const std::size_t room = static_cast<std::size_t>(callers_.width / (slotSize + slotGap));
        const std::size_t all = threads();
        all > room ? addBar(all) : addSlots(std::max<std::size_t>(all, 1));
    }

    bool full() const {
        return scene_.after.around.threads && scene_.after.calls.size() >= threads();
    }

    std::size_t threads() const {
        const auto& limit = scene_.after.around.threads;
        return limit ? std::size_t{*limit} * scene_.after.around.callers
                     : scene_.after.calls.size();
    }

    void addSlots(std::size_t count) {
        threadsEnd_ = callers_.x + static_cast<double>(count) * (slotSize + slotGap);
        for (std::size_t i = 0; i < count; ++i) {
            const bool busy = i < scene_.after.calls.size();
            Mark& mark = addMark(
                figure_, {"thread", i}, Role::entry,
                {callers_.x + static_cast<double>(i) * (slotSize + slotGap), line_ - slotSize / 2},
                busy ? threadWords(scene_.after.calls[i]) : "A thread is free.");
            const Rect box{0, 0, slotSize, slotSize};
            mark.add("slot", Box{box, 5},
                     busy ? outlined(Ink::request.soft(), Ink::request, 1.6)
                          : outlined(Ink::ground, Ink::line, 1.4, Dash::dashed));
            if (busy) addWaiting(mark, scene_.after.calls[i]);
        }
    }

    static std::string threadWords(const core::Call& call) {
        return "A thread waits for call " + std::to_string(call.number) + ", since " +
               toText(call.started) + ".";
    }

    static void addWaiting(Mark& mark, const core::Call& call) {
        if (call.number > 999) return;  // there is no room for it
        mark.label("call", std::to_string(call.number), {slotSize / 2, slotSize / 2}, size::small,
                   Weight::semibold, Ink::text);
    }

    // Where the threads are too many to be told apart: how many of them wait.
    void addBar(std::size_t all) {
        const double width = callers_.width - 24;
        threadsEnd_ = callers_.x + width;
        const double share =
            static_cast<double>(scene_.after.calls.size()) / static_cast<double>(all);
        Mark& mark = addMark(figure_, {"threads", "bar"}, Role::entry, {callers_.x, line_ - 8},
                             threadsWords());
        mark.add("all", Box{{0, 0, width, 16}, 5}, outlined(Ink::ground, Ink::line, 1.4));
        if (share > 0)
            mark.add("busy", Box{{0, 0, std::max(4.0, width * std::min(1.0, share)), 16}, 5},
                     outlined(Ink::request.soft(), Ink::request, 1.6));
    }

    // --- The switch ---------------------------------------------------------

    double gateX() const { return (callers_.right() + hosts_.x) / 2; }

    void addLine() {
        const double half = 26;
        Mark& mark = addMark(figure_, "gate", Role::decoration, Layer::links, {gateX(), line_});
        const double left = threadsEnd_ + 8 - gateX();
        const double right = hosts_.x - gateX() - 6;
        mark.add("in", segment({left, 0}, {-half - 4, 0}), stroked(Ink::line, 2));
        mark.add("out", segment({half + 4, 0}, {right, 0}), stroked(Ink::line, 2));
        mark.add("head", arrowHead({right, 0}, {1, 0}, 9, 8), filled(Ink::line));
        if (scene_.throttles()) {
            mark.add("dice", Box{around({}, {50, 22}), 6},
                     outlined(Ink::candidate.soft(), Ink::candidate, 1.6));
            mark.label("chance", "random", {0, 0}, size::small, Weight::medium, Ink::text);
        } else {
            addSwitch(mark, scene_.breaker().state, {}, 2 * half);
        }
    }

    // --- The dependency -----------------------------------------------------

    void addHosts() {
        const core::World& world = scene_.after;
        const std::size_t all = world.cluster.machines.size();
        Mark& head = addMark(figure_, "dependency", Role::decoration, hosts_.corner());
        const std::size_t shown = std::min(all, mostHosts);
        const std::string title =
            shown < all ? std::to_string(shown) + " OF " + std::to_string(all) + " HOSTS"
                        : "DEPENDENCY";
        head.add(heading("title", title, {0, 12}));
        const std::size_t columns = hostColumns(world);
        const std::size_t rows = shown <= 3 ? 1 : 2;
        const double width = hosts_.width / static_cast<double>(columns);
        const double height = rows == 1 ? 34 : 21;
        for (std::size_t i = 0; i < shown; ++i)
            addHost(
                {static_cast<std::uint16_t>(i)},
                {hosts_.x + width * static_cast<double>(i % columns),
                 line_ - 17 + (height + 3) * static_cast<double>(i / columns), width - 5, height});
    }

    Phrase hostState(ServerId host) const {
        const core::World& world = scene_.after;
        if (!core::isUp(world, host)) return "down";
        if (failing_[host.index]) return "up, calls fail";
        if (!world.around.capacity) return "up";
        return revealing("calls", std::to_string(core::callsAt(world, host)) + " of " +
                                      std::to_string(*world.around.capacity));
    }

    void addHost(ServerId host, const Rect& box) {
        const core::World& world = scene_.after;
        const bool up = core::isUp(world, host);
        const std::string name = world.setup->name(host);
        const bool fails = failing_[host.index];
        const Phrase state = hostState(host);
        Mark& mark = addMark(figure_, {"server", name}, Role::node, box.corner(),
                             name + (fails ? " is up, but the last calls to it failed."
                                     : up  ? " is up."
                                           : " is down."));
        mark.lit = core::isUp(scene_.before, host) != up;
        const Ink ink = fails ? Ink::candidate : up ? Ink::leader : Ink::no;
        mark.add(
            "body", Box{{0, 0, box.width, box.height}, 8},
            up ? outlined(Ink::panel, ink, 1.6) : outlined(ink.soft(), ink, 1.8, Dash::dashed));
        const double middle = box.height / 2;
        // The sign tells the state too, so where there is little room the name has it.
        const double stateRoom = textWidth(state.text, size::small, Weight::medium) + 8;
        const double nameRoom = box.width - 26;
        const double nameWidth = textWidth(name, size::label, Weight::semibold);
        const bool tellsState = nameWidth + stateRoom <= nameRoom;
        const std::string label =
            Names(*world.setup)
                .shortened(name, tellsState ? nameRoom - stateRoom : nameRoom - 4, size::label,
                           Weight::semibold);
        addSign(mark, up && !fails ? Sign::good : Sign::bad, {14, middle}, 7);
        mark.label("name", label, {26, middle}, size::label, Weight::semibold, Ink::text,
                   Anchor::start);
        const bool isBelow = !tellsState && core::hostCount(world) <= 3 && stateRoom <= box.width;
        if (tellsState || isBelow)
            mark.label("state", state, {box.width - 7, isBelow ? box.height + 9 : middle},
                       size::small, Weight::medium, up && !fails ? Ink::muted : ink, Anchor::end);
    }

    // --- The call of this step ----------------------------------------------

    // Where it came to its end: at the threads, at the switch, or at the dependency.
    void addAsked() {
        if (!scene_.moment.events || scene_.after.asked == scene_.before.asked) return;
        std::string call;
        Sign sign = Sign::waiting;
        double x = (gateX() + hosts_.x) / 2 + 14;
        for (const Event& event : *scene_.moment.events) {
            if (event.fields.empty() || event.fields[0].kind != Field::Kind::number) continue;
            call = std::to_string(event.fields[0].value);
            if (event.kind == &core::events.succeeded) sign = Sign::good;
            if (event.kind == &core::events.wasSlow) sign = Sign::slow;
            if (event.kind == &core::events.failed || event.kind == &core::events.turnedAway)
                sign = Sign::bad;
            const bool stopped =
                event.kind == &core::events.refused || event.kind == &core::events.throttled;
            if (event.kind == &core::events.noThread) {
                sign = Sign::starved;
                x = threadsEnd_ + 22;
            }
            if (stopped) {
                sign = Sign::refused;
                x = gateX() - 58;
            }
        }
        if (call.empty()) return;
        Mark& mark = addMark(figure_, "asked", Role::entry, Layer::packets, {x, line_},
                             "Call " + call + " came as far as here.");
        mark.lit = true;
        addSign(mark, sign, {}, 9);
        mark.write("call", call, {0, -12}, size::small, Weight::semibold, Ink::text,
                   Anchor::middle);
    }

    Figure& figure_;
    const Scene& scene_;
    std::vector<bool> failing_;
    Rect callers_;
    Rect hosts_;
    double line_ = 0;
    double threadsEnd_ = 0;
};

}  // namespace

Panel pathPanel(const Scene& scene) {
    const double width = minCallersWidth + gateWidth + minHostsWidth(scene.after);
    return {"path", {{Dock::top, {width, pathHeight}}}, [scene](Figure& figure, const Rect& area) {
                PathPicture(figure, scene, area).draw();
            }};
}

}  // namespace lockstep::figures::breaker

// SPDX-License-Identifier: GPL-3.0-or-later
// The calls so far, the newest to the right: how each went, why one was refused, and the state in
// which the breaker was asked.
#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "base/message.h"
#include "breaker/events.h"
#include "drawing/text_width.h"
#include "figures/breaker/scene.h"
#include "figures/kit/graph.h"
#include "figures/kit/recent.h"
#include "figures/kit/table.h"
#include "figures/kit/value_table.h"

namespace lockstep::figures::breaker {
namespace {

// How far back the strip looks for calls.
constexpr Step mostSteps = 160;
constexpr double cellWidth = 62;  // "half-open" has room
constexpr double signRadius = 11;

// A call as the strip shows it.
struct Seen {
    Sign sign = Sign::waiting;
    bool probe = false;
    std::string word;
    std::string more;
    Phrase sentence;
    std::optional<State> state;  // empty if the call never reached a breaker
    bool throttled = false;      // a throttle decided instead
    Step step = 0;
    Step firstStep = 0;
    lockstep::Time began{};
    const char* given = "";  // what the dependency would do, if the run says so
    State stateAfter = State::closed;
    std::uint32_t failuresAfter = 0;
};

using Calls = std::map<std::int64_t, Seen>;

// The last field tells why the call was rejected: for an open breaker, it is the remaining wait.
void refuse(Seen& seen, const Event& event) {
    const Field& last = event.fields[event.fields.size() - 1];
    if (event.fields.size() < 3) {
        seen.state = State::forcedOpen;
        seen.more = "manually";
    } else if (last.kind == Field::Kind::duration) {
        seen.state = State::open;
        // "500 ms left" would touch the next cell.
        const double seconds = static_cast<double>(last.value) / 1e6;
        seen.more = seconds >= 0.1 && seconds < 1 ? text::decimal(seconds, 2) + " s"
                                                  : shortTime(lockstep::Duration(last.value));
        seen.more += " left";
    } else {
        seen.state = State::halfOpen;
        seen.more = "over limit";
    }
}

void pass(Seen& seen, const core::World& world) {
    seen.throttled = world.around.throttle.has_value();
    if (seen.throttled) return;
    const bool isDisabled = core::shownBreaker(world).state == State::disabled;
    seen.state = isDisabled ? State::disabled : State::closed;
}

void note(Seen& seen, const Event& event, const core::World& world) {
    if (event.kind == &core::events.callPassed) pass(seen, world);
    if (event.kind == &core::events.probePassed) {
        seen.state = State::halfOpen;
        seen.probe = true;
        seen.word = "pending";
        seen.more = "probe";
    }
    if (event.kind == &core::events.refused) refuse(seen, event);
    if (event.kind == &core::events.throttled) {
        seen.word = "at random";
        seen.throttled = true;
        seen.more = std::to_string(event.fields[3].value) + '%';
    }
}

// The last good answer stands in, whatever became of the call.
void answerFromStore(Seen& seen) {
    if (seen.sign == Sign::refused) seen.word = "rejected";
    seen.more = "fallback";
}

const char* givenResponse(const Action& action, const core::World& world) {
    const auto is = [&](core::BreakerVerb verb) { return action.verb == topicAction(verb).verb; };
    if (is(core::BreakerVerb::fail) ||
        (core::hostCount(world) == 1 && !core::isUp(world, serverAt(0))))
        return "error";
    if (is(core::BreakerVerb::slow)) return "slow";
    return is(core::BreakerVerb::succeed) ? "OK" : "";
}

Calls callsOf(const Scene& scene, bool countsFailures = false) {
    Calls calls;
    Seen* last = nullptr;
    const auto read = [&](const Event& event, Step step, const auto&, const core::World& world) {
        if (event.kind == &core::events.fellBack && last) answerFromStore(*last);
        const CallStatus* status = callStatusIn(event);
        if (!status) return;
        last = &calls[event.fields[0].value];
        if (last->step == 0) {
            last->firstStep = step;
            last->began = world.cluster.now;
            last->given = givenResponse(scene.moment.history->actionAt(step), world);
        }
        const core::Breaker& breaker = core::shownBreaker(world);
        last->stateAfter = breaker.state;
        if (countsFailures)
            last->failuresAfter =
                world.rules.trip == core::Trip::consecutive
                    ? breaker.failuresInARow
                    : core::tallyOf(breaker, world.rules, world.cluster.now).failures;
        last->sign = status->sign;
        last->word = status->word;
        note(*last, event, world);
        const bool isOverridden = scene.moment.history->actionAt(step).verb ==
                                  topicAction(core::BreakerVerb::decide).verb;
        if (isOverridden && last->step == 0 && last->state && !last->probe) {
            last->state = breaker.state;
            if (event.kind == &core::events.refused) last->more.clear();
        }
        const std::string sentence = toText(event, *world.setup);
        last->sentence = event.kind == &core::events.probePassed
                             ? revealing("probes", sentence, "This call is a probe.")
                             : sentence;
        last->step = step;
    };
    visitRecentEvents<core::World>(scene.moment, mostSteps, read);
    return calls;
}

// A call, or a period that a breaker spent in one state without being called.
struct StripColumn {
    std::int64_t number = 0;  // of the call; 0 for a period without calls
    Seen seen;
    std::size_t guard = 0;
    std::optional<lockstep::Duration> length = {};  // of a period that has ended
};
using StripColumns = std::vector<StripColumn>;

// Follows one breaker, to find the states that no call has seen.
class IdlePeriods {
public:
    IdlePeriods(std::size_t guard, State state) : current_{0, {}, guard} {
        current_.seen.state = state;
    }

    void enter(State state, Step step, lockstep::Time now) {
        if (current_.seen.state == state) return;
        current_.length = now - current_.seen.began;
        if (isIdle_) ended_.push_back(current_);
        current_ = {0, {}, current_.guard};
        current_.seen.state = state;
        current_.seen.step = step;
        current_.seen.began = now;
        isIdle_ = true;
    }
    void noteCall() { isIdle_ = false; }
    void moveEndedTo(StripColumns& columns) {
        columns.insert(columns.end(), ended_.begin(), ended_.end());
        ended_.clear();
    }
    void addCurrentTo(StripColumns& columns) const {
        if (isIdle_) columns.push_back(current_);
    }

private:
    StripColumn current_;
    bool isIdle_ = false;
    StripColumns ended_;
};

// With several breakers, a period is listed just before the next call to its breaker.
StripColumns columnsOf(const Scene& scene, const Calls& calls, bool showsPresent) {
    StripColumns columns;
    std::vector<IdlePeriods> breakers;
    auto call = calls.begin();
    const auto read = [&](Step step, const AnyWorld& from, const AnyWorld& to, const Events&) {
        const auto& before = from.as<core::World>();
        const auto& world = to.as<core::World>();
        if (before.guards.size() != world.guards.size()) breakers.clear();
        for (std::size_t i = breakers.size(); i < world.guards.size(); ++i)
            breakers.emplace_back(
                i, (i < before.guards.size() ? before : world).guards[i].breaker.state);
        // A call that began before these steps has no state, and is first seen when it ends.
        for (; call != calls.end() && (!call->second.state || call->second.firstStep <= step);
             ++call) {
            const Seen& seen = call->second;
            IdlePeriods& breaker = breakers[world.shown];
            if (seen.state) {
                breaker.enter(*seen.state, step, world.cluster.now);
                breaker.noteCall();
                breaker.moveEndedTo(columns);
            }
            columns.push_back({call->first, seen});
        }
        for (std::size_t i = 0; i < breakers.size(); ++i)
            breakers[i].enter(world.guards[i].breaker.state, step, world.cluster.now);
    };
    const Moment& moment = scene.moment;
    if (!moment.history || moment.step == 0) return columns;
    moment.history->visitSteps(moment.step > mostSteps ? moment.step - mostSteps : 1, moment.step,
                               read);
    if (showsPresent && breakers.size() == 1 && !scene.throttles()) {
        breakers[0].moveEndedTo(columns);
        breakers[0].addCurrentTo(columns);
    }
    return columns;
}

std::size_t callsIn(const StripColumns& columns) {
    return static_cast<std::size_t>(std::count_if(
        columns.begin(), columns.end(), [](const StripColumn& one) { return one.number != 0; }));
}

void addIdlePeriod(Figure& figure, const core::World& world, const StripColumn& column, Point at) {
    const std::string name = world.guards.size() > 1 ? core::nameOf(world, column.guard) : "";
    const std::string sentence =
        text::message("No call reached {breaker} while it was {state}.",
                      {{"breaker", name.empty() ? "the breaker" : "breaker " + name},
                       {"state", core::stateText(*column.seen.state)}});
    Mark& mark =
        addMark(figure, {"idle", column.seen.step, column.guard}, Role::note, at, sentence);
    mark.reveals = "state";
    if (!name.empty()) addMuted(mark, "name", elided(name, cellWidth - 4, size::small), {0, -14});
    addMuted(mark, "word", "no calls", {0, 0});
    if (column.length > lockstep::Duration())
        addMuted(mark, "length", shortTime(*column.length), {0, 14});
}

void addCell(Figure& figure, const Scene& scene, std::int64_t number, const Seen& seen, Point at) {
    Mark& mark = addMark(figure, {"call", number}, Role::entry, at, seen.sentence);
    mark.lit = seen.step == scene.moment.step;
    mark.reveals = "last";
    const double middle = cellWidth / 2;
    if (mark.lit)
        mark.add("lit", Box{{1, -2, cellWidth - 2, 76}, 7}, outlined(Ink::panel, Ink::line, 1.2));
    mark.write("number", std::to_string(number), {middle, 10}, size::small, Weight::regular,
               Ink::muted, Anchor::middle);
    addSign(mark, seen.sign, {middle, 29}, signRadius, seen.probe);
    const bool never = seen.sign == Sign::refused || seen.sign == Sign::starved;
    mark.write("word", seen.word, {middle, 57}, size::small,
               never ? Weight::semibold : Weight::regular, Ink::text, Anchor::middle);
    mark.write("more", seen.more, {middle, 70}, size::small, Weight::regular, Ink::muted,
               Anchor::middle);
}

// The breaker's state in each column, joined where it is the same.
void addBand(Figure& figure, const StripColumns& shown, Point at) {
    for (std::size_t i = 0; i < shown.size();) {
        std::size_t end = i + 1;
        const Seen& seen = shown[i].seen;
        const bool isIdle = shown[i].number == 0;
        while (end < shown.size() && !isIdle && shown[end].number != 0 &&
               shown[end].seen.state == seen.state && shown[end].seen.throttled == seen.throttled)
            ++end;
        if (seen.state || seen.throttled) {
            const double width = cellWidth * static_cast<double>(end - i) - 3;
            const Ink ink = seen.state ? inkOf(*seen.state) : Ink::follower;
            std::string name = seen.state ? core::stateText(*seen.state) : "throttle";
            if (seen.state == State::forcedOpen && end == i + 1) name = "forced";
            const ItemId id = isIdle ? ItemId("idle-band", seen.step, shown[i].guard)
                                     : ItemId("band", shown[i].number);
            Mark& mark = addMark(figure, id, Role::decoration,
                                 {at.x + cellWidth * static_cast<double>(i), at.y});
            mark.reveals = isIdle ? "state" : "last";
            mark.add("state", Box{{0, 0, width, 17}, 4}, outlined(ink.soft(), ink, 1));
            mark.label("name", name, {width / 2, 8.5}, size::small, Weight::semibold, Ink::text);
        }
        i = end;
    }
}

Phrase countsOf(const core::World& world) {
    const char* failed = world.starved > 0 ? " failed" : " of them failed";
    Phrase counts = revealing("passed", std::to_string(world.passed) + " sent") +
                    revealing("failed", " · " + std::to_string(world.failed) + failed) +
                    revealing("rejected", " · " + std::to_string(world.rejected) + " rejected");
    if (world.starved > 0)
        counts += revealing("starved", " · " + std::to_string(world.starved) + " got no thread");
    if (world.around.fallback)
        counts += revealing("fallbacks", " · " + text::count(world.fallbacks, "fallback"));
    return counts;
}

void addCalls(Figure& figure, const Scene& scene, const Rect& area) {
    const Phrase counts = countsOf(scene.after);
    Mark& head = addMark(figure, {"calls", "header"}, Role::note, area.corner(), counts);
    // The right end of the line is for the number of earlier calls. The title gives way first.
    const double spare = area.width - 96 - textWidth(counts.text, size::small, Weight::medium);
    const double titleWidth = spare >= 52 || spare < 0 ? 52 : 0;
    if (titleWidth > 0) head.add(heading("title", "CALLS", {0, 10}));
    if (spare >= 0)
        head.write("counts", counts, {titleWidth, 10}, size::small, Weight::medium, Ink::muted);
    const Calls calls = callsOf(scene);
    StripColumns shown = columnsOf(scene, calls, true);
    keepNewest(shown, area.width, cellWidth);
    const std::size_t made = calls.empty() ? 0 : static_cast<std::size_t>(calls.rbegin()->first);
    addOmitted(figure, made - callsIn(shown), "earlier call", {area.right(), area.y + 6},
               Anchor::end, "last");
    Point at{area.x, area.y + 16};
    for (const StripColumn& column : shown) {
        if (column.number != 0)
            addCell(figure, scene, column.number, column.seen, at);
        else
            addIdlePeriod(figure, scene.after, column, {at.x + cellWidth / 2, at.y + 52});
        at.x += cellWidth;
    }
    addBand(figure, shown, {area.x + 1, area.y + 94});
}

constexpr std::size_t maxFrameCalls = 10;
constexpr std::size_t maxFrameIdlePeriods = 4;
constexpr double callRowHeight = 88;

std::string callTime(const Seen& seen) {
    return text::decimal(static_cast<double>(seen.began.count()) / 1e6, 2) + " s";
}

void addCallRow(Figure& figure, const core::World& world, const StripColumns& shown,
                const Rect& area, bool isBlank) {
    Point at{area.x - cellWidth / 2, area.y};
    for (const StripColumn& call : shown) {
        const Seen& seen = call.seen;
        at.x += cellWidth;
        if (call.number == 0) {
            addIdlePeriod(figure, world, call, {at.x, at.y + 38});
            continue;
        }
        Mark& mark = addMark(figure, {"call", call.number}, Role::entry, at, seen.sentence);
        mark.label("number", "call " + std::to_string(call.number), {0, 7}, size::small,
                   Weight::semibold, Ink::text);
        addMuted(mark, "time", callTime(seen), {0, 21});
        if (isBlank) {
            addBlank(mark, "result", around({0, 45}, {cellWidth - 4, 26}));
            addBlank(mark, "state", around({0, 72}, {cellWidth - 4, 18}));
        } else {
            addSign(mark, seen.sign, {0, 45}, signRadius);
        }
    }
    if (!isBlank) addBand(figure, shown, {area.x + 1.5, area.y + 63});
}

void addFrameCalls(Figure& figure, const core::World& world, const StripColumns& calls, Rect area,
                   bool isBlank) {
    if (!calls.empty() && calls.front().number > 1) {
        addOmitted(figure, static_cast<std::uint64_t>(calls.front().number - 1), "earlier call",
                   {area.x, area.y + 7}, Anchor::start);
        area.y += minTableRow;
    }
    const auto columns = static_cast<std::size_t>(std::max(1.0, (area.width + 1) / cellWidth));
    for (auto call = calls.begin(); call != calls.end(); area.y += callRowHeight) {
        StripColumns row;
        while (call != calls.end() && row.size() < columns)
            row.push_back(*call++);
        addCallRow(figure, world, row, area, isBlank);
    }
}

Calls frameCalls(const Scene& scene) {
    Calls calls = callsOf(scene, true);
    keepNewest(calls, maxFrameCalls, 1);
    return calls;
}

// It starts with a call. On a worksheet, a period without calls would give away the answer.
StripColumns frameColumns(const Scene& scene, bool isBlank) {
    const auto isCall = [](const StripColumn& column) { return column.number != 0; };
    StripColumns columns = columnsOf(scene, frameCalls(scene), false);
    keepNewest(columns, maxFrameCalls + maxFrameIdlePeriods, 1);
    columns.erase(columns.begin(), std::find_if(columns.begin(), columns.end(), isCall));
    if (isBlank) std::erase_if(columns, std::not_fn(isCall));
    return columns;
}

}  // namespace

Panel callsPanel(const Scene& scene) {
    return {"calls",
            {{Dock::bottom, {6 * cellWidth, 112}}},
            drawWith(addCalls, scene),
            PanelKind::optional};
}

Panel callsFramePanel(const Scene& scene, bool isBlank) {
    const StripColumns calls = frameColumns(scene, isBlank);
    const auto count = static_cast<double>(std::max<std::size_t>(4, calls.size()));
    const double top = !calls.empty() && calls.front().number > 1 ? minTableRow : 0;
    const Size oneRow{cellWidth * count, top + callRowHeight};
    // Its preferred width is larger, so that the layout chooses one row whenever that fits.
    const Size twoRows{cellWidth * std::ceil(count / 2), top + 2 * callRowHeight};
    Panel panel{
        "calls",
        {{Dock::center, oneRow}, {Dock::center, twoRows, {1.2 * oneRow.width, twoRows.height}}},
        [&world = scene.after, calls, isBlank](Figure& figure, const Rect& area) {
            addFrameCalls(figure, world, calls, area, isBlank);
        },
        PanelKind::optional};
    for (const auto& call : calls)
        if (!isBlank && call.number != 0) panel.frame.legend.push_back(signLegend(call.seen.sign));
    return panel;
}

Panel tracePanel(const Scene& scene, const ViewState& view) {
    Table table{.corner = "call (response)"};
    const double width = cellTextWidth("forced open") + 6;
    table.columns = {{"decision", width, "last"},
                     {"failure count", width, "failures"},
                     {"state after", width, "state"}};
    const Calls calls = frameCalls(scene);
    for (const auto& [number, seen] : calls) {
        const bool isSent = seen.sign != Sign::refused && seen.sign != Sign::starved;
        const char* decision = seen.probe                   ? "probe"
                               : isSent                     ? "pass"
                               : seen.sign == Sign::refused ? "reject"
                                                            : "no thread";
        std::string name = '#' + std::to_string(number) + " at " + callTime(seen);
        if (*seen.given) name += std::string(" (") + seen.given + ')';
        table.rows.push_back({{"trace", number},
                              name,
                              {boxedCell({"decision", number}, decision, Ink::text, !isSent),
                               boxedCell({"failures", number}, std::to_string(seen.failuresAfter)),
                               boxedCell({"state-after", number}, core::stateText(seen.stateAfter),
                                         inkOf(seen.stateAfter))}});
    }
    if (calls.empty())
        table.footer = "No calls yet";
    else if (calls.begin()->first > 1)
        table.footer = text::count(calls.begin()->first - 1, "earlier call") + " not shown";
    table.minRows = 1;
    return tablePanel("trace", std::move(table), view);
}

}  // namespace lockstep::figures::breaker

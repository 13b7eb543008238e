// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/narration.h"

#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "session/playback/cue.h"
#include "session/playback/event_entries.h"
#include "session/playback/milestone_text.h"

namespace lockstep::session {
namespace {

void leadWithViolation(Narration& narration, const Timeline& timeline, const Break& found) {
    const InvariantSpec& invariant =
        timeline.invariants()[static_cast<std::size_t>(found.invariant)];
    const bool isFlawed = narration.event && narration.event->sentence.flaw;
    // On its own, the invariant would read as a description of what happened.
    narration.why = isFlawed
                        ? narration.what + ' ' + narration.why
                        : text::message("Expected: {invariant}", {{"invariant", invariant.claim}});
    narration.what = text::message("Invariant violated. {summary}", {{"summary", found.summary}});
    narration.breaksPromise = true;
    narration.violated = &invariant;
}

}  // namespace

Narration narrate(const Moment& moment, Citations citations) {
    if (moment.step == 0) {
        return {"This is the initial state.",
                moment.after->next() ? "Select an item in the diagram to see its actions."
                                     : "Nothing happens until you act. Select an item in the "
                                       "diagram to see its actions."};
    }
    const Event* event = mainEvent(*moment.events);
    if (!event) return {quietStep(moment), {}};
    const Setup& setup = moment.after->setup();
    const Telling both = describeForLearner(*event, setup, citations, moment.before);
    const auto& own = wordingOf(*event, lesson::builtInSandbox(setup.scenario.topic)).sentences;
    const std::string reworded = fillWording(own, *event, *moment.events, setup);
    return {reworded.empty() ? both.what : withoutEmphasis(reworded), both.why, event};
}

Narration narrate(const Timeline& timeline, Citations citations) {
    Narration narration = narrate(timeline.moment(), citations);
    if (timeline.step() == 0 && timeline.stepCount() > 0) {
        narration.why = text::message("This run has {steps}. Step forward or play to watch it.",
                                      {{"steps", text::count(timeline.stepCount(), "step")}});
    }
    if (const auto breaks = timeline.currentBreaks(); !breaks.empty())
        leadWithViolation(narration, timeline, breaks.front());
    return narration;
}

Narration narrateStep(const Timeline& timeline, Step step, Citations citations) {
    if (step == 0) return {"This is the initial state.", {}};
    Narration narration;
    const auto visit = [&](Step, const AnyWorld& before, const AnyWorld& after, const Events& all) {
        const auto events = std::make_shared<const Events>(all);
        narration =
            narrate({&before, &after, events.get(), step, after.now(), &timeline}, citations);
        narration.events = events;
    };
    timeline.visitSteps(step, step, visit);
    for (const Break& found : timeline.breaks()) {
        if (found.step != step) continue;
        leadWithViolation(narration, timeline, found);
        break;
    }
    return narration;
}

bool hidesFlaws(const lesson::View& view) {
    return std::any_of(view.hiddenFacts.begin(), view.hiddenFacts.end(),
                       [](const lesson::Reference& fact) { return fact.name == "flaws"; });
}

bool isHidden(const Event* event, const lesson::View& view) {
    return event && event->sentence.flaw && hidesFlaws(view);
}

drawing::Ink inkOf(const Narration& narration) {
    using drawing::Ink;
    const Event* event = narration.event;
    if (narration.breaksPromise) return Ink::no;
    if (!event) return Ink::accent;
    if (event->sentence.flaw) return Ink::no;
    switch (event->kind->glyph) {
        case Glyph::star:
        case Glyph::check:
        case Glyph::up:
        case Glyph::heal: return Ink::yes;
        case Glyph::clock: return Ink::candidate;
        case Glyph::pencil: return Ink::request;
        case Glyph::cross:
        case Glyph::cut:
        case Glyph::warning: return Ink::no;
        case Glyph::none: break;
    }
    return Ink::accent;
}

std::vector<Step> flawedSteps(const Timeline& timeline) {
    constexpr Step maxMarks = 200;
    const Step gap = timeline.stepCount() / maxMarks;
    std::vector<Step> steps;
    for (const Mark& mark : timeline.flawMarks())
        if (steps.empty() || mark.step > steps.back() + gap) steps.push_back(mark.step);
    return steps;
}

std::optional<Break> firstViolation(const Timeline& timeline) {
    std::optional<Break> first;
    for (const Break& found : timeline.breaks())
        if (!first || found.step < first->step) first = found;
    return first;
}

std::string describeInvariants(const Timeline& timeline) {
    const std::size_t all = timeline.invariants().size();
    std::size_t applying = 0;
    for (std::size_t i = 0; i < all; ++i)
        if (!timeline.whyNotMade(i)) ++applying;
    if (applying == 0) return "No invariants apply";
    if (applying == 1) return "1 invariant holds";
    if (applying == 2 && all == 2) return "Both invariants hold";
    return text::message(
        applying == all ? "All {count} invariants hold" : "{count} invariants hold",
        {{"count", applying}});
}

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/narration.h"

#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "exercises/checking.h"
#include "experiment/findings.h"
#include "session/playback/milestone_text.h"
#include "session/playback/sentence_truth.h"
#include "session/playback/situation.h"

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
    return narrateEvent(moment, *event, citations);
}

Narration narrateEvent(const Moment& moment, const Event& event, Citations citations) {
    const Telling both = describeForLearner(event, moment.after->setup(), citations, moment.before);
    const std::string reworded = rewordedSentence(event, *moment.events, moment.after->setup());
    return {reworded.empty() ? both.what : reworded, both.why, &event};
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
        narration.before = before.clone();
    };
    timeline.visitSteps(step, step, visit);
    for (const Break& found : timeline.breaks()) {
        if (found.step != step) continue;
        leadWithViolation(narration, timeline, found);
        break;
    }
    return narration;
}

Narration withSituation(Narration narration, std::shared_ptr<const Situation> situation,
                        const AnyWorld& world) {
    std::string headline = situation && !narration.breaksPromise ? situation->headline(world) : "";
    if (headline.empty()) return narration;
    narration.what = std::move(headline);
    narration.why = situation->reason(world);
    narration.situation = std::move(situation);
    return narration;
}

bool hidesFlaws(const lesson::View& view) {
    return std::any_of(view.hiddenFacts.begin(), view.hiddenFacts.end(),
                       [](const lesson::Reference& fact) { return fact.name == "flaws"; });
}

bool isHidden(const Event* event, const lesson::View& view) {
    return event && event->sentence.flaw && hidesFlaws(view);
}

Narration narrateInLesson(const Timeline& timeline, const lesson::View& view) {
    if (view.work) {
        const exercises::Sheet& sheet = *view.work->sheet;
        if (view.work->showsAnswers) {
            const bool hasMistakes = view.work->check && !view.work->check->isCorrect();
            return {"These are the correct answers.",
                    hasMistakes ? "Your mistakes are noted below their boxes." : ""};
        }
        if (sheet.layout == exercises::Sheet::Layout::node)
            return {"Decide from what this node knows.", {}};
        // The question's card says how to answer.
        if (sheet.isMarking) return {"To clear a mark, select it again.", {}};
        return {"To change an answer, select its blank again.", {}};
    }
    if (view.findings) {
        if (view.hidesResults) return {"The results appear after your prediction.", {}};
        return {view.findings->verdict.headline + '.', view.findings->verdict.detail};
    }
    // The question may still be a screen of text away.
    if (view.isAsking) return {"Paused for a question.", {}};
    if (timeline.step() == 0 && timeline.currentBreaks().empty())
        return {"This is the initial state.", {}};
    Narration narration = narrate(timeline, Citations::omit);
    // The lesson's callout explains this moment.
    if (!view.emphasis.callouts.empty() && !narration.breaksPromise) narration.why.clear();
    return unlessHidden(std::move(narration), view);
}

Narration unlessHidden(Narration narration, const lesson::View& view) {
    if (!isHidden(narration.event, view)) return narration;
    Narration hidden{hiddenEventText, "Would a correct implementation do the same?"};
    hidden.step = narration.step;
    return hidden;
}

drawing::Ink inkOf(const Narration& narration) {
    using drawing::Ink;
    const Event* event = narration.event;
    if (narration.breaksPromise) return Ink::no;
    if (narration.situation) return narration.situation->ink();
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/cue_words.h"

#include <span>

#include "base/message.h"
#include "base/text.h"
#include "drawing/item_id.h"
#include "lesson/stopwatch.h"

namespace lockstep::session {
namespace {

// From the most specific item to the least.
std::vector<std::string> itemsOfEvent(const Event& event, const Setup& setup) {
    std::vector<std::string> items;
    const std::optional<NamedField> subject = subjectOf(event);
    if (subject && subject->value.kind != Field::Kind::number)
        items.push_back(toText(subject->value, setup));
    if (subject && subject->name == "message")
        items.push_back(drawing::ItemId("packet", subject->value.value).key());
    if (event.find("groups")) items.push_back(drawing::ItemId("partition", 0).key());
    if (event.atServer) items.push_back(setup.name(event.where));
    for (const NamedField& field : namedFields(event))
        if (field.value.kind == Field::Kind::server || field.value.kind == Field::Kind::symbol)
            items.push_back(toText(field.value, setup));
    return items;
}

// The file's own choice comes first. It names items by their names, not by their labels.
std::vector<std::string> subjectsOf(const Event& event, const std::vector<lesson::Reference>& own,
                                    EventFields fields, const Setup& setup) {
    for (auto& field : fieldsOf(event, setup))
        fields.push_back(std::move(field));
    for (const FieldName& name : std::span(event.kind->fields).first(event.kind->fieldCount))
        fields.emplace_back(name.name, toText(event.field(name.name), setup));
    std::vector<std::string> items;
    for (const lesson::Reference& pattern : own)
        items.push_back(fillFirstTemplate({pattern}, fields, std::string::npos));
    for (std::string& item : itemsOfEvent(event, setup))
        items.push_back(std::move(item));
    return items;
}

drawing::Ink borderInk(const Narration& narration) {
    const drawing::Ink ink = inkOf(narration);
    return ink == drawing::Ink::yes || ink == drawing::Ink::no ? ink : drawing::Ink::text;
}

}  // namespace

Cue cueOfEvent(const Event& event, const Events& related, const AnyWorld& world,
               const lesson::Sandbox& content, const AnyWorld* before) {
    const Setup& setup = world.setup();
    const lesson::Sandbox::Wording& wording = wordingOf(event, content);
    const Telling own = describeForLearner(event, setup, Citations::omit, before);
    const MilestoneText brief = milestoneText(event, setup, content);
    Cue cue{Cue::Source::event};
    cue.sentence = fillWording(wording.sentences, event, related, setup);
    cue.reason = fillWording(wording.reasons, event, related, setup);
    if (cue.sentence.empty()) cue.sentence = own.what;
    if (cue.reason.empty() && isSharedEvent(*event.kind))
        cue.reason = fillWording(wordingOf(event, lesson::builtInSandbox({})).reasons, event,
                                 related, setup);
    if (cue.reason.empty()) cue.reason = own.why;
    if (lesson::countWords(cue.sentence) > maxCueWords && brief.headline != cue.sentence)
        cue.reason = std::exchange(cue.sentence, brief.headline);
    cue.label = brief.label;
    cue.subjects = subjectsOf(event, wording.subjects, {}, setup);
    cue.ink = borderInk({{}, {}, &event});
    cue.event = event;
    return cue;
}

Cue cueOfSituation(const SituationPointer& situation, const AnyWorld& world,
                   const std::vector<lesson::Reference>* sentences) {
    const lesson::Sandbox::Situation& spec = *situation->spec;
    const Setup& setup = world.setup();
    Cue cue{Cue::Source::situation};
    cue.sentence = situation->fill(sentences ? *sentences : spec.headlines, world);
    cue.reason = situation->fill(spec.reasons, world);
    cue.label =
        fillFirstTemplate(spec.labels, labeledFields(situation->event, setup), maxMilestoneLabel);
    cue.subjects = subjectsOf(situation->event, spec.subjects, situation->measured, setup);
    cue.ink = situation->ink() == drawing::Ink::accent ? drawing::Ink::text : situation->ink();
    cue.event = situation->event;
    cue.eventStep = situation->step;
    cue.situation = situation;
    return cue;
}

Cue cueOfViolation(const Break& violation, const Timeline& timeline, const Events& events) {
    const InvariantSpec& invariant =
        timeline.invariants()[static_cast<std::size_t>(violation.invariant)];
    Cue cue{Cue::Source::violation};
    cue.sentence = text::message("Invariant violated. {summary}", {{"summary", violation.summary}});
    cue.reason = text::message("Expected: {invariant}", {{"invariant", invariant.claim}});
    if (lesson::countWords(cue.sentence) > maxCueWords) {
        cue.reason = violation.summary;
        cue.sentence =
            text::message("The invariant “{title}” is violated.", {{"title", invariant.title}});
    }
    std::vector<std::string> flaws;
    for (std::size_t i = 0; const FlawSpec& flaw : timeline.topic().info().flaws)
        if (timeline.world().flaws().has(i++)) flaws.push_back(flaw.title);
    if (!flaws.empty())
        cue.reason +=
            text::message(" Broken on purpose: {flaws}.", {{"flaws", text::join(flaws, "; ")}});
    cue.label = violationLabel;
    cue.ink = drawing::Ink::no;
    if (const Event* event = mainEvent(events)) {
        const lesson::Sandbox& content = lesson::builtInSandbox(timeline.topic().info().id);
        cue.subjects =
            subjectsOf(*event, wordingOf(*event, content).subjects, {}, timeline.setup());
        cue.event = *event;
    }
    return cue;
}

Cue cueOfStep(const Timeline& timeline, const lesson::Sandbox& content) {
    Cue cue;
    if (const auto breaks = timeline.currentBreaks(); !breaks.empty()) {
        cue = cueOfViolation(breaks.front(), timeline, timeline.events());
    } else if (const Event* event = mainEvent(timeline.events())) {
        cue = cueOfEvent(*event, timeline.events(), timeline.world(), content, &timeline.before());
        cue.source = Cue::Source::step;
    } else if (timeline.step() > 0) {
        cue.sentence = quietStep(timeline.moment());
        const Action action = timeline.actionAt(timeline.step());
        timeline.before().visitMessages([&](const MessageView& message) {
            if (action.verb == Verb::deliver && message.id == action.n)
                cue.subjects = {timeline.setup().name(message.to)};
        });
    } else {
        const bool movesByItself = timeline.stepCount() > 0 || timeline.world().next();
        cue.sentence = movesByItself ? "The run starts here." : "Nothing happens until you act.";
    }
    cue.branch = timeline.branch();
    cue.step = cue.eventStep = timeline.step();
    cue.time = timeline.time();
    return cue;
}

}  // namespace lockstep::session

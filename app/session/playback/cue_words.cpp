// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/cue_words.h"

#include <span>

#include "base/message.h"
#include "base/text.h"
#include "drawing/item_id.h"
#include "kernel/step_words.h"
#include "lesson/stopwatch.h"

namespace lockstep::session {
namespace {

// The file's own choice comes first. It names items by their names, not by their labels. The rest
// go from the most specific item to the least.
std::vector<std::string> subjectsOf(const Event& event, const std::vector<lesson::Reference>& own,
                                    EventFields fields, const Setup& setup) {
    const std::vector<NamedField> named = namedFields(event);
    std::vector<std::string> items;
    items.reserve(own.size() + named.size() + 2);
    const auto hasField = [](const auto& one) { return one.name.find('{') != std::string::npos; };
    if (std::ranges::any_of(own, hasField)) {
        for (const NamedField& field : named)
            fields.emplace_back(field.name, toText(field.value, setup));
        for (const FieldName& name : std::span(event.kind->fields).first(event.kind->fieldCount))
            if (name.use == FieldName::Use::internal)
                fields.emplace_back(name.name, toText(event.field(name.name), setup));
    }
    for (const lesson::Reference& pattern : own)
        items.push_back(hasField(pattern) ? fillFirstTemplate({pattern}, fields) : pattern.name);
    const std::optional<NamedField> subject = subjectOf(event);
    if (subject && subject->value.kind != Field::Kind::number)
        items.push_back(toText(subject->value, setup));
    if (subject && subject->name == "message")
        items.push_back(drawing::ItemId("packet", subject->value.value).key());
    if (event.find("groups")) items.push_back(drawing::ItemId("partition", 0).key());
    if (event.atServer) items.push_back(setup.name(event.where));
    for (const NamedField& field : named)
        if (field.value.kind == Field::Kind::server || field.value.kind == Field::Kind::symbol)
            items.push_back(toText(field.value, setup));
    return items;
}

// A sentence may also name the fields of related events about the same subject.
EventFields sentenceFields(const Event& event, const Events& related, const Setup& setup) {
    EventFields fields = labeledFields(event, related, setup);
    const std::optional<NamedField> subject = subjectOf(event);
    for (const Event& other : related) {
        const Field* same = subject ? other.find(subject->name) : nullptr;
        if (same && *same == subject->value)
            std::ranges::move(labeledFields(other, setup), std::back_inserter(fields));
    }
    return fields;
}

// The border only repeats what the sentence says.
drawing::Ink borderInk(const Event& event) {
    using enum Glyph;
    const Glyph glyph = event.kind->glyph;
    if (event.sentence.flaw || glyph == cross || glyph == cut || glyph == warning)
        return drawing::Ink::no;
    const bool isSuccess = glyph == star || glyph == check || glyph == up || glyph == heal;
    return isSuccess ? drawing::Ink::yes : drawing::Ink::text;
}

}  // namespace

Cue cueOfEvent(const Event& event, const Events& related, const AnyWorld& world,
               const lesson::Sandbox& content, const AnyWorld* before) {
    const Setup& setup = world.setup();
    const lesson::Sandbox::Wording& wording = wordingOf(event, content);
    const bool isShared = isSharedEvent(*event.kind);
    Cue cue{Cue::Source::event};
    if (isShared || !wording.sentences.empty() || !wording.reasons.empty()) {
        const EventFields fields = sentenceFields(event, related, setup);
        cue.sentence = fillFirstTemplate(wording.sentences, fields);
        cue.reason = fillFirstTemplate(wording.reasons, fields);
        if (cue.reason.empty() && isShared)
            cue.reason =
                fillFirstTemplate(wordingOf(event, lesson::builtInSandbox({})).reasons, fields);
    }
    Telling own = describeForLearner(event, setup, Citations::omit, before);
    if (cue.sentence.empty()) cue.sentence = std::move(own.what);
    if (cue.reason.empty()) cue.reason = std::move(own.why);
    if (lesson::countWords(cue.sentence) > maxCueWords) {
        std::string brief = milestoneHeadline(event, labeledFields(event, setup), setup, content);
        if (brief != cue.sentence) cue.reason = std::exchange(cue.sentence, std::move(brief));
    }
    cue.label = milestoneLabel(event, setup, content);
    cue.subjects = subjectsOf(event, wording.subjects, {}, setup);
    cue.ink = borderInk(event);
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
    if (!spec.labels.empty())
        cue.label = fillFirstTemplate(spec.labels, labeledFields(situation->event, setup),
                                      maxMilestoneLabel);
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
    cue.label = "Invariant violated";
    cue.ink = drawing::Ink::no;
    if (const Event* event = mainEvent(events)) {
        const lesson::Sandbox& content = lesson::builtInSandbox(timeline.topic().info().id);
        cue.subjects =
            subjectsOf(*event, wordingOf(*event, content).subjects, {}, timeline.setup());
        cue.event = *event;
    }
    return cue;
}

Cue cueOfMoment(const Moment& moment, const lesson::Sandbox* content) {
    Cue cue;
    if (const Event* event = mainEvent(*moment.events)) {
        if (!content) content = &lesson::builtInSandbox(moment.after->setup().scenario.topic);
        cue = cueOfEvent(*event, *moment.events, *moment.after, *content, moment.before);
        cue.source = Cue::Source::step;
    } else if (moment.step > 0) {
        cue.sentence = quietStep(moment);
        const Action action = moment.history->actionAt(moment.step);
        moment.before->visitMessages([&](const MessageView& message) {
            if (action.verb == Verb::deliver && message.id == action.n)
                cue.subjects = {moment.after->setup().name(message.to)};
        });
    } else {
        const bool movesByItself = moment.history->stepCount() > 0 || moment.after->next();
        cue.sentence = movesByItself ? "The run starts here." : "Nothing happens until you act.";
    }
    return cue;
}

Cue cueOfStep(const Timeline& timeline, const lesson::Sandbox& content) {
    const auto breaks = timeline.currentBreaks();
    Cue cue = breaks.empty() ? cueOfMoment(timeline.moment(), &content)
                             : cueOfViolation(breaks.front(), timeline, timeline.events());
    cue.branch = timeline.branch();
    cue.step = cue.eventStep = timeline.step();
    cue.time = timeline.time();
    return cue;
}

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
#include "scramble/scrambler.h"

namespace lockstep::testing {

void Scrambler::scramble(std::string& text) {
    for (char& c : text) {
        if (c > ' ' && c <= '~') c = static_cast<char>('a' + random_.below(26));
    }
}

void Scrambler::scramble(const char*& text) {
    if (!text) return;
    scramble(strings_.emplace_back(text));
    text = strings_.back().c_str();
}

void Scrambler::scramble(std::vector<lesson::Node>& nodes) {
    for (lesson::Node& node : nodes) {
        scramble(node.text);
        scramble(node.children);
    }
}

void Scrambler::scramble(lesson::Ask& ask) {
    for (auto* nodes : {&ask.text, &ask.otherwise, &ask.explain, &ask.hint})
        scramble(*nodes);
    for (lesson::Choice& choice : ask.choices) {
        scramble(choice.text);
        scramble(choice.feedback);
    }
}

void Scrambler::scramble(lesson::Lesson& lesson) {
    scramble(lesson.meta.title);
    scramble(lesson.meta.source);
    for (std::string& takeaway : lesson.meta.remember)
        scramble(takeaway);
    for (lesson::Page& page : lesson.pages) {
        scramble(page.title);
        for (lesson::Piece& piece : page.pieces) {
            if (auto* prose = std::get_if<lesson::Prose>(&piece)) scramble(prose->nodes);
            if (auto* notes = std::get_if<lesson::Notes>(&piece)) scramble(notes->nodes);
            if (auto* ask = std::get_if<lesson::Ask>(&piece)) scramble(*ask);
            if (auto* goal = std::get_if<lesson::Goal>(&piece)) {
                scramble(goal->text);
                for (std::vector<lesson::Node>& hint : goal->hints)
                    scramble(hint);
            }
        }
    }
}

void Scrambler::scramble(TopicInfo& topic) {
    for (std::string* text : {&topic.title, &topic.tab, &topic.summary, &topic.eraName})
        scramble(*text);
    std::vector<const char**> texts;
    for (VerbSpec& verb : topic.verbs)
        texts.insert(texts.end(), {&verb.label, &verb.summary});
    for (FlawSpec& flaw : topic.flaws)
        texts.insert(texts.end(), {&flaw.title, &flaw.summary});
    for (InvariantSpec& invariant : topic.invariants)
        texts.insert(texts.end(), {&invariant.title, &invariant.claim, &invariant.source});
    for (ProtocolRule& rule : topic.protocol)
        texts.insert(texts.end(), {&rule.title, &rule.text, &rule.source});
    for (GivenSpec& given : topic.givens)
        texts.push_back(&given.meaning);
    for (const char*& note : topic.notes)
        texts.push_back(&note);
    for (const char** text : texts)
        scramble(*text);
    for (DialInfo& dial : topic.dials)
        scramble(dial.summary);
    for (GaugeSpec& gauge : topic.gauges)
        scramble(gauge.title);
    for (FactSpec& fact : topic.facts) {
        scramble(strings_.emplace_back(fact.meaning.text()));
        fact.meaning = FactMeaning(strings_.back().c_str(), "");
    }
}

void Scrambler::scramble(drawing::Figure& figure) {
    scramble(figure.title);
    scramble(figure.description.text);
    for (drawing::Mark& mark : figure.marks) {
        scramble(mark.description.text);
        scramble(mark.tip.text);
        for (drawing::Part& part : mark.parts) {
            if (auto* label = std::get_if<drawing::Text>(&part.shape)) scramble(label->words);
        }
    }
}

Events Scrambler::scrambled(Events events) {
    for (Event& event : events) {
        const std::string_view original = event.sentence.text;
        std::string& text = templates_[std::string(original)];
        if (text.empty()) {
            text = original;
            scramble(text);
            bool inPlace = false;
            for (std::size_t i = 0; i < original.size(); ++i) {
                if (original[i] == '{') inPlace = true;
                if (inPlace || original[i] == '.') text[i] = original[i];
                if (original[i] == '}') inPlace = false;
            }
        }
        event.sentence.text = text.c_str();
    }
    return events;
}

ScrambledMoment::ScrambledMoment(const Moment& original, Scrambler& scrambler)
    : original_(original), scrambler_(scrambler), events_(scrambler.scrambled(*original.events)) {}

Moment ScrambledMoment::moment() const {
    return {original_.before, original_.after, &events_, original_.step, original_.time, this};
}

const Events& ScrambledMoment::eventsAt(Step step) const {
    Events& events = pastEvents_[step];
    if (events.empty()) events = scrambler_.scrambled(original_.history->eventsAt(step));
    return events;
}

void ScrambledMoment::visitSteps(Step first, Step last, StepVisitor visit) const {
    original_.history->visitSteps(
        first, last,
        [&](Step step, const AnyWorld& before, const AnyWorld& after, const Events& events) {
            visit(step, before, after, scrambler_.scrambled(events));
        });
}

}  // namespace lockstep::testing

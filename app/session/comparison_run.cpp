// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/comparison_run.h"

#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "lesson/results.h"
#include "session/contrast_text.h"
#include "session/sandbox_settings.h"

namespace lockstep::session {

namespace {

// The flaws and settings that the steps after `start` set, up to `last`.
std::string changedSettings(const Timeline& run, Step start, Step last) {
    const TopicInfo& topic = run.topic().info();
    std::vector<std::string> settings;
    for (Step step = start + 1; step <= last; ++step) {
        const Action action = run.actionAt(step);
        if (action.verb == Verb::setFlaw) {
            settings.push_back(text::message(
                action.m != 0 ? "With the flaw “{flaw}”" : "With the flaw “{flaw}” fixed",
                {{"flaw", topic.flaws[action.n].title}}));
        } else {
            const std::string value(run.setup().symbols.text(symbolOf(action.m)));
            const DialInfo& dial = topic.dials[action.n];
            settings.push_back(describeSetting(topic, dial).label + ": " +
                               valueLabel(topic, dial, value));
        }
    }
    return text::join(settings, " · ");
}

// The first invariant that `run` has violated and `other` has not, or null.
const char* violatedOnlyIn(const Timeline& run, const Timeline& other) {
    const std::uint32_t bits = run.brokenSoFar() & ~other.brokenSoFar();
    const auto& invariants = run.topic().info().invariants;
    for (std::size_t i = 0; i < invariants.size(); ++i)
        if ((bits >> i & 1U) != 0) return invariants[i].claim;
    return nullptr;
}

}  // namespace

std::optional<ComparisonRun> ComparisonRun::start(const lesson::Lesson& lesson,
                                                  lesson::PieceKey question, std::size_t choice,
                                                  const std::string& rightAnswer,
                                                  const Catalog& catalog) {
    const auto [page, piece] = question;
    lesson::Trial original = lesson::leaveAsItIs(lesson, page, piece, choice, catalog);
    lesson::Trial tested = lesson::tryOut(lesson, page, piece, choice, catalog);
    if (!original.run || !tested.run) return std::nullopt;
    const lesson::Ask& ask = *lesson::askAt(lesson.pages[page], piece);
    const std::string answer = lesson::wordsOf(ask.choices[choice]);

    ComparisonRun comparison;
    comparison.question_ = lesson::plainText(ask.text);
    comparison.remark_ = lesson::plainText(ask.choices[choice].feedback);
    comparison.view_.panels = lesson::viewOfFeedback(lesson, page, piece).panels;
    comparison.frames_ = lesson::inStep(*original.run, *tested.run, {original.start, tested.start});
    comparison.sides_[0] = {std::move(original), "Original run", rightAnswer, rightAnswer, {}};
    // The comparison run may refute its answer, so the heading must not state it as a fact.
    comparison.sides_[1] = {std::move(tested),
                            "Comparison run",
                            answer,
                            text::message("Testing the answer “{answer}”", {{"answer", answer}}),
                            {}};
    for (std::size_t index = 0; index < 2; ++index) {
        Side& side = comparison.sides_[index];
        side.settings =
            changedSettings(*side.trial.run, side.trial.start, comparison.stepOf(index, 0));
    }
    return comparison;
}

// Slow enough to look from one side to the other, but short runs only.
int ComparisonRun::millisecondsPerFrame() const {
    constexpr int longestFrame = 1300;
    constexpr int shortestFrame = 750;
    constexpr int longestRun = 14'000;
    return std::clamp(longestRun / static_cast<int>(frames_.size()), shortestFrame, longestFrame);
}

Step ComparisonRun::stepOf(std::size_t side, std::size_t frame) const {
    return side == 0 ? frames_[frame].left : frames_[frame].right;
}

void ComparisonRun::open(std::size_t side, LessonFlow& flow) const {
    flow.openPage({}, sides_[side].trial.run);
    flow.setView(view_);
}

Time ComparisonRun::timeAfter(std::size_t frame, std::size_t side, double fraction) const {
    const Timeline& run = *sides_[side].trial.run;
    const Time gap = std::max(Time{}, run.timeAt(stepOf(side, frame + 1)) - run.time());
    return run.time() + std::chrono::duration_cast<Time>(gap * fraction);
}

void ComparisonRun::show(std::size_t frame, std::size_t side, Run& run) const {
    const Step now = run.timeline().step();
    const Step next = stepOf(side, frame);
    if (next == now + 1) {
        run.step();
    } else if (next != now) {
        run.goTo(next);
    }
    // At either end, time may have passed without a step.
    if (frame == 0 || frame + 1 == frames_.size())
        run.change([](Timeline& timeline) { timeline.resume(); }, Move::step);
}

ComparisonRun::Difference ComparisonRun::difference() const {
    constexpr std::size_t maxSentences = 2;
    const Timeline& left = *sides_[0].trial.run;
    const Timeline& right = *sides_[1].trial.run;
    std::vector<std::string> sentences;
    if (const char* onRight = violatedOnlyIn(right, left)) {
        sentences.push_back(text::message(
            "The run on the right violates this invariant: {invariant}", {{"invariant", onRight}}));
    } else if (const char* onLeft = violatedOnlyIn(left, right)) {
        sentences.push_back(text::message(
            "The run on the left violates this invariant: {invariant}", {{"invariant", onLeft}}));
    }
    Difference difference;
    for (const lesson::Contrast& contrast :
         lesson::contrastsOf(left, right, sides_[1].trial.facts)) {
        // If the lesson names the facts to compare, those are enough.
        if (sentences.size() >= maxSentences || (!sentences.empty() && !contrast.isExpected)) break;
        // Free text about the whole run, such as its history, is too long to compare in a sentence.
        if (!contrast.isExpected && contrast.fact.kind == FactKind::text && contrast.of.empty())
            continue;
        sentences.push_back(describeContrast(withLabels(contrast, left.setup(), right.setup())));
        for (std::size_t side = 0; side < 2; ++side) {
            for (std::string& server : serversIn(contrast, side == 1))
                difference.servers[side].push_back(std::move(server));
        }
    }
    difference.sentences = text::join(sentences, "\n");
    return difference;
}

std::string ComparisonRun::describeAgreement(bool diagramsDiffer, bool isAtEnd) {
    if (diagramsDiffer) return "Compare the two diagrams.";
    return isAtEnd ? "Both runs end in the same state." : "The two runs are identical so far.";
}

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/space_time.h"

#include <algorithm>

#include "drawing/spoilers.h"
#include "figures/clocks/frame.h"
#include "figures/kit/hiding.h"
#include "figures/kit/sequence_layout.h"
#include "figures/kit/sequence_panel.h"
#include "figures/kit/sequence_story.h"
#include "figures/space_time_styles.h"

namespace lockstep::figures {
namespace {

using Overflow = SpaceTimeOptions::Overflow;

constexpr double margin = 8;
constexpr double narrationLineHeight = 14;
constexpr std::size_t narrationLines = 3;

Size diagramSize(const SpaceTimeOptions& options) {
    const double footer = options.overflow == Overflow::scroll
                              ? narrationLines * narrationLineHeight
                          : options.edits ? narrationLineHeight
                                          : 0;
    return {options.size.width - 2 * margin, options.size.height - 2 * margin - footer};
}

void applyFilters(Sequence& sequence, const SpaceTimeOptions& options) {
    const auto isHidden = [&](std::size_t lane) {
        return options.hiddenServers.contains(std::string(sequence.lanes[lane].id.name()));
    };
    std::erase_if(sequence.rows, isHidden);
    for (SequenceEvent& event : sequence.events) {
        if (event.kind == SequenceEvent::Kind::global && !sequence.rows.empty())
            event.lane = sequence.rows.front();
    }
    std::erase_if(sequence.events,
                  [&](const SequenceEvent& event) { return isHidden(event.lane); });
    std::erase_if(sequence.messages, [&](const SequenceMessage& one) {
        return isHidden(one.from) || isHidden(one.to) || options.hiddenKinds.contains(one.kind);
    });
}

Sequence sequenceOf(const Moment& moment, const SpaceTimeOptions& options) {
    constexpr double minExportScale = 0.65;
    const Step count =
        options.overflow == Overflow::widen ? moment.step : eventsToList(options.size.width);
    const Step first =
        options.first > 0 ? options.first : moment.step - std::min(moment.step, count) + 1;
    SequenceStyle style = spaceTimeStyle(moment.after->setup().scenario.topic);
    style.isDetailed = style.isDetailed && options.isNarrated;
    Sequence sequence =
        readSequence(moment, first, std::min(moment.step, first + count - 1), style);
    sequence.showsFirst = options.first > 0;
    if (options.overflow == Overflow::shrink && first == 1)
        sequence.minScale = moment.step <= textbookEvents ? 0 : minExportScale;
    if (options.overflow == Overflow::widen) sequence.minScale = 0;
    if (options.focus) {
        sequence.focusOn(*options.focus);
    } else if (!options.causes.empty()) {
        sequence.focusOnChain(options.causes);
    }
    // The user's cut replaces the topic's, whose verdict could also answer a question.
    if (!options.cut.empty() || !options.isNarrated) {
        sequence.cut = options.cut;
        for (SequenceEvent& event : sequence.events)
            event.isOnCut = false;
    }
    sequence.cutViolations = 0;
    if (!sequence.cut.empty()) sequence.cut.resize(sequence.lanes.size(), moment.step);
    for (const SequenceMessage& message : sequence.messages)
        sequence.cutViolations += sequence.violatesCut(message) ? 1 : 0;
    applyFilters(sequence, options);
    editSequence(sequence, options.edits.get());
    return sequence;
}

// Says when a step happened and what it did.
void addNarration(Figure& figure, Step step, const Rect& diagram) {
    const Mark* event = findMark(figure, ItemId("event", step).key());
    if (!event) return;
    auto lines = wrapped(event->description.text, diagram.width, size::small, Weight::regular,
                         narrationLines + 1);
    if (lines.size() > narrationLines) lines = {"Point at an event to read what happened."};
    Mark& mark = addMark(figure, "narration", Role::decoration, {diagram.x, diagram.bottom()});
    for (std::size_t i = 0; i < lines.size(); ++i) {
        mark.write(std::to_string(i), lines[i],
                   {0, narrationLineHeight * static_cast<double>(i + 1)}, size::small,
                   Weight::regular, Ink::muted);
    }
}

}  // namespace

Figure spaceTime(const Moment& moment, const SpaceTimeOptions& options) {
    const Sequence sequence = sequenceOf(moment, options);
    Size size = diagramSize(options);
    if (options.overflow == Overflow::widen)
        size.width = std::max(size.width, sequenceWidth(sequence, size));
    const Rect area{margin, margin, size.width, size.height};
    Figure figure;
    figure.size = {area.right() + margin, options.size.height};
    figure.time = moment.time.count();
    const Step last = drawSequence(figure, sequence, area).last;
    if (options.edits) {
        applyEdits(figure, *options.edits);
        omissionsPanel(*options.edits)
            .draw(figure, {area.x, area.bottom(), area.width, narrationLineHeight});
    }
    hideFacts(figure, {});  // removes the placeholders for hidden values
    figure.title = "Space-time diagram up to step " + std::to_string(last) + '.';
    if (options.overflow == Overflow::scroll)
        addNarration(figure, options.focus.value_or(last), area);
    return figure;
}

Panel spaceTimePanel(const Moment& moment, Step first, const ViewState& view) {
    const std::string& topic = moment.after->setup().scenario.topic;
    // The clock events in a script's header are not steps, so a story would leave them out.
    if (topic == "clocks" && view.needs.still) return clocks::spaceTimeFrame(moment, first, view);
    const SequenceStyle style = storyStyle(topic);
    return sequencePanel("space-time", readStory(moment, first, style, view.edits.get()), view);
}

Step scrolledBack(const Moment& moment, SpaceTimeOptions options, int steps) {
    const Step current = options.first;
    options.first = 0;
    const Step atEnd = layOutSequence(sequenceOf(moment, options), diagramSize(options)).first;
    const auto first =
        std::max<std::int64_t>(1, std::int64_t{current > 0 ? current : atEnd} - steps);
    return first >= atEnd ? 0 : static_cast<Step>(first);
}

StepCut cutAlong(const Moment& moment, const SpaceTimeOptions& options, std::vector<Point> path) {
    // Transposed, so that heightAt() gives the position on a lane.
    for (Point& point : path)
        point = {point.y - margin, point.x - margin};
    const Sequence sequence = sequenceOf(moment, options);
    const SequenceLayout layout = layOutSequence(sequence, diagramSize(options));
    StepCut cut(sequence.lanes.size(), layout.last);
    for (const SequenceLayout::Node& node : layout.nodes) {
        const Point center = node.center * layout.scale;
        if (node.event && center.x > heightAt(path, center.y))
            cut[node.lane] = std::min(cut[node.lane], node.event->number - 1);
    }
    return cut;
}

StepCut cutAfter(const Moment& moment, const SpaceTimeOptions& options, Step step) {
    const Sequence sequence = sequenceOf(moment, options);
    StepCut cut = options.cut;
    cut.resize(sequence.lanes.size(), moment.step);
    for (const SequenceEvent& event : sequence.events)
        if (event.number == step && event.kind == SequenceEvent::Kind::normal)
            cut[event.lane] = step;
    return cut;
}

}  // namespace lockstep::figures

// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/stage/second_lane.h"

#include <algorithm>

#include "drawing/transform.h"
#include "figures/cue_space.h"
#include "figures/view.h"
#include "kernel/timeline_copy.h"

namespace lockstep::session {
namespace {

constexpr double laneTitleHeight = 22;

bool areStacked(double width) { return width < 2 * figures::slideDiagramSize.width; }

void addLaneTitle(drawing::Figure& figure, const std::string& name, const drawing::Rect& lane) {
    drawing::Mark& mark = figure.marks.emplace_back();
    mark.id = {"lane-title", name};
    mark.role = drawing::Role::note;
    mark.layer = drawing::Layer::labels;
    mark.label("name", name, {lane.center().x, lane.bottom() + laneTitleHeight / 2},
               drawing::size::heading, drawing::Weight::semibold, drawing::Ink::text);
}

}  // namespace

drawing::Size SecondLane::sizeOfEach(drawing::Size space) {
    if (areStacked(space.width)) return {space.width, space.height / 2 - laneTitleHeight};
    return {space.width / 2, space.height - laneTitleHeight};
}

std::optional<int> SecondLane::branchOf(const NoteOptions& note, const Timeline& timeline) {
    if (note.lane.empty()) return std::nullopt;
    const std::vector<BranchInfo> branches = timeline.branches();
    const auto found = std::ranges::find(branches, note.lane, &BranchInfo::name);
    if (found == branches.end()) return std::nullopt;
    return static_cast<int>(found - branches.begin());
}

void SecondLane::addTo(drawing::Figure& figure, const figures::TopicFigures& topic,
                       const Timeline& timeline, Time time, const NoteOptions& note,
                       std::vector<std::string> panels, double frameWidth) {
    const std::optional<int> branch = branchOf(note, timeline);
    if (!branch) return;
    const std::vector<BranchInfo> branches = timeline.branches();
    if (*branch != branch_) {
        std::vector<Fault> errors;
        copy_ = Timeline::start(timeline.topic(), timeline.setup().scenario, errors);
        copyBranch(timeline, *branch, branches[static_cast<std::size_t>(*branch)].tip, *copy_);
        branch_ = *branch;
    }
    if (copy_->timeAt(copy_->step()) > time) copy_->seek(0);
    while (!copy_->atTip() && copy_->timeAt(copy_->step() + 1) <= time)
        copy_->forward();

    const drawing::Rect own{0, 0, figure.size.width, figure.size.height};
    figures::View view{figure.size, false};
    view.panels = std::move(panels);
    view.minScale = 1;
    view.state.needs = figures::needsOf(figures::ShownIn::sandbox);
    view.state.hiddenNotation = note.hidden;
    view.state.hiddenNotation.emplace_back(figures::commentaryNotation);
    const bool isBelow = areStacked(frameWidth);
    const drawing::Point offset =
        isBelow ? drawing::Point{0, own.height + laneTitleHeight} : drawing::Point{own.width, 0};
    for (const drawing::Mark& mark : buildFigure(topic, copy_->moment(), view).marks) {
        drawing::Mark& added = figure.marks.emplace_back(moved(mark, offset));
        added.id = {"lane", mark.id.key()};
        added.of = {};
        added.role = drawing::Role::decoration;
    }
    addLaneTitle(figure, branches[static_cast<std::size_t>(timeline.branch())].name, own);
    addLaneTitle(figure, note.lane, moved(own, offset));
}

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// One run with its playback and its diagram.
#pragma once

#include <optional>
#include <utility>

#include "figures/view.h"
#include "session/simulation.h"
#include "web/engine/context.h"

namespace lockstep::web {

// The markup of a figure's marks, in painting order. A mark that is the same as in the previous
// figure is given by its position there, and a changed one by that and its changed parts.
Json marksOf(const drawing::Figure& figure, theme::Palette palette,
             const drawing::Figure& previous = {});

class Stage : public session::Simulation {
public:
    // `slot` is the index of the diagram's viewport.
    Stage(Context& context, std::size_t slot);

    const Timeline& timeline() const { return run.timeline(); }
    const TopicInfo& topic() const { return timeline().topic().info(); }
    const figures::TopicFigures& topicFigures() const { return *context_.figures.find(topic().id); }
    std::size_t slot() const { return slot_; }

    // Adds the commands for stepping and playing.
    void addCommands(Commands& commands);
    // Returns true if a step was played or the playback stopped.
    bool tick(double seconds);
    // The narration and the position in the run.
    Json view() const;

    void highlight(std::vector<std::string> items);
    // A space-time diagram highlights what happened before the event under the pointer.
    void hover(const std::string& markId);
    // Shows this panel even if the others then do not fit.
    void preferPanel(std::string name);
    void invalidate() { isStale_ = true; }
    // Sends every mark again, for a page that has none of them or that has changed its theme.
    void redraw();
    // The figure if it has changed since the last call, or null.
    Json takeFigure();
    const drawing::Figure& figure() const { return figure_; }
    // The item that a mark stands for. Empty if there is no such mark.
    drawing::ItemId itemOf(const std::string& markId) const;
    drawing::Figure buildFigure(drawing::Size pixels) const;

private:
    figures::View figureView(drawing::Size pixels) const;
    std::vector<std::string> panelNames(const figures::Diagram& diagram) const;
    Json panelsJson(const figures::Diagram& diagram, const figures::View& view) const;

    Context& context_;
    std::size_t slot_;
    drawing::Figure figure_;
    std::vector<std::string> highlights_;
    drawing::ItemId hovered_;
    std::string preferredPanel_;
    const TopicInfo* pacedTopic_ = nullptr;
    mutable session::LessonFlow::PlayedPage measuredPage_;
    mutable std::vector<double> reserved_;
    bool isStale_ = true;
    bool slides_ = false;  // the next figure is animated from the previous one
};

}  // namespace lockstep::web

// SPDX-License-Identifier: GPL-3.0-or-later
// One run, whose frames from session::Presenter it turns into messages.
#pragma once

#include <memory>
#include <optional>

#include "session/run/simulation.h"
#include "web/engine/context.h"

namespace lockstep::web {

// The markup of a figure's marks, in painting order.
std::vector<std::string> marksOf(const drawing::Figure& figure, theme::Palette palette);
// The same for a page that already has the previous figure.
std::vector<msg::Mark> marksSince(const drawing::Figure& figure, theme::Palette palette,
                                  const drawing::Figure& previous);

class Stage : public session::Simulation {
public:
    // `slot` is the index of the diagram's viewport.
    Stage(Context& context, std::size_t slot);

    const Timeline& timeline() const { return run.timeline(); }
    const Timeline& shownTimeline() const { return setUp.isOpen() ? *setUp.draft() : timeline(); }
    const TopicInfo& topic() const { return timeline().topic().info(); }
    const figures::TopicFigures& topicFigures() const { return *context_.figures.find(topic().id); }
    std::size_t slot() const { return slot_; }

    // Adds the commands for moving through the run.
    void addCommands(Commands& commands);
    // Returns true if the page needs a new view.
    bool tick(double seconds);
    // The callout's words and the position in the run.
    msg::Stage view();
    msg::CueControls cueControls() const;

    void highlight(std::vector<std::string> items);
    void hover(const std::string& item, bool hasRing);
    std::string hoveredItem() const { return hovered_; }
    void focus(const std::string& item);
    // Draws for a slide from now on: at this size in the figure's units, in the projector's colors.
    void setSlideArea(drawing::Size size);
    theme::Palette palette() const {
        return slideArea_ ? theme::Palette{theme::Kind::projector} : context_.palette;
    }
    session::Viewport viewport(drawing::Size pixels) const;
    // Sends every mark again, for a page that has none of them or that has changed its theme.
    void redraw();
    // The figure if it has changed since the last call, or null.
    Nullable<msg::Figure> takeFigure();
    // The same for the panels that the user can choose from, and for the hover and focus rings.
    Nullable<std::vector<msg::Panel>> takePanels();
    Nullable<std::vector<std::string>> takeRings();
    // Listing them costs as much as a frame, so a page that shows no list turns it off.
    void listPanels(bool lists) { arePanelsStale_ = listsPanels_ = lists; }
    const drawing::Figure& figure() const { return *figure_; }

    // Gets each click first, and returns true to keep it from the diagram.
    std::function<bool(const std::string& item)> takesClick;

private:
    void observe();
    void invalidate() { isStale_ = true; }
    // Null until there is a run, and a place to draw it.
    std::optional<session::Viewport> shownViewport() const;
    // A space-time diagram highlights what happened before the event that the user points at.
    void pointAt(const std::string& item);

    Context& context_;
    std::size_t slot_;
    std::optional<drawing::Size> slideArea_;
    std::shared_ptr<const drawing::Figure> figure_ = std::make_shared<drawing::Figure>();
    std::string hovered_;
    std::string focused_;
    std::vector<drawing::Mark> rings_;
    bool hasHoverRing_ = false;
    bool isStale_ = true;
    bool listsPanels_ = true;
    bool arePanelsStale_ = true;
    bool slides_ = false;  // the next figure is animated from the previous one
    // Since the last view.
    bool hasNewCue_ = false;
    bool hasMoved_ = false;
    double sinceView_ = 0;  // in seconds
};

}  // namespace lockstep::web

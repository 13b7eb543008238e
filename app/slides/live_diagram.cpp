// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/live_diagram.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "exercises/runs.h"
#include "figures/panel_layout.h"
#include "figures/view.h"
#include "session/sandbox/sandbox_visibility.h"

namespace lockstep::slides {
namespace {

using figures::Panel;
using figures::PanelKind;

void growToInclude(drawing::Size& size, drawing::Size other) {
    size = {std::max(size.width, other.width), std::max(size.height, other.height)};
}

class LiveLayout {
public:
    explicit LiveLayout(drawing::Size size) : size_(size) {}

    // Notes the most space that each panel has asked for.
    void include(const figures::Diagram& diagram) {
        for (const Panel& panel : diagram.panels) {
            if (panel.kind == PanelKind::extra) continue;
            Slot* slot = slotOf(panel);
            if (!slot) slot = &slots_.emplace_back(Slot{{panel.name, {}, {}, panel.kind}});
            slot->panel.kind = std::min(slot->panel.kind, panel.kind);
            std::vector<figures::Placement>& known = slot->panel.placements;
            if (known.size() != panel.placements.size()) known = panel.placements;
            for (std::size_t i = 0; i < known.size(); ++i) {
                growToInclude(known[i].minimum, panel.placements[i].minimum);
                growToInclude(known[i].preferred, panel.placements[i].preferred);
            }
        }
    }

    // Optional panels must not make any text smaller.
    void plan() {
        figures::Diagram all;
        for (const Slot& slot : slots_)
            all.panels.push_back(slot.panel);
        const std::vector<std::string> names =
            figures::panelsShown(all, {.size = size_, .caption = false, .minScale = 1});
        std::vector<const Panel*> shown;
        for (const Slot& slot : slots_) {
            if (std::count(names.begin(), names.end(), slot.panel.name) > 0)
                shown.push_back(&slot.panel);
        }
        const figures::PanelLayout layout = figures::layOutPanels(shown, size_, 0);
        for (std::size_t i = 0; i < shown.size(); ++i)
            slotOf(*shown[i])->area = layout.areas[i];
    }

    void apply(figures::Diagram& diagram) {
        std::vector<Panel>& panels = diagram.panels;
        if (!std::all_of(panels.begin(), panels.end(),
                         [&](const Panel& one) { return fits(one); })) {
            slots_.clear();
            include(diagram);
            plan();
        }
        for (Panel& panel : panels) {
            const Slot* slot = slotOf(panel);
            const bool isShown = slot && !slot->area.isEmpty();
            panel.kind = isShown ? PanelKind::essential : PanelKind::extra;
            if (isShown) panel.placements = slot->panel.placements;
        }
    }

private:
    struct Slot {
        Panel panel;
        drawing::Rect area = {};  // empty if the panel is left out
    };

    Slot* slotOf(const Panel& panel) {
        for (Slot& slot : slots_)
            if (slot.panel.name == panel.name) return &slot;
        return nullptr;
    }

    bool fits(const Panel& panel) {
        constexpr double tolerance = 0.5;
        const Slot* slot = slotOf(panel);
        if (!slot || slot->area.isEmpty()) return panel.kind != PanelKind::essential;
        if (panel.kind == PanelKind::extra) return false;  // a new setting has made it redundant
        return std::any_of(panel.placements.begin(), panel.placements.end(), [&](const auto& one) {
            return one.minimum.width <= slot->area.width + tolerance &&
                   one.minimum.height <= slot->area.height + tolerance;
        });
    }

    drawing::Size size_;
    std::vector<Slot> slots_;
};

}  // namespace

figures::TopicFigures withLiveLayout(figures::TopicFigures topic, const Timeline& run,
                                     drawing::Size size) {
    constexpr Step maxCopiedSteps = 3000;
    constexpr Step stepsAhead = 200;
    constexpr Step samples = 12;
    const bool looksAhead =
        run.stepCount() <= maxCopiedSteps &&
        session::mayLookAhead(lesson::builtInSandbox(run.topic().info().id), run);
    const auto future = looksAhead ? exercises::copyRun(run, run.stepCount()) : nullptr;
    for (Step step = 0; future && step < stepsAhead; ++step)
        if (!future->stepClock()) break;

    figures::ViewState planned{figures::spaceNeeded(topic, future ? *future : run)};
    planned.needs = figures::needsOf(figures::ShownIn::projector);
    const auto layout = std::make_shared<LiveLayout>(size);
    layout->include(topic.diagram(run.moment(), planned));
    for (Step sample = 0; future && sample <= samples; ++sample) {
        future->seek(future->stepCount() * sample / samples);
        layout->include(topic.diagram(future->moment(), planned));
    }
    layout->plan();

    topic.diagram = [describe = topic.diagram, layout, reserved = planned.reserved](
                        const Moment& moment, const figures::ViewState& given) {
        const auto state = std::make_shared<figures::ViewState>(given);
        state->reserved = reserved;
        if (!given.needs.still) state->needs = figures::needsOf(figures::ShownIn::projector);
        figures::Diagram diagram = describe(moment, *state);
        layout->apply(diagram);
        // Panels may refer to the state, so they keep it alive.
        for (Panel& panel : diagram.panels) {
            panel.draw = [state, draw = std::move(panel.draw)](auto& figure, auto& area) {
                draw(figure, area);
            };
        }
        return diagram;
    };
    return topic;
}

}  // namespace lockstep::slides

// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/view.h"

#include <algorithm>

#include "drawing/spoilers.h"
#include "drawing/transform.h"
#include "figures/caption.h"
#include "figures/panel_layout.h"
#include "kernel/timeline.h"

namespace lockstep::figures {
namespace {

std::vector<const Panel*> choosePanels(const Diagram& diagram, const View& view, double footer) {
    // Pointers into one vector sort into the topic's order.
    std::vector<const Panel*> chosen;
    for (const Panel& panel : diagram.panels) {
        if (std::count(view.panels.begin(), view.panels.end(), panel.name) > 0)
            chosen.push_back(&panel);
    }
    if (!chosen.empty()) return chosen;
    for (const Panel& panel : diagram.panels) {
        if (panel.kind == PanelKind::essential) chosen.push_back(&panel);
    }
    const double minScale = std::min(view.minScale, layOutPanels(chosen, view.size, footer).scale);
    for (const Panel& panel : diagram.panels) {
        if (panel.kind == PanelKind::essential || (panel.kind == PanelKind::table && !view.tables))
            continue;
        std::vector<const Panel*> more = chosen;
        more.insert(std::upper_bound(more.begin(), more.end(), &panel), &panel);
        if (layOutPanels(more, view.size, footer).scale >= minScale) chosen = std::move(more);
    }
    return chosen;
}

drawing::Figure drawPanels(const Diagram& diagram, const Moment& moment, const View& view) {
    CaptionWords caption = captionOf(moment, moment.after->setup(), diagram.initialCaption);
    if (!view.captionText.empty()) {
        caption.what = view.captionText;
        caption.why.clear();
    }
    double footer = view.caption ? captionHeight : 0;
    const std::vector<const Panel*> panels = choosePanels(diagram, view, footer);
    PanelLayout layout = layOutPanels(panels, view.size, footer);
    // A long caption takes more lines. That can only lower the scale, which leaves it more width.
    if (view.caption) footer = captionHeightFor(caption, view.size.width / layout.scale);
    if (footer > captionHeight) layout = layOutPanels(panels, view.size, footer);

    drawing::Figure figure;
    figure.size = {view.size.width / layout.scale, view.size.height / layout.scale};
    figure.time = moment.time.count();
    figure.title = caption.what;
    figure.description = diagram.description;
    for (std::size_t i = 0; i < panels.size(); ++i)
        panels[i]->draw(figure, layout.areas[i]);
    if (view.caption) {
        figure.marks.push_back(
            captionMark(caption, {0, figure.size.height - footer, figure.size.width, footer}));
    }
    figure = scaled(std::move(figure), layout.scale);
    figure.size = view.size;  // without rounding errors
    return figure;
}

}  // namespace

drawing::Figure buildFigure(const TopicFigures& topic, const Moment& moment, const View& view) {
    drawing::Figure figure = drawPanels(topic.diagram(moment, view.state), moment, view);
    hideFacts(figure, view.hiddenFacts);
    return figure;
}

std::vector<double> spaceNeeded(const TopicFigures& topic, const Timeline& run) {
    // Tables only grow, so the end of a long run says enough.
    constexpr Step maxSteps = 500;
    std::vector<double> largest;
    if (!topic.measure) return largest;
    const auto include = [&](const AnyWorld& world) {
        const std::vector<double> sizes = topic.measure(world);
        largest.resize(std::max(largest.size(), sizes.size()));
        for (std::size_t i = 0; i < sizes.size(); ++i)
            largest[i] = std::max(largest[i], sizes[i]);
    };
    include(run.start());
    include(run.world());
    if (const Step last = run.stepCount(); last > 0) {
        run.visitSteps(
            last > maxSteps ? last - maxSteps : 1, last,
            [&](Step, const AnyWorld&, const AnyWorld& after, const Events&) { include(after); });
    }
    return largest;
}

}  // namespace lockstep::figures

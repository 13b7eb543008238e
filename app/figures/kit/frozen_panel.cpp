// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/frozen_panel.h"

#include <algorithm>

#include "figures/kit/graph.h"

namespace lockstep::figures {
namespace {

void addPanelOutline(Figure& figure, const Panel& panel, const Rect& area) {
    Figure solution;
    solution.size = figure.size;
    panel.draw(solution, area);
    Mark& box = addMark(figure, {"blank", panel.name}, Role::decoration, Layer::backdrop);
    addBlank(box, "box", area);
    for (const Mark& mark : solution.marks) {
        for (const Part& part : mark.parts) {
            const auto* name = std::get_if<Text>(&part.shape);
            if (mark.id.kind() != "server" || part.key != "name" || !name || name->words.empty())
                continue;
            addPill(box, mark.id.key(), name->words,
                    mark.place + Point{textRect(*name).center().x, 0});
        }
    }
    if (box.parts.size() == 1)
        addMuted(box, "title", panel.name + ':', area.corner() + Point{6, 9}, Anchor::start);
}

}  // namespace

void replaceCluster(Diagram& diagram, Panel cluster) {
    for (Panel& panel : diagram.panels) {
        if (panel.name == cluster.name) panel.name = "details";
        panel.kind = PanelKind::extra;
    }
    diagram.panels.insert(diagram.panels.begin(), std::move(cluster));
}

void freezePanel(Panel& panel, const ViewState& view) {
    panel.draw = [live = panel, isBlank = view.needs.blanks](Figure& figure, const Rect& area) {
        if (isBlank) return addPanelOutline(figure, live, area);
        const auto first = std::ssize(figure.marks);
        live.draw(figure, area);
        std::for_each(figure.marks.begin() + first, figure.marks.end(), removeMotion);
    };
}

}  // namespace lockstep::figures

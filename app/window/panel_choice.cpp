// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panel_choice.h"

#include <algorithm>
#include <utility>

namespace lockstep::window {

std::vector<PanelChoice::Entry> PanelChoice::list(const figures::Diagram& diagram,
                                                  const figures::View& view) const {
    const std::vector<std::string> automatic = figures::panelsShown(diagram, view);
    std::vector<Entry> entries;
    entries.reserve(diagram.panels.size());
    for (const figures::Panel& panel : diagram.panels) {
        const bool fits = std::count(automatic.begin(), automatic.end(), panel.name) > 0;
        const bool isOptional = panel.kind != figures::PanelKind::essential || !fits;
        const auto choice = chosen_.find(panel.name);
        const bool isChosen = isOptional && choice != chosen_.end();
        entries.push_back({panel.name, isChosen ? choice->second : fits, isOptional});
    }
    return entries;
}

void PanelChoice::apply(const figures::Diagram& diagram, figures::View& view) const {
    std::vector<std::string> shown;
    for (const Entry& entry : list(diagram, view))
        if (entry.isShown) shown.push_back(entry.name);
    view.panels = std::move(shown);
    view.minScale = 0;
}

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/stage/panel_choice.h"

#include <algorithm>

namespace lockstep::session {

std::vector<PanelChoice::Entry> PanelChoice::list(const figures::Diagram& diagram,
                                                  const figures::View& view) const {
    const std::vector<std::string> automatic = figures::panelsShown(diagram, view);
    std::vector<Entry> entries;
    entries.reserve(diagram.panels.size());
    for (const figures::Panel& panel : diagram.panels) {
        const bool fits = std::count(automatic.begin(), automatic.end(), panel.name) > 0;
        const auto choice = chosen_.find(panel.name);
        // A variant, such as NAME:still, is not another panel, so only a lesson can ask for it.
        if (!fits && choice == chosen_.end() && panel.name.find(':') != std::string::npos) continue;
        entries.push_back({panel.name, choice != chosen_.end() ? choice->second : fits, fits,
                           panel.kind == figures::PanelKind::extra});
    }
    // The only chosen panel may not exist at this step.
    const auto isShown = [](const Entry& entry) { return entry.isShown; };
    if (!isAutomatic() && std::none_of(entries.begin(), entries.end(), isShown))
        return PanelChoice().list(diagram, view);
    return entries;
}

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// The slowdowns and errors that were injected. A real operator cannot see these, so they are a
// panel of their own, which a lesson leaves out when the learner has to find them.
#include <fmt/format.h>

#include "figures/kit/card.h"
#include "figures/observe/scene.h"

namespace lockstep::figures::observe {

void addFaults(Figure& figure, const shop::World& world, const Rect& area) {
    std::vector<std::string> faults;
    for (const ServerId id : world.cluster.servers()) {
        const std::string name = world.setup->label(id);
        if (const int slow = world.cluster.machine(id).slow; slow > 1)
            faults.push_back(fmt::format("{} is {}× slower", name, slow));
        if (const std::uint32_t errors = world.at(id).errors; errors > 0)
            faults.push_back(fmt::format("{} has {} errors", name, text::percent(errors / 1e6, 4)));
    }
    if (faults.empty()) return;
    const std::string all = "Injected faults: " + text::join(faults, ", ");
    const bool fits = pillSize(all).width <= area.width;
    const std::string shown = fits ? all : text::count(faults.size(), "injected fault");
    addPillNote(figure, "faults", area.center(), {shown, Ink::candidate, blameFact}, all + '.');
}

}  // namespace lockstep::figures::observe

// SPDX-License-Identifier: GPL-3.0-or-later
#include <string>
#include <utility>
#include <vector>

#include "figures/balance/scene.h"

namespace lockstep::figures::balance {

void addVerdicts(Figure& figure, const Scene& scene, const Layout& layout) {
    const auto add = [&](ItemId id, ServerId server, bool isGood, const std::string& description) {
        Mark& mark = addMark(figure, std::move(id), Role::note, Layer::table,
                             layout.cardEdgeOf(server), description);
        mark.reveals = "state.SERVER";
        addVerdictDisc(mark, {}, 7, isGood ? Ink::yes : Ink::no);
    };
    const MotionPhase probes = scene.plan.probes;
    for (std::size_t i = 0; probes.seconds > 0 && scene.age >= 2 * probes.end() && i < scene.size();
         ++i) {
        const ServerId id = serverAt(i);
        const ItemId check{"check", scene.name(id)};
        const bool passes = scene.passesCheck(id);
        add(check, id, passes,
            scene.label(id) + (passes ? " passed" : " failed") + " its health check.");
    }
    const std::vector<Hop>& hops = scene.plan.hops;
    for (std::size_t i = 1; !scene.view.needs.still && i < hops.size(); ++i) {
        const Hop& hop = hops[i - 1];
        const bool isRetried = hops[i].kind == Hop::Kind::send && hop.kind == Hop::Kind::leave;
        if (isRetried && scene.age >= hop.phase.start)
            add({"request", hop.request, "at", scene.name(hop.server)}, hop.server, false,
                "Request " + std::to_string(hop.request) + " failed at " + scene.label(hop.server) +
                    " and was retried on another server.");
    }
}

}  // namespace lockstep::figures::balance

// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/scale/scene.h"

namespace lockstep::figures::scale {

std::string workerName(const World& world, std::uint32_t index) {
    return world.setup->label('W' + std::to_string(index + 1));
}

Mark& addWorkerNode(Figure& figure, const World& world, ItemId id, const WorkerNode& worker,
                    Phrase description) {
    const auto fits = [&](const std::string& label) {
        return textWidth(label, size::small, Weight::bold) <= 2 * worker.radius - 7;
    };
    GraphNode node{worker.center, worker.radius, workerName(world, worker.index)};
    if (!fits(node.name)) node.name = std::to_string(worker.index + 1);
    const bool hasName = fits(node.name);
    if (worker.radius >= 26) node.state = worker.state;
    if (!worker.isIdle && !worker.state.empty()) node.ink = Ink::leader;
    Mark& mark = addNode(figure, std::move(id), node, std::move(description));
    mark.role = Role::note;  // a worker is not a server that can be selected or crashed
    if (!hasName) std::erase_if(mark.parts, [](const Part& part) { return part.key == "name"; });
    Style& body = mark.parts.front().style;
    if (worker.isIdle) body = outlined(Ink::panel, Ink::muted, 1.6, Dash::dashed);
    body.width = std::min(body.width, worker.radius / 4);
    return mark;
}

void addCurvedLink(Path& path, Point from, Point to) {
    const double middle = (from.x + to.x) / 2;
    path.moveTo(from).curveTo({middle, from.y}, {middle, to.y}, to);
}

}  // namespace lockstep::figures::scale

// SPDX-License-Identifier: GPL-3.0-or-later
// The caller, the breaker and the hosts in a frame of the figure builder. With one host, a narrow
// frame runs from top to bottom.
#include <fmt/format.h>

#include <algorithm>

#include "figures/breaker/scene.h"
#include "figures/kit/graph.h"
#include "figures/kit/value_table.h"

namespace lockstep::figures::breaker {
namespace {

constexpr Size frameGate{80, 48};
constexpr double frameBoxHeight = 22;
constexpr double frameRowPitch = 28;
constexpr double frameLink = 30;
constexpr double evidenceHeight = 30;
constexpr std::size_t maxFrameHosts = 9;

class GraphFrame {
public:
    GraphFrame(const Scene& scene, bool isBlank)
        : scene_(scene),
          world_(scene.after),
          isBlank_(isBlank),
          hosts_(std::min(core::hostCount(world_), maxFrameHosts)),
          caller_(
              labelOr(*world_.setup, "caller", world_.around.callers == 1 ? "Caller" : "Callers")) {
        for (std::size_t i = 0; i < hosts_; ++i)
            hostWidth_ = std::max(hostWidth_, boxWidth(scene.hostLabel(serverAt(i))));
        if (!isBlank) call_ = latestCall(scene.moment);
    }

    std::vector<Placement> placements() const {
        const double height =
            std::max(frameGate.height, frameRowPitch * static_cast<double>(hosts_)) +
            evidenceHeight + 4;
        std::vector<Placement> all;
        if (hosts_ == 1) {
            const double width = std::max({112.0, hostWidth_ + 12, boxWidth(caller_)});
            all.push_back(
                {Dock::center, {width, columnHeight()}, {width + 16, columnHeight() + 12}});
        }
        all.push_back({Dock::center, {rowWidth(), height}, {rowWidth() + 70, height + 6}});
        return all;
    }

    void draw(Figure& figure, const Rect& area) const {
        const bool isColumn = hosts_ == 1 && area.width < rowWidth() - 1;
        const Rect nodes{area.x + 1, area.y + 1, area.width - 8, area.height - evidenceHeight - 2};
        const Point middle = isColumn ? Point{area.center().x, nodes.center().y} : nodes.center();
        const double callerWidth = boxWidth(caller_);
        const Rect caller = around(isColumn ? Point{middle.x, nodes.y + frameBoxHeight / 2}
                                            : Point{nodes.x + callerWidth / 2, middle.y},
                                   {callerWidth, frameBoxHeight});
        addBox(figure, "caller", caller, caller_, true);
        const double gateX =
            isColumn ? middle.x : (caller.right() + nodes.right() - hostWidth_) / 2;
        for (std::size_t row = 0; row < hosts_; ++row) {
            const ServerId id = serverAt(row);
            const double y = middle.y + frameRowPitch * (static_cast<double>(row) -
                                                         static_cast<double>(hosts_ - 1) / 2);
            const Rect host = around(isColumn ? Point{middle.x, nodes.bottom() - frameBoxHeight / 2}
                                              : Point{nodes.right() - hostWidth_ / 2, y},
                                     {hostWidth_, frameBoxHeight});
            const Rect gate = isPerHost() ? around({gateX, y}, {frameGate.width, frameBoxHeight})
                                          : around({gateX, middle.y}, frameGate);
            const bool isCalled = call_ && call_->host == id;
            const bool hasPassed =
                call_ && call_->sign != Sign::refused && call_->sign != Sign::starved;
            if (row == 0 || isPerHost()) {
                const bool isUsed = isPerHost() ? isCalled : call_.has_value();
                addGate(figure, gate, row);
                addLink(figure, {"inbound", row}, linkBetween(caller, gate, isColumn), isUsed,
                        !hasPassed);
            }
            addLink(figure, {"outbound", row}, linkBetween(gate, host, isColumn),
                    isCalled && hasPassed, true);
            addBox(figure, {"server", world_.setup->name(id)}, host, scene_.hostLabel(id),
                   core::isUp(world_, id));
        }
        addEvidence(figure, {gateX, nodes.bottom() + 11}, area.width);
    }

    std::vector<LegendItem> legend() const {
        std::vector<LegendItem> items;
        if (call_) items.push_back(signLegend(call_->sign));
        bool isDown = false;
        for (std::size_t i = 0; i < hosts_; ++i)
            isDown = isDown || !core::isUp(world_, serverAt(i));
        if (isDown)
            items.push_back({"host is down", [](Mark& mark) {
                                 mark.add("body", Box{{-8, -6, 16, 12}, 3}, boxStyle(false));
                             }});
        return items;
    }

private:
    static double boxWidth(const std::string& name) {
        return textWidth(name, size::small, Weight::bold) + 14;
    }
    static double columnHeight() {
        return 2 * (frameBoxHeight + frameLink) + frameGate.height + evidenceHeight;
    }
    double rowWidth() const {
        return boxWidth(caller_) + 2 * frameLink + frameGate.width + hostWidth_ + 8;
    }
    bool isPerHost() const { return scene_.many() && world_.around.callers == 1; }

    static Style boxStyle(bool isUp) {
        return isUp ? outlined(Ink::follower.soft(), Ink::follower, 1.4)
                    : outlined(Ink::ground, Ink::muted, 1.2, Dash::dashed);
    }
    static void addBox(Figure& figure, ItemId id, const Rect& box, const std::string& name,
                       bool isUp) {
        Mark& mark = addMark(figure, std::move(id), Role::node, Layer::nodes, {},
                             name + (isUp ? "." : " is down."));
        mark.add("body", Box{box, 6}, boxStyle(isUp));
        mark.label("name", name, box.center(), size::small, Weight::bold,
                   isUp ? Ink::text : Ink::muted);
    }

    static Flight linkBetween(const Rect& from, const Rect& to, bool isColumn) {
        if (isColumn) return {{from.center().x, from.bottom()}, {to.center().x, to.y}};
        return {{from.right(), from.center().y}, {to.x, to.center().y}};
    }
    // The latest call's result is on the last link that it used.
    void addLink(Figure& figure, ItemId id, const Flight& link, bool isUsed, bool isLast) const {
        const Point along = unit(link.to - link.from);
        Mark& mark =
            addEdge(figure, std::move(id), link, stroked(isUsed ? Ink::text : Ink::line, 1.4));
        if (!isUsed) return;
        mark.add("head", arrowHead(link.to - along * 4.5, along, 7, 7), filled(Ink::text));
        if (!isLast) return;
        addSign(addMark(figure, "asked", Role::entry, between(link.from, link.to - along * 7, 0.5),
                        fmt::format("Call {}: {}.", call_->number, call_->outcome)),
                call_->sign, {}, 8.5);
    }

    void addGate(Figure& figure, const Rect& box, std::size_t row) const {
        const ItemId id =
            isPerHost() ? ItemId("gate", world_.setup->name(serverAt(row))) : ItemId("gate");
        Mark& mark = addMark(figure, id, Role::node, Layer::nodes);
        const Point top{box.center().x, box.y + 13};
        if (isBlank_) {
            addBlank(mark, "body", box);
            if (!isPerHost()) addMuted(mark, "name", "state", top - Point{0, 4});
            return;
        }
        const State state = world_.guards[row].breaker.state;
        const bool hasState = !scene_.throttles() && (isPerHost() || !scene_.many());
        const auto open =
            std::count_if(world_.guards.begin(), world_.guards.end(),
                          [](const core::Guard& guard) { return isOpenLike(guard.breaker.state); });
        const std::string status = hasState             ? core::stateText(state)
                                   : scene_.throttles() ? "throttle"
                                                        : fmt::format("{} open", open);
        const Ink ink = hasState ? inkOf(state) : Ink::follower;
        mark.description = "Breaker: " + status + '.';
        mark.add("body", Box{box, 8}, outlined(ink.soft(), ink, 1.8));
        mark.label("state", status, {top.x, box.bottom() - frameBoxHeight / 2}, size::small,
                   Weight::bold, Ink::text);
        if (isPerHost()) return;
        if (hasState) return addSwitch(mark, state, top + Point{0, 10}, 30);
        addMuted(mark, "name",
                 scene_.throttles() ? "adaptive" : text::count(world_.guards.size(), "breaker"),
                 top);
    }

    void addEvidence(Figure& figure, Point at, double width) const {
        const std::size_t omitted = core::hostCount(world_) - hosts_;
        addOmitted(figure, omitted, "more host", at + Point{0, 13}, Anchor::middle);
        if (isBlank_ || scene_.many()) return;
        const std::string evidence = reasonTitle(scene_);
        Mark& mark = addMark(figure, "reason", Role::note, at, evidence + '.');
        for (const std::string& line : wrapped(evidence, width, size::small, Weight::regular, 2))
            addMuted(mark, std::to_string(mark.parts.size()), line,
                     {0, 13 * static_cast<double>(mark.parts.size())});
    }

    Scene scene_;
    const core::World& world_;
    bool isBlank_;
    std::size_t hosts_;
    std::string caller_;
    double hostWidth_ = 0;
    std::optional<LatestCall> call_;
};

}  // namespace

Panel graphFramePanel(const Scene& scene, bool isBlank) {
    const GraphFrame graph(scene, isBlank);
    return {"graph",
            graph.placements(),
            [graph](Figure& figure, const Rect& area) { graph.draw(figure, area); },
            PanelKind::essential,
            {graph.legend()}};
}

}  // namespace lockstep::figures::breaker

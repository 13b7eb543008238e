// SPDX-License-Identifier: GPL-3.0-or-later
// A line for each process, with time running to the right. Each event is a circle on its line, and
// an arrow leads from each send to its receipts. The past and the future of the event under the
// pointer are highlighted.
#include "figures/clocks/diagram.h"

#include <algorithm>
#include <set>

#include "clocks/cut.h"
#include "figures/clocks/cut_marks.h"
#include "figures/clocks/event_labels.h"
#include "figures/clocks/gestures.h"
#include "figures/clocks/log_overview.h"
#include "figures/clocks/process_labels.h"
#include "figures/graph.h"
#include "figures/light.h"

namespace lockstep::figures::clocks {
namespace {

namespace time = lockstep::clocks;

using time::EventId;
using time::Occurrence;
using time::World;
using Step = StepOf<World>;

constexpr double maxEventRadius = 18;
constexpr double plainEventRadius = 12;  // without a Lamport timestamp inside
constexpr double minColumnWidth = 40;
constexpr double minColumns = 3;
constexpr double maxRowHeight = 220;
constexpr double maxVectorWidth = 104;  // longer vectors are only in the tooltip
constexpr double physicalClockWidth = 56;

class EventLines {
public:
    EventLines(Figure& figure, const Step& step, const ViewState& state, const Rect& area)
        : figure_(figure),
          step_(step),
          world_(step.after),
          area_(area),
          clocks_(shownClocks(figure, step.after)),
          pointed_(eventOf(world_, state.hovered)) {
        placeLines();
        placeColumns(state);
    }

    void draw() {
        noteArrows();
        addGround();
        for (const ServerId id : world_.cluster.servers()) {
            addLine(id);
            addProcess(id);
        }
        for (const ServerId id : world_.cluster.servers())
            addEvents(id);
        if (world_.cut) addCut(*world_.cut);
        if (last_ < world_.eventCount) return;
        for (const auto& packet : world_.cluster.packets)
            addFlying(packet);
        for (const ServerId id : world_.cluster.servers())
            addHeld(id);
        if (hasLabels_) addTransitLabels(figure_, world_, clocks_, area_);
    }

    double left() const { return left_; }
    EventRange shown() const { return {first_, last_}; }
    bool showsAll() const { return first_ == 1 && last_ == world_.eventCount; }

private:
    void placeLines() {
        const auto count = static_cast<double>(world_.processes.size());
        double widest = 0;
        double vector = 0;
        for (const ServerId id : world_.cluster.servers()) {
            widest = std::max(widest, textWidth(labels_[id.index], 1, Weight::bold));
            vector = std::max(vector, textWidth(vectorText(world_, world_.at(id).stamps.vector),
                                                size::small, Weight::medium, Face::code));
        }
        const double height = area_.height - timeLabelHeight;
        rowPitch_ = std::min(height / count, maxRowHeight);
        top_ = area_.y + timeLabelHeight + (height - rowPitch_ * count) / 2 + rowPitch_ / 2;
        // Processes are nodes if their names fit inside.
        nodeRadius_ = std::min({rowPitch_ / 2 - 4, std::max(25.0, area_.width * 0.05), 38.0});
        if (widest * size::small > 2 * nodeRadius_ - 7 || nodeRadius_ < 14) nodeRadius_ = 0;
        left_ = area_.x + (nodeRadius_ > 0 ? 2 * nodeRadius_ + 2
                                           : std::clamp(widest * size::heading + 26, 50.0,
                                                        std::max(150.0, area_.width * 0.3)));
        const double largest = std::min(maxEventRadius, std::max(15.0, area_.width / 40));
        radius_ = std::clamp(rowPitch_ * 0.3, 4.0, clocks_.lamport ? largest : plainEventRadius);
        hasLabels_ = rowPitch_ >= stampsPitch;
        clocks_.vector = clocks_.vector && hasLabels_ && vector <= maxVectorWidth;
        pitch_ = std::max(hasLabels_ ? minColumnWidth : 0, 2 * radius_ + 8);
        if (clocks_.vector) pitch_ = std::max(pitch_, vector + 5);
    }

    // A short run is spread over the whole width. A long one shows its end, or what follows the
    // column that the view asks for.
    void placeColumns(const ViewState& state) {
        constexpr double spare = 0.25;
        const double room = end() - 6 - left_;
        const double reserved = state.reserved.empty() ? 0 : state.reserved.front();
        const double own = std::max<double>(columnsNeeded(world_), minColumns);
        pitch_ = std::max(pitch_, room / (std::max(own, reserved) + spare));
        const double pending = columnsNeeded(world_) - world_.eventCount;
        const auto shown =
            static_cast<std::uint32_t>(std::max(1.0, room / pitch_ - pending - spare + 0.01));
        first_ = world_.eventCount > shown ? world_.eventCount - shown + 1 : 1;
        if (state.firstColumn > 0) first_ = std::min(first_, state.firstColumn);
        last_ = std::min(world_.eventCount, first_ + shown - 1);
    }

    double rowOf(ServerId id) const { return top_ + rowPitch_ * id.index; }
    bool shows(const Occurrence& event) const {
        return event.place >= first_ && event.place <= last_;
    }
    double columnOf(std::uint32_t place) const {
        return left_ + pitch_ * (static_cast<double>(place - first_) + 0.6);
    }
    Point placeOf(EventId id) const {
        const std::uint32_t place = world_.event(id).place;
        // What lies outside of the columns shown lies at their edge.
        if (place < first_) return {left_ - 8, rowOf(id.process)};
        return {columnOf(std::min(place, last_ + 1)), rowOf(id.process)};
    }
    double now() const { return columnOf(std::max(world_.eventCount + 1, first_)); }
    double end() const { return area_.right() - (clocks_.physical ? physicalClockWidth : 0) + 6; }

    // The number of the first event of a process for which something holds, which from there on
    // holds of all; one more than there are if it never does.
    template <class Holds>
    std::uint32_t firstOf(ServerId id, Holds holds) const {
        std::uint32_t low = 1;
        auto high = static_cast<std::uint32_t>(world_.at(id).events.size()) + 1;
        while (low < high) {
            const std::uint32_t middle = (low + high) / 2;
            if (holds(world_.event({id, middle}))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    // Tells the stage which column is the first, and that there are more.
    void addGround() {
        Mark& mark = addMark(figure_, {"cell", "time", first_}, Role::decoration, Layer::table);
        mark.add("area", Box{area_, 0}, filled(Ink::none));
        mark.label("time", "Time →", {area_.right(), area_.y + 7}, size::label, Weight::medium,
                   Ink::muted, Anchor::end);
    }

    void addLine(ServerId id) {
        const std::string& name = step_.name(id);
        const bool up = world_.cluster.up(id);
        const double y = rowOf(id);
        Mark& line = addMark(figure_, {"line", name}, Role::node, Layer::backdrop, {left_, y},
                             labels_[id.index] + "'s timeline. Select it to add an event.");
        // Unseen, and wide enough for the mouse.
        Style reach = stroked(Ink::ground, std::min(26.0, rowPitch_ * 0.6));
        reach.opacity = 0;
        line.add("reach", segment({0, 0}, {end() - left_ - 6, 0}), reach);
        line.add("line", segment({0, 0}, {end() - left_ - 6, 0}),
                 stroked(up ? Ink::muted : Ink::down, 1.8, up ? Dash::solid : Dash::dotted));
        if (pointed_) addLight(id);
    }

    void addProcess(ServerId id) {
        const std::string& label = labels_[id.index];
        const bool up = world_.cluster.up(id);
        const ItemId item("server", step_.name(id));
        const std::string description =
            label + " has " + text::count(world_.at(id).events.size(), "event") + '.';
        if (nodeRadius_ > 0) {
            addNode(figure_, item,
                    {{left_ - nodeRadius_, rowOf(id)}, nodeRadius_, label, {}, Ink::follower, !up},
                    description);
        } else {
            addMark(figure_, item, Role::node, Layer::nodes, {left_ - 14, rowOf(id)}, description)
                .label("name",
                       names_.shortened(label, left_ - 18 - area_.x, size::heading, Weight::bold),
                       {}, size::heading, Weight::bold, up ? Ink::text : Ink::down, Anchor::end);
        }
        figure_.marks.back().tip = step_.label(id) + timestampsTip(world_, world_.at(id).stamps);
        if (!clocks_.physical) return;
        const std::string time = shortTime(world_.at(id).clockAt(world_.cluster.now));
        Mark& clock = addMark(figure_, {"physical", step_.name(id)}, Role::note, Layer::nodes,
                              {area_.right() - physicalClockWidth / 2 + 1, rowOf(id)},
                              label + "'s physical clock reads " + time + '.');
        clock.reveals = "SERVER.clock";
        const bool isTall = rowPitch_ >= 40;
        if (isTall) {
            addCard(clock, around({}, {physicalClockWidth - 2, 36}));
            clock.label("title", "clock", {0, -8}, size::small, Weight::regular, Ink::muted);
        }
        clock.label("time", time, {0, isTall ? 7.0 : 0.0}, size::label, Weight::bold, Ink::text);
    }

    // The past is the beginning of each line, the future its end; what is between is concurrent.
    void addLight(ServerId id) {
        const std::string& name = step_.name(id);
        const std::uint32_t past = world_.event(*pointed_).past[id.index];
        const std::uint32_t future = firstOf(id, [&](const Occurrence& event) {
            return event.past[pointed_->process.index] >= pointed_->number;
        });
        const double y = rowOf(id);
        if (past > 0 && placeOf({id, past}).x > left_)
            addBand(figure_, name, Light::past, {left_, y}, placeOf({id, past}));
        if (future <= world_.at(id).events.size() && placeOf({id, future}).x < end())
            addBand(figure_, name, Light::future, {std::max(left_, placeOf({id, future}).x), y},
                    {end(), y});
    }

    Light lightOf(EventId event) const {
        if (!pointed_) return Light::none;
        switch (relationOf(world_, event, *pointed_)) {
            case time::Relation::before:
            case time::Relation::same: return Light::past;
            case time::Relation::after: return Light::future;
            case time::Relation::concurrent: break;
        }
        return Light::none;
    }

    // Calls `visit` with each event of a process that has a column.
    template <class Visit>
    void eachShown(ServerId id, Visit visit) const {
        const auto count = static_cast<std::uint32_t>(world_.at(id).events.size());
        std::uint32_t number =
            firstOf(id, [&](const Occurrence& event) { return event.place >= first_; });
        for (; number <= count && shows(world_.event({id, number})); ++number)
            visit(EventId{id, number});
    }

    // Below which events an arrow begins or ends: their words stand above.
    void noteArrows() {
        const auto note = [this](EventId sent, EventId received) {
            const bool goesDown = sent.process < received.process;
            const EventId upper = goesDown ? sent : received;
            arrowBelow_.insert({upper.process, upper.number});
        };
        for (const ServerId id : world_.cluster.servers()) {
            eachShown(id, [&](EventId event) {
                for (const time::Arrival& arrival : world_.event(event).heard)
                    note(arrival.sent, event);
            });
        }
        for (const auto& packet : world_.cluster.packets)
            note(packet.body.sent, {packet.to, 0});
        for (const ServerId id : world_.cluster.servers())
            for (const time::Held& held : world_.at(id).held)
                note(held.letter.sent, {id, 0});
    }

    void addEvents(ServerId id) {
        eachShown(id, [&](EventId event) {
            for (const time::Arrival& arrival : world_.event(event).heard)
                addArrow(event, arrival);
            addEvent(event);
        });
    }

    // Received inside the cut and sent outside of it.
    bool spoils(EventId id, const time::Arrival& arrival) const {
        return world_.cut && id.number <= (*world_.cut)[id.process.index] &&
               arrival.sent.number > (*world_.cut)[arrival.sent.process.index];
    }

    // How far an arrow swerves, so that it does not seem to end in an event on its way.
    Point swerveOf(EventId sent, EventId received) const {
        const Point from = placeOf(sent);
        const Point to = placeOf(received);
        Point swerve;
        for (const ServerId id : world_.cluster.servers()) {
            if ((rowOf(id) - from.y) * (rowOf(id) - to.y) >= 0) continue;
            const Point crossing = between(from, to, (rowOf(id) - from.y) / (to.y - from.y));
            eachShown(id, [&](EventId event) {
                if (distance(placeOf(event), crossing) < radius_) swerve.x = -0.62 * pitch_;
            });
        }
        return swerve;
    }

    void addArrow(EventId id, const time::Arrival& arrival) {
        const Point from = placeOf(arrival.sent);
        const Point to = placeOf(id);
        const Point swerve = swerveOf(arrival.sent, id);
        const Point first = between(from, to, 0.35) + swerve;
        const Point second = between(from, to, 0.65) + swerve;
        const Point along = unit(to - second);
        const bool isWrong = spoils(id, arrival);
        // Lit if both its ends are: then it is a part of the way.
        const bool isOnTheWay =
            lightOf(id) == Light::past ||
            (pointed_ && (arrival.sent == *pointed_ || lightOf(arrival.sent) == Light::future));
        const Light light =
            isOnTheWay ? (lightOf(id) == Light::past ? Light::past : Light::future) : Light::none;
        Mark& mark =
            addMark(figure_, {"message", arrival.message}, Role::decoration,
                    hasLabels_ ? Layer::table : Layer::links, {},
                    "A message from " + labelOf(arrival.sent) + " to " + labelOf(id) + '.');
        mark.of = {"event", nameOf(world_, id)};
        const Ink ink = isWrong ? Ink::no : inkIn(light, Ink::request);
        const double width = isWrong ? 3.4 : light != Light::none ? 3 : 2.2;
        const double gap = shows(world_.event(arrival.sent)) ? radius_ + 2 : 0;
        Path way = segment(from + unit(first - from) * gap, to - along * (radius_ + 8));
        if (swerve.x < 0)
            way.steps.back() = {drawing::Verb::curve, way.steps.back().to, first, second};
        mark.add("way", way, stroked(ink, width));
        mark.add("tip", arrowHead(to - along * (radius_ + 7), along, 12, 11), filled(ink));
    }

    std::string labelOf(EventId id) const { return eventLabel(world_, id); }

    // The horizontal space that an event has up to halfway to its neighbors on the line.
    double labelWidth(EventId id) const {
        const double x = placeOf(id).x;
        double width = std::min(2 * pitch_, 2 * (x - area_.x));
        for (const std::uint32_t number : {id.number - 1, id.number + 1}) {
            if (world_.has({id.process, number}) && shows(world_.event({id.process, number})))
                width = std::min(width, std::abs(placeOf({id.process, number}).x - x));
        }
        return std::min({width, 2 * (end() - x), 2 * (x - left_) + 8}) - 4;
    }

    void addEvent(EventId id) {
        const Occurrence& event = world_.event(id);
        const std::string text(world_.setup->symbols.text(event.text));
        Mark& mark = addMark(figure_, {"event", nameOf(world_, id)}, Role::event, Layer::nodes,
                             placeOf(id), describeEvent(world_, id, clocks_));
        mark.tip =
            labelOf(id) + (text.empty() ? "" : '\n' + text) + timestampsTip(world_, event.stamps);
        const auto& before = step_.before.processes;
        mark.lit =
            id.process.index >= before.size() || id.number > before[id.process.index].events.size();
        const bool isPointed = pointed_ == id;
        const Ink ink = isPointed ? Ink::accent : inkIn(lightOf(id), Ink::request);
        mark.add("dot", Circle{{}, radius_}, outlined(ink.soft(), ink, isPointed ? 3.2 : 2));
        if (clocks_.lamport && radius_ >= 10) {
            mark.label("lamport", std::to_string(event.stamps.lamport), {},
                       radius_ > 16 ? size::heading : size::body, Weight::bold, Ink::text)
                .reveals = "lamport.EVENT";
        }
        if (!hasLabels_) return;
        Mark& labels = addMark(figure_, {"labels", nameOf(world_, id)}, Role::decoration,
                               Layer::packets, placeOf(id));
        addEventLabels(labels, world_, id, clocks_,
                       {labelWidth(id), radius_ + 5, rowPitch_ / 2,
                        arrowBelow_.contains({id.process, id.number})});
    }

    // A message in transit heads for the receiver's line at the present.
    void addFlying(const Packet<time::Letter>& packet) {
        const Point from = placeOf(packet.body.sent);
        const Point end{now(), rowOf(packet.to)};
        const Point along = unit(end - from);
        // Messages from different senders stop at different heights.
        const double height =
            rowPitch_ * (std::abs(end.y - from.y) > rowPitch_ * 1.5 ? 0.55 : 0.28);
        const double gap = std::min(height / std::abs(along.y), distance(from, end) * 0.4);
        const Point to = end - along * gap;
        addMark(figure_, {"transit", packet.id}, Role::decoration, Layer::links)
            .add("way", segment(from + along * (radius_ + 2), to),
                 stroked(Ink::request, 2.2, Dash::dashed));
        Mark& mark = addMark(figure_, {"packet", packet.id}, Role::packet, Layer::packets, to,
                             "A message in transit from " + labelOf(packet.body.sent) + " to " +
                                 step_.label(packet.to) + '.');
        mark.lit = !step_.before.cluster.find(packet.id);
        mark.add("head", arrowHead({}, along, 16, 14), filled(Ink::request));
    }

    // A message that has arrived before its cause.
    void addHeld(ServerId id) {
        const auto& held = world_.at(id).held;
        for (std::size_t i = 0; i < held.size(); ++i) {
            const EventId sent = held[i].letter.sent;
            const std::string text = "held back: " + step_.label(nameOf(world_, sent));
            const double x = std::min(now(), end() - 6 - pillSize(text).width / 2);
            const Point at{x, rowOf(id) + 20 * static_cast<double>(i)};
            if (at.y + 10 > area_.bottom()) return;
            Mark& mark = addMark(figure_, {"held", held[i].message}, Role::note, Layer::front, at,
                                 step_.label(id) + " holds back " + labelOf(sent) +
                                     " until it can be delivered in causal order.");
            addPill(mark, "plate", text, {}, Ink::candidate);
            addMark(figure_, {"message", held[i].message}, Role::decoration, Layer::links)
                .add("way", segment(placeOf(sent), at), stroked(Ink::candidate, 2.2));
        }
    }

    // Through each line behind its last event inside.
    void addCut(const time::Counts& cut) {
        std::vector<Point> way;
        const double above = rowPitch_ * 0.42;
        const double reach = std::min(22.0, rowPitch_ * 0.35);
        for (const ServerId id : world_.cluster.servers()) {
            const std::uint32_t inside = cut[id.index];
            double x = left_ + pitch_ * 0.15;
            if (inside > 0) x = std::max(x, placeOf({id, inside}).x + pitch_ * 0.45);
            x = std::min(x, end());
            if (way.empty()) way.push_back({x, rowOf(id) - above});
            way.push_back({x, rowOf(id) - reach});
            way.push_back({x, rowOf(id) + reach});
        }
        way.push_back(way.back() + Point{0, above - reach});
        addCutMarks(figure_, way, spoilersOf(world_, cut).size(),
                    {left_, area_.y, area_.right() - left_, area_.height});
    }

    Figure& figure_;
    const Step& step_;
    const World& world_;
    std::vector<std::string> labels_ = processLabels(*world_.setup);
    Names names_{labels_};
    Rect area_;
    ShownClocks clocks_;
    double left_ = 0;
    double pitch_ = 0;
    double rowPitch_ = 0;
    double top_ = 0;
    double radius_ = 0;
    double nodeRadius_ = 0;    // 0 if processes are only named
    bool hasLabels_ = true;    // above and below each event
    std::uint32_t first_ = 1;  // the events that have a column
    std::uint32_t last_ = 0;
    std::set<std::pair<ServerId, std::uint32_t>> arrowBelow_;
    std::optional<EventId> pointed_;
};

}  // namespace

std::uint32_t columnsNeeded(const World& world) {
    const bool isPending = !world.cluster.packets.empty() ||
                           std::any_of(world.processes.begin(), world.processes.end(),
                                       [](const time::Process& one) { return !one.held.empty(); });
    return world.eventCount + (isPending ? 1 : 0);
}

// A log that does not fit gets an overview above the enlarged events. With many processes there is
// room for only one of the two, and the last step, where an imported log opens, has the overview.
void drawDiagram(Figure& figure, const Moment& moment, const ViewState& state, const Rect& area) {
    constexpr double overviewShare = 0.34;
    constexpr double overviewRowHeight = 16;
    const Step step(moment);
    const bool isLog = isImportedLog(moment);
    EventLines whole(figure, step, state, area);
    if (!isLog || whole.showsAll()) return whole.draw();
    const double top = area.height * overviewShare;
    if (top / static_cast<double>(step.after.processes.size() + 1) < overviewRowHeight) {
        if (moment.step < moment.history->stepCount()) return whole.draw();
        return addLogOverview(figure, step, area, whole.left(), {});
    }
    EventLines detail(figure, step, state, {area.x, area.y + top, area.width, area.height - top});
    addLogOverview(figure, step, {area.x, area.y, area.width, top - 8}, detail.left(),
                   detail.shown());
    detail.draw();
}

}  // namespace lockstep::figures::clocks

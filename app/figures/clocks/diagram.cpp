// SPDX-License-Identifier: GPL-3.0-or-later
// A line for each process, time running to the right. Each event stands on its line with its
// stamps; an arrow leads from each sending to its receipts. The past and the future of the event
// pointed at are lit.
#include "figures/clocks/diagram.h"

#include <algorithm>
#include <set>

#include "clocks/cut.h"
#include "figures/clocks/gestures.h"
#include "figures/clocks/log_overview.h"
#include "figures/clocks/process_labels.h"
#include "figures/light.h"

namespace lockstep::figures::clocks {
namespace {

namespace time = lockstep::clocks;

using time::EventId;
using time::Occurrence;
using time::World;
using Step = StepOf<World>;

constexpr double usualRadius = 15;
constexpr double leastPitch = 40;
constexpr double mostPitch = 104;
constexpr double widestVector = 92;  // longer ones stand in the tip only
constexpr double clockRoom = 52;     // at the right: what the physical clocks show

class EventLines {
public:
    EventLines(Figure& figure, const Step& step, const ViewState& state, const Rect& area,
               bool isLog)
        : figure_(figure),
          step_(step),
          world_(step.after),
          area_(area),
          isLog_(isLog),
          pointed_(eventOf(world_, state.hovered)) {
        placeLines();
        placeColumns(state.firstColumn);
    }

    void draw() {
        noteArrows();
        addGround();
        for (const ServerId id : world_.cluster.servers())
            addLine(id);
        for (const ServerId id : world_.cluster.servers())
            addEvents(id);
        if (world_.cut) addCut(*world_.cut);
        if (last_ < world_.eventCount) return;
        for (const auto& packet : world_.cluster.packets)
            addFlying(packet);
        for (const ServerId id : world_.cluster.servers())
            addHeld(id);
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
            widest = std::max(widest, textWidth(labels_[id.index], size::heading, Weight::bold));
            vector = std::max(vector, textWidth(textOf(world_, world_.at(id).stamps.vector),
                                                size::small, Weight::medium, Face::code));
            // As long as all clocks stand at 0, they only count.
            hasHybrids_ |= world_.at(id).stamps.hybrid.milliseconds > 0;
        }
        left_ = area_.x + std::clamp(widest + 26, 50.0, std::max(150.0, area_.width * 0.3));
        rowPitch_ = std::min(area_.height / count, 170.0);
        top_ = area_.y + (area_.height - rowPitch_ * count) / 2 + rowPitch_ / 2;
        radius_ = std::clamp(rowPitch_ * 0.3, 4.0, usualRadius);
        hasStamps_ = rowPitch_ >= stampsPitch;
        hasVectors_ = hasStamps_ && vector <= widestVector;
        const double least = hasVectors_ ? vector + 12 : 2 * radius_ + 8;
        pitch_ = std::max(hasStamps_ ? leastPitch : 2 * radius_ + 6, least);
    }

    // A long run shows its end, or what follows the column asked for.
    void placeColumns(std::uint32_t wanted) {
        const double room = end() - 6 - left_;
        const double all = std::max<double>(world_.eventCount + 1, 6);
        pitch_ = std::clamp(room / all, pitch_, std::max(pitch_, mostPitch));
        const auto shown = static_cast<std::uint32_t>(std::max(1.0, room / pitch_ - 0.6));
        first_ = world_.eventCount > shown ? world_.eventCount - shown + 1 : 1;
        if (wanted > 0) first_ = std::min(first_, wanted);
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
    double end() const { return area_.right() - (isLog_ ? 0 : clockRoom) + 6; }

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
    }

    void addLine(ServerId id) {
        const std::string& name = step_.name(id);
        const bool up = world_.cluster.up(id);
        const double y = rowOf(id);
        Mark& line = addMark(figure_, {"line", name}, Role::node, Layer::backdrop, {left_, y},
                             "The line of " + name + ". A click makes an event.");
        // Unseen, and wide enough for the mouse.
        Style reach = stroked(Ink::ground, std::min(26.0, rowPitch_ * 0.6));
        reach.opacity = 0;
        line.add("reach", segment({0, 0}, {end() - left_ - 6, 0}), reach);
        line.add("line", segment({0, 0}, {end() - left_ - 6, 0}),
                 stroked(up ? Ink::muted : Ink::down, 1.8, up ? Dash::solid : Dash::dotted));
        if (pointed_) addLight(id);

        Mark& mark =
            addMark(figure_, {"server", name}, Role::node, Layer::nodes, {left_ - 14, y},
                    name + " has " + text::count(world_.at(id).events.size(), "event") + '.');
        const double room = left_ - 18 - area_.x;
        mark.label("name", names_.shortened(labels_[id.index], room, size::heading, Weight::bold),
                   {0, 0}, size::heading, Weight::bold, up ? Ink::text : Ink::down, Anchor::end);
        mark.tip = name + stampsIn(world_.at(id).stamps);
        // A log has no physical clocks.
        if (isLog_) return;
        const Duration clock = world_.at(id).clockAt(world_.cluster.now);
        mark.label("clock", shortTime(clock), {area_.right() - mark.place.x, 0}, size::label,
                   Weight::medium, Ink::muted, Anchor::end);
        mark.tip += "\nphysical clock " + toMilliseconds(clock) + " ms";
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
                if (distance(placeOf(event), crossing) < radius_) swerve.x = 3.6 * radius_;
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
            addMark(figure_, {"message", arrival.message}, Role::decoration, Layer::links, {},
                    nameOf(world_, arrival.sent) + " was received as " + nameOf(world_, id) + '.');
        mark.of = {"event", nameOf(world_, id)};
        const Ink ink = isWrong ? Ink::no : inkIn(light, Ink::request);
        const double width = isWrong ? 3.4 : light != Light::none ? 2.8 : 1.8;
        const double gap = shows(world_.event(arrival.sent)) ? radius_ + 2 : 0;
        Path way = segment(from + unit(first - from) * gap, to - along * (radius_ + 8));
        if (swerve.x > 0)
            way.steps.back() = {drawing::Verb::curve, way.steps.back().to, first, second};
        mark.add("way", way, stroked(ink, width));
        mark.add("tip", arrowHead(to - along * (radius_ + 6), along, 10, 9), filled(ink));
    }

    std::string stampsIn(const time::Stamps& stamps) const {
        return "\nLamport " + std::to_string(stamps.lamport) + "\nvector " +
               textOf(world_, stamps.vector) + "\nhybrid " + textOf(world_, stamps.hybrid);
    }

    void addEvent(EventId id) {
        const Occurrence& event = world_.event(id);
        const std::string name = nameOf(world_, id);
        const std::string lamport = std::to_string(event.stamps.lamport);
        const std::string vector = textOf(world_, event.stamps.vector);
        const std::string text(world_.setup->symbols.text(event.text));
        Mark& mark = addMark(figure_, {"event", name}, Role::event, Layer::nodes, placeOf(id),
                             "Event " + name + (text.empty() ? "" : ", " + text) +
                                 ": Lamport number " + lamport + ", vector " + vector +
                                 ", hybrid time " + textOf(world_, event.stamps.hybrid) + '.');
        mark.tip = name + (text.empty() ? "" : '\n' + text) + stampsIn(event.stamps);
        const auto& before = step_.before.processes;
        mark.lit =
            id.process.index >= before.size() || id.number > before[id.process.index].events.size();
        if (mark.lit) mark.add("halo", Circle{{}, radius_ + 6}, filled(Ink::lit));
        const bool isPointed = pointed_ == id;
        const Ink ink = isPointed ? Ink::accent : inkIn(lightOf(id), Ink::follower);
        mark.add("dot", Circle{{}, radius_}, outlined(ink.soft(), ink, isPointed ? 3.2 : 2));
        if (radius_ >= 10) mark.label("lamport", lamport, {}, size::body, Weight::bold, Ink::text);
        if (hasStamps_) addStamps(mark, id, name);
    }

    void addStamps(Mark& mark, EventId id, const std::string& name) const {
        const time::Stamps& stamps = world_.event(id).stamps;
        const double side = arrowBelow_.contains({id.process, id.number}) ? -1 : 1;
        double away = radius_ + 12;
        const auto add = [&](const std::string& key, const std::string& text, Face face) {
            const bool fits =
                away + 7 < rowPitch_ / 2 && textWidth(text, size::small, Weight::medium) < pitch_;
            if (!fits) return;
            addWords(mark, key, text, side * away, face);
            away += 14;
        };
        if (hasVectors_) add("vector", textOf(world_, stamps.vector), Face::code);
        if (hasHybrids_) add("hybrid", textOf(world_, stamps.hybrid), Face::code);
        add("name", name, Face::words);
    }

    // On a ground of their own, for arrows run below them.
    static void addWords(Mark& mark, const std::string& key, const std::string& text, double y,
                         Face face) {
        const double width = textWidth(text, size::small, Weight::medium, face) + 5;
        mark.add(key + "-ground", Box{around({0, y}, {width, 14}), 3}, filled(Ink::ground));
        Part& part = mark.label(key, text, {0, y}, size::small, Weight::medium,
                                face == Face::code ? Ink::text : Ink::muted);
        std::get<Text>(part.shape).face = face;
    }

    // On its way to the end of the line, which is now.
    void addFlying(const Packet<time::Letter>& packet) {
        const Point from = placeOf(packet.body.sent);
        const Point end{now(), rowOf(packet.to)};
        const Point along = unit(end - from);
        const double whole = distance(from, end);
        const Point to = from + along * std::max(radius_ + 24, whole * 0.72);
        Mark& mark = addMark(
            figure_, {"packet", packet.id}, Role::packet, Layer::packets, to,
            nameOf(world_, packet.body.sent) + " is on its way to " + step_.name(packet.to) + '.');
        mark.lit = !step_.before.cluster.find(packet.id);
        mark.add("way", segment(from + along * (radius_ + 2) - to, {}),
                 stroked(Ink::request, 1.8, Dash::dashed));
        mark.add("head", arrowHead({}, along, 14, 12), filled(Ink::request));
    }

    // Arrived, and waiting for its cause.
    void addHeld(ServerId id) {
        double x = now() + 6;
        int piled = world_.at(id).held.size() > 1 ? 1 : 0;
        for (const time::Held& held : world_.at(id).held) {
            const std::string sent = nameOf(world_, held.letter.sent);
            Mark& mark =
                addMark(figure_, {"held", held.message}, Role::note, Layer::front, {x, rowOf(id)},
                        step_.name(id) + " holds back " + sent + " until what caused it is here.");
            const std::string waits = "waits: " + sent;
            const double width = textWidth(waits, size::small, Weight::semibold) + 16;
            // Without room on the line they pile up above its end.
            if (x + width / 2 > area_.right() + 4)
                mark.place = {area_.right() + 4 - width / 2, rowOf(id) - 26 * piled++};
            mark.add("plate", Box{around({}, {width, 24}), 6},
                     outlined(Ink::candidate.soft(), Ink::candidate, 1.6, Dash::dashed));
            mark.label("words", waits, {}, size::small, Weight::semibold, Ink::text);
            x += width + 6;
        }
    }

    // Through each line behind its last event inside.
    void addCut(const time::Counts& cut) {
        std::vector<Point> way;
        const double above = rowPitch_ * 0.42;
        const double reach = std::min(22.0, rowPitch_ * 0.35);
        for (const ServerId id : world_.cluster.servers()) {
            const std::uint32_t inside = cut[id.index];
            double x = left_ + 4;
            if (inside > 0) x = std::max(x, placeOf({id, inside}).x + pitch_ * 0.45);
            x = std::min(x, end());
            if (way.empty()) way.push_back({x, rowOf(id) - above});
            way.push_back({x, rowOf(id) - reach});
            way.push_back({x, rowOf(id) + reach});
        }
        way.push_back(way.back() + Point{0, above - reach});
        addCutLine(figure_, way, spoilersOf(world_, cut).size());
    }

    Figure& figure_;
    const Step& step_;
    const World& world_;
    std::vector<std::string> labels_ = processLabels(*world_.setup);
    Names names_{labels_};
    Rect area_;
    bool isLog_;
    double left_ = 0;
    double pitch_ = mostPitch;
    double rowPitch_ = 0;
    double top_ = 0;
    double radius_ = usualRadius;
    bool hasStamps_ = true;   // beside each event
    bool hasVectors_ = true;  // among them
    bool hasHybrids_ = false;
    std::uint32_t first_ = 1;  // the events that have a column
    std::uint32_t last_ = 0;
    std::set<std::pair<ServerId, std::uint32_t>> arrowBelow_;
    std::optional<EventId> pointed_;
};

}  // namespace

// A log that does not fit gets an overview above the enlarged events. With many processes there is
// room for only one of the two, and the last step, where an imported log opens, has the overview.
void drawDiagram(Figure& figure, const Moment& moment, const ViewState& state, const Rect& area) {
    constexpr double overviewShare = 0.34;
    constexpr double overviewRowHeight = 16;
    const Step step(moment);
    const bool isLog = isImportedLog(moment);
    EventLines whole(figure, step, state, area, isLog);
    if (!isLog || whole.showsAll()) return whole.draw();
    const double top = area.height * overviewShare;
    if (top / static_cast<double>(step.after.processes.size() + 1) < overviewRowHeight) {
        if (moment.step < moment.history->stepCount()) return whole.draw();
        return addLogOverview(figure, step, area, whole.left(), {});
    }
    EventLines detail(figure, step, state, {area.x, area.y + top, area.width, area.height - top},
                      true);
    addLogOverview(figure, step, {area.x, area.y, area.width, top - 8}, detail.left(),
                   detail.shown());
    detail.draw();
}

}  // namespace lockstep::figures::clocks

// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/clocks/log_overview.h"

#include <algorithm>
#include <cmath>

#include "clocks/topic.h"
#include "figures/clocks/process_labels.h"

namespace lockstep::figures::clocks {
namespace {

class LogOverview {
public:
    using World = lockstep::clocks::World;

    LogOverview(Figure& figure, const StepOf<World>& step, const Rect& area, double left)
        : figure_(figure),
          step_(step),
          world_(step.after),
          area_(area),
          lines_{left, area.y + titleHeight, area.right() - left, area.height - titleHeight},
          rowHeight_(lines_.height / static_cast<double>(world_.processes.size())),
          radius_(
              std::clamp(std::min(lines_.width / world_.eventCount, rowHeight_) * 0.3, 1.5, 4.5)) {}

    void draw(EventRange detail) {
        if (detail.last > 0) addDetailFrame(detail);
        const std::size_t messages = addMessages();
        for (const ServerId id : world_.cluster.servers())
            addProcess(id);
        const std::string title = "Overview: " + text::count(world_.eventCount, "event") + ", " +
                                  text::count(messages, "message");
        addMark(figure_, {"overview", "title"}, Role::note, Layer::labels, area_.corner(),
                title + '.')
            .write("title", title, {0, size::label}, size::label, Weight::semibold, Ink::muted);
    }

private:
    static constexpr double titleHeight = 22;
    // More lines than this would only fill the area with ink.
    static constexpr std::size_t maxMessageLines = 600;

    double xOf(double place) const {
        return lines_.x + lines_.width * (place - 0.5) / world_.eventCount;
    }
    double yOf(ServerId id) const { return lines_.y + rowHeight_ * (id.index + 0.5); }

    void addDetailFrame(EventRange detail) {
        const double right = xOf(detail.last + 0.5);
        const double width = std::max(4.0, right - xOf(detail.first - 0.5));
        const std::string label = "Enlarged below: events " + std::to_string(detail.first) + "–" +
                                  std::to_string(detail.last);
        Mark& mark =
            addMark(figure_, {"overview", "detail"}, Role::note, Layer::backdrop, {}, label);
        mark.add("frame", Box{{right - width, lines_.y, width, lines_.height}, 3},
                 outlined(Ink::accent.soft(), Ink::accent, 1));
        // The title has the left half of the line.
        if (textWidth(label, size::label, Weight::medium) > area_.width * 0.45) return;
        mark.write("label", label, {area_.right(), area_.y + size::label}, size::label,
                   Weight::medium, Ink::accent, Anchor::end);
    }

    // Draws an even sample of the messages, and returns how many there are in all.
    std::size_t addMessages() {
        std::vector<std::pair<Point, Point>> messages;
        for (const ServerId id : world_.cluster.servers()) {
            const auto& events = world_.at(id).events;
            for (std::size_t i = 0; i < events.size(); ++i) {
                const auto& event = events[i];
                for (const auto& arrival : event.heard) {
                    const double sent = world_.event(arrival.sent).place;
                    messages.emplace_back(Point{xOf(sent), yOf(arrival.sent.process)},
                                          Point{xOf(event.place), yOf(id)});
                }
            }
        }
        if (messages.empty()) return 0;
        const std::size_t stride = (messages.size() - 1) / maxMessageLines + 1;
        Path path;
        for (std::size_t i = 0; i < messages.size(); i += stride)
            path.moveTo(messages[i].first).lineTo(messages[i].second);
        addMark(figure_, {"overview", "messages"}, Role::decoration, Layer::links)
            .add("lines", path, stroked(Ink::request, stride > 1 ? 0.5 : 1));
        return messages.size();
    }

    // Events that would touch are merged into one bar, which bounds the number of shapes.
    void addProcess(ServerId id) {
        const std::string& name = step_.name(id);
        const auto& events = world_.at(id).events;
        Mark& mark = addMark(figure_, {"overview", "process", name}, Role::note, Layer::nodes,
                             {0, yOf(id)}, name + ": " + text::count(events.size(), "event") + '.');
        mark.add("line", segment({lines_.x, 0}, {lines_.right(), 0}), stroked(Ink::line, 1));
        if (rowHeight_ > size::small) {
            const double room = lines_.x - 18 - area_.x;
            mark.label("name",
                       names_.shortened(labels_[id.index], room, size::small, Weight::semibold),
                       {lines_.x - 14, 0}, size::small, Weight::semibold, Ink::text, Anchor::end);
        }
        for (std::size_t i = 0; i < events.size();) {
            const double from = xOf(events[i].place);
            double to = from;
            while (++i < events.size() && xOf(events[i].place) - to < 2 * radius_)
                to = xOf(events[i].place);
            const Rect bar{from - radius_, -radius_, to - from + 2 * radius_, 2 * radius_};
            mark.add("events-" + std::to_string(i), Box{bar, radius_}, filled(Ink::follower));
        }
    }

    Figure& figure_;
    const StepOf<World>& step_;
    const World& world_;
    std::vector<std::string> labels_ = processLabels(*world_.setup);
    Names names_{labels_};
    Rect area_;
    Rect lines_;
    double rowHeight_;
    double radius_;
};

}  // namespace

bool isImportedLog(const Moment& moment) {
    return beginsWith(moment, lockstep::clocks::ClockVerb::logged);
}

void addLogOverview(Figure& figure, const StepOf<lockstep::clocks::World>& step, const Rect& area,
                    double left, EventRange detail) {
    LogOverview(figure, step, area, left).draw(detail);
}

}  // namespace lockstep::figures::clocks

// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/start/tour_controller.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "drawing/item_id.h"
#include "lesson/run.h"
#include "session/playback/milestone_text.h"

namespace lockstep::session {
namespace {

// A start page that is left open stops playing after a few minutes.
constexpr Step maxUnattendedSteps = 600;

}  // namespace

TourController::TourController(Simulation& simulation) : simulation_(simulation) {}

bool TourController::start() {
    std::vector<Fault> errors;
    auto timeline = lesson::playScript(content_.script, simulation_.run.catalog(), errors);
    if (!timeline) return false;
    seen_ = lastInput_ = timeline->step();
    simulation_.flow.openPage({}, std::move(timeline));
    simulation_.flow.setLearnerActs(true);
    // A newcomer needs time to read the captions.
    simulation_.playback.slower();
    simulation_.run.moved.subscribe(lifetime_, [this](Move) { noticeSteps(); });
    show(content_.captions.front(), nullptr);
    return true;
}

void TourController::setPlaying(bool plays) {
    plays_ = plays;
    lastInput_ = seen_;
    plays ? simulation_.playback.play() : simulation_.playback.pause();
}

bool TourController::holds(const lesson::Code& condition) const {
    if (condition.empty()) return true;
    std::vector<Fault> ignored;
    const auto parsed = lesson::readCondition(condition, simulation_.run.timeline(), ignored);
    return parsed && parsed->holds(simulation_.run.timeline());
}

std::optional<ServerId> TourController::target() const {
    const FactRow* fact = simulation_.run.facts()->find(content_.target);
    if (!fact) return std::nullopt;
    // The fact is a list of names.
    return simulation_.run.timeline().setup().find(fact->value.substr(0, fact->value.find(' ')));
}

void TourController::click(const std::string& item) {
    const Setup& setup = simulation_.run.timeline().setup();
    for (const ScenarioServer& server : setup.scenario.servers) {
        if (drawing::ItemId("server", server.name).key() == item)
            return toggle(*setup.find(server.name));
    }
}

void TourController::toggle(ServerId server) {
    hasClickedTarget_ = target() == server;
    const bool isUp = simulation_.run.timeline().world().up(server);
    simulation_.run.act(Action{isUp ? Verb::crash : Verb::restart, server, {}});
    setPlaying(plays_);
}

void TourController::proceed() {
    const Timeline& timeline = simulation_.run.timeline();
    if (holds(content_.stuck)) {
        for (const ScenarioServer& listed : timeline.setup().scenario.servers) {
            const ServerId server = *timeline.setup().find(listed.name);
            if (!timeline.world().up(server)) return toggle(server);
        }
    }
    if (const auto server = target()) return toggle(*server);
    const std::string headline = view_.headline;
    for (Step count = 0; count < maxUnattendedSteps && view_.headline == headline; ++count)
        simulation_.run.step();
    setPlaying(plays_);
}

void TourController::noticeSteps() {
    const Timeline& timeline = simulation_.run.timeline();
    while (seen_ < timeline.step()) {
        // A copy, because drawing a caption can replay other steps.
        for (const Event& event : Events(timeline.eventsAt(++seen_))) {
            for (const Caption& caption : content_.captions) {
                const bool matches =
                    std::count(caption.events.begin(), caption.events.end(), event.kind->id) > 0 &&
                    (!caption.isAtTarget || hasClickedTarget_) && holds(caption.when);
                if (!matches) continue;
                show(caption, &event);
                break;
            }
        }
    }
    if (seen_ > lastInput_ + maxUnattendedSteps) simulation_.playback.pause();
}

void TourController::show(const Caption& caption, const Event* event) {
    const Setup& setup = simulation_.run.timeline().setup();
    const std::optional<ServerId> server = target();
    EventFields fields;
    if (event) fields = fieldsOf(*event, setup);
    if (server) fields.emplace_back("target", setup.name(*server));
    view_.headline = fillFirstTemplate({{caption.headline, {}}}, fields, std::string::npos);
    view_.detail = fillFirstTemplate({{caption.detail, {}}}, fields, std::string::npos);
    view_.button = holds(content_.stuck) ? "Restart a server" : server ? content_.button : "Next";
    view_.isDone = view_.isDone || caption.isLast;
    lesson::View diagram;
    diagram.panels.push_back({content_.panel, {}});
    if (server && !event) diagram.emphasis.highlights.push_back({fields.back().second, {}});
    // A highlight keeps playback from dimming the other servers, whose timers this caption
    // explains.
    for (const auto& [name, value] : fields)
        if (caption.isAtTarget && name == "server")
            diagram.emphasis.highlights.push_back({value, {}});
    simulation_.flow.setView(diagram);
    changed.notify();
}

}  // namespace lockstep::session

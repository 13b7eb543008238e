// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/stage.h"

#include <algorithm>
#include <unordered_map>

#include "kernel/short_text.h"
#include "session/narration.h"
#include "session/sandbox_settings.h"
#include "slides/lesson_view.h"
#include "svg/animated_mark.h"

namespace lockstep::web {

namespace {

// Optional panels are left out rather than making any text smaller than this, in pixels.
constexpr double smallestText = 10.5;

// The items that have actions, for choosing one by touch or keyboard.
Json itemsOf(const drawing::Figure& figure) {
    using drawing::Role;
    Json items = Json::array();
    for (const drawing::Mark& mark : figure.marks) {
        const bool hasActions =
            mark.role == Role::node || mark.role == Role::packet || mark.role == Role::event;
        if (!hasActions || !mark.of.empty() || mark.description.empty()) continue;
        Json& item = items.emplace_back();
        item["id"] = mark.id.key();
        item["label"] = mark.description.text;
    }
    return items;
}

}  // namespace

Json marksOf(const drawing::Figure& figure, theme::Palette palette,
             const drawing::Figure& previous) {
    std::unordered_map<std::string_view, std::pair<const drawing::Mark*, std::size_t>> known;
    std::size_t position = 0;
    for (const std::size_t index : drawing::paintingOrder(previous))
        known[previous.marks[index].id.key()] = {&previous.marks[index], position++};
    exporting::SvgParts parts(palette, {});
    Json marks = Json::array();
    for (const std::size_t index : drawing::paintingOrder(figure)) {
        const drawing::Mark& mark = figure.marks[index];
        const auto found = known.extract(mark.id.key());
        if (!found) {
            marks.push_back(exporting::animatedMark(mark, parts));
            continue;
        }
        const auto [was, at] = found.mapped();
        marks.push_back(
            *was == mark ? Json(at) : Json::array({at, exporting::animatedMark(mark, parts, was)}));
    }
    return marks;
}

Stage::Stage(Context& context, std::size_t slot)
    : Simulation(context.catalog), context_(context), slot_(slot) {
    run.message.subscribe([this](const std::string& message) { context_.tell(message); });
    run.moved.subscribe([this](session::Move move) {
        isStale_ = true;
        slides_ = move == session::Move::step || flow.isOpen();
    });
    flow.viewChanged.subscribe([this] { isStale_ = slides_ = true; });
    run.replaced.subscribe([this] {
        highlights_.clear();
        hovered_ = {};
        if (flow.isOpen() || pacedTopic_ != &topic()) preferredPanel_.clear();
        if (std::exchange(pacedTopic_, &topic()) != &topic())
            playback.setSpeed(topicFigures().pace);
    });
}

void Stage::addCommands(Commands& commands) {
    commands["play"] = [this](const Json&) { playback.toggle(); };
    commands["step"] = [this](const Json&) { run.step(); };
    commands["stepBack"] = [this](const Json&) { run.back(); };
    commands["seek"] = [this](const Json& request) { run.goTo(request.at("step").get<Step>()); };
    commands["faster"] = [this](const Json&) { playback.faster(); };
    commands["slower"] = [this](const Json&) { playback.slower(); };
}

bool Stage::tick(double seconds) {
    if (!playback.isPlaying()) return false;
    const Step before = timeline().step();
    playback.advance(seconds);
    return timeline().step() != before || !playback.isPlaying();
}

Json Stage::view() const {
    const session::Narration narration = flow.isOpen()
                                             ? session::narrateInLesson(timeline(), flow.view())
                                             : session::narrate(timeline());
    return {{"what", narration.what},
            {"why", narration.why},
            {"ink", drawing::nameOf(session::inkOf(narration))},
            {"step", timeline().step()},
            {"steps", timeline().stepCount()},
            {"flawedSteps", session::flawedSteps(timeline())},
            {"time", toShortText(timeline().time())},
            {"canStep", run.canStep()},
            {"isPlaying", playback.isPlaying()},
            {"speed", session::speedText(playback.speed())},
            {"speedMeaning", session::speedMeaning(playback.speed())}};
}

void Stage::highlight(std::vector<std::string> items) {
    if (highlights_ != items) invalidate();
    highlights_ = std::move(items);
}

drawing::ItemId Stage::itemOf(const std::string& markId) const {
    const drawing::Mark* mark = drawing::findMark(figure_, markId);
    if (!mark || (mark->role == drawing::Role::decoration && mark->of.empty())) return {};
    return mark->of.empty() ? mark->id : mark->of;
}

void Stage::hover(const std::string& markId) {
    const drawing::ItemId item = itemOf(markId);
    if (topicFigures().act && std::exchange(hovered_, item) != item) invalidate();
}

void Stage::redraw() {
    figure_ = {};
    invalidate();
}

void Stage::preferPanel(std::string name) {
    preferredPanel_ = std::move(name);
    invalidate();
}

// The panels that the lesson asks for, or else all of them.
std::vector<std::string> Stage::panelNames(const figures::Diagram& diagram) const {
    std::vector<std::string> all;
    for (const figures::Panel& panel : diagram.panels)
        all.push_back(panel.name);
    std::vector<std::string> wanted;
    for (const lesson::Reference& panel : flow.view().panels)
        if (std::count(all.begin(), all.end(), panel.name) > 0) wanted.push_back(panel.name);
    return wanted.empty() ? all : wanted;
}

figures::View Stage::figureView(drawing::Size pixels) const {
    // Text has the desktop's size where there is room, and shrinks a little on a phone.
    const double desktopScale = std::max(figures::screenScale, context_.palette.textScale());
    const double scale = std::min({desktopScale, pixels.width / figures::slideDiagramSize.width,
                                   pixels.height / figures::slideDiagramSize.height});
    figures::View view{{pixels.width / scale, pixels.height / scale}, false};
    view.minScale =
        std::clamp(smallestText / (drawing::size::small * scale), 0.0, figures::slideMinScale);

    if (const auto page = topicFigures().measure ? flow.pageAhead() : nullptr;
        page != measuredPage_) {
        measuredPage_ = page;
        reserved_ = page ? figures::spaceNeeded(topicFigures(), *page) : std::vector<double>();
    }
    view.state.reserved = reserved_;
    view.state.hovered = hovered_;
    slides::applyLessonView(view, flow.view(), topic());
    view.highlights.insert(view.highlights.end(), highlights_.begin(), highlights_.end());
    if (preferredPanel_.empty()) return view;
    std::vector<std::string> names =
        panelNames(topicFigures().diagram(timeline().moment(), view.state));
    const auto preferred = std::find(names.begin(), names.end(), preferredPanel_);
    if (preferred == names.end()) return view;
    std::rotate(names.begin(), preferred, preferred + 1);
    view.panels = std::move(names);
    return view;
}

drawing::Figure Stage::buildFigure(drawing::Size pixels) const {
    return figures::buildFigure(topicFigures(), timeline().moment(), figureView(pixels));
}

Json Stage::panelsJson(const figures::Diagram& diagram, const figures::View& view) const {
    const std::vector<std::string> shown = figures::panelsShown(diagram, view);
    Json panels = Json::array();
    for (const std::string& name : panelNames(diagram)) {
        panels.push_back({{"name", name},
                          {"label", session::labelFromName(name)},
                          {"isShown", std::count(shown.begin(), shown.end(), name) > 0}});
    }
    return panels;
}

Json Stage::takeFigure() {
    const drawing::Size pixels = context_.viewports[slot_];
    if (!isStale_ || !run.hasTimeline() || pixels.width < 1 || pixels.height < 1) return nullptr;
    isStale_ = false;
    // The list of panels comes from the diagram that is drawn, so that it is described only once.
    const figures::View view = figureView(pixels);
    Json panels;
    figures::TopicFigures listed = topicFigures();
    listed.diagram = [&](const Moment& moment, const figures::ViewState& state) {
        figures::Diagram diagram = topicFigures().diagram(moment, state);
        panels = panelsJson(diagram, view);
        return diagram;
    };
    const drawing::Figure previous =
        std::exchange(figure_, figures::buildFigure(listed, timeline().moment(), view));
    return {{"width", figure_.size.width},
            {"height", figure_.size.height},
            {"description", figure_.description.text},
            {"slides", std::exchange(slides_, false)},
            {"takesGestures", topicFigures().act != nullptr},
            {"marks", marksOf(figure_, context_.palette, previous)},
            {"items", itemsOf(figure_)},
            {"panels", std::move(panels)}};
}

}  // namespace lockstep::web

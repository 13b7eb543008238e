// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/stage.h"

#include <algorithm>
#include <unordered_map>

#include "drawing/bounds.h"
#include "drawing/shapes.h"
#include "kernel/short_text.h"
#include "session/playback/narration.h"
#include "session/sandbox/sandbox_settings.h"
#include "session/stage/lesson_view.h"
#include "svg/animated_mark.h"

namespace lockstep::web {

namespace {

// Optional panels are left out rather than making any text smaller than this, in pixels.
constexpr double smallestText = 11;

// Follows a link, circles a round mark, and frames any other. It moves with the mark.
drawing::Mark outlineAround(const drawing::Mark& mark, bool isFocus) {
    constexpr double gap = 3;
    constexpr double linkWidth = 8;
    drawing::Mark outline;
    outline.id = drawing::ItemId(isFocus ? "focus-outline" : "hover-outline");
    outline.place = mark.place;
    outline.flight = mark.flight;
    drawing::Style style = drawing::stroked(drawing::Ink::accent, isFocus ? 2.5 : 2);
    style.opacity = isFocus ? 1 : 0.5;
    drawing::Rect bounds;
    drawing::Circle largest;
    for (const drawing::Part& part : mark.parts) {
        if (mark.role == drawing::Role::link && std::holds_alternative<drawing::Path>(part.shape)) {
            style.width = linkWidth;
            style.opacity /= 2;
            outline.add("outline", part.shape, style);
            return outline;
        }
        bounds = united(bounds, boundsOf(part));
        const auto* circle = std::get_if<drawing::Circle>(&part.shape);
        if (circle && circle->radius > largest.radius) largest = *circle;
    }
    if (3 * largest.radius > std::max(bounds.width, bounds.height))
        outline.add("outline", drawing::Circle{largest.center, largest.radius + gap}, style);
    else
        outline.add("outline", drawing::Box{grown(bounds, gap - 1), 2 * gap}, style);
    return outline;
}

}  // namespace

std::vector<msg::Mark> marksSince(const drawing::Figure& figure, theme::Palette palette,
                                  const drawing::Figure& previous) {
    std::unordered_map<std::string_view, std::pair<const drawing::Mark*, std::size_t>> known;
    std::size_t position = 0;
    for (const std::size_t index : drawing::paintingOrder(previous))
        known[previous.marks[index].id.key()] = {&previous.marks[index], position++};
    exporting::SvgParts parts(palette, {});
    parts.setBrandColor(figure.brandColor);
    std::vector<msg::Mark> marks;
    for (const std::size_t index : drawing::paintingOrder(figure)) {
        const drawing::Mark& mark = figure.marks[index];
        const auto found = known.extract(mark.id.key());
        if (!found) {
            marks.push_back(exporting::animatedMark(mark, parts));
            continue;
        }
        const auto [was, at] = found.mapped();
        if (*was == mark)
            marks.emplace_back(at);
        else
            marks.emplace_back(std::pair(at, exporting::animatedMark(mark, parts, was)));
    }
    return marks;
}

std::vector<std::string> marksOf(const drawing::Figure& figure, theme::Palette palette) {
    exporting::SvgParts parts(palette, {});
    parts.setBrandColor(figure.brandColor);
    std::vector<std::string> marks;
    for (const std::size_t index : drawing::paintingOrder(figure))
        marks.push_back(exporting::animatedMark(figure.marks[index], parts));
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
    playback.spotlightChanged.subscribe([this] { isStale_ = slides_ = true; });
    playback.animationChanged.subscribe([this] {
        if (!context_.reducesMotion || !playback.isAnimating()) isStale_ = true;
    });
    playback.reducesMotion = [this] { return context_.reducesMotion; };
    diagram.figureChanged.subscribe([this] { invalidate(); });
    diagram.courseRequested.subscribe([this](const std::string& id) { context_.course = id; });
    run.replaced.subscribe([this] {
        playback.setStepTimer(topicFigures().timeStep, topicFigures().followsClock);
        highlights_.clear();
        pointedItem_ = {};
        emphasis_ = {};
        emphasizedPanel_.clear();
        if (flow.isOpen() || sandbox.resetsPanels()) preferredPanel_.clear();
        if (std::exchange(pacedTopic_, &topic()) == &topic()) return;
        playback.setTopicSpeed(topicFigures().pace);
        playback.setSpeed(topicFigures().pace);
    });
}

void Stage::addCommands(Commands& commands) {
    commands.on<request::Play>([this] { playback.toggle(); });
    commands.on<request::Step>([this] { run.step(); });
    commands.on<request::StepBack>([this] { run.back(); });
    commands.on<request::Undo>([this] { diagram.undo(); });
    commands.on<request::Seek>([this](const auto& request) { run.goTo(request.step); });
    commands.on<request::Faster>([this] { playback.faster(); });
    commands.on<request::Slower>([this] { playback.slower(); });
    commands.on<request::Pace>([this] { playback.togglePace(); });
    commands.on<request::Explain>([this] { playback.explain(flow.view()); });
}

bool Stage::tick(double seconds) {
    if (!playback.isPlaying()) return false;
    const Step before = timeline().step();
    playback.advance(seconds);
    // A frame of an animation changes only the diagram.
    hasNewView_ |=
        timeline().step() != before || slides_ || (isStale_ && playback.animation().steps.empty());
    sinceView_ += seconds;
    if (playback.isPlaying() && (!hasNewView_ || canDelayView())) return false;
    hasNewView_ = false;
    sinceView_ = 0;
    return true;
}

// Heavy traffic takes a step in most frames. The counters around the diagram may lag a little, but
// the headline must change with the picture.
bool Stage::canDelayView() {
    constexpr double maxDelaySeconds = 0.2;
    if (flow.isOpen() || !playback.animation().isFullSpeed) return false;
    const session::Narration told = playback.narration({}, false);
    const std::string words = told.what + told.why;
    return std::exchange(toldWords_, words) == words && sinceView_ < maxDelaySeconds;
}

msg::Stage Stage::view() const {
    const session::Narration narration = playback.narration(flow.view(), flow.isOpen());
    return {.what = narration.what,
            .why = narration.why,
            .ink = drawing::nameOf(session::inkOf(narration)),
            .step = timeline().step(),
            .steps = timeline().stepCount(),
            .flawedSteps = session::flawedSteps(timeline()),
            .time = toShortText(timeline().time()),
            .showsSheet = flow.showsSheet(),
            .takesAnswers = diagram.takesAnswers(),
            .canStep = run.canStep(),
            .canUndo = diagram.canUndo(),
            .isPlaying = playback.isPlaying(),
            .canExplain = !flow.isOpen() && playback.canExplain({}),
            .pace = playback.paceLabel(),
            .speed = playback.speedLabel(),
            .speedMeaning = playback.speedHint()};
}

void Stage::highlight(std::vector<std::string> items) {
    if (highlights_ != items) invalidate();
    highlights_ = std::move(items);
}

void Stage::pointAt(const std::string& item) {
    const drawing::Mark* mark = drawing::findMark(*figure_, item);
    const bool hasDetails =
        mark && (mark->role == drawing::Role::event || mark->id.kind() == "server");
    const drawing::ItemId id = hasDetails ? mark->id : drawing::ItemId();
    if (std::exchange(pointedItem_, id) != id) invalidate();
}

void Stage::hover(const std::string& item, bool hasRing) {
    hovered_ = item;
    hasHoverRing_ = hasRing;
    pointAt(item);
}

void Stage::focus(const std::string& item) {
    focused_ = item;
    pointAt(item);
}

Nullable<std::vector<std::string>> Stage::takeRings() {
    std::vector<drawing::Mark> rings;
    const auto add = [&](const std::string& item, bool isFocus) {
        if (const auto* mark = item.empty() ? nullptr : drawing::findMark(*figure_, item))
            rings.push_back(outlineAround(*mark, isFocus));
    };
    if (hasHoverRing_) add(hovered_, false);
    add(focused_, true);
    if (rings == rings_) return std::nullopt;
    rings_ = std::move(rings);
    exporting::SvgParts parts(palette(), {});
    std::vector<std::string> markup;
    for (const drawing::Mark& outline : rings_)
        markup.push_back(exporting::animatedMark(outline, parts));
    return markup;
}

void Stage::redraw() {
    figure_ = std::make_shared<drawing::Figure>();
    invalidate();
}

void Stage::preferPanel(std::string name) {
    preferredPanel_ = std::move(name);
    invalidate();
}

// The panels that the lesson asks for, or else all but the extra ones.
std::vector<std::string> Stage::panelNames(const figures::Diagram& drawn) const {
    std::vector<std::string> all;
    std::vector<std::string> standard;
    for (const figures::Panel& panel : drawn.panels) {
        all.push_back(panel.name);
        if (panel.kind != figures::PanelKind::extra) standard.push_back(panel.name);
    }
    std::vector<std::string> wanted;
    for (const lesson::Reference& panel : flow.view().panels)
        if (std::count(all.begin(), all.end(), panel.name) > 0) wanted.push_back(panel.name);
    for (const std::string& name : sandbox.panels())
        if (std::count(all.begin(), all.end(), name) > 0) wanted.push_back(name);
    // The other panels are offered once the user has begun to experiment.
    const bool offersAll = sandbox.example() && !sandbox.isUnchangedScenario(timeline());
    for (const std::string& name : offersAll ? standard : std::vector<std::string>())
        if (std::count(wanted.begin(), wanted.end(), name) == 0) wanted.push_back(name);
    return wanted.empty() ? standard : wanted;
}

// A phone may fit only one of a lesson's panels, which should be the one that the lesson points at.
// That panel stays until the lesson points elsewhere.
std::string Stage::panelForEmphasis(figures::View view) const {
    if (!flow.isOpen() || slideArea_ || view.work || view.panels.size() < 2) return {};
    std::string item = view.highlights.empty() ? "" : view.highlights.front();
    if (!view.callouts.empty()) item = view.callouts.front().item;
    const std::tuple emphasis(item, timeline().step(), view.size.width);
    if (item.empty() || std::exchange(emphasis_, emphasis) == emphasis) return emphasizedPanel_;
    const auto drawsItem = [&] {
        return figures::findItem(figures::buildFigure(topicFigures(), timeline().moment(), view),
                                 item) != nullptr;
    };
    if (drawsItem()) return emphasizedPanel_ = "";
    for (const std::string& name : std::exchange(view.panels, {})) {
        view.panels = {name};
        if (drawsItem()) return emphasizedPanel_ = name;
    }
    return emphasizedPanel_;
}

figures::View Stage::figureView(drawing::Size pixels) const {
    // Text has the desktop's size where there is room, and its smallest size on a phone.
    const double desktopScale = std::max(figures::screenScale, context_.palette.textScale());
    const double smallestScale = smallestText / drawing::size::small;
    const double scale = std::min(
        {desktopScale, std::max(smallestScale, pixels.width / figures::slideDiagramSize.width),
         std::max(smallestScale, pixels.height / figures::slideDiagramSize.height)});
    figures::View view{{pixels.width / scale, pixels.height / scale}, false};
    view.minScale = smallestScale / scale;
    if (slideArea_) {
        view = {*slideArea_, false};
        view.isSlide = true;
        view.minScale = figures::slideMinScale;
    }

    if (const auto page = topicFigures().measure ? flow.pageAhead() : nullptr;
        page != measuredPage_) {
        measuredPage_ = page;
        reserved_ = page ? figures::spaceNeeded(topicFigures(), *page) : figures::ReservedSpace();
    }
    view.state.reserved = reserved_;
    if (reserved_.empty() && !slideArea_)
        view.state.needs = figures::needsOf(figures::ShownIn::sandbox);
    view.state.hovered = pointedItem_;
    if (!setUp.isOpen()) {
        view.state.spotlight = playback.spotlight(flow.view());
        view.state.instant = playback.instant(flow.view());
    }
    session::applyLessonView(view, flow.view(), topic());
    if (view.panels.empty() && !setUp.isOpen() && !liveFigures_) view.panels = sandbox.panels();
    view.highlights.insert(view.highlights.end(), highlights_.begin(), highlights_.end());
    const std::string first = preferredPanel_.empty() ? panelForEmphasis(view) : preferredPanel_;
    if (first.empty()) return view;
    const figures::Diagram drawn = diagramFor(topicFigures(), timeline().moment(), view);
    std::vector<std::string> names = panelNames(drawn);
    const auto preferred = std::find(names.begin(), names.end(), first);
    if (preferred == names.end()) return view;
    std::rotate(names.begin(), preferred, preferred + 1);
    // A scenario's panel can be another view of a standard one, so the two sets are never mixed.
    const std::vector<std::string> own = sandbox.panels();
    const auto isOwn = [&](const std::string& name) {
        return std::count(own.begin(), own.end(), name) > 0;
    };
    const auto isOwnView = [&](const figures::Panel& panel) {
        return panel.kind == figures::PanelKind::extra && isOwn(panel.name);
    };
    if (std::any_of(drawn.panels.begin(), drawn.panels.end(), isOwnView))
        std::erase_if(names, [&](const auto& name) { return isOwn(name) != isOwn(first); });
    view.panels = std::move(names);
    return view;
}

const figures::TopicFigures& Stage::drawnFigures() const {
    const bool isLive = liveFigures_ && liveFigures_->topic == topic().id && !setUp.isOpen();
    return isLive ? *liveFigures_ : topicFigures();
}

drawing::Figure Stage::buildFigure(drawing::Size pixels) const {
    return figures::buildFigure(drawnFigures(), timeline().moment(), figureView(pixels));
}

std::vector<msg::Panel> Stage::panelsMessage(const figures::Diagram& drawn,
                                             const figures::View& view) const {
    const std::vector<std::string> shown = figures::panelsShown(drawn, view);
    std::vector<msg::Panel> panels;
    for (const std::string& name : panelNames(drawn)) {
        panels.push_back({.name = name,
                          .label = figures::panelTitle(name),
                          .isShown = std::count(shown.begin(), shown.end(), name) > 0});
    }
    return panels;
}

Nullable<msg::Figure> Stage::takeFigure() {
    const drawing::Size pixels = slideArea_.value_or(context_.viewports[slot_]);
    if (!isStale_ || !run.hasTimeline() || pixels.width < 1 || pixels.height < 1)
        return std::nullopt;
    isStale_ = false;
    figures::View view = figureView(pixels);
    if (!setUp.isOpen()) view.state.animation = playback.animation();
    if (context_.reducesMotion) view.state.animation.steps.clear();
    if (!view.state.animation.steps.empty()) slides_ = false;
    // The list of panels comes from the diagram that is drawn, so that it is described only once.
    figures::TopicFigures listed = topicFigures();
    listed.diagram = [this, view](const Moment& moment, const figures::ViewState& state) {
        figures::Diagram drawn = drawnFigures().diagram(moment, state);
        panels_ = panelsMessage(drawn, view);
        return drawn;
    };
    if (view.work) panels_.clear();  // unless the topic is drawn as well
    const auto previous = std::exchange(figure_, diagram.build(listed, view));
    return msg::Figure{.width = figure_->size.width,
                       .height = figure_->size.height,
                       .description = figure_->description.text,
                       .slides = std::exchange(slides_, false) && !diagram.isDragging(),
                       .marks = marksSince(*figure_, palette(), *previous),
                       .panels = setUp.isOpen() ? std::vector<msg::Panel>() : panels_};
}

}  // namespace lockstep::web

// SPDX-License-Identifier: GPL-3.0-or-later
#include "frames/viewer.h"

#include <utility>

#include "base/precondition.h"
#include "drawing/motion.h"
#include "figures/caption.h"
#include "lesson/stopwatch.h"
#include "session/playback/reached_milestones.h"
#include "session/playback/story.h"
#include "session/stage/lesson_view.h"
#include "svg/writer.h"

namespace lockstep::frames {
namespace {

constexpr double frameSeconds = 0.1;
constexpr std::size_t heavyTrafficSteps = 60;
constexpr double maxMotionSeconds = 20;
constexpr double maxRecordingSeconds = 60;
constexpr double timelineWidth = 900;

}  // namespace

const Catalog& topics() {
    static const Catalog catalog = allTopics();
    return catalog;
}

std::vector<std::string> topicIds() {
    std::vector<std::string> ids;
    for (const auto& topic : topics().topics())
        ids.push_back(topic->info().id);
    return ids;
}

const figures::TopicFigures& diagramsOf(const Timeline& run) {
    static const figures::FigureCatalog catalog = figures::allFigures();
    return *catalog.find(run.topic().info().id);
}

std::string pictureOf(const Frame& frame) {
    drawing::Figure figure = at(frame.figure, frame.time.count());
    figures::CaptionWords caption;
    caption.what = frame.narration.what;
    caption.why = frame.narration.why;
    const double height = captionHeightFor(caption, figure.size.width);
    figure.marks.push_back(
        captionMark(caption, {0, figure.size.height, figure.size.width, height}));
    figure.size.height += height;
    return exporting::svgDocument(figure, {});
}

Viewer::Viewer(std::shared_ptr<Timeline> run, FrameSink sink,
               std::optional<lesson::View> lessonView)
    : sink_(std::move(sink)), lessonView_(std::move(lessonView)) {
    simulation_.run.adopt(std::move(run), {});
    if (lessonView_) simulation_.run.setStory(nullptr);
    connect();
}

Viewer::Viewer(const std::string& topic, const lesson::Sandbox& content, std::size_t scenario,
               FrameSink sink)
    : sink_(std::move(sink)) {
    session::SandboxController& sandbox = simulation_.sandbox;
    sandbox.define(topic, content);
    const bool opens =
        sandbox.openTopic(*topics().find(topic)).empty() && sandbox.openScenario(scenario).empty();
    LOCKSTEP_REQUIRE(opens);
    panels_ = sandbox.panels();
    connect();
}

const session::TimelineView& Viewer::timeline() {
    constexpr double desktopWidth = 660;
    return timeline_.update(desktopWidth);
}

void Viewer::connect() {
    frame_.run = &simulation_.run.timeline();
    frame_.topic = &diagramsOf(*frame_.run);
    session::Playback& playback = simulation_.playback;
    playback.setTopicSpeed(frame_.topic->pace);
    playback.setStepTimer(frame_.topic->timeStep, frame_.topic->followsClock);
    simulation_.run.moved.subscribe([this](session::Move) { isStale_ = true; });
    playback.spotlightChanged.subscribe([this] { isStale_ = true; });
    playback.animationChanged.subscribe([this] { isStale_ = true; });
}

void Viewer::play(double seconds) {
    simulation_.playback.play();
    watchWhile(seconds, [this] { return simulation_.playback.isAnimating(); });
}

void Viewer::playTo(Step step) {
    const Timeline& run = simulation_.run.timeline();
    if (step <= run.step()) return;
    const double seconds = lesson::secondsToShow(step - run.step(), run.timeAt(step) > run.time());
    simulation_.playback.playTo(step, seconds, session::Pace::Kind::guided);
    watchWhile(maxRecordingSeconds, [this] { return simulation_.playback.isPlaying(); });
}

void Viewer::step() {
    simulation_.run.step();
    look();
    watchWhile(maxMotionSeconds, [this] { return simulation_.playback.isAnimating(); });
}

void Viewer::watchWhile(double seconds, const std::function<bool()>& continues) {
    for (const double end = frame_.seconds + seconds; frame_.seconds < end && continues();) {
        // In heavy traffic, a whole move can take less than a frame, and would pass for a jump.
        const bool isHeavy = frame_.view.state.animation.steps.size() > heavyTrafficSteps;
        const double tick = frameSeconds / (isHeavy ? 4 : frame_.hasCollision ? 2 : 1);
        simulation_.playback.tick(tick);
        frame_.seconds += tick;
        look();
    }
}

void Viewer::rebuild() {
    const lesson::View page = lessonView_.value_or(lesson::View());
    figures::View view{size_, false};
    view.panels = panels_;
    view.minScale = lessonView_ ? 0 : 1;
    view.collectsClaims = true;
    if (!lessonView_) view.state.needs = figures::needsOf(figures::ShownIn::sandbox);
    view.state.spotlight = simulation_.playback.spotlight(page);
    view.state.instant = simulation_.playback.instant(page);
    view.state.animation = simulation_.playback.animation();
    session::applyLessonView(view, page, frame_.run->topic().info());
    frame_.view = view;
    frame_.figure = *simulation_.diagram.build(*frame_.topic, std::move(view));
    // This simulation has no lesson, which would rule out adding nodes.
    if (lessonView_)
        std::erase_if(frame_.figure.marks,
                      [](const drawing::Mark& mark) { return mark.id.kind() == "add-node"; });
    if (!frame_.figure.claims)
        frame_.figure.claims = std::make_shared<std::vector<drawing::Claim>>();
}

void Viewer::noteMilestone() {
    const session::Narration& line = frame_.narration;
    frame_.timelineLabel = frame_.storyLabel = std::nullopt;
    frame_.beginsMilestone = !lessonView_ && line.event &&
                             line.event->kind->weight == Weight::milestone &&
                             line.step == frame_.run->step() &&
                             (line.step != labeledStep_ || line.event->kind != labeledKind_);
    if (!frame_.beginsMilestone) return;
    labeledStep_ = line.step;
    labeledKind_ = line.event->kind;

    session::Story& story = *simulation_.run.story();
    const session::SituationPointer situation = story.beginningAt(line.step);
    const session::ScenarioOutline::Point* moment = story.keyMomentAt(line.step);
    if (situation && !situation->isRepeated)
        frame_.storyLabel = situation->label(frame_.run->setup());
    if (moment) frame_.storyLabel = moment->label;
    if (moment || (!story.outline() && !story.isRoutine(*line.event->kind)))
        frame_.timelineLabel = "";
    for (const session::TimelineMilestone& milestone : timeline_.update(timelineWidth).milestones)
        if (milestone.step == line.step) frame_.timelineLabel = milestone.label;
}

bool Viewer::marksMilestone() {
    const Timeline& run = *frame_.run;
    const figures::MovingStep* moving = frame_.view.state.animation.find(run.step());
    if (!moving || !moving->isSlow) return false;
    if (std::exchange(laidOutStep_, run.step()) != run.step()) timeline_.update(timelineWidth);
    const session::TimelineView& view = timeline_.view();
    const std::size_t reached = session::reachedMilestones(view, simulation_.playback, run);
    return reached > 0 && view.milestones[reached - 1].step == run.step();
}

void Viewer::look() {
    const session::Playback& playback = simulation_.playback;
    const lesson::View page = lessonView_.value_or(lesson::View());
    if (std::exchange(isStale_, false)) rebuild();
    frame_.time = simulation_.run.shownTime();
    frame_.narration = playback.narration(page, lessonView_.has_value());
    // At rest, a lesson narrates the step that it shows.
    if (lessonView_ && !playback.isPlaying()) frame_.narration.step = frame_.run->step();
    if (!lessonView_) frame_.rule = session::currentRule(simulation_, frame_.rule.index);
    frame_.offersWhy = !lessonView_ && playback.canExplain(page);
    frame_.isAsking = page.isAsking || page.work;
    frame_.isHeld = playback.isPlaying() && !frame_.view.state.spotlight.servers.empty();
    frame_.isAtRest = !playback.isAnimating();
    noteMilestone();
    frame_.marksMilestone = !lessonView_ && marksMilestone();
    sink_(frame_);
}

}  // namespace lockstep::frames

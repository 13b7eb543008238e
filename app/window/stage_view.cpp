// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/stage_view.h"

#include <QEvent>
#include <algorithm>
#include <utility>

#include "drawing/motion.h"
#include "drawing/transform.h"
#include "figures/picture.h"
#include "figures/view.h"
#include "session/stage/lesson_view.h"
#include "window/forms/form_view.h"
#include "window/stage_menu.h"
#include "window/widgets/picture_menu.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

namespace {

// A picture for a smaller room than this would be unreadable: it is scaled instead.
constexpr double narrowest = 420;
constexpr double lowest = 320;

// The leftmost column that a picture's table shows; 0 if it has none.
std::uint32_t firstColumnOf(const drawing::Figure& figure) {
    std::uint32_t first = 0;
    for (const drawing::Mark& mark : figure.marks) {
        if (mark.id.kind() != "cell") continue;
        const auto column = static_cast<std::uint32_t>(mark.id.number().value_or(0));
        if (column > 0 && (first == 0 || column < first)) first = column;
    }
    return first;
}

}  // namespace

StageView::StageView(Session& session, const Look& look, const figures::FigureCatalog& figures,
                     FormView* forms, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      figures_(figures),
      forms_(forms),
      stage_(new stage::Stage(this)) {
    stage_->setAccessibleName(tr("Diagram"));
    columnIn(this)->addWidget(stage_);
    stage_->viewport()->installEventFilter(this);
    connect(&session_, &Session::moved, this, &StageView::moved);
    connect(&session_, &Session::timeShown, this, [this](Time time) {
        if (!look_.reducedMotion()) stage_->setTime(time.count());
    });
    connect(&session_, &Session::spotlightChanged, this, [this] { moved(session::Move::step); });
    connect(&session_, &Session::animationChanged, this, [this] {
        if (!look_.reducedMotion() || !session_.playback().isAnimating())
            moved(session::Move::jump);
    });
    connect(&session_, &Session::pointed, this, &StageView::pointAt);
    connect(&session_, &Session::askingChanged, this, [this] {
        if (session_.lesson().isOnPage()) panelChoices_[lessonMode].reset();
        startTransition();
    });
    transition_.setSingleShot(true);
    connect(&transition_, &QTimer::timeout, this, [this] { rebuild(true); });
    connect(&session_, &Session::focusChanged, this, [this] { rebuild(false); });
    connect(&session_, &Session::runChanged, this, [this] {
        applyTopicPace();
        tableFirst_ = 0;
        pointed_ = {};
        const bool isSameTopic = std::exchange(topic_, &session_.topic()) == &session_.topic();
        if (session_.sandbox().resetsPanels()) panelChoices_ = {};
        panelChoices_[lessonMode].reset();
        stage_->highlight({});
        if (isSameTopic && session_.lesson().isOnPage() && !look_.reducedMotion())
            startTransition();
        // Each page of a lesson begins with nothing selected, and is seen whole.
        if (!session_.lesson().isOnPage()) return;
        stage_->clearSelection();
        stage_->setFocusedMark({});
        stage_->zoomToFit();
    });
    connect(stage_, &stage::Stage::tableScrolled, this, &StageView::scrollTable);
    connect(&look_, &Look::changed, this, &StageView::applyLook);
    if (forms_) {
        connectInput();
    } else {
        stage_->setFocusPolicy(Qt::NoFocus);
        connect(stage_, &stage::Stage::activated, this, &StageView::isTaken);
    }
    // After the input, which opens the menu of the item.
    connect(stage_, &stage::Stage::contextRequested, this, &StageView::openMenu);
    applyTopicPace();  // a lecture opens its first run before it has a view
    applyLook();
}

void StageView::applyTopicPace() {
    const figures::TopicFigures* topic = topicFigures();
    if (!topic) return;
    session_.playback().setTopicSpeed(topic->pace);
    session_.playback().setStepTimer(topic->timeStep, topic->followsClock);
}

void StageView::connectInput() {
    input_ =
        std::make_unique<DiagramInput>(session_, figures_, *stage_, *forms_,
                                       [this](const QString& markId) { return isTaken(markId); });
    // A window destroys its members before its widgets.
    connect(forms_, &QObject::destroyed, this, [this] {
        input_.reset();
        forms_ = nullptr;
    });
    connect(stage_, &stage::Stage::hovered, input_.get(), [this](const QString& id) { light(id); });
    connect(stage_, &stage::Stage::focusedMarkChanged, this, &StageView::light);
    connect(&session_, &Session::figureChanged, this, &StageView::noticeFigureChange);
    connect(&session_, &Session::setUpToggled, this, [this] {
        rebuild(false);
        stage_->clearSelection();
        stage_->setFocusedMark({});
        stage_->zoomToFit();
    });
    dragFrame_.setSingleShot(true);
    dragFrame_.setTimerType(Qt::PreciseTimer);
    connect(&dragFrame_, &QTimer::timeout, this, [this] {
        sinceDragFrame_.start();
        rebuild(false);
    });
    sinceDragFrame_.start();
}

// A pointer can report many moves in one frame.
void StageView::noticeFigureChange() {
    stale_ = true;
    if (!isVisible() || transition_.isActive()) return;
    if (!session_.diagram().isDragging()) {
        dragFrame_.stop();
        refresh(true);
    } else if (!dragFrame_.isActive() && forms_ && forms_->isActive()) {
        const qint64 wait = Session::frameMilliseconds - sinceDragFrame_.elapsed();
        dragFrame_.start(static_cast<int>(std::max(wait, qint64{0})));
    }
}

const figures::TopicFigures* StageView::topicFigures() const {
    if (liveFigures_ && liveFigures_->topic == session_.topic().id) return liveFigures_.get();
    return session_.hasRun() ? figures_.find(session_.topic().id) : nullptr;
}

// Once the mouse is elsewhere, what has the keyboard or was clicked stays lit.
void StageView::light(const QString& markId) {
    const drawing::ItemId id = stage_->itemOf(markId.isEmpty() ? stage_->focusedMark() : markId);
    if (id == pointed_) return;
    pointed_ = id;
    if (!transition_.isActive()) refresh(false);
}

bool StageView::isTaken(const QString& markId) const {
    if (session_.isSettingUp()) return false;
    if (editorPicker_ && editorPicker_(markId)) return true;
    if (!clickTaker_) return false;
    if (clickTaker_(markId)) return true;
    // A part of a node stands for the node, which may not be drawn itself.
    const drawing::Figure* shown = stage_->figure();
    const drawing::Mark* mark = shown ? findMark(*shown, markId.toStdString()) : nullptr;
    return mark && !mark->of.empty() && clickTaker_(QString::fromStdString(mark->of.key()));
}

void StageView::applyLook() {
    stage_->setTheme(look_.theme());
    stage_->setReducedMotion(look_.reducedMotion());
    session_.playback().reducesMotion = [isReduced = look_.reducedMotion()] { return isReduced; };
    stage_->setTextSize(look_.textSize());
    rebuild(false);
}

void StageView::setPresentationRoom(drawing::Size size,
                                    const std::shared_ptr<const figures::TopicFigures>& live) {
    const bool isNew = std::exchange(liveFigures_, live) != live;
    if (std::exchange(presentationRoom_, size) != size || isNew) rebuild(false);
}

drawing::Size StageView::roomForFigure() const {
    if (presentationRoom_) return *presentationRoom_;
    const double scale =
        look_.textSize() * std::max(figures::screenScale, look_.theme().textScale());
    const double wide = stage_->viewport()->width() / scale;
    const double high = stage_->viewport()->height() / scale;
    // With larger text a low room scrolls. The picture keeps its width, to go up and down only.
    if (look_.textSize() > 1 && high < lowest)
        return {std::max(wide, narrowest), std::clamp(0.7 * wide, lowest, 1.5 * lowest)};
    // The same shape as the room, so that the picture fills it.
    const double grow =
        std::max({1.0, narrowest / std::max(1.0, wide), lowest / std::max(1.0, high)});
    return {wide * grow, high * grow};
}

std::optional<drawing::Figure> StageView::figureFor(drawing::Size size, bool caption) const {
    const figures::TopicFigures* topic = topicFigures();
    if (!topic) return std::nullopt;
    return figures::buildFigure(*topic, session_.shownTimeline()->moment(),
                                viewWithChosenPanels(size, caption));
}

figures::View StageView::viewWithChosenPanels(drawing::Size size, bool caption) const {
    if (session_.isSettingUp()) {
        figures::View view{size, false};
        view.state.hovered = pointed_;
        return view;
    }
    figures::View view = viewFor(size, caption);
    if (hasChosenPanels()) {
        view.panels = shownPanels();
        view.minScale = 0;
    }
    return view;
}

figures::View StageView::viewFor(drawing::Size size, bool caption) const {
    figures::View view{size, caption};
    view.state = viewState();
    view.isSlide = presentationRoom_.has_value();
    if (isSandbox_ && !session_.lesson().isOnPage()) view.minScale = 1;
    // On a projector, legible text matters more than optional panels, unless a lesson needs them.
    const bool isProjected = look_.theme().kind == theme::Kind::projector;
    if (presentationRoom_ || (isProjected && !session_.lesson().isOnPage()))
        view.minScale = figures::slideMinScale;
    if (editorView_ && !editorView_->panels.empty()) view.minScale = 0;
    session::applyLessonView(view, editorView_.value_or(session_.lesson().view()),
                             session_.topic());
    if (view.panels.empty() && !editorView_ && !session_.isSettingUp())
        view.panels = session_.sandbox().panels();
    if (view.panels.empty())
        view.minScale = std::max(view.minScale, session::lessonMinScale / look_.textSize());
    return view;
}

void StageView::setEditorView(std::optional<lesson::View> view) {
    if (view == editorView_) return;
    editorView_ = std::move(view);
    rebuild(false);
}

void StageView::setSandbox(bool isSandbox) {
    isSandbox_ = isSandbox;
    rebuild(false);
}

StageView::Mode StageView::mode() const {
    return session_.isSettingUp() ? setUpMode : isSandbox_ ? sandboxMode : lessonMode;
}

std::pair<figures::TopicFigures, figures::View> StageView::automaticPicture() const {
    if (session_.isSettingUp())
        return {setUpPicture(*topicFigures()), session_.diagram().draftView()};
    return {*topicFigures(), viewFor(roomForFigure(), false)};
}

std::vector<PanelChoice::Entry> StageView::panels() const {
    if (!topicFigures()) return {};
    const auto [topic, view] = automaticPicture();
    const Moment moment = session_.shownTimeline()->moment();
    return (editorView_ ? PanelChoice() : panelChoices_[mode()])
        .list(diagramFor(topic, moment, view), view);
}

std::vector<std::string> StageView::shownPanels() const {
    std::vector<std::string> names;
    for (const PanelChoice::Entry& panel : panels())
        if (panel.isShown) names.push_back(panel.name);
    return names;
}

void StageView::showPanel(const std::string& name, bool shown) {
    panelChoices_[mode()].set(name, shown);
    rebuild(true);
}

void StageView::resetPanels() {
    panelChoices_[mode()].reset();
    rebuild(true);
}

void StageView::addPanelActions(QMenu& menu) {
    const bool hasSeveral = shownPanels().size() > 1;
    // A panel that a question leaves out could show its answer.
    const bool isAsking = mode() == lessonMode && !session_.diagram().isInteractive();
    for (const PanelChoice::Entry& panel : panels()) {
        QAction* entry = menu.addAction(QString::fromStdString(figures::panelTitle(panel.name)));
        entry->setCheckable(true);
        entry->setChecked(panel.isShown);
        entry->setEnabled(panel.isShown ? hasSeveral : panel.isDefault || !isAsking);
        connect(entry, &QAction::triggered, this,
                [this, name = panel.name](bool on) { showPanel(name, on); });
    }
    QAction* reset = menu.addAction(tr("Reset to default"));
    reset->setEnabled(hasChosenPanels());
    connect(reset, &QAction::triggered, this, &StageView::resetPanels);
}

std::pair<figures::TopicFigures, figures::View> StageView::picture() const {
    auto [topic, view] = automaticPicture();
    view.panels.clear();
    if (hasChosenPanels()) view.minScale = 0;
    if (!stage_->highlighted().isEmpty())
        view.highlights.push_back(stage_->highlighted().toStdString());
    return {withPanels(std::move(topic), shownPanels()), std::move(view)};
}

drawing::Figure StageView::asShown(drawing::Figure figure) const {
    return publish::asShown(std::move(figure), slide(), session_.run().shownTime(),
                            session_.isSettingUp());
}

ScreenView StageView::screenView() const {
    if (!topicFigures()) return {{}, figures::plainFigures(session_.topic().id), slide()};
    const auto [topic, view] = picture();
    ScreenView screen = publish::screenViewOf(topic, view, slide(), session_.run().shownTime(),
                                              session_.isSettingUp());
    screen.hasChosenPanels = hasChosenPanels() && mode() == sandboxMode;
    if (replaceScreenView_) replaceScreenView_(screen);
    return screen;
}

// The picture is taken now, because the run and the pointer may move while the menu is open.
void StageView::openMenu(const QString& markId, std::optional<drawing::Point> at) {
    if (!topicFigures() || !stage_->figure()) return;
    const drawing::Point point = at.value_or(menuPointOf(*stage_, markId));
    showStageMenu(*stage_, forms_, point, [&](QMenu& menu) {
        const auto [topic, view] = picture();
        const Moment moment = session_.shownTimeline()->moment();
        figures::PanelFigure panel = buildPanelAt(topic, moment, view, point);
        // Some editors draw several cards in one panel.
        const bool isEditor = session_.isSettingUp() && topicFigures()->editor.diagram;
        if (isEditor) panel.figure = figures::cardAt(std::move(panel.figure), point);
        const Picture taken{figures::cropped(asShown(panel.figure)), theme::Kind::print,
                            QString::fromStdString(session_.topic().id + '-' + panel.name)};
        const QString title = QString::fromStdString(figures::panelTitle(panel.name));
        addPictureActions(
            menu, isEditor ? tr("this panel") : tr("%1 panel").arg(title),
            [taken] { return taken; }, this);
        Q_EMIT menuOpening(menu);
        if (!editorView_ && panels().size() > 1) addPanelActions(*menu.addMenu(tr("Panels")));
    });
}

figures::ViewState StageView::viewState() const {
    figures::ViewState state{roomOfPage(), tableFirst_, pointed_,
                             session_.focusServer().toStdString()};
    if (state.reserved.empty() && !presentationRoom_)
        state.needs = figures::needsOf(figures::ShownIn::sandbox);
    if (editorView_) return state;
    state.spotlight = session_.playback().spotlight(session_.lesson().view());
    if (!session_.isSettingUp())
        state.instant = session_.playback().instant(session_.lesson().view());
    return state;
}

slides::Slide StageView::slide() const {
    if (session_.isSettingUp()) return slides::slideOf(session_.shownTimeline(), {});
    const lesson::View view = session_.lesson().view();
    slides::Slide slide = slides::slideOf(session_.run().sharedTimeline(), view,
                                          session_.playback().storyOnScreen(view));
    slide.state = viewState();
    return slide;
}

// The most that any step of the page needs: logs grow into room that is there.
const figures::ReservedSpace& StageView::roomOfPage() const {
    const figures::TopicFigures* topic = figures_.find(session_.topic().id);
    const auto page = topic && topic->measure ? session_.lesson().pageAhead() : nullptr;
    if (page == measured_) return room_;
    measured_ = page;
    room_ = page ? figures::spaceNeeded(*topic, *page) : figures::ReservedSpace();
    return room_;
}

void StageView::moved(session::Move move) {
    stale_ = true;
    if (isVisible() && !transition_.isActive()) rebuild(move == session::Move::step);
}

// A new page or view comes with several jumps of the run. The diagram waits for the last of them,
// and then animates once from what was on screen.
void StageView::startTransition() {
    isVisible() && !look_.reducedMotion() ? transition_.start(0) : rebuild(false);
}

std::shared_ptr<const drawing::Figure> StageView::build() {
    const figures::TopicFigures* topic = topicFigures();
    if (!topic || width() < 40 || height() < 40) return nullptr;
    stale_ = false;
    std::optional<figures::TopicFigures> chosen;
    if (session_.isSettingUp() && hasChosenPanels())
        topic = &chosen.emplace(withPanels(*topic, shownPanels()));
    figures::View view = viewWithChosenPanels(roomForFigure(), false);
    if (!session_.isSettingUp()) view.state.animation = session_.playback().animation();
    if (look_.reducedMotion()) view.state.animation.steps.clear();
    if (forms_ && forms_->isActive()) return session_.diagram().build(*topic, std::move(view));
    return std::make_shared<const drawing::Figure>(
        figures::buildFigure(*topicFigures(), session_.shownTimeline()->moment(), view));
}

void StageView::rebuild(bool tween) {
    if (auto figure = build()) display(std::move(figure), tween);
}

// Showing the same figure again would cut its animation short.
void StageView::refresh(bool tween) {
    auto figure = build();
    if (figure && (!stage_->figure() || *figure != *stage_->figure()))
        display(std::move(figure), tween);
}

void StageView::display(std::shared_ptr<const drawing::Figure> figure, bool tween) {
    const bool isRun = !session_.isSettingUp();
    stage_->setWheelZooms(isRun && !session_.lesson().showsLessonDiagram());
    stage_->setTableScrolls(isRun && (tableFirst_ > 0 || firstColumnOf(*figure) > 1));
    // An animated diagram draws its own way from one step to the next.
    stage_->show(std::move(figure), tween && session_.playback().animation().steps.empty());
    const Time shown = session_.run().shownTime();
    if (isRun && shown > session_.timeline().time()) stage_->setTime(shown.count());
}

void StageView::scrollTable(int columns) {
    const std::uint32_t wanted = std::exchange(tableFirst_, 0);
    const auto atEnd = figureFor(roomForFigure(), false);
    if (!atEnd) return;
    const auto last = static_cast<int>(firstColumnOf(*atEnd));
    const int now = wanted > 0 ? std::min(static_cast<int>(wanted), last) : last;
    const int next = std::clamp(now + columns, 1, std::max(1, last));
    // At its end the table follows what comes.
    tableFirst_ = next >= last ? 0 : static_cast<std::uint32_t>(next);
    rebuild(true);
}

// The stage has its size only after the layout has been through, and is shown.
bool StageView::eventFilter(QObject* watched, QEvent* event) {
    if (watched == stage_->viewport() && event->type() == QEvent::Resize) rebuild(false);
    return QWidget::eventFilter(watched, event);
}

void StageView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (stale_) rebuild(false);
}

void StageView::pointAt(const QStringList& markIds) {
    const QString name = markIds.value(0);
    const drawing::Mark* item =
        stage_->figure() ? figures::findItem(*stage_->figure(), name.toStdString()) : nullptr;
    stage_->highlight(item ? QString::fromStdString(item->id.key()) : name);
}

}  // namespace lockstep::window

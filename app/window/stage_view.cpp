// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/stage_view.h"

#include <QEvent>
#include <algorithm>
#include <utility>

#include "figures/view.h"
#include "slides/lesson_view.h"
#include "window/action_menus.h"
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
                     ActionMenus* menus, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      figures_(figures),
      menus_(menus),
      stage_(new stage::Stage(this)) {
    stage_->setAccessibleName(tr("Diagram"));
    columnIn(this)->addWidget(stage_);
    stage_->viewport()->installEventFilter(this);
    connect(&session_, &Session::moved, this, &StageView::moved);
    connect(&session_, &Session::timeShown, this,
            [this](Time time) { stage_->setTime(time.count()); });
    connect(&session_, &Session::pointed, this, &StageView::pointAt);
    connect(&session_, &Session::askingChanged, this, &StageView::startTransition);
    transition_.setSingleShot(true);
    connect(&transition_, &QTimer::timeout, this, [this] { rebuild(true); });
    connect(&session_, &Session::focusChanged, this, [this] { rebuild(false); });
    connect(&session_, &Session::runChanged, this, [this] {
        tableFirst_ = 0;
        pointed_ = {};
        const bool isSameTopic = std::exchange(topic_, &session_.topic()) == &session_.topic();
        if (!isSameTopic) panelChoice_.reset();
        stage_->setDiagram(diagram() != nullptr, true);
        stage_->highlight({});
        stage_->setKnife(false);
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
    if (menus_) {
        connectMenus();
        connectGestures();
    } else {
        stage_->setFocusPolicy(Qt::NoFocus);
        connect(stage_, &stage::Stage::activated, this, &StageView::isTaken);
    }
    applyLook();
}

void StageView::connectMenus() {
    const auto popUp = [this](const QString& markId, QPoint at) {
        if (!session_.hasRun()) return;
        const MarkMeaning meaning = meaningOf(stage_->itemOf(markId), session_.timeline().setup());
        if (meaning.kind == MarkMeaning::Kind::server) {
            session_.setFocusServer(
                QString::fromStdString(session_.timeline().setup().name(meaning.a)));
        }
        menus_->popUp(stage_->itemOf(markId), selectedServers(), at);
    };
    connect(stage_, &stage::Stage::activated, this, [this, popUp](const QString& id, QPoint at) {
        const bool isDone =
            isTaken(id) || perform({figures::Gesture::Kind::click, stage_->itemOf(id)});
        if (!isDone) popUp(id, at);
    });
    connect(
        stage_, &stage::Stage::contextRequested, this, [this, popUp](const QString& id, QPoint at) {
            id.isEmpty() && selectedServers().isEmpty() ? menus_->popUpWorld(at) : popUp(id, at);
        });
    connect(stage_, &stage::Stage::linePartition, menus_, &ActionMenus::part);
    connect(stage_, &stage::Stage::groundClicked, this, [this] { session_.setFocusServer({}); });
    connect(stage_, &stage::Stage::selectionChanged, this, [this] {
        const QStringList selected = selectedServers();
        session_.setFocusServer(selected.size() == 1 ? selected.front() : QString());
    });
}

void StageView::connectGestures() {
    using Kind = figures::Gesture::Kind;
    connect(stage_, &stage::Stage::hovered, this, &StageView::light);
    connect(stage_, &stage::Stage::focusedMarkChanged, this, &StageView::light);
    connect(stage_, &stage::Stage::pulled, this, [this](const QString& from, const QString& to) {
        perform({Kind::pull, stage_->itemOf(from), stage_->itemOf(to)});
    });
    connect(stage_, &stage::Stage::lineDrawn, this,
            [this](const std::vector<drawing::Point>& path) {
                perform({Kind::line, {}, {}, path});
            });
    connect(stage_, &stage::Stage::cutAfter, this, [this](const QString& id) {
        perform({Kind::cut, stage_->itemOf(id)});
    });
}

// The topic's figures, if its picture is a diagram through time.
const figures::TopicFigures* StageView::diagram() const {
    const auto* topic = session_.hasRun() ? figures_.find(session_.topic().id) : nullptr;
    return topic && topic->act ? topic : nullptr;
}

// False if a gesture has no meaning of its own here.
bool StageView::perform(const figures::Gesture& gesture) {
    const figures::TopicFigures* topic = diagram();
    if (!topic || !stage_->figure()) return false;
    const std::string line = topic->act(session_.timeline().world(), *stage_->figure(), gesture);
    if (line.empty()) return false;
    const QString why = session_.act(QString::fromStdString(line));
    if (!why.isEmpty()) session_.tell(why);
    return true;
}

// Once the mouse is elsewhere, what has the keyboard or was clicked stays lit.
void StageView::light(const QString& markId) {
    const drawing::ItemId id = stage_->itemOf(markId.isEmpty() ? stage_->focusedMark() : markId);
    if (!diagram() || id == pointed_) return;
    pointed_ = id;
    rebuild(false);
}

bool StageView::isTaken(const QString& markId) const {
    if (editorPicker_ && editorPicker_(markId)) return true;
    return (picker_ && picker_(markId)) || (clickTaker_ && clickTaker_(markId));
}

QStringList StageView::selectedServers() const {
    QStringList names;
    for (const QString& id : stage_->selection()) {
        const drawing::ItemId item = stage_->itemOf(id);
        if (item.kind() == "server") names << QString::fromStdString(std::string(item.name()));
    }
    return names;
}

// Where a menu asked for by key opens: what it is about stays in sight.
QPoint StageView::besideMark(const QString& markId) const {
    const QRect rect = stage_->globalRectOf(markId);
    return {rect.right() + 8, rect.center().y()};
}

void StageView::openServer(int index) {
    if (!session_.hasRun() || !menus_) return;
    const Setup& setup = session_.timeline().setup();
    const std::size_t count = session_.timeline().world().serverCount();
    if (index < 0 || index >= static_cast<int>(count)) {
        session_.tell(tr("There is no server %1 in this run.").arg(index + 1));
        return;
    }
    const QString name =
        QString::fromStdString(setup.name(ServerId{static_cast<std::uint16_t>(index)}));
    stage_->setSelection({keyOfServer(name)});
    session_.setFocusServer(name);
    menus_->popUp({"server", name.toStdString()}, {}, besideMark(keyOfServer(name)));
}

void StageView::openMenuOfSelection() {
    const QStringList selected = selectedServers();
    QString mark = stage_->focusedMark();
    if (mark.isEmpty() && !selected.isEmpty()) mark = keyOfServer(selected.front());
    if (mark.isEmpty()) {
        session_.tell(tr(
            "Nothing is selected. Click a server, link or message, or press Tab to select one."));
        return;
    }
    // As a click on it: where a question waits for one, it is the answer.
    if (isTaken(mark)) return;
    menus_->popUp(stage_->itemOf(mark), selected, besideMark(mark));
}

void StageView::partSelection() {
    QStringList one = selectedServers();
    if (one.isEmpty() && !session_.focusServer().isEmpty()) one << session_.focusServer();
    if (const auto parted = menus_->partedFromTheRest(one)) return menus_->perform(*parted);
    session_.tell(
        tr("First select the servers to isolate. Drag around them or Ctrl+click each one."));
}

void StageView::applyLook() {
    stage_->setTheme(look_.theme());
    stage_->setReducedMotion(look_.reducedMotion());
    stage_->setTextSize(look_.textSize());
    rebuild(false);
}

void StageView::setPresentationScale(double scale) {
    wallScale_ = scale;
    rebuild(false);
}

drawing::Size StageView::roomForFigure() const {
    const double scale = wallScale_.value_or(
        look_.textSize() * std::max(figures::screenScale, look_.theme().textScale()));
    const double narrow = wallScale_ ? figures::slideDiagramSize.width : narrowest;
    const double wide = stage_->viewport()->width() / scale;
    const double high = stage_->viewport()->height() / scale;
    // With larger text a low room scrolls. The picture keeps its width, to go up and down only.
    if (!wallScale_ && look_.textSize() > 1 && high < lowest)
        return {std::max(wide, narrow), std::clamp(0.7 * wide, lowest, 1.5 * lowest)};
    // The same shape as the room, so that the picture fills it.
    const double grow = std::max({1.0, narrow / std::max(1.0, wide), lowest / std::max(1.0, high)});
    return {wide * grow, high * grow};
}

std::optional<drawing::Figure> StageView::figureFor(drawing::Size size, bool caption) const {
    if (!session_.hasRun()) return std::nullopt;
    const figures::TopicFigures* topic = figures_.find(session_.topic().id);
    if (!topic) return std::nullopt;
    const Moment moment = session_.timeline().moment();
    figures::View view = viewFor(size, caption);
    if (isSandbox_ && hasChosenPanels() && !editorView_)
        panelChoice_.apply(topic->diagram(moment, view.state), view);
    return figures::buildFigure(*topic, moment, view);
}

figures::View StageView::viewFor(drawing::Size size, bool caption) const {
    figures::View view{size, caption};
    view.state = viewState();
    if (isSandbox_ && !session_.lesson().isOnPage()) view.minScale = 1;
    // On a projector, legible text matters more than optional panels, unless a lesson needs them.
    const bool isProjected = look_.theme().kind == theme::Kind::projector;
    if (wallScale_ || (isProjected && !session_.lesson().isOnPage()))
        view.minScale = figures::slideMinScale;
    if (editorView_ && !editorView_->panels.empty()) view.minScale = 0;
    slides::applyLessonView(view, editorView_.value_or(session_.lesson().view()), session_.topic());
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

std::vector<PanelChoice::Entry> StageView::panels() const {
    const figures::TopicFigures* topic = figures_.find(session_.topic().id);
    if (!topic) return {};
    const Moment moment = session_.timeline().moment();
    const figures::View view = viewFor(roomForFigure(), false);
    return panelChoice_.list(topic->diagram(moment, view.state), view);
}

void StageView::showPanel(const std::string& name, bool shown) {
    panelChoice_.set(name, shown);
    rebuild(true);
}

void StageView::resetPanels() {
    panelChoice_.reset();
    rebuild(true);
}

figures::ViewState StageView::viewState() const {
    return {roomOfPage(), tableFirst_, pointed_, session_.focusServer().toStdString()};
}

slides::Slide StageView::slide() const {
    slides::Slide slide =
        slides::slideOf(session_.run().sharedTimeline(), session_.lesson().view());
    slide.state = viewState();
    return slide;
}

// The most that any step of the page needs: logs grow into room that is there.
const std::vector<double>& StageView::roomOfPage() const {
    const figures::TopicFigures* topic = figures_.find(session_.topic().id);
    const auto page = topic && topic->measure ? session_.lesson().pageAhead() : nullptr;
    if (page == measured_) return room_;
    measured_ = page;
    room_ = page ? figures::spaceNeeded(*topic, *page) : std::vector<double>();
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

void StageView::rebuild(bool tween) {
    if (width() < 40 || height() < 40) return;
    auto figure = figureFor(roomForFigure(), false);
    if (!figure) return;
    stale_ = false;
    stage_->setWheelZooms(!session_.lesson().showsLessonDiagram());
    stage_->setTableScrolls(tableFirst_ > 0 || firstColumnOf(*figure) > 1);
    stage_->show(std::make_shared<const drawing::Figure>(std::move(*figure)), tween);
    const Time shown = session_.run().shownTime();
    if (shown > session_.timeline().time()) stage_->setTime(shown.count());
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
    stage_->highlight(markIds.isEmpty() ? QString() : markIds.front());
}

}  // namespace lockstep::window

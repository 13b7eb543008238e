// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/workspace.h"

#include <QGridLayout>
#include <QPainter>
#include <algorithm>
#include <utility>

#include <QMenu>
#include "window/columns.h"
#include "window/lesson/page.h"
#include "window/lesson/panel.h"
#include "window/lesson/task_bar.h"
#include "window/panels/action_bar.h"
#include "window/panels/action_line.h"
#include "window/panels/charts_panel.h"
#include "window/panels/code_panel.h"
#include "window/panels/lesson_bar.h"
#include "window/panels/log_panel.h"
#include "window/panels/set_up_bars.h"
#include "window/panels/space_time_view.h"
#include "window/panels/status_line.h"
#include "window/panels/timeline_strip.h"
#include "window/panels/transport_bar.h"
#include "window/stage_view.h"
#include "window/widgets/cue_controls.h"
#include "window/widgets/focus_return.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;

namespace {

// A quiet line between two parts of a panel.
class Separator final : public QWidget {
public:
    explicit Separator(const Look& look, QWidget* parent = nullptr) : QWidget(parent), look_(look) {
        setFixedHeight(1);
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter(this).fillRect(rect(), look_.color(drawing::Ink::line));
    }

private:
    const Look& look_;
};

QWidget* inOneColumn(std::initializer_list<QWidget*> parts, QWidget* parent) {
    auto* all = new QWidget(parent);
    auto* column = columnIn(all);
    for (QWidget* part : parts)
        column->addWidget(part);
    return all;
}

}  // namespace

Workspace::Workspace(Session& session, const Look& look, const figures::FigureCatalog& figures,
                     FormView& forms, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      figures_(figures),
      columns_(new Columns(this)) {
    columns_->add(buildLeft(), Columns::Rank::side);
    columns_->add(buildCentre(figures, forms), Columns::Rank::main);
    columns_->add(buildRight(), Columns::Rank::side);
    columns_->setTitle(left_, tr("Lesson"));
    columns_->setTitle(centre_, tr("Diagram"));
    columns_->setTitle(right_, tr("Inspect"));
    columns_->setWanted(left_, false);
    columnIn(this)->addWidget(columns_, 1);
    returnFocusAfterActions(*foot_, *stage_->stage());
    returnFocusAfterActions(*centre_, *stage_->stage());
    returnFocusAfterActions(*right_, *stage_->stage());
    returnFocusAfterActions(taskBar_->tools(), *stage_->stage(), FocusReturnFor::mouseOnly);
    connect(actionBar_, &ActionBar::aboutToAct, stage_->stage(), qOverload<>(&QWidget::setFocus));
    connect(columns_->splitter(), &QSplitter::splitterMoved, this, [this] { dragged_ = true; });
    connect(&look_, &Look::changed, this, &Workspace::layOut);
    for (const auto signal : {&Session::askingChanged, &Session::lessonChanged}) {
        connect(&session_, signal, this, [this] {
            if (showsOnlyText() != columns_->isInSight(centre_)) return;
            showColumns();
            layOut();
        });
    }
    connect(&session_, &Session::setUpToggled, this, &Workspace::applySetUp);
    connect(&session_, &Session::runChanged, this, &Workspace::applyImportLayout);
    connect(&session_, &Session::runChanged, this, &Workspace::noticeLesson);
    connect(&session_, &Session::lessonChanged, this, &Workspace::noticeLesson);
    connect(&session_, &Session::runChanged, this, [this] {
        if (session_.lesson().isOffTopic()) setLeftShown(false);
    });
}

QWidget* Workspace::buildLeft() {
    left_ = new QWidget(this);
    setRole(left_, "panel");
    columnIn(left_);
    return left_;
}

QWidget* Workspace::buildCentre(const figures::FigureCatalog& figures, FormView& forms) {
    auto* centre = new QWidget(this);
    centre_ = centre;
    // The main window moves this into its header.
    status_ = new StatusLine(session_, look_, centre);
    setUpToolbar_ = new SetUpToolbar(session_, look_, centre);
    pictures_ = new QSplitter(Qt::Horizontal, centre);
    pictures_->setChildrenCollapsible(false);
    pictures_->setHandleWidth(1);
    stage_ = new StageView(session_, look_, figures, &forms, pictures_);
    spaceTime_ = new SpaceTimeView(session_, look_, forms, *stage_->stage(), pictures_);
    spaceTime_->hide();
    stage_->setScreenViewOverride([this](ScreenView& view) { spaceTime_->replaceIfOpen(view); });
    pictures_->addWidget(stage_);
    pictures_->addWidget(spaceTime_);
    charts_ = new ChartsPanel(session_, look_, figures, pictures_);
    charts_->hide();
    pictures_->addWidget(charts_);
    connect(&session_, &Session::runChanged, this, &Workspace::showPictures);
    taskBar_ = new TaskBar(session_, look_, forms, centre);
    stage_->setClickTaker([this](const QString& markId) {
        return isLessonInView() && (taskBar_->takeMark(markId) || lesson_->takeClick(markId));
    });
    connect(status_->lessonButton(), &QPushButton::clicked, this, &Workspace::closeSandbox);
    messages_ = inOneColumn({}, centre);
    QWidget* editorTools = inOneColumn({}, centre);
    sandboxParts_ = {editorTools, messages_};
    buildTimeline(figures);
    buildFoot(forms);
    runParts_ = {foot_};
    setUpFooter_ = new SetUpFooter(session_, look_, centre);
    addToBox(
        columnIn(centre),
        {editorTools, setUpToolbar_, {pictures_, 1}, messages_, timeline_, foot_, setUpFooter_});
    return centre;
}

void Workspace::buildTimeline(const figures::FigureCatalog& figures) {
    strip_ = new TimelineStrip(session_, look_, figures, centre_);
    transport_ = new TransportBar(session_, look_, strip_, centre_);
    timeline_ = inOneColumn({new Separator(look_), transport_}, centre_);
    setRole(timeline_, "panel");
    timeline_->hide();
}

void Workspace::buildFoot(FormView& forms) {
    foot_ = new QWidget(centre_);
    setRole(foot_, "panel");
    stageRow_ = new QWidget(foot_);
    stageRow_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    actionBar_ = new ActionBar(session_, look_, forms, stageRow_);
    cueControls_ = new CueControls(session_, look_, stageRow_);
    addToBox(rowIn(stageRow_), {{actionBar_, 1}, {nullptr, 0}, cueControls_});
    stageRow_->layout()->setSizeConstraint(QLayout::SetNoConstraint);
    lessonBar_ = new LessonBar(session_, look_, foot_);
    lessonBar_->hide();
    connect(lessonBar_->sandboxButton(), &QPushButton::clicked, this, &Workspace::openSandbox);
    // The action line covers the buttons, so that the diagram does not move.
    actionLine_ = new ActionLine(session_, look_, foot_);
    auto* controls = new QGridLayout;
    for (QWidget* part : std::initializer_list<QWidget*>{stageRow_, lessonBar_, actionLine_})
        controls->addWidget(part, 0, 0);
    addToBox(columnIn(foot_), {new Separator(look_, foot_), controls});
    sandboxParts_.push_back(stageRow_);
    connect(actionBar_, &ActionBar::commandLineRequested, actionLine_, &ActionLine::open);
}

// The sandbox's row spans the window. A lesson's text has a footer of its own.
void Workspace::placeFoot() {
    const int side = look_.pixels(width() < look_.pixels(900) ? 8 : 16);
    stageRow_->layout()->setContentsMargins(side, look_.air(6), side, look_.air(6));
    stageRow_->layout()->setSpacing(look_.pixels(8));
    cueControls_->fitInto(width());
    actionBar_->setVisible(!showsImport());
    QWidget* holder = face_ == Face::sandbox ? this : centre_;
    if (foot_->parentWidget() == holder) return;
    holder->layout()->addWidget(foot_);
    foot_->setVisible(!session_.isSettingUp());
}

QWidget* Workspace::buildRight() {
    right_ = new SidePanel(session_, look_, this);
    connect(right_, &SidePanel::tabChanged, this, &Workspace::layOut);
    const auto focusDiagram = [this] { stage_->stage()->setFocus(); };
    connect(&right_->log(), &LogPanel::left, this, focusDiagram);
    return right_;
}

void Workspace::setLessonPanel(LessonPanel* panel) {
    lesson_ = panel;
    left_->layout()->addWidget(panel);
    panel->setAside(buildLessonCode());
    panel->page().setGoalControls(taskBar_);
    // What is to be watched is seen, and so is the question that comes of it.
    connect(panel, &LessonPanel::watching, this, [this](bool isWatching) {
        if (face_ == Face::lesson) columns_->bringForward(isWatching ? centre_ : left_);
    });
}

QWidget* Workspace::buildLessonCode() {
    lessonCodeBox_ = new QWidget(lesson_);
    setRole(lessonCodeBox_, "panel");
    lessonCode_ = new CodePanel(session_, look_, lessonCodeBox_);
    auto* close = makeButton(tr("Hide code"), "link", lessonCodeBox_);
    connect(close, &QPushButton::clicked, lessonCodeBox_, &QWidget::hide);
    auto* column = columnIn(lessonCodeBox_);
    column->addWidget(lessonCode_, 1);
    column->addWidget(close, 0, Qt::AlignRight);
    lessonCodeBox_->hide();
    return lessonCodeBox_;
}

void Workspace::addBelowPicture(QWidget* widget) {
    auto* column = static_cast<QVBoxLayout*>(centre_->layout());
    runParts_.push_back(inOneColumn({widget}, centre_));
    column->insertWidget(column->indexOf(pictures_) + 1, runParts_.back());
}

void Workspace::showLesson() {
    if (!lesson_) return;
    setLeftShown(true);
}

// In a narrow window, the lesson's text and its diagram take turns.
bool Workspace::isLessonInView() const {
    return lesson_ && (face_ == Face::lesson || lesson_->isVisible());
}

void Workspace::showRunAlone() {
    setLeftShown(false);
    showPicture();
}

// --- The lesson editor --------------------------------------------------------------------------

void Workspace::setEditorPanes(const EditorPanes& panes) {
    editor_ = panes;
    static_cast<QVBoxLayout*>(layout())->insertWidget(0, panes.toolbar);
    left_->layout()->addWidget(panes.stops);
    sidePanelButton_ = makeButton(tr("Settings"), "flat", centre_);
    sidePanelButton_->setCheckable(true);
    sidePanelButton_->hide();
    connect(sidePanelButton_, &QPushButton::clicked, this, &Workspace::setRightShown);
    auto* tools = rowIn(nullptr);
    static_cast<QBoxLayout*>(sandboxParts_.front()->layout())->addLayout(tools);
    addToBox(tools, {{panes.aboveDiagram, 1}, sidePanelButton_});
    timeline_->layout()->addWidget(panes.belowTimeline);
    columns_->add(panes.inspector, Columns::Rank::side);
    columns_->setTitle(panes.inspector, tr("Stop"));
}

void Workspace::setEditing(bool editing) {
    if (editing == editing_) return;
    editing_ = editing;
    if (editing) rightWantedBeforeEditing_ = rightWanted_;
    rightWanted_ = !editing && rightWantedBeforeEditing_;
    for (QWidget* pane : {editor_.toolbar, editor_.stops, editor_.aboveDiagram,
                          editor_.belowTimeline, static_cast<QWidget*>(sidePanelButton_)})
        pane->setVisible(editing);
    if (lesson_) lesson_->setVisible(!editing);
    columns_->setTitle(left_, editing ? tr("Stops") : tr("Lesson"));
    dragged_ = false;
    showColumns();
    applyFace();
    layOut();
}

void Workspace::showInspector() {
    if (rightWanted_) setRightShown(false);
    columns_->bringForward(editor_.inspector);
}

// --- Lesson and sandbox ------------------------------------------------------------------------

// The lesson's run is known by its page being on it; acting there does not change the face.
void Workspace::noticeLesson() {
    if (session_.lesson().isOnPage()) {
        if (lessonRun_.lock() != session_.run().sharedTimeline() && lessonCodeBox_)
            lessonCodeBox_->hide();
        lessonRun_ = session_.run().sharedTimeline();
        openedAt_ = {};
    }
    applyFace();
}

void Workspace::applyFace() {
    const auto run = lessonRun_.lock();
    const bool isLesson =
        !sandboxOpen_ && !editing_ && lesson_ && run && run == session_.run().sharedTimeline();
    const Face face = isLesson ? Face::lesson : Face::sandbox;
    if (face == face_) return;
    face_ = face;
    session_.lesson().setSandboxOpen(!isLesson);
    dragged_ = false;
    for (QWidget* part : sandboxParts_)
        part->setVisible(!isLesson && !session_.isSettingUp());
    lessonBar_->setVisible(isLesson);
    if (!isLesson && lessonCodeBox_) lessonCodeBox_->hide();
    showColumns();
    showPictures();
    layOut();
    Q_EMIT faceChanged(face);
}

// Set up has the whole window, except for the header.
void Workspace::applySetUp() {
    const bool isRun = !session_.isSettingUp();
    stage_->stage()->setFocus();
    for (QWidget* part : sandboxParts_)
        part->setVisible(isRun && face_ == Face::sandbox);
    for (QWidget* part : runParts_)
        part->setVisible(isRun);
    if (editor_.toolbar) editor_.toolbar->setVisible(isRun && editing_);
    showColumns();
    showPictures();
    layOut();
}

void Workspace::openSandbox() {
    if (sandboxOpen_) return;
    sandboxOpen_ = true;
    if (session_.hasRun())
        openedAt_ = {session_.run().sharedTimeline(), session_.timeline().branch(),
                     session_.timeline().step()};
    applyFace();
}

void Workspace::closeSandbox() {
    sandboxOpen_ = false;
    const Place place = std::exchange(openedAt_, {});
    if (session_.lesson().hasLeft()) {
        session_.lesson().returnToPage();
    } else if (place.run.lock() == session_.run().sharedTimeline() && !taskBar_->isOpen()) {
        // What was done for a goal stays; who only looked around is back where they were.
        const Timeline& run = session_.timeline();
        if (run.branch() != place.branch || run.step() != place.step)
            session_.run().goTo(place.branch, place.step);
    }
    showLesson();
}

void Workspace::toggleSandbox() { face_ == Face::lesson ? openSandbox() : closeSandbox(); }

void Workspace::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(rect(), look_.color(Ink::ground));
}

void Workspace::fillPanelsMenu(QMenu& menu) {
    stage_->addPanelActions(menu);
    if (session_.topic().gauges.empty()) return;
    menu.addSeparator();
    QAction* entry = menu.addAction(tr("Show charts beside the diagram"));
    entry->setCheckable(true);
    entry->setChecked(chartsBeside_);
    connect(entry, &QAction::triggered, this, &Workspace::setChartsBesideDiagram);
}

}  // namespace lockstep::window

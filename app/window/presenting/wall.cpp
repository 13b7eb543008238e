// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/wall.h"

#include <QAction>
#include <QCloseEvent>
#include <QPainter>
#include <QScreen>
#include <QWindow>
#include <algorithm>
#include <cmath>
#include <utility>

#include "drawing/slide_page.h"
#include "publish/save.h"
#include "session/playback.h"
#include "theme/style_sheet.h"
#include "window/call_later.h"
#include "window/forms/form_view.h"
#include "window/next/asker.h"
#include "window/next/card.h"
#include "window/panels/action_line.h"
#include "window/panels/charts_panel.h"
#include "window/panels/set_up_bars.h"
#include "window/panels/space_time_view.h"
#include "window/presenting/wall_commands.h"
#include "window/presenting/wall_cover.h"
#include "window/presenting/wall_words.h"
#include "window/stage_view.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

namespace {

constexpr int diagramStretch = static_cast<int>(slides::diagramShare * 1024);
constexpr int textStretch = 1024 - diagramStretch;
// What is said in passing can be read, and then it is gone.
constexpr int toldMilliseconds = 7000;
constexpr double smallestZoom = 0.6;
constexpr double largestZoom = 2;

}  // namespace

PresentationWindow::PresentationWindow(Session& session, const Look& windowLook,
                                       const figures::FigureCatalog& figures,
                                       session::Presentation talk, NextAsker& asker)
    : session_(session), figures_(figures), content_(new QWidget(this)) {
    setWindowTitle(tr("Lockstep"));
    setRole(this, "ground");
    look_.setChoice(theme::Choice::projector);
    look_.setReducedMotion(windowLook.reducedMotion());
    player_ = new StopPlayer(session_, look_, std::move(talk), this);
    session_.setInputWindow(this);
    forms_ = std::make_unique<FormView>(session_, look_, this);
    sheets_ = std::make_unique<Sheets>(look_, this);
    build();
    question_ = new NextCard(asker, session_, look_, 1, content_);
    static_cast<QVBoxLayout*>(content_->layout())->insertWidget(2, question_);
    cover_ = new PresentationOverlay(look_, this);
    commands_ = new PresentationCommands(*this, session_, asker, figures_);
    connect(player_, &StopPlayer::changed, this, &PresentationWindow::refresh);
    connect(player_, &StopPlayer::stopChanged, cover_, &PresentationOverlay::wipe);
    connect(player_, &StopPlayer::stopChanged, told_, &QWidget::hide);
    connect(&session_, &Session::told, this, &PresentationWindow::say);
    connect(&session_, &Session::runChanged, this, [this] {
        if (view_->isHidden()) showInstead(*view_);
    });
    setUpDelay(toldTimer_, toldMilliseconds, told_, &QWidget::hide);
    connect(&session_, &Session::setUpToggled, this, &PresentationWindow::applySetUp);
    session_.isSettingUp() ? applySetUp() : refresh();
    if (!player_->hasStops()) return;
    // Other presentation programs change slides with the arrow keys, so explain ours at the start
    // and the first time that they leave a slide.
    say(
        tr("Page Down: next slide. Page Up: previous slide. Arrow keys: step the simulation. "
           "Press ? for all keys."));
    const auto explainStep = [this, isExplained = std::make_shared<bool>(false)] {
        if (!player_->view().isExploring || cover_->isFrozen() || std::exchange(*isExplained, true))
            return;
        say(
            tr("The arrow keys step the simulation. Press Page Up to return to your slide, or Page "
               "Down for the next one."));
    };
    for (const QString& id : {u"step"_s, u"stepBack"_s})
        connect(commands_->find(id), &QAction::triggered, this, explainStep);
}

PresentationWindow::~PresentationWindow() {
    forms_.reset();
    session_.setInputWindow(nullptr);
}

void PresentationWindow::build() {
    auto* toolbar = new SetUpToolbar(session_, look_, content_);
    pictures_ = new QSplitter(Qt::Horizontal, content_);
    pictures_->setChildrenCollapsible(false);
    view_ = new StageView(session_, look_, figures_, forms_.get(), pictures_);
    spaceTime_ = new SpaceTimeView(session_, look_, *forms_, *view_->stage(), pictures_);
    charts_ = new ChartsPanel(session_, look_, figures_, pictures_);
    for (QWidget* part : std::initializer_list<QWidget*>{view_, spaceTime_, charts_})
        pictures_->addWidget(part);
    spaceTime_->hide();
    charts_->hide();
    // Nobody reads a tip in a room, and it would cover the picture.
    view_->stage()->viewport()->installEventFilter(this);
    spaceTime_->stage()->viewport()->installEventFilter(this);
    words_ = new PresentationText(*player_, session_, look_, content_);
    for (QWidget* part : std::initializer_list<QWidget*>{pictures_, words_})
        part->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* parts = rowIn(nullptr, {}, 0);
    parts->addWidget(pictures_, diagramStretch);
    parts->addWidget(words_, textStretch);
    actionLine_ = new ActionLine(session_, look_, content_);
    actionLine_->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    addToBox(columnIn(content_),
             {toolbar, {parts, 1}, actionLine_, new SetUpFooter(session_, look_, content_)});
    columnIn(this)->addWidget(content_);
    told_ = new QLabel(this);
    told_->setWordWrap(true);
    told_->setTextFormat(Qt::PlainText);
    told_->setAttribute(Qt::WA_TransparentForMouseEvents);
    told_->hide();
}

void PresentationWindow::fill(const QScreen& screen) {
    // Without this a window that is full screen stays where it is.
    if (isVisible() && geometry() != screen.geometry()) showNormal();
    setGeometry(screen.geometry());
    showFullScreen();
}

// --- Sizes --------------------------------------------------------------------------------------

// Text scales with the window, as on a slide.
void PresentationWindow::applySize() {
    const double pixels =
        zoom_ * std::min(width() / drawing::slideSize.width, height() / drawing::slideSize.height);
    words_->setScale(pixels);
    // Set up has too many controls for the text size of a slide.
    const double scale = pixels * slides::slideDiagramScale * (session_.isSettingUp() ? 0.65 : 1);
    look_.setTextSize(std::floor(scale / look_.theme().textScale() * 10) / 10);
    view_->setPresentationScale(scale);
    // The picture is seen whole, unless somebody asks for larger words.
    view_->stage()->setTextSize(zoom_ > 1 ? scale : 1);
    constexpr double ofStyle = 13;  // the usual size of words in a window
    setStyleSheet(theme::styleSheet(look_.theme(), scale * drawing::size::small / ofStyle));
}

void PresentationWindow::changeZoom(double by) {
    zoom_ = by == 0 ? 1 : std::clamp(zoom_ + by, smallestZoom, largestZoom);
    applySize();
}

void PresentationWindow::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    applySize();
    if (!told_->isHidden() && cover_->isHidden()) say(told_->text());
}

// --- What is seen -------------------------------------------------------------------------------

void PresentationWindow::applySetUp() {
    commands_->enable(true, false, session_.isSettingUp());
    actionLine_->hide();
    told_->hide();
    refresh();
    showInstead(*view_);
    applySize();
}

void PresentationWindow::refresh() {
    pictures_->setVisible(session_.isSettingUp() || !words_->wantsAll());
    words_->setVisible(!session_.isSettingUp());
    cover_->setBlack(player_->view().isBlack);
}

drawing::Figure PresentationWindow::figureOf(const lesson::Stop& stop) const {
    const slides::Slide slide = slides::slideOf(stop);
    slides::Renderer renderer(figures_, {.size = drawing::slideSize, .isSlide = true},
                              publish::imageDecoder());
    renderer.prepare({slide});
    return renderer.draw(slide).front();
}

void PresentationWindow::toggleSpaceTime() {
    if (session_.topic().network) return showInstead(*spaceTime_);
    say(tr("This topic has no messages between servers."));
}

void PresentationWindow::toggleCharts() {
    if (!session_.topic().gauges.empty()) return showInstead(*charts_);
    say(tr("This topic has no charts."));
}

// In the picture's place, or back: two beside each other could not be read from the last row.
void PresentationWindow::showInstead(QWidget& part) {
    QWidget* shown = part.isHidden() ? &part : view_;
    for (QWidget* one : std::initializer_list<QWidget*>{view_, spaceTime_, charts_})
        one->setVisible(one == shown);
    shown == view_ ? view_->stage()->setFocus() : setFocus();
}

void PresentationWindow::toggleFreeze() {
    cover_->isFrozen() ? cover_->thaw() : cover_->freeze(grab());
}

QPixmap PresentationWindow::picture() {
    return cover_->isFrozen() || player_->view().isBlack ? content_->grab() : grab();
}

void PresentationWindow::say(const QString& sentence) {
    const int margin = height() / 40;
    told_->setStyleSheet(u"color: %1; background: %2; border-radius: %3px; padding: %3px;"_s.arg(
        look_.color(Ink::ground).name(), look_.color(Ink::text).name(),
        QString::number(margin / 2)));
    told_->setText(sentence);
    const int wide = static_cast<int>(width() * slides::diagramShare) - 2 * margin;
    const int high = told_->heightForWidth(wide);
    told_->setGeometry(margin, height() - high - margin, wide, high);
    told_->show();
    told_->raise();
    toldTimer_.start();
}

void PresentationWindow::escape() {
    if (sheets_->current() && sheets_->current()->isVisible()) return sheets_->close();
    if (cover_->hasPen()) return cover_->setPen(false);
    if (cover_->isFrozen()) return cover_->thaw();
    if (session_.isSettingUp()) return session_.setUp().cancel();
    if (actionLine_->isVisible()) {
        actionLine_->hide();
        return view_->stage()->setFocus();
    }
    close();
}

bool PresentationWindow::eventFilter(QObject* watched, QEvent* event) {
    return event->type() == QEvent::ToolTip || QWidget::eventFilter(watched, event);
}

void PresentationWindow::closeEvent(QCloseEvent* event) {
    session_.playback().pause();
    QWidget::closeEvent(event);
    Q_EMIT ended();
}

void PresentationWindow::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(rect(), look_.color(Ink::ground));
}

}  // namespace lockstep::window

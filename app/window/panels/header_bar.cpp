// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/header_bar.h"

#include <QEvent>
#include <QFileInfo>
#include <QMenu>
#include <QPainter>
#include <algorithm>
#include <utility>

#include "session/stage/stage_bar.h"
#include "window/widgets/command_button.h"
#include "window/widgets/icons.h"
#include "window/widgets/menu_button.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

HeaderBar::HeaderBar(Session& session, const Look& look, QMenuBar& menuBar, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      menuBar_(menuBar),
      home_(makeButton(tr("Lockstep"), "link", this)),
      crumbs_(new QLabel(this)),
      subtitle_(new QLabel(this)),
      chooser_(new ScenarioChooser(session, look, this)),
      gap_(new QWidget(this)),
      modeSwitch_(buildModeSwitch()),
      status_(new QWidget(this)),
      lights_(new InvariantLights(session, look, this)),
      present_(makeCommandButton("present", "link", this)),
      figure_(makeButton(tr("Back to figure"), "primary", this,
                         tr("Return to the figure with this run"))),
      export_(new MenuButton(commandButtonLabel("export"), look, this)),
      inspect_(makeCommandButton("right", "link", this)),
      menu_(new QToolButton(this)) {
    setRole(this, "panel");
    home_->setToolTip(commandTooltip("home"));
    home_->setAccessibleName(tr("Lockstep start page"));
    export_->setToolTip(tr("Copy, save, or make a figure"));
    setRole(export_, "link");
    inspect_->setCheckable(true);
    requestOnClick(inspect_, u"right"_s);
    connect(inspect_, &QPushButton::clicked, this, [this] { inspect_->setChecked(isInspecting_); });
    requestOnClick(present_, u"present"_s);
    requestOnClick(figure_, u"makeFigure"_s);
    setRole(menu_, "tool");
    menu_->setAccessibleName(tr("Menu"));
    menu_->setToolTip(commandTooltip("openMenu"));
    menu_->setMenu(new QMenu(menu_));
    fillWhenShown(*menu_->menu(), [this](QMenu& menu) { menu.addActions(menuBar_.actions()); });
    menu_->setPopupMode(QToolButton::InstantPopup);
    crumbs_->setObjectName(u"breadcrumb"_s);
    crumbs_->setTextFormat(Qt::RichText);
    crumbs_->setMinimumWidth(1);
    crumbs_->setContextMenuPolicy(Qt::NoContextMenu);
    connect(crumbs_, &QLabel::linkActivated, this, &HeaderBar::parentRequested,
            Qt::QueuedConnection);
    subtitle_->setObjectName(u"subtitle"_s);
    subtitle_->setMinimumWidth(1);
    setRole(subtitle_, "muted");
    auto* layout = new QHBoxLayout(this);
    addToBox(layout, {home_, crumbs_, subtitle_, chooser_, gap_, modeSwitch_});
    rowIn(status_);
    status_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    layout->addWidget(status_, 1);
    layout->addStretch(0);
    addToBox(layout, {lights_, present_, figure_, export_, inspect_, menu_});
    connect(&session_, &Session::runChanged, this, &HeaderBar::refresh);
    connect(&session_, &Session::lessonChanged, this, &HeaderBar::refresh);
    connect(&session_, &Session::stageBarChanged, this, [this] {
        if (plain_ || !runShown_) return;
        const std::string name = session::runTitle(session_.simulation());
        if (std::exchange(runName_, name) != name) fit();
    });
    connect(&session_, &Session::setUpToggled, this, &HeaderBar::fit);
    connect(&look_, &Look::changed, this, &HeaderBar::applyLook);
    applyLook();
}

void HeaderBar::applyLook() {
    layout()->setContentsMargins(look_.pixels(14), 0, look_.pixels(16), 0);
    layout()->setSpacing(look_.pixels(10));
    setFixedHeight(look_.pixels(34) + look_.air(8));
    const bool isShort = look_.height() == Look::Height::lowest;
    menuBar_.setHidden(isShort);
    menu_->setVisible(isShort);
    home_->setIcon(iconFor(Sign::home, look_, Ink::text));
    home_->setIconSize(QSize(look_.pixels(16), look_.pixels(16)));
    menu_->setIcon(iconFor(Sign::menu, look_, Ink::text));
    menu_->setIconSize(QSize(look_.pixels(16), look_.pixels(16)));
    home_->setStyleSheet(
        u"QPushButton { font-size: %1px; font-weight: 700; color: %2; }"_s.arg(look_.pixels(15))
            .arg(look_.color(Ink::text).name()));
    chooser_->setStyleSheet(
        u"QPushButton { font-size: %1px; font-weight: 600; }"_s.arg(look_.pixels(15)));
    refresh();
}

// Compare's widgets change their text by themselves, and the gap must leave room for it.
bool HeaderBar::event(QEvent* event) {
    if (event->type() == QEvent::LayoutRequest) centerModeSwitch();
    return QWidget::event(event);
}

void HeaderBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

// As the window narrows, the header drops what the menus also have, the least useful first.
void HeaderBar::fit() {
    using Mode = InvariantLights::Mode;
    const bool isSandbox = runShown_ && session_.hasRun() && (!plain_ || session_.isSettingUp());
    const bool isWide = width() >= look_.pixels(1200);
    status_->setVisible(isSandbox);
    figure_->setVisible(runShown_ && !editing_ && isFigureWaiting_);
    home_->setText(isSandbox || isComparing_ || (runShown_ && !isWide) ? QString()
                                                                       : u" Lockstep"_s);
    inspect_->setVisible(isSandbox && !editing_ && !session_.isSettingUp());
    const bool hasModes = isInspecting_ || editing_ || session_.isSettingUp();
    gap_->hide();
    const int statusWidth = isSandbox ? look_.pixels(130) : 0;
    for (int level = 6; level >= 0; --level) {
        subtitle_->setVisible(runShown_ && !isSandbox && !subtitle_->text().isEmpty() && level > 5);
        if (isSandbox) chooser_->refresh(place_, level < 5);
        export_->setVisible((isComparing_ || (runShown_ && !editing_)) && level > 3);
        present_->setVisible((isComparing_ || (isSandbox && !editing_)) && level > 2);
        modeSwitch_->setVisible((isComparing_ || (isSandbox && hasModes)) && level > 1);
        if (compareChooser_) {
            compareChooser_->setVisible(isComparing_ && level > 0);
            compareInvariants_->setVisible(isComparing_ && level > 4);
        }
        chooser_->setVisible(isSandbox && level > 0);
        crumbs_->setVisible(!isSandbox && (runShown_ || !trail_.isEmpty()) && level > 0);
        lights_->setMode(!runShown_   ? Mode::hidden
                         : !isSandbox ? Mode::violations
                         : isWide     ? Mode::summary
                                      : Mode::icon);
        layout()->invalidate();
        int words = 0;
        for (const QLabel* label : {crumbs_, subtitle_})
            words += label->isHidden() ? 0 : label->sizeHint().width();
        if (layout()->minimumSize().width() + words + statusWidth <= width())
            return centerModeSwitch();
    }
}

void HeaderBar::centerModeSwitch() {
    if (modeSwitch_->isHidden()) return;
    int before = layout()->contentsMargins().left() + layout()->spacing();
    for (int i = 0; i < layout()->indexOf(gap_); ++i) {
        if (const QLayoutItem* item = layout()->itemAt(i); !item->isEmpty())
            before += item->sizeHint().width() + layout()->spacing();
    }
    const int oldGap = gap_->isHidden() ? 0 : gap_->maximumWidth() + layout()->spacing();
    const int spare = width() - layout()->sizeHint().width() + oldGap - look_.pixels(140);
    const int gap = std::min(spare, (width() - modeSwitch_->sizeHint().width()) / 2 - before);
    gap_->setFixedWidth(std::max(0, gap));
    gap_->setVisible(gap > 0);
}

void HeaderBar::setInspecting(bool isInspecting) {
    inspect_->setChecked(isInspecting);
    if (std::exchange(isInspecting_, isInspecting) != isInspecting) fit();
}

void HeaderBar::setSubtitle(const QString& subtitle) {
    subtitle_->setText(subtitle);
    fit();
}

void HeaderBar::setStatus(QWidget* status) { status_->layout()->addWidget(status); }

void HeaderBar::setCompareWidgets(QWidget* chooser, QWidget* invariants) {
    auto* row = static_cast<QBoxLayout*>(layout());
    row->insertWidget(row->indexOf(gap_), compareChooser_ = chooser);
    row->insertWidget(row->indexOf(lights_), compareInvariants_ = invariants);
}

void HeaderBar::setComparing(bool isComparing) {
    isComparing_ = isComparing;
    showMode_();
    fit();
}

void HeaderBar::requestOnClick(QPushButton* button, const QString& id) {
    connect(button, &QPushButton::clicked, this, [this, id] { Q_EMIT commandRequested(id); });
}

QWidget* HeaderBar::buildModeSwitch() {
    QPushButton* setUp = makeCommandButton("setUp", nullptr, this);
    QPushButton* run = makeButton(tr("Run"), nullptr, this, commandTooltip("setUp"));
    QPushButton* compare = makeCommandButton("compare", nullptr, this);
    showMode_ = [this, setUp, run, compare] {
        setUp->setEnabled(canSetUp_ && canSetUp_());
        setUp->setChecked(session_.isSettingUp());
        run->setChecked(!session_.isSettingUp() && !isComparing_);
        compare->setChecked(isComparing_);
        compare->setEnabled(!session_.isSettingUp());
    };
    for (QPushButton* button : {setUp, run, compare}) {
        connect(button, &QPushButton::clicked, this, [=, this](bool isChosen) {
            // Both commands toggle between their mode and Run.
            const bool togglesSetUp = button == setUp || session_.isSettingUp();
            if (isChosen && (isComparing_ || button == compare))
                Q_EMIT commandRequested(u"compare"_s);
            if (isChosen && togglesSetUp) Q_EMIT commandRequested(u"setUp"_s);
            showMode_();
        });
    }
    for (const auto signal : {&Session::setUpChanged, &Session::runChanged, &Session::lessonChanged,
                              &Session::askingChanged})
        connect(&session_, signal, this, showMode_);
    return makeSegments({setUp, run, compare}, this);
}

void HeaderBar::openMenuBar() {
    if (menuBar_.isHidden()) return menu_->showMenu();
    menuBar_.setActiveAction(menuBar_.actions().front());
}

void HeaderBar::setRunShown(bool shown) {
    runShown_ = shown;
    refresh();
    fit();
}

void HeaderBar::setPlain(bool plain) {
    plain_ = plain;
    setRunShown(runShown_);
}

void HeaderBar::setEditing(bool editing) {
    editing_ = editing;
    refresh();
}

void HeaderBar::setTrail(const QStringList& trail, bool linksToParent) {
    trailLinksToParent_ = linksToParent;
    if (std::exchange(trail_, trail) != trail) setRunShown(runShown_);
}

void HeaderBar::setFigureWaiting(bool isWaiting) {
    isFigureWaiting_ = isWaiting;
    fit();
}

void HeaderBar::showCrumbs(QStringList parentsHtml, const QString& page, bool linksToParent) {
    if (linksToParent && !parentsHtml.isEmpty())
        parentsHtml.back() =
            u"<a href='parent' style='color:%1; text-decoration:none'>%2</a>"_s.arg(
                look_.color(Ink::accent).name(), parentsHtml.back());
    crumbs_->setText(u"<span style='color:%1'>%2</span><b>%3</b>"_s.arg(
        look_.color(Ink::muted).name(),
        (parentsHtml + QStringList(QString())).join(u" &nbsp;›&nbsp; "_s), page.toHtmlEscaped()));
    fit();
}

void HeaderBar::refresh() {
    if (!trail_.isEmpty()) {
        QStringList parents;
        for (const QString& name : trail_.first(trail_.size() - 1))
            parents << name.toHtmlEscaped();
        return showCrumbs(parents, trail_.back(), trailLinksToParent_);
    }
    if (!session_.hasRun()) return;
    const QString topic = QString::fromStdString(session_.lesson().topic().title).toHtmlEscaped();
    place_.clear();
    if (editing_) {
        place_ = tr("Editor");
    } else if (session_.lesson().isOnPage()) {
        place_ = QString::fromStdString(session_.lesson().title());
    } else if (!session_.runName().isEmpty()) {
        place_ = QFileInfo(session_.runName()).completeBaseName();
    }
    showCrumbs({topic}, place_.isEmpty() ? tr("Sandbox") : place_,
               !editing_ && session_.lesson().isOnPage());
}

void HeaderBar::paintEvent(QPaintEvent* event) {
    QWidget::paintEvent(event);
    QPainter painter(this);
    painter.fillRect(rect(), look_.color(Ink::panel));
    painter.fillRect(QRect(0, height() - 1, width(), 1), look_.color(Ink::line));
}

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/header_bar.h"

#include <QFileInfo>
#include <QMenu>
#include <QPainter>
#include <QStyle>
#include <algorithm>
#include <utility>

#include "session/playback/narration.h"
#include "window/widgets/icons.h"
#include "window/widgets/menu_button.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

HeaderBar::HeaderBar(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      home_(makeButton(tr("Lockstep"), "link", this)),
      crumbs_(new QLabel(this)),
      subtitle_(new QLabel(this)),
      status_(new QWidget(this)),
      lights_(new InvariantLights(session, look, this)),
      present_(makeButton(tr("Present"), "quiet", this)),
      figure_(new QPushButton(this)),
      export_(new QPushButton(tr("Export"), this)),
      menu_(new QToolButton(this)) {
    setRole(this, "panel");
    home_->setToolTip(tr("Go to the start page"));
    home_->setAccessibleName(tr("Lockstep start page"));
    present_->setAccessibleName(tr("Present"));
    present_->setToolTip(tr("Present in full screen (F5)"));
    export_->setAccessibleName(tr("Export"));
    export_->setToolTip(tr("Export as an image, slides or video (Ctrl+E)"));
    setRole(menu_, "tool");
    menu_->setAccessibleName(tr("Menu"));
    menu_->setToolTip(tr("Menu (F10)"));
    menu_->setPopupMode(QToolButton::InstantPopup);
    crumbs_->setObjectName(u"breadcrumb"_s);
    crumbs_->setTextFormat(Qt::RichText);
    crumbs_->setMinimumWidth(1);
    subtitle_->setObjectName(u"subtitle"_s);
    subtitle_->setMinimumWidth(1);
    setRole(subtitle_, "muted");
    auto* layout = new QHBoxLayout(this);
    addToBox(layout, {home_, crumbs_, subtitle_});
    rowIn(status_);
    status_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    layout->addWidget(status_, 1);
    layout->addStretch(0);
    addToBox(layout, {lights_, present_, figure_, export_, menu_});
    connect(&session_, &Session::runChanged, this, &HeaderBar::refresh);
    connect(&session_, &Session::lessonChanged, this, &HeaderBar::refresh);
    connect(&session_, &Session::setUpToggled, this, &HeaderBar::fit);
    connect(&look_, &Look::changed, this, &HeaderBar::applyLook);
    setFigureWaiting(false);
    applyLook();
}

void HeaderBar::applyLook() {
    layout()->setContentsMargins(look_.pixels(14), 0, look_.pixels(16), 0);
    layout()->setSpacing(look_.pixels(10));
    setFixedHeight(look_.pixels(34) + look_.air(10));
    menu_->setIcon(iconFor(Sign::menu, look_, Ink::text));
    menu_->setIconSize(QSize(look_.pixels(16), look_.pixels(16)));
    home_->setStyleSheet(
        u"QPushButton { font-size: %1px; font-weight: 700; color: %2; }"_s.arg(look_.pixels(15))
            .arg(look_.color(Ink::text).name()));
    refresh();
}

void HeaderBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

// As the window narrows, the header drops the subtitle, then the buttons that the menu also has,
// then the text of the invariant summary, and then the breadcrumbs.
void HeaderBar::fit() {
    using Mode = InvariantLights::Mode;
    const bool isSandbox = runShown_ && (!plain_ || session_.isSettingUp());
    status_->setVisible(isSandbox);
    const int statusWidth = isSandbox ? look_.pixels(220) : 0;
    for (int level = 6; level >= 0; --level) {
        subtitle_->setVisible(runShown_ && !isSandbox && !subtitle_->text().isEmpty() && level > 5);
        figure_->setVisible(runShown_ && !editing_ && (isFigureWaiting_ || level > 4));
        export_->setVisible(isSandbox && !editing_ && level > 3);
        present_->setVisible(isSandbox && !editing_ && level > 2);
        crumbs_->setVisible((runShown_ || !trail_.isEmpty()) && level > 0);
        if (modeSwitch_) modeSwitch_->setVisible(isSandbox && width() >= look_.pixels(720));
        lights_->setMode(!runShown_   ? Mode::hidden
                         : !isSandbox ? Mode::violations
                         : level > 1  ? Mode::summary
                                      : Mode::icon);
        layout()->invalidate();
        int words = 0;
        for (const QLabel* label : {crumbs_, subtitle_})
            words += label->isHidden() ? 0 : label->sizeHint().width();
        if (layout()->minimumSize().width() + words + statusWidth <= width()) return;
    }
}

void HeaderBar::setSubtitle(const QString& subtitle) {
    subtitle_->setText(subtitle);
    fit();
}

void HeaderBar::setStatus(QWidget* status) { status_->layout()->addWidget(status); }

void HeaderBar::setModeSwitch(QWidget* modeSwitch) {
    modeSwitch_ = modeSwitch;
    static_cast<QBoxLayout*>(layout())->insertWidget(layout()->indexOf(status_), modeSwitch);
    QWidget* previous = home_;
    for (QPushButton* button : modeSwitch->findChildren<QPushButton*>())
        setTabOrder(std::exchange(previous, button), button);
}

void HeaderBar::setRunShown(bool shown) {
    runShown_ = shown;
    refresh();
    fit();
}

void HeaderBar::setPlain(bool plain) {
    plain_ = plain;
    setFigureWaiting(isFigureWaiting_);
    setRunShown(runShown_);
}

void HeaderBar::setEditing(bool editing) {
    editing_ = editing;
    refresh();
}

void HeaderBar::setTrail(const QStringList& trail) {
    if (std::exchange(trail_, trail) != trail) setRunShown(runShown_);
}

void HeaderBar::setFigureWaiting(bool isWaiting) {
    isFigureWaiting_ = isWaiting;
    figure_->setText(isWaiting ? tr("Back to figure") : tr("Make a figure"));
    figure_->setToolTip(isWaiting ? tr("Return to the figure with this run (Ctrl+Shift+F)")
                                  : tr("Make a figure for slides or a handout (Ctrl+Shift+F)"));
    setRole(figure_, isWaiting ? "primary" : plain_ ? "link" : "");
    figure_->style()->unpolish(figure_);
    figure_->style()->polish(figure_);
    fit();
}

void HeaderBar::showCrumbs(const QStringList& parentsHtml, const QString& page) {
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
        return showCrumbs(parents, trail_.back());
    }
    if (!session_.hasRun()) return;
    QString topic = QString::fromStdString(session_.lesson().topic().title).toHtmlEscaped();
    if (!plain_) {
        topic = u"<a href='topics' style='color:%1; text-decoration:none'>%2</a>"_s.arg(
            look_.color(Ink::accent).name(), topic);
    }
    QString where = tr("Sandbox");
    if (editing_) {
        where = tr("Editor");
    } else if (session_.lesson().isOnPage()) {
        where = QString::fromStdString(session_.lesson().title());
    } else if (!session_.runName().isEmpty()) {
        where = QFileInfo(session_.runName()).completeBaseName();
    }
    showCrumbs({topic}, where);
}

void HeaderBar::paintEvent(QPaintEvent* event) {
    QWidget::paintEvent(event);
    QPainter painter(this);
    painter.fillRect(rect(), look_.color(Ink::panel));
    painter.fillRect(QRect(0, height() - 1, width(), 1), look_.color(Ink::line));
}

// A title alone, such as "No write is lost", would read as the opposite of what happened.
static QString badgeText(const QString& title) { return HeaderBar::tr("Violated: %1").arg(title); }

InvariantLight::InvariantLight(const Look& look, const InvariantSpec& invariant, QWidget* parent)
    : QAbstractButton(parent), look_(look), invariant_(invariant) {
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setText(QString::fromUtf8(invariant.title));
    setViolation(nullptr);
}

void InvariantLight::setViolation(const Break* violation) {
    isBroken_ = violation != nullptr;
    step_ = violation ? violation->step : 0;
    QString tip =
        QString::fromUtf8(invariant_.claim) + u'\n' + QString::fromUtf8(invariant_.source);
    if (violation) {
        const QString explanation = QString::fromStdString(violation->explanation);
        tip += tr("\n\nViolated at step %1: %2\nClick to go to that step.")
                   .arg(step_)
                   .arg(explanation);
        setAccessibleName(tr("%1: violated at step %2").arg(text(), QString::number(step_)));
        setAccessibleDescription(explanation);
    } else {
        setAccessibleName(tr("%1: holds").arg(text()));
    }
    setToolTip(tip);
}

QSize InvariantLight::sizeHint() const {
    const int words =
        QFontMetrics(look_.words(12, QFont::Medium)).horizontalAdvance(badgeText(text()));
    return {words + look_.pixels(34), look_.pixels(26)};
}

QSize InvariantLight::minimumSizeHint() const { return {look_.pixels(26), look_.pixels(26)}; }

void InvariantLight::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(look_.color(Ink::accent), 2) : QPen(Qt::NoPen));
    painter.setBrush(look_.color(Ink::no.soft()));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
    const int side = look_.pixels(14);
    iconFor(Sign::violated, look_, Ink::no)
        .paint(&painter, look_.pixels(6), (height() - side) / 2, side, side);
    painter.setFont(look_.words(12, QFont::Medium));
    const QString words = width() < sizeHint().width() ? tr("Violated") : badgeText(text());
    if (width() < painter.fontMetrics().horizontalAdvance(words) + look_.pixels(30)) return;
    painter.setPen(look_.color(Ink::no));
    painter.drawText(rect().adjusted(look_.pixels(25), 0, 0, 0), Qt::AlignVCenter, words);
}

InvariantLights::InvariantLights(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      summary_(new MenuButton(tr("Invariants"), look, this)) {
    setAccessibleName(tr("Invariants"));
    setRole(summary_, "flat");
    summary_->setToolTip(tr("Invariants are checked after every step. Click to list them."));
    summary_->hide();
    rowIn(this, {}, 4)->addWidget(summary_, 0, Qt::AlignVCenter);
    connect(summary_->menu(), &QMenu::aboutToShow, this, &InvariantLights::fillMenu);
    connect(&session_, &Session::runChanged, this, &InvariantLights::rebuild);
    connect(&session_, &Session::moved, this, &InvariantLights::refresh);
    connect(&session_, &Session::askingChanged, this, &InvariantLights::showLights);
    connect(&session_, &Session::setUpChanged, this, &InvariantLights::showLights);
    connect(&session_, &Session::setUpChanged, this, &InvariantLights::applyLook);
    connect(&look_, &Look::changed, this, &InvariantLights::applyLook);
    applyLook();
}

void InvariantLights::setMode(Mode mode) {
    mode_ = mode;
    showLights();
    updateGeometry();
}

void InvariantLights::rebuild() {
    qDeleteAll(lights_);
    lights_.clear();
    for (const InvariantSpec& invariant : session_.topic().invariants) {
        auto* light = new InvariantLight(look_, invariant, this);
        connect(light, &InvariantLight::clicked, this, [this, light] {
            if (light->isBroken()) session_.run().goTo(light->brokenAt());
        });
        static_cast<QHBoxLayout*>(layout())->addWidget(light, 0, Qt::AlignVCenter);
        lights_.push_back(light);
    }
    refresh();
}

void InvariantLights::refresh() {
    const auto breaks = session_.timeline().breaks();
    const Step here = session_.timeline().step();
    for (std::size_t i = 0; i < lights_.size(); ++i) {
        const auto found = std::find_if(breaks.begin(), breaks.end(), [&](const Break& one) {
            return one.invariant == static_cast<int>(i) && one.step <= here;
        });
        const bool isBroken = found != breaks.end();
        if (isBroken || lights_[i]->isBroken())
            lights_[i]->setViolation(isBroken ? &*found : nullptr);
    }
    showLights();
}

void InvariantLights::showLights() {
    const Mode mode = session_.lesson().view().hidesInvariants ? Mode::hidden : mode_;
    int violated = 0;
    for (InvariantLight* light : lights_) {
        light->setVisible(mode == Mode::violations && light->isBroken());
        if (light->isBroken()) ++violated;
    }
    const bool hasSummary = (mode == Mode::summary || mode == Mode::icon) && !lights_.empty();
    summary_->setVisible(hasSummary);
    if (!hasSummary) return;
    QString words = violated == 0
                        ? QString::fromStdString(session::describeInvariants(session_.timeline()))
                    : violated == 1 ? tr("1 invariant violated")
                                    : tr("%1 invariants violated").arg(violated);
    if (session_.isSettingUp()) {
        const session::SetUpView draft = session_.setUp().view();
        words = QString::fromStdString(draft.status);
        violated = static_cast<int>(draft.problems);
    }
    summary_->setText(mode == Mode::summary ? u' ' + words : QString());
    summary_->setAccessibleName(words);
    // Setting an icon lays the header out again, which is too slow to do on every step.
    if (showsViolation_ == (violated > 0)) return;
    showsViolation_ = violated > 0;
    applyLook();
}

void InvariantLights::applyLook() {
    const auto& problems = session_.setUp().problems();
    const bool onlyWarns =
        session_.isSettingUp() && std::all_of(problems.begin(), problems.end(),
                                              [](const auto& one) { return one.isWarning; });
    summary_->setIcon(!showsViolation_
                          ? iconFor(Sign::holds, look_, Ink::yes)
                          : iconFor(Sign::violated, look_, onlyWarns ? Ink::candidate : Ink::no));
    summary_->setIconSize(QSize(look_.pixels(16), look_.pixels(16)));
}

void InvariantLights::listProblems(QMenu& menu) {
    const auto& problems = session_.setUp().problems();
    for (std::size_t i = 0; i < problems.size(); ++i) {
        menu.addAction(
            iconFor(Sign::violated, look_, problems[i].isWarning ? Ink::candidate : Ink::no),
            withoutKey(QString::fromStdString(problems[i].title)), this,
            [this, i] { session_.setUp().showProblem(i); });
    }
    if (problems.empty())
        menu.addAction(tr("The starting state is checked after every edit"))->setEnabled(false);
}

void InvariantLights::fillMenu() {
    QMenu* menu = summary_->menu();
    menu->clear();
    if (session_.isSettingUp()) return listProblems(*menu);
    for (std::size_t i = 0; i < lights_.size(); ++i) {
        InvariantLight* light = lights_[i];
        QAction* entry = menu->addAction(withoutKey(light->accessibleName()));
        entry->setToolTip(light->toolTip());
        if (light->isBroken()) {
            entry->setIcon(iconFor(Sign::violated, look_, Ink::no));
            connect(entry, &QAction::triggered, light, &InvariantLight::clicked);
        } else if (const char* reason = session_.timeline().whyNotMade(i)) {
            entry->setText(withoutKey(tr("%1: does not apply here").arg(light->text())));
            entry->setToolTip(
                tr("This invariant does not apply because %1.").arg(QString::fromUtf8(reason)));
            entry->setEnabled(false);
        } else {
            entry->setIcon(iconFor(Sign::holds, look_, Ink::yes));
        }
    }
}

}  // namespace lockstep::window

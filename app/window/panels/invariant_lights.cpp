// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/invariant_lights.h"

#include <QPainter>
#include <algorithm>

#include "nodes/program.h"
#include "session/run/mend.h"
#include "session/run/run_queries.h"
#include "window/widgets/icons.h"
#include "window/widgets/menu_button.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;

// A title alone, such as "No write is lost", would read as the opposite of what happened.
static QString badgeText(const QString& title) {
    return InvariantLight::tr("“%1” is violated").arg(title);
}

InvariantLight::InvariantLight(const Look& look, const InvariantSpec& invariant, QWidget* parent)
    : QAbstractButton(parent),
      look_(look),
      description_(
          (QString::fromUtf8(invariant.claim) + u'\n' + QString::fromUtf8(invariant.source))
              .trimmed()) {
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setText(QString::fromUtf8(invariant.title));
    setViolation(nullptr);
}

void InvariantLight::setViolation(const Break* violation) {
    isBroken_ = violation != nullptr;
    step_ = violation ? violation->step : 0;
    QString tip = description_;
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
    fillWhenShown(*summary_->menu(), [this](QMenu& menu) { fillMenu(menu); });
    connect(&session_, &Session::runChanged, this, &InvariantLights::rebuild);
    session_.run().invariantsChanged.subscribe(lifetime_, [this] { rebuild(); });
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
    for (const InvariantSpec& invariant : session_.timeline().invariants()) {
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
    const bool hasSummary = (mode == Mode::summary || mode == Mode::icon) && !lights_.empty() &&
                            (violated > 0 || session_.isSettingUp());
    summary_->setVisible(hasSummary);
    if (!hasSummary) return;
    QString words =
        violated == 1 ? tr("1 invariant violated") : tr("%1 invariants violated").arg(violated);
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

void InvariantLights::fillMenu(QMenu& menu) {
    if (session_.isSettingUp()) return listProblems(menu);
    for (std::size_t i = 0; i < lights_.size(); ++i) {
        InvariantLight* light = lights_[i];
        QAction* entry = menu.addAction(withoutKey(light->accessibleName()));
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
    addRestoreEntry(menu);
}

// Flaws do not affect the user's own program.
void InvariantLights::addRestoreEntry(QMenu& menu) {
    const Timeline& timeline = session_.timeline();
    const auto first = session::firstViolation(timeline);
    if (!first || session_.lesson().isOnPage() || nodes::usesOwnProgram(timeline) ||
        !session::hasFlaws(timeline, first->step))
        return;
    menu.addSeparator();
    QAction* restore = menu.addAction(tr("Restore the rule"));
    restore->setToolTip(tr("Replay this run without its flaws"));
    // Queued, because the new run replaces the lights.
    connect(
        restore, &QAction::triggered, this, [this] { session_.run().restoreRules(); },
        Qt::QueuedConnection);
}

}  // namespace lockstep::window

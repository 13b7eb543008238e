// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/header_bar.h"

#include <QFileInfo>
#include <QPainter>
#include <algorithm>

#include "window/widgets/icons.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

HeaderBar::HeaderBar(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      home_(new QPushButton(tr("Lockstep"), this)),
      crumbs_(new QLabel(this)),
      lights_(new InvariantLights(session, look, this)),
      present_(new QPushButton(this)),
      export_(new QPushButton(this)),
      menu_(new QToolButton(this)) {
    setRole(this, "panel");
    setRole(home_, "link");
    home_->setToolTip(tr("To the start page"));
    home_->setAccessibleName(tr("Lockstep: to the start page"));
    setRole(present_, "quiet");
    present_->setAccessibleName(tr("Present"));
    present_->setToolTip(tr("The picture on the full screen, for an audience  F5"));
    export_->setAccessibleName(tr("Export"));
    export_->setToolTip(tr("Save the picture as SVG, PDF or PNG  Ctrl+E"));
    setRole(menu_, "tool");
    menu_->setAccessibleName(tr("Menu"));
    menu_->setToolTip(tr("Menu  F10"));
    menu_->setPopupMode(QToolButton::InstantPopup);
    crumbs_->setTextFormat(Qt::RichText);
    crumbs_->setMinimumWidth(1);
    auto* layout = new QHBoxLayout(this);
    layout->addWidget(home_);
    layout->addWidget(crumbs_);
    layout->addWidget(lights_, 1);
    layout->addWidget(present_);
    layout->addWidget(export_);
    layout->addWidget(menu_);
    connect(&session_, &Session::runChanged, this, &HeaderBar::refresh);
    connect(&session_, &Session::lessonChanged, this, &HeaderBar::refresh);
    connect(&look_, &Look::changed, this, &HeaderBar::applyLook);
    applyLook();
}

void HeaderBar::applyLook() {
    layout()->setContentsMargins(look_.pixels(14), 0, look_.pixels(16), 0);
    layout()->setSpacing(look_.pixels(10));
    setFixedHeight(look_.pixels(34) + look_.air(14));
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

// The keys stand on the buttons where there is room for the claims as well. Where there is less and
// less, what the menu has too goes first, then where one is, then the claims that hold.
void HeaderBar::fit() {
    const bool roomy = width() >= look_.pixels(1560);
    present_->setText(roomy ? tr("Present  F5") : tr("Present"));
    export_->setText(roomy ? tr("Export  Ctrl+E") : tr("Export"));
    for (int left = 4; left >= 0; --left) {
        export_->setVisible(runShown_ && !plain_ && left > 3);
        present_->setVisible(runShown_ && !plain_ && left > 2);
        crumbs_->setVisible(runShown_ && left > 1);
        lights_->setOnlyBroken(plain_ || left == 0);
        lights_->updateGeometry();
        layout()->invalidate();
        const int words = crumbs_->isHidden() ? 0 : crumbs_->sizeHint().width();
        if (layout()->minimumSize().width() + words <= width()) return;
    }
}

void HeaderBar::setRunShown(bool shown) {
    runShown_ = shown;
    lights_->setShown(shown);
    refresh();
    fit();
}

void HeaderBar::setPlain(bool plain) {
    plain_ = plain;
    setRunShown(runShown_);
}

void HeaderBar::refresh() {
    if (!session_.hasRun()) return;
    const QString topic = QString::fromStdString(session_.topic().title).toHtmlEscaped();
    QString where = tr("Free play");
    if (session_.lesson().isOnPage()) {
        where = QString::fromStdString(session_.lesson().title());
    } else if (!session_.runName().isEmpty()) {
        where = QFileInfo(session_.runName()).completeBaseName();
    }
    crumbs_->setText(u"<span style='color:%1'>%2 &nbsp;›&nbsp; </span><b>%3</b>"_s.arg(
        look_.color(Ink::muted).name(), topic, where.toHtmlEscaped()));
    fit();
}

void HeaderBar::paintEvent(QPaintEvent* event) {
    QWidget::paintEvent(event);
    QPainter painter(this);
    painter.fillRect(rect(), look_.color(Ink::panel));
    painter.fillRect(QRect(0, height() - 1, width(), 1), look_.color(Ink::line));
}

QString wordsOfClaims(const Timeline& timeline) {
    const std::size_t all = timeline.topic().info().invariants.size();
    int notMade = 0;
    for (std::size_t i = 0; i < all; ++i)
        if (timeline.whyNotMade(i)) ++notMade;
    if (notMade == 0) return HeaderBar::tr("All claims hold");
    const int holding = static_cast<int>(all) - notMade;
    return HeaderBar::tr("%1 of %2 claims hold, the others do not apply here")
        .arg(holding)
        .arg(all);
}

InvariantLight::InvariantLight(const Look& look, const InvariantSpec& claim, QWidget* parent)
    : QAbstractButton(parent), look_(look), claim_(claim) {
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setText(QString::fromUtf8(claim.title));
    setVerdict(nullptr, nullptr);
}

void InvariantLight::setVerdict(const Break* found, const char* whyNotMade) {
    step_ = found ? found->step : 0;
    if (found) {
        const QString explanation = QString::fromStdString(found->explanation);
        say(State::broken, tr("broken at step %1").arg(step_), explanation,
            tr("Broken at step %1: %2\nClick to go there.").arg(step_).arg(explanation));
    } else if (whyNotMade) {
        const QString why =
            tr("Does not apply here, because %1.").arg(QString::fromUtf8(whyNotMade));
        say(State::notMade, tr("does not apply here"), why, why);
    } else {
        say(State::holds, tr("holds"), QString::fromUtf8(claim_.claim), {});
    }
}

void InvariantLight::say(State state, const QString& words, const QString& reason,
                         const QString& tip) {
    state_ = state;
    const QString claim =
        QString::fromUtf8(claim_.claim) + u'\n' + QString::fromUtf8(claim_.source);
    setToolTip(tip.isEmpty() ? claim : claim + u"\n\n"_s + tip);
    setAccessibleName(text() + u": "_s + words);
    setAccessibleDescription(reason);
    update();
}

void InvariantLight::setWordy(bool wordy) {
    wordy_ = wordy;
    updateGeometry();
    update();
}

int InvariantLight::wordyWidth() const {
    return QFontMetrics(look_.words(12, QFont::Medium)).horizontalAdvance(text()) +
           look_.pixels(30);
}

QSize InvariantLight::sizeHint() const {
    return {wordy_ || isBroken() ? wordyWidth() : look_.pixels(22), look_.pixels(26)};
}

Ink InvariantLight::ink() const {
    switch (state_) {
        case State::holds: return Ink::yes;
        case State::broken: return Ink::no;
        case State::notMade: break;
    }
    return Ink::muted;
}

// A sign beside the colour: a tick, a cross, a dash.
void InvariantLight::paintSign(QPainter& painter, QPointF center, double size) const {
    switch (state_) {
        case State::holds:
            painter.drawPolyline(QPolygonF{center + QPointF(-size, 0),
                                           center + QPointF(-size * 0.2, size * 0.8),
                                           center + QPointF(size, -size * 0.8)});
            return;
        case State::broken:
            painter.drawLine(center + QPointF(-size, -size), center + QPointF(size, size));
            painter.drawLine(center + QPointF(-size, size), center + QPointF(size, -size));
            return;
        case State::notMade:
            painter.drawLine(center + QPointF(-size, 0), center + QPointF(size, 0));
            return;
    }
}

void InvariantLight::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (underMouse() || hasFocus() || isBroken()) {
        painter.setPen(hasFocus() ? QPen(look_.color(Ink::accent), 2) : QPen(Qt::NoPen));
        painter.setBrush(look_.color(isBroken() ? Ink::no.soft() : Ink::panel.soft()));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
    }
    const double radius = look_.pixels(11) / 2.0;
    const QPointF center(look_.pixels(11), height() / 2.0);
    painter.setPen(Qt::NoPen);
    painter.setBrush(look_.color(ink()));
    painter.drawEllipse(center, radius, radius);
    painter.setPen(QPen(look_.color(Ink::panel), look_.pixels(1.5), Qt::SolidLine, Qt::RoundCap,
                        Qt::RoundJoin));
    paintSign(painter, center, radius * 0.45);
    if (!wordy_ && !isBroken()) return;
    painter.setFont(look_.words(12, QFont::Medium));
    painter.setPen(look_.color(isBroken() ? Ink::no : Ink::muted));
    painter.drawText(rect().adjusted(look_.pixels(22), 0, 0, 0), Qt::AlignVCenter, text());
}

InvariantLights::InvariantLights(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent), session_(session), look_(look) {
    setAccessibleName(tr("Invariants"));
    connect(&session_, &Session::runChanged, this, &InvariantLights::rebuild);
    connect(&session_, &Session::moved, this, &InvariantLights::refresh);
    connect(&session_, &Session::askingChanged, this, &InvariantLights::layOut);
    connect(&look_, &Look::changed, this, &InvariantLights::layOut);
    rebuild();
}

void InvariantLights::setShown(bool shown) {
    shown_ = shown;
    layOut();
}

void InvariantLights::setOnlyBroken(bool only) {
    if (onlyBroken_ == only) return;
    onlyBroken_ = only;
    updateGeometry();
    layOut();
}

void InvariantLights::rebuild() {
    qDeleteAll(lights_);
    lights_.clear();
    if (!session_.hasRun()) return;
    for (const InvariantSpec& claim : session_.topic().invariants) {
        auto* light = new InvariantLight(look_, claim, this);
        connect(light, &InvariantLight::clicked, this, [this, light] {
            if (light->isBroken()) session_.run().goTo(light->brokenAt());
        });
        light->show();
        lights_.push_back(light);
    }
    updateGeometry();
    refresh();
    layOut();
}

void InvariantLights::refresh() {
    if (!session_.hasRun()) return;
    const auto breaks = session_.timeline().breaks();
    const Step here = session_.timeline().step();
    bool changed = false;
    for (std::size_t i = 0; i < lights_.size(); ++i) {
        const auto found = std::find_if(breaks.begin(), breaks.end(), [&](const Break& one) {
            return one.invariant == static_cast<int>(i) && one.step <= here;
        });
        const bool broken = found != breaks.end();
        const char* whyNotMade = session_.timeline().whyNotMade(i);
        const bool held = lights_[i]->isMade() && !lights_[i]->isBroken();
        if (!broken && !whyNotMade && held) continue;
        lights_[i]->setVerdict(broken ? &*found : nullptr, whyNotMade);
        changed = true;
    }
    if (changed) layOut();
}

QSize InvariantLights::sizeHint() const {
    int width = 0;
    for (const InvariantLight* light : lights_)
        width += light->wordyWidth();
    return {width, look_.pixels(28)};
}

QSize InvariantLights::minimumSizeHint() const {
    const auto seen = std::count_if(lights_.begin(), lights_.end(),
                                    [this](const auto* light) { return isSeen(*light); });
    return {look_.pixels(22) * static_cast<int>(seen), look_.pixels(28)};
}

void InvariantLights::resizeEvent(QResizeEvent*) { layOut(); }

void InvariantLights::layOut() {
    const bool wordy = sizeHint().width() <= width();
    int total = 0;
    int broken = 0;
    for (InvariantLight* light : lights_) {
        light->setVisible(isSeen(*light));
        light->setWordy(wordy);
        if (!isSeen(*light)) continue;
        total += light->sizeHint().width();
        if (light->isBroken()) ++broken;
    }
    // Without their words one sentence says it for all.
    summary_ = wordy || onlyBroken_ || !shown_ || lights_.empty() ? QString()
               : broken == 0 ? wordsOfClaims(session_.timeline())
                             : tr("%n broken", nullptr, broken);
    const int words = QFontMetrics(look_.words(12, QFont::Medium)).horizontalAdvance(summary_);
    if (total + words + look_.pixels(12) > width()) summary_.clear();
    if (!summary_.isEmpty()) total += words + look_.pixels(8);
    int left = std::max(0, (width() - total) / 2);
    for (InvariantLight* light : lights_) {
        if (!isSeen(*light)) continue;
        const QSize size = light->sizeHint();
        light->setGeometry(left, (height() - size.height()) / 2, size.width(), size.height());
        left += size.width();
    }
    summaryLeft_ = left + look_.pixels(8);
    update();
}

void InvariantLights::paintEvent(QPaintEvent*) {
    if (summary_.isEmpty()) return;
    QPainter painter(this);
    painter.setFont(look_.words(12, QFont::Medium));
    painter.setPen(look_.color(Ink::muted));
    painter.drawText(rect().adjusted(summaryLeft_, 0, 0, 0), Qt::AlignVCenter, summary_);
}

}  // namespace lockstep::window

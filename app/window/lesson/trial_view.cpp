// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/trial_view.h"

#include <QKeyEvent>
#include <QShortcut>
#include <utility>

#include "window/stage_view.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

TrialView::TrialView(const Catalog& catalog, const figures::FigureCatalog& figures,
                     const Look& look, session::ComparisonRun comparison, QWidget* place)
    : SideBySide(catalog, figures, look,
                 {comparison.side(0).trial.run, comparison.side(1).trial.run}, place),
      comparison_(std::move(comparison)) {
    comparison_.choosePanels(figures);
    setAccessibleName(tr("Two runs side by side. %1, on the left: %2. %3, on the right: %4.")
                          .arg(QString::fromStdString(comparison_.side(0).title),
                               QString::fromStdString(comparison_.side(0).heading),
                               QString::fromStdString(comparison_.side(1).title),
                               QString::fromStdString(comparison_.side(1).heading)));
    buildHeader(0);
    buildHeader(1);
    const QString question = QString::fromStdString(comparison_.question());
    auto* asked = new QWidget(this);
    setRole(asked, "panel");
    columnIn(asked, {look_.pixels(20), look_.pixels(8), look_.pixels(20), look_.pixels(8)})
        ->addWidget(plainLabel(question, "body", nullptr, asked));
    column_->insertWidget(0, asked);
    column_->insertSpacing(1, 1);
    conclusion_ =
        plainLabel(QString::fromStdString(comparison_.conclusion()), "body", nullptr, this);
    conclusion_->setObjectName(QStringLiteral("conclusion"));
    // Its space is reserved, so that the diagrams keep their size when it appears.
    QSizePolicy policy = conclusion_->sizePolicy();
    policy.setRetainSizeWhenHidden(!conclusion_->text().isEmpty());
    conclusion_->setSizePolicy(policy);
    footer_->insertWidget(1, conclusion_);
    count_ = plainLabel({}, "small", nullptr, this);
    controls_->addWidget(count_, 1);
    goOn_ = addButton(tr("Continue"), "primary", tr("Continue the lesson"), tr("Esc"));
    connect(goOn_, &QPushButton::clicked, this, &TrialView::finished);
    connect(new QShortcut(QKeySequence(Qt::Key_End), this), &QShortcut::activated, this,
            &TrialView::skipToEnd);
    place->installEventFilter(this);
    setGeometry(place->rect());
    for (std::size_t side = 0; side < 2; ++side) {
        comparison_.open(side, session(side).lesson());
        connect(&session(side), &Session::cueChanged, this, &TrialView::refresh);
    }
}

void TrialView::buildHeader(std::size_t side) {
    const session::ComparisonRun::Side& shown = comparison_.side(side);
    const QString title = QString::fromStdString(shown.title);
    addHeader(side, title.toUpper(), "caps", side == 0 ? nullptr : "accent")
        ->setAccessibleName(title);
    addHeader(side, QString::fromStdString(shown.heading), "heading");
    if (!shown.settings.empty()) addHeader(side, QString::fromStdString(shown.settings), "small");
}

// --- Playing ------------------------------------------------------------------------------------

void TrialView::restart() {
    showPicture(0);
    setPlaying(true);
    if (isAtEnd()) playbackEnded();
}

void TrialView::skipToEnd() {
    showPicture(comparison_.frameCount() - 1);
    setPlaying(false);
    playbackEnded();
}

bool TrialView::stepBack() {
    if (picture_ == 0) return false;
    showPicture(picture_ - 1);
    return true;
}

bool TrialView::isMoving() const {
    return session::ComparisonRun::isMoving(session(0).playback()) ||
           session::ComparisonRun::isMoving(session(1).playback());
}

double TrialView::fractionAfter(double fraction, double seconds) const {
    return comparison_.fractionAfter(fraction, seconds, isMoving());
}

// One key then continues the lesson, and a screen reader announces the result.
void TrialView::playbackEnded() {
    if (hasFocus()) goOn_->setFocus();
}

// Keeps messages flying between two steps.
void TrialView::animate(double fraction) {
    if (look_.reducedMotion()) return;
    for (std::size_t side = 0; side < 2; ++side)
        stage(side).stage()->setTime(comparison_.timeAfter(picture_, side, fraction).count());
}

void TrialView::showPicture(std::size_t picture) {
    picture_ = picture;
    for (std::size_t side = 0; side < 2; ++side)
        comparison_.show(picture, side, session(side).run());
    refresh();
}

void TrialView::refresh() {
    count_->setText(tr("%1 of %2").arg(picture_ + 1).arg(comparison_.frameCount()));
    for (std::size_t side = 0; side < 2; ++side)
        setCaption(side, comparison_.caption(side, session(side).playback()));
    conclusion_->setVisible(isAtEnd() && !isMoving() && !conclusion_->text().isEmpty());
    const session::ComparisonRun::Difference found = comparison_.difference();
    const QString sentences =
        found.sentences.empty() ? whereFactsAgree() : QString::fromStdString(found.sentences);
    // The old sentence is about to become false, and the new one is not yet true.
    if (isMoving() && sentences != difference()) return setDifference({});
    for (std::size_t side = 0; side < 2; ++side) {
        QStringList servers;
        for (const std::string& server : found.servers[side])
            servers << QString::fromStdString(server);
        stage(side).stage()->setSelection(servers);
    }
    setDifference(sentences);
    goOn_->setAccessibleDescription(difference());
}

QString TrialView::whereFactsAgree() const {
    constexpr drawing::Size size{640, 480};
    const auto left = stage(0).stillFigure(size);
    const auto right = stage(1).stillFigure(size);
    const bool diagramsDiffer = left && right && left->marks != right->marks;
    return QString::fromStdString(
        session::ComparisonRun::describeAgreement(diagramsDiffer, isAtEnd()));
}

// --- In its place -------------------------------------------------------------------------------

bool TrialView::eventFilter(QObject* watched, QEvent* event) {
    if (watched == parentWidget() && event->type() == QEvent::Resize) {
        setGeometry(parentWidget()->rect());
    }
    return QWidget::eventFilter(watched, event);
}

// The keyboard does not go to what is covered.
bool TrialView::focusNextPrevChild(bool next) {
    QWidget* const from = window()->focusWidget();
    if (!from) return false;
    for (QWidget* to = from;;) {
        to = next ? to->nextInFocusChain() : to->previousInFocusChain();
        if (to == from) return true;
        const bool takesTab = (to->focusPolicy() & Qt::TabFocus) != 0 && !to->focusProxy();
        if (to == this || !isAncestorOf(to) || !to->isVisible() || !takesTab) continue;
        to->setFocus(next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
        return true;
    }
}

void TrialView::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) return Q_EMIT finished();
    QWidget::keyPressEvent(event);
}

// --- From the lesson's page ---------------------------------------------------------------------

Trials::Trials(Session& session, const figures::FigureCatalog& figures, const Look& look,
               LessonPage& page, QWidget* place)
    : QObject(place), session_(session), figures_(figures), look_(look), place_(place) {
    connect(&page, &LessonPage::comparisonAsked, this, &Trials::open);
    // Whatever happens to the lesson's own run is to be seen.
    connect(&session_, &Session::moved, this, &Trials::close);
}

void Trials::open(const session::ComparisonRun& comparison) {
    close();
    view_ = new TrialView(session_.catalog(), figures_, look_, comparison, place_);
    connect(view_, &TrialView::finished, this, [this] {
        close();
        Q_EMIT finished();
    });
    view_->show();
    view_->raise();
    view_->setFocus();
    view_->restart();
    Q_EMIT changed();
}

void Trials::close() {
    if (!view_) return;
    view_->hide();
    view_->deleteLater();
    view_.clear();
    Q_EMIT changed();
}

}  // namespace lockstep::window

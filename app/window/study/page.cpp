// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/study/page.h"

#include <QDate>
#include <QKeyEvent>
#include <utility>

#include "window/lesson/reading_look.h"
#include "window/lesson/trial_view.h"
#include "window/stage_view.h"
#include "window/study/results.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

StudyPage::StudyPage(const session::LessonShelf& shelf, const Catalog& catalog,
                     const figures::FigureCatalog& figures, const Look& look, QWidget* parent)
    : QWidget(parent),
      look_(look),
      book_(
          shelf,
          [] { return static_cast<lesson::Day>(QDate(1970, 1, 1).daysTo(QDate::currentDate())); }),
      session_(catalog),
      side_(new QWidget(this)),
      page_(new LessonPage(session_, readingLookOf(*side_, look))),
      controller_(page_->controller(), book_) {
    setRole(this, "ground");
    setAccessibleName(tr("Practice"));
    setRole(side_, "panel");
    count_ = makeLabel({}, "caps", side_);
    count_->setContentsMargins(26, 0, 26, 0);
    note_ = makeLabel({}, "heading", side_);
    note_->setContentsMargins(26, 6, 26, 0);
    addToBox(columnIn(side_, {0, 16, 0, 8}), {count_, note_, {page_, 1}});
    buildScene(figures);
    results_ = makeScrollArea(new QWidget, this);
    columnIn(results_->widget());
    keepFocusInSight(results_, 40);
    addToBox(rowIn(this), {{side_, 2}, {scene_, 3}, {results_, 1}});
    new Trials(session_, figures, look_, *page_, this);
    connect(page_, &LessonPage::changed, this, &StudyPage::showStatus);
    // A problem starts at its question, but the run that refutes a wrong rule is there to be
    // watched.
    page_->controller().changed.subscribe([this](session::PageController::Change change) {
        if (change == session::PageController::Change::page)
            page_->showScenes(!controller_.problem());
    });
    controller_.advanced.subscribe([this] { showScreen(); });
    connect(&clock_, &QTimer::timeout, this, [this] {
        if (!isVisible() || !controller_.isTimed()) return clock_.stop();
        controller_.passTime(1);
        showStatus();
    });
}

void StudyPage::buildScene(const figures::FigureCatalog& figures) {
    scene_ = new QWidget(this);
    auto* bar = new QFrame(scene_);
    setRole(bar, "bar");
    bar->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    skill_ = makeLabel({}, "muted", bar);
    skill_->setWordWrap(false);
    skill_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    status_ = makeLabel({}, "heading", bar);
    status_->setWordWrap(false);
    poll_ = makeButton(tr("Present as a poll"), "link", bar,
                       tr("Show rounds on the projector, and let the class vote"));
    stop_ = makeButton({}, nullptr, bar);
    addToBox(rowIn(bar, {12, 6, 12, 6}, 12), {{skill_, 1}, status_, poll_, stop_});
    connect(poll_, &QPushButton::clicked, this, &StudyPage::pollRequested);
    connect(stop_, &QPushButton::clicked, this, &StudyPage::stop);

    session_.diagram().allowsActions = false;
    auto* stage = new StageView(session_, look_, figures, &forms_, scene_);
    addToBox(columnIn(scene_), {bar, {stage, 1}});
    stage->setClickTaker([this](const QString& markId) { return page_->takeClick(markId); });
}

void StudyPage::showStatus() {
    const session::StudyView view = controller_.view();
    count_->setText(tr("%1 · PROBLEM %2 OF %3")
                        .arg(QString::fromStdString(view.title).toUpper())
                        .arg(view.number)
                        .arg(view.count));
    if (view.number == 0) count_->setText(QString::fromStdString(view.title).toUpper());
    note_->setText(QString::fromStdString(view.note));
    note_->setVisible(!view.note.empty());
    skill_->setText(QString::fromStdString(view.skill));
    status_->setText(QString::fromStdString(view.status));
    stop_->setText(QString::fromStdString(view.stopLabel));
    poll_->setVisible(controller_.role() != nullptr);
}

void StudyPage::showScreen() {
    const session::StudyView view = controller_.view();
    showStatus();
    results_->setVisible(!view.showsPage);
    side_->setVisible(view.showsPage);
    scene_->setVisible(view.showsPage);
    if (controller_.isTimed() && !clock_.isActive()) clock_.start(1000);
    QLayout& holder = *results_->widget()->layout();
    clearLayout(holder);
    if (view.showsPage) return controller_.problem() ? page_->focusTitle() : page_->focusFirst();

    const session::StudySummary summary = controller_.summary();
    QWidget* content = makeStudyResults(
        summary, QString::fromStdString(view.title), look_,
        [this](const session::StudyAction& action) { Q_EMIT studyRequested(action); },
        [this](std::size_t problem) {
            resultsFocus_ = u"explain:%1"_s.arg(problem);
            controller_.explain(problem);
        });
    holder.addWidget(content);
    content->show();
    auto* focus = content->findChild<QWidget*>(u"next"_s);
    focus->setFocus();
    if (resultsFocus_.isEmpty())
        return announce(*this, QString::fromStdString(summary.title + ". " + summary.detail));
    // After the layout, so that the list scrolls back to the same mistake.
    if (auto* opener = content->findChild<QWidget*>(std::exchange(resultsFocus_, {})))
        QTimer::singleShot(0, opener, qOverload<>(&QWidget::setFocus));
}

void StudyPage::stop() {
    if (controller_.showsPage() && controller_.stop()) return;
    Q_EMIT studyRequested({session::StudyAction::Kind::leave, controller_.view().course});
}

bool StudyPage::event(QEvent* event) {
    if (event->type() == QEvent::WindowActivate && isVisible()) controller_.refresh();
    return QWidget::event(event);
}

void StudyPage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) return stop();
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    isEnter && page_->isVisible() ? page_->focusFirst() : QWidget::keyPressEvent(event);
}

}  // namespace lockstep::window

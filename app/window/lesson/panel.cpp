// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/panel.h"

#include <QDir>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QScrollBar>
#include <QVBoxLayout>
#include <utility>

#include "session/lesson/page_list.h"
#include "session/library/lesson_identity.h"
#include "window/hand_in/hand_in_dialog.h"
#include "window/lesson/page.h"
#include "window/lesson/page_progress.h"
#include "window/lesson/reading_look.h"
#include "window/lesson/report.h"
#include "window/lesson/unfinished.h"
#include "window/settings.h"
#include "window/widgets/announce.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

QString usualProgressFolder() { return Settings::dataFolder() + u"/progress"_s; }

void fillPageMenu(QMenu& menu, LessonPanel& panel, const lesson::Progress& progress) {
    menu.clear();
    const ShelfLesson& shown = *panel.lesson();
    const auto pages = session::listPages(shown, progress, panel.shelf().isAssigned(shown));
    for (std::size_t page = 0; page < pages.size(); ++page) {
        QAction* action = menu.addAction(withoutKey(QString::fromStdString(pages[page].label)) +
                                         u'\t' + QString::fromStdString(pages[page].status));
        action->setCheckable(page == panel.pageNumber());
        action->setChecked(page == panel.pageNumber());
        action->setEnabled(!pages[page].isLocked);
        QObject::connect(action, &QAction::triggered, &panel,
                         [&panel, page] { panel.openPage(page); });
    }
}

}  // namespace

LessonPanel::LessonPanel(Session& session, const Look& look, QWidget* parent)
    : LessonPanel(session, look, usualProgressFolder(), parent) {}

LessonPanel::LessonPanel(Session& session, const Look& look, const QString& progressFolder,
                         QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      readingLook_(readingLookOf(*this, look)),
      shelf_(progressFolder, session.savedFiles()),
      pageView_(new LessonPage(session, readingLook_)),
      controller_(pageView_->controller(), shelf_) {
    setRole(this, "panel");
    setAccessibleName(tr("Lesson"));
    build();
    applyLook();
    connect(&look_, &Look::changed, this, &LessonPanel::applyLook);
    connect(&readingLook_, &Look::changed, this, &LessonPanel::applyLook);
    connect(&session_, &Session::lessonChanged, this, &LessonPanel::refresh);
    connect(
        &session_, &Session::lessonChanged, this, [this] { controller_.applyUpdates(); },
        Qt::QueuedConnection);
    // What is asked is to be seen.
    connect(&session_, &Session::heldBack, this, [this] { stack_->setCurrentWidget(lessonView_); });
    refresh();
}

// --- What it is made of -------------------------------------------------------------------------

void LessonPanel::build() {
    stack_ = new QStackedWidget(this);
    lessonView_ = new QWidget(stack_);
    QVBoxLayout* column = columnIn(lessonView_);
    column->addWidget(buildHead());
    pageView_->setGradedShelf(&shelf_);
    column->addWidget(pageView_, 1);
    pageView_->addAboveFooter(buildLeftNote());
    report_ = new LessonReport(session_.catalog());
    reportScroll_ = makeScrollArea(report_, stack_);
    reportScroll_->setFocusPolicy(Qt::NoFocus);
    unfinished_ = new UnfinishedLesson(readingLook_, stack_);
    stack_->addWidget(lessonView_);
    stack_->addWidget(reportScroll_);
    stack_->addWidget(unfinished_);
    columnIn(this)->addWidget(stack_);
    connect(report_, &LessonReport::lessonAsked, this, &LessonPanel::openLesson,
            Qt::QueuedConnection);
    connect(
        report_, &LessonReport::allAsked, this, [this] { Q_EMIT lessonsAsked(courseKey(), {}); },
        Qt::QueuedConnection);
    connect(
        report_, &LessonReport::summaryAsked, this, [this] { Q_EMIT summaryAsked(courseKey()); },
        Qt::QueuedConnection);
    connect(report_, &LessonReport::handInAsked, this, [this] {
        connect(handIn(), &HandInDialog::saved, this, [this](const QString& path) {
            session_.tell(tr("Saved as %1.").arg(QDir::toNativeSeparators(path)));
        });
    });
    const auto openTask = [this](std::size_t page, std::size_t piece) {
        controller_.openTask({page, piece});
    };
    connect(report_, &LessonReport::pieceAsked, this, openTask);
    connect(report_, &LessonReport::redoAsked, this, [this] { controller_.redoMistakes(); });
    connect(unfinished_, &UnfinishedLesson::taskAsked, this, openTask);
    connect(unfinished_->footer().secondary(), &QPushButton::clicked, this,
            [this] { controller_.showReport(); });
    connect(unfinished_->footer().back(), &QPushButton::clicked, this,
            [this] { controller_.openLastScreen(); });
    connect(pageView_, &LessonPage::changed, this, &LessonPanel::refresh);
    connect(pageView_, &LessonPage::codeAsked, this, &LessonPanel::codeAsked);
    controller_.changed.subscribe([this] { showPart(); });
    controller_.saved.subscribe([this] { Q_EMIT progressSaved(); });
}

void LessonPanel::applyLook() {
    const int side = lessonMargin(readingLook_);
    head_->layout()->setContentsMargins(side, look_.air(12), side, look_.air(4));
    head_->layout()->setSpacing(look_.pixels(12));
    unfinished_->layout()->setContentsMargins(0, look_.air(24), 0, 0);
    for (LessonFooter* footer : {&pageView_->footer(), &unfinished_->footer()})
        footer->setMinimumHeight(lessonFooterHeight(look_));
}

QWidget* LessonPanel::buildHead() {
    head_ = new QWidget(lessonView_);
    QHBoxLayout* row = rowIn(head_);
    bar_ = new PageProgress(look_, head_);
    bar_->setTextVisible(false);
    bar_->setAccessibleName(tr("Pages"));
    count_ = new QLabel(head_);
    setRole(count_, "small");
    addToBox(row, {{bar_, 1}, count_});
    auto* pages = new QMenu(head_);
    addLink(*row, tr("Go to page"))->setMenu(pages);
    connect(pages, &QMenu::aboutToShow, this, [this, pages] {
        if (lesson()) fillPageMenu(*pages, *this, controller_.progress());
    });
    connect(addLink(*row, tr("All lessons")), &QPushButton::clicked, this,
            &LessonPanel::showLessons);
    return head_;
}

QWidget* LessonPanel::buildLeftNote() {
    leftNote_ = new QFrame(lessonView_);
    setState(leftNote_, "warning");
    auto* row = rowIn(leftNote_, {20, 8, 20, 8}, -1);
    auto* text = new QLabel(tr("You are experimenting outside the lesson."), leftNote_);
    text->setWordWrap(true);
    auto* button = new QPushButton(tr("Return"), leftNote_);
    button->setToolTip(
        tr("Return to where you left the lesson. Your changes are saved as a branch."));
    connect(button, &QPushButton::clicked, this, [this] { session_.lesson().returnToPage(); });
    addToBox(row, {{text, 1}, button});
    leftNote_->hide();
    return leftNote_;
}

void LessonPanel::setAside(QWidget* beside) {
    beside->hide();
    pageView_->splitter().addWidget(beside);
}

void LessonPanel::showAside() {
    QSplitter& splitter = pageView_->splitter();
    QWidget* beside = splitter.widget(1);
    if (!beside || beside->isVisible()) return;
    beside->show();
    splitter.setSizes({splitter.height() / 2, splitter.height() - splitter.height() / 2});
}

void LessonPanel::showScenes() { pageView_->showScenes(); }

// --- Lessons and pages --------------------------------------------------------------------------

QString LessonPanel::openLesson(const QString& id) {
    auto lesson = shelf_.find(id);
    if (!lesson) return tr("Lesson “%1” was not found.").arg(id);
    open(std::move(lesson));
    return {};
}

QString LessonPanel::openFile(const QString& path) {
    std::string error;
    auto lesson = LessonShelf::open(path.toStdString(), error);
    if (!lesson) return QString::fromStdString(error);
    open(session::withOwnProgress(shelf_.store(), std::move(lesson)),
         QFileInfo(path).absoluteFilePath());
    return {};
}

void LessonPanel::open(std::shared_ptr<const ShelfLesson> lesson, const QString& path) {
    path_ = path;
    controller_.load(std::move(lesson));
    controller_.resume();
    Q_EMIT lessonOpened();
}

HandInDialog* LessonPanel::handIn() {
    controller_.saveProgress();
    const ShelfCourse* course = shelf_.courseFor(*lesson());
    // A built-in lesson that a pack lists counts toward the pack.
    const bool isReference = course && course->pack && lesson()->file.embedded;
    return isReference ? openHandIn(shelf_, *course, window())
                       : openHandIn(shelf_, lesson(), window());
}

QString LessonPanel::courseKey() const {
    const ShelfCourse* course = lesson() ? shelf_.courseFor(*lesson()) : nullptr;
    return course ? QString::fromStdString(course->key()) : QString();
}

void LessonPanel::showPart() {
    using Part = session::LessonView::Part;
    if (controller_.view().part == Part::page) {
        const bool hadFocus = isAncestorOf(window()->focusWidget());
        stack_->setCurrentWidget(lessonView_);
        if (hadFocus) focusTitle();
        return;
    }
    session_.pointAt({});
    if (controller_.view().part == Part::report) return showReport();
    unfinished_->setTasks(lesson()->lesson,
                          session::openTasks(lesson()->lesson, controller_.progress()));
    stack_->setCurrentWidget(unfinished_);
    focusTitle();
    announce(*unfinished_, unfinished_->summary());
}

void LessonPanel::refreshReport() {
    const ShelfLesson* next = shelf_.lessonAfter(*lesson(), courseKey().toStdString());
    const ShelfCourse* course = shelf_.courseFor(*lesson());
    // A lesson from a file has a topic too, but is not part of its course.
    const bool isInCourse = course && listsLesson(*course, *lesson());
    report_->show(
        lesson(), controller_.progress(), next,
        controller_.progress().done && !next && isInCourse && !course->course.summary.empty(),
        !controller_.mistakes().empty(), shelf_.isAssigned(*lesson()));
}

void LessonPanel::showReport() {
    refreshReport();
    stack_->setCurrentWidget(reportScroll_);
    reportScroll_->verticalScrollBar()->setValue(0);
    focusTitle();
    announce(*report_, report_->score());
}

void LessonPanel::showLessons() {
    controller_.saveProgress();
    Q_EMIT lessonsAsked(courseKey(),
                        lesson() ? QString::fromStdString(lesson()->lesson.meta.id) : QString());
}

void LessonPanel::refresh() {
    const bool isWatching = pageView_->isWatching();
    if (std::exchange(wasWatching_, isWatching) != isWatching) Q_EMIT watching(isWatching);
    leftNote_->setVisible(lesson() != nullptr && session_.lesson().hasLeft());
    if (!lesson()) return;
    const auto pages = static_cast<int>(lesson()->lesson.pages.size());
    const int number = static_cast<int>(pageNumber()) + 1;
    count_->setText(tr("%1 of %2").arg(number).arg(pages));
    bar_->setRange(0, pages);
    bar_->setValue(number);
    bar_->update();
}

void LessonPanel::focusTitle() {
    if (showsReport()) return report_->title()->setFocus();
    stack_->currentWidget() == unfinished_ ? unfinished_->title()->setFocus()
                                           : pageView_->focusTitle();
}

void LessonPanel::focusPage() {
    if (showsReport()) return report_->nextButton()->setFocus();
    stack_->currentWidget() == unfinished_ ? unfinished_->footer().primary()->setFocus()
                                           : pageView_->focusFirst();
}

// Enter leads from what is read to what is done.
void LessonPanel::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    isEnter ? focusPage() : QWidget::keyPressEvent(event);
}

bool LessonPanel::takeClick(const QString& markId) { return pageView_->takeClick(markId); }

}  // namespace lockstep::window

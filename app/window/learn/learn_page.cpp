// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/learn/learn_page.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QShortcut>
#include <algorithm>

#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

LearnPage::LearnPage(const LessonShelf& shelf, const Catalog& catalog,
                     const figures::FigureCatalog& figures, const Look& look, QWidget* parent)
    : QWidget(parent), shelf_(shelf), look_(look), scenes_(catalog, figures) {
    setAccessibleName(tr("Learn"));
    auto* column = columnIn(this);
    column->addWidget(buildHead());
    stack_ = new QStackedWidget(this);
    overview_ = new Overview(shelf, catalog, scenes_, look, stack_);
    course_ = new CourseView(shelf, scenes_, look, stack_);
    results_ = new SearchPage(shelf, look, stack_);
    summary_ = new SummaryView(catalog, figures, look, stack_);
    for (QWidget* view : std::initializer_list<QWidget*>{overview_, course_, results_, summary_})
        stack_->addWidget(addView(view));
    column->addWidget(stack_, 1);
    connect(overview_, &Overview::lessonAsked, this, &LearnPage::lessonAsked);
    connect(overview_, &Overview::reviewAsked, this, &LearnPage::reviewAsked);
    connect(course_, &CourseView::lessonAsked, this, &LearnPage::lessonAsked);
    connect(results_, &SearchPage::lessonAsked, this, &LearnPage::lessonAsked);
    connect(course_, &CourseView::lectureAsked, this, &LearnPage::lectureAsked);
    connect(results_, &SearchPage::lectureAsked, this, &LearnPage::lectureAsked);
    connect(course_, &CourseView::summaryAsked, this, &LearnPage::showSummary);
    connect(summary_, &SummaryView::courseAsked, this,
            [this](const QString& topic) { showCourse(topic); });
    connect(overview_, &Overview::courseAsked, this,
            [this](const QString& topic) { showCourse(topic); });
    connect(results_, &SearchPage::courseAsked, this,
            [this](const QString& topic) { showCourse(topic); });
    connect(results_, &SearchPage::wordsAsked, this, [this](const QString& words) {
        search_->setText(words);
        search_->setFocus();
    });
    connect(&look_, &Look::changed, this, &LearnPage::applyLook);
    applyLook();
}

QWidget* LearnPage::buildHead() {
    auto* head = new QWidget(this);
    auto* row = rowIn(head, {}, 12);
    title_ = makeLabel(tr("Learn"), "title", head);
    back_ = makeButton({}, "link", head);
    openPack_ = makeButton(tr("Open course pack…"), "link", head);
    openPack_->setToolTip(tr("Add a course that your teacher gave you"));
    search_ = new QLineEdit(head);
    search_->setClearButtonEnabled(true);
    search_->setPlaceholderText(tr("Search lessons and terms (Ctrl+F)"));
    search_->setAccessibleName(tr("Search lessons, courses and terms"));
    addToBox(row, {title_, back_, flexibleSpace, openPack_, search_});
    connect(openPack_, &QPushButton::clicked, this, &LearnPage::packRequested);
    connect(back_, &QPushButton::clicked, this, &LearnPage::goUp);
    connect(search_, &QLineEdit::textChanged, this, &LearnPage::find);
    connect(search_, &QLineEdit::returnPressed, this, [this] {
        if (isShown(results_) && !results_->found().empty()) results_->found().front()->click();
    });
    auto* find = new QShortcut(QKeySequence(QKeySequence::Find), this);
    connect(find, &QShortcut::activated, this, [this] {
        search_->setFocus();
        search_->selectAll();
    });
    return head;
}

// Scrolls it, and keeps what has the keyboard in sight.
QScrollArea* LearnPage::addView(QWidget* view) {
    QScrollArea* area = makeScrollArea(view, stack_);
    area->setFocusPolicy(Qt::NoFocus);
    keepFocusInSight(area, 24);
    // The bar takes its room from the margin, so that nothing moves when it comes.
    QScrollBar* bar = area->verticalScrollBar();
    connect(bar, &QScrollBar::rangeChanged, view, [view, bar](int, int most) {
        QMargins margins = view->layout()->contentsMargins();
        margins.setRight(margins.left() - (most > 0 ? bar->sizeHint().width() : 0));
        view->layout()->setContentsMargins(margins);
    });
    return area;
}

void LearnPage::applyLook() {
    layOut();
    if (isVisible()) refresh();
}

void LearnPage::layOut() {
    // Lines stay short enough to read on a wide screen.
    const bool isNarrow = width() < look_.pixels(640);
    const int side = look_.pixels(isNarrow ? 16 : 40);
    layout()->itemAt(0)->widget()->layout()->setContentsMargins(side, look_.pixels(12), side,
                                                                look_.pixels(10));
    for (QWidget* view : std::initializer_list<QWidget*>{overview_, course_, results_, summary_}) {
        // Where a scroll bar has taken its room, it keeps it.
        if (view->layout()->contentsMargins().left() != side)
            view->layout()->setContentsMargins(side, 0, side, look_.pixels(16));
    }
    openPack_->setVisible(width() >= look_.pixels(760));
    search_->setFixedWidth(isNarrow ? width() / 2 : look_.pixels(320));
}

void LearnPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    layOut();
}

// Makes anew what is shown, with the keyboard where it was.
void LearnPage::refresh() {
    const QWidget* holder = focusWidget();
    const bool hadFocus = holder && stack_->isAncestorOf(holder);
    if (isShown(results_)) {
        results_->find(search_->text());
    } else if (isShown(course_)) {
        course_->show(*openCourse_);
    } else if (isShown(summary_)) {
        fillSummary();
    } else {
        overview_->refresh();
    }
    if (hadFocus) focusFirst();
}

// What leads on; or where there is nothing left to do, the first of all.
void LearnPage::focusFirst() {
    QWidget* first = isShown(course_) ? course_->goOnButton() : overview_->goOnButton();
    const CardGrid* grid = isShown(course_) ? course_->lessons() : overview_->courses();
    if (isShown(results_)) first = search_;
    if (isShown(summary_)) first = summary_->exportButton();
    if (!first && !grid->cards().empty()) first = grid->cards().front();
    if (first) first->setFocus();
}

// --- What is shown ------------------------------------------------------------------------------

bool LearnPage::isShown(const QWidget* view) const {
    return stack_->currentWidget() && stack_->currentWidget()->isAncestorOf(view);
}

void LearnPage::open(QWidget* view) {
    for (int at = 0; at < stack_->count(); ++at) {
        auto* area = static_cast<QScrollArea*>(stack_->widget(at));
        if (area->widget() != view) continue;
        stack_->setCurrentWidget(area);
        area->verticalScrollBar()->setValue(0);
    }
    const bool hasParent = view == course_ || view == summary_;
    title_->setVisible(!hasParent);
    back_->setText(view == summary_ ? tr("‹ Back to course") : tr("‹ All courses"));
    back_->setVisible(hasParent);
}

void LearnPage::showCourses() {
    const QSignalBlocker quiet(search_);
    search_->clear();
    overview_->refresh();
    open(overview_);
    focusFirst();
}

void LearnPage::reloadCourses() {
    openCourse_ = nullptr;
    scenes_.forget();
    showCourses();
}

void LearnPage::showCourse(const QString& topic, const QString& lesson) {
    const ShelfCourse* course = shelf_.findCourse(topic.toStdString());
    if (!course) return showCourses();
    const QSignalBlocker quiet(search_);
    search_->clear();
    openCourse_ = course;
    course_->show(*course);
    open(course_);
    focusFirst();
    if (lesson.isEmpty()) return;
    // Once each card has its place.
    if (auto* card = course_->lessons()->findChild<LearnCard*>(lesson))
        QMetaObject::invokeMethod(card, "setFocus", Qt::QueuedConnection);
}

void LearnPage::showSummary(const QString& topic) {
    openCourse_ = shelf_.findCourse(topic.toStdString());
    if (!openCourse_) return showCourses();
    const QSignalBlocker quiet(search_);
    search_->clear();
    fillSummary();
    open(summary_);
    focusFirst();
}

void LearnPage::fillSummary() {
    // The packs come after the built-in courses, and are not part of their sequence.
    const bool isLast = openCourse_ == &shelf_.courses().back() || (openCourse_ + 1)->pack;
    summary_->setCourse(*openCourse_, isLast ? nullptr : openCourse_ + 1);
}

void LearnPage::find(const QString& typed) {
    if (typed.trimmed().isEmpty()) {
        if (isShown(results_)) open(before_);
        return;
    }
    if (!isShown(results_)) before_ = static_cast<QScrollArea*>(stack_->currentWidget())->widget();
    results_->find(typed);
    open(results_);
}

// From a summary to its course, and from a course to all courses.
void LearnPage::goUp() {
    if (!isShown(summary_)) return showCourses();
    const QString topic = QString::fromStdString(openCourse_->course.topic);
    showCourse(topic, topic + u"/summary"_s);
}

void LearnPage::goBack() {
    if (!search_->text().isEmpty()) {
        search_->clear();
        search_->setFocus();
    } else if (isShown(course_) || isShown(summary_)) {
        goUp();
    } else {
        Q_EMIT left();
    }
}

void LearnPage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) return goBack();
    const bool down = event->key() == Qt::Key_Down && search_->hasFocus();
    if (down && isShown(results_) && !results_->found().empty()) {
        return results_->found().front()->setFocus(Qt::TabFocusReason);
    }
    QWidget::keyPressEvent(event);
}

void LearnPage::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(rect(), look_.color(Ink::ground));
}

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/learn/learn_page.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QShortcut>
#include <QTimer>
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
    overview_ = new Overview(shelf, scenes_, look, stack_);
    course_ = new CourseView(shelf, scenes_, look, stack_);
    results_ = new SearchPage(shelf, catalog, look, stack_);
    for (QWidget* view : std::initializer_list<QWidget*>{overview_, course_, results_})
        stack_->addWidget(addView(view));
    column->addWidget(stack_, 1);
    connect(overview_, &Overview::lessonAsked, this, &LearnPage::lessonAsked);
    connect(overview_, &Overview::reviewAsked, this, &LearnPage::reviewAsked);
    connect(course_, &CourseView::lessonAsked, this, &LearnPage::lessonAsked);
    connect(results_, &SearchPage::lessonAsked, this, &LearnPage::lessonAsked);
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
    back_ = new QPushButton(tr("‹ All courses"), head);
    setRole(back_, "link");
    search_ = new QLineEdit(head);
    search_->setClearButtonEnabled(true);
    search_->setPlaceholderText(tr("Search lessons and words  Ctrl+F"));
    search_->setAccessibleName(tr("Search lessons, topics and words"));
    row->addWidget(title_);
    row->addWidget(back_);
    row->addStretch(1);
    row->addWidget(search_);
    connect(back_, &QPushButton::clicked, this, &LearnPage::showCourses);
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
    layout()->itemAt(0)->widget()->layout()->setContentsMargins(side, look_.pixels(16), side,
                                                                look_.pixels(12));
    for (QWidget* view : std::initializer_list<QWidget*>{overview_, course_, results_}) {
        // Where a scroll bar has taken its room, it keeps it.
        if (view->layout()->contentsMargins().left() != side)
            view->layout()->setContentsMargins(side, 0, side, look_.pixels(24));
    }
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
    (first ? first : grid->cards().front())->setFocus();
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
    title_->setVisible(view != course_);
    back_->setVisible(view == course_);
}

void LearnPage::showCourses() {
    const QSignalBlocker quiet(search_);
    search_->clear();
    overview_->refresh();
    open(overview_);
    focusFirst();
}

void LearnPage::showCourse(const QString& topic, const QString& lesson) {
    const auto& all = shelf_.courses();
    const auto course = std::find_if(all.begin(), all.end(), [&](const ShelfCourse& one) {
        return QString::fromStdString(one.course.topic) == topic;
    });
    if (course == all.end()) return showCourses();
    const QSignalBlocker quiet(search_);
    search_->clear();
    openCourse_ = &*course;
    course_->show(*course);
    open(course_);
    focusFirst();
    if (lesson.isEmpty()) return;
    // Once each card has its place.
    if (auto* card = course_->lessons()->findChild<LearnCard*>(lesson))
        QTimer::singleShot(0, card, [card] { card->setFocus(); });
}

void LearnPage::find(const QString& typed) {
    if (typed.trimmed().isEmpty()) {
        if (isShown(results_)) open(before_);
        return;
    }
    if (!isShown(results_)) before_ = isShown(course_) ? static_cast<QWidget*>(course_) : overview_;
    results_->find(typed);
    open(results_);
}

void LearnPage::goBack() {
    if (!search_->text().isEmpty()) {
        search_->clear();
        search_->setFocus();
    } else if (isShown(course_)) {
        showCourses();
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/panel.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QScrollBar>
#include <QStyle>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>
#include <vector>

#include "lesson/link.h"
#include "lesson/run.h"
#include "window/lesson/page.h"
#include "window/lesson/reading_look.h"
#include "window/lesson/report.h"
#include "window/settings.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using lesson::LinkKind;
using namespace Qt::StringLiterals;

namespace {

QString usualProgressFolder() { return Settings::dataFolder() + u"/progress"_s; }

QScrollArea* scrolling(QWidget* content, QWidget* parent) {
    auto* area = new QScrollArea(parent);
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidget(content);
    area->viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
    return area;
}

}  // namespace

LessonPanel::LessonPanel(Session& session, const Look& look, QWidget* parent)
    : LessonPanel(session, look, usualProgressFolder(), parent) {}

LessonPanel::LessonPanel(Session& session, const Look& look, const QString& progressFolder,
                         QWidget* parent)
    : QWidget(parent), session_(session), look_(look), shelf_(progressFolder) {
    setRole(this, "panel");
    setAccessibleName(tr("Lesson"));
    build();
    const auto airHead = [this] {
        head_->layout()->setContentsMargins(20, look_.air(20), 20, look_.air(12));
    };
    airHead();
    connect(&look_, &Look::changed, this, airHead);
    connect(&session_, &Session::lessonChanged, this, &LessonPanel::refresh);
    // What is asked is to be seen.
    connect(&session_, &Session::heldBack, this, [this] { stack_->setCurrentWidget(lessonView_); });
    refresh();
}

LessonPanel::~LessonPanel() {
    // What could not be kept at once has a last chance.
    if (lesson_ && progress_ != kept_) shelf_.keep(*lesson_, kept_, progress_);
}

// --- What it is made of -------------------------------------------------------------------------

void LessonPanel::build() {
    stack_ = new QStackedWidget(this);
    lessonView_ = new QWidget(stack_);
    pageView_ =
        new LessonPage(session_, readingLookOf(*this, look_),
                       [this](LinkKind kind, const QString& target) { follow(kind, target); });
    scroll_ = scrolling(pageView_, lessonView_);
    auto* column = new QVBoxLayout(lessonView_);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(buildHead());
    column->addWidget(buildLeftNote());
    text_ = new QSplitter(Qt::Vertical, lessonView_);
    text_->setChildrenCollapsible(false);
    text_->setHandleWidth(1);
    text_->addWidget(scroll_);
    column->addWidget(text_, 1);
    column->addWidget(buildSceneNote());
    column->addWidget(buildTerm());
    column->addWidget(buildFoot());
    stack_->addWidget(lessonView_);
    report_ = new LessonReport(session_.catalog());
    reportScroll_ = scrolling(report_, stack_);
    stack_->addWidget(reportScroll_);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(stack_);
    connect(report_, &LessonReport::lessonAsked, this, &LessonPanel::openLesson,
            Qt::QueuedConnection);
    connect(report_, &LessonReport::allAsked, this, &LessonPanel::showLessons,
            Qt::QueuedConnection);
    connect(report_, &LessonReport::pieceAsked, this, &LessonPanel::tryAgain);
    connect(report_, &LessonReport::told, &session_, &Session::tell);
    connect(pageView_, &LessonPage::progressed, this, [this] {
        keep();
        refresh();
    });
    connect(pageView_, &LessonPage::grew, this, &LessonPanel::reveal);
    // Once everything has found its place.
    newsTimer_.setSingleShot(true);
    newsTimer_.setInterval(40);
    connect(&newsTimer_, &QTimer::timeout, this, &LessonPanel::scrollToNews);
    keepFocusInSight(scroll_, 12);
    // A scroll bar takes its room from the margin, so that no word moves when it comes.
    connect(scroll_->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int, int most) {
        const int bar = most > 0 ? scroll_->verticalScrollBar()->sizeHint().width() : 0;
        QMargins margins = pageView_->layout()->contentsMargins();
        margins.setRight(std::max(4, margins.left() - bar));
        pageView_->layout()->setContentsMargins(margins);
    });
}

QWidget* LessonPanel::buildHead() {
    auto* head = new QWidget(lessonView_);
    head_ = head;
    auto* column = new QVBoxLayout(head);
    column->setSpacing(8);
    auto* row = new QHBoxLayout;
    title_ = plainLabel({}, "caps", nullptr, head);
    count_ = new QLabel(head);
    setRole(count_, "small");
    row->addWidget(title_, 1);
    row->addWidget(count_, 0, Qt::AlignTop);
    column->addLayout(row);
    bar_ = new QProgressBar(head);
    bar_->setTextVisible(false);
    bar_->setAccessibleName(tr("Pages"));
    column->addWidget(bar_);
    return head;
}

QWidget* LessonPanel::buildLeftNote() {
    leftNote_ = new QFrame(lessonView_);
    setState(leftNote_, "warning");
    auto* row = new QHBoxLayout(leftNote_);
    row->setContentsMargins(20, 8, 20, 8);
    auto* text = new QLabel(tr("You have left the lesson to play."), leftNote_);
    text->setWordWrap(true);
    return_ = new QPushButton(tr("Return"), leftNote_);
    return_->setToolTip(tr("Go back to where you left it. What you did is kept as a branch."));
    connect(return_, &QPushButton::clicked, this, [this] { session_.lesson().returnToPage(); });
    row->addWidget(text, 1);
    row->addWidget(return_);
    leftNote_->hide();
    return leftNote_;
}

// While something happens that no question waits for.
QWidget* LessonPanel::buildSceneNote() {
    sceneNote_ = new QFrame(lessonView_);
    setRole(sceneNote_, "term");
    auto* row = new QHBoxLayout(sceneNote_);
    row->setContentsMargins(20, 10, 12, 10);
    row->addWidget(plainLabel(tr("Watch the picture."), "muted", nullptr, sceneNote_), 1);
    auto* skip = new QPushButton(tr("Skip to the end"), sceneNote_);
    setRole(skip, "link");
    connect(skip, &QPushButton::clicked, this, [this] { pageView_->endWatching(); });
    row->addWidget(skip);
    sceneNote_->hide();
    return sceneNote_;
}

QWidget* LessonPanel::buildTerm() {
    term_ = new QFrame(lessonView_);
    setRole(term_, "term");
    auto* row = new QHBoxLayout(term_);
    row->setContentsMargins(20, 12, 12, 12);
    termText_ = new QLabel(term_);
    termText_->setWordWrap(true);
    termText_->setTextFormat(Qt::RichText);
    termClose_ = new QPushButton(tr("Close"), term_);
    setRole(termClose_, "link");
    connect(termClose_, &QPushButton::clicked, term_, &QWidget::hide);
    row->addWidget(termText_, 1);
    row->addWidget(termClose_, 0, Qt::AlignTop);
    term_->hide();
    return term_;
}

QWidget* LessonPanel::buildFoot() {
    auto* foot = new QFrame(lessonView_);
    setRole(foot, "foot");
    auto* row = new QHBoxLayout(foot);
    row->setContentsMargins(12, 8, 12, 8);
    const auto add = [&](const QString& text) {
        auto* button = new QPushButton(text, foot);
        setRole(button, "link");
        row->addWidget(button);
        return button;
    };
    back_ = add(tr("‹ Page before"));
    row->addStretch(1);
    all_ = add(tr("Lessons"));
    row->addStretch(1);
    next_ = add(tr("Next page ›"));
    connect(back_, &QPushButton::clicked, this, [this] { turn(-1); });
    connect(all_, &QPushButton::clicked, this, &LessonPanel::showLessons);
    connect(next_, &QPushButton::clicked, this, [this] { turn(1); });
    return foot;
}

void LessonPanel::setAside(QWidget* beside) {
    beside->hide();
    text_->addWidget(beside);
}

// What stood at the foot of the text, such as the link that was followed, is still there.
void LessonPanel::showAside() {
    QWidget* beside = text_->widget(1);
    if (!beside || beside->isVisible()) return;
    const int before = scroll_->viewport()->height();
    beside->show();
    text_->setSizes({text_->height() / 2, text_->height() - text_->height() / 2});
    QTimer::singleShot(0, this, [this, before] {
        QScrollBar* bar = scroll_->verticalScrollBar();
        const int content = pageView_->height();
        const int seen = std::min(content, bar->value() + before);
        bar->setValue(std::max(bar->value(), seen - scroll_->viewport()->height()));
    });
}

void LessonPanel::showScenes() { pageView_->showScenes(); }

// --- Lessons and pages --------------------------------------------------------------------------

QString LessonPanel::openLesson(const QString& id) {
    auto lesson = shelf_.find(id);
    if (!lesson) return tr("There is no lesson %1.").arg(id);
    begin(std::move(lesson));
    return {};
}

QString LessonPanel::openFile(const QString& path) {
    QString why;
    auto lesson = shelf_.open(path, why);
    if (!lesson) return why;
    begin(std::move(lesson));
    return {};
}

void LessonPanel::begin(std::shared_ptr<const ShelfLesson> lesson) {
    keep();
    lesson_ = std::move(lesson);
    progress_ = shelf_.progressOf(*lesson_);
    kept_ = progress_;
    openPage(progress_.page);
}

void LessonPanel::openPage(std::size_t page) {
    const bool hadFocus = isAncestorOf(focusWidget());
    page_ = page;
    progress_.page = page;
    progress_.furthest = std::max(progress_.furthest, page);
    term_->hide();
    stack_->setCurrentWidget(lessonView_);
    lookAhead();
    pageView_->open(lesson_, page, progress_);
    tools_.clear();
    if (session_.hasRun()) tools_ = lesson::toolsOf(lesson_->lesson.pages[page], session_.topic());
    keep();
    refresh();
    // A page is read from its top.
    newsTimer_.stop();
    scroll_->verticalScrollBar()->setValue(0);
    QTimer::singleShot(0, this, &LessonPanel::orderKeys);
    if (hadFocus) focusTitle();
}

// A question that was answered is asked anew; the other answers of its page stay.
void LessonPanel::tryAgain(std::size_t page, std::size_t piece) {
    progress_.answers.erase({page, piece});
    openPage(page);
    if (QWidget* card = pageView_->cardOf(piece)) reveal(card);
}

// Played by itself, so that pictures know what they will have to show. What a goal leads to counts.
void LessonPanel::lookAhead() {
    session_.lesson().setPageAhead([lesson = lesson_, page = page_, &catalog = session_.catalog()] {
        std::vector<Fault> faults;
        const auto run = lesson::openPage(lesson->lesson, page, catalog, faults);
        if (!run) return run;
        lesson::playBlocks(lesson->lesson.pages[page], *run);
        for (const lesson::Piece& piece : lesson->lesson.pages[page].pieces) {
            const auto* goal = std::get_if<lesson::Goal>(&piece);
            if (goal) lesson::play(goal->solution, *run);
        }
        return run;
    });
}

void LessonPanel::turn(int by) {
    if (!lesson_) return;
    const std::size_t last = lesson_->lesson.pages.size() - 1;
    if (by > 0 && page_ == last) return finish();
    if (by < 0 && page_ == 0) return;
    openPage(by > 0 ? page_ + 1 : page_ - 1);
}

void LessonPanel::finish() {
    pageView_->endWatching();
    newsTimer_.stop();
    session_.pointAt({});
    progress_.done = true;
    progress_.page = 0;
    keep();
    report_->show(lesson_, progress_, lessonAfter());
    stack_->setCurrentWidget(reportScroll_);
    reportScroll_->verticalScrollBar()->setValue(0);
    focusTitle();
    announce(*report_, report_->score());
}

// The next on the shelf of the same topic that is not done; null if there is none.
const ShelfLesson* LessonPanel::lessonAfter() const {
    bool isAfter = false;
    for (const auto& other : shelf_.lessons()) {
        const bool isThis = other->lesson.meta.id == lesson_->lesson.meta.id;
        const bool isSameTopic = other->lesson.meta.topic == lesson_->lesson.meta.topic;
        if (isAfter && isSameTopic && !shelf_.progressOf(*other).done) return other.get();
        isAfter = isAfter || isThis;
    }
    return nullptr;
}

void LessonPanel::showLessons() {
    keep();
    const lesson::Meta here = lesson_ ? lesson_->lesson.meta : lesson::Meta();
    Q_EMIT lessonsAsked(QString::fromStdString(here.topic), QString::fromStdString(here.id));
}

void LessonPanel::noticeQuestion() {
    const auto& asks = pageView_->asks();
    const bool isOpen = !asks.empty() && !asks.back()->isSettled();
    const bool isWatching = pageView_->isWatching();
    session_.lesson().setView(pageView_->view());
    sceneNote_->setVisible(isWatching && !isOpen);
    if (std::exchange(wasWatching_, isWatching) != isWatching) Q_EMIT watching(isWatching);
}

void LessonPanel::refresh() {
    noticeQuestion();
    Q_EMIT toolsChanged(tools_, lesson_ && !pageView_->goals().empty());
    leftNote_->setVisible(lesson_ != nullptr && session_.lesson().hasLeft());
    if (!lesson_) return;
    const auto pages = static_cast<int>(lesson_->lesson.pages.size());
    const int number = static_cast<int>(page_) + 1;
    title_->setText(QString::fromStdString(lesson_->lesson.meta.title).toUpper());
    title_->setAccessibleName(QString::fromStdString(lesson_->lesson.meta.title));
    count_->setText(tr("%1 of %2").arg(number).arg(pages));
    bar_->setRange(0, pages);
    bar_->setValue(number);
    back_->setEnabled(page_ > 0);
    next_->setText(number == pages ? tr("Finish ✓") : tr("Next page ›"));
    // What leads on is the thing to press once nothing is left to do.
    const auto& goals = pageView_->goals();
    const bool isDone = pageView_->isComplete() &&
                        std::all_of(goals.begin(), goals.end(),
                                    [](const LessonGoalCard* goal) { return goal->isReached(); });
    setRole(next_, isDone ? "primary" : "link");
    next_->style()->unpolish(next_);
    next_->style()->polish(next_);
    next_->setToolTip(pageView_->isComplete() ? QString()
                                              : tr("There is still a question on this page"));
}

void LessonPanel::keep() {
    if (!lesson_) return;
    const QString why = shelf_.keep(*lesson_, kept_, progress_);
    if (why.isEmpty() || toldThatItCannotKeep_) return;
    toldThatItCannotKeep_ = true;
    session_.tell(why);
}

bool LessonPanel::takeClick(const QString& markId) {
    return lesson_ && pageView_->takeClick(markId);
}

}  // namespace lockstep::window

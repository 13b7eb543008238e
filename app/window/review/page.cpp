// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/review/page.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLocale>
#include <QVBoxLayout>

#include "window/lesson/reading_look.h"
#include "window/lesson/trial_view.h"
#include "window/panels/narration_bar.h"
#include "window/stage_view.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

ReviewPage::ReviewPage(ReviewBook& book, const Catalog& catalog,
                       const figures::FigureCatalog& figures, const Look& look, QWidget* parent)
    : QWidget(parent),
      book_(book),
      look_(look),
      session_(catalog),
      side_(new QWidget(this)),
      page_(new LessonPage(session_, readingLookOf(*side_, look))),
      review_(page_->controller(), book.schedule(), [&book] { return book.day(); }),
      coursePractice_(page_->controller(), book.schedule().shelf()),
      roles_(page_->controller(), book.schedule().shelf()) {
    setRole(this, "ground");
    setAccessibleName(tr("Review"));
    auto* row = rowIn(this);
    row->addWidget(buildColumn(), 2);
    row->addWidget(buildScene(figures), 3);
    new Trials(session_, figures, look_, *page_, this);
    connect(page_, &LessonPage::changed, this, &ReviewPage::showScore);
    connect(&session_, &Session::moved, narration_, &NarrationBar::readAloud);
    review_.advanced.subscribe([this] { showReview(); });
    coursePractice_.advanced.subscribe([this] { showPractice(); });
    roles_.advanced.subscribe([this] { showRound(); });
    connect(bar_, &PracticeBar::rolesRequested, this, &ReviewPage::rolesRequested);
    connect(bar_, &PracticeBar::unopenedToggled, this,
            [this](bool isIncluded) { coursePractice_.setIncludesUnopened(isIncluded); });
    connect(next_, &QPushButton::clicked, this, &ReviewPage::ended);
}

QWidget* ReviewPage::buildScene(const figures::FigureCatalog& figures) {
    scene_ = new QWidget(this);
    session_.diagram().allowsActions = false;
    stage_ = new StageView(session_, look_, figures, &forms_, scene_);
    narration_ = new NarrationBar(session_, look_, 1, scene_);
    bar_ = new PracticeBar(look_, scene_);
    addToBox(columnIn(scene_), {bar_, {stage_, 1}, narration_});
    stage_->setClickTaker([this](const QString& markId) { return page_->takeClick(markId); });
    return scene_;
}

QWidget* ReviewPage::buildColumn() {
    QWidget* side = side_;
    setRole(side, "panel");
    auto* column = columnIn(side, {0, 20, 0, 16}, 6);
    count_ = makeLabel({}, "caps", side);
    title_ = readLabel({}, "title", nullptr, side);
    origin_ = makeLabel({}, "muted", side);
    next_ = makeButton(tr("Done"), "primary", side);
    // As a lesson's page has them.
    constexpr QMargins sides(26, 0, 26, 0);
    auto* head = new QHBoxLayout;
    column->addLayout(head);
    head->setContentsMargins(sides);
    head->addWidget(count_, 1);
    exit_ = addLink(*head, tr("Exit review"));
    exit_->setObjectName(u"exitReview"_s);
    connect(exit_, &QPushButton::clicked, this, &ReviewPage::ended);
    for (QLabel* label : {title_, origin_}) {
        label->setContentsMargins(sides);
        column->addWidget(label);
    }
    column->addWidget(page_, 1);
    practiceOffer_ = new QWidget(side);
    auto* offer = rowIn(practiceOffer_, sides + QMargins(0, 10, 0, 10), 16);
    offer->addWidget(
        makeLabel(tr("Courses also offer unlimited practice."), "body", practiceOffer_), 1);
    auto* choose = new QPushButton(tr("Practice a course…"), practiceOffer_);
    offer->addWidget(choose);
    connect(choose, &QPushButton::clicked, this, &ReviewPage::coursePracticeRequested);
    auto* roles = new QPushButton(tr("You are the node…"), practiceOffer_);
    offer->addWidget(roles);
    connect(roles, &QPushButton::clicked, this, &ReviewPage::rolesRequested);
    column->addWidget(practiceOffer_);
    beliefs_ = makeButton(tr("Common misconceptions"), "link", side);
    connect(beliefs_, &QPushButton::clicked, this, &ReviewPage::beliefsAsked);
    practice_ = new QPushButton(tr("Practice now"), side);
    connect(practice_, &QPushButton::clicked, this, &ReviewPage::practice);
    auto* foot = new QHBoxLayout;
    foot->setContentsMargins(sides);
    addToBox(foot, {beliefs_, flexibleSpace, practice_, next_});
    column->addLayout(foot);
    return side;
}

bool ReviewPage::practiceCourse(const ShelfCourse& course, std::uint64_t seed) {
    mode_ = Mode::practice;
    hasRoles_ = !session::offerRoles(book_.schedule().shelf(), &course).empty();
    courseKey_ = QString::fromStdString(course.key());
    title_->setText(QString::fromStdString(course.name()));
    exit_->setText(tr("Exit practice"));
    return coursePractice_.start(session::practiceQuestionsOf(course), &course, seed);
}

bool ReviewPage::playRole(const std::string& key, const QString& courseKey, std::uint64_t seed) {
    courseKey_ = courseKey;
    return roles_.start(key, seed);
}

void ReviewPage::showRound() {
    mode_ = Mode::role;
    exit_->setText(tr("Exit practice"));
    count_->setText(tr("%1 · ROUND %2")
                        .arg(QString::fromUtf8(roles_.role().title).toUpper())
                        .arg(roles_.view().number));
    showScore();
    setSceneShown(true);
}

void ReviewPage::showPractice() {
    const session::PracticeView view = coursePractice_.view();
    if (view.hasEnded) return Q_EMIT ended();
    count_->setText(tr("PRACTICE · QUESTION %1").arg(view.number));
    bar_->showPractice(view, hasRoles_);
    setSceneShown(true);
}

void ReviewPage::showScore() {
    if (mode_ == Mode::role) bar_->showRole(roles_.view());
    if (mode_ != Mode::practice) return;
    const QString score = QString::fromStdString(coursePractice_.view().score);
    origin_->setText(score.isEmpty() ? tr("Practice as long as you like. Nothing here is graded.")
                                     : tr("%1 so far").arg(score));
}

void ReviewPage::showReview() {
    const session::ReviewView view = review_.view();
    const QString date = QLocale().toString(book_.nextDay(), QLocale::LongFormat);
    const session::ReviewText heading =
        view.hasEnded
            ? session::describeEnd(review_.score().correct, view.count, date.toStdString())
            : view.heading;
    mode_ = Mode::review;
    bar_->hide();
    courseKey_.clear();
    exit_->setText(tr("Exit review"));
    count_->setText(view.hasEnded ? tr("REVIEW")
                                  : tr("REVIEW · %1 OF %2").arg(view.number).arg(view.count));
    title_->setText(QString::fromStdString(heading.title));
    origin_->setText(QString::fromStdString(heading.detail));
    setSceneShown(!view.hasEnded);
    if (view.hasEnded) announce(*this, title_->text() + u". "_s + origin_->text());
}

// From what is read to what is to be done.
void ReviewPage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) return Q_EMIT ended();
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (!enter) return QWidget::keyPressEvent(event);
    page_->isVisible() ? page_->focusFirst() : next_->setFocus();
}

// Without one a few words stand in the middle.
void ReviewPage::setSceneShown(bool shown) {
    scene_->setVisible(shown);
    page_->setVisible(shown);
    exit_->setVisible(shown);
    title_->setVisible(mode_ != Mode::role);
    origin_->setVisible(mode_ != Mode::role);
    practiceOffer_->setVisible(!shown);
    next_->setVisible(!shown);
    beliefs_->setVisible(!shown);
    practice_->setVisible(!shown && book_.canPractice());
    side_->setMinimumWidth(shown ? 0 : look_.pixels(560));
    layout()->setAlignment(side_, shown ? Qt::Alignment() : Qt::AlignCenter);
    if (mode_ == Mode::role) return page_->focusTitle();
    shown ? title_->setFocus() : next_->setFocus();
}

}  // namespace lockstep::window

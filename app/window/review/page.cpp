// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/review/page.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLocale>
#include <QVBoxLayout>

#include "lesson/link.h"
#include "window/lesson/reading_look.h"
#include "window/lesson/trial_view.h"
#include "window/panels/narration_bar.h"
#include "window/stage_view.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using lesson::LinkKind;
using namespace Qt::StringLiterals;

ReviewPage::ReviewPage(ReviewBook& book, const Catalog& catalog,
                       const figures::FigureCatalog& figures, const Look& look, QWidget* parent)
    : QWidget(parent), book_(book), look_(look), session_(catalog) {
    setRole(this, "ground");
    setAccessibleName(tr("Review"));
    auto* row = rowIn(this);
    row->addWidget(buildColumn(), 2);
    row->addWidget(buildScene(figures), 3);
    new Trials(session_, figures, look_, *page_, this);
    connect(page_, &LessonPage::progressed, this, &ReviewPage::noticeAnswer);
    connect(&session_, &Session::moved, narration_, &NarrationBar::readAloud);
    connect(page_, &LessonPage::finished, this,
            [this] { at_ < questions_.size() ? showNext() : showEnd(); });
    connect(next_, &QPushButton::clicked, this, &ReviewPage::ended);
}

ReviewPage::~ReviewPage() = default;

QWidget* ReviewPage::buildScene(const figures::FigureCatalog& figures) {
    scene_ = new QWidget(this);
    stage_ = new StageView(session_, look_, figures, nullptr, scene_);
    narration_ = new NarrationBar(session_, look_, 1, scene_);
    auto* column = columnIn(scene_);
    column->addWidget(stage_, 1);
    column->addWidget(narration_);
    stage_->setClickTaker([this](const QString& markId) { return page_->takeClick(markId); });
    return scene_;
}

QWidget* ReviewPage::buildColumn() {
    auto* side = new QWidget(this);
    side_ = side;
    setRole(side, "panel");
    auto* column = columnIn(side, {0, 20, 0, 16}, 6);
    count_ = makeLabel({}, "caps", side);
    title_ = readLabel({}, "title", nullptr, side);
    origin_ = makeLabel({}, "muted", side);
    page_ = new LessonPage(session_, readingLookOf(*side, look_),
                           [this](LinkKind kind, const QString& target) { follow(kind, target); });
    next_ = new QPushButton(side);
    setRole(next_, "primary");
    // As a lesson's page has them.
    constexpr QMargins sides(26, 0, 26, 0);
    auto* head = new QHBoxLayout;
    column->addLayout(head);
    head->setContentsMargins(sides);
    head->addWidget(count_, 1);
    QPushButton* exit = addLink(*head, tr("Exit review"));
    exit->setObjectName(u"exitReview"_s);
    connect(exit, &QPushButton::clicked, this, &ReviewPage::ended);
    for (QLabel* label : {title_, origin_}) {
        label->setContentsMargins(sides);
        column->addWidget(label);
    }
    column->addWidget(page_, 1);
    beliefs_ = new QPushButton(tr("Common misconceptions"), side);
    setRole(beliefs_, "link");
    connect(beliefs_, &QPushButton::clicked, this, &ReviewPage::beliefsAsked);
    practice_ = new QPushButton(tr("Practice now"), side);
    connect(practice_, &QPushButton::clicked, this, &ReviewPage::practice);
    auto* foot = new QHBoxLayout;
    foot->setContentsMargins(sides);
    foot->addWidget(beliefs_);
    foot->addStretch(1);
    foot->addWidget(practice_);
    foot->addWidget(next_);
    column->addLayout(foot);
    return side;
}

void ReviewPage::begin() {
    book_.notice();
    ask(book_.questions());
}

void ReviewPage::practice() { ask(book_.practice(practiceRounds_++)); }

void ReviewPage::ask(std::vector<lesson::ReviewQuestion> questions) {
    questions_ = std::move(questions);
    at_ = 0;
    right_ = 0;
    questions_.empty() ? showEnd() : showNext();
}

void ReviewPage::showNext() {
    const lesson::ReviewQuestion& asked = questions_[at_++];
    auto lesson = std::make_shared<ShelfLesson>();
    lesson->lesson = lesson::cutTo(*asked.lesson, asked.place);
    progress_ = {};
    isAnswered_ = false;
    setSceneShown(true);
    count_->setText(tr("REVIEW · %1 OF %2").arg(at_).arg(questions_.size()));
    const session::ReviewText heading =
        session::describeQuestion(asked, session_.catalog().find(asked.lesson->meta.topic)->info());
    title_->setText(QString::fromStdString(heading.title));
    origin_->setText(QString::fromStdString(heading.detail));
    const std::size_t last = lesson->lesson.pages.size() - 1;
    page_->open(std::move(lesson), last, progress_, {.isLastPage = at_ == questions_.size()});
    title_->setFocus();
}

// From what is read to what is to be done.
void ReviewPage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) return Q_EMIT ended();
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (!enter) return QWidget::keyPressEvent(event);
    page_->isVisible() ? page_->focusFirst() : next_->setFocus();
}

// The first answer counts.
void ReviewPage::noticeAnswer() {
    if (isAnswered_ || progress_.answers.empty()) return;
    isAnswered_ = true;
    const bool isRight = progress_.answers.begin()->second.state == lesson::AnswerState::right;
    right_ += isRight ? 1 : 0;
    book_.answered(questions_[at_ - 1].missed, isRight);
}

// Without one a few words stand in the middle.
void ReviewPage::setSceneShown(bool shown) {
    scene_->setVisible(shown);
    page_->setVisible(shown);
    findChild<QPushButton*>(u"exitReview"_s)->setVisible(shown);
    next_->setVisible(!shown);
    beliefs_->setVisible(!shown);
    practice_->setVisible(!shown && book_.canPractice());
    side_->setMinimumWidth(shown ? 0 : look_.pixels(520));
    layout()->setAlignment(side_, shown ? Qt::Alignment() : Qt::AlignCenter);
}

void ReviewPage::showEnd() {
    setSceneShown(false);
    count_->setText(tr("REVIEW"));
    const QDate next = book_.nextDay();
    const QString date = next.isValid() ? QLocale().toString(next, QLocale::LongFormat) : QString();
    const session::ReviewText end = session::describeEnd(static_cast<std::size_t>(right_),
                                                         questions_.size(), date.toStdString());
    title_->setText(QString::fromStdString(end.title));
    origin_->setText(QString::fromStdString(end.detail));
    next_->setText(tr("Done"));
    next_->setFocus();
    announce(*this, title_->text() + u". "_s + origin_->text());
}

void ReviewPage::follow(LinkKind kind, const QString& target) {
    if (kind == LinkKind::act) session_.act(target);
    if (kind != LinkKind::show) return;
    std::string why;
    const std::string mark = lesson::markOf(target.toStdString(), session_.timeline(), why);
    if (!mark.empty()) session_.pointAt({QString::fromStdString(mark)});
}

}  // namespace lockstep::window

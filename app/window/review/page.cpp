// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/review/page.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLocale>
#include <QTextDocument>
#include <QToolTip>
#include <QVBoxLayout>
#include <optional>
#include <utility>

#include "lesson/link.h"
#include "practice/sequence.h"
#include "session/course_practice.h"
#include "window/lesson/reading_look.h"
#include "window/lesson/trial_view.h"
#include "window/panels/narration_bar.h"
#include "window/stage_view.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using lesson::LinkKind;
using namespace Qt::StringLiterals;

namespace {

lesson::Glossary packGlossaryOf(const ShelfCourse& course) {
    lesson::Glossary glossary;
    if (!course.pack) return glossary;
    lesson::Faults ignored;  // `lockstep check` reports them
    for (const lesson::LessonFile& file : course.pack->glossaries)
        glossary.add(lesson::Glossary::read(file.text, ignored));
    return glossary;
}

}  // namespace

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
    connect(page_, &LessonPage::finished, this, &ReviewPage::advance);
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
    column->addWidget(practiceOffer_);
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

bool ReviewPage::practiceCourse(const ShelfCourse& course, std::uint64_t seed) {
    variants_ = std::make_unique<lockstep::practice::Sequence>(session::practiceQuestionsOf(course),
                                                               seed, session_.catalog());
    courseKey_ = QString::fromStdString(course.key());
    glossary_ = packGlossaryOf(course);
    at_ = 0;
    answered_ = right_ = 0;
    title_->setText(QString::fromStdString(course.name()));
    exit_->setText(tr("Exit practice"));
    return showNextVariant();
}

bool ReviewPage::showNextVariant() {
    const std::optional<lockstep::practice::Variant> variant = variants_->next();
    if (!variant) return false;
    count_->setText(tr("PRACTICE · QUESTION %1").arg(++at_));
    showScore();
    showQuestion(lesson::cutTo(variant->lesson, {0, variant->piece}), false);
    return true;
}

void ReviewPage::showScore() {
    origin_->setText(answered_ == 0 ? tr("Practice as long as you like. Nothing here is graded.")
                                    : tr("%1 of %2 correct so far").arg(right_).arg(answered_));
}

void ReviewPage::advance() {
    if (!variants_) return at_ < questions_.size() ? showNext() : showEnd();
    // Only a course with a single variant has no different one to follow it.
    if (!showNextVariant()) Q_EMIT ended();
}

void ReviewPage::ask(std::vector<lesson::ReviewQuestion> questions) {
    variants_.reset();
    courseKey_.clear();
    glossary_ = {};
    exit_->setText(tr("Exit review"));
    questions_ = std::move(questions);
    at_ = 0;
    right_ = 0;
    questions_.empty() ? showEnd() : showNext();
}

void ReviewPage::showNext() {
    const lesson::ReviewQuestion& asked = questions_[at_++];
    count_->setText(tr("REVIEW · %1 OF %2").arg(at_).arg(questions_.size()));
    const session::ReviewText heading =
        session::describeQuestion(asked, session_.catalog().find(asked.lesson->meta.topic)->info());
    title_->setText(QString::fromStdString(heading.title));
    origin_->setText(QString::fromStdString(heading.detail));
    showQuestion(lesson::cutTo(*asked.lesson, asked.place), at_ == questions_.size());
}

void ReviewPage::showQuestion(lesson::Lesson cut, bool isLast) {
    auto lesson = std::make_shared<ShelfLesson>();
    lesson->lesson = std::move(cut);
    progress_ = {};
    isAnswered_ = false;
    setSceneShown(true);
    const std::size_t last = lesson->lesson.pages.size() - 1;
    page_->open(std::move(lesson), last, progress_, {.isLastPage = isLast});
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
    // The score would give away the outcome that is still playing.
    if (variants_ && page_->screen() == LessonPage::Screen::outcome) return;
    isAnswered_ = true;
    const bool isRight = progress_.answers.begin()->second.state == lesson::AnswerState::right;
    right_ += isRight ? 1 : 0;
    if (variants_) {
        ++answered_;
        return showScore();
    }
    book_.answered(questions_[at_ - 1].missed, isRight);
}

// Without one a few words stand in the middle.
void ReviewPage::setSceneShown(bool shown) {
    scene_->setVisible(shown);
    page_->setVisible(shown);
    exit_->setVisible(shown);
    practiceOffer_->setVisible(!shown);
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
    if (kind == LinkKind::term) {
        const lesson::Term* term = glossary_.find(target.toStdString());
        if (!term) term = lesson::embeddedGlossary().find(target.toStdString());
        if (!term) return;
        // Rich text, so that the tooltip wraps.
        QToolTip::showText(QCursor::pos(),
                           Qt::convertFromPlainText(plainOf(term->meaning), Qt::WhiteSpaceNormal),
                           this);
        announce(*this, plainOf(term->meaning));
    }
    if (kind != LinkKind::show) return;
    std::string why;
    const std::string mark = lesson::markOf(target.toStdString(), session_.timeline(), why);
    if (!mark.empty()) session_.pointAt({QString::fromStdString(mark)});
}

}  // namespace lockstep::window

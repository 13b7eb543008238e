// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/page.h"

#include <algorithm>

#include "lesson/results.h"
#include "lesson/stopwatch.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using lesson::AskRole;
using lesson::PagePlayer;
using namespace Qt::StringLiterals;

LessonPage::LessonPage(Session& session, const Look& look, FollowLink follow, QWidget* parent)
    : QWidget(parent), session_(session), look_(look), follow_(std::move(follow)) {
    column_ = new QVBoxLayout(this);
    column_->setContentsMargins(20, 4, 20, 20);
    column_->setSpacing(12);
    arrival_.setSingleShot(true);
    connect(&session_, &Session::moved, this, &LessonPage::moved);
    // Who left in the middle of an outcome and returns sees it from its beginning.
    connect(&session_, &Session::lessonChanged, this, [this] {
        if (isWatching() && isHere()) startWatching();
    });
    connect(&session_, &Session::heldBack, this, &LessonPage::stepOverQuestion);
    connect(&stepper_, &QTimer::timeout, this, &LessonPage::stepOn);
    connect(&arrival_, &QTimer::timeout, this, &LessonPage::finishWatching);
}

// --- Opening ------------------------------------------------------------------------------------

void LessonPage::clear() {
    stepper_.stop();
    arrival_.stop();
    player_.reset();
    replay_.reset();
    asks_.clear();
    goals_.clear();
    clearLayout(*column_);
    // Whatever comes stands above it, at the top of the column.
    column_->addStretch(1);
}

void LessonPage::put(QWidget* widget) { column_->insertWidget(column_->count() - 1, widget); }

void LessonPage::open(std::shared_ptr<const ShelfLesson> lesson, std::size_t page,
                      lesson::Progress& progress) {
    clear();
    lesson_ = std::move(lesson);
    number_ = page;
    progress_ = &progress;
    title_ = readLabel(QString::fromStdString(this->page().title), "title", nullptr, this);
    put(title_);

    std::vector<Fault> faults;
    auto run = lesson::openPage(lesson_->lesson, number_, session_.catalog(), faults);
    showFaults(faults);
    if (!run) return;
    session_.lesson().openPage(lesson_->lesson.meta.title, run);
    // Each move of the page's own is made here, and the session tells of it as of any other.
    player_ = std::make_unique<PagePlayer>(lesson_->lesson, number_, std::move(run), progress,
                                           [this](const std::function<void()>& work) {
                                               session_.playback().pause();
                                               session_.run().change([&](Timeline&) { work(); });
                                           });
    if (showsScenes_ && !look_.reducedMotion()) player_->showScenes();
    playOn();
}

void LessonPage::startAgain() {
    if (!lesson_) return;
    const auto isHere = [this](const auto& key) { return key.first == number_; };
    std::erase_if(progress_->answers, [&](const auto& entry) { return isHere(entry.first); });
    std::erase_if(progress_->goals, isHere);
    Q_EMIT progressed();
    open(lesson_, number_, *progress_);
}

// --- Going through the pieces -------------------------------------------------------------------

// Shows piece after piece, up to one that has to be waited for.
void LessonPage::playOn() {
    showResult();
    while (const lesson::Piece* piece = player_->next()) {
        show(*piece);
        showResult();
    }
    // The session tells of it, and what is to be watched begins.
    if (player_->isHome()) session_.lesson().holdPosition();
    if (!isComplete()) return;
    auto* again = new QPushButton(tr("Begin this page again"), this);
    setRole(again, "link");
    column_->insertWidget(column_->count() - 1, again, 0, Qt::AlignLeft);
    // The page that is pressed away must not be gone while its button is still at work.
    connect(again, &QPushButton::clicked, this, &LessonPage::startAgain, Qt::QueuedConnection);
    Q_EMIT progressed();
}

void LessonPage::show(const lesson::Piece& piece) {
    if (const auto* prose = std::get_if<lesson::Prose>(&piece)) {
        auto* text = new LessonText(prose->nodes, look_, follow_, this);
        put(text);
        Q_EMIT grew(text);
    } else if (const auto* ask = std::get_if<lesson::Ask>(&piece)) {
        addAsk(*ask);
    } else if (const auto* goal = std::get_if<lesson::Goal>(&piece)) {
        addGoal(*goal);
    }
}

// A lesson of somebody's own may not play as it is written; say where, and go on.
void LessonPage::showFaults(const std::vector<Fault>& faults) {
    for (const Fault& fault : faults) {
        const std::string text = lesson::toText({lesson_->lesson.file, fault});
        put(plainLabel(
            tr("This page does not play as it is written. %1").arg(QString::fromStdString(text)),
            "feedback", "no", this));
    }
}

void LessonPage::addAsk(const lesson::Ask& ask) {
    const PagePlayer::Question& question = player_->questions().back();
    const bool hasOutcome = ask.role == AskRole::predict;
    auto* card = new LessonAskCard(ask,
                                   {look_, follow_, lesson::targetsOf(ask, player_->run()),
                                    hasOutcome, !hasOutcome && question.recording},
                                   this);
    put(card);
    connect(card, &LessonAskCard::answered, this, [this, card] {
        answer({lesson::AnswerState::wrong, toText(card->answer()), {}});
    });
    connect(card, &LessonAskCard::skipped, this, [this] { answer({}); });
    connect(card, &LessonAskCard::beliefAsked, this, &LessonPage::beliefAsked);
    connect(card, &LessonAskCard::skipToEnd, this, [this] {
        if (const auto* seen = watched()) session_.run().goTo(seen->end.branch, seen->end.step);
    });
    connect(card, &LessonAskCard::watchAgain, this, [this, at = asks_.size()] {
        if (const auto& recording = player_->questions()[at].recording) replay(*recording);
    });
    connect(card, &LessonAskCard::trialAsked, this,
            [this, at = asks_.size()](std::size_t choice) { tryOut(at, choice); });
    connect(card, &LessonAskCard::noteWritten, this,
            [this, piece = question.piece](const QString& note) {
                const auto given = progress_->answers.find({number_, piece});
                if (given == progress_->answers.end()) return;
                given->second.note = note.toStdString();
                Q_EMIT progressed();
            });
    asks_.push_back(card);
    if (!waiting()) return card->restore(question.given);
    session_.lesson().setQuestionWaits(hasOutcome);
    Q_EMIT grew(card);
}

void LessonPage::addGoal(const lesson::Goal& goal) {
    auto* card = new LessonGoalCard(goal, look_, follow_, this);
    put(card);
    goals_.push_back(card);
    if (player_->goals().back().isReached) card->setReached();
    // From here on the learner is meant to act, which is not leaving the lesson.
    session_.lesson().setLearnerActs(true);
    connect(card, &LessonGoalCard::startOver, this, [this] {
        returnToPage();
        player_->goHome();
    });
    Q_EMIT grew(card);
}

// --- Questions ----------------------------------------------------------------------------------

// The question that waits for an answer; null if none does.
LessonAskCard* LessonPage::waiting() const {
    return isIn(PagePlayer::State::asking) ? asks_.back() : nullptr;
}

void LessonPage::answer(const lesson::GivenAnswer& given) {
    if (!waiting()) return;
    session_.lesson().setQuestionWaits(false);
    returnToPage();
    player_->answer(given);
    playOn();
}

// What came of the last question, as soon as it is known. Given is given, whether the outcome is
// watched to its end or not.
void LessonPage::showResult() {
    showFaults(player_->takeFaults());
    if (asks_.empty() || asks_.back()->isSettled()) return;
    LessonAskCard* card = asks_.back();
    const PagePlayer::Question& question = player_->questions().back();
    if (!question.key) return;
    const auto [kept, isNew] =
        progress_->answers.try_emplace({number_, question.piece}, question.given);
    if (isNew || kept->second != question.given) {
        kept->second = question.given;
        Q_EMIT progressed();
    }
    if (isIn(PagePlayer::State::watching)) return card->setWatching(true);
    card->showResult(*question.key, question.given);
    Q_EMIT grew(card);
}

void LessonPage::tryOut(std::size_t ask, std::size_t choice) {
    const PagePlayer::Question& question = player_->questions()[ask];
    QStringList right;
    for (const std::string& words : lesson::rightWords(*question.ask, *question.key))
        right << QString::fromStdString(words);
    Q_EMIT trialAsked({lesson_, number_, question.piece, choice, right.join(u", "_s)});
}

bool LessonPage::takeClick(const QString& markId) {
    return waiting() && waiting()->takeClick(markId);
}

bool LessonPage::confirm(const QAbstractButton& choice) {
    return waiting() && waiting()->isAncestorOf(&choice) && waiting()->confirm(choice);
}

void LessonPage::stepOverQuestion() {
    LessonAskCard* card = waiting();
    if (!card) return;
    if (card->primary()->isEnabled()) return card->primary()->click();
    if (card->isReminded()) return card->skip();
    card->remind();
    session_.tell(tr("Answer first? Stepping again skips the question."));
    Q_EMIT grew(card);
}

lesson::View LessonPage::view() const {
    if (!player_) return {};
    if (waiting())
        return viewOfQuestion(lesson_->lesson, number_, player_->questions().back().piece);
    return viewAt(lesson_->lesson, number_, player_->shown());
}

QWidget* LessonPage::cardOf(std::size_t piece) const {
    for (std::size_t at = 0; at < asks_.size(); ++at) {
        if (player_->questions()[at].piece == piece) return asks_[at];
    }
    for (std::size_t at = 0; at < goals_.size(); ++at) {
        if (player_->goals()[at].piece == piece) return goals_[at];
    }
    return nullptr;
}

void LessonPage::focusTitle() {
    if (title_) title_->setFocus();
}

void LessonPage::focusFirst() {
    if (waiting()) waiting()->focusFirst();
}

// --- On the stage -------------------------------------------------------------------------------

// Whether the session is where the page plays, and not where the learner went meanwhile.
bool LessonPage::isHere() const {
    return session_.lesson().isOnPage() && &session_.timeline() == &player_->run();
}

// What the learner did meanwhile stays as a branch.
void LessonPage::returnToPage() {
    stepper_.stop();
    replay_.reset();
    if (!isHere()) session_.lesson().returnToPage();
}

// What is being watched; null if nothing is.
const lesson::Recording* LessonPage::watched() const {
    if (replay_) return &*replay_;
    return isIn(PagePlayer::State::watching) ? &player_->recording() : nullptr;
}

void LessonPage::replay(const lesson::Recording& recording) {
    if (isIn(PagePlayer::State::watching)) return;
    returnToPage();
    session_.run().goTo(recording.end.branch, recording.start);
    replay_ = recording;
    startWatching();
}

void LessonPage::startWatching() {
    const lesson::Recording& recording = *watched();
    const Timeline& run = player_->run();
    const Step tip = recording.end.step;
    if (run.step() >= tip) return arrival_.start(0);
    const bool timePasses = run.timeAt(tip) > run.time();
    const Step steps = tip - recording.start;
    const double seconds = lesson::secondsToShow(steps, timePasses);
    if (timePasses) return session_.playback().playTo(tip, seconds);
    // By hand no time passes: its steps are shown one after the other.
    stepper_.start(static_cast<int>(seconds * 1000 / steps));
    stepOn();
}

void LessonPage::stepOn() {
    const lesson::Recording* recording = watched();
    const Timeline& run = player_->run();
    const bool isOnTheWay = recording && isHere() && run.branch() == recording->end.branch &&
                            run.step() >= recording->start && run.step() < recording->end.step;
    if (!isOnTheWay) return stepper_.stop();
    session_.run().step();
}

// The run was moved: by the learner, by the playback or by the page. What follows from it depends
// on where it stands alone, not on who moved it.
void LessonPage::moved() {
    if (!player_ || &session_.timeline() != &player_->run()) return;
    const lesson::Recording* recording = watched();
    if (recording && player_->run().branch() == recording->end.branch &&
        player_->run().step() >= recording->end.step) {
        return arrival_.start(0);
    }
    if (!player_->noticeSteps()) return;
    for (std::size_t at = 0; at < goals_.size(); ++at) {
        const PagePlayer::OpenGoal& goal = player_->goals()[at];
        if (!goal.isReached || goals_[at]->isReached()) continue;
        goals_[at]->setReached();
        announce(*goals_[at], tr("Reached."));
        progress_->goals.insert({number_, goal.piece});
        Q_EMIT grew(goals_[at]);
    }
    Q_EMIT progressed();
}

void LessonPage::finishWatching() {
    stepper_.stop();
    arrival_.stop();
    // Who has left the lesson sees the outcome after returning.
    if (!isWatching() || !isHere()) return;
    if (replay_) return replay_.reset();
    player_->finishWatching();
    playOn();
}

void LessonPage::endWatching() {
    while (isWatching() && isHere())
        finishWatching();
}

}  // namespace lockstep::window

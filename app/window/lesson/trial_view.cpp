// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/trial_view.h"

#include <QKeyEvent>
#include <QPainter>
#include <QShortcut>
#include <algorithm>

#include "lesson/results.h"
#include "session/narration.h"
#include "session/playback.h"
#include "window/lesson/text.h"
#include "window/lesson/trial_words.h"
#include "window/stage_view.h"
#include "window/widgets/announce.h"
#include "window/widgets/icons.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using lesson::Contrast;
using session::Session;
using namespace Qt::StringLiterals;

namespace {

// There is time to look from one side to the other, and nobody waits for long.
constexpr int longestLook = 1300;
constexpr int shortestLook = 750;
constexpr int longestPlay = 14'000;
constexpr int frameMilliseconds = 16;
// More than two sentences are not read.
constexpr std::size_t mostSentences = 2;

// What one of the two has broken and the other has not.
QStringList brokenOnlyIn(const Timeline& run, const Timeline& other) {
    QStringList claims;
    const std::uint32_t bits = run.brokenSoFar() & ~other.brokenSoFar();
    const auto& all = run.topic().info().invariants;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if ((bits >> i & 1U) != 0) claims << QString::fromUtf8(all[i].claim);
    }
    return claims;
}

}  // namespace

TrialView::TrialView(const Catalog& catalog, const figures::FigureCatalog& figures,
                     const Look& look, const QString& question, World asItIs, World ifSo,
                     QWidget* place)
    : QWidget(place),
      look_(look),
      expected_(std::move(ifSo.trial.facts)),
      pictures_(lesson::inStep(*asItIs.trial.run, *ifSo.trial.run,
                               {asItIs.trial.start, ifSo.trial.start})) {
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(
        tr("Two worlds side by side. On the left, as it is: %1. On the right, put to the test: %2.")
            .arg(asItIs.answer, ifSo.answer));
    sides_[0].run = std::move(asItIs.trial.run);
    sides_[1].run = std::move(ifSo.trial.run);
    for (Side& side : sides_) {
        side.session = std::make_unique<Session>(catalog);
        side.session->adopt(side.run, {});
    }
    // Both pictures are as high, however long the answers are.
    worlds_ = new QGridLayout;
    worlds_->setSpacing(1);
    worlds_->setRowStretch(1, 1);
    buildSide(0, tr("As it is"), asItIs.answer,
              settingsOf(*sides_[0].run, asItIs.trial.start, stepOf(0, 0)), figures);
    buildSide(1, tr("Put to the test"), ifSo.answer,
              settingsOf(*sides_[1].run, ifSo.trial.start, stepOf(1, 0)), figures);
    auto* column = columnIn(this);
    auto* asked = new QWidget(this);
    setRole(asked, "panel");
    columnIn(asked, {look_.pixels(20), look_.pixels(8), look_.pixels(20), look_.pixels(8)})
        ->addWidget(plainLabel(question, "body", nullptr, asked));
    column->addWidget(asked);
    column->addSpacing(1);
    column->addLayout(worlds_, 1);
    column->addWidget(buildFoot(ifSo.remark));
    frames_.setTimerType(Qt::PreciseTimer);
    connect(&frames_, &QTimer::timeout, this, &TrialView::tick);
    addKeys();
    place->installEventFilter(this);
    setGeometry(place->rect());
}

TrialView::~TrialView() = default;

void TrialView::buildSide(int number, const QString& title, const QString& answer,
                          const QString& settings, const figures::FigureCatalog& figures) {
    Side& side = sides_[at(number)];
    auto* head = new QWidget(this);
    setRole(head, "panel");
    const int edge = look_.pixels(20);
    auto* words = columnIn(head, {edge, look_.pixels(12), edge, look_.pixels(10)}, look_.pixels(2));
    QLabel* name = plainLabel(title.toUpper(), "caps", number == 0 ? nullptr : "accent", head);
    name->setAccessibleName(title);
    words->addWidget(name);
    words->addWidget(plainLabel(answer, "heading", nullptr, head));
    if (!settings.isEmpty()) words->addWidget(plainLabel(settings, "small", nullptr, head));
    words->addStretch(1);
    side.stage = new StageView(*side.session, look_, figures, nullptr, this);
    auto* told = new QWidget(this);
    setRole(told, "panel");
    side.what = plainLabel({}, "heading", nullptr, told);
    side.why = plainLabel({}, "small", nullptr, told);
    auto* lines = columnIn(told, {edge, look_.pixels(10), edge, 0}, look_.pixels(2));
    lines->addWidget(side.what);
    lines->addWidget(side.why);
    lines->addStretch(1);
    // One line of what, two of why: no sentence moves the pictures.
    told->setMinimumHeight(look_.pixels(68));
    worlds_->addWidget(head, 0, number);
    worlds_->addWidget(side.stage, 1, number);
    worlds_->addWidget(told, 2, number);
    worlds_->setColumnStretch(number, 1);
}

QWidget* TrialView::buildFoot(const QString& remark) {
    auto* foot = new QWidget(this);
    setRole(foot, "panel");
    difference_ = plainLabel({}, "heading", nullptr, foot);
    difference_->setMinimumHeight(look_.pixels(38));
    difference_->setAlignment(Qt::AlignLeft | Qt::AlignBottom);
    auto* row = new QHBoxLayout;
    const auto add = [&](const QString& text, const char* role, const QString& name,
                         const QString& key) {
        auto* button = new QPushButton(text, foot);
        if (role) setRole(button, role);
        button->setToolTip(name + u"  "_s + key);
        button->setAccessibleName(name);
        row->addWidget(button);
        return button;
    };
    again_ = add(tr("Again"), nullptr, tr("From the beginning"), tr("Home"));
    auto* before = add(tr("‹"), "link", tr("Step back in both"), tr("←"));
    play_ = add({}, "link", tr("Pause, or go on playing"), tr("Space"));
    auto* after = add(tr("›"), "link", tr("Step in both"), tr("→"));
    count_ = plainLabel({}, "small", nullptr, foot);
    row->addWidget(count_, 1);
    goOn_ = add(tr("Go on"), "primary", tr("Go on with the lesson"), tr("Esc"));
    connect(again_, &QPushButton::clicked, this, &TrialView::begin);
    connect(before, &QPushButton::clicked, this, &TrialView::back);
    connect(after, &QPushButton::clicked, this, &TrialView::step);
    connect(play_, &QPushButton::clicked, this, &TrialView::togglePlay);
    connect(goOn_, &QPushButton::clicked, this, &TrialView::finished);
    connect(&look_, &Look::changed, this, &TrialView::refreshPlayButton);
    const int edge = look_.pixels(20);
    auto* column = columnIn(foot, {edge, look_.pixels(4), edge, look_.pixels(12)}, look_.pixels(4));
    column->addWidget(difference_);
    if (!remark.isEmpty()) column->addWidget(plainLabel(remark, "body", nullptr, foot));
    column->addLayout(row);
    return foot;
}

// The keys that step a run step both of these, wherever the keyboard is.
void TrialView::addKeys() {
    const auto add = [this](std::initializer_list<QKeySequence> keys, auto work) {
        for (const QKeySequence& key : keys) {
            connect(new QShortcut(key, this), &QShortcut::activated, this, work);
        }
    };
    add({Qt::Key_Right, Qt::Key_Period, Qt::Key_PageDown}, &TrialView::step);
    add({Qt::Key_Left, Qt::Key_Comma, Qt::Key_PageUp}, &TrialView::back);
    add({Qt::Key_Home}, &TrialView::begin);
    add({Qt::Key_End}, &TrialView::skipToEnd);
    add({Qt::Key_Space}, &TrialView::togglePlay);
}

// --- Playing ------------------------------------------------------------------------------------

Step TrialView::stepOf(int side, std::size_t picture) const {
    return side == 0 ? pictures_[picture].left : pictures_[picture].right;
}

void TrialView::begin() {
    showPicture(0);
    isAtEnd() ? arrive() : play();
}

void TrialView::skipToEnd() {
    showPicture(pictures_.size() - 1);
    arrive();
}

void TrialView::play() {
    sincePicture_.start();
    frames_.start(frameMilliseconds);
    refreshPlayButton();
}

void TrialView::pause() {
    frames_.stop();
    refreshPlayButton();
}

void TrialView::togglePlay() {
    if (isAtEnd()) return begin();
    isPlaying() ? pause() : play();
}

bool TrialView::step() {
    pause();
    if (isAtEnd()) return false;
    showPicture(picture_ + 1);
    return true;
}

bool TrialView::back() {
    pause();
    if (picture_ == 0) return false;
    showPicture(picture_ - 1);
    return true;
}

void TrialView::tick() {
    const int look =
        std::clamp(longestPlay / static_cast<int>(pictures_.size()), shortestLook, longestLook);
    const double part = static_cast<double>(sincePicture_.elapsed()) / look;
    if (part < 1) return glide(part);
    showPicture(picture_ + 1);
    sincePicture_.start();
    if (isAtEnd()) arrive();
}

// Whoever has watched goes on with one key, and hears what came of it.
void TrialView::arrive() {
    pause();
    if (hasFocus()) goOn_->setFocus();
}

// Messages fly on between two pictures, where time passes.
void TrialView::glide(double part) {
    if (look_.reducedMotion()) return;
    for (int side = 0; side < 2; ++side) {
        const Timeline& run = *sides_[at(side)].run;
        const Step next = stepOf(side, picture_ + 1);
        if (next == run.step()) continue;
        const Time way = run.timeAt(next) - run.time();
        const auto gone = static_cast<double>(way.count()) * part;
        if (way.count() <= 0) continue;
        sides_[at(side)].stage->stage()->setTime(run.time().count() +
                                                 static_cast<drawing::Time>(gone));
    }
}

void TrialView::showPicture(std::size_t picture) {
    picture_ = picture;
    for (int side = 0; side < 2; ++side) {
        Session& session = this->session(side);
        const Step now = session.timeline().step();
        const Step next = stepOf(side, picture);
        if (next == now + 1) {
            session.step();
        } else if (next != now) {
            session.goTo(next);
        }
        if (picture > 0 && !isAtEnd()) continue;
        // Time may have passed there without a step.
        session.change([](Timeline& timeline) { timeline.resume(); }, Session::Move::step);
    }
    refresh();
}

void TrialView::refresh() {
    const Timeline& left = *sides_[0].run;
    const Timeline& right = *sides_[1].run;
    for (const Side& side : sides_) {
        const session::Narration told = session::narrate(side.run->moment());
        side.what->setText(told.what);
        side.why->setText(told.why);
    }
    QStringList sentences;
    for (const QString& claim : brokenOnlyIn(right, left))
        sentences << tr("On the right this no longer holds: %1").arg(claim);
    for (const QString& claim : brokenOnlyIn(left, right))
        sentences << tr("On the left this no longer holds: %1").arg(claim);
    sentences = sentences.mid(0, 1);  // leaves room for what the lesson expects
    std::array<QStringList, 2> lit;
    for (const Contrast& contrast : lesson::contrastsOf(left, right, expected_)) {
        // What the lesson wants to be seen is enough, if there is any of it.
        const auto said = static_cast<std::size_t>(sentences.size());
        if (said >= mostSentences || (said > 0 && !contrast.isExpected)) break;
        sentences << inWords(contrast);
        for (const bool isRight : {false, true})
            lit[isRight ? 1 : 0] << serversIn(contrast, isRight);
    }
    for (std::size_t side = 0; side < sides_.size(); ++side)
        sides_[side].stage->stage()->setSelection(lit[side]);
    tell(sentences.isEmpty() ? whereFactsAgree() : sentences.join(u'\n'));
    count_->setText(tr("%1 of %2").arg(picture_ + 1).arg(pictures_.size()));
}

void TrialView::refreshPlayButton() {
    play_->setIcon(iconFor(isPlaying() ? Sign::pause : Sign::play, look_, Ink::accent));
}

// A picture shows more than its facts say, such as the lines of a log.
QString TrialView::whereFactsAgree() const {
    const auto figureOf = [](const Side& side) { return side.stage->figureFor({640, 480}, false); };
    const auto left = figureOf(sides_[0]);
    const auto right = figureOf(sides_[1]);
    if (left && right && left->marks != right->marks) return tr("Compare the two pictures.");
    return isAtEnd() ? tr("Both end the same.") : tr("So far both are the same.");
}

// It is read aloud when it changes, and once more where the learner goes on.
void TrialView::tell(const QString& difference) {
    if (difference == difference_->text()) return;
    difference_->setText(difference);
    goOn_->setAccessibleDescription(difference);
    setAccessibleDescription(difference);
    announce(*this, difference);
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

void TrialView::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(rect(), look_.color(Ink::line));
}

// --- From the lesson's page ---------------------------------------------------------------------

Trials::Trials(Session& session, const figures::FigureCatalog& figures, const Look& look,
               LessonPage& page, QWidget* place)
    : QObject(place), session_(session), figures_(figures), look_(look), place_(place) {
    connect(&page, &LessonPage::trialAsked, this, &Trials::open);
    // Whatever happens to the lesson's own run is to be seen.
    connect(&session_, &Session::moved, this, &Trials::close);
}

void Trials::open(const LessonPage::Attempt& attempt) {
    close();
    session_.playback().pause();
    const lesson::Lesson& lesson = attempt.lesson->lesson;
    const auto play = [&](auto world) {
        return world(lesson, attempt.page, attempt.piece, attempt.choice, session_.catalog());
    };
    lesson::Trial asItIs = play(lesson::leaveAsItIs);
    lesson::Trial ifSo = play(lesson::tryOut);
    if (!asItIs.run || !ifSo.run) return;
    const lesson::Ask& ask = *lesson::askAt(lesson.pages[attempt.page], attempt.piece);
    const lesson::Choice& choice = ask.choices[attempt.choice];
    view_ = new TrialView(session_.catalog(), figures_, look_, plainOf(ask.text),
                          {std::move(asItIs), attempt.rightAnswer, {}},
                          {std::move(ifSo), QString::fromStdString(lesson::wordsOf(choice)),
                           plainOf(choice.feedback)},
                          place_);
    connect(view_, &TrialView::finished, this, [this] {
        close();
        Q_EMIT finished();
    });
    view_->show();
    view_->raise();
    view_->setFocus();
    view_->begin();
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/ask_card.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QRegularExpression>
#include <QSignalBlocker>
#include <algorithm>

#include "lesson/results.h"
#include "window/lesson/flow_layout.h"
#include "window/widgets/announce.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using lesson::AnswerState;
using lesson::AskKind;
using lesson::AskRole;
using namespace Qt::StringLiterals;

namespace {

QString headingOf(const lesson::Ask& ask) {
    switch (ask.role) {
        case AskRole::predict: return LessonAskCard::tr("PREDICT");
        case AskRole::observe: return LessonAskCard::tr("WHAT DID YOU SEE?");
        case AskRole::apply: break;
    }
    return LessonAskCard::tr("THINK");
}

}  // namespace

LessonAskCard::LessonAskCard(const lesson::Ask& ask, Surroundings around, QWidget* parent)
    : QFrame(parent), ask_(ask), around_(std::move(around)) {
    setRole(this, "callout");
    setAccessibleName(headingOf(ask) + u": "_s + plainOf(ask.text));
    column_ = new QVBoxLayout(this);
    column_->setContentsMargins(16, 14, 16, 14);
    column_->setSpacing(8);
    column_->addWidget(plainLabel(headingOf(ask), "caps", "accent", this));
    QLabel* text = lessonLabel(ask.text, around_.look, around_.follow, this);
    setRole(text, "question");
    column_->addWidget(text);

    if (ask.kind == AskKind::number) {
        addNumber();
    } else if (ask.kind == AskKind::click) {
        addTargets();
    } else {
        addChoices();
    }
    addButtons();
    refresh();
}

void LessonAskCard::addChoices() {
    const bool isOrder = ask_.kind == AskKind::order;
    const bool isMany = isOrder || ask_.kind == AskKind::some;
    if (isMany) {
        const QString how = isOrder ? tr("Press them in order.") : tr("Choose all that are right.");
        column_->addWidget(plainLabel(how, "small", nullptr, this));
    }
    const auto mark = isOrder  ? LessonChoice::Mark::number
                      : isMany ? LessonChoice::Mark::check
                               : LessonChoice::Mark::radio;
    // In a group the arrows go from choice to choice and Tab passes them by, as it should be where
    // only one is taken; where several are, each is a stop of its own.
    auto* group = isMany ? nullptr : new QButtonGroup(this);
    choices_.resize(ask_.choices.size());
    for (const std::size_t at : lesson::shownOrder(ask_)) {
        auto* choice = new LessonChoice(around_.look, plainOf(ask_.choices[at].text), mark, this);
        choices_[at] = choice;
        if (group) group->addButton(choice);
        column_->addWidget(choice);
        connect(choice, &QAbstractButton::toggled, this, [this, at, isOrder](bool taken) {
            if (isOrder) pickedOrder(at, taken);
            refresh();
        });
    }
}

bool LessonAskCard::confirm(const QAbstractButton& choice) {
    if (!choice.isChecked() || !choice.group()) return false;
    primary_->click();
    return true;
}

void LessonAskCard::pickedOrder(std::size_t choice, bool taken) {
    if (taken) {
        order_.push_back(choice);
    } else {
        order_.erase(std::remove(order_.begin(), order_.end(), choice), order_.end());
    }
    for (std::size_t at = 0; at < choices_.size(); ++at) {
        const auto found = std::find(order_.begin(), order_.end(), at);
        choices_[at]->setNumber(
            found == order_.end() ? 0 : static_cast<int>(found - order_.begin()) + 1);
    }
}

void LessonAskCard::addTargets() {
    const QString how = tr("Click on the stage, or choose here.");
    column_->addWidget(plainLabel(how, "small", nullptr, this));
    auto* row = new QWidget(this);
    auto* flow = new LessonFlowLayout(row, 6);
    auto* group = new QButtonGroup(this);
    for (const lesson::Target& target : around_.targets) {
        const QString name = QString::fromStdString(target.name);
        auto* button = new QPushButton(withoutKey(name), row);
        button->setCheckable(true);
        button->setAccessibleName(name);
        group->addButton(button);
        // To a screen reader one of several is a radio button.
        button->setAutoExclusive(true);
        flow->addWidget(button);
        targets_.push_back(button);
        connect(button, &QPushButton::toggled, this, [this, name](bool taken) {
            if (taken) clicked_ = name;
            refresh();
        });
    }
    column_->addWidget(row);
}

bool LessonAskCard::takeClick(const QString& markId) {
    if (settled_ || watching_) return false;
    for (std::size_t at = 0; at < targets_.size(); ++at) {
        if (!around_.targets[at].isHitAt(markId.toStdString())) continue;
        targets_[at]->setChecked(true);
        primary_->setFocus();
        return true;
    }
    return false;
}

void LessonAskCard::addNumber() {
    typed_ = new QLineEdit(this);
    typed_->setAccessibleName(tr("Your number"));
    typed_->setPlaceholderText(tr("A number"));
    typed_->setMaxLength(12);
    const auto fit = [this] { typed_->setMaximumWidth(around_.look.pixels(120)); };
    fit();
    connect(&around_.look, &Look::changed, this, fit);
    column_->addWidget(typed_);
    connect(typed_, &QLineEdit::textChanged, this, &LessonAskCard::refresh);
    connect(typed_, &QLineEdit::returnPressed, this, [this] {
        if (primary_->isEnabled()) primary_->click();
    });
}

void LessonAskCard::addButtons() {
    if (!ask_.hint.empty()) {
        hintText_ = lessonLabel(ask_.hint, around_.look, around_.follow, this);
        setRole(hintText_, "muted");
        hintText_->hide();
        column_->addWidget(hintText_);
    }
    buttons_ = new QWidget(this);
    auto* row = new LessonFlowLayout(buttons_, 6);
    const auto add = [&](const QString& text, const char* role) {
        auto* button = new QPushButton(text, buttons_);
        setRole(button, role);
        row->addWidget(button);
        return button;
    };
    primary_ = add(around_.hasOutcome ? tr("Step and see") : tr("Answer"), "primary");
    primary_->setToolTip(tr("Answer the question first"));
    connect(primary_, &QPushButton::clicked, this,
            [this] { watching_ ? Q_EMIT skipToEnd() : Q_EMIT answered(); });
    if (!ask_.hint.empty()) {
        hint_ = add(tr("Hint"), "link");
        connect(hint_, &QPushButton::clicked, this, [this] {
            hintText_->show();
            // Else the keyboard would stand on "Skip".
            hintText_->setFocus();
            hint_->setEnabled(false);
        });
    }
    if (around_.canWatchAgain) {
        again_ = add(tr("Watch it again"), "link");
        connect(again_, &QPushButton::clicked, this, &LessonAskCard::watchAgain);
    }
    skip_ = add(tr("Skip"), "link");
    skip_->setToolTip(tr("Show the answer without giving one"));
    connect(skip_, &QPushButton::clicked, this, &LessonAskCard::skipped);
    column_->addWidget(buttons_);
}

bool LessonAskCard::isComplete() const {
    switch (ask_.kind) {
        case AskKind::number: {
            static const QRegularExpression begins(u"^\\s*[-+]?[0-9]"_s);
            return begins.match(typed_->text()).hasMatch();
        }
        case AskKind::click: return !clicked_.isEmpty();
        case AskKind::order: return order_.size() == choices_.size();
        case AskKind::one:
        case AskKind::next:
        case AskKind::some: break;
    }
    return std::any_of(choices_.begin(), choices_.end(),
                       [](const LessonChoice* choice) { return choice->isChecked(); });
}

void LessonAskCard::refresh() {
    if (settled_ || !primary_) return;
    primary_->setEnabled(watching_ || isComplete());
}

void LessonAskCard::focusFirst() {
    if (typed_) return typed_->setFocus();
    if (!targets_.empty()) return targets_.front()->setFocus();
    // The one that is shown first, which for an order is not the first in the file.
    for (int at = 0; at < column_->count(); ++at) {
        if (auto* choice = qobject_cast<LessonChoice*>(column_->itemAt(at)->widget())) {
            return choice->setFocus();
        }
    }
}

void LessonAskCard::remind() {
    if (reminder_) return;
    reminder_ =
        plainLabel(tr("Answer first? Stepping again skips the question."), "small", "accent", this);
    column_->insertWidget(column_->indexOf(buttons_), reminder_);
}

void LessonAskCard::setWatching(bool watching) {
    watching_ = watching;
    if (reminder_) reminder_->setVisible(!watching);
    for (LessonChoice* choice : choices_)
        choice->setEnabled(!watching);
    for (QPushButton* target : targets_)
        target->setEnabled(!watching);
    if (typed_) typed_->setEnabled(!watching);
    if (hint_) hint_->setVisible(!watching);
    if (again_) again_->setVisible(!watching);
    skip_->setVisible(!watching);
    primary_->setText(watching ? tr("Skip to the end") : tr("Step and see"));
    refresh();
}

lesson::Answer LessonAskCard::answer() const {
    lesson::Answer answer;
    // 2,5 is 2.5, and 1,000 a thousand.
    if (typed_)
        answer.typed = withDecimalPoint(typed_->text().trimmed()).remove(u',').toStdString();
    if (ask_.kind == AskKind::click) answer.typed = clicked_.toStdString();
    if (ask_.kind == AskKind::order) {
        answer.picked = order_;
    } else {
        for (std::size_t at = 0; at < choices_.size(); ++at) {
            if (choices_[at]->isChecked()) answer.picked.push_back(at);
        }
    }
    return answer;
}

void LessonAskCard::restore(const lesson::GivenAnswer& given) {
    restored_ = true;
    const lesson::Answer answer = lesson::answerFrom(ask_, given.given);
    if (typed_) typed_->setText(QString::fromStdString(answer.typed));
    for (const lesson::Target& target : around_.targets) {
        if (target.name == answer.typed) takeClick(QString::fromStdString(target.mark));
    }
    for (const std::size_t choice : answer.picked)
        choices_[choice]->setChecked(true);
}

// --- What came of it ----------------------------------------------------------------------------

void LessonAskCard::showResult(const lesson::AnswerKey& key, const lesson::GivenAnswer& given) {
    settled_ = true;
    watching_ = false;
    const lesson::Grade grade = lesson::grade(ask_, key, lesson::answerFrom(ask_, given.given));
    settleChoices(key, given);

    const bool isSkipped = given.state == AnswerState::skipped;
    const bool isPrediction = ask_.role == AskRole::predict;
    QString text = tr("Skipped. %1").arg(rightAnswer(key));
    if (!isSkipped && grade.right) {
        text = isPrediction ? tr("✓ As you said.") : tr("✓ Right.");
    } else if (!isSkipped && grade.onlyReasonIsWrong) {
        text = tr("✕ Yes, but for another reason.");
    } else if (!isSkipped) {
        text = isPrediction ? tr("✕ Something else happened.") : tr("✕ Not quite.");
        text = (text + u' ' + rightAnswer(key)).trimmed();
    }
    QLabel* verdict = readLabel(text, "verdict", nullptr, this);
    if (!isSkipped) setState(verdict, grade.right ? "yes" : "no");
    said_ = {text};
    column_->insertWidget(column_->indexOf(buttons_), verdict);
    for (const lesson::Remark& remark : grade.remarks) {
        const bool isSaid = !isSkipped && remark.text && !remark.text->empty();
        if (isSaid) addFeedback(*remark.text, "feedback");
        if (isSaid && !remark.misconception.empty()) addBelief(remark.misconception);
    }
    if (!ask_.explain.empty()) addFeedback(ask_.explain, "explain");
    // What was answered at another time is there to be read, and not news.
    if (!restored_) announce(*this, said_.join(u' '));

    const bool isWrong = given.state == AnswerState::wrong;
    if (isWrong && isPrediction) addReflection(given);
    if (hint_) hint_->hide();
    if (hintText_) hintText_->hide();
    if (reminder_) reminder_->hide();
    skip_->hide();
    primary_->hide();
    const bool offersReplay = around_.hasOutcome || around_.canWatchAgain;
    if (!again_ && offersReplay) {
        again_ = new QPushButton(tr("Watch it again"), buttons_);
        setRole(again_, "link");
        buttons_->layout()->addWidget(again_);
        connect(again_, &QPushButton::clicked, this, &LessonAskCard::watchAgain);
    }
    if (again_) again_->show();
    const bool offersTrial = offerTrials(key, isSkipped ? nullptr : &grade);
    buttons_->setVisible(again_ || offersTrial);
    // A wrong answer to what was seen is best mended by looking once more.
    if (again_ && isWrong && ask_.role == AskRole::observe) setRole(again_, "primary");
}

// Who was wrong can see the own answer run; the others that can be run are offered quietly. True if
// there is any.
bool LessonAskCard::offerTrials(const lesson::AnswerKey& key, const lesson::Grade* grade) {
    const auto isOwn = [&](std::size_t choice) {
        return grade &&
               std::any_of(grade->remarks.begin(), grade->remarks.end(),
                           [&](const lesson::Remark& one) { return one.choice == choice; });
    };
    bool offersAny = false;
    for (std::size_t at = 0; at < ask_.choices.size(); ++at) {
        if (ask_.choices[at].trial.empty() || key.right[at]) continue;
        offersAny = true;
        const QString words = QString::fromStdString(lesson::wordsOf(ask_.choices[at]));
        const QString asked = tr("Why not \u201c%1\u201d?");
        const int room = around_.look.pixels(170);
        const QString shorter =
            QFontMetrics(around_.look.words(13)).elidedText(words, Qt::ElideRight, room);
        auto* button = new QPushButton(
            isOwn(at) ? tr("Put my answer to the test") : withoutKey(asked.arg(shorter)), buttons_);
        setRole(button, isOwn(at) ? "primary" : "link");
        button->setAccessibleName(isOwn(at) ? button->text() : asked.arg(words));
        button->setToolTip(tr("See it run, beside the world as it is"));
        buttons_->layout()->addWidget(button);
        connect(button, &QPushButton::clicked, this, [this, at] { Q_EMIT trialAsked(at); });
    }
    return offersAny;
}

void LessonAskCard::settleChoices(const lesson::AnswerKey& key, const lesson::GivenAnswer& given) {
    using Verdict = LessonChoice::Verdict;
    const lesson::Answer answer = lesson::answerFrom(ask_, given.given);
    for (std::size_t at = 0; at < choices_.size(); ++at) {
        Verdict verdict = Verdict::none;
        if (ask_.kind == AskKind::order) {
            // The numbers now tell the right order; ticks, which of them were in their place.
            const auto place = static_cast<std::size_t>(
                std::find(key.order.begin(), key.order.end(), at) - key.order.begin());
            choices_[at]->setNumber(static_cast<int>(place) + 1);
        } else if (key.right[at]) {
            verdict = Verdict::right;
        } else if (std::find(answer.picked.begin(), answer.picked.end(), at) !=
                   answer.picked.end()) {
            verdict = Verdict::wrong;
        }
        choices_[at]->settle(verdict, given.state != AnswerState::skipped);
    }
    const QStringList right = rightTargets(key);
    for (QPushButton* target : targets_) {
        target->setEnabled(false);
        const bool isRight = right.contains(target->accessibleName());
        const bool isTaken = target->isChecked() && given.state != AnswerState::skipped;
        if (!isRight && !isTaken) continue;
        target->setText((isRight ? u"✓ "_s : u"✕ "_s) + target->text());
        target->setAccessibleDescription(isRight ? tr("Right") : tr("Wrong"));
        setState(target, isRight ? "yes" : "no");
    }
    if (typed_) typed_->setEnabled(false);
}

QStringList LessonAskCard::rightTargets(const lesson::AnswerKey& key) const {
    if (ask_.kind != AskKind::click) return {};
    QStringList right;
    for (std::size_t at = 0; at < ask_.choices.size(); ++at) {
        if (key.right[at]) right += QString::fromStdString(ask_.choices[at].value);
    }
    if (right.isEmpty()) right += QString::fromStdString(key.value);
    return right;
}

// What was right, where the choices do not show it.
QString LessonAskCard::rightAnswer(const lesson::AnswerKey& key) const {
    if (ask_.kind == AskKind::number) {
        return tr("It is %1.").arg(QString::fromStdString(key.value));
    }
    if (ask_.kind == AskKind::order) return tr("The numbers show the order.");
    if (ask_.kind != AskKind::click) return {};
    return tr("It is %1.").arg(rightTargets(key).join(u", "_s));
}

void LessonAskCard::addFeedback(const std::vector<lesson::Node>& nodes, const char* kind) {
    QLabel* label = lessonLabel(nodes, around_.look, around_.follow, this);
    setRole(label, kind);
    column_->insertWidget(column_->indexOf(buttons_), label);
    said_ << label->accessibleName();
}

void LessonAskCard::addBelief(const std::string& id) {
    auto* link = new QPushButton(tr("Many believe this"), this);
    setRole(link, "link");
    link->setToolTip(tr("Why it is tempting, and a run that shows otherwise"));
    column_->insertWidget(column_->indexOf(buttons_), link, 0, Qt::AlignLeft);
    connect(link, &QPushButton::clicked, this,
            [this, id] { Q_EMIT beliefAsked(QString::fromStdString(id)); });
}

// Who says what was wrong remembers it.
void LessonAskCard::addReflection(const lesson::GivenAnswer& given) {
    auto* note = new QLineEdit(QString::fromStdString(given.note), this);
    note->setPlaceholderText(tr("What had you overlooked?"));
    note->setAccessibleName(tr("What had you overlooked?"));
    note->setMaxLength(300);
    column_->insertWidget(column_->indexOf(buttons_), note);
    // With each letter: who closes the window in the middle of a word has written it, too.
    connect(note, &QLineEdit::textEdited, this, &LessonAskCard::noteWritten);
}

}  // namespace lockstep::window

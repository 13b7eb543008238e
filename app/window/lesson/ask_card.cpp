// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/ask_card.h"

#include <QButtonGroup>
#include <algorithm>

#include "session/task_text.h"
#include "window/lesson/flow_layout.h"
#include "window/lesson/screen.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using lesson::AskKind;

QLabel* questionLabel(const std::vector<lesson::Node>& text, const Look& look,
                      const FollowLink& follow, QWidget* parent) {
    QLabel* label = lessonLabel(text, look, follow, parent);
    setRole(label, "question");
    return label;
}

QPushButton* addLink(QLayout& layout, const QString& text) {
    auto* link = new QPushButton(text, layout.parentWidget());
    setRole(link, "inline");
    link->setCursor(Qt::PointingHandCursor);
    addShown(layout, link);
    return link;
}

LessonAskCard::LessonAskCard(const lesson::Ask& ask, const Timeline& run, bool canReplay,
                             const Look& look, const FollowLink& follow, QWidget* parent)
    : TaskCard(parent), ask_(ask), look_(look), column_(columnIn(this)) {
    setAccessibleName(tr("Question: %1").arg(plainOf(ask.text)));
    column_->addWidget(questionLabel(ask.text, look_, follow, this));
    if (const std::string how = session::instructionFor(ask.kind); !how.empty())
        column_->addWidget(plainLabel(QString::fromStdString(how), "small", nullptr, this));
    if (ask.kind == AskKind::number) {
        addNumberField();
    } else if (ask.kind == AskKind::click) {
        targets_ = lesson::targetsOf(ask, run);
        addTargets(run.setup());
    } else {
        addChoices();
    }
    addLinks(canReplay, follow);
}

void LessonAskCard::setDensity(Density density) {
    const bool compact = density == Density::compact;
    column_->setSpacing(look_.pixels(compact ? 5 : 8));
    for (LessonChoice* choice : choices_)
        choice->setCompact(compact);
    if (number_) number_->setMaximumWidth(look_.pixels(160));
}

void LessonAskCard::addChoices() {
    const bool isOrder = ask_.kind == AskKind::order;
    const bool isMany = isOrder || ask_.kind == AskKind::some;
    const auto mark = isOrder  ? LessonChoice::Mark::number
                      : isMany ? LessonChoice::Mark::check
                               : LessonChoice::Mark::radio;
    // Radio buttons form one tab stop, and the arrow keys move between them.
    auto* group = isMany ? nullptr : new QButtonGroup(this);
    choices_.resize(ask_.choices.size());
    for (const std::size_t at : lesson::shownOrder(ask_)) {
        auto* choice = new LessonChoice(look_, plainOf(ask_.choices[at].text), mark, this);
        choices_[at] = choice;
        if (group) group->addButton(choice);
        column_->addWidget(choice);
        connect(choice, &QAbstractButton::toggled, this, [this, at, isOrder](bool isPicked) {
            if (isOrder) reorder(at, isPicked);
            Q_EMIT edited();
        });
    }
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): the card owns the group.

void LessonAskCard::reorder(std::size_t choice, bool isPicked) {
    std::erase(order_, choice);
    if (isPicked) order_.push_back(choice);
    choices_[choice]->setNumber(0);
    for (std::size_t at = 0; at < order_.size(); ++at)
        choices_[order_[at]]->setNumber(static_cast<int>(at) + 1);
}

void LessonAskCard::addTargets(const Setup& setup) {
    auto* row = new QWidget(this);
    auto* flow = new LessonFlowLayout(row, look_.pixels(6));
    auto* group = new QButtonGroup(this);
    for (const lesson::Target& target : targets_) {
        const QString label = QString::fromStdString(setup.label(target.name));
        auto* button = new QPushButton(withoutKey(label), row);
        setRole(button, "target");
        button->setCheckable(true);
        button->setAccessibleName(label);
        group->addButton(button);
        // Screen readers announce an exclusive button as a radio button.
        button->setAutoExclusive(true);
        flow->addWidget(button);
        targetButtons_.push_back(button);
        connect(button, &QPushButton::toggled, this, &LessonAskCard::edited);
    }
    // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): their parents own them.
    column_->addWidget(row);
}

void LessonAskCard::addNumberField() {
    constexpr int maxDigits = 12;
    number_ = new QLineEdit(this);
    setRole(number_, "answer");
    number_->setAccessibleName(tr("Your answer"));
    number_->setPlaceholderText(tr("Enter a number"));
    number_->setMaxLength(maxDigits);
    column_->addWidget(number_);
    connect(number_, &QLineEdit::textChanged, this, &LessonAskCard::edited);
    connect(number_, &QLineEdit::returnPressed, this, &LessonAskCard::submitted);
}

void LessonAskCard::addLinks(bool canReplay, const FollowLink& follow) {
    links_ = new QWidget(this);
    auto* row = new LessonFlowLayout(links_, look_.pixels(14));
    connect(addLink(*row, tr("I’m not sure, show me")), &QPushButton::clicked, this,
            &LessonAskCard::skipped);
    column_->addWidget(links_);
    if (!ask_.hint.empty()) {
        QLabel* hint = lessonLabel(ask_.hint, look_, follow, this);
        setRole(hint, "notice");
        column_->addWidget(hint);
        hint->hide();
        QPushButton* link = addLink(*row, tr("Hint"));
        connect(link, &QPushButton::clicked, this, [this, hint, link] {
            hint->show();
            hint->setFocus();
            link->hide();
            Q_EMIT resized();
        });
    }
    if (canReplay)
        connect(addLink(*row, tr("Replay")), &QPushButton::clicked, this,
                &LessonAskCard::replayAsked);
}

bool LessonAskCard::takeClick(const QString& markId) {
    for (std::size_t at = 0; at < targets_.size(); ++at) {
        if (!targets_[at].isHitAt(markId.toStdString())) continue;
        targetButtons_[at]->setChecked(true);
        return true;
    }
    return false;
}

lesson::Answer LessonAskCard::answer() const {
    lesson::Answer answer;
    if (number_) answer.typed = session::typedNumber(number_->text().trimmed().toStdString());
    for (std::size_t at = 0; at < targets_.size(); ++at) {
        if (targetButtons_[at]->isChecked()) answer.typed = targets_[at].name;
    }
    if (ask_.kind == AskKind::order) return {order_, {}};
    for (std::size_t at = 0; at < choices_.size(); ++at) {
        if (choices_[at]->isChecked()) answer.picked.push_back(at);
    }
    return answer;
}

bool LessonAskCard::hasAnswer() const { return session::isCompleteAnswer(ask_, answer()); }

void LessonAskCard::focusInput() {
    if (number_) return number_->setFocus();
    if (!targetButtons_.empty()) return targetButtons_.front()->setFocus();
    if (!choices_.empty()) choices_[lesson::shownOrder(ask_).front()]->setFocus();
}

void LessonAskCard::lock() {
    if (links_->isHidden()) return;
    for (QAbstractButton* button : findChildren<QAbstractButton*>())
        button->setEnabled(false);
    if (number_) number_->setEnabled(false);
    // The note takes the links' place and height, so that nothing moves.
    QLabel* note = plainLabel(tr("Watch the diagram to see what happens."), "small", nullptr, this);
    note->setMinimumHeight(links_->height());
    column_->insertWidget(column_->indexOf(links_), note);
    links_->hide();
    note->show();
}

}  // namespace lockstep::window

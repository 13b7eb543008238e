// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/ask_card.h"

#include <QButtonGroup>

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
    auto* link = makeButton(text, "inline", layout.parentWidget());
    link->setCursor(Qt::PointingHandCursor);
    addShown(layout, link);
    return link;
}

LessonAskCard::LessonAskCard(session::PageController& page, const Look& look,
                             const FollowLink& follow, QWidget* parent)
    : TaskCard(parent),
      page_(page),
      ask_(*page.screens()->ask()),
      look_(look),
      column_(columnIn(this)) {
    setAccessibleName(tr("Question: %1").arg(plainOf(ask_.text)));
    column_->addWidget(questionLabel(ask_.text, look_, follow, this));
    if (const std::string how = session::instructionFor(ask_.kind); !how.empty())
        column_->addWidget(plainLabel(QString::fromStdString(how), "small", nullptr, this));
    if (ask_.kind == AskKind::number) {
        addNumberField();
    } else if (ask_.kind == AskKind::click) {
        addTargets(page.screens()->run().setup());
    } else {
        addChoices();
    }
    addLinks(follow);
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
        connect(choice, &QAbstractButton::toggled, this, [this, at, isMany](bool isPicked) {
            if (isPicked || isMany) page_.pick(at);
        });
    }
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): the card owns the group.

void LessonAskCard::addTargets(const Setup& setup) {
    auto* row = new QWidget(this);
    auto* flow = new LessonFlowLayout(row, look_.pixels(6));
    auto* group = new QButtonGroup(this);
    for (const lesson::Target& target : page_.task().targets()) {
        const QString label = QString::fromStdString(setup.label(target.name));
        auto* button = makeButton(withoutKey(label), "target", row);
        button->setCheckable(true);
        button->setAccessibleName(label);
        group->addButton(button);
        // Screen readers announce an exclusive button as a radio button.
        button->setAutoExclusive(true);
        flow->addWidget(button);
        connect(button, &QPushButton::toggled, this, [this, at = targetButtons_.size()](bool isOn) {
            if (isOn) page_.pick(at);
        });
        targetButtons_.push_back(button);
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
    connect(number_, &QLineEdit::textChanged, this,
            [this](const QString& text) { page_.type(text.toStdString()); });
    connect(number_, &QLineEdit::returnPressed, this, [this] { page_.submit(); });
}

void LessonAskCard::addLinks(const FollowLink& follow) {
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
    if (page_.view().canReplay)
        connect(addLink(*row, tr("Replay")), &QPushButton::clicked, this,
                [this] { page_.replay(); });
}

void LessonAskCard::refresh() {
    for (std::size_t at = 0; at < targetButtons_.size(); ++at)
        if (page_.task().rankOf(at) > 0) targetButtons_[at]->setChecked(true);
    for (std::size_t at = 0; ask_.kind == AskKind::order && at < choices_.size(); ++at)
        choices_[at]->setNumber(page_.task().rankOf(at));
    if (page_.screens()->isAnswered()) lock();
}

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

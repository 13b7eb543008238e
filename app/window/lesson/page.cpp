// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/page.h"

#include <QKeyEvent>
#include <QPointer>
#include <QScrollBar>

#include <cmath>
#include <utility>
#include "window/hand_in/confirm_forfeit.h"
#include "window/lesson/task_bar.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

LessonPage::LessonPage(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      controller_(session.simulation(), [this] { return showsScenes_ && !look_.reducedMotion(); }),
      follow_([this](lesson::LinkKind kind, const QString& target) { follow(kind, target); }),
      splitter_(new QSplitter(Qt::Vertical, this)),
      content_(new LessonScreen(look, follow_, splitter_)),
      footer_(new LessonFooter(look, this)) {
    splitter_->setChildrenCollapsible(false);
    splitter_->setHandleWidth(1);
    QVBoxLayout* column = columnIn(this);
    addToBox(column, {{splitter_, 1}, footer_});
    buildTerm();
    connect(footer_->back(), &QPushButton::clicked, this, [this] { controller_.goBack(); });
    connect(footer_->skip(), &QPushButton::clicked, this, [this] { controller_.advance(); });
    connect(footer_->primary(), &QPushButton::clicked, this,
            [this] { controller_.pressPrimary(); });
    connect(footer_->secondary(), &QPushButton::clicked, this, &LessonPage::pressSecondary);
    controller_.changed.subscribe([this](auto change) { showChange(change); });
    controller_.itemHighlighted.subscribe(
        [this](const std::string& item) { session_.pointAt({QString::fromStdString(item)}); });
    session_.diagram().lastBlankLeft.subscribe([button = QPointer(footer_->primary())] {
        if (button && button->isVisible()) button->setFocus(Qt::TabFocusReason);
    });
    tick_.setSingleShot(true);
    connect(&tick_, &QTimer::timeout, this, [this] {
        controller_.tick(tick_.interval() / 1000.0);
        scheduleTick();
    });
    connect(&session_, &Session::moved, this, &LessonPage::scheduleTick);
    connect(&session_, &Session::lessonChanged, this, &LessonPage::scheduleTick);
    // Also sent when the last step has stopped moving.
    connect(&session_, &Session::cueChanged, this, &LessonPage::scheduleTick);
    // Queued, so that everything on the screen has its new size first.
    connect(
        &look_, &Look::changed, this, [this] { fit(); }, Qt::QueuedConnection);
}

void LessonPage::scheduleTick() {
    const std::optional<double> delay = controller_.secondsUntilTick();
    if (delay && (*delay == 0 || !tick_.isActive()))
        tick_.start(static_cast<int>(std::ceil(*delay * 1000)));
}

void LessonPage::buildTerm() {
    term_ = new QFrame(this);
    setRole(term_, "term");
    auto* row = rowIn(term_, {20, 12, 12, 12}, -1);
    termText_ = new QLabel(term_);
    termText_->setWordWrap(true);
    termText_->setTextFormat(Qt::RichText);
    followLinksIn(*termText_, follow_);
    termClose_ = makeButton(tr("Close"), "link", term_);
    connect(termClose_, &QPushButton::clicked, term_, &QWidget::hide);
    row->addWidget(termText_, 1);
    row->addWidget(termClose_, 0, Qt::AlignTop);
    term_->hide();
    addAboveFooter(term_);
}

void LessonPage::follow(lesson::LinkKind kind, const QString& target) {
    if (kind == lesson::LinkKind::code) return Q_EMIT codeAsked(target);
    if (kind != lesson::LinkKind::term) return controller_.followLink(kind, target.toStdString());
    const lesson::Term* term = controller_.lesson()->findTerm(target.toStdString());
    if (!term) return session_.tell(tr("“%1” is not in the glossary.").arg(target));
    const QString name = QString::fromStdString(term->word);
    termText_->setText(u"<b>"_s + name.toHtmlEscaped() + u"</b> "_s + htmlOf(term->meaning, look_));
    termText_->setAccessibleName(name + u": "_s + plainOf(term->meaning));
    term_->show();
    // Closing the definition returns the focus to the link.
    if (QWidget* link = focusWidget())
        connect(termClose_, &QPushButton::clicked, link, qOverload<>(&QWidget::setFocus),
                Qt::SingleShotConnection);
    termClose_->setFocus();
    announce(*this, termText_->accessibleName());
}

void LessonPage::setGoalControls(TaskBar* controls) {
    controls_ = controls;
    controls_->setParent(this);
    controls_->hide();
}

void LessonPage::addAboveFooter(QWidget* strip) {
    auto* column = static_cast<QVBoxLayout*>(layout());
    column->insertWidget(column->indexOf(footer_), strip);
}

std::optional<std::size_t> LessonPage::task() const {
    return controller_.screens() ? controller_.screens()->task() : std::nullopt;
}

// --- Showing ------------------------------------------------------------------------------------

void LessonPage::showChange(session::PageController::Change change) {
    using Change = session::PageController::Change;
    switch (change) {
        case Change::page:
            // A widget that loses the focus would hand it to the window's first button.
            content_->title()->show();
            if (hasFocusInside()) focusTitle();
            isNewPage_ = true;
            return setCard(nullptr);
        case Change::task:
            if (card_) card_->refresh();
            return updateFooter();
        case Change::screen: showScreen(); break;
        case Change::playback: break;
    }
    term_->hide();
    Q_EMIT changed();
}

void LessonPage::showScreen() {
    const session::PageView view = controller_.view();
    const bool hadFocus = hasFocusInside();
    content_->setTitle(QString::fromStdString(view.heading));
    if (hadFocus) focusTitle();
    for (const std::string& error : view.errors)
        content_->addError(tr("This page has an error. %1").arg(QString::fromStdString(error)));
    updateCard(view);
    const bool startsAtTitle = std::exchange(isNewPage_, false);
    fit();
    content_->verticalScrollBar()->setValue(0);
    if (!hadFocus) return;
    if (startsAtTitle) return focusTitle();
    const std::vector<QWidget*> order = content_->focusOrder();
    const bool isAnswered = screen() == Screen::outcome || screen() == Screen::feedback;
    // What follows the title is new, and is what a screen reader should read.
    const std::size_t first = !content_->title()->isHidden() && order.size() > 1 ? 1 : 0;
    (isAnswered ? footer_->primary() : order[first])->setFocus();
}

void LessonPage::fit(bool keepsTask) {
    using Card = LessonScreen::Card;
    if (!controller_.lesson() || controller_.isBusy() || isNewPage_) return;
    // Strips and the code pane are temporary, so they make the screen scroll instead of splitting
    // it.
    const int footerHeight = std::max(footer_->minimumHeight(), footer_->sizeHint().height());
    content_->measure({width(), height() - footerHeight});
    controller_.layOut(
        [this](const auto& text, bool withTask) { return content_->fits(text, withTask); },
        keepsTask);
    const session::PageScreens::Text text = controller_.view().text;
    Card card = screen() == Screen::scene ? Card::upcoming : Card::shown;
    if (screen() == Screen::text)
        card = isWatching() && text.empty() ? Card::upcoming : Card::absent;
    content_->display(text, card);
    updateFooter();
    std::vector<QWidget*> order = content_->focusOrder();
    const std::vector<QWidget*> buttons = footer_->focusOrder();
    order.insert(order.end(), buttons.begin(), buttons.end());
    for (std::size_t at = 1; at < order.size(); ++at)
        setTabOrder(order[at - 1], order[at]);
}

void LessonPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

void LessonPage::updateFooter() {
    const session::Footer buttons = controller_.footer();
    // Qt would pass the focus of a button that is disabled or hidden to the next part of the
    // window.
    const bool losesFocus = (footer_->primary()->hasFocus() && !buttons.isEnabled) ||
                            (footer_->secondary()->hasFocus() && buttons.secondary.empty());
    if (losesFocus) focusTitle();
    footer_->primary()->setText(QString::fromStdString(buttons.primary));
    footer_->primary()->setEnabled(buttons.isEnabled);
    footer_->skip()->setVisible(buttons.canSkip);
    footer_->setSecondary(QString::fromStdString(buttons.secondary));
    footer_->back()->setEnabled(buttons.canGoBack);
}

// --- Cards --------------------------------------------------------------------------------------

void LessonPage::setCard(TaskCard* card) {
    if (controls_ && goalCard() && controls_->parentWidget() == card_) {
        controls_->clear();
        setGoalControls(controls_);
    }
    if (card_) card_->disconnect(this);
    card_ = card;
    content_->setCard(card);
    if (!card) return;
    card->refresh();
    // A hint or a result may push the text back to a screen of its own, but never the task.
    connect(card, &TaskCard::resized, this, [this] { fit(true); });
}

void LessonPage::updateCard(const session::PageView& view) {
    using Card = session::PageView::Card;
    const bool isSameTask = std::exchange(taskId_, view.taskId) == view.taskId;
    if (isSameTask && card_ && (view.card != Card::feedback || feedbackCard()))
        return card_->refresh();
    setCard(nullptr);
    if (view.card == Card::feedback) {
        setCard(makeFeedbackCard(isSameTask));
    } else if (view.card == Card::goal) {
        if (controls_) controls_->setGoal(controller_);
        setCard(new LessonGoalCard(controller_, controls_, look_, follow_, this));
    } else if (view.card == Card::question) {
        setCard(new LessonAskCard(controller_, look_, follow_, this));
        connect(askCard(), &LessonAskCard::skipped, this, &LessonPage::confirmReveal);
    }
}

// `isNew` is false for an answer from an earlier visit.
TaskCard* LessonPage::makeFeedbackCard(bool isNew) {
    auto* card = new LessonFeedbackCard(controller_, !isNew, look_, follow_, this);
    connect(card, &LessonFeedbackCard::replayAsked, this, [this] { controller_.replay(); });
    connect(card, &LessonFeedbackCard::beliefAsked, this, &LessonPage::beliefAsked);
    connect(card, &LessonFeedbackCard::retryAsked, this, [this] { controller_.tryAgain(); });
    connect(card, &LessonFeedbackCard::noteWritten, this,
            [this](const QString& note) { controller_.setNote(note.toStdString()); });
    if (isNew) announce(*this, card->summary());
    return card;
}

// --- Input --------------------------------------------------------------------------------------

void LessonPage::pressSecondary() {
    const QString busyLabel = QString::fromStdString(controller_.footer().busyLabel);
    if (!busyLabel.isEmpty()) {
        setCursor(Qt::WaitCursor);
        footer_->secondary()->setText(busyLabel);
        footer_->secondary()->repaint();
    }
    const bool hadAnswer = footer_->primary()->isEnabled();
    const auto runs = controller_.pressSecondary();
    unsetCursor();
    updateFooter();
    if (!hadAnswer && footer_->primary()->isEnabled()) footer_->primary()->setFocus();
    if (runs) Q_EMIT comparisonAsked(*runs);
}

void LessonPage::confirmReveal() {
    const ShelfLesson& shown = *controller_.lesson();
    const std::size_t points =
        gradedShelf_ && gradedShelf_->isAssigned(shown)
            ? session::pointsAtStake(shown, gradedShelf_->progressOf(shown), controller_.taskKey())
            : 0;
    confirmForfeit(*this, session::RevealingAction::showAnswer, points, [this, asked = taskId_] {
        // The lesson's file may have been reloaded in the meantime.
        if (asked == taskId_) controller_.reveal();
    });
}

bool LessonPage::takeClick(const QString& markId) {
    if (!controller_.pickItem(markId.toStdString())) return false;
    footer_->primary()->setFocus();
    return true;
}

bool LessonPage::confirm(const QAbstractButton& choice) {
    const bool isSelected = screen() == Screen::question && askCard()->isAncestorOf(&choice) &&
                            choice.isChecked() && choice.group();
    // A node may have more decisions to make.
    if (isSelected) askCard()->hasAnswer() ? controller_.submit() : focusFirst();
    return isSelected;
}

bool LessonPage::hasFocusInside() const { return isAncestorOf(window()->focusWidget()); }

void LessonPage::focusTitle() {
    const std::vector<QWidget*> order = content_->focusOrder();
    if (!order.empty()) order.front()->setFocus();
}

void LessonPage::focusFirst() {
    if (screen() == Screen::question && askCard()->focusInput()) return;
    if (footer_->primary()->isEnabled()) return footer_->primary()->setFocus();
    for (QWidget* widget : content_->focusOrder()) {
        if (controls_ && controls_->isAncestorOf(widget)) return widget->setFocus();
    }
    footer_->skip()->setFocus();
}

// Enter leads from what is read to what is done.
void LessonPage::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    // Text fields pass Enter on after they have handled it.
    if (!isEnter) return QWidget::keyPressEvent(event);
    if (!qobject_cast<QLineEdit*>(window()->focusWidget())) focusFirst();
}

}  // namespace lockstep::window

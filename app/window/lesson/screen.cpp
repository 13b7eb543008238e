// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/screen.h"

#include <QCoreApplication>
#include <QScrollBar>
#include <algorithm>

#include "window/widgets/roles.h"

namespace lockstep::window {

namespace {

constexpr double screenTopMargin = 4;
constexpr double screenBottomMargin = 8;
constexpr double shortTextHeight = 85;  // three lines and their gaps
constexpr double titleGap = 8;
constexpr double textGap = 10;  // in addition to titleGap

void collectFocusable(const QLayout& layout, std::vector<QWidget*>& widgets) {
    for (int at = 0; at < layout.count(); ++at) {
        QLayoutItem* item = layout.itemAt(at);
        if (const QLayout* inner = item->layout()) collectFocusable(*inner, widgets);
        QWidget* widget = item->widget();
        if (!widget || widget->isHidden()) continue;
        if (widget->focusPolicy() != Qt::NoFocus) widgets.push_back(widget);
        if (widget->layout()) collectFocusable(*widget->layout(), widgets);
    }
}

}  // namespace

void addShown(QLayout& layout, QWidget* widget) {
    layout.addWidget(widget);
    widget->show();
}

LessonScreen::LessonScreen(const Look& look, FollowLink follow, QWidget* parent)
    : QScrollArea(parent),
      look_(look),
      more_(
          makeButton(QCoreApplication::translate("LessonScreen", "More below ↓"), "quiet", this)) {
    auto* content = new QWidget(this);
    column_ = columnIn(content);
    title_ = readLabel({}, "title", nullptr, content);
    errors_ = plainLabel({}, "notice", "failed", content);
    text_ = new LessonText({}, look_, std::move(follow), content);
    waiting_ = plainLabel(QCoreApplication::translate("LessonScreen", "Watch the diagram."),
                          "muted", nullptr, content);
    for (QWidget* part : std::initializer_list<QWidget*>{title_, errors_, text_, waiting_}) {
        column_->addWidget(part);
        part->hide();
    }
    column_->addStretch(1);
    setWidget(content);
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
    keepFocusInSight(this, look_.pixels(screenBottomMargin));
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, &LessonScreen::applyMargins);
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, &LessonScreen::placeMoreButton);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &LessonScreen::placeMoreButton);
    connect(more_, &QPushButton::clicked, this, [this] {
        verticalScrollBar()->setValue(verticalScrollBar()->value() + height() * 3 / 4);
    });
    more_->setFocusPolicy(Qt::NoFocus);  // the keyboard scrolls by moving the focus
    more_->raise();
    more_->hide();
}

void LessonScreen::resizeEvent(QResizeEvent* event) {
    QScrollArea::resizeEvent(event);
    placeMoreButton();
}

// A scroll bar alone is easy to miss when the fold falls between two choices or buttons.
void LessonScreen::placeMoreButton() {
    const int margin = look_.pixels(screenBottomMargin);
    more_->setVisible(verticalScrollBar()->maximum() - verticalScrollBar()->value() > margin);
    more_->adjustSize();
    more_->move((width() - more_->width()) / 2, height() - more_->height() - margin / 2);
}

// A scroll bar takes its space from the margin, so that the text does not rewrap when it appears.
void LessonScreen::applyMargins() {
    const QScrollBar& bar = *verticalScrollBar();
    const int side = lessonMargin(look_);
    column_->setContentsMargins(side, look_.pixels(screenTopMargin),
                                side - (bar.maximum() > 0 ? bar.sizeHint().width() : 0),
                                look_.pixels(screenBottomMargin));
    column_->setSpacing(look_.pixels(titleGap));
}

void LessonScreen::setTitle(const QString& title) {
    title_->setText(title);
    title_->show();
    errors_->clear();
    errors_->hide();
}

void LessonScreen::addError(const QString& message) {
    errors_->setText((errors_->text() + u'\n' + message).trimmed());
    errors_->show();
}

void LessonScreen::setCard(TaskCard* card) {
    if (card_) {
        column_->removeWidget(card_);
        card_->hide();
        card_->deleteLater();
    }
    card_ = card;
    if (!card_) return;
    column_->insertWidget(column_->count() - 1, card_);
    card_->hide();
}

int LessonScreen::measureCard(TaskCard::Density density) {
    card_->setDensity(density);
    // Qt would discard its cached sizes one level per pass of the event loop.
    for (QWidget* widget : card_->findChildren<QWidget*>())
        widget->updateGeometry();
    for (QLayout* layout : card_->findChildren<QLayout*>())
        layout->invalidate();
    card_->updateGeometry();
    return card_->heightForWidth(room_.width());
}

void LessonScreen::measure(QSize room) {
    applyMargins();
    room_ = room - QSize(2 * lessonMargin(look_),
                         look_.pixels(screenTopMargin) + look_.pixels(screenBottomMargin));
    title_->ensurePolished();
    if (!card_) return;
    card_->ensurePolished();
    card_->setContentsMargins(0, 0, 0, 0);
    compactHeight_ = measureCard(TaskCard::Density::compact);
    reducedHeight_ = measureCard(TaskCard::Density::reduced);
    fullHeight_ = measureCard(TaskCard::Density::full);
}

int LessonScreen::heightAboveCard(const Text& text) const {
    const int gap = column_->spacing();
    int height = title_->heightForWidth(room_.width()) + gap;
    if (!errors_->isHidden()) height += errors_->heightForWidth(room_.width()) + gap;
    if (!text.empty()) height += text_->heightOf(text, room_.width()) + gap + look_.pixels(textGap);
    return height;
}

bool LessonScreen::fits(const Text& text, bool withCard) const {
    const int above = heightAboveCard(text);
    if (!withCard || !card_) return above <= room_.height();
    // A few lines are not worth a screen of their own.
    const bool isShort = above - heightAboveCard({}) <= look_.pixels(shortTextHeight);
    const bool mayBeCompact = isShort || card_->needsText();
    return above + (mayBeCompact ? compactHeight_ : reducedHeight_) <= room_.height();
}

void LessonScreen::display(const Text& text, Card card) {
    text_->setNodes(text);
    text_->setVisible(!text.empty());
    waiting_->setVisible(card == Card::upcoming);
    // As a last resort before scrolling, the card gets the title's space.
    const bool needsTitleSpace =
        card == Card::shown && !fits(text, true) && compactHeight_ <= room_.height();
    title_->setVisible(!needsTitleSpace);
    if (!card_) return;
    const int left = room_.height() - heightAboveCard(text);
    card_->setDensity(fullHeight_ <= left      ? TaskCard::Density::full
                      : reducedHeight_ <= left ? TaskCard::Density::reduced
                                               : TaskCard::Density::compact);
    card_->setContentsMargins(0, text.empty() ? 0 : look_.pixels(textGap), 0, 0);
    card_->setVisible(card == Card::shown);
}

std::vector<QWidget*> LessonScreen::focusOrder() const {
    std::vector<QWidget*> widgets;
    collectFocusable(*column_, widgets);
    return widgets;
}

}  // namespace lockstep::window

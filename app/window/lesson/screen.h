// SPDX-License-Identifier: GPL-3.0-or-later
// One screen of a lesson: a title, text and a card. It measures what fits, and scrolls only if
// nothing does, as in a small window or with large text.
#pragma once

#include <QLabel>
#include <QScrollArea>
#include <QVBoxLayout>
#include <vector>

#include <QPushButton>
#include "window/lesson/task_card.h"
#include "window/lesson/text.h"

namespace lockstep::window {

// The space to the left and right of everything in a lesson's column.
inline int lessonMargin(const Look& look) { return look.pixels(22); }

class LessonScreen final : public QScrollArea {
public:
    using Text = std::vector<lesson::Node>;
    enum class Card { absent, upcoming, shown };

    LessonScreen(const Look& look, FollowLink follow, QWidget* parent);

    // Also removes the errors.
    void setTitle(const QString& title);
    void addError(const QString& message);
    // Takes ownership, and deletes the previous card. May be null.
    void setCard(TaskCard* card);

    // Call before fits() and display(), and whenever the card has changed.
    void measure(QSize room);
    bool fits(const Text& text, bool withCard) const;
    void display(const Text& text, Card card);

    QLabel* title() { return title_; }
    // The visible widgets that take the focus, from top to bottom.
    std::vector<QWidget*> focusOrder() const;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void placeMoreButton();
    void applyMargins();
    int heightAboveCard(const Text& text) const;
    int measureCard(TaskCard::Density density);

    const Look& look_;
    QVBoxLayout* column_;
    QLabel* title_;
    QLabel* errors_;
    LessonText* text_;
    QLabel* waiting_;
    QPushButton* more_;
    TaskCard* card_ = nullptr;
    QSize room_;  // inside the margins
    int fullHeight_ = 0;
    int reducedHeight_ = 0;
    int compactHeight_ = 0;
};

// Adds a widget and shows it at once, so that the layout can be measured without an event loop.
void addShown(QLayout& layout, QWidget* widget);

}  // namespace lockstep::window

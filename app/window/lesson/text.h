// SPDX-License-Identifier: GPL-3.0-or-later
// A lesson's words on screen: its tree as HTML of our own making, in a view as high as its words.
#pragma once

#include <QLabel>
#include <QTextBrowser>
#include <functional>
#include <vector>

#include "lesson/node.h"
#include "window/look.h"

namespace lockstep::window {

// Everything in it is escaped, so that a lesson cannot smuggle markup in.
// Images are embedded, scaled down to `imageWidth` pixels or, without it, to fit a card.
QString htmlOf(const std::vector<lesson::Node>& nodes, const Look& look, int imageWidth = 0);
QString plainOf(const std::vector<lesson::Node>& nodes);

// The size of plain text whose lines break between words only.
QSize wrappedSize(const QString& text, const QFont& font, int width);

// Follows a link, "show:S3", when it is clicked or chosen by key. It is not called for web links,
// which open in the browser.
using FollowLink = std::function<void(lesson::LinkKind kind, const QString& target)>;
// For a label whose text comes from htmlOf().
void followLinksIn(QLabel& label, const FollowLink& follow);

class LessonText final : public QTextBrowser {
    Q_OBJECT

public:
    LessonText(std::vector<lesson::Node> nodes, const Look& look, FollowLink follow,
               QWidget* parent = nullptr);

    void setNodes(std::vector<lesson::Node> nodes);
    // The height that these nodes would need.
    int heightOf(const std::vector<lesson::Node>& nodes, int width) const;

    int heightForWidth(int width) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    void render();

    std::vector<lesson::Node> nodes_;
    const Look& look_;
    FollowLink follow_;
    QString html_;            // as shown
    mutable QSize measured_;  // the last result of heightForWidth()
};

// Words that the keyboard comes to, so that they are read aloud and scrolled into sight.
class ReadLabel final : public QLabel {
    Q_OBJECT

public:
    explicit ReadLabel(QWidget* parent = nullptr);

    int heightForWidth(int width) const override;

protected:
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool focusNextPrevChild(bool next) override;
};

// A plain label that the keyboard can reach, such as a title.
QLabel* readLabel(const QString& text, const char* role, const char* state, QWidget* parent);

// One sentence or two, as questions and feedback have; links work here as well.
QLabel* lessonLabel(const std::vector<lesson::Node>& nodes, const Look& look,
                    const FollowLink& follow, QWidget* parent);

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// A label for errors and notices. Its text is always plain, and unlike a QLabel it also wraps
// inside a word that is too long for a line, such as a path.
#pragma once

#include <QLabel>

namespace lockstep::window {

class MessageLabel final : public QLabel {
public:
    // `state` may be null.
    explicit MessageLabel(QWidget* parent, const char* state = nullptr, const char* role = "body");

    int heightForWidth(int width) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    int paintedWidth_ = 0;
};

}  // namespace lockstep::window

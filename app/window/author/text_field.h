// SPDX-License-Identifier: GPL-3.0-or-later
// A plain-text field that grows with its text. The document keeps the undo history.
#pragma once

#include <QTextEdit>
#include <string>

namespace lockstep::window::author {

class TextField final : public QTextEdit {
    Q_OBJECT

public:
    // A field with a minimum of one line holds one paragraph, and Enter leaves it.
    TextField(const QString& accessibleName, int minLines, QWidget* parent);

    // Does not emit edited(), and keeps the cursor if the text is the same.
    void load(const QString& text);
    // Longer text scrolls.
    void setMaxLines(int lines) { maxLines_ = lines; }

Q_SIGNALS:
    void edited(const std::string& text);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitHeight();

    int minLines_;
    int maxLines_ = 14;
    bool isLoading_ = false;
};

}  // namespace lockstep::window::author

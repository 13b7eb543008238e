// SPDX-License-Identifier: GPL-3.0-or-later
// Errors and notices that need no dialog. Each has a row of its own, with a button to close it.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QTimer>
#include <QToolButton>
#include <functional>
#include <vector>

namespace lockstep::window {

// One message. It is hidden until it has a text.
class BannerRow : public QFrame {
    Q_OBJECT

public:
    explicit BannerRow(QWidget* parent, const char* state = "warning");

    // An empty text hides the row. Once closed, it stays closed until the text changes.
    void setText(const QString& text);
    QString text() const { return label_->text(); }
    QLabel& label() { return *label_; }
    // Adds a control between the text and the close button.
    void addControl(QWidget* control);
    bool isPainted() const { return isPainted_; }

Q_SIGNALS:
    void closed();  // by the user
    void firstPainted();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QLabel* label_;
    bool isPainted_ = false;
};

// A stack of messages. A message counts as seen once it has been painted and the user has pressed a
// key or a button since. Until then, nothing replaces it.
class Banner final : public QFrame {
    Q_OBJECT

public:
    explicit Banner(QWidget* parent = nullptr);

    // Replaces the messages that were seen, and stays until it is closed or the screen changes.
    void complain(const QString& line);
    // Replaces the notices that were seen, and disappears after enough time to read it. `action`
    // labels button(), which only the latest such notice has.
    void inform(const QString& line, const QString& action = {});
    QPushButton* button() { return action_; }
    // Call when the screen changes, or when earlier errors no longer apply.
    void dismissIfSeen();
    void dismiss(const QString& line);
    void clear();
    // Of the latest message, or empty if there is none.
    QString text() const;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Message {
        BannerRow* row = nullptr;
        bool isError = false;
        bool isSeen = false;
    };

    BannerRow& add(const QString& line, bool isError);
    void removeIf(const std::function<bool(const Message&)>& isGone);

    QPushButton* action_;
    std::vector<Message> messages_;
};

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// The editor's left column: the duration, a thumbnail for each stop, and the buttons that add one.
#pragma once

#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QWidget>

namespace lockstep::window::author {

class Editor;
class Files;

class StopList final : public QWidget {
    Q_OBJECT

public:
    StopList(Editor& editor, Files& files);

private:
    void addActions();
    QLayout* buildHeader();
    void showDuration();
    void rebuild();
    void describe(int row);

    Editor& editor_;
    QLabel* count_;
    QLineEdit* minutes_;
    QListWidget* list_;
};

}  // namespace lockstep::window::author

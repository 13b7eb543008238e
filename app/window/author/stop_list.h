// SPDX-License-Identifier: GPL-3.0-or-later
// The editor's left column: a thumbnail for each stop, and the button that adds one.
#pragma once

#include <QLabel>
#include <QListWidget>
#include <QWidget>

namespace lockstep::window::author {

class Editor;

class StopList final : public QWidget {
    Q_OBJECT

public:
    explicit StopList(Editor& editor);

private:
    void addActions();
    void rebuild();
    void describe(int row);

    Editor& editor_;
    QLabel* count_;
    QListWidget* list_;
};

}  // namespace lockstep::window::author

// SPDX-License-Identifier: GPL-3.0-or-later
// Decides who gets a key when the window and the widget with the focus both want it.
#pragma once

#include <QKeyEvent>
#include <QKeySequence>
#include <QObject>
#include <functional>
#include <vector>

#include "window/widgets/double_click_guard.h"
#include "window/widgets/focus_return.h"

namespace lockstep::window {

class Commands;
class LessonPage;
class Sheets;
class Workspace;

class FocusKeys final : public QObject {
public:
    // Filters the events of the whole application. Enter confirms an answer on one of the `pages`.
    FocusKeys(const Commands& commands, const Sheets& sheets, Workspace& workspace,
              std::vector<LessonPage*> pages);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool isIgnoredShortcut(const QKeySequence& keys) const;
    bool pressEnter(QWidget& widget, const QKeyEvent& key);

    const Commands& commands_;
    const Sheets& sheets_;
    Workspace& workspace_;
    std::vector<LessonPage*> pages_;
    const QObject* clicked_ = nullptr;  // has the keyboard by the mouse; only compared
    FocusReturn focusReturn_;
    DoubleClickGuard doubleClickGuard_;
};

// Moves the focus to the next area that accepts it, or to the previous one if `by` is -1.
void focusNextArea(const std::vector<QWidget*>& areas, int by,
                   const std::function<void(QWidget*)>& bringForward);

}  // namespace lockstep::window

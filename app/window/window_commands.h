// SPDX-License-Identifier: GPL-3.0-or-later
// What the main window can be told to do, and by which keys; with its menu, and the sheets that
// some of it opens.
#pragma once

#include "theme/theme.h"
#include "window/commands.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class Author;
class LessonPanel;
class MainWindow;
class Sheets;
class Workspace;

class WindowCommands final : public Commands {
    Q_OBJECT

public:
    // Of this window, whose parts are there by then.
    explicit WindowCommands(MainWindow& window);

private:
    void addRunCommands();
    void addActCommands();
    void addViewCommands();
    void addLookCommands();
    void addLessonCommands();
    void addTeachCommands();
    void addFileCommands();
    void addHelpCommands();
    void addRefusals();
    void allowLessonKeys();

    void addStop();
    void switchLessonAndOwnRun();
    QString switchRefusal() const;  // empty if it can
    void chooseTheme(theme::Choice choice);
    void changeTextSize(double by);
    void showManual();
    void toggleKeys();
    void toggleProtocol();
    void openSearch(bool atOnce);

    MainWindow& window_;
    Session& session_;
    Look& look_;
    Workspace& workspace_;
    LessonPanel& lessons_;
    Sheets& sheets_;
    Author& author_;
};

}  // namespace lockstep::window

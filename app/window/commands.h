// SPDX-License-Identifier: GPL-3.0-or-later
// Commands of a window, each with its words, its group and its keys: menu, key list and shortcuts
// are one list.
#pragma once

#include <QAction>
#include <QMenu>
#include <QObject>
#include <functional>
#include <vector>

namespace lockstep::window {

struct Command {
    QString id;     // "step"
    QString group;  // "Run"
    QAction* action = nullptr;
    QString keys;   // as the list of keys shows them
    QString words;  // "Step"
    bool needsRun = false;
    bool worksOverSheet = false;            // goes on while a sheet covers the run
    std::function<QString()> refusal = {};  // why it cannot be done now; empty if it can
    // What the menu has below it: filled whenever it is opened.
    QString submenu = {};
    std::function<void(QMenu&)> fillSubmenu = {};
    // A lesson ignores a command's letter key unless this returns true.
    std::function<bool()> appliesInLesson = {};
    bool worksInSetUp = false;  // although it needs a run
};

class Commands : public QObject {
public:
    explicit Commands(QWidget* window) : QObject(window), window_(window) {}

    QAction* find(const QString& id) const;
    QString keysOf(const QString& id) const;  // as the list of keys shows them
    const std::vector<Command>& all() const { return all_; }
    // Without a run there is nothing to step, cut or save; what a sheet covers keeps still.
    void enable(bool hasRun, bool isCovered, bool isSettingUp);
    bool isIgnoredInLesson(const QKeySequence& keys) const;

protected:
    // What is added from here on belongs to it, and may need a run: grey on the start page.
    void beginGroup(const QString& title, bool needsRun);
    QAction* add(const QString& id, const QString& words, const QStringList& keys,
                 std::function<void()> work);
    void addSubmenu(const QString& title, std::function<void(QMenu&)> fill);
    void refuse(const QStringList& ids, const std::function<QString()>& refusal);
    void workOverSheet(const QStringList& ids);
    void workInSetUp(const QStringList& ids);
    void allowInLesson(const QStringList& ids, const std::function<bool()>& applies);
    // A menu of each group; what is grey says why.
    QMenu* makeMenu(const std::function<bool()>& hasRun);

private:
    // Grey with its reason, as long as a menu shows the group. Not always: a key that does nothing
    // would say nothing, while what it asks for answers in words.
    void showRefusals(const QString& group, bool shown);

    QWidget* window_;
    QString group_;
    bool needsRun_ = false;
    bool isSettingUp_ = false;
    std::vector<Command> all_;
};

}  // namespace lockstep::window

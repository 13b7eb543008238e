// SPDX-License-Identifier: GPL-3.0-or-later
// What a lesson's goal needs at hand: a button for each action, the dials and rules it is about,
// time that passes. Whom an action concerns is asked in the same row, or clicked in the picture.
#pragma once

#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QWidget>
#include <functional>
#include <vector>

#include "kernel/offers.h"
#include "lesson/tools.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class ActionMenus;
class DialEditor;
class LessonFlowLayout;

class TaskBar final : public QWidget {
    Q_OBJECT

public:
    TaskBar(Session& session, const Look& look, ActionMenus& menus, QWidget* parent = nullptr);

    // The tools of a page, which keep their room from its beginning, so that the picture does not
    // shrink when the goal comes.
    void setTools(const std::vector<lesson::Tool>& tools);
    bool hasTools() const { return !tools_.empty(); }
    // Whether the goal is there.
    void setOpen(bool open);
    bool isOpen() const { return open_; }

    // Takes a click on the stage, if somebody is asked for.
    bool takeMark(const QString& markId);
    bool isAsking() const { return !choices_.empty(); }
    // The button with these words, of the tools or of what is asked; null if there is none.
    QPushButton* button(const QString& words) const;
    // The words of the tool that does this.
    QString labelOf(const Action& action) const;
    DialEditor* editor(const QString& dial) const;

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Choice {
        QString name;
        QString mark;  // on the stage
        QString refusal;
        std::function<void()> take;
    };

    QWidget* widgetFor(const lesson::Tool& tool);
    QPushButton* addButton(const QString& words, const QString& tip, std::function<void()> work);
    QWidget* flawButton(std::size_t index);
    QWidget* dialEditor(std::size_t index);
    void refresh();
    void begin(Verb verb);
    Offer offerAt(ServerId id, Verb verb) const;
    void beginAtServer(Verb verb);
    void performOrAskWhereTo(const Offer& offer);
    void beginAtMessage(Verb verb);
    void beginAtLink();
    void beginPartition();
    void askForServer(const QString& question, const std::function<Choice(ServerId)>& choiceFor);
    void ask(const QString& question, std::vector<Choice> choices);
    QWidget* listOfOthers();
    void endAsking();
    void perform(const Offer& offer);
    void play(const QString& line);
    QString labelOf(Verb verb) const;

    Session& session_;
    const Look& look_;
    ActionMenus& menus_;
    std::vector<lesson::Tool> tools_;
    QWidget* row_;
    LessonFlowLayout* flow_;
    QWidget* asking_;
    LessonFlowLayout* askingFlow_;
    std::vector<std::pair<std::size_t, DialEditor*>> editors_;  // with the dial's place
    std::vector<std::pair<std::size_t, QPushButton*>> flaws_;
    std::vector<Choice> choices_;
    QPointer<QWidget> asker_;  // has the keyboard again when the choices are gone
    bool open_ = false;
};

}  // namespace lockstep::window

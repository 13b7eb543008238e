// SPDX-License-Identifier: GPL-3.0-or-later
// The editor's three horizontal strips.
#pragma once

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QWidget>
#include <string>
#include <vector>

namespace lockstep::window {
class Author;
}

namespace lockstep::window::author {

class Editor;
class Files;
class TextField;

// At the top: the lesson's title and kind, and the commands for the whole document.
class Toolbar final : public QWidget {
    Q_OBJECT

public:
    Toolbar(Author& author, Editor& editor, Files& files);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void addCommands(Author& author);
    void load();
    void showStatus();
    void fillProblems();
    void fit();

    Editor& editor_;
    Files& files_;
    QLineEdit* title_;
    QComboBox* kind_;
    QLabel* status_;
    QPushButton* problems_;
    QPushButton* undo_ = nullptr;
    QPushButton* redo_ = nullptr;
    std::vector<QWidget*> optional_;  // in the order in which a narrow window hides them
};

// Above the diagram: a chip for each panel, and the highlight and callout tools.
class DiagramBar final : public QWidget {
    Q_OBJECT

public:
    explicit DiagramBar(Editor& editor);

private:
    void refresh();

    Editor& editor_;
    QWidget* chipRow_;
    std::vector<std::string> names_;
    std::vector<QPushButton*> chips_;  // one for each name
    QPushButton* highlight_;
    QPushButton* callout_;
};

// Below the timeline: the selected stop's speaker notes.
class NotesBar final : public QWidget {
    Q_OBJECT

public:
    explicit NotesBar(Editor& editor);

private:
    void load();

    Editor& editor_;
    TextField* notes_;
};

}  // namespace lockstep::window::author

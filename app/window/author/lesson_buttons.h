// SPDX-License-Identifier: GPL-3.0-or-later
// The header's Edit and Present buttons, for an author who opens a file in the student's view.
#pragma once

#include <QObject>
#include <QPushButton>
#include <QString>

namespace lockstep::window {
class MainWindow;
}

namespace lockstep::window::author {

// Records that the editor saved this file, so that it gets the buttons in later sessions too.
void rememberAuthoredFile(const QString& path);

// The buttons appear for any lecture file, and for a lesson that the editor saved. Students who
// open their homework do not see them.
class LessonButtons final : public QObject {
    Q_OBJECT

public:
    explicit LessonButtons(MainWindow& window);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void refresh();

    MainWindow& window_;
    QPushButton* edit_;
    QPushButton* present_;
    bool isAuthored_ = false;
};

}  // namespace lockstep::window::author

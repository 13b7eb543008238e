// SPDX-License-Identifier: GPL-3.0-or-later
// The header's Edit and Present buttons, for an author who opens a file in the student's view.
#pragma once

#include <QObject>
#include <QPushButton>
#include <QString>

namespace lockstep::window {
class HeaderBar;
class LessonPanel;
class Presenting;
class Workspace;
}  // namespace lockstep::window

namespace lockstep::window::author {

// Records that the editor saved this file, so that it gets the buttons in later sessions too.
void rememberAuthoredFile(const QString& path);

// The buttons appear for any lecture file, and for a lesson that the editor saved. Students who
// open their homework do not see them.
class LessonButtons final : public QObject {
    Q_OBJECT

public:
    // The header owns this object.
    LessonButtons(HeaderBar& header, Workspace& workspace, const LessonPanel& lessons,
                  Presenting& presenting);

Q_SIGNALS:
    void editRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void refresh();

    const Workspace& workspace_;
    QPushButton* edit_;
    QPushButton* present_;
    bool isAuthored_ = false;
};

}  // namespace lockstep::window::author

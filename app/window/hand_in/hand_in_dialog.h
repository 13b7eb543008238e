// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for the student's name, and saves the results file that they upload to their teacher.
#pragma once

#include <QDialog>
#include <QString>
#include <memory>
#include <vector>

#include "grading/results_file.h"
#include "session/library/shelf.h"

class QButtonGroup;
class QLabel;
class QLineEdit;
class QPushButton;

namespace lockstep::window {

class HandInDialog final : public QDialog {
    Q_OBJECT

public:
    // A course or a single lesson.
    struct Scope {
        QString title;
        session::ShelfLessons lessons;
    };

    // Offers a choice if there is more than one scope. Reads the saved progress from the shelf,
    // which must outlive the dialog.
    HandInDialog(const session::LessonShelf& shelf, std::vector<Scope> scopes, QWidget* parent);

    // Writes the file, remembers the student and closes the dialog. On failure, it shows the error
    // and returns false.
    bool saveAs(QString path);
    QString suggestedFileName() const;

Q_SIGNALS:
    void saved(const QString& path);

private:
    const Scope& scope() const;
    grading::Student student() const;
    grading::Submission submission() const;
    QLayout* buildForm();
    void describeWork();
    bool showError(const QString& error);
    void chooseFile();

    const session::LessonShelf& shelf_;
    std::vector<Scope> scopes_;
    QButtonGroup* scopeButtons_;
    QLineEdit* name_;
    QLineEdit* id_;
    QLabel* summary_;
    QLabel* error_;
    QPushButton* save_ = nullptr;
};

// These open a window-modal dialog that deletes itself when it closes. For a lesson that belongs to
// a course, the student chooses between the whole course and that lesson.
HandInDialog* openHandIn(const session::LessonShelf& shelf, const session::ShelfCourse& course,
                         QWidget* parent);
HandInDialog* openHandIn(const session::LessonShelf& shelf,
                         const std::shared_ptr<const session::ShelfLesson>& lesson,
                         QWidget* parent);

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// Grades a class: asks for the files, grades them on a worker thread and shows the results.
#pragma once

#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QStackedLayout>
#include <QTimer>
#include <QWidget>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "catalog/catalog.h"
#include "io/record_file.h"
#include "session/library/shelf.h"
#include "window/look.h"

namespace lockstep::grades {
class GradeController;
class Pipeline;
}  // namespace lockstep::grades

namespace lockstep::window {

class Banner;
class GradeInputs;
class GradeNotices;
class GradeResults;

class GradeWindow final : public QWidget {
    Q_OBJECT

public:
    // Opens the window, or raises it if it is open. It deletes itself when it is closed, and asks
    // before `parent` closes with unsaved decisions. File dialogs start in `folder`.
    static GradeWindow* open(const Look& look, const Catalog& catalog,
                             const session::LessonShelf& shelf, const QString& folder,
                             QWidget* parent, const std::string& courseKey = {});
    ~GradeWindow() override;

    // Selects the pack that the teacher last worked on, unless a course is already selected.
    void suggestPack(const QString& path);
    bool isGrading() const { return pipeline_ != nullptr; }

protected:
    void closeEvent(QCloseEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    GradeWindow(const Look& look, const Catalog& catalog, const session::LessonShelf& shelf,
                GradeInputs* inputs, QWidget* parent);

    QWidget* buildForm();
    void start();
    void continueGrading();
    void autosave();
    void finish(const std::string& error);
    void showResults(grades::GradeController controller);
    void refreshForm();
    void showProgress();
    void showError(const QString& error);
    // Asks about decisions that are not in the saved grades, and returns true if there are any.
    bool blocksClosing(QWidget* closing);
    void confirmDiscard(const QString& question, const QString& action,
                        const std::function<void()>& proceed);

    const Look& look_;
    const Catalog& catalog_;
    const session::LessonShelf& shelf_;
    // The title, inputs and options of the class that was graded last; empty if there is none.
    std::vector<io::Record> lastClass_;
    QStackedLayout* pages_;
    GradeInputs* inputs_;
    GradeResults* results_ = nullptr;
    Banner* banner_ = nullptr;
    GradeNotices* rejected_ = nullptr;
    QLabel* activity_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QPushButton* return_ = nullptr;
    QPushButton* continue_ = nullptr;
    QPushButton* cancel_ = nullptr;
    QPushButton* grade_ = nullptr;
    QTimer poll_;
    std::unique_ptr<grades::Pipeline> pipeline_;  // only while the worker runs
    std::thread worker_;
};

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// The left column while learning: the lesson's page, and at its end the report.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QPointer>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>
#include <QStackedWidget>
#include <QTimer>
#include <QWidget>
#include <memory>
#include <vector>

#include "lesson/tools.h"
#include "window/lesson/shelf.h"
#include "window/lesson/text.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class LessonPage;
class LessonReport;

class LessonPanel final : public QWidget {
    Q_OBJECT

public:
    LessonPanel(Session& session, const Look& look, QWidget* parent = nullptr);
    // With a folder of its own for the progress, for tests.
    LessonPanel(Session& session, const Look& look, const QString& progressFolder,
                QWidget* parent = nullptr);
    ~LessonPanel() override;

    // A lesson of the program, where one left it; says why not, if it cannot.
    QString openLesson(const QString& id);
    // A lesson's file. What is wrong with it comes back in one line, with its place.
    QString openFile(const QString& path);
    // Asks for the page with all lessons.
    void showLessons();
    // Where a page is read from.
    void focusTitle();
    // The keyboard goes on in the page: at its first question, or at what leads on.
    void focusPage();

    // True if a question took the click on this mark, "server/S3".
    bool takeClick(const QString& markId);

    // A place below the text, for what it points at; `beside` is hidden until it is needed.
    void setAside(QWidget* beside);
    void showAside();

    // From now on what sets a page's scene is played before its first question.
    void showScenes();

    bool hasLesson() const { return lesson_ != nullptr; }
    const std::shared_ptr<const ShelfLesson>& lesson() const { return lesson_; }
    std::size_t pageNumber() const { return page_; }  // from 0
    LessonPage& page() { return *pageView_; }
    // What is shown once the last page is done.
    LessonReport& report() { return *report_; }
    bool showsReport() const { return stack_->currentIndex() == 1; }
    const LessonShelf& shelf() const { return shelf_; }
    QPushButton* backButton() { return back_; }
    QPushButton* nextButton() { return next_; }

Q_SIGNALS:
    // The page with all lessons: at the one that is open, if there is one.
    void lessonsAsked(const QString& topic, const QString& lesson);
    // "raft/election#grant-vote": a rule to be shown.
    void codeAsked(const QString& link);
    // What the goals of the page need at hand, and whether one has come yet.
    void toolsChanged(const std::vector<lockstep::lesson::Tool>& tools, bool open);
    // Something happens in the picture that the page is about; or it is over.
    void watching(bool isGoingOn);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void build();
    QWidget* buildHead();
    QWidget* buildLeftNote();
    QWidget* buildTerm();
    QWidget* buildSceneNote();
    QWidget* buildFoot();
    void lookAhead();
    void noticeQuestion();
    void begin(std::shared_ptr<const ShelfLesson> lesson);
    void openPage(std::size_t page);
    void tryAgain(std::size_t page, std::size_t piece);
    void turn(int by);
    void finish();
    const ShelfLesson* lessonAfter() const;
    void refresh();
    void keep();
    void follow(lesson::LinkKind kind, const QString& target);
    void showTerm(const QString& word);
    void reveal(QWidget* widget);
    void scrollToNews();
    void orderKeys();

    Session& session_;
    const Look& look_;
    LessonShelf shelf_;
    std::shared_ptr<const ShelfLesson> lesson_;
    lesson::Progress progress_;
    lesson::Progress kept_;  // as it stood in the file last
    std::size_t page_ = 0;
    std::vector<lesson::Tool> tools_;  // of the page
    bool toldThatItCannotKeep_ = false;
    bool wasWatching_ = false;
    // What has come since the page was last scrolled to what is new.
    QPointer<QWidget> firstNews_;
    QPointer<QWidget> lastNews_;
    bool newsHadFocus_ = false;
    QTimer newsTimer_;

    QStackedWidget* stack_ = nullptr;
    LessonReport* report_ = nullptr;
    QWidget* lessonView_ = nullptr;
    QSplitter* text_ = nullptr;  // the page, and what it points at
    QScrollArea* scroll_ = nullptr;
    QScrollArea* reportScroll_ = nullptr;
    LessonPage* pageView_ = nullptr;
    QWidget* head_ = nullptr;
    QLabel* title_ = nullptr;
    QLabel* count_ = nullptr;
    QProgressBar* bar_ = nullptr;
    QFrame* leftNote_ = nullptr;
    QPushButton* return_ = nullptr;
    QFrame* sceneNote_ = nullptr;
    QFrame* term_ = nullptr;
    QLabel* termText_ = nullptr;
    QPushButton* termClose_ = nullptr;
    QPushButton* back_ = nullptr;
    QPushButton* all_ = nullptr;
    QPushButton* next_ = nullptr;
};

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// Draws a session::PageController's view above a fixed footer, and passes it the learner's input.
#pragma once

#include <QSplitter>
#include <QTimer>
#include <QWidget>
#include <optional>

#include "session/lesson/page_controller.h"
#include "window/lesson/ask_card.h"
#include "window/lesson/feedback_card.h"
#include "window/lesson/footer.h"
#include "window/lesson/goal_card.h"
#include "window/lesson/screen.h"
#include "window/lesson/shelf.h"
#include "window/session.h"

namespace lockstep::window {

class LessonPage final : public QWidget {
    Q_OBJECT

public:
    using Screen = session::PageScreens::Screen;

    LessonPage(Session& session, const Look& look, QWidget* parent = nullptr);

    session::PageController& controller() { return controller_; }
    // Animates the steps before a page's first question and goal buttons, unless motion is reduced.
    void showScenes(bool shows = true) { showsScenes_ = shows; }
    // The shelf whose score these answers count toward. Null in review, practice and previews.
    void setGradedShelf(const LessonShelf* shelf) { gradedShelf_ = shelf; }
    // The controls that goals show. The page takes ownership.
    void setGoalControls(TaskBar* controls);
    // Places for other widgets: a strip above the footer, and a resizable pane below the screen.
    void addAboveFooter(QWidget* strip);
    QSplitter& splitter() { return *splitter_; }

    Screen screen() const { return controller_.screen(); }
    // The piece of the current section's question or goal.
    std::optional<std::size_t> task() const;
    bool isComplete() const { return controller_.isComplete(); }
    bool isWatching() const { return controller_.isWatching(); }
    void endWatching() { controller_.skipAnimation(); }

    // Returns true if an open question takes this click on the diagram.
    bool takeClick(const QString& markId);
    // Submits the answer if this is the selected radio button; otherwise returns false.
    bool confirm(const QAbstractButton& choice);

    // Each is null unless the current section has it.
    LessonAskCard* askCard() const { return qobject_cast<LessonAskCard*>(card_); }
    LessonFeedbackCard* feedbackCard() const { return qobject_cast<LessonFeedbackCard*>(card_); }
    LessonGoalCard* goalCard() const { return qobject_cast<LessonGoalCard*>(card_); }
    LessonFooter& footer() { return *footer_; }
    LessonScreen& content() { return *content_; }

    void focusTitle();
    // Focuses what the learner uses next: the answer, a goal's controls or the primary button.
    void focusFirst();

Q_SIGNALS:
    // The screen changed, or something started or stopped playing.
    void changed();
    void comparisonAsked(const lockstep::session::ComparisonRun& comparison);
    void beliefAsked(const QString& misconception);
    void codeAsked(const QString& link);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void buildTerm();
    void follow(lesson::LinkKind kind, const QString& target);
    void showChange(session::PageController::Change change);
    void showScreen();
    void scheduleTick();
    void fit(bool keepsTask = false);
    void updateFooter();
    void updateCard(const session::PageView& view);
    void setCard(TaskCard* card);
    TaskCard* makeFeedbackCard(bool isNew);
    void pressSecondary();
    void confirmReveal();
    bool hasFocusInside() const;

    Session& session_;
    const Look& look_;
    session::PageController controller_;
    FollowLink follow_;
    QSplitter* splitter_;
    LessonScreen* content_;
    LessonFooter* footer_;
    QFrame* term_ = nullptr;
    QLabel* termText_ = nullptr;
    QPushButton* termClose_ = nullptr;
    TaskBar* controls_ = nullptr;
    TaskCard* card_ = nullptr;
    QTimer tick_;
    const LessonShelf* gradedShelf_ = nullptr;
    std::size_t taskId_ = 0;
    bool showsScenes_ = false;
    bool isNewPage_ = false;
};

}  // namespace lockstep::window

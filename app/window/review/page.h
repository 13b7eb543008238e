// SPDX-License-Identifier: GPL-3.0-or-later
// Today's review: a few questions that were answered wrongly some days ago, each with its scene.
// The same page offers unlimited practice: a course's variable questions, and "You are the node".
#pragma once

#include <QLabel>
#include <QPushButton>
#include <QWidget>
#include <cstdint>

#include "figures/catalog.h"
#include "session/practice/practice_controller.h"
#include "session/practice/review_controller.h"
#include "window/forms/form_view.h"
#include "window/lesson/page.h"
#include "window/look.h"
#include "window/review/book.h"
#include "window/review/practice_bar.h"
#include "window/session.h"

namespace lockstep::window {

class NarrationBar;
class StageView;

class ReviewPage final : public QWidget {
    Q_OBJECT

public:
    ReviewPage(ReviewBook& book, const Catalog& catalog, const figures::FigureCatalog& figures,
               const Look& look, QWidget* parent = nullptr);

    // Begins with what is due today.
    void begin() { review_.start(false); }
    // Asks a few questions from the lessons that the learner has opened, due or not.
    void practice() { review_.start(true); }
    // Shows one variant after another, and saves nothing. Returns false if the course has none.
    bool practiceCourse(const ShelfCourse& course, std::uint64_t seed);
    // Returns false if there is no such role. Leaving returns to the course, which may be empty.
    bool playRole(const std::string& key, const QString& courseKey, std::uint64_t seed);
    const session::RoleController& roles() const { return roles_; }
    // Empty during a review.
    const QString& practicedCourse() const { return courseKey_; }

    const Session& session() const { return session_; }
    LessonPage& page() { return *page_; }
    PracticeBar& bar() { return *bar_; }
    QPushButton* nextButton() { return next_; }
    QString title() const { return title_->text(); }
    QString detail() const { return origin_->text(); }

Q_SIGNALS:
    void ended();
    void beliefsAsked();
    void coursePracticeRequested();
    void rolesRequested();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    enum class Mode { review, practice, role };

    QWidget* buildScene(const figures::FigureCatalog& figures);
    QWidget* buildColumn();
    void showReview();
    void showPractice();
    void showRound();
    void showScore();
    void setSceneShown(bool shown);

    ReviewBook& book_;
    const Look& look_;
    Session session_;  // its own, so that no other run is left
    FormView forms_{session_, look_, this};
    QWidget* side_;
    LessonPage* page_;
    session::ReviewController review_;
    session::PracticeController coursePractice_;
    session::RoleController roles_;
    Mode mode_ = Mode::review;
    bool hasRoles_ = false;
    QString courseKey_;

    QWidget* scene_ = nullptr;
    QPushButton* beliefs_ = nullptr;
    QPushButton* practice_ = nullptr;
    QPushButton* exit_ = nullptr;
    QWidget* practiceOffer_ = nullptr;
    PracticeBar* bar_ = nullptr;
    StageView* stage_ = nullptr;
    NarrationBar* narration_ = nullptr;
    QLabel* count_ = nullptr;
    QLabel* title_ = nullptr;
    QLabel* origin_ = nullptr;
    QPushButton* next_ = nullptr;
};

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// Today's review: a few questions that were answered wrongly some days ago, each with its scene.
// The same page offers unlimited practice with a course's variable questions.
#pragma once

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QWidget>
#include <cstdint>
#include <memory>
#include <vector>

#include "figures/catalog.h"
#include "window/lesson/page.h"
#include "window/look.h"
#include "window/review/book.h"
#include "window/session.h"

namespace lockstep::practice {
class Sequence;
}

namespace lockstep::window {

class NarrationBar;
class StageView;

class ReviewPage final : public QWidget {
    Q_OBJECT

public:
    ReviewPage(ReviewBook& book, const Catalog& catalog, const figures::FigureCatalog& figures,
               const Look& look, QWidget* parent = nullptr);
    ~ReviewPage() override;

    // Begins with what is due today.
    void begin();
    // Asks a few questions from the lessons that the learner has opened, due or not.
    void practice();
    // Shows one variant after another, and saves nothing. Returns false if the course has none.
    bool practiceCourse(const ShelfCourse& course, std::uint64_t seed);
    // Empty during a review.
    const QString& practicedCourse() const { return courseKey_; }

    const Session& session() const { return session_; }
    LessonPage& page() { return *page_; }
    QPushButton* nextButton() { return next_; }
    QString title() const { return title_->text(); }
    QString detail() const { return origin_->text(); }

Q_SIGNALS:
    void ended();
    void beliefsAsked();
    void coursePracticeRequested();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    QWidget* buildScene(const figures::FigureCatalog& figures);
    QWidget* buildColumn();
    void ask(std::vector<lesson::ReviewQuestion> questions);
    void showNext();
    bool showNextVariant();
    void showScore();
    void showQuestion(lesson::Lesson cut, bool isLast);
    void advance();
    void showEnd();
    void setSceneShown(bool shown);
    void noticeAnswer();
    void follow(lesson::LinkKind kind, const QString& target);

    ReviewBook& book_;
    const Look& look_;
    Session session_;  // its own, so that no other run is left
    std::vector<lesson::ReviewQuestion> questions_;
    std::unique_ptr<lockstep::practice::Sequence> variants_;  // null during a review
    QString courseKey_;
    lesson::Glossary glossary_;  // of the pack that is being practiced
    std::size_t at_ = 0;         // how many were begun
    std::size_t practiceRounds_ = 0;
    int answered_ = 0;
    int right_ = 0;
    bool isAnswered_ = false;
    lesson::Progress progress_;

    QWidget* scene_ = nullptr;
    QWidget* side_ = nullptr;
    QPushButton* beliefs_ = nullptr;
    QPushButton* practice_ = nullptr;
    QPushButton* exit_ = nullptr;
    QWidget* practiceOffer_ = nullptr;
    StageView* stage_ = nullptr;
    NarrationBar* narration_ = nullptr;
    QLabel* count_ = nullptr;
    QLabel* title_ = nullptr;
    QLabel* origin_ = nullptr;
    LessonPage* page_ = nullptr;
    QPushButton* next_ = nullptr;
};

}  // namespace lockstep::window

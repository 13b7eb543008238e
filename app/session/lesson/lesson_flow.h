// SPDX-License-Identifier: GPL-3.0-or-later
// Connects a lesson to the run. A page hands over its timeline; the learner can leave it to
// experiment and then return. While a question is open, its answer is withheld.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "lesson/view.h"
#include "session/run/run.h"

namespace lockstep::session {

class PageScreens;

class LessonFlow {
public:
    explicit LessonFlow(Run& run);
    LessonFlow(const LessonFlow&) = delete;
    LessonFlow& operator=(const LessonFlow&) = delete;

    // `topic` is the lesson's own, which a page may leave for a comparison.
    void openPage(const std::string& title, std::shared_ptr<Timeline> timeline,
                  const std::string& topic = {});
    // The lesson's topic on a lesson's page, and otherwise that of the run.
    const TopicInfo& topic() const;
    const std::string& title() const { return title_; }
    bool isOpen() const { return page_.timeline != nullptr; }
    bool hasLeft() const { return isOpen() && left_; }
    bool isOnPage() const { return isOpen() && !left_; }
    bool showsPage() const { return isOpen() && run_.sharedTimeline() == page_.timeline; }
    // The run on screen is about another topic, so the lesson's text does not belong beside it.
    bool isOffTopic() const {
        return isOpen() && &run_.timeline().topic() != &page_.timeline->topic();
    }

    // --- Leaving and returning.
    // Makes the current position the one that returnToPage() goes to.
    void holdPosition();
    // On a page with a task, acting does not count as leaving.
    void setLearnerActs(bool expected) { learnerActs_ = expected; }
    bool isInGoal() const { return isOnPage() && learnerActs_; }
    void returnToPage();
    // Leaves the page without changing the run, or takes that back.
    void setLeft(bool left);
    // A presenter can act at any stop, and can change the script header.
    void presentDuring(const Lifetime& lifetime) { presenter_ = lifetime.token; }
    bool isPresenting() const { return !presenter_.expired(); }
    bool hasOwnRun() const { return ownRun_.has_value(); }
    void resumeOwnRun();
    // False for a page's run in which the learner has not acted, since the lesson can recreate it.
    bool isOwnWork() const { return run_.hasTimeline() && (!showsPage() || touched_); }

    // --- Questions.
    // The next step would answer a waiting question, so it is refused and `heldBack` is notified.
    void setQuestionWaits(bool waits) { questionWaits_ = waits; }
    // What the page wants its diagram to show. Any other run has the default view.
    void setView(const lesson::View& view);
    lesson::View view() const;
    // Sets whether a question waits or the learner acts, for the current screen.
    void follow(const PageScreens& screens);
    // The sandbox shows every panel of the page's diagram, without callouts.
    void setSandboxOpen(bool open);
    bool showsLessonDiagram() const { return showsPage() && !sandboxOpen_; }
    bool isAsking() const { return showsPage() && view_.isAsking; }
    bool showsSheet() const { return view_.work && showsLessonDiagram() && !left_; }
    // The sheet on screen if the learner can change it, or null. Valid until the view changes.
    const exercises::Work* openWork() const;
    void enterValue(std::size_t item, const std::string& value) {
        valueEntered.notify(item, value);
    }

    // The page played to its end, so that diagrams can reserve space. It is played on first use,
    // and is null unless the page's run is on screen.
    using PlayedPage = std::shared_ptr<const Timeline>;
    void setPageAhead(std::function<PlayedPage()> play);
    PlayedPage pageAhead() const;

    Notifier<LessonFlow> pageOpening;
    Notifier<LessonFlow> changed;
    Notifier<LessonFlow> viewChanged;
    Notifier<LessonFlow> heldBack;
    Notifier<LessonFlow, std::size_t, const std::string&> valueEntered;
    // The user's own work is about to be replaced.
    Notifier<LessonFlow, const LeftRun&> runLeft;

private:
    struct Position {
        std::shared_ptr<Timeline> timeline;
        RunFile file;
        int branch = 0;
        Step step = 0;
    };

    Position currentPosition() const;
    void goTo(const Position& position);
    void notifyRunLeft(const Timeline* next, LeftRun::Why why);
    void preservePageTime();
    bool holdsBack();

    Run& run_;
    std::string title_;
    const TopicInterface* topic_ = nullptr;
    Position page_;
    std::optional<Position> ownRun_;
    bool left_ = false;
    bool touched_ = false;  // the learner has acted in the page's run
    bool learnerActs_ = false;
    bool questionWaits_ = false;
    bool sandboxOpen_ = false;
    std::weak_ptr<void> presenter_;
    lesson::View view_;
    mutable std::function<PlayedPage()> playAhead_;  // empty once it has been called
    mutable PlayedPage ahead_;
};

// Plays a page to its end, including the solutions of its goals, for setPageAhead().
LessonFlow::PlayedPage playWholePage(const lesson::Lesson& lesson, std::size_t page,
                                     const Catalog& catalog);

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// Plays one page of a lesson, review or practice. Commands go in and a PageView comes out; a front
// end only measures text and draws. A command that does not apply to the screen is ignored.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "session/lesson/page_footer.h"
#include "session/library/shelf.h"
#include "session/run/simulation.h"
#include "session/task/target_picker.h"
#include "session/task/task_drafts.h"
#include "session/task/task_state.h"
#include "session/trial/comparison_run.h"

namespace lockstep::session {

// A place on a page, which is enough to show the same screen again.
struct Bookmark {
    std::size_t section = 0;
    bool atTask = false;         // skips the screens of text before the task
    bool isOnlySection = false;  // the page ends after this section
    std::string attempt = {};    // the learner's work on a goal, as script commands
};

// Opens pages, holds their answers, and decides what comes before and after each.
class PageOwner {
public:
    PageOwner() = default;
    PageOwner(const PageOwner&) = delete;
    PageOwner& operator=(const PageOwner&) = delete;
    virtual ~PageOwner() = default;

    lesson::Progress& progress() { return progress_; }
    const lesson::Progress& progress() const { return progress_; }
    virtual void saveProgress() = 0;
    virtual bool isLastPage() const = 0;
    virtual void nextPage() = 0;
    // Replaces "Continue" or "Finish" at the end of the page, unless it is empty.
    virtual std::string nextLabel() const { return {}; }
    // Unless it is empty, it replaces the heading and the text until the page's run has played.
    virtual std::string headingWhileWatching() const { return {}; }
    virtual bool hasPreviousPage() const { return false; }
    virtual void previousPage() {}
    // Shuffles the choices, unless it is 0.
    virtual std::uint64_t choiceSeed() const { return 0; }
    // Where to keep the unfinished work on the lesson that is being opened.
    virtual TaskDrafts drafts() const { return {}; }
    // In an exam, submitting only calls nextPage(), and the owner reads the answer from task().
    virtual bool defersFeedback() const { return false; }
    // What the learner has written about their answer. By default, it is part of progress().
    virtual std::string noteAt(lesson::PieceKey task) const {
        return progress_.answers.contains(task) ? progress_.answers.at(task).note : std::string();
    }
    virtual void saveNote(lesson::PieceKey task, const std::string& note) {
        if (!progress_.answers.contains(task)) return;
        progress_.answers[task].note = note;
        saveProgress();
    }

private:
    lesson::Progress progress_;
};

struct PageView {
    enum class Card { none, question, feedback, goal };

    std::string heading;
    std::vector<std::string> errors;
    Footer footer;
    PageScreens::Text text = {};
    // The section's card, which is known before its screen comes so that it can be measured.
    Card card = Card::none;
    std::size_t taskId = 0;    // changes when task() starts over
    std::size_t screenId = 0;  // changes when the learner moves to other text
    bool canReplay = false;
    std::string sheetToggle = {};  // the label for toggleSheet(); empty if it does not apply
};

class PageController {
public:
    using Screen = PageScreens::Screen;
    enum class Change {
        page,      // another page is about to open, and nothing of the previous one may be used
        screen,    // anything in the view
        task,      // only task() and the footer
        playback,  // a replay started or ended
    };

    // `animates` says whether scenes and goal buttons play in motion. Outcomes always do.
    PageController(Simulation& simulation, std::function<bool()> animates);
    PageController(const PageController&) = delete;
    PageController& operator=(const PageController&) = delete;

    // The owner must stay alive while the page is in use.
    void open(PageOwner& owner, std::shared_ptr<const ShelfLesson> lesson, std::size_t page,
              const Bookmark& place = {});

    // --- The view. view() and footer() require a lesson.
    PageView view() const;
    Footer footer() const;
    Screen screen() const { return screens_ ? screens_->screen() : Screen::text; }
    const std::shared_ptr<const ShelfLesson>& lesson() const { return lesson_; }
    // Null if the page's scenario has errors. task() and taskKey() require it.
    const PageScreens* screens() const { return screens_.get(); }
    const TaskState& task() const { return *task_; }
    lesson::PieceKey taskKey() const { return {page_, screens_->task().value_or(0)}; }
    Bookmark bookmark() const;
    // If so, offer neither a hint nor "show me".
    bool defersFeedback() const { return owner_ && owner_->defersFeedback(); }
    bool isOnlySection() const { return isOnlySection_; }
    // True once the page has no more questions to ask.
    bool isComplete() const;
    // False if the learner has left the lesson to experiment.
    bool isHere() const;
    bool isWatching() const { return watched() != nullptr; }
    // True in the middle of a command, when the view must not be read.
    bool isBusy() const { return isBusy_; }
    // Continue is ignored briefly after an outcome, since that click was meant to skip it.
    bool ignoresContinue() const { return guardSeconds_ > 0; }
    Simulation& simulation() const { return simulation_; }

    // Splits the section into screens. With `keepsTask`, a task that is on screen stays there.
    void layOut(const PageScreens::Fits& fits, bool keepsTask = false);

    // --- The footer.
    void pressPrimary();
    // Shows a goal's hint, or returns the comparison to show for "Test my answer".
    std::optional<ComparisonRun> pressSecondary();
    void advance();
    void goBack();

    // --- A question.
    void pick(std::size_t index);
    void type(const std::string& text);
    // Returns true if this item is a possible answer, and selects it. The items of another run are
    // never answers.
    bool pickItem(const std::string& markId);
    void submit();
    void reveal();
    void showHint();
    void tryAgain();
    std::string note() const;
    void setNote(const std::string& note);
    void replay();

    // --- A question that is answered in the diagram. After a mistake, submit() leaves it open.
    // An item is marked with "yes", and cleared with an empty value.
    void setValue(std::size_t item, const std::string& value);
    // Opens a blank's field in the diagram.
    void editBlank(std::size_t item);
    // After the answer, switches between the sheet and the outcome in the topic's diagram.
    void toggleSheet();

    // --- A goal.
    // Runs a tool. For an action, it pauses and returns the picker that leads to the action.
    std::optional<TargetPicker> useTool(const lesson::Tool& tool);
    // Call before any other control acts, so that the result does not depend on the click's timing.
    void finishTool();
    void rewind();

    // Follows a `do:` or `show:` link.
    void followLink(lesson::LinkKind kind, const std::string& target);

    // --- Time. Call tick() after this delay, but never from inside a notification.
    std::optional<double> secondsUntilTick() const;
    // Returns true if the view has changed.
    bool tick(double seconds);
    // Jumps to the end of whatever is playing.
    void skipAnimation();

    Notifier<PageController, Change> changed;
    Notifier<PageController, const std::string&> itemHighlighted;
    Notifier<PageController> draftSaved;

private:
    // Changes the page through `work`, then brings everything up to date.
    void drive(const std::function<void()>& work);
    void startTask();
    void saveDraft();
    void updateDiagram();
    bool showsSheet() const {
        return !screens_->isAnswered() || (showsSheet_ && screens_->isAtRest());
    }
    void finishQuestion(const lesson::GivenAnswer& given, bool isNewAttempt);
    void addErrors(const std::vector<Fault>& faults);
    void playCommands(const std::string& commands, bool inMotion);
    void playTest();
    void animateTool();
    const lesson::Recording* watched() const;
    bool hasReached(const lesson::RunPosition& end) const;
    bool hasWatchedAll() const;
    // The section's text waits for its animation, which it may describe.
    bool holdsTextBack() const;
    void finishWatching();
    void noticeMove();

    Simulation& simulation_;
    std::function<bool()> animates_;
    PageOwner* owner_ = nullptr;
    std::shared_ptr<const ShelfLesson> lesson_;
    std::size_t page_ = 0;
    bool isOnlySection_ = false;
    std::unique_ptr<PageScreens> screens_;
    std::unique_ptr<TaskState> task_;
    std::vector<std::string> errors_;
    std::optional<lesson::Recording> replay_;
    std::optional<lesson::RunPosition> toolEnd_;  // where a goal button's animation stops
    std::size_t taskId_ = 0;
    std::size_t screenId_ = 0;
    std::size_t comparisonsShown_ = 0;
    double guardSeconds_ = 0;
    bool isBusy_ = false;
    bool showsSheet_ = true;
    TaskDrafts drafts_;
    Lifetime lifetime_;
};

}  // namespace lockstep::session

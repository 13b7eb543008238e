// SPDX-License-Identifier: GPL-3.0-or-later
// Moves a presentation from stop to stop, and counts the audience's votes.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "session/presentation/presentation.h"
#include "session/presentation/presentation_keys.h"
#include "session/run/simulation.h"

namespace lockstep::session {

struct TimerView {
    std::string elapsed;
    std::string remaining;
    bool isOver = false;
};

struct PresentationView {
    int number = -1;           // of the current stop, from 0; -1 before the first
    bool isMoving = false;     // the diagram is still on its way to the stop
    bool isExploring = false;  // the run is no longer at the stop
    bool isWhatIf = false;     // the presenter has asked for it, or acted on the simulation
    bool isBlack = false;
};

// Whether a slide's picture is the run's diagram, which a "what if" can make live.
bool showsRun(const lesson::View& view);

class PresentationController {
public:
    PresentationController(Simulation& simulation, Presentation presentation,
                           std::function<bool()> animates);
    PresentationController(const PresentationController&) = delete;
    PresentationController& operator=(const PresentationController&) = delete;
    ~PresentationController() { playback_.holdsStill = {}; }

    const PresentationView& view() const { return view_; }
    const Presentation& presentation() const { return presentation_; }
    bool hasStops() const { return !presentation_.stops.empty(); }
    PresentationMode mode() const;
    // Null if there is no such stop.
    const lesson::Stop* stop() const { return stopAt(view_.number); }
    const lesson::Stop* next() const { return stopAt(view_.number + 1); }
    // In a live run or a "what if", the simulation has the keys.
    bool isLive() const { return !stop() || view_.isWhatIf || view_.isExploring; }
    std::string describeNext() const;
    // What follows the slide number in the presenter view, such as " · Screen is black".
    std::string describeState() const;
    // The question whose answer can be seen now. Before the answer's own stop, the presenter view
    // previews it, and stepping plays the outcome.
    std::optional<lesson::PieceKey> revealedQuestion(const lesson::Lesson& shown,
                                                     bool isPreviewed) const;

    TimerView timer() const;
    void startTimer();
    void changeMinutes(int by);
    // Since the first key press.
    int elapsedSeconds() const;
    PresentationProgress progress() const;
    // Returns to the first stop, and clears the votes and the timer.
    void startOver();

    // Plays to the next stop. A second call on the way jumps there. In a "what if" or a live run,
    // it goes to the next cue. A "what if" ends if there is none, or if reaching it would
    // give away a poll.
    void forward();
    // Goes to the previous stop. In a "what if", it takes back one forward() and then returns to
    // the stop, so that a clicker can leave however far the simulation has played.
    void back();
    void goTo(int number);
    void beginWhatIf();
    void returnToSlide();
    void step();
    void stepBack();
    void nextMilestone();
    void togglePlay();
    // While the screen is black, a command that would move the diagram only shows it again.
    void setBlack(bool black);

    // Null unless the stop is a question with choices, or its answer.
    const Votes* votes() const { return votes_; }
    // Whether the presenter has begun a round of votes on this stop, and not finished it.
    bool isEnteringVotes() const { return isEnteringVotes_; }
    // The next digit starts a new count for this choice. Without a round, that is the current one,
    // unless the first round is still being filled in.
    void selectVotes(std::size_t choice, std::optional<std::size_t> round = {});
    void typeVotes(int digit);
    void nextVotes();  // to the next choice, and after the last to the other round
    void eraseVotes();
    void setVotes(std::size_t round, std::size_t choice, std::optional<int> count);

    bool isAnimating() const;
    // Call on every frame while isAnimating().
    void tick(double seconds);

    // If this returns true, forward() cuts to that stop instead of playing there from the position.
    std::function<bool(const lesson::RunPosition& from, std::size_t stop)> cutsTo;

    Notifier<PresentationController> viewChanged;
    Notifier<PresentationController> stopEntered;

private:
    const lesson::Stop* stopAt(int number) const;
    void setNumber(int number);
    Votes* votesAt(int number);
    void addMoreStops();
    // Returns true if the screen was black.
    bool wake();
    void enter(int number, bool inMotion);
    lesson::RunPosition startFor(const lesson::Stop& to, const lesson::Stop* previous) const;
    void arrive();
    void endWhatIf();
    lesson::View whatIfView() const;
    bool hasSteppedPastQuestion() const;
    Cue cueOfPosition() const;
    void advanceRun();
    void rewindRun();
    bool givesAwayPoll(Step destination) const;
    void noticeMove();
    void noticeRun();
    void findNote();
    std::string describeNextStep() const;

    Run& run_;
    Playback& playback_;
    LessonFlow& flow_;
    SetUpController& setUp_;
    Presentation presentation_;
    std::function<bool()> animates_;
    PresentationView view_;
    std::vector<Cue> trail_;  // where forward() has been pressed in a "what if"
    double idleSeconds_ = 0;  // spent on the time after the stop's last step
    std::optional<std::chrono::steady_clock::time_point> started_;
    std::map<std::string, Votes> votesByQuestion_;
    Votes* votes_ = nullptr;
    bool isEnteringVotes_ = false;
    bool continuesCount_ = false;  // the next digit is appended to the selected count
    bool isRestarting_ = false;    // the next run is an experiment with the current one
    Lifetime lifetime_;
};

}  // namespace lockstep::session

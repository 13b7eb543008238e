// SPDX-License-Identifier: GPL-3.0-or-later
// Moves a presentation from stop to stop, and counts the audience's votes.
#pragma once

#include <array>
#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "exercises/registry.h"
#include "lesson/stops.h"
#include "session/run/simulation.h"

namespace lockstep::session {

// The votes for each choice of a question, before and after the audience has discussed it.
struct Votes {
    using Round = std::vector<std::optional<int>>;
    static constexpr int maxCount = 999;

    std::array<Round, 2> rounds;
    // Where the next digit goes.
    std::size_t round = 0;
    std::size_t choice = 0;

    int most() const;
    bool isAny() const { return most() > 0; }
};

// What is kept of a presentation after the presenter leaves it.
struct PresentationProgress {
    std::size_t stop = 0;
    std::map<std::string, Votes> votes = {};  // by question, so that they survive an edit
    int seconds = 0;
};

struct Presentation {
    std::string title;
    // Without stops, the presenter steps through the run.
    std::vector<lesson::Stop> stops;
    // The same stops on separate runs, for previews that must not move the audience's diagram.
    std::vector<lesson::Stop> ahead;
    PresentationProgress start = {};
    int minutes = 0;  // the planned length, or 0
    bool isResumed = false;
    // Supplies more stops after the last one, given the latest question's votes by choice. They
    // share one new run, which is at its end.
    std::function<std::vector<lesson::Stop>(const std::vector<int>& votes)> more = {};
    std::string endMessage = "End of presentation. Press Esc to exit.";

    // Takes stops like those of `more`.
    void append(const std::vector<lesson::Stop>& added);
};

// It has no stops if the lesson cannot be played at all.
Presentation lessonPresentation(const lesson::Lesson& shown, const Catalog& catalog,
                                std::vector<Fault>& errors);
// Endless rounds of "You are the node" as polls. It has no stops if no round can be generated.
Presentation pollPresentation(const exercises::Role& role, const lesson::Lesson* firstRound,
                              std::uint64_t seed, const Catalog& catalog);

// The stop's line in a list of slides.
std::string listEntryOf(const lesson::Stop& stop);

struct TimerView {
    std::string elapsed;
    std::string remaining;
    bool isOver = false;
};

struct PresentationView {
    int number = -1;           // of the current stop, from 0; -1 before the first
    bool isMoving = false;     // the diagram is still on its way to the stop
    bool isExploring = false;  // the presenter has stepped or acted, and left the stop
    bool isBlack = false;
};

class PresentationController {
public:
    PresentationController(Simulation& simulation, Presentation presentation,
                           std::function<bool()> animates);
    PresentationController(const PresentationController&) = delete;
    PresentationController& operator=(const PresentationController&) = delete;

    const PresentationView& view() const { return view_; }
    const Presentation& presentation() const { return presentation_; }
    bool hasStops() const { return !presentation_.stops.empty(); }
    // Null if there is no such stop.
    const lesson::Stop* stop() const { return stopAt(view_.number); }
    const lesson::Stop* next() const { return stopAt(view_.number + 1); }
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

    // Plays to the next stop. A second call on the way jumps there.
    void forward();
    // Goes to the previous stop, or back to this one after exploring.
    void back();
    void goTo(int number);
    void step();
    void stepBack();
    void togglePlay();
    // While the screen is black, a command that would move the diagram only shows it again.
    void setBlack(bool black);

    // Null unless the stop is a question with choices, or its answer.
    const Votes* votes() const { return votes_; }
    // Whether the presenter has selected or changed a count since this stop was entered.
    bool isEnteringVotes() const { return isEnteringVotes_; }
    // The next digit starts a new count for this choice. Without a round, that is the current one,
    // unless the first round is still being filled in.
    void selectVotes(std::size_t choice, std::optional<std::size_t> round = {});
    void typeVotes(int digit);
    void nextVotes();  // to the next choice, and after the last to the other round
    void eraseVotes();
    void setVotes(std::size_t round, std::size_t choice, std::optional<int> count);

    // Call on every frame while the view isMoving.
    void tick(double seconds);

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

// SPDX-License-Identifier: GPL-3.0-or-later
// The one mutable heart of the program: the run on its timeline, where the lesson stands, and the
// playback. Everything on screen reads from here and acts through here; nothing else keeps state.
#pragma once

#include <QObject>
#include <QString>
#include <QStringList>
#include <functional>
#include <memory>
#include <optional>

#include "catalog/catalog.h"
#include "kernel/timeline.h"
#include "session/fact_table.h"

namespace lockstep::session {

class Playback;

// The file that a run was opened from or saved to.
struct RunFile {
    QString path;  // empty: none
    // Of the text that stands there, if it is to the letter what Lockstep writes of the run in it.
    // Empty: somebody's own text, or a run that opened in part; it is not written over.
    QByteArray fingerprint;

    bool operator==(const RunFile&) const = default;
};

// A run in whose place another one comes.
struct LeftRun {
    enum class Why {
        replaced,   // by a run that was asked for
        restarted,  // by the same scenario with other servers, another seed or dial
        switched,   // between lesson and own run: the same key leads back
    };

    std::shared_ptr<Timeline> timeline;
    RunFile file;
    Why why = Why::replaced;
    bool ofLesson = false;  // a page's run, in which the learner did something
};

class Session final : public QObject {
    Q_OBJECT

public:
    // How one came to stand here, which decides how the picture gets there.
    enum class Move { step, jump };

    // The catalog must outlive the session.
    explicit Session(const Catalog& catalog, QObject* parent = nullptr);
    ~Session() override;

    const Catalog& catalog() const { return catalog_; }
    Playback& playback() { return *playback_; }
    const Playback& playback() const { return *playback_; }

    // --- The run. What follows requires hasRun().
    bool hasRun() const { return timeline_ != nullptr; }
    const Timeline& timeline() const { return *timeline_; }
    // The same, for whoever holds on to it when another run has come.
    const std::shared_ptr<Timeline>& sharedTimeline() const { return timeline_; }
    const TopicInfo& topic() const { return timeline_->topic().info(); }
    const RunFile& runFile() const { return file_; }
    const QString& runName() const { return file_.path; }

    // Begins a run of this scenario in place of the present one; says why not, if it cannot.
    QString start(const Scenario& scenario);
    // Takes a run that is there already, such as an opened recording.
    void adopt(std::shared_ptr<Timeline> timeline, const RunFile& file);
    // The same run as the one on screen, with more of its steps: nothing is left for it.
    void exchange(std::shared_ptr<Timeline> timeline, const RunFile& file) {
        take(std::move(timeline), file);
    }
    void setRunFile(const RunFile& file) { file_ = file; }
    // The same scenario, changed, from its start: for servers and seed. Dials turned and flaws
    // switched since are kept.
    QString restart(const std::function<void(Scenario&)>& change);
    // The scenario with dials and flaws as they are now.
    Scenario presentScenario() const;

    // The same run without its flaws, in place of this one, where it first goes another way.
    void mendRules();

    // --- Acting. The reason is returned if it is refused, else nothing.
    QString act(const Action& action);
    // What somebody has typed, such as "crash S3".
    QString act(const QString& line);
    // Anything else that changes the timeline: a lesson's script, or one of the learner's.
    void change(const std::function<void(Timeline&)>& work, Move move = Move::jump);
    void changeByHand(const std::function<void(Timeline&)>& work);

    // --- Moving.
    bool canStep() const;
    void tellNothingIsDue();
    bool step();
    bool back();
    bool nextMilestone();
    bool previousMilestone();
    void goTo(Step step);
    void goTo(int branch, Step step);
    void goToStart() { goTo(0); }
    void goToTip() { goTo(timeline_->stepCount()); }
    // Plays steps up to this time without a sign for each, as playback does; at most `budget`
    // steps. False if nothing is due any more.
    bool advance(Time until, int budget);
    // When the next step is, recorded or due; nothing if there is none.
    std::optional<Time> nextTime() const;

    // --- What the last step did.
    const FactTable& facts() const { return *factTable(); }
    // The same table, for whoever shows its rows for longer than this step.
    const std::shared_ptr<const FactTable>& factTable() const;

    // --- The selected server, which inspector and menus begin with. Empty: none.
    const QString& focusServer() const { return focusServer_; }
    void setFocusServer(const QString& name);
    // Nothing is selected and nothing pointed at any more: what comes next begins afresh. A run of
    // a lesson does so by itself.
    void forgetSelection();

    // --- The lesson. A page hands over its run; one may leave it to play and return.
    void openLessonRun(const QString& title, std::shared_ptr<Timeline> timeline);
    // Where the page stands now is what "return" comes back to.
    void holdLessonPlace();
    // A page with something to do expects the learner to act: that is not leaving it.
    void setLearnerActs(bool expected) { learnerActs_ = expected; }
    // While a question waits, what comes next is its answer: stepping on is held back, and
    // heldBack() says so.
    void setQuestionWaits(bool waits) { questionWaits_ = waits; }
    // True if it was; whoever plays asks first.
    bool holdsBack();
    // While a question is open on screen, pictures and captions keep to themselves what would
    // answer it. Each keeps back what those before it do as well.
    enum class Withheld { nothing, reasons, counts, lights };
    void setAsking(Withheld withheld);
    bool withholds(Withheld what) const { return withheld_ >= what && hasRun() && isPagesRun(); }
    bool isAsking() const { return withholds(Withheld::reasons); }
    // The page played to its end, for pictures that leave room for all that will be in them. It is
    // played when first asked for; null without a page.
    using PlayedPage = std::shared_ptr<const Timeline>;
    void setPageAhead(std::function<PlayedPage()> play);
    PlayedPage pageAhead() const;
    bool inLesson() const { return lesson_.place.timeline != nullptr; }
    bool hasLeftLesson() const { return inLesson() && lesson_.left; }
    const QString& lessonTitle() const { return lesson_.title; }
    void returnToLesson();  // the free run is kept, see resumeOwnRun
    // What only the teacher sees, as HTML.
    const QString& teacherNotes() const { return teacherNotes_; }
    void setTeacherNotes(const QString& html);
    // False for a page's run in which the learner has not acted: the lesson has it again.
    bool isOwnWork() const;
    bool hasOwnRun() const { return ownRun_.has_value(); }
    void resumeOwnRun();

    // Points at marks on the stage; an empty list ends it.
    void pointAt(const QStringList& markIds);

Q_SIGNALS:
    // Sent while the run is still there. Pages of a lesson go by without a word, unless the learner
    // acted in them.
    void runLeft(const lockstep::session::LeftRun& run);
    void runChanged();                                  // another timeline
    void moved(lockstep::session::Session::Move move);  // another step, branch or world
    void historyChanged();                              // steps or branches were added
    void playbackChanged();                             // playing, speed
    void timeShown(lockstep::Time time);                // between two steps, while it plays
    void focusChanged();
    void selectionForgotten();
    void lessonChanged();
    void askingChanged();
    void teacherNotesChanged();
    void heldBack();
    void pointed(const QStringList& markIds);
    void told(const QString& sentence);  // something to say in passing

private:
    // Where a run stands, to come back to.
    struct Place {
        std::shared_ptr<Timeline> timeline;
        RunFile file;
        int branch = 0;
        Step step = 0;
    };
    struct Lesson {
        QString title;
        Place place;
        bool left = false;
        bool touched = false;  // the learner acted in this very run
    };

    bool isPagesRun() const { return inLesson() && timeline_ == lesson_.place.timeline; }
    QString start(const Scenario& scenario, LeftRun::Why why);
    void leaveFor(const Timeline* next, LeftRun::Why why);
    void take(std::shared_ptr<Timeline> timeline, const RunFile& file);
    void noticeLeaving();
    void noticeTouch();
    void keepPagesTime();
    // Tells what the work did to the timeline, unless it returns false.
    bool play(Move move, const std::function<bool(Timeline&)>& work);
    Step stepsToNextMilestone(Step most) const;
    Place placeNow() const;
    void comeBackTo(const Place& place);

    const Catalog& catalog_;
    std::shared_ptr<Timeline> timeline_;
    std::unique_ptr<Playback> playback_;
    RunFile file_;
    QString focusServer_;
    Lesson lesson_;
    std::optional<Place> ownRun_;
    bool learnerActs_ = false;
    bool questionWaits_ = false;
    Withheld withheld_ = Withheld::nothing;
    mutable std::function<PlayedPage()> playAhead_;  // until it has played
    mutable PlayedPage ahead_;
    QString teacherNotes_;
    mutable std::shared_ptr<const FactTable> facts_;
    mutable bool factsAreCurrent_ = false;
    // Where the facts are from.
    mutable int factsBranch_ = 0;
    mutable Step factsStep_ = 0;
};

}  // namespace lockstep::session

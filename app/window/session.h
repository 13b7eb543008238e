// SPDX-License-Identifier: GPL-3.0-or-later
// The Qt side of app/session: owns the run, its playback and the lesson flow, drives the playback
// timer, and turns their notifications into signals. It also holds the selection that views share.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QString>
#include <QStringList>
#include <QTimer>
#include <set>

#include "session/run/simulation.h"
#include "window/background_writer.h"
#include "window/reach_thread.h"

namespace lockstep::window {

class Session final : public QObject {
    Q_OBJECT

public:
    static constexpr int frameMilliseconds = 16;

    // The catalog must outlive the session.
    explicit Session(const Catalog& catalog, QObject* parent = nullptr);
    ~Session() override;

    session::Simulation& simulation() { return simulation_; }
    session::Run& run() { return simulation_.run; }
    const session::Run& run() const { return simulation_.run; }
    session::Playback& playback() { return simulation_.playback; }
    const session::Playback& playback() const { return simulation_.playback; }
    session::LessonFlow& lesson() { return simulation_.flow; }
    const session::LessonFlow& lesson() const { return simulation_.flow; }
    session::SandboxController& sandbox() { return simulation_.sandbox; }
    const session::SandboxController& sandbox() const { return simulation_.sandbox; }
    session::DiagramController& diagram() { return simulation_.diagram; }
    session::SetUpController& setUp() { return simulation_.setUp; }
    session::Presenter& presenter() { return simulation_.presenter; }
    const session::Presenter& presenter() const { return simulation_.presenter; }
    ReachThread& reach() { return reach_; }
    // Everything that this window autosaves goes through this.
    const std::shared_ptr<io::SavedFiles>& savedFiles() const { return savedFiles_; }
    // Repeats the autosaves that have failed, if any. Returns an error if one fails again.
    QString retrySaving();

    bool isSettingUp() const { return simulation_.setUp.isOpen(); }
    // The draft during Set up, and otherwise the run.
    const std::shared_ptr<Timeline>& shownTimeline() const {
        return isSettingUp() ? simulation_.setUp.draft() : run().sharedTimeline();
    }

    // A presentation shows the run in a second window, but the diagram controller serves only one
    // at a time. Null stands for whichever window is left.
    void setInputWindow(const QObject* window);
    bool isInputWindow(const QObject* window) const {
        return !inputWindow_ || inputWindow_ == window;
    }

    // Shortcuts that nearly every view needs.
    const Catalog& catalog() const { return run().catalog(); }
    bool hasRun() const { return run().hasTimeline(); }
    const Timeline& timeline() const { return run().timeline(); }
    const TopicInfo& topic() const { return timeline().topic().info(); }

    // False for a lesson page or a built-in scenario that the user has not changed.
    bool isOwnWork() const {
        return lesson().isOwnWork() && !sandbox().isUnchangedScenario(timeline());
    }

    // While an editor uses the sandbox, the runs that it shows are not where a topic resumes.
    void setRunBorrowed(const QObject* editor, bool isBorrowed);
    bool isRunBorrowed() const { return !borrowers_.empty(); }

    // The same as in Run and SandboxController, with Qt strings.
    QString runName() const { return QString::fromStdString(run().file().path); }
    QString act(const Action& action) { return QString::fromStdString(sandbox().act(action)); }
    QString act(const QString& line) {
        return QString::fromStdString(sandbox().act(line.toStdString()));
    }

    // The selected server, or an empty string.
    const QString& focusServer() const { return focusServer_; }
    void setFocusServer(const QString& name);
    // Highlights marks in the diagram; an empty list removes the highlight.
    void pointAt(const QStringList& markIds) { Q_EMIT pointed(markIds); }
    // Shows a message in the status line.
    void tell(const QString& message) { Q_EMIT told(message); }
    // Reports a run that finished opening after the user moved on, so that it is autosaved.
    void setAside(const session::LeftRun& run) { Q_EMIT runLeft(run); }

Q_SIGNALS:
    // See the notifiers of Run, Playback and LessonFlow.
    void runLeft(const lockstep::session::LeftRun& run);
    void runChanged();
    void moved(lockstep::session::Move move);
    void historyChanged();
    void playbackChanged();
    void cueChanged();
    // The cue or the progress may have changed. It is sent from the event loop, once for all the
    // changes that one command makes.
    void stageBarChanged();
    void presenterChanged();
    void animationChanged();
    void timeShown(lockstep::Time time);
    void lessonChanged();
    void askingChanged();
    void heldBack();
    void figureChanged();
    void formChanged();
    void setUpChanged();
    void setUpToggled(bool isOpen);

    void focusChanged();
    void selectionForgotten();
    void pointed(const QStringList& markIds);
    void told(const QString& message);
    // An autosaved file was damaged or could not be read.
    void savedFileReported(const QString& message);

private:
    void runFramesIfNeeded();
    void watchStageBar();

    std::shared_ptr<io::SavedFiles> savedFiles_ = makeBackgroundFiles();
    session::Simulation simulation_;
    ReachThread reach_;
    const QObject* inputWindow_ = nullptr;
    std::set<const QObject*> borrowers_;
    bool wasSettingUp_ = false;
    QString focusServer_;
    QTimer stageBarTimer_;
    QTimer frameTimer_;
    QElapsedTimer sinceFrame_;
};

}  // namespace lockstep::window

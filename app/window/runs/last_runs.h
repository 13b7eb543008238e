// SPDX-License-Identifier: GPL-3.0-or-later
// From one start to the next, and from one run to the next: brings back what the window had open,
// and offers the runs that were left.
#pragma once

#include <QMenu>
#include <QObject>
#include <QTimer>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "script/recording.h"
#include "session/run/autosave.h"
#include "window/runs/kept_runs.h"
#include "window/runs/run_opening.h"
#include "window/session.h"
#include "window/widgets/banner.h"

namespace lockstep::window {

class LessonPanel;
class Settings;
class StartPage;

// Carries out session::Autosave with timers and files: saves the run on screen and every run that
// is replaced, and restores them.
class RunKeeper final : public QObject {
    Q_OBJECT

public:
    using Context = session::Autosave::Context;

    RunKeeper(Session& session, const QString& folder, std::function<Context()> context,
              QObject* parent = nullptr);
    ~RunKeeper() override { session_.setUp().storage.reset(); }

    // What the window had open that was left last, whether it was closed or killed; see
    // AutosaveStore::takeOver. Its run is opened with bringBack().
    std::optional<AutosavedRun> takeOver() { return runs_.takeOver(); }
    void takeOverOld(const QString& recording, const QString& savedTo) {
        runs_.takeOverOld(recording, savedTo);
    }

    // The runs that were left, the latest first; the one on screen is not among them.
    std::vector<AutosavedRun> runs(std::size_t count = AutosaveStore::all,
                                   AutosaveStore::Kind kind = AutosaveStore::Kind::any);
    // False if it could not be deleted.
    bool remove(const QString& kept);
    // Opens one of them. The run on screen is left for it, and kept.
    void bringBack(const QString& kept);
    // The run before this one; done twice, it leads back to this one. False if there is none.
    bool bringBackLast();
    // Continues a topic's latest run, from this session or an earlier one. False if there is none.
    bool resume(const TopicInterface& topic);
    // What the card of each topic that can be resumed says about it.
    std::map<std::string, QString> resumeNotes();
    // False without a run, or if a topic's first scenario is still where it opened.
    bool hasBegunOpenRun() const;

    // Keeps what is on screen, if anything has changed. It happens by itself after each edit,
    // and at intervals while the run plays.
    void keep();
    // The same, and waits until it is written.
    void keepNow();

    RunOpening& opening() { return opening_; }

Q_SIGNALS:
    // A run was left, and is kept.
    void left(const lockstep::window::AutosavedRun& run);
    void broughtBack();
    // One line about a run that opens in part, or not at all, or cannot be kept.
    void failed(const QString& why);

private:
    struct LatestRun : session::Autosave::LoadedRun {
        std::optional<std::size_t> scenario = {};
        std::optional<Step> bookmarkedStep = {};
        Step opening = 0;  // the steps up to here are the scenario's set-up
    };

    // False for a topic's first scenario that has not begun.
    bool hasBegun(const LatestRun& run) const;
    void noteLatestRun();
    void saveBookmarks();
    void openBookmark(const TopicInterface& topic, const AutosavedRun& bookmark);
    void keepSoon();
    void save();
    AutosavedRun describeRun(const Timeline& timeline, const session::RunFile& file) const;
    void takeLeft(const session::LeftRun& gone);
    void noticeOpened(OpenedRun& opened, const AutosavedRun& run);

    Session& session_;
    AutosaveStore runs_;
    RunOpening opening_;
    AutosavedRun coming_;  // whose beginning is on screen
    session::Autosave autosave_;
    script::SessionSnapshots snapshots_;
    std::map<const TopicInterface*, LatestRun> latestByTopic_;
    std::weak_ptr<Timeline> borrowed_;  // the run on screen, if an editor put it there
    std::function<Context()> context_;
    QString toldFailure_;  // once is enough
    QTimer every_{this};
    QTimer soon_{this};
    session::Lifetime lifetime_;
};

class LastRuns final : public QObject {
    Q_OBJECT

public:
    LastRuns(Session& session, Settings& settings, FileActions& files, LessonPanel& lessons,
             QWidget& workspace, StartPage& startPage, Banner& banner);

    // The key that restores the previous run, which the offer mentions.
    void setShortcut(const QString& keys) { shortcut_ = keys; }

    // As the program begins: with a file, or with what was open when it ended last, however it did.
    void begin(const QString& file);
    // The run, the lesson. False if that was the start page.
    bool restore();
    // The run before this one, or one of those kept.
    void bringBackLast();
    void bringBack(const QString& kept);
    void fillMenu(QMenu& menu);
    // Lists the recent files and runs, and says which topics can be resumed.
    void showOnStartPage();

    RunKeeper& keeper() { return keeper_; }
    // The notice that a run was autosaved. The window must place it.
    Banner& offer() { return *offer_; }

Q_SIGNALS:
    // A run or lesson is back in the session, and should be shown.
    void restored();
    // Set up was open on the restored run when the program ended.
    void draftRestored();

private:
    void showAllRuns();
    void offerRun(const AutosavedRun& run);
    std::optional<AutosavedRun> takeOver();

    Session& session_;
    Settings& settings_;
    FileActions& files_;
    LessonPanel& lessons_;
    StartPage& startPage_;
    Banner& banner_;
    QString shortcut_;
    Banner* offer_;
    RunKeeper keeper_;
};

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// The folder of autosaved runs: the one that each window has open, and those that were replaced.
// Windows share the folder, and each has a numbered place in it for its open run.
#pragma once

#include <QByteArray>
#include <QDateTime>
#include <QLockFile>
#include <QObject>
#include <QString>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "catalog/catalog.h"
#include "io/saved_files.h"
#include "kernel/timeline.h"
#include "session/run/run.h"

namespace lockstep::window {

// A run as it is kept from one start to the next: a recording, above which comments say what a list
// of runs shows. Any such file is a script like others and opens as one.
struct AutosavedRun {
    QString kept;  // the file that it is kept in; empty while it is in none
    QByteArray recording;

    QString topic;  // its id
    qulonglong seed = 0;
    int servers = 0;  // 0 where the dials of the topic say who there is
    Step step = 0;    // where it stands
    Step steps = 0;   // of that branch
    // Whether anything was done besides letting the clock run, which would do the same again. It is
    // read off the recording.
    bool byHand = false;
    int userActions = 0;  // also read off the recording; see Autosave::keysToDelete()
    std::optional<std::size_t> scriptedActions;  // see SandboxController::scriptedActions()
    // Set for a scenario that was only watched, which needs no recording. It is named as in a link.
    std::optional<std::string> scenario;
    QDateTime when;
    session::RunFile file;

    // Of a window: the lesson that was open, by its id or its file, whether its page was on screen
    // rather than a run of the learner's own, and whether the start page was.
    QString lesson;
    bool inLesson = false;
    bool isBorrowed = false;  // an editor showed it; see Session::setRunBorrowed()
    bool onStartPage = false;
    QString draftTopic;  // if Set up was open with an edited draft

    bool isResumable() const { return !inLesson && !isBorrowed; }
};

// Returns the text of a recording. It is called on a worker thread.
using RecordingWriter = std::function<std::string()>;

// All of it but the recording.
AutosavedRun describe(const Timeline& timeline, const session::RunFile& file);

QByteArray writeKept(const AutosavedRun& run);
// Never fails: what is not there stays empty. A recording without comments, such as releases up to
// 0.2 kept, says by its head what it is.
AutosavedRun readKept(const QByteArray& text);

// Two runs that went by the clock from the same start are the same run, one a little longer.
bool areSameByClock(const AutosavedRun& one, const AutosavedRun& other);

// "Raft, 5 servers, step 41 of 120"; a run of a file begins with its name.
QString inWords(const AutosavedRun& run, const Catalog& catalog);
// "14:05" of today, else "17 Dec, 14:05".
QString whenInWords(const QDateTime& when, const QDateTime& now);

class AutosaveStore final : public QObject {
    Q_OBJECT

public:
    AutosaveStore(std::shared_ptr<io::SavedFiles> files, const QString& folder);
    // All is written, and the window's place may be taken over from here on.
    ~AutosaveStore() override;

    // What the windows had open that are gone, closed or killed, joins the runs that were left. Of
    // the one that was used last it comes back as well; nothing if there was none.
    std::optional<AutosavedRun> takeOver();
    // The same for the one run that releases up to 0.2 kept: its recording, and the file that it
    // had been saved to.
    void takeOverOld(const QString& recording, const QString& savedTo);

    // What this window has open, in place of what it had. Once that is written, an earlier state of
    // the same run is not needed any more.
    void keepOpen(const AutosavedRun& run, RecordingWriter recording, const QString& earlier = {});

    // A run that was left, in place of an earlier state of it. Returns its file, which is there
    // after finish() at the latest.
    QString add(AutosavedRun run, RecordingWriter recording, const QString& earlier = {});

    // The runs that were left, the latest first, without their recordings.
    std::vector<AutosavedRun> list();
    // With its recording; nothing if it is gone.
    std::optional<AutosavedRun> load(const QString& kept);

    // Each topic has one bookmark, which says how far one of its scenarios was watched.
    void saveBookmark(const AutosavedRun& run);
    // By topic: the bookmark or the sandbox run that was saved last.
    std::map<std::string, AutosavedRun> latestOfTopics();

    // Waits until all is written.
    void finish() { files_->finish(); }

Q_SIGNALS:
    // A run is too large to keep; one line that says so. It comes from the thread that writes.
    void failed(const QString& why);

private:
    void takePlace();
    QString openFile(int place) const;
    QString newFile(const QDateTime& when);
    void write(const QString& path, AutosavedRun run, RecordingWriter recording,
               const QString& earlier, const std::function<void()>& afterward = {});
    std::optional<AutosavedRun> read(const QString& path, const io::DocumentFormat& format);

    std::shared_ptr<io::SavedFiles> files_;
    QString folder_;
    std::unique_ptr<QLockFile> place_;
    QString open_;  // this window's file
    int added_ = 0;
};

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/runs/last_runs.h"

#include <QFile>
#include <algorithm>
#include <utility>

#include "lesson/link_ids.h"
#include "script/recording.h"
#include "session/playback/story.h"
#include "window/lesson/panel.h"
#include "window/runs/bookmarks.h"
#include "window/runs/run_files.h"
#include "window/stage_view.h"
#include "window/start_page.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using session::Autosave;
using session::LeftRun;
using namespace Qt::StringLiterals;

LastRuns::LastRuns(Session& session, Settings& settings, FileActions& files, LessonPanel& lessons,
                   QWidget& workspace, StartPage& startPage, Banner& banner)
    : session_(session),
      settings_(settings),
      files_(files),
      lessons_(lessons),
      startPage_(startPage),
      banner_(banner),
      offer_(new Banner(banner.parentWidget())),
      keeper_(session_, Settings::dataFolder() + u"/runs"_s, [&files, &workspace] {
          return RunKeeper::Context{files.openLesson().toStdString(), workspace.isHidden()};
      }) {
    connect(&keeper_, &RunKeeper::left, this, &LastRuns::offerRun);
    connect(&keeper_, &RunKeeper::broughtBack, this, &LastRuns::restored);
    connect(&keeper_, &RunKeeper::failed, &banner_, &Banner::complain);
    offer_->setAccessibleName(tr("Autosaved run"));
    // Queued, because restoring the run hides the button.
    connect(offer_->button(), &QPushButton::clicked, this, &LastRuns::bringBackLast,
            Qt::QueuedConnection);
    connect(&session_, &Session::setUpToggled, offer_, [this](bool isOpen) {
        if (isOpen) offer_->clear();
    });
    connect(&startPage_, &StartPage::runAsked, this, &LastRuns::bringBack);
}

void LastRuns::offerRun(const AutosavedRun& run) {
    offer_->inform(tr("Your previous run was autosaved: %1.").arg(inWords(run, session_.catalog())),
                   tr("Restore (%1)").arg(shortcut_));
}

// What is offered by then is the run that is left for this one.
void LastRuns::bringBack(const QString& kept) {
    offer_->clear();
    keeper_.bringBack(kept);
}

void LastRuns::bringBackLast() {
    offer_->clear();
    if (!keeper_.bringBackLast()) banner_.inform(tr("There is no previous run to restore."));
}

void LastRuns::fillMenu(QMenu& menu) {
    const QDateTime now = QDateTime::currentDateTime();
    for (const AutosavedRun& run : keeper_.runs()) {
        QAction* action = menu.addAction(withoutKey(inWords(run, session_.catalog())) + u'\t' +
                                         whenInWords(run.when, now));
        connect(action, &QAction::triggered, this, [this, kept = run.kept] { bringBack(kept); });
    }
    if (menu.isEmpty()) menu.addAction(tr("No recent runs"))->setEnabled(false);
}

void LastRuns::showOnStartPage() {
    startPage_.setResumeNotes(keeper_.resumeNotes());
    QStringList files = settings_.recentFiles();
    for (const QString& lecture : settings_.lectureFiles())
        files.removeAll(lecture);
    startPage_.setRecentFiles(files);
    std::vector<StartPage::LastRun> runs;
    const QDateTime now = QDateTime::currentDateTime();
    for (const AutosavedRun& run : keeper_.runs()) {
        // Runs from lessons and editors can still be recovered from the File menu.
        if (!run.isResumable()) continue;
        runs.push_back({run.kept, inWords(run, session_.catalog()), whenInWords(run.when, now)});
    }
    startPage_.setLastRuns(runs);
}

void LastRuns::begin(const QString& file) {
    if (file.isEmpty()) {
        restore();
        return;
    }
    const std::optional<AutosavedRun> last = takeOver();
    files_.open(file);
    if (last && !last->kept.isEmpty()) offerRun(*last);
}

std::optional<AutosavedRun> LastRuns::takeOver() {
    const QString before = Settings::dataFolder() + u"/session.lockstep"_s;
    if (QFile::exists(before)) keeper_.takeOverOld(before, settings_.takeOldRunName());
    return keeper_.takeOver();
}

bool LastRuns::restore() {
    const std::optional<AutosavedRun> last = takeOver();
    if (last && !last->onStartPage) {
        if (isLessonFile(last->lesson)) {
            files_.open(last->lesson);
        } else if (!last->lesson.isEmpty()) {
            lessons_.openLesson(last->lesson);
        }
        if (last->kept.isEmpty() || last->isBorrowed) {
            // A lesson keeps its own place, and an editor has its own autosave.
        } else if (last->inLesson) {
            // A goal usually brings its own work back.
            if (!session_.hasRun() || session_.timeline().stepCount() != last->steps)
                offerRun(*last);
        } else {
            keeper_.bringBack(last->kept);
            offer_->clear();
        }
    }
    // An unchanged scenario is not autosaved, but its draft is.
    const TopicInterface* draftTopic =
        last ? session_.catalog().find(last->draftTopic.toStdString()) : nullptr;
    if (draftTopic && (!session_.hasRun() || session_.lesson().isOnPage()))
        session_.sandbox().openTopic(*draftTopic, false);
    if (session_.hasRun()) {
        Q_EMIT restored();
        if (draftTopic == &session_.timeline().topic()) Q_EMIT draftRestored();
    } else {
        showOnStartPage();
    }
    keeper_.keep();
    return session_.hasRun();
}

RunKeeper::RunKeeper(Session& session, const QString& folder, std::function<Context()> context,
                     QObject* parent)
    : QObject(parent),
      session_(session),
      runs_(session.savedFiles(), folder),
      opening_(session),
      autosave_(session.run()),
      context_(std::move(context)) {
    connect(&opening_, &RunOpening::opened, this, &RunKeeper::broughtBack);
    connect(&session_, &Session::runLeft, this, &RunKeeper::takeLeft);
    connect(&session_, &Session::moved, this, [this] {
        autosave_.markChanged();
        // The user has taken over the run that an editor left behind.
        if (!borrowed_.expired() && !session_.isRunBorrowed()) noteLatestRun();
    });
    connect(&session_, &Session::runChanged, &soon_, qOverload<>(&QTimer::start));
    connect(&session_, &Session::runChanged, this, &RunKeeper::noteLatestRun);
    session_.setUp().storage.emplace(*session.savedFiles(),
                                     std::filesystem::path(folder.toStdWString()) / "draft-",
                                     ".lockstep");
    connect(&session_, &Session::setUpChanged, &soon_, qOverload<>(&QTimer::start));
    connect(&runs_, &AutosaveStore::failed, this, [this](const QString& why) {
        // To be tried again.
        autosave_.markChanged();
        if (why != std::exchange(toldFailure_, why)) Q_EMIT failed(why);
    });
    connect(&every_, &QTimer::timeout, this, &RunKeeper::keep);
    connect(&soon_, &QTimer::timeout, this, &RunKeeper::keep);
    soon_.setSingleShot(true);
    soon_.setInterval(Autosave::delayAfterNewRun);
    every_.start(Autosave::interval);
}

// --- Keeping ------------------------------------------------------------------------------------

void RunKeeper::noteLatestRun() {
    borrowed_.reset();
    if (session_.lesson().showsPage()) return;
    const session::Run& run = session_.run();
    LatestRun& latest = latestByTopic_[&run.timeline().topic()];
    if (!session_.isRunBorrowed()) {
        latest = {{run.sharedTimeline(), run.file()}, session_.sandbox().scenario()};
        if (const auto outline = session_.sandbox().outline())
            latest.opening = outline->opening.step;
    } else if (latest.timeline != run.sharedTimeline()) {
        borrowed_ = run.sharedTimeline();
    }
}

void RunKeeper::keep() {
    soon_.stop();
    Context context = context_();
    context.isEditingDraft = session_.isSettingUp() && session_.setUp().view().canUndo;
    if (!autosave_.beginSave(context)) return;
    saveBookmarks();
    AutosavedRun run;
    RecordingWriter recording;
    std::string earlier;
    if (opening_.isCatchingUp()) {
        run = coming_;
        recording = [text = run.recording] { return text.toStdString(); };
    } else if (session_.isOwnWork()) {
        run = describe(session_.timeline(), session_.run().file());
        run.scriptedActions = session_.sandbox().scriptedActions(session_.timeline());
        recording = script::snapshotSession(session_.timeline());
        earlier = autosave_.forget(session_.run().sharedTimeline());
    }
    run.when = QDateTime::currentDateTimeUtc();
    run.lesson = QString::fromStdString(context.lesson);
    run.inLesson = session_.lesson().isOnPage();
    run.isBorrowed = !borrowed_.expired();
    run.onStartPage = context.onStartPage;
    run.draftTopic =
        context.isEditingDraft ? QString::fromStdString(session_.topic().id) : QString();
    runs_.keepOpen(run, std::move(recording), QString::fromStdString(earlier));
}

bool RunKeeper::hasBegun(const LatestRun& run) const {
    return run.timeline && (run.timeline->step() > run.opening || run.scenario != 0U ||
                            !session_.sandbox().isUnchangedScenario(*run.timeline));
}

bool RunKeeper::hasBegunOpenRun() const {
    if (!session_.hasRun()) return false;
    const auto latest = latestByTopic_.find(&session_.timeline().topic());
    return latest == latestByTopic_.end() ||
           latest->second.timeline != session_.run().sharedTimeline() || hasBegun(latest->second);
}

void RunKeeper::saveBookmarks() {
    for (auto& [topic, latest] : latestByTopic_) {
        if (!hasBegun(latest) || !session_.sandbox().isUnchangedScenario(*latest.timeline))
            continue;
        AutosavedRun bookmark = describe(*latest.timeline, {});
        if (latest.scenario)
            bookmark.scenario =
                lesson::builtInSandbox(topic->info().id).scenarios[*latest.scenario].id;
        if (std::exchange(latest.bookmarkedStep, bookmark.step) != bookmark.step)
            runs_.saveBookmark(bookmark);
    }
}

void RunKeeper::keepNow() {
    // Save even if nothing has changed: the window that saved last is the one that is restored.
    autosave_.markChanged();
    keep();
    runs_.finish();
}

void RunKeeper::takeLeft(const LeftRun& gone) {
    Autosave::LoadedRun& latest = latestByTopic_[&gone.timeline->topic()];
    if (latest.timeline == gone.timeline) latest.file = gone.file;
    if (!Autosave::isWorthKeeping(gone)) return;
    AutosavedRun run = describe(*gone.timeline, gone.file);
    run.scriptedActions = session_.sandbox().scriptedActions(*gone.timeline);
    run.inLesson = gone.ofLesson;
    run.isBorrowed = gone.timeline == borrowed_.lock();
    run.kept = runs_.add(run, script::snapshotSession(*gone.timeline),
                         QString::fromStdString(autosave_.forget(gone.timeline)));
    autosave_.rememberLeft(gone, run.kept.toStdString());
    // Where one key leads to and fro, and where a lesson goes on, nothing needs to be said.
    if (gone.why != LeftRun::Why::switched && !gone.ofLesson) Q_EMIT left(run);
}

// --- Bringing back ------------------------------------------------------------------------------

std::vector<AutosavedRun> RunKeeper::runs() {
    std::vector<AutosavedRun> runs = runs_.list();
    std::erase_if(runs, [this](const AutosavedRun& run) {
        const auto loaded = autosave_.find(run.kept.toStdString());
        return loaded && loaded->timeline == session_.run().sharedTimeline();
    });
    return runs;
}

bool RunKeeper::bringBackLast() {
    QString kept = QString::fromStdString(autosave_.previousKey());
    if (kept.isEmpty()) {
        const std::vector<AutosavedRun> stored = runs();
        if (stored.empty()) return false;
        kept = stored.front().kept;
    }
    bringBack(kept);
    return true;
}

std::map<std::string, QString> RunKeeper::resumeNotes() {
    const auto note = [](Step step) {
        return step > 0 ? tr("Resume at step %1").arg(step) : tr("Resume");
    };
    std::map<std::string, QString> notes;
    for (const auto& [topic, run] : runs_.latestOfTopics())
        notes[topic] = note(run.step);
    for (const auto& [topic, run] : latestByTopic_) {
        if (run.timeline)
            notes[topic->info().id] = hasBegun(run) ? note(run.timeline->step()) : QString();
    }
    return notes;
}

bool RunKeeper::resume(const TopicInterface& topic) {
    if (!latestByTopic_[&topic].timeline) {
        const AutosavedRun saved = runs_.latestOfTopics()[topic.info().id];
        if (saved.scenario) {
            openBookmark(topic, *saved.scenario, saved.step);
        } else if (!saved.kept.isEmpty()) {
            bringBack(saved.kept);
        }
    }
    const LatestRun latest = latestByTopic_[&topic];
    if (!hasBegun(latest)) return false;
    session_.sandbox().resume(latest.timeline, latest.file);
    return true;
}

void RunKeeper::openBookmark(const TopicInterface& topic, const std::string& scenario, Step step) {
    session::SandboxController& sandbox = session_.sandbox();
    if (!sandbox.openTopic(topic).empty()) return;
    const lesson::LinkTarget found = lesson::findScenario(topic.info().id, scenario);
    if (!found.error.empty()) {
        Q_EMIT failed(tr("Could not resume. %1").arg(QString::fromStdString(found.error)));
        return;
    }
    if (found.index > 0 && !sandbox.openScenario(found.index).empty()) return;
    session_.run().change([step](Timeline& timeline) { goToBookmark(timeline, step); });

    // If the scenario has been rewritten since an old bookmark was saved, the old run opens
    // instead.
    std::shared_ptr<Timeline> released =
        playReleasedScenario(session_.catalog(), topic.info().id, lesson::numberInLink(scenario));
    if (!released || step == 0) return;
    goToBookmark(*released, step);
    if (released->world().digest() != session_.timeline().world().digest())
        sandbox.openEarlierVersion(found.index, std::move(released));
}

void RunKeeper::bringBack(const QString& kept) {
    if (const auto loaded = autosave_.find(kept.toStdString())) {
        session_.run().adopt(loaded->timeline, loaded->file);
        return Q_EMIT broughtBack();
    }
    const std::optional<AutosavedRun> run = runs_.load(kept);
    if (!run) {
        Q_EMIT failed(tr("This run is already open in another window."));
        return;
    }
    coming_ = *run;
    opening_.openText(run->recording, tr("Autosaved run"),
                      [this, run = *run](OpenedRun& opened) { noticeOpened(opened, run); });
}

void RunKeeper::noticeOpened(OpenedRun& opened, const AutosavedRun& run) {
    if (!opened.fault.isEmpty()) Q_EMIT failed(opened.fault);
    if (opened.fault.isEmpty() && !opened.remark.isEmpty()) Q_EMIT failed(opened.remark);
    if (!opened.timeline) return;
    // What opened in part replaces neither what is kept nor a file.
    opened.file = {run.file.path, {}};
    if (!opened.fault.isEmpty()) return;
    // Whether that may be written over was not known, or it could not.
    opened.file = run.file.fingerprint.empty()
                      ? fileOfRun(QString::fromStdString(run.file.path), *opened.timeline)
                      : run.file;
    autosave_.remember({opened.timeline, opened.file}, run.kept.toStdString());
}

}  // namespace lockstep::window

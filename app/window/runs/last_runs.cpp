// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/runs/last_runs.h"

#include <QEnterEvent>
#include <QFile>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "script/recording.h"
#include "window/lesson/panel.h"
#include "window/main_window.h"
#include "window/runs/run_files.h"
#include "window/stage_view.h"
#include "window/start_page.h"
#include "window/widgets/banner.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"
#include "window/workspace.h"

namespace lockstep::window {

using session::LeftRun;
using session::Session;
using namespace Qt::StringLiterals;

namespace {

// Long enough to see what has come in place of the run, and to want it back.
constexpr int offeredMilliseconds = 15'000;

constexpr int keptEveryMilliseconds = 15'000;
// What has just begun is kept once it stands.
constexpr int soonMilliseconds = 1000;

// A run in which nothing has happened is worth what its head says that another would not.
bool isWorthKeeping(const LeftRun& left) {
    const Timeline& timeline = *left.timeline;
    if (timeline.stepCount() > 0 || timeline.branches().size() > 1) return true;
    if (!timeline.notesOn(0, 0).empty()) return true;
    const Scenario& scenario = timeline.setup().scenario;
    const bool isPlain =
        scenario.dials.empty() && scenario.flaws.empty() && scenario.givens.empty();
    return !isPlain && left.why != LeftRun::Why::restarted;
}

// From so many steps on, writing a run takes longer than copying the process, and than a frame.
constexpr Step longRun = 50'000;

Step stepsOf(const Timeline& timeline) {
    Step steps = 0;
    for (const BranchInfo& branch : timeline.branches())
        steps += branch.tip - branch.fork;
    return steps;
}

session::LaterText writtenOf(const Timeline& timeline, bool beside) {
    const auto write = [&timeline] { return script::writeSession(timeline); };
    if (beside && stepsOf(timeline) > longRun) return session::freeze(write);
    return [text = write()] { return text; };
}

}  // namespace

LastRuns::LastRuns(MainWindow& window, Settings& settings)
    : window_(window),
      settings_(settings),
      session_(window.session()),
      offer_(new RunOffer(window.look(), &window.workspace().stage())),
      keeper_(session_, Settings::dataFolder() + u"/runs"_s, [this] {
          return RunKeeper::Surroundings{window_.files().openLesson(), !window_.isInWorkspace()};
      }) {
    connect(&keeper_, &RunKeeper::left, this, &LastRuns::offerRun);
    connect(&keeper_, &RunKeeper::broughtBack, &window_, &MainWindow::enterWorkspace);
    connect(&keeper_, &RunKeeper::failed, &window_.banner(), &Banner::complain);
    connect(offer_, &RunOffer::accepted, this, &LastRuns::bringBackLast);
    connect(&window_.startPage(), &StartPage::runAsked, this, &LastRuns::bringBack);
}

void LastRuns::offerRun(const KeptRun& run) {
    offer_->offer(inWords(run, session_.catalog()), window_.commands().keysOf(u"bringBack"_s));
}

// What is offered by then is the run that is left for this one.
void LastRuns::bringBack(const QString& kept) {
    offer_->hide();
    keeper_.bringBack(kept);
}

void LastRuns::bringBackLast() {
    offer_->hide();
    if (!keeper_.bringBackLast()) window_.banner().inform(tr("No earlier run yet."));
}

void LastRuns::fillMenu(QMenu& menu) {
    const QDateTime now = QDateTime::currentDateTime();
    for (const KeptRun& run : keeper_.runs()) {
        QAction* action = menu.addAction(withoutKey(inWords(run, session_.catalog())) + u'\t' +
                                         whenInWords(run.when, now));
        connect(action, &QAction::triggered, this, [this, kept = run.kept] { bringBack(kept); });
    }
    if (menu.isEmpty()) menu.addAction(tr("No earlier run yet"))->setEnabled(false);
}

void LastRuns::showOnStartPage() {
    QString open;
    if (session_.hasRun()) {
        open = tr("Continue: %1, step %2")
                   .arg(QString::fromStdString(session_.topic().title))
                   .arg(session_.timeline().step());
    }
    StartPage& page = window_.startPage();
    page.setContinue(open);
    page.setRecentFiles(settings_.recentFiles());
    std::vector<StartPage::LastRun> runs;
    const QDateTime now = QDateTime::currentDateTime();
    for (const KeptRun& run : keeper_.runs()) {
        runs.push_back({run.kept, inWords(run, session_.catalog()), whenInWords(run.when, now)});
    }
    page.setLastRuns(runs);
}

void LastRuns::begin(const QString& file) {
    if (file.isEmpty()) {
        restore();
        return;
    }
    const std::optional<KeptRun> last = takeOver();
    window_.files().open(file);
    if (last && !last->kept.isEmpty()) offerRun(*last);
}

std::optional<KeptRun> LastRuns::takeOver() {
    const QString before = Settings::dataFolder() + u"/session.lockstep"_s;
    if (QFile::exists(before)) keeper_.takeOverOld(before, settings_.takeOldRunName());
    return keeper_.takeOver();
}

bool LastRuns::restore() {
    const std::optional<KeptRun> last = takeOver();
    if (last && !last->onStartPage) {
        if (isLessonFile(last->lesson)) {
            window_.files().open(last->lesson);
        } else if (!last->lesson.isEmpty()) {
            window_.lessonPanel().openLesson(last->lesson);
        }
        if (last->kept.isEmpty()) {
            // A page as it was left; the lesson has its place.
        } else if (last->inLesson) {
            offerRun(*last);
        } else {
            keeper_.bringBack(last->kept);
            offer_->hide();
        }
    }
    if (session_.hasRun()) {
        window_.enterWorkspace();
    } else {
        showOnStartPage();
    }
    keeper_.keep();
    return session_.hasRun();
}

RunOffer::RunOffer(const Look& look, QWidget* over)
    : QFrame(over), look_(look), text_(new QLabel(this)), button_(new QPushButton(this)) {
    setRole(this, "callout");
    setAccessibleName(tr("A run that was kept"));
    text_->setTextFormat(Qt::PlainText);
    button_->setFocusPolicy(Qt::TabFocus);
    setRole(button_, "link");
    auto* close = new QToolButton(this);
    close->setText(u"✕"_s);
    close->setAccessibleName(tr("Close the message"));
    close->setFocusPolicy(Qt::TabFocus);
    setRole(close, "link");
    auto* row = new QHBoxLayout(this);
    row->addWidget(text_);
    row->addWidget(button_);
    row->addWidget(close);
    hide_.setSingleShot(true);
    hide_.setInterval(offeredMilliseconds);
    connect(&hide_, &QTimer::timeout, this, &QWidget::hide);
    connect(close, &QToolButton::clicked, this, &QWidget::hide);
    // The run comes back while the button is still at work, which may hide it.
    connect(button_, &QPushButton::clicked, this, &RunOffer::accepted, Qt::QueuedConnection);
    connect(&look_, &Look::changed, this, &RunOffer::applyLook);
    over->installEventFilter(this);
    applyLook();
    hide();
}

void RunOffer::place() {
    const QWidget* over = parentWidget();
    // Over a narrow picture the words give way to the buttons.
    text_->setMinimumWidth(1);
    layout()->activate();
    resize(std::min(sizeHint().width(), over->width()), sizeHint().height());
    move((over->width() - width()) / 2, over->height() - height() - look_.pixels(8));
    raise();
}

bool RunOffer::eventFilter(QObject* watched, QEvent* event) {
    if (watched == parentWidget() && event->type() == QEvent::Resize) place();
    return QFrame::eventFilter(watched, event);
}

void RunOffer::applyLook() {
    layout()->setContentsMargins(look_.pixels(16), look_.pixels(4), look_.pixels(6),
                                 look_.pixels(4));
    layout()->setSpacing(look_.pixels(8));
}

void RunOffer::offer(const QString& run, const QString& key) {
    text_->setText(tr("Your run was kept: %1.").arg(run));
    button_->setText(tr("Bring it back (%1)").arg(key));
    place();
    show();
    hide_.start();
}

void RunOffer::enterEvent(QEnterEvent* event) {
    QFrame::enterEvent(event);
    hide_.stop();
}

void RunOffer::leaveEvent(QEvent* event) {
    QFrame::leaveEvent(event);
    if (isVisible()) hide_.start();
}

RunKeeper::RunKeeper(Session& session, const QString& folder,
                     std::function<Surroundings()> surroundings, QObject* parent)
    : QObject(parent),
      session_(session),
      runs_(folder),
      opening_(session),
      surroundings_(std::move(surroundings)) {
    connect(&opening_, &RunOpening::opened, this, &RunKeeper::broughtBack);
    connect(&session_, &Session::runLeft, this, &RunKeeper::takeLeft);
    connect(&session_, &Session::moved, this, [this] { changed_ = true; });
    connect(&session_, &Session::runChanged, &soon_, qOverload<>(&QTimer::start));
    connect(&runs_, &KeptRuns::failed, this, [this](const QString& why) {
        // To be tried again.
        changed_ = true;
        if (why != std::exchange(toldFailure_, why)) Q_EMIT failed(why);
    });
    connect(&every_, &QTimer::timeout, this, &RunKeeper::keep);
    connect(&soon_, &QTimer::timeout, this, &RunKeeper::keep);
    soon_.setSingleShot(true);
    soon_.setInterval(soonMilliseconds);
    every_.start(keptEveryMilliseconds);
}

// --- Keeping ------------------------------------------------------------------------------------

void RunKeeper::keep() { keepState(true); }

void RunKeeper::keepNow() {
    // Also if nothing has changed: of several windows the one used last comes back.
    changed_ = true;
    keepState(false);
    runs_.finish();
}

void RunKeeper::keepState(bool beside) {
    soon_.stop();
    const Surroundings now = surroundings_();
    if (!changed_ && now == keptSurroundings_) return;
    changed_ = false;
    keptSurroundings_ = now;
    KeptRun run;
    session::LaterText recording;
    QString earlier;
    if (opening_.isCatchingUp()) {
        run = coming_;
        recording = [text = run.recording.toStdString()] { return text; };
    } else if (session_.isOwnWork()) {
        run = describe(session_.timeline(), session_.runFile());
        recording = writtenOf(session_.timeline(), beside);
        earlier = forgetFileOf(session_.sharedTimeline());
    }
    run.when = QDateTime::currentDateTimeUtc();
    run.lesson = now.lesson;
    run.inLesson = session_.inLesson() && !session_.hasLeftLesson();
    run.onStartPage = now.onStartPage;
    runs_.keepOpen(run, std::move(recording), earlier);
}

// The file in which an earlier state of this run is kept, if there is one. The caller replaces it.
QString RunKeeper::forgetFileOf(const std::shared_ptr<Timeline>& timeline) {
    QString kept;
    std::erase_if(known_, [&](const Known& known) {
        const auto run = known.timeline.lock();
        if (run == timeline) kept = known.kept;
        return !run || run == timeline;
    });
    return kept;
}

void RunKeeper::takeLeft(const LeftRun& gone) {
    if (!isWorthKeeping(gone)) return;
    KeptRun run = describe(*gone.timeline, gone.file);
    run.kept = runs_.add(run, writtenOf(*gone.timeline, true), forgetFileOf(gone.timeline));
    known_.push_back({gone.timeline, gone.file, run.kept});
    latest_ = gone.timeline;
    // Where one key leads to and fro, and where a lesson goes on, nothing needs to be said.
    if (gone.why != LeftRun::Why::switched && !gone.ofLesson) Q_EMIT left(run);
}

// --- Bringing back ------------------------------------------------------------------------------

std::vector<KeptRun> RunKeeper::runs() {
    std::vector<KeptRun> runs = runs_.list();
    for (const Known& known : known_) {
        if (!session_.hasRun() || known.timeline.lock() != session_.sharedTimeline()) continue;
        std::erase_if(runs, [&](const KeptRun& run) { return run.kept == known.kept; });
    }
    return runs;
}

bool RunKeeper::bringBackLast() {
    const auto last = std::find_if(known_.rbegin(), known_.rend(), [&](const Known& known) {
        const auto timeline = known.timeline.lock();
        return timeline && timeline != session_.sharedTimeline();
    });
    const std::vector<KeptRun> all = last == known_.rend() ? runs() : std::vector<KeptRun>();
    const QString kept = last != known_.rend() ? last->kept
                         : all.empty()         ? QString()
                                               : all.front().kept;
    if (!kept.isEmpty()) bringBack(kept);
    return !kept.isEmpty();
}

void RunKeeper::bringBack(const QString& kept) {
    const auto known = std::find_if(known_.begin(), known_.end(),
                                    [&](const Known& one) { return one.kept == kept; });
    // As it was, without playing it again.
    if (known != known_.end()) {
        if (auto timeline = known->timeline.lock()) {
            return show(std::move(timeline), session::RunFile(known->file));
        }
    }
    const std::optional<KeptRun> run = runs_.load(kept);
    if (!run) {
        Q_EMIT failed(tr("This run is not here any more: another window has it."));
        return;
    }
    coming_ = *run;
    opening_.openText(run->recording, tr("The kept run"),
                      [this, run = *run](OpenedRun& opened) { noticeOpened(opened, run); });
}

void RunKeeper::noticeOpened(OpenedRun& opened, const KeptRun& run) {
    if (!opened.fault.isEmpty()) Q_EMIT failed(opened.fault);
    if (opened.fault.isEmpty() && !opened.remark.isEmpty()) Q_EMIT failed(opened.remark);
    if (!opened.timeline) return;
    // What opened in part replaces neither what is kept nor a file.
    opened.file = {run.file.path, {}};
    if (!opened.fault.isEmpty()) return;
    // Whether that may be written over was not known, or it could not.
    opened.file =
        run.file.fingerprint.isEmpty() ? fileOfRun(run.file.path, *opened.timeline) : run.file;
    known_.push_back({opened.timeline, opened.file, run.kept});
}

void RunKeeper::show(std::shared_ptr<Timeline> timeline, const session::RunFile& file) {
    session_.adopt(std::move(timeline), file);
    Q_EMIT broughtBack();
}

}  // namespace lockstep::window

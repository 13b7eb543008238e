// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/runs/run_opening.h"

#include <QElapsedTimer>
#include <QEvent>
#include <QLocale>
#include <QSemaphore>
#include <ctime>
#include <utility>

#include "window/widgets/roles.h"

namespace lockstep::window {

using session::LeftRun;

namespace {

// A run is short if it takes fewer steps than this, and little processor time.
constexpr Step stepsWaitedFor = 2000;

}  // namespace

struct RunOpening::Work {
    OpeningProgress progress;
    QSemaphore isDone;
    OpenedRun run;
    Listener listener;
};

RunOpening::RunOpening(Session& session, QObject* parent) : QObject(parent), session_(session) {}

RunOpening::~RunOpening() {
    if (work_) work_->progress.isStopped = true;
    pool_.waitForDone();
}

bool RunOpening::openFile(const QString& path, Listener listener) {
    QString ignored;  // openRunFile reports the error
    return begin([path, &catalog = session_.catalog()](
                     OpeningProgress& progress) { return openRunFile(path, catalog, &progress); },
                 readRunFile(path, ignored), std::move(listener));
}

bool RunOpening::openText(const QByteArray& text, const QString& name, Listener listener) {
    return begin([text, name, &catalog = session_.catalog()](
                     OpeningProgress& progress) { return openRun(text, name, catalog, &progress); },
                 text, std::move(listener));
}

bool RunOpening::begin(std::function<OpenedRun(OpeningProgress&)> open, const QByteArray& text,
                       Listener listener) {
    // One at a time: what was asked for before is not wanted any more.
    abandon();
    auto work = std::make_shared<Work>();
    work->listener = std::move(listener);
    pool_.start([this, work, open = std::move(open)] {
        work->run = open(work->progress);
        work->isDone.release();
        QMetaObject::invokeMethod(
            this, [this, work] { finish(work); }, Qt::QueuedConnection);
    });
    // A short run is waited for, however busy the machine is.
    QElapsedTimer clock;
    clock.start();
    const std::clock_t began = std::clock();
    const auto isShort = [&] {
        return work->progress.steps < stepsWaitedFor && std::clock() - began < shortRunTime_;
    };
    constexpr int moment = 10;
    bool isDone = work->isDone.tryAcquire(1, moment);
    while (!isDone && (clock.elapsed() < patience_ || isShort()))
        isDone = work->isDone.tryAcquire(1, moment);
    if (isDone) {
        work->listener(work->run);
        if (!work->run.timeline) return false;
        session_.run().adopt(std::move(work->run.timeline), work->run.file);
        Q_EMIT opened();
        return true;
    }
    work_ = work;
    // Another program's file is a run only once it has been read.
    beginning_ = beginningOf(text, session_.catalog());
    if (beginning_) session_.run().adopt(beginning_, {});
    shown_ = session_.run().sharedTimeline();
    Q_EMIT catchingUp(true);
    if (beginning_) Q_EMIT opened();
    return true;
}

void RunOpening::finish(const std::shared_ptr<Work>& work) {
    if (work != work_) return;
    const bool isShown = isCatchingUp() && beginning_->stepCount() == 0;
    const bool isAwaited = !beginning_ && session_.run().sharedTimeline() == shown_;
    work_.reset();
    beginning_.reset();
    shown_.reset();
    Q_EMIT catchingUp(false);
    work->listener(work->run);
    if (!work->run.timeline) return;
    if (isShown) return session_.run().exchange(std::move(work->run.timeline), work->run.file);
    if (isAwaited) {
        session_.run().adopt(std::move(work->run.timeline), work->run.file);
        return Q_EMIT opened();
    }
    // Somebody has gone on to something else: it is kept and offered as any run that was left.
    session_.setAside({work->run.timeline, work->run.file, LeftRun::Why::replaced, false});
}

bool RunOpening::isCatchingUp() const {
    return work_ && beginning_ && session_.run().sharedTimeline() == beginning_;
}

Step RunOpening::steps() const { return work_ ? work_->progress.steps.load() : 0; }

int RunOpening::percent() const { return work_ ? work_->progress.percent.load() : 0; }

void RunOpening::stop() {
    if (isImporting()) return abandon();
    if (work_) work_->progress.isStopped = true;
}

bool RunOpening::isStopping() const { return work_ && work_->progress.isStopped; }

// The worker ends after its current step, and finish() ignores its result.
void RunOpening::abandon() {
    if (!work_) return;
    work_->progress.isStopped = true;
    work_.reset();
    beginning_.reset();
    shown_.reset();
    Q_EMIT catchingUp(false);
}

CatchingUpNote::CatchingUpNote(const Look& look, QWidget* parent)
    : QFrame(parent),
      look_(look),
      text_(new QLabel(this)),
      bar_(new QProgressBar(this)),
      stop_(new QPushButton(this)) {
    setRole(this, "banner");
    setState(this, "lit");
    setAccessibleName(tr("Opening a run"));
    setRole(stop_, "link");
    bar_->setTextVisible(false);
    bar_->setAccessibleName(tr("Progress"));
    auto* row = rowIn(this, {20, 4, 8, 4}, 8);
    row->addWidget(text_, 1);
    row->addWidget(bar_);
    row->addWidget(stop_);
    connect(stop_, &QPushButton::clicked, this, [this] {
        opening_->stop();
        refresh();
    });
    constexpr int often = 200;
    timer_.setInterval(often);
    connect(&timer_, &QTimer::timeout, this, &CatchingUpNote::refresh);
    hide();
}

void CatchingUpNote::follow(RunOpening& opening) {
    connect(&opening, &RunOpening::catchingUp, this, [this, &opening](bool isGoingOn) {
        opening_ = &opening;
        isGoingOn ? timer_.start() : timer_.stop();
        setVisible(isGoingOn);
        refresh();
    });
}

void CatchingUpNote::refresh() {
    if (!opening_) return;
    const bool isImporting = opening_->isImporting();
    const QString steps = QLocale(QLocale::English).toString(opening_->steps());
    if (opening_->isStopping()) {
        text_->setText(tr("Stopping after the current step…"));
    } else {
        text_->setText(isImporting ? tr("Importing and checking the file: step %1").arg(steps)
                                   : tr("Replaying the run: step %1").arg(steps));
    }
    bar_->setFixedWidth(look_.pixels(120));
    bar_->setValue(opening_->percent());
    stop_->setText(isImporting ? tr("Cancel") : tr("Stop"));
    stop_->setToolTip(isImporting ? tr("Cancel the import")
                                  : tr("Keep the steps that have been replayed so far"));
}

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// Opens runs beside the window. A short one is there at once. A long one shows how it begins, and
// all its steps come once they have been played; until then the window can be used.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QObject>
#include <QProgressBar>
#include <QPushButton>
#include <QThreadPool>
#include <QTimer>
#include <ctime>
#include <functional>
#include <memory>

#include "window/look.h"
#include "window/runs/run_files.h"
#include "window/session.h"

namespace lockstep::window {

class RunOpening final : public QObject {
    Q_OBJECT

public:
    explicit RunOpening(Session& session, QObject* parent = nullptr);
    ~RunOpening() override;

    // Hears what came of it, before the run is on screen; a run without a timeline will not be. It
    // may be called when the window has long gone on.
    using Listener = std::function<void(OpenedRun& run)>;
    // False if it could not be opened; true if it could, or that is not known yet.
    bool openFile(const QString& path, Listener listener);
    bool openText(const QByteArray& text, const QString& name, Listener listener);

    // The run on screen is the beginning of one that is still being played.
    bool isCatchingUp() const;
    // A file is being imported, and there is nothing to show of it yet.
    bool isImporting() const { return work_ && !beginning_; }
    Step steps() const;
    int percent() const;
    // Keeps the steps played so far. An import is canceled instead, because part of a history
    // could look linearizable when the whole is not.
    void stop();
    bool isStopping() const;

    // For tests: a run that takes longer than this is played behind the picture.
    void setPatience(int milliseconds) { patience_ = milliseconds; }
    // For tests: a run that needs more processor time than this is not short.
    void setShortRunTime(std::clock_t ticks) { shortRunTime_ = ticks; }

Q_SIGNALS:
    // A run is on screen, or its beginning.
    void opened();
    // Behind the picture steps are being played, or no more.
    void catchingUp(bool isGoingOn);

private:
    struct Work;

    bool begin(std::function<OpenedRun(OpeningProgress&)> open, const QByteArray& text,
               Listener listener);
    void abandon();
    void finish(const std::shared_ptr<Work>& work);

    Session& session_;
    int patience_ = 300;
    // A single step can take seconds when it checks a difficult history.
    std::clock_t shortRunTime_ = CLOCKS_PER_SEC / 2;
    std::shared_ptr<Work> work_;           // that goes on behind the picture
    std::shared_ptr<Timeline> beginning_;  // that is shown meanwhile
    std::shared_ptr<Timeline> shown_;      // as it was asked for
    QThreadPool pool_;
};

// Shows the progress of a run that is still opening, in a row like a banner's.
class CatchingUpNote final : public QFrame {
    Q_OBJECT

public:
    CatchingUpNote(const Look& look, QWidget* parent);

    void follow(RunOpening& opening);
    QString text() const { return text_->text(); }
    QPushButton* stopButton() { return stop_; }

private:
    void refresh();

    const Look& look_;
    QLabel* text_;
    QProgressBar* bar_;
    QPushButton* stop_;
    QTimer timer_;
    RunOpening* opening_ = nullptr;
};

}  // namespace lockstep::window

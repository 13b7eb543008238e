// SPDX-License-Identifier: GPL-3.0-or-later
// "Break a rule, find the failure": which rules to break, how much may happen, and the search for
// the shortest run that breaks a promise. It runs beside the window and can be given up.
#pragma once

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>
#include <QTimer>
#include <QWidget>
#include <atomic>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "explorer/explorable.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class ToggleSwitch;

// An exploration that runs beside the window, on a thread of its own: it is watched and can be
// given up. It shares nothing with the run on screen.
class Search final : public QObject {
    Q_OBJECT

public:
    explicit Search(QObject* parent = nullptr);
    // Gives up what is still running.
    ~Search() override;

    // Requires that none is running.
    void start(std::unique_ptr<explorer::Exploration> exploration);
    void cancel();
    bool isRunning() const { return running_; }

    // How far it is.
    explorer::Progress progress() const;
    // Of the one that finished last.
    const explorer::Result& result() const { return result_; }

Q_SIGNALS:
    void progressed();
    void finished();

private:
    void end(const std::shared_ptr<explorer::Result>& result);

    std::thread worker_;
    std::atomic<bool> cancel_{false};
    mutable std::mutex lock_;  // of what both threads see
    explorer::Progress progress_;
    bool running_ = false;
    explorer::Result result_;
    QTimer pulse_;
};

class ExplorePage final : public QWidget {
    Q_OBJECT

public:
    ExplorePage(Session& session, const Look& look, QWidget* parent = nullptr);

    // Why the topic of the run cannot be searched; empty if it can.
    static QString refusal(const Session& session);

    void start();
    const Search& search() const { return search_; }
    QPushButton* startButton() { return start_; }
    ToggleSwitch* flaw(std::size_t index) { return flaws_[index]; }
    QComboBox* promise() { return promise_; }
    QComboBox* order() { return order_; }
    QString verdict() const { return verdict_->text(); }

Q_SIGNALS:
    // The run to look at: it stands where the promise breaks.
    void found(const std::shared_ptr<lockstep::Timeline>& run);

private:
    struct Budgeted {
        std::string kind;
        QSpinBox* count;
    };

    QWidget* buildFlaws();
    QWidget* buildBounds();
    QWidget* buildChoices();
    QWidget* buildEnd();
    FlawSet chosenFlaws() const;
    explorer::Bounds bounds() const;
    // How the one rule that is broken is tried; null if the habits will do.
    const explorer::Trial* trial() const;
    void takeTrial();
    void showProgress();
    void finished();
    void say(const std::string& words, const char* state = "");
    void enableAll(bool enabled);

    Session& session_;
    const Look& look_;
    const explorer::Explorable& explorable_;
    Search search_;
    std::shared_ptr<Timeline> base_;
    std::vector<ToggleSwitch*> flaws_;
    QWidget* bounds_ = nullptr;
    QSpinBox* servers_ = nullptr;
    QCheckBox* fromHere_ = nullptr;
    QLabel* begins_ = nullptr;  // where it begins, if not at the start
    std::vector<Budgeted> budgets_;
    QSpinBox* millions_ = nullptr;
    QSpinBox* megabytes_ = nullptr;
    QComboBox* promise_ = nullptr;  // the one that is to break
    QComboBox* order_ = nullptr;    // as explorer::Order has them
    QPushButton* start_ = nullptr;
    QProgressBar* bar_ = nullptr;
    QLabel* verdict_ = nullptr;
};

}  // namespace lockstep::window

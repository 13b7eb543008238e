// SPDX-License-Identifier: GPL-3.0-or-later
// Answers "Can this happen?" in the background.
#pragma once

#include <QObject>
#include <QString>
#include <atomic>
#include <thread>

#include "session/set_up/set_up_controller.h"

namespace lockstep::window {

class ReachThread final : public QObject {
    Q_OBJECT

public:
    ReachThread(session::SetUpController& setUp, const Catalog& catalog);
    ~ReachThread() override;

    // The search stops as soon as Set up no longer waits for it.
    void ask();
    const QString& progress() const { return progress_; }

Q_SIGNALS:
    void progressed();

private:
    void stop();

    session::SetUpController& setUp_;
    const Catalog& catalog_;
    session::Lifetime lifetime_;
    QString progress_;
    std::atomic<int> generation_ = 0;  // a search is canceled once this changes
    std::thread worker_;
};

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// Retries failed autosaves, warns for as long as any work is only in memory, and asks before the
// window closes on it. Closing the warning hides it until everything has been saved and another
// save fails. It does not turn off the question.
#pragma once

#include <QMessageBox>
#include <QPointer>
#include <QTimer>
#include <functional>
#include <vector>

#include "window/widgets/banner.h"

namespace lockstep::window {

class SaveWarning final : public BannerRow {
    Q_OBJECT

public:
    // Writes what a store could not write earlier. Returns an error if that fails again.
    using Retry = std::function<QString()>;
    struct Fallback {
        QAction* command = nullptr;
        std::function<bool()> isOffered = {};  // empty if it always is
    };

    // The stores are polled, so they must be quick if nothing has failed. Each fallback, which
    // saves work elsewhere, gets a button.
    SaveWarning(std::vector<Retry> stores, const std::vector<Fallback>& fallbacks, QWidget* parent);

    // Retries now. Returns true if everything is saved.
    bool check();
    // If work is unsaved, returns false and asks whether to close the window anyway.
    bool allowsClosing();

Q_SIGNALS:
    void saveFailed();

private:
    std::vector<Retry> stores_;
    QString error_;
    QTimer timer_;
    QPointer<QMessageBox> question_;
    bool isClosed_ = false;
    bool isLossAccepted_ = false;
};

}  // namespace lockstep::window

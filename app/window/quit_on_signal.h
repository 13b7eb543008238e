// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QApplication>
#include <QTimer>
#include <QWidget>
#include <memory>

#include "platform/platform.h"

namespace lockstep::window {

// Closes the window normally on a logout or Ctrl+C, so that it saves its state. A signal handler
// can do little more than set a flag, so a timer checks that flag.
inline void quitOnSignal(QWidget* window) {
    constexpr int pollMilliseconds = 250;
    const auto request = std::make_shared<platform::StopRequest>(platform::quitSignals());
    auto* timer = new QTimer(window);
    QObject::connect(timer, &QTimer::timeout, window, [window, request] {
        if (!request->flag().exchange(false)) return;
        window->close();
        QApplication::quit();  // An open dialog would keep the program running.
    });
    timer->start(pollMilliseconds);
}

}  // namespace lockstep::window

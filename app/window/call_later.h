// SPDX-License-Identifier: GPL-3.0-or-later
// Deferred calls. QTimer::singleShot() does the same, but clang-tidy 14 reports it as a leak inside
// Qt's header, where the finding cannot be suppressed.
#pragma once

#include <QObject>
#include <QTimer>
#include <functional>
#include <utility>

namespace lockstep::window {

// Runs `work` from the event loop of `context`, unless that is destroyed first. Any thread can
// call this.
inline void callQueued(const QObject* context, std::function<void()> work) {
    const QObject trigger;
    QObject::connect(&trigger, &QObject::destroyed, context, std::move(work), Qt::QueuedConnection);
}

// The same after a delay, from the thread of `context`.
inline void callAfter(int milliseconds, QObject* context, std::function<void()> work) {
    auto* timer = new QTimer(context);
    timer->setSingleShot(true);
    QObject::connect(timer, &QTimer::timeout, context, std::move(work));
    QObject::connect(timer, &QTimer::timeout, timer, &QObject::deleteLater);
    timer->start(milliseconds);
}

// Makes `timer` run `work` once, this long after it was last started.
template <class Context, class Work>
void setUpDelay(QTimer& timer, int milliseconds, Context* context, Work work) {
    timer.setSingleShot(true);
    timer.setInterval(milliseconds);
    QObject::connect(&timer, &QTimer::timeout, context, std::move(work));
}

}  // namespace lockstep::window

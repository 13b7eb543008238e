// SPDX-License-Identifier: GPL-3.0-or-later
// What the commands that draw need: Qt without a display, and a progress indicator.
#pragma once

#include <QApplication>
#include <QString>
#include <chrono>
#include <cstdio>
#include <string>

#include "cli/console.h"
#include "platform/platform.h"
#include "resources.h"

namespace lockstep::cli {

class HeadlessApplication {
public:
    HeadlessApplication() : application_(count_, names_) { initResources(); }

private:
    // Qt's warnings, such as one about a missing XDG_RUNTIME_DIR, would look like our errors.
    static void printErrorsOnly(QtMsgType type, const QMessageLogContext&, const QString& message) {
        if (type == QtCriticalMsg || type == QtFatalMsg) complain(message.toStdString());
    }

    static bool prepare() {
        qputenv("QT_QPA_PLATFORM", "offscreen");
        qInstallMessageHandler(printErrorsOnly);
        return true;
    }

    [[maybe_unused]] bool isPrepared_ = prepare();
    int count_ = 1;
    // Qt 6.11 finds the program's folder, which has the MP4 encoder, through this argument.
    std::string path_ = platform::executablePath().string();
    char* names_[2] = {path_.data(), nullptr};
    QApplication application_;
};

// Shows a percentage on a terminal once the work has taken a while, and erases it at the end.
class TerminalProgress {
public:
    TerminalProgress() = default;
    ~TerminalProgress() {
        if (isShown_) std::fputs("\r\x1b[K", stderr);
    }
    TerminalProgress(const TerminalProgress&) = delete;
    TerminalProgress& operator=(const TerminalProgress&) = delete;

    // Returns false once the user has pressed Ctrl+C.
    bool update(double done) {
        if (isTerminal_ && Clock::now() >= next_) {
            std::fprintf(stderr, "\r%3d%%", static_cast<int>(done * 100));
            next_ = Clock::now() + std::chrono::milliseconds(100);
            isShown_ = true;
        }
        return !interrupt_.flag();
    }

private:
    using Clock = std::chrono::steady_clock;

    platform::StopRequest interrupt_;
    bool isTerminal_ = platform::isTerminal(stderr);
    Clock::time_point next_ = Clock::now() + std::chrono::milliseconds(500);
    bool isShown_ = false;
};

}  // namespace lockstep::cli

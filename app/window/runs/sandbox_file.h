// SPDX-License-Identifier: GPL-3.0-or-later
// Uses a topic's sandbox.yaml from disk in place of the built-in one, and reloads it on every save.
#pragma once

#include <QFileSystemWatcher>
#include <QObject>
#include <QTimer>
#include <string>

#include "window/session.h"

namespace lockstep::window {

class Banner;

class SandboxFile final : public QObject {
    Q_OBJECT

public:
    SandboxFile(Session& session, Banner& banner, QObject* parent);

    // The file's folder names its topic. A file with an error is watched too.
    bool open(const QString& path);

Q_SIGNALS:
    void opened();

private:
    bool load();
    bool fail(const std::string& error);
    void reopen(const TopicInterface& topic, const std::string& scenarioId, std::size_t cue);

    Session& session_;
    Banner& banner_;
    QFileSystemWatcher watcher_;
    QTimer settled_;
    QString path_;
    std::string text_;  // as last read
    QString error_;
};

}  // namespace lockstep::window

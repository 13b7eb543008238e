// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/folder_lock.h"

#include <QDir>
#include <QTemporaryFile>

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

// Writing a file takes milliseconds, on a slow disk a second.
constexpr int longestWaitMilliseconds = 5000;

QString lockIn(const QString& folder) {
    QDir().mkpath(folder);
    return folder + u"/.lock"_s;
}

}  // namespace

FolderLock::FolderLock(const QString& folder) : lock_(lockIn(folder)) {
    lock_.setStaleLockTime(staleLockMilliseconds);
    if (!lock_.tryLock(0) && canWriteIn(folder)) lock_.tryLock(longestWaitMilliseconds);
}

bool canWriteIn(const QString& folder) { return QTemporaryFile(folder + u"/.probe"_s).open(); }

}  // namespace lockstep::window

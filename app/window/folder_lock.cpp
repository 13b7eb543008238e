// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/folder_lock.h"

#include <QDir>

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
    lock_.tryLock(longestWaitMilliseconds);
}

}  // namespace lockstep::window

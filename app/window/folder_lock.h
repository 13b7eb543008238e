// SPDX-License-Identifier: GPL-3.0-or-later
// The turn of one window at files that others of the program write as well. Whoever changes such a
// file takes the lock of its folder, reads what is there now, adds what is new and writes that:
//
//     const FolderLock turn(folder);
//     lesson::Progress now = store.load(lesson, edition);
//     merge(now, mine);
//     store.save(lesson, edition, now, why);
#pragma once

#include <QLockFile>
#include <QString>

namespace lockstep::window {

class FolderLock {
public:
    // Makes the folder if it is missing, and waits for the others, a few seconds at most. Of a
    // program that was killed no lock stays.
    explicit FolderLock(const QString& folder);

    // False where no file can be made, as on a full disk. What is to be written is then still worth
    // trying: that it fails says more than the lock can.
    bool isHeld() const { return lock_.isLocked(); }

private:
    QLockFile lock_;
};

// In a folder that cannot be written, a lock can be neither taken nor removed, so it does not show
// whether its window is still running.
bool canWriteIn(const QString& folder);

// The age from which a lock counts as left behind, if nobody holds it: the system knows that better
// than the number of a process, which may have gone to another one since.
inline constexpr int staleLockMilliseconds = 1000;

}  // namespace lockstep::window

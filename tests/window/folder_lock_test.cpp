// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include <QCoreApplication>
#include <QDateTime>
#include <QFile>
#include <QTemporaryDir>
#include <atomic>
#include <memory>
#include <thread>

#include "window/folder_lock.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class FolderLockTest : public ::testing::Test {
protected:
    QString folder() const { return home.filePath(u"shared/files"_s); }
    QString lockFile() const { return folder() + u"/.lock"_s; }

    // As if the lock had been taken long ago.
    void age() const {
        QFile file(lockFile());
        ASSERT_TRUE(file.open(QIODevice::ReadWrite));
        ASSERT_TRUE(file.setFileTime(QDateTime::currentDateTime().addDays(-1),
                                     QFileDevice::FileModificationTime));
    }

    QTemporaryDir home;
};

TEST_F(FolderLockTest, TheSecondWaitsForTheFirst) {
    auto first = std::make_unique<window::FolderLock>(folder());
    ASSERT_TRUE(first->isHeld());
    // However long it is held, nobody takes it away.
    age();
    std::atomic<bool> released{false};
    std::thread other([&] {
        const window::FolderLock second(folder());
        EXPECT_TRUE(second.isHeld());
        EXPECT_TRUE(released);
    });
    std::this_thread::sleep_for(std::chrono::milliseconds(150));
    released = true;
    first.reset();
    other.join();
}

TEST_F(FolderLockTest, WhatAKilledProgramLeftHoldsNobodyBack) {
    ASSERT_TRUE(window::FolderLock(folder()).isHeld());
    QFile file(lockFile());
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    // The number of its process has gone to another program since: to this one.
    file.write(QByteArray::number(QCoreApplication::applicationPid()) + "\ntest_session\n");
    file.write(QSysInfo::machineHostName().toUtf8() + "\n");
    file.close();
    age();
    EXPECT_TRUE(window::FolderLock(folder()).isHeld());
}

TEST_F(FolderLockTest, WhereNothingCanBeWrittenItSaysSo) {
    ASSERT_TRUE(QFile(home.filePath(u"shared"_s)).open(QIODevice::WriteOnly));
    EXPECT_FALSE(window::FolderLock(folder()).isHeld());
}

}  // namespace
}  // namespace lockstep::testing

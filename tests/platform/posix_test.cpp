// SPDX-License-Identifier: GPL-3.0-or-later
// What the portable fallback cannot do.
#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <cerrno>

#include "platform/platform.h"

namespace lockstep::platform {
namespace {

TEST(Posix, KnowsTheRunningProgram) { EXPECT_EQ(executablePath().filename(), "test_platform"); }

TEST(Posix, WritingToAClosedPipeIsAnError) {
    ignoreWriteSignals();
    std::array<int, 2> ends{};
    ASSERT_EQ(::pipe(ends.data()), 0);
    ::close(ends[0]);
    EXPECT_EQ(writeDevice({}, ends[1], "text"), EPIPE);
    ::close(ends[1]);
}

}  // namespace
}  // namespace lockstep::platform

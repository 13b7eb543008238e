// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/task/task_text.h"

#include <gtest/gtest.h>

namespace lockstep::session {
namespace {

TEST(TaskText, ADecimalCommaBecomesAPoint) {
    EXPECT_EQ(withDecimalPoint("2,5"), "2.5");
    EXPECT_EQ(withDecimalPoint("0,125"), "0.125");
    EXPECT_EQ(withDecimalPoint("1,2345"), "1.2345");
    EXPECT_EQ(withDecimalPoint("1,5..2,25 ms"), "1.5..2.25 ms");
    EXPECT_EQ(withDecimalPoint("S1,2 1,05"), "S1,2 1.05");
}

TEST(TaskText, OtherCommasStay) {
    for (const char* typed :
         {"", ",", ",5", "5,", "1,000", "12,000,000", "1,2,3", "1.5,2", "a_1,2"})
        EXPECT_EQ(withDecimalPoint(typed), typed);
}

TEST(TaskText, ATypedNumberLosesItsSpacesAndThousandsSeparators) {
    EXPECT_EQ(typedNumber(" 2,5 "), "2.5");
    EXPECT_EQ(typedNumber("-1,000,000"), "-1000000");
    EXPECT_EQ(typedNumber("1,000.5 ms"), "1000.5 ms");
    EXPECT_EQ(typedNumber(" \t"), "");
}

TEST(TaskText, OnlyAnAnswerThatStartsWithANumberCanBeSubmitted) {
    lesson::Ask ask;
    ask.kind = lesson::AskKind::number;
    for (const char* typed : {"5", " -5", "+0,5", "5 ms"})
        EXPECT_TRUE(isCompleteAnswer(ask, {{}, typedNumber(typed)})) << typed;
    for (const char* typed : {"", "-", "five", "x5", ",5", "-,5"})
        EXPECT_FALSE(isCompleteAnswer(ask, {{}, typedNumber(typed)})) << typed;
}

}  // namespace
}  // namespace lockstep::session

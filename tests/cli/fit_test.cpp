// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep fit: the law of scaling in a load test.
#include <gmock/gmock.h>

#include "cli/process.h"

namespace lockstep::testing {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;

TEST(CliFit, AnswersTheLaw) {
    const Folder folder;
    folder.write("test.csv", "load;throughput\n1;10\n2;18,18\n4;30,77\n8;47,06\n");
    const Ended lines = lockstep({"fit", folder.path("test.csv")});
    EXPECT_EQ(lines.status, 0) << lines.errors;
    EXPECT_THAT(lines.output, HasSubstr("sigma   0.0999"));
    EXPECT_THAT(lines.output, EndsWith("\n"));
    folder.write("linear.csv", "1,10\n2,20\n3,30\n");
    EXPECT_EQ(lockstep({"fit", "--json", folder.path("linear.csv")}).output,
              "{\"sigma\":0,\"kappa\":0,\"lambda\":10,\"peak\":null}\n");
}

TEST(CliFit, WarnsThatItIgnoresZeros) {
    const Folder folder;
    folder.write("test.csv", "1,0\n1,10\n2,20\n3,30\n");
    const Ended ended = lockstep({"fit", "--json", folder.path("test.csv")});
    EXPECT_EQ(ended.status, 0);
    EXPECT_EQ(ended.output, "{\"sigma\":0,\"kappa\":0,\"lambda\":10,\"peak\":null}\n");
    EXPECT_THAT(ended.errors, HasSubstr("ignores 1 measurement "));
}

TEST(CliFit, SaysWhatIsWrongInOneLine) {
    const Folder folder;
    const std::pair<const char*, const char*> files[] = {
        {"load,throughput\n1,10\n2,many\n3,30\n4,40\n", ":3:1: 'many' is not a valid throughput"},
        {"1,10\n2,20\n", "three different loads"},
        {"users,rps\n2,0\n6,0\n8,0\n10,4.6\n10,4.8\n", "ignores 3 measurements"},
        {"1,10\n2,40\n3,90\n4,160\n", "negative contention"},
        {"some words\n", "not a load test"}};
    for (const auto& [text, why] : files) {
        folder.write("test.csv", text);
        const Ended ended = lockstep({"fit", folder.path("test.csv")});
        EXPECT_EQ(ended.status, 2);
        EXPECT_EQ(ended.output, "");
        EXPECT_THAT(ended.errors, HasSubstr(why));
        EXPECT_EQ(std::count(ended.errors.begin(), ended.errors.end(), '\n'), 1);
    }
}

}  // namespace
}  // namespace lockstep::testing

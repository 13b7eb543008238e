// SPDX-License-Identifier: GPL-3.0-or-later
// Load tests as people save them, in whatever country.
#include "scale/load_test.h"

#include <gmock/gmock.h>

#include "catalog/catalog.h"

namespace lockstep::scale {
namespace {

using ::testing::HasSubstr;

const std::string points = "topic scale\npoints 1:955.16 2:1878.91 24:12089.37\n";

std::string scriptOf(const std::string& text) {
    std::vector<Fault> faults;
    std::string script = scriptOfLoadTest(text, faults);
    for (const Fault& fault : faults)
        script = std::to_string(fault.place.line) + ": " + fault.message;
    return script;
}

std::string utf16(const std::string& ascii) {
    std::string bytes = "\xFF\xFE";
    for (const char c : ascii)
        bytes += {c, '\0'};
    return bytes;
}

TEST(LoadTest, IsReadHoweverItIsSaved) {
    const std::pair<const char*, std::string> files[] = {
        {"with names", "load,throughput\n1,955.16\n2,1878.91\n24,12089.37\n"},
        {"without names", "1,955.16\n2,1878.91\n24,12089.37\n"},
        {"Windows", "\xEF\xBB\xBFload,throughput\r\n1,955.16\r\n2,1878.91\r\n24,12089.37\r\n"},
        {"decimal commas", "load;throughput\n1;955,16\n2;1878,91\n24;12089,37\n"},
        {"German thousands", "Last;throughput\n1;955,16\n2;1.878,91\n24;12.089,37\n"},
        {"English thousands", "load,throughput\n1,955.16\n2,\"1,878.91\"\n24,\"12,089.37\"\n"},
        {"French thousands",
         "load;x\n1;955,16\n2;1\xE2\x80\xAF"
         "878,91\n24;12\xC2\xA0"
         "089,37\n"},
        {"tabs in UTF-16",
         utf16("load\tthroughput\r\n1\t955.16\r\n2\t1878.91\r\n24\t12089.37\r\n")},
        {"spaces", "# load throughput\n 1  955.16\n 2 1878.91\n24 12089.37\n"},
        {"a title", "Load test of 3 May\n\nClients,Requests/s\n1,955.16\n2,1878.91\n24,12089.37\n"},
        {"the other way round", "rps,users\n955.16,1\n1878.91,2\n12089.37,24\n"},
        {"other columns",
         "run,concurrency,errors,throughput\n7,1,0,955.16\n8,2,0,1878.91\n"
         "9,24,3,12089.37\n"},
        {"a hint", "sep=;\nload;throughput\n1;955.16\n2;1878.91\n24;12089.37\n"},
        {"exponents", "load,throughput\n1,9.5516e2\n2,1878.91\n24,1.208937e4\n"}};
    for (const auto& [name, text] : files) {
        EXPECT_EQ(scriptOf(text), points) << name;
        EXPECT_TRUE(isLoadTest(text)) << name;
    }
}

TEST(LoadTest, SaysWhatIsWrongAndWhere) {
    EXPECT_THAT(scriptOf("load,throughput\n1,955\n2,many\n3,1000\n"),
                HasSubstr("3: 'many' is no throughput"));
    EXPECT_THAT(scriptOf("load,throughput\n1,955\n0,99\n"), HasSubstr("3: '0' is no load"));
    EXPECT_THAT(scriptOf("load,throughput\n1,955\n2,\n"), HasSubstr("nothing is no throughput"));
    EXPECT_THAT(scriptOf("a,b,c\n1,955,3\n2,1,4\n"), HasSubstr("name two of them load"));
    EXPECT_THAT(scriptOf("some words\n"), HasSubstr("no two columns with numbers"));
}

TEST(LoadTest, IsNotAnyText) {
    EXPECT_FALSE(isLoadTest("topic raft\nservers 5\nrun 200 ms\n"));
    EXPECT_FALSE(isLoadTest("key,value\nanna,anna@example.org\n"));
    EXPECT_FALSE(isLoadTest("# A lesson\n\nwith words\n"));
    EXPECT_FALSE(isLoadTest(""));
}

TEST(LoadTest, IsKnownToTheCatalog) {
    const Catalog catalog = allTopics();
    const auto& all = catalog.importers();
    EXPECT_TRUE(std::any_of(all.begin(), all.end(), [](const Importer& one) {
        return one.recognises("1,5\n2,9\n3,12\n");
    }));
}

TEST(LoadTest, MayBeginWithoutAnyLoad) {
    EXPECT_EQ(scriptOf("0,0\n1,955.16\n2,1878.91\n24,12089.37\n"), points);
}

}  // namespace
}  // namespace lockstep::scale

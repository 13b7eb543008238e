// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/sandbox/rule_finder.h"

#include <gmock/gmock.h>

#include <regex>
#include <sstream>

#include "catalog/embedded.h"
#include "session/sandbox/lit_rule.h"

namespace lockstep::testing {
namespace {

constexpr std::string_view source =
    "int before;\n"          // 1
    "// [outer]\n"           // 2
    "// A rule (§5.4.1).\n"  // 3
    "void f() {\n"           // 4
    "    // [inner]\n"       // 5
    "    say(kind,\n"        // 6
    "        \"words\",\n"   // 7
    "        id);\n"         // 8
    "    // [inner]\n"       // 9
    "    other();\n"         // 10
    "}\n"                    // 11
    "// [outer]\n"           // 12
    "int after;\n";          // 13

TEST(RuleFinder, TheInnermostRuleAroundALineIsMeant) {
    const session::Rule inner = session::ruleAround("f.cpp", source, 7);
    EXPECT_EQ(inner.name, "inner");
    EXPECT_EQ(inner.firstLine, 6);
    EXPECT_EQ(inner.lines.size(), 3u);
    const session::Rule outer = session::ruleAround("f.cpp", source, 10);
    EXPECT_EQ(outer.name, "outer");
    EXPECT_EQ(outer.firstLine, 3);
    EXPECT_EQ(outer.section, "§5.4.1");
    EXPECT_TRUE(outer.contains(11));
    EXPECT_FALSE(outer.contains(12));
}

TEST(RuleFinder, WhereNoMarkIsTheLinesNearbyAreShown) {
    const session::Rule rule = session::ruleAround("f.cpp", source, 13);
    EXPECT_TRUE(rule.name.empty());
    EXPECT_TRUE(rule.contains(13));
    EXPECT_TRUE(session::ruleAround("f.cpp", "", 5).lines.empty());
    EXPECT_FALSE(session::ruleAround("f.cpp", source, 500).lines.empty());
}

TEST(RuleFinder, WhereNoMarkIsTheFunctionIsShownWithItsComment) {
    constexpr std::string_view plain =
        "// [other]\n"
        "int other();\n"
        "// [other]\n"
        "\n"
        "// What it is for,\n"  // 5
        "// in two lines.\n"
        "void learn(Server& node,\n"
        "           Outbox& out) {\n"
        "    if (known) {\n"
        "        out.say(kind);\n"  // 10
        "    }\n"
        "\n"
        "}\n"
        "class Teller {\n"
        "public:\n"
        "    void tell() {\n"  // 16
        "        say(kind);\n"
        "    }\n"
        "    void more() {}\n"
        "};\n";
    const session::Rule rule = session::ruleAround("f.cpp", plain, 10);
    EXPECT_EQ(rule.name, "learn");
    EXPECT_EQ(rule.firstLine, 5);
    EXPECT_EQ(rule.lines.size(), 9u);
    const session::Rule member = session::ruleAround("f.cpp", plain, 17);
    EXPECT_EQ(member.name, "tell");
    EXPECT_EQ(member.firstLine, 16);
    EXPECT_EQ(member.lines.size(), 3u);
}

TEST(RuleFinder, WhatIsToldElsewhereNamesItsRule) {
    constexpr std::string_view told =
        "case Scheme::jump:\n"
        "    // rule: ring/jump#jump\n"
        "    say(kind, \"words\");\n"
        "    say(kind, \"more\");\n";
    EXPECT_EQ(session::linkAbove(told, 3), "ring/jump#jump");
    EXPECT_EQ(session::linkAbove(told, 4), "");
    EXPECT_EQ(session::linkAbove(told, 1), "");
    const session::LineRange head = session::headOf(session::ruleNamed("f.cpp", source, "outer"));
    EXPECT_EQ(head.first, 4) << "comments are not the rule";
    EXPECT_EQ(head.last, 4);
}

TEST(RuleFinder, RulesHaveNames) {
    EXPECT_EQ(session::ruleNamed("f.cpp", source, "inner").firstLine, 6);
    EXPECT_TRUE(session::ruleNamed("f.cpp", source, "none").lines.empty());
}

TEST(RuleFinder, AStatementGoesFromItsFirstLineToItsSemicolon) {
    for (const int line : {6, 7, 8}) {
        const session::LineRange range = session::statementAt(source, line);
        EXPECT_EQ(range.first, 6);
        EXPECT_EQ(range.last, 8);
    }
    EXPECT_EQ(session::statementAt(source, 10).first, 10);
    EXPECT_EQ(session::statementAt(source, 99).first, 99);
}

constexpr std::string_view votes =
    "// [vote]\n"                                          // 1
    "void receive(Server& node, Outbox& out) {\n"          // 2
    "    if (free) {\n"                                    // 3
    "        node.votedFor = candidate;\n"                 // 4
    "        out.say(events.granted,\n"                    // 5
    "                \"{voter} votes for \"\n"             // 6
    "                \"{candidate}.\",\n"                  // 7
    "                node.id, candidate);\n"               // 8
    "    } else if (older) {\n"                            // 9
    "        out.say(events.denied, \"It does not.\");\n"  // 10
    "    }\n"                                              // 11
    "    node.term += 1;\n"                                // 12
    "    const Tally tally(node);\n"                       // 13
    "    if (joint) {\n"                                   // 14
    "        out.say(events.begun, \"It begins.\");\n"     // 15
    "    }\n"                                              // 16
    "}\n"                                                  // 17
    "// [vote]\n";                                         // 18

TEST(RuleFinder, TheLinesThatDoItAreFound) {
    const session::Rule rule = session::ruleNamed("f.cpp", votes, "vote");
    const auto done = [&](int line) {
        return session::doneAt(rule, session::statementAt(votes, line));
    };
    EXPECT_THAT(done(6), ::testing::ElementsAre(4));
    EXPECT_THAT(done(15), ::testing::ElementsAre(12)) << "before the block that says it";
}

std::string textOf(const session::LitRule& ran) {
    std::string text;
    for (const int line : ran.lit)
        text += ran.rule.lines[static_cast<std::size_t>(line - ran.rule.firstLine)] + '\n';
    return text;
}

// Calls visit(file, number, line) for each line of the topics that says something.
template <class Visit>
void eachSentence(Visit visit) {
    static const std::regex says(R"(^ *(\w+\.)?say\(.*)");
    for (const EmbeddedFile& file : embeddedSources()) {
        std::istringstream lines{std::string(file.bytes)};
        int number = 1;
        for (std::string line; std::getline(lines, line); ++number) {
            if (std::regex_match(line, says)) visit(file.path, number, line);
        }
    }
}

TEST(RuleFinder, WhatOnlyNarratesLeadsToTheRuleThatCallsIt) {
    int met = 0;
    eachSentence([&](std::string_view file, int number, const std::string& line) {
        if (file != "core/topics/raft/votes.cpp" || line.find("voteCounted") == std::string::npos)
            return;
        const session::LitRule ran = session::ruleOfSentence(file, number);
        EXPECT_EQ(ran.rule.name, "count-votes");
        EXPECT_THAT(textOf(ran), ::testing::HasSubstr(".insert(voter)"));
        ++met;
    });
    EXPECT_GT(met, 0);
}

TEST(RuleFinder, NoSentenceIsLitInThePlaceOfWhatItTellsOf) {
    static const std::regex narration(R"(^ *(\w+\.)?say\w*\()");
    eachSentence([&](std::string_view file, int number, const std::string&) {
        const session::LitRule ran = session::ruleOfSentence(file, number);
        const auto isCode = [](const session::RuleLine& line) {
            return line.text.starts_with("    ") && line.text.ends_with(';') &&
                   !std::regex_search(line.text, narration);
        };
        // Some functions have nothing but their sentence.
        if (std::ranges::none_of(session::folded(ran.rule), isCode)) return;
        EXPECT_FALSE(std::regex_search(textOf(ran), narration)) << file << ':' << number;
    });
}

TEST(RuleFinder, WhatIsSaidIsFolded) {
    const auto lines = session::folded(session::ruleNamed("f.cpp", votes, "vote"));
    ASSERT_GT(lines.size(), 4u);
    EXPECT_EQ(lines[3].text, "        out.say(events.granted, …);");
    EXPECT_EQ(lines[3].number, 5);
    EXPECT_EQ(lines[4].number, 9);
}

}  // namespace
}  // namespace lockstep::testing

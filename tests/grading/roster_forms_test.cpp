// SPDX-License-Identifier: GPL-3.0-or-later
// Rosters as registrars, spreadsheets and learning platforms save them.
#include <gmock/gmock.h>

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "grading/results_file.h"
#include "grading/roster.h"
#include "grading/roster_index.h"
#include "kernel/random.h"

namespace lockstep::grading {
namespace {

Roster readOrFail(const std::string& bytes) {
    table::TableFault error;
    const auto roster = Roster::read(bytes, error);
    EXPECT_EQ(error.message, "") << bytes;
    return roster.value_or(Roster());
}

RosterMatch matchOne(const Roster& roster, const Student& student) {
    return matchRoster(roster, {{"a.txt", student, 0, {}}});
}

// The roster after the student has earned 7 points.
std::string withGradeFor(const std::string& bytes, const Student& student,
                         const std::string& column = "Week 1") {
    Roster roster = readOrFail(bytes);
    if (roster.students().empty()) return {};
    EXPECT_EQ(roster.chooseColumn(column), "");
    std::map<std::size_t, double> grades;
    for (const auto& matched : matchOne(roster, student).matched)
        grades[matched.first] = 7;
    return roster.filled(grades, 10);
}

const Student boLi{"Bo Li", "1002"};

TEST(RosterForms, ExcelTextCellsAreReadAndKept) {
    const std::pair<std::string, std::string> cases[] = {
        {"Name,Student ID\nAna,=\"1001\"\nBo Li,=\"01002\"\n",
         "Name,Student ID,Week 1\nAna,=\"1001\",\nBo Li,=\"01002\",7\n"},
        {"=\"Name\",=\"ID\"\n=\"Li, Bo\",=\"1002\"\n",
         "=\"Name\",=\"ID\",Week 1\n=\"Li, Bo\",=\"1002\",7\n"},
        {"Name\tID\n=\"Bo Li\"\t=\"1002\"\n", "Name\tID\tWeek 1\n=\"Bo Li\"\t=\"1002\"\t7\n"},
        {"Name,ID\nBo \"Bob\" Li,1002\n", "Name,ID,Week 1\nBo \"Bob\" Li,1002,7\n"}};
    for (const auto& [before, after] : cases)
        EXPECT_EQ(withGradeFor(before, boLi), after);
}

TEST(RosterForms, AStudentInSeveralSectionsIsGradedInEachRow) {
    EXPECT_EQ(withGradeFor("Name,ID,Section\nAna,1001,Lecture\nBo Li,1002,Lecture\n"
                           "Ana,1001,Lab\nBo Li,1002,Lab\n",
                           boLi),
              "Name,ID,Section,Week 1\nAna,1001,Lecture,\nBo Li,1002,Lecture,7\n"
              "Ana,1001,Lab,\nBo Li,1002,Lab,7\n");
    const std::pair<std::string, std::size_t> studentCounts[] = {
        {"Name,ID,Email\nBo Li,1002,\n\"Li, Bo\",01002,bo@example.edu\n", 1},
        {"Nimi,Tunnus\nAna Paz,1001\nAna Paz,1001\nBo Li,1002\nBo Li,1002\n", 2},
        // These could be different people.
        {"Name,Section\nBo Li,Lecture\nBo Li,Lab\n", 2},
        {"Name,ID\nBo Li,N/A\nBo Li,N/A\n", 2},
        {"Name,ID\nBo Li,1002\nAna Paz,1002\n", 2},
        {"Name,ID,Email\nBo Li,1002,a@example.edu\nBo Li,1002,b@example.edu\n", 2}};
    for (const auto& [bytes, count] : studentCounts)
        EXPECT_EQ(readOrFail(bytes).students().size(), count) << bytes;
    const std::string excused = "Name,ID,Week 1\nBo Li,1002,\nBo Li,1002,EX\n";
    Roster roster = readOrFail(excused);
    ASSERT_EQ(roster.chooseColumn("Week 1"), "");
    EXPECT_TRUE(roster.isExcused(0));
}

TEST(RosterForms, TheHeaderDecidesTheSeparator) {
    const std::string moodle =
        "\"First name\":\"Last name\":\"ID number\":\"Quiz: Week 1 (Real)\"\n";
    EXPECT_EQ(withGradeFor(moodle + "Bo:Li:1002:-\n", boLi), moodle + "Bo:Li:1002:7\n");
    EXPECT_EQ(withGradeFor("Name:ID\nLi, Bo:1002\nPaz, Ana:1001\n", boLi, "CS: Week 1"),
              "Name:ID:\"CS: Week 1\"\nLi, Bo:1002:7\nPaz, Ana:1001:\n");
    EXPECT_EQ(withGradeFor("Etunimi:Sukunimi:Tunnus\nBo:Li:1002\n", boLi),
              "Etunimi:Sukunimi:Tunnus:Week 1\nBo:Li:1002:7\n");
    EXPECT_EQ(withGradeFor("Name;ID;Room, seat\nLi, Bo;1002;A\n", boLi),
              "Name;ID;Room, seat;Week 1\nLi, Bo;1002;A;7\n");
}

TEST(RosterForms, NamesInOtherWindowsCodePagesMatch) {
    const std::pair<std::string, std::string> names[] = {
        {"Wi\x9Cniewska;\xAF"
         "aneta",
         "Żaneta Wiśniewska"},
        {"Dvo\xF8\xE1k;Ji\xF8\xED", "Jiří Dvořák"},
        {"Y\xFDld\xFDz;Ay\xFE"
         "e",
         "Ayşe Yıldız"},
        {"S\xF8rensen;Bj\xF8rn", "Bjørn Sørensen"}};
    for (const auto& [cells, name] : names) {
        EXPECT_EQ(withGradeFor("Last;First;ID\n" + cells + ";5002\n", {name, "5002"}),
                  "Last;First;ID;Week 1\n" + cells + ";5002;7\n");
    }
    EXPECT_EQ(readOrFail("Last;First\n" + names[0].first).students().at(0).label, names[0].second);
}

TEST(RosterForms, GarbledNamesGetAHintAboutTheEncoding) {
    const auto messageFor = [](const std::string& listed) {
        const Roster roster = readOrFail("Name,ID\n" + listed + ",5002\n");
        return matchOne(roster, {"Żaneta Wiśniewska"}).messages.at(0);
    };
    for (const char* listed : {"?aneta Wi?niewska", "Å»aneta WiÅ›niewska"})
        EXPECT_THAT(messageFor(listed), ::testing::HasSubstr("UTF-8"));
    EXPECT_THAT(messageFor("Zoë Müller"), ::testing::Not(::testing::HasSubstr("UTF-8")));
}

TEST(RosterForms, TheIndexFindsWhatAScanFinds) {
    Random random(7);
    // So few letters make many names that differ by a typo, a prefix or a word.
    const auto randomName = [&] {
        std::string name;
        for (auto words = 1 + random.below(3); words > 0; --words) {
            for (auto letters = 1 + random.below(4); letters > 0; --letters)
                name += "abc"[random.below(3)];
            name += ' ';
        }
        return name;
    };
    std::string csv = "Name,ID\n";
    for (int row = 0; row < 200; ++row)
        csv += randomName() + ',' + std::to_string(1000 + row) + '\n';
    const Roster roster = readOrFail(csv);
    const RosterIndex index(roster);
    for (int query = 0; query < 200; ++query) {
        const NameWords name = nameWords(randomName());
        for (const NameTest test : {isSameName, isSameOrLongerName, isSimilarName}) {
            RosterRows scanned;
            for (std::size_t row = 0; row < roster.students().size(); ++row)
                if (hasName(roster.students()[row], name, test)) scanned.push_back(row);
            ASSERT_EQ(index.rowsNamed(name, test), scanned) << "seed 7, query " << query;
        }
    }
}

TEST(ResultsLimits, AFileThatCouldNotBeGradedIsNotSaved) {
    Submission submission{boLi, "Week 1", 0, {}};
    EXPECT_EQ(checkResults(writeResults(submission)), "");
    LessonWork& work = submission.lessons.emplace_back();
    work.progress.submit({0, 0}, {lesson::AnswerState::wrong, "0", {}});
    work.outline.headings.resize(1001);
    EXPECT_NE(checkResults(writeResults(submission)), "");
}

}  // namespace
}  // namespace lockstep::grading

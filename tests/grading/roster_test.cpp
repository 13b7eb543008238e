// SPDX-License-Identifier: GPL-3.0-or-later
#include "grading/roster.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "kernel/random.h"

namespace lockstep::grading {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr lesson::PieceKey onlyQuestion{0, 0};

Roster rosterOf(const std::string& csv) {
    table::TableFault error;
    const auto roster = Roster::read(csv, error);
    EXPECT_EQ(error.message, "") << csv;
    return roster.value_or(Roster());
}

GradedFile upload(const Student& student, const std::string& path = "a.txt",
                  const std::string& answer = "0") {
    lesson::Progress progress;
    progress.submit(onlyQuestion, {lesson::AnswerState::wrong, answer, {}});
    return {path, student, 0, {progress}};
}

// The row of each file, or -1.
std::vector<int> rowsOf(const std::string& csv, std::vector<GradedFile> files) {
    std::int64_t position = 0;
    for (GradedFile& file : files)
        file.savedAt = position++;
    std::vector<int> rows(files.size(), -1);
    for (const auto& [row, entry] : matchRoster(rosterOf(csv), files).matched) {
        for (const GradedFile& file : entry.files())
            rows[static_cast<std::size_t>(file.savedAt)] = static_cast<int>(row);
    }
    return rows;
}

const std::string canvasClass =
    "Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (812),Current Score,Gesamt\n"
    "    Points Possible,,,,,10.00,(read only),(schreibgeschützt)\n"
    "\"Núñez-O'Brien, José\",11,0042,jose,A,,0,0\n"
    "\"Li, Wei\",12,43,wli,A,EX,0,0\n"
    "\"Li, Wei\",13,44,wli2,A,3,0,0\n"
    "\"Kim, Alex J.\",14,45,ak1,A,,0,0\n"
    "\"Kim, Jordan\",15,46,jk1,A,,0,0\n";

const std::string moodleClass =
    "Identifier,Full name,Email address,Grade,Maximum grade\n"
    "Participant 1,Zoë Müller,s1@example.edu,,100.00\n"
    "Participant 3,Wei Chen,s3@example.edu,,100.00\n"
    "Participant 4,Wei Chen,s4@example.edu,,100.00\n";

TEST(RosterMatching, UsesTheNameAndTheIdWithoutGuessing) {
    const std::vector<std::pair<Student, int>> cases{
        {{"JOSE NUNEZ OBRIEN"}, 0},
        {{"Jose\u0301 Nun\u0303ez-O’Brien", "typo"}, 0},
        {{"Pepe", "jose"}, 0},
        {{"Pepe", "42"}, -1},
        {{"José"}, -1},
        {{"José", "42"}, 0},
        {{"Wei Li", "WLI2"}, 2},
        {{"wli2"}, 2},
        {{"Wei Li"}, -1},
        {{"Wei Li", "jose"}, -1},
        {{"Alex Kim"}, 3},
        {{"Alex Kim", "46"}, -1},
        {{"Alxe Kim", "46"}, -1},
        {{"Alxe Kim", "45"}, 3},
        {{"Kim", "46"}, -1},
        {{"Robin Kim", "46"}, -1}};
    for (const auto& [student, row] : cases)
        EXPECT_THAT(rowsOf(canvasClass, {upload(student)}), ElementsAre(row))
            << student.name << ' ' << student.id;
}

TEST(RosterMatching, MiddleNamesAndSuffixesTellNamesakesApart) {
    const std::string csv =
        "First,Middle,Last,Suffix,ID\nWei,Li,Chen,,1001\nWei,Ming,Chen,,1002\n"
        "Sam,,Reed,Jr.,1003\nSam,,Reed,Sr.,1004\n";
    const std::vector<std::pair<Student, int>> cases{
        {{"Wei Li Chen"}, 0},          {{"Wei Chen"}, -1},
        {{"Wei Chen", "1002"}, 1},     {{"Wei Ming Chen", "1001"}, -1},
        {{"Wei M. Chen", "1001"}, -1}, {{"Sam Reed, Sr."}, 3},
        {{"Sam Reed Sr.", "1003"}, -1}};
    for (const auto& [student, row] : cases)
        EXPECT_THAT(rowsOf(csv, {upload(student)}), ElementsAre(row))
            << student.name << ' ' << student.id;
    EXPECT_EQ(rosterOf(csv).students()[2].label, "Sam Reed Jr.");
}

TEST(RosterMatching, ReportsAnIdThatNoNameConfirms) {
    EXPECT_THAT(matchRoster(rosterOf("ID\n1001\n1002\n"), {upload({"Alex Kim", "1002"})}).messages,
                ElementsAre(HasSubstr("add names to the roster")));
}

TEST(RosterMatching, ComparesNamesInAnyScript) {
    const std::vector<std::pair<std::string, std::string>> same{{"伟 张", "张伟"},
                                                                {"Иван Ёлкин", "елкин иван"},
                                                                {"ԱՐԱՄ", "արամ"},
                                                                {"Ｗｅｉ　Ｌｉ", "Wei Li"},
                                                                {"\uAE40", "\u1100\u1175\u11B7"},
                                                                {"Łukasz Groß", "lukasz gross"},
                                                                {"IŞIK", "Işık"},
                                                                {"O´Brien", "OBrien"}};
    for (const auto& [a, b] : same)
        EXPECT_TRUE(isSameName(nameWords(a), nameWords(b))) << a;
    EXPECT_FALSE(isSameName(nameWords("राम"), nameWords("रमा")));
}

TEST(RosterMatching, CombinesOnlyFilesThatAreFromOnePerson) {
    EXPECT_THAT(rowsOf(canvasClass, {upload({"Wei Li", "43"}), upload({"Wei Li", "wli"}),
                                     upload({"Eve", "wli"})}),
                ElementsAre(1, 1, -1));
    // One of the namesakes may have typed the other's ID.
    EXPECT_THAT(rowsOf(canvasClass, {upload({"Wei Li", "43"}), upload({"Wei Li", "43"}, "b", "1")}),
                ElementsAre(-1, -1));
    EXPECT_THAT(
        rowsOf(canvasClass, {upload({"Jordan Kim"}), upload({"Jordan Kim", "46"}, "b", "1")}),
        ElementsAre(4, 4));
    EXPECT_THAT(
        rowsOf("ID\n1001\n1002\n", {upload({"Alex Kim", "1002"}), upload({"Jordan Kim", "1002"})}),
        ElementsAre(-1, -1));
    EXPECT_THAT(rowsOf("Name\nWei Li\n", {upload({"Wei Li"}, "Wei Li_1_assignsubmission_file/a"),
                                          upload({"Wei Li"}, "Wei Li_2_assignsubmission_file/a")}),
                ElementsAre(-1, -1));
}

TEST(RosterMatching, UsesTheAccountThatUploadedTheFile) {
    const auto row = [](const std::string& csv, const std::string& name, const std::string& path) {
        return rowsOf(csv, {upload({name}, "all.zip/" + path)}).front();
    };
    EXPECT_EQ(row(moodleClass, "Zoe Mueller", "Zoe\u0308 Müller_1_assignsubmission_file/a.txt"), 0);
    EXPECT_EQ(row(moodleClass, "Wei Chen", "Wei Chen_4_assignsubmission_file_a.txt"), 2);
    EXPECT_EQ(row(moodleClass, "Will", "Wei Chen_3_assignsubmission_file_/a.zip/a.txt"), 1);
    EXPECT_EQ(row(moodleClass, "Wei Chen", "Participant_4_assignsubmission_file/a.txt"), 2);
    EXPECT_EQ(row(moodleClass, "Zoë Müller", "Team A_3_assignsubmission_file/a.txt"), 0);
    EXPECT_EQ(row(moodleClass, "Zoë Müller", "Wei Chen_3_assignsubmission_file/a.txt"), -1);
    EXPECT_EQ(row(moodleClass, "Zoë Müller", "Zoë Müller_3_assignsubmission_file/a.txt"), -1);
    EXPECT_EQ(row(canvasClass, "Wei Li", "liwei_13_900_Wei Li - Week 1.txt"), 2);
    EXPECT_EQ(row(canvasClass, "Wei Li", "liwei_LATE_12_901_work.zip/a.txt"), 1);
    EXPECT_EQ(row(canvasClass, "Jordan Kim", "hw_12_1_final.txt"), 4);
}

TEST(RosterLayouts, AreFoundByHeadersAndContents) {
    for (const char* csv :
         {"List,,\nEmail,t@x.edu,\n,,\nName,Student ID,Week 1\nZoë Müller,1001,\nSam Reed,1002,\n",
          "Name,CS 451\nTerm,Fall\nImię,Nazwisko,Album\nZoë,Müller,1001\nSam,Reed,1002\n",
          "Last,First,Student #\nMüller,Zoë,1001\nLast,First,Student #\nReed,Sam,1002\nTotal: 2\n",
          "Nome,Cognome,Codice identificativo\nZoë,Müller,1001\nSam,Reed,1002\n",
          "Nr;Vak;Naam;Nummer\n1;CS;Müller, Zoë;001001\n2;CS;Reed, Sam A.;001002\n",
          "Advisor,Learner,UIN\nSam Reed,Zoë Müller,1001\nAnn Lee,Sam Reed,1002\n",
          "Home,Name as enrolled,UIN\nNew York,Zoë Müller,1001\nSan Jose,Sam Reed,1002\n",
          "Name,ID,Partner ID\nZoë Müller,1001,1002\nSam Reed,1002,1001\n",
          "Nummer;Voornaam;Tussenvoegsel;Achternaam\n1001;Zoë;;Müller\n1002;Sam;de;Reed\n",
          "NIA;Apellido 1;Apellido 2;Nombre\n1001;Müller;Paz;Zoë\n1002;Reed;Ruiz;Sam\n",
          "Student,Name,Surname\n1001,Zoë,Müller\n1002,Sam,Reed\n",
          "Name,Preferred name,ID\n\"Müller, Anna\",Zoë,1001.0\n\"Reed, Jo\",Sam,#1002\n"}) {
        EXPECT_THAT(rowsOf(csv, {upload({"Zoë Müller"}), upload({"Sam Reed"})}), ElementsAre(0, 1))
            << csv;
        EXPECT_THAT(rowsOf(csv, {upload({"1001"}), upload({"1002"})}), ElementsAre(0, 1)) << csv;
    }
}

TEST(RosterLayouts, AWorksheetIsRecognizedInAnyLanguage) {
    for (const std::string start :
         {"ID;Vollständiger Name;Status;Bewertung;Bestwertung;X\nTeilnehmer/in7;Bo Yu;Abgegeben;",
          "Номер;Имя;Статус;Оценка;Максимум;X\nУчастник7;Bo Yu;Сдано;",
          "Identifier;Status;Grade;Maximum Grade;X\nParticipant 7;Submitted for grading;"}) {
        const std::string csv = start + ";20,00;-\n";
        Roster roster = rosterOf(csv);
        ASSERT_EQ(roster.chooseDefaultColumn("Week 1"), "");
        EXPECT_EQ(roster.pointsPossible(), 20);
        EXPECT_EQ(roster.filled({{0, 7.5}}, 20), start + "7,5;20,00;-\n");
        EXPECT_THAT(rowsOf(csv, {upload({"Al"}, "Bo Yu_7_assignsubmission_file/a")}),
                    ElementsAre(0));
    }
    EXPECT_THAT(rosterOf("Identifier,Grade,Scale\nParticipant 1,,Pass\n").chooseDefaultColumn("A"),
                HasSubstr("no maximum grade"));
    EXPECT_EQ(rosterOf("ID,Name,Grade,Credits\nS1001,Bo Yu,,3.00\n").platform(), Platform::none);
}

TEST(RosterLayouts, AHeaderCanStateThePoints) {
    for (const std::string header : {"Week 1 [Total Pts: 12.5 Score] |345",
                                     "Week 1 Points Grade <Numeric MaxPoints:12.5 Weight:5>",
                                     "Week 1 [12.5]", "Week 1 (12.5 pts)"}) {
        Roster roster =
            rosterOf("Name,* Week 1," + header + "\nBo Yu,,Needs Grading\nAl Ng,,Excused\n");
        ASSERT_EQ(roster.chooseDefaultColumn("Week 1"), "") << header;
        EXPECT_EQ(roster.columnName(), header);
        EXPECT_EQ(roster.pointsPossible(), 12.5);
        EXPECT_TRUE(roster.isExcused(1));
    }
    EXPECT_EQ(parseGradeHeader("Week 1 (812)").points, "");
    EXPECT_THAT(rosterOf("Name,Week 1 [10]\nBo Yu,7\n").chooseDefaultColumn("Week 1"),
                HasSubstr("already has grades"));
}

TEST(RosterLayouts, ReadOnlyColumnsAndOtherGradesAreProtected) {
    for (const char* column : {"Current Score", "Gesamt", "Section", "My Final Points"})
        EXPECT_THAT(rosterOf(canvasClass).chooseColumn(column), HasSubstr("read-only")) << column;
    EXPECT_THAT(rosterOf(moodleClass).chooseColumn("Maximum grade"), HasSubstr("read-only"));
    EXPECT_THAT(rosterOf(canvasClass).chooseDefaultColumn("Week 1"),
                HasSubstr("already has grades"));
    Roster roster = rosterOf("Name,Week 11\nBo Yu,\n");
    EXPECT_EQ(roster.chooseColumn("Week 1.1"), "");
    EXPECT_TRUE(roster.addsColumn());
}

// A class with namesakes and similar names, whose students make one mistake at most per file. Each
// student's answer is their row, so that a file in the wrong place is evident.
struct RandomClass {
    Random random;
    Platform platform;
    std::string csv;
    std::vector<Student> students;
    std::vector<GradedFile> files;
    std::map<std::size_t, std::string> correctFiles;  // by row

    RandomClass(std::uint64_t seed, Platform source) : random(seed), platform(source) {
        const std::vector<std::string> given{"alex", "alexa", "jon", "jan", "wei"};
        const std::vector<std::string> family{"kim", "lim", "chen"};
        const bool isMoodle = platform == Platform::moodle;
        csv = isMoodle ? "Identifier,Full name,ID number\n" : "ID,Student,SIS User ID\n";
        for (std::size_t row = 0; row < 10; ++row) {
            const std::string& first = given[random.below(given.size())];
            students.push_back(
                {first + ' ' + family[random.below(family.size())], std::to_string(1000 + row)});
            csv += (isMoodle ? "Participant " : "") + std::to_string(row) + ',' +
                   students[row].name + ',' + students[row].id + '\n';
        }
        for (std::size_t row = 0; row < students.size(); ++row) {
            for (auto count = random.below(3); count > 0; --count)
                addFile(row);
        }
        shuffle();
    }

    void addFile(std::size_t row) {
        Student typed = students[row];
        const Student& other = students[random.below(students.size())];
        const auto mistake = random.below(7);
        // With a namesake's ID, only the uploader could tell whose file it is.
        if (mistake == 0 && (other.name != typed.name || platform != Platform::none))
            typed.id = other.id;
        if (mistake == 1) typed.id += std::to_string(row);
        if (mistake == 2) typed.id.clear();
        if (mistake == 3) typed.name.insert(random.below(typed.name.size()), 1, 'q');
        const std::string account = students[row].name + '_' + std::to_string(row);
        std::string path = std::to_string(files.size()) + ".txt";
        if (platform == Platform::moodle) path = account + "_assignsubmission_file/" + path;
        if (platform == Platform::canvas) path = account + "_99_" + path;
        files.push_back(upload(typed, path, std::to_string(row)));
        files.back().savedAt = static_cast<std::int64_t>(random.below(3));
        if (typed == students[row]) correctFiles[row] = path;
    }

    void shuffle() {
        for (std::size_t size = files.size(); size > 1; --size)
            std::swap(files[size - 1], files[random.below(size)]);
    }
};

std::size_t authorOf(const GradedFile& file) {
    return std::stoul(file.work.front().attemptsAt(onlyQuestion).first.given);
}

std::string filesOfRow(const RosterMatch& match, std::size_t row) {
    return match.matched.contains(row) ? match.matched.at(row).paths() : std::string();
}

class RandomClasses : public ::testing::TestWithParam<Platform> {};

TEST_P(RandomClasses, NoGradeDependsOnAnotherStudentsFile) {
    for (std::uint64_t seed = 1; seed <= 200 && !HasFailure(); ++seed) {
        RandomClass sample(seed, GetParam());
        SCOPED_TRACE("seed " + std::to_string(seed) + '\n' + sample.csv);
        const Roster roster = rosterOf(sample.csv);
        const RosterMatch together = matchRoster(roster, sample.files);
        sample.shuffle();
        for (std::size_t row = 0; row < sample.students.size(); ++row) {
            std::vector<GradedFile> own = sample.files;
            std::erase_if(own, [&](const GradedFile& file) { return authorOf(file) != row; });
            EXPECT_EQ(filesOfRow(together, row), filesOfRow(matchRoster(roster, own), row));
        }
        for (const auto& [row, path] : sample.correctFiles)
            EXPECT_THAT(filesOfRow(together, row), HasSubstr(path));
        std::size_t accounted = together.unmatched.size();
        for (const auto& [row, entry] : together.matched)
            accounted += entry.files().size();
        EXPECT_EQ(accounted, sample.files.size());
        for (const GradebookEntry& entry : together.unmatched)
            EXPECT_THAT(together.messages,
                        ::testing::Contains(::testing::StartsWith(entry.paths())));
    }
}

TEST_P(RandomClasses, WithoutARosterNoRowMixesStudents) {
    for (std::uint64_t seed = 1; seed <= 200 && !HasFailure(); ++seed) {
        RandomClass sample(seed, GetParam());
        SCOPED_TRACE("seed " + std::to_string(seed) + '\n' + sample.csv);
        const std::vector<GradebookEntry> entries = groupByStudent(sample.files);
        sample.shuffle();
        const std::vector<GradebookEntry> shuffled = groupByStudent(sample.files);
        ASSERT_EQ(entries.size(), shuffled.size());
        std::size_t accounted = 0;
        for (std::size_t at = 0; at < entries.size(); ++at) {
            EXPECT_EQ(entries[at].paths(), shuffled[at].paths());
            const std::vector<GradedFile>& files = entries[at].files();
            accounted += files.size();
            for (const GradedFile& file : files) {
                // Two namesakes can mistype their way to the same ID.
                const bool isIndistinguishable = GetParam() == Platform::none &&
                                                 !file.student.id.empty() &&
                                                 file.student == files.front().student;
                EXPECT_TRUE(isIndistinguishable || authorOf(file) == authorOf(files.front()))
                    << entries[at].paths();
            }
        }
        EXPECT_EQ(accounted, sample.files.size());
    }
}

INSTANTIATE_TEST_SUITE_P(Rosters, RandomClasses,
                         ::testing::Values(Platform::none, Platform::moodle, Platform::canvas));

}  // namespace
}  // namespace lockstep::grading

// SPDX-License-Identifier: GPL-3.0-or-later
// A damaged exam, practice set or skill is reported, and keeps what can still be read.
#include "session/study/set_file.h"
#include "study/windows.h"

namespace lockstep::session {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

class DamagedStudyFiles : public StudyWindows {
protected:
    void expectKeptAside(Student& student, const std::string& bytes) const {
        EXPECT_THAT(student.shelf.files().takeReports(), ElementsAre(HasSubstr("damaged")));
        std::vector<std::string> copies;
        for (const auto& file : std::filesystem::directory_iterator(first.folder))
            if (file.path().extension() != ".txt") copies.push_back(testing::readFile(file.path()));
        EXPECT_THAT(copies, ::testing::Contains(bytes));
    }
    // Whatever is rescued must be intact, or it would be reported again.
    static ProblemSet rescue(const std::string& bytes) {
        const io::DecodedDocument decoded = io::decodeDocument(examFormat, bytes);
        EXPECT_EQ(decoded.state, io::DecodedDocument::State::damaged) << bytes;
        EXPECT_TRUE(decoded.contents.empty() || !examFormat.repair(decoded.contents)) << bytes;
        return decodeSet(decoded.contents, true);
    }
};

TEST_F(DamagedStudyFiles, ATruncatedExamOfRelease060KeepsItsAnswersAndSaysWhatIsMissing) {
    const std::string whole = released("exam.txt");
    const std::string truncated = whole.substr(0, whole.find("\t3 of 10"));
    write("exam.txt", truncated);
    first.study.start({Kind::openExam}, 1);
    expectKeptAside(first, truncated);
    first.page.skipAnimation();
    EXPECT_EQ(first.study.view().number, 3U);
    EXPECT_EQ(first.study.entry().creditPercent, 30);
    EXPECT_THAT(first.study.view().note, HasSubstr("damaged"));
    first.study.stop();
    EXPECT_THAT(first.study.summary().detail, HasSubstr("You have not finished problem 3."));

    Student& later = launch();
    later.study.start({Kind::openExam}, 1);
    answer(later);
    EXPECT_THAT(later.shelf.files().takeReports(), IsEmpty());
    EXPECT_THAT(later.study.summary().detail, HasSubstr("some problems are missing"));
    EXPECT_THAT(later.study.summary().detail, Not(HasSubstr("every problem")));
    finishExam(later);
    EXPECT_EQ(later.study.summary().title, "89% · 2.66 of 3 points");
}

TEST_F(DamagedStudyFiles, AnOldExamThatIsCutAnywhereKeepsEveryCompleteAnswer) {
    const std::string whole = released("exam.txt");
    const ProblemSet intact = decodeSet(whole, true);
    // One more problem, and the time left could be that of a complete exam.
    for (std::size_t size = 0; size < whole.rfind("problem"); ++size) {
        const std::string cut = whole.substr(0, size);
        const ProblemSet rescued = rescue(cut);
        EXPECT_TRUE(rescued.entries.empty() || rescued.mayLackProblems) << size;
        for (std::size_t at = 0; at < 3; ++at) {
            const SetEntry& entry = intact.entries[at];
            if (cut.find(entry.answer + '\t') == cut.npos) continue;
            EXPECT_EQ(rescued.entries.at(at).answer, entry.answer);
            EXPECT_EQ(rescued.entries.at(at).creditPercent, entry.creditPercent);
        }
    }
}

TEST_F(DamagedStudyFiles, EveryCutOfAnExamIsNoticedAndEveryLineCanBeLostAlone) {
    first.study.startExam({{"breaker"}}, 1);
    answer(first);
    answer(first);
    const ProblemSet& exam = first.study.set();
    const std::string whole = read("exam." + exam.id + ".txt");
    for (std::size_t size = 0; size < whole.size(); ++size) {
        const std::size_t count = rescue(whole.substr(0, size)).entries.size();
        EXPECT_TRUE(count == 0 || count == exam.entries.size()) << size;
    }
    for (std::size_t start = 0; start < whole.size(); start = whole.find('\n', start) + 1) {
        const ProblemSet rescued = rescue(std::string(whole).replace(start, 3, 3, '\0'));
        ASSERT_EQ(rescued.entries.size(), exam.entries.size());
        EXPECT_EQ(rescued.courses, exam.courses);
        std::size_t lost = 0;
        for (std::size_t at = 0; at < exam.entries.size(); ++at)
            if (rescued.entries[at] != exam.entries[at]) ++lost;
        EXPECT_LE(lost, 1U);
    }
}

TEST_F(DamagedStudyFiles, APracticeSetGoesOnWithoutItsLostProblem) {
    first.study.start({Kind::practice, "ring"}, 1);
    answer(first);
    answer(first, false);
    const std::string file = "practice." + first.study.set().id + ".txt";
    const std::string cut = read(file).substr(0, read(file).rfind("entry\t") + 20);
    write(file, cut);
    Student& later = launch();
    later.study.start({Kind::practice, "ring"}, 2);
    expectKeptAside(later, cut);
    EXPECT_EQ(later.study.view().status, "1 of 2 correct");
    EXPECT_THAT(later.study.view().note, HasSubstr("damaged"));
    answer(later);
    later.study.stop();
    EXPECT_EQ(later.study.summary().title, "2 of 3 correct");
}

TEST_F(DamagedStudyFiles, AProblemWhoseTextIsDamagedIsGeneratedAgain) {
    first.study.startExam({{"ring"}}, 1);
    first.page.skipAnimation();
    first.enter(first.solution());
    const std::string file = "exam-problems." + first.study.set().id + ".txt";
    std::string bytes = read(file);
    bytes[bytes.size() / 2] ^= 1;
    write(file, bytes);
    Student& later = launch();
    later.study.start({Kind::openExam}, 2);
    expectKeptAside(later, bytes);
    EXPECT_EQ(later.study.problem()->text, first.study.problem()->text);
    EXPECT_EQ(later.study.entry().creditPercent, 100);
}

TEST_F(DamagedStudyFiles, ASkillKeepsItsReadableLines) {
    const std::string name = "skill.scale.concurrency.txt";
    const std::string whole = released(name);
    const std::size_t second = whole.find('\n') + 1;
    const std::vector<std::pair<std::string, std::size_t>> cases{
        {whole.substr(0, whole.size() - 5), 2},
        {std::string(whole).replace(second, 5, "\xff\xfe?"), 2},
        {std::string(whole).insert(second, 512, '\0'), 3},
        {"# lockstep skill 1\n" + whole, 3},
        {std::string(whole.size(), '\0'), 0},
        {"", 0}};
    for (const auto& [bytes, count] : cases) {
        write(name, bytes);
        Student& later = launch();
        EXPECT_EQ(countAnswers(later), count) << bytes;
        expectKeptAside(later, bytes);
    }
}

TEST_F(DamagedStudyFiles, AnExamOfALaterReleaseIsLeftAlone) {
    const std::string newer = "# lockstep exam 99\nsomething new\n# end\n";
    write("exam.abc.txt", newer);
    first.study.startExam({{"ring"}}, 1);
    EXPECT_THAT(first.shelf.files().takeReports(), ElementsAre(HasSubstr("newer version")));
    EXPECT_EQ(read("exam.abc.txt"), newer);
}

}  // namespace
}  // namespace lockstep::session

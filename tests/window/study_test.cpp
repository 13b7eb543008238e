// SPDX-License-Identifier: GPL-3.0-or-later
// Skills, practice, exams and misconceptions in the real window.
#include <QCheckBox>
#include <QDir>
#include <QLineEdit>
#include <QMessageBox>
#include <fstream>

#include "session/study/set_list.h"
#include "window/learn/learn_page.h"
#include "window/lesson_steps.h"
#include "window/opened_window.h"
#include "window/study/beliefs.h"
#include "window/study_steps.h"
#include "window/widgets/sheet.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class StudyScreens : public OpenedWindow {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        screen().book().today = [this] { return today; };
    }

    window::StudyPage& screen() { return window->studyPage(); }
    session::StudyController& study() { return screen().controller(); }
    window::LessonPage& page() { return screen().page(); }
    window::CourseView& showRaft() {
        window->showLessons(u"raft"_s);
        QApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        settle();
        return window->learnPage().course();
    }
    bool hasCheckMark() {
        const window::CardWords& words = showRaft().lessons()->cards().front()->words();
        return words.done == 1 && !words.isWeak;
    }
    void press(const QString& label) {
        settle();
        QPushButton* button = buttonIn(window.get(), label);
        ASSERT_NE(button, nullptr) << label.toStdString();
        click(button);
        settle();
    }

    void completeElection(lesson::AnswerState state) {
        const window::LessonShelf& shelf = window->lessonPanel().shelf();
        const auto election = shelf.find(u"raft/election"_s);
        lesson::Progress before;
        lesson::Progress progress;
        progress.done = true;
        for (const lesson::AskedMark& asked : election->outline.asked)
            if (!asked.isGoal) progress.submit(asked.place, {state, "0", {}});
        EXPECT_EQ(shelf.keep(*election, before, progress), "");
    }
    void masterRaft() {
        std::uint32_t fingerprint = 0;
        for (session::SkillProgress& skill : screen().book().skillsOf("raft")) {
            std::vector<practice::Evidence> answers;
            practice::Findings findings;
            for (const auto& rule : skill.wrongRules)
                findings.tested.push_back(rule->id);
            for (const practice::Source& source : skill.sources) {
                for (int count = 0; count < 5; ++count)
                    answers.push_back({today,
                                       practice::Evidence::Origin::practice,
                                       source.id,
                                       ++fingerprint,
                                       0,
                                       true,
                                       {},
                                       findings});
            }
            screen().book().record(skill, answers);
        }
    }
    // A pack without variable questions repeats its lesson's question.
    void practiceAClickQuestion() {
        ASSERT_TRUE(QDir(home.path()).mkdir(u"pack"_s));
        const std::string folder = home.filePath(u"pack"_s).toStdString();
        std::ofstream(folder + "/course.md") << "---\ntitle: Pack\nlessons: [a.md]\n---\n";
        std::ofstream(folder + "/a.md")
            << "---\ntitle: A\ntopic: raft\n---\n\n## Page\n\n```lockstep\ntopic raft\n```\n\n"
               "```ask\nkind: click\ntext: Who will lead?\nanswer: leaders\notherwise: No.\n```\n\n"
               "```do\ntimeout S2\nsettle\n```\n";
        ASSERT_TRUE(window->files().open(QString::fromStdString(folder)));
        press(u"Start here"_s);
        revealAnswer(window->lessonPanel().page());
        ASSERT_TRUE(startStudy(*window, {}, 1));
        readToTask(page());
    }
    // Gives an answer that no problem has. Returns false if the problem takes no number.
    bool typeWrongNumber() {
        if (study().problem()->ask().kind != lesson::AskKind::number) return false;
        QTest::keyClicks(page().askCard()->findChild<QLineEdit*>(), u"987654"_s);
        return true;
    }

    lesson::Day today = 20'000;
};

TEST_F(StudyScreens, ANewStudentHasNothingToPractice) {
    EXPECT_FALSE(startStudy(*window, {}, 1));
    EXPECT_TRUE(screen().isVisible());
    EXPECT_EQ(study().summary().title, "Nothing to practice yet");
    press(u"Done"_s);
    EXPECT_TRUE(window->learnPage().isVisible());
}

TEST_F(StudyScreens, TheCourseButtonLeadsThroughTheLessons) {
    EXPECT_EQ(showRaft().goOnButton()->text(), u"Start here"_s);
    completeElection(lesson::AnswerState::right);
    EXPECT_TRUE(hasCheckMark());
    QPushButton* next = showRaft().goOnButton();
    EXPECT_THAT(next->text().toStdString(), ::testing::StartsWith("Next lesson: "));
    click(next);
    ASSERT_TRUE(window->isInWorkspace());
    EXPECT_EQ(window->lessonPanel().lesson()->lesson.meta.id, "raft/split-vote");
}

TEST_F(StudyScreens, TheCourseButtonLeadsToMistakesOnTheSameDay) {
    completeElection(lesson::AnswerState::wrong);
    QPushButton* next = showRaft().goOnButton();
    EXPECT_EQ(next->text(), u"Practice what you missed"_s);
    click(next);
    ASSERT_TRUE(page().isVisible());
    EXPECT_EQ(screen().session().topic().id, "raft");
    revealAnswer(page());
    press(u"End practice"_s);
    EXPECT_EQ(study().summary().title, "0 of 1 correct");
    press(u"Done"_s);
    ASSERT_TRUE(window->learnPage().isVisible());
    EXPECT_EQ(window->learnPage().course().goOnButton()->text(), u"Practice what you missed"_s);
}

TEST_F(StudyScreens, MasteryLeadsToAnExamAndLaterToAReview) {
    masterRaft();
    EXPECT_EQ(showRaft().goOnButton()->text(), u"Take a practice exam…"_s);
    today += 30;
    EXPECT_EQ(showRaft().goOnButton()->text(), u"Review"_s);
    window->showLessons();
    settle();
    QPushButton* review = buttonIn(&window->learnPage().overview(), u"Review"_s);
    ASSERT_NE(review, nullptr);
    EXPECT_EQ(review->visibleRegion().boundingRect(), review->rect());
    click(review);
    EXPECT_TRUE(page().isVisible());
}

TEST_F(StudyScreens, ALessonThatWentBadlyHasNoCheckMarkUntilItsSkillsAreMastered) {
    completeElection(lesson::AnswerState::wrong);
    EXPECT_FALSE(hasCheckMark());
    masterRaft();
    EXPECT_TRUE(hasCheckMark());
    EXPECT_THAT(showRaft().lessons()->cards().front()->words().line.toStdString(),
                ::testing::HasSubstr("Completed · 0 of "));
}

TEST_F(StudyScreens, AnExamLeadsFromItsOptionsToTheExplanationOfAMistake) {
    showRaft();
    press(u"Practice exam…"_s);
    ASSERT_NE(window->sheet(), nullptr);
    window->sheet()->findChild<QCheckBox*>(u"raft"_s)->click();
    EXPECT_FALSE(buttonIn(window->sheet(), u"Start exam"_s)->isEnabled());
    window->sheet()->findChild<QCheckBox*>(u"ring"_s)->click();
    window->sheet()->findChildren<QCheckBox*>().back()->click();
    press(u"Start exam"_s);
    ASSERT_TRUE(page().isVisible());
    EXPECT_EQ(study().view().course, "ring");
    EXPECT_TRUE(study().isTimed());

    study().startExam({{"ring"}}, 1);
    const std::size_t count = study().view().count;
    std::vector<std::size_t> answered;
    for (std::size_t at = 0; at < count; ++at) {
        ASSERT_EQ(study().view().number, at + 1);
        readToTask(page());
        ASSERT_EQ(page().screen(), LessonScreenKind::question);
        if (typeWrongNumber()) answered.push_back(at);
        page().footer().primary()->isEnabled() ? pressPrimary(page())
                                               : page().footer().skip()->click();
        EXPECT_NE(page().screen(), LessonScreenKind::feedback);
    }
    ASSERT_FALSE(answered.empty());
    press(u"Finish and see results"_s);
    EXPECT_EQ(study().summary().skills.at(0).status, "Needs work");

    const QString name = u"explain:%1"_s.arg(answered.back());
    auto* explain = screen().findChild<QPushButton*>(name);
    ASSERT_NE(explain, nullptr);
    EXPECT_EQ(explain->text(), u"Explain and run"_s);
    click(explain);
    page().endWatching();
    ASSERT_TRUE(page().isVisible());
    EXPECT_EQ(page().screen(), LessonScreenKind::feedback);
    EXPECT_EQ(page().controller().task().answer().typed, "987654");
    press(u"Back to results"_s);
    EXPECT_EQ(window->focusWidget()->objectName(), name);
}

TEST_F(StudyScreens, TwoClicksOnStartMakeOneExam) {
    showRaft();
    press(u"Practice exam…"_s);
    QPushButton* start = buttonIn(window->sheet(), u"Start exam"_s);
    start->click();
    start->click();
    settle();
    EXPECT_EQ(session::listExams(screen().book()).unfinished.size(), 1U);
}

TEST_F(StudyScreens, TheStartPageContinuesTheLatestWork) {
    QPushButton* resume = window->startPage().continueButton();
    EXPECT_FALSE(resume->isVisible());
    press(u"Practice for an exam…"_s);
    EXPECT_NE(buttonIn(window->sheet(), u"Start exam"_s), nullptr);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
    study().startExam({{"raft"}}, 1);
    window->showLessons();
    EXPECT_EQ(window->learnPage().overview().goOnButton()->text(), u"Resume exam"_s);
    window->goHome();
    press(u"Resume exam"_s);
    EXPECT_TRUE(page().isVisible());

    ASSERT_EQ(window->lessonPanel().openLesson(u"raft/election"_s), QString());
    window->enterWorkspace();
    window->goHome();
    EXPECT_EQ(resume->text(), u"Continue: Leader election"_s);
}

TEST_F(StudyScreens, TheStartPageContinuesPastAFinishedLesson) {
    ASSERT_EQ(window->lessonPanel().openLesson(u"raft/election"_s), QString());
    completeElection(lesson::AnswerState::right);
    window->goHome();
    press(u"Continue learning"_s);
    EXPECT_EQ(session().lesson().title(),
              window->lessonPanel().shelf().lessons().at(1)->lesson.meta.title);
}

TEST_F(StudyScreens, AnUnfinishedExamIsOfferedEverywhereAndIsDiscardedOnlyAfterAQuestion) {
    study().startExam({{"raft"}}, 1);
    const std::uint32_t problem = study().entry().fingerprint;
    for (const QString& course : {QString(), u"raft"_s}) {
        window->showLessons(course);
        press(u"Resume exam"_s);
        EXPECT_TRUE(page().isVisible());
        EXPECT_EQ(study().entry().fingerprint, problem);
    }
    showRaft();
    press(u"Practice exam…"_s);
    const QPushButton* resume = buttonIn(window->sheet(), u"Resume exam"_s);
    ASSERT_NE(resume, nullptr);
    EXPECT_EQ(resume->property("role"), u"primary"_s);
    EXPECT_EQ(window->focusWidget(), resume);
    for (const QString& reply : {u"Cancel"_s, u"Discard exam"_s}) {
        EXPECT_EQ(session::listExams(screen().book()).unfinished.size(), 1U);
        press(u"Discard…"_s);
        auto* question = window->sheet()->findChild<QMessageBox*>();
        ASSERT_NE(question, nullptr);
        buttonIn(question, reply)->click();
        settle();
        QApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    EXPECT_EQ(session::listExams(screen().book()).unfinished.size(), 0U);
    EXPECT_EQ(buttonIn(window.get(), u"Resume exam"_s), nullptr);
    EXPECT_NE(buttonIn(window->sheet(), u"Start exam"_s), nullptr);
}

TEST_F(StudyScreens, TheExamDialogReopensEarlierResults) {
    study().startExam({{"ring"}}, 1);
    study().start({session::StudyAction::Kind::finishExam}, 0);
    const std::string finished = study().set().id;
    showRaft();
    press(u"Practice exam…"_s);
    press(u"Start exam"_s);
    showRaft();
    press(u"Practice exam…"_s);
    press(u"View results"_s);
    EXPECT_TRUE(screen().isVisible());
    EXPECT_EQ(study().set().id, finished);
}

TEST_F(StudyScreens, TheMistakesAreStillThereAfterTheirLesson) {
    ASSERT_TRUE(startStudy(*window, {session::StudyAction::Kind::practice, "raft"}, 1));
    readToTask(page());
    revealAnswer(page());
    press(u"End practice"_s);
    press(QString::fromStdString(study().summary().mistakes.at(0).lesson.label));
    ASSERT_TRUE(window->isInWorkspace());
    window->lessonPanel().showLessons();
    press(u"Review mistakes"_s);
    EXPECT_NE(buttonIn(&screen(), u"Explain and run"_s), nullptr);
}

TEST_F(StudyScreens, TheDiagramHidesWhatWouldAnswerTheQuestion) {
    ASSERT_NO_FATAL_FAILURE(practiceAClickQuestion());
    EXPECT_TRUE(screen().session().lesson().isAsking());
    revealAnswer(page());
    EXPECT_FALSE(screen().session().lesson().isAsking());
}

TEST_F(StudyScreens, TheTextGrowsWithItsColumn) {
    ASSERT_NO_FATAL_FAILURE(practiceAClickQuestion());
    const auto sizeAt = [&](int width) {
        window->resize(width, 1000);
        settle();
        return page().footer().primary()->font().pixelSize();
    };
    const int small = sizeAt(1000);
    EXPECT_GT(sizeAt(1920), small);
}

TEST_F(StudyScreens, AClickInTheDiagramIsAnAnswer) {
    ASSERT_NO_FATAL_FAILURE(practiceAClickQuestion());
    Q_EMIT screen().findChild<stage::Stage*>()->activated(u"server/S3"_s, {});
    EXPECT_EQ(page().askCard()->answer().typed, "S3");
}

TEST_F(StudyScreens, MisconceptionsAreRun) {
    window->showBeliefs(u"M6"_s);
    ASSERT_NE(window->sheet(), nullptr);
    auto* beliefs = window->sheet()->findChild<window::BeliefsPage*>();
    ASSERT_NE(beliefs, nullptr);
    auto* entry = beliefs->findChild<QWidget*>(u"M6"_s);
    ASSERT_NE(entry, nullptr);
    QTest::qWait(50);
    click(entry->findChild<QPushButton*>());
    QApplication::processEvents();
    EXPECT_TRUE(!window->sheet() || !window->sheet()->isVisible());
    ASSERT_TRUE(session().hasRun());
    EXPECT_EQ(session().topic().id, "raft");
    EXPECT_GT(session().timeline().stepCount(), 0u);
}

}  // namespace
}  // namespace lockstep::testing

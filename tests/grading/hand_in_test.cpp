// SPDX-License-Identifier: GPL-3.0-or-later
#include <QDir>
#include <QFile>
#include <QLineEdit>
#include <QMessageBox>

#include "grading/results_file.h"
#include "support/forfeit.h"
#include "window/author/author.h"
#include "window/commands.h"
#include "window/export/export_dialog.h"
#include "window/hand_in/hand_in_dialog.h"
#include "window/lesson/panel.h"
#include "window/lesson/report.h"
#include "window/lesson/unfinished.h"
#include "window/lesson_steps.h"
#include "window/opened_window.h"
#include "window/presenting/presenting.h"
#include "window/widgets/save_warning.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class HandIn : public OpenedWindow {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        ASSERT_EQ(panel().openLesson(u"raft/election"_s), QString());
        window->enterWorkspace();
        settle();
        toggleAssigned();
    }

    void toggleAssigned() {
        entry(barMenu(u"Learn"_s), u"Mark course as assigned"_s)->trigger();
        settle();
    }
    bool isInMenu() { return entry(barMenu(u"Learn"_s), u"Hand in…"_s) != nullptr; }

    window::LessonPanel& panel() { return window->lessonPanel(); }
    lesson::Progress saved() { return panel().shelf().progressOf(*panel().lesson()); }
    lesson::PieceKey firstQuestion() { return panel().lesson()->outline.asked.front().place; }
    window::StopPlayer& presentFirstQuestion() {
        window->presenting().presentLesson(*panel().lesson());
        answerForfeit(*window, Forfeit::accept);
        window::StopPlayer& player = window->presenting().audienceWindow()->player();
        while (!player.stop()->ask)
            player.goTo(player.view().number + 1);
        return player;
    }
    QList<QAbstractButton*> choices() {
        auto buttons = panel().page().askCard()->findChildren<QAbstractButton*>();
        buttons.removeIf([](const QAbstractButton* button) { return !button->isCheckable(); });
        return buttons;
    }
    void edit() { window->commands().find(u"editLesson"_s)->trigger(); }
    QString slidesPath() { return home.filePath(u"slides.pdf"_s); }
    window::ExportDialog* exportSlides(const QString& extent) {
        window->presenting().exportRun();
        auto* dialog = window->findChild<window::ExportDialog*>();
        dialog->extents()->setCurrentText(extent);
        dialog->path()->setText(slidesPath());
        dialog->saveButton()->click();
        return dialog;
    }
    window::HandInDialog* openDialog() {
        Q_EMIT panel().report().handInAsked();
        settle();
        return window->findChild<window::HandInDialog*>();
    }
};

TEST_F(HandIn, WorksWhileProgressCannotBeSavedAndQuittingAsksFirst) {
    const QString folder = QString::fromStdString(panel().shelf().progressFolder().string());
    ASSERT_TRUE(QDir(folder).removeRecursively());
    QFile obstacle(folder);
    ASSERT_TRUE(obstacle.open(QIODevice::WriteOnly));
    readToTask(panel().page());
    choices().at(0)->click();
    pressPrimary(panel().page());
    auto* warning = window->findChild<window::SaveWarning*>();
    ASSERT_TRUE(QTest::qWaitFor([&] { return warning->isVisible(); }));

    window::HandInDialog* dialog = openDialog();
    dialog->findChild<QLineEdit*>()->setText(u"Ada Lovelace"_s);
    EXPECT_FALSE(dialog->saveAs(folder + u"/results.txt"_s));
    ASSERT_TRUE(dialog->saveAs(home.filePath(u"results.txt"_s)));
    EXPECT_EQ(saved().attemptsAt(firstQuestion()).count, 1U);

    window->goHome();
    EXPECT_TRUE(warning->isVisible());
    EXPECT_FALSE(window->close());
    click(buttonIn(window->findChild<QMessageBox*>(), u"Cancel"_s));
    ASSERT_TRUE(obstacle.remove());
    EXPECT_TRUE(window->close());
    EXPECT_TRUE(warning->isHidden());
    EXPECT_TRUE(window::LessonShelf(folder).progressOf(*panel().lesson()).hasWork());
}

TEST_F(HandIn, AnUnsubmittedChoiceIsSelectedAgainAfterARelaunch) {
    for (const QString& id : {u"raft/election"_s, u"detector/slow-or-dead"_s}) {
        ASSERT_EQ(panel().openLesson(id), QString());
        readToTask(panel().page());
        choices().at(1)->click();
        ASSERT_TRUE(window->close());
        window.reset();
        open();
        ASSERT_TRUE(window->lastRuns().restore());
        ASSERT_EQ(panel().page().screen(), LessonScreenKind::question);
        EXPECT_TRUE(choices().at(1)->isChecked());
        EXPECT_TRUE(panel().page().footer().primary()->isEnabled());
        EXPECT_FALSE(saved().hasWork());
    }
}

TEST_F(HandIn, AnUnassignedCourseIsScoredWithoutWarnings) {
    toggleAssigned();
    passScreensUntil(panel(), LessonScreenKind::question);
    Q_EMIT panel().page().askCard()->skipped();
    EXPECT_EQ(answerForfeit(*window, Forfeit::cancel), "");
    EXPECT_TRUE(saved().attemptsAt(firstQuestion()).wasRevealed);
    window->presenting().presentLesson(*panel().lesson());
    EXPECT_NE(window->presenting().audienceWindow(), nullptr);
}

TEST_F(HandIn, IsOfferedOnlyForAnAssignedCourseButWorksForAny) {
    EXPECT_TRUE(window::LessonShelf(home.path()).isAssigned("raft/election")) << "it is saved";
    EXPECT_FALSE(panel().shelf().isAssigned("paxos/ballots"));
    Q_EMIT panel().unfinished().footer().secondary()->clicked();
    settle();
    EXPECT_TRUE(isInMenu());
    EXPECT_NE(buttonIn(&panel().report(), u"Hand in…"_s), nullptr);

    toggleAssigned();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    EXPECT_FALSE(isInMenu());
    EXPECT_EQ(buttonIn(&panel().report(), u"Hand in…"_s), nullptr);
    EXPECT_TRUE(entry(barMenu(u"Teach"_s), u"Export quiz…"_s)->isEnabled());
    window->commands().find(u"handIn"_s)->trigger();
    EXPECT_NE(window->findChild<window::HandInDialog*>(), nullptr);
}

TEST_F(HandIn, PresentingRevealsOnlyTheAnswersThatWereShown) {
    window::StopPlayer& player = presentFirstQuestion();
    EXPECT_THAT(saved().attempted(), ::testing::IsEmpty());
    player.forward();
    EXPECT_THAT(saved().attempted(), ::testing::ElementsAre(firstQuestion()));
    EXPECT_TRUE(saved().attemptsAt(firstQuestion()).wasRevealed);
}

TEST_F(HandIn, SteppingPastAPresentedQuestionRevealsIt) {
    presentFirstQuestion().step();
    EXPECT_TRUE(saved().attemptsAt(firstQuestion()).wasRevealed);
}

TEST_F(HandIn, CancelingAPresentationOrTheEditorCostsNothing) {
    window->presenting().presentLesson(*panel().lesson());
    EXPECT_THAT(answerForfeit(*window, Forfeit::cancel), ::testing::StartsWith("Present"));
    EXPECT_EQ(window->presenting().audienceWindow(), nullptr);
    edit();
    EXPECT_THAT(answerForfeit(*window, Forfeit::cancel), ::testing::StartsWith("Edit"));
    EXPECT_FALSE(window->author().hasDocument());
    EXPECT_THAT(saved().attempted(), ::testing::IsEmpty());

    edit();
    answerForfeit(*window, Forfeit::accept);
    EXPECT_TRUE(window->author().hasDocument());
    EXPECT_TRUE(saved().attemptsAt(firstQuestion()).wasRevealed);
    window->presenting().presentLesson(*panel().lesson());
    EXPECT_NE(window->presenting().audienceWindow(), nullptr) << "nothing is left to lose";
}

TEST_F(HandIn, ShowMeAsksOnlyWhileThePointIsAtStake) {
    window::LessonPage& page = panel().page();
    const auto showMe = [&](Forfeit answer) {
        passScreensUntil(panel(), LessonScreenKind::question);
        Q_EMIT page.askCard()->skipped();
        return answerForfeit(*window, answer);
    };
    EXPECT_EQ(showMe(Forfeit::cancel), "Show the answer and give up 1 point?");
    EXPECT_THAT(saved().attempted(), ::testing::IsEmpty());
    showMe(Forfeit::accept);
    EXPECT_TRUE(saved().attemptsAt(firstQuestion()).wasRevealed);
    page.endWatching();
    Q_EMIT page.feedbackCard()->retryAsked();
    EXPECT_EQ(showMe(Forfeit::cancel), "");
    EXPECT_NE(page.screen(), LessonScreenKind::question);
}

TEST_F(HandIn, ExportingTheCurrentStepCostsNothing) {
    exportSlides(u"Current step"_s);
    EXPECT_TRUE(QFile::exists(slidesPath()));
    EXPECT_THAT(saved().attempted(), ::testing::IsEmpty());
}

TEST_F(HandIn, ExportingAllSlidesAsksAndThenRevealsEveryQuestion) {
    window::ExportDialog* dialog = exportSlides(u"All slides"_s);
    EXPECT_THAT(answerForfeit(*window, Forfeit::cancel), ::testing::StartsWith("Export"));
    EXPECT_FALSE(QFile::exists(slidesPath()));
    EXPECT_THAT(saved().attempted(), ::testing::IsEmpty());
    dialog->saveButton()->click();
    answerForfeit(*window, Forfeit::accept);
    EXPECT_TRUE(QFile::exists(slidesPath()));
    for (const lesson::AskedMark& asked : panel().lesson()->outline.asked)
        EXPECT_EQ(saved().attemptsAt(asked.place).wasRevealed, !asked.isGoal);
}

TEST_F(HandIn, NeedsANameThenSavesTheAnswersAndRemembersTheStudent) {
    lesson::Progress before = saved();
    lesson::Progress progress = before;
    progress.submit(firstQuestion(), {lesson::AnswerState::wrong, "1", {}});
    ASSERT_EQ(panel().shelf().keep(*panel().lesson(), before, progress), "");
    window::HandInDialog* dialog = openDialog();
    ASSERT_NE(dialog, nullptr);
    EXPECT_FALSE(dialog->saveAs(home.filePath(u"nameless.txt"_s)));
    EXPECT_FALSE(QFile::exists(home.filePath(u"nameless.txt"_s)));
    const auto fields = dialog->findChildren<QLineEdit*>();
    fields.at(0)->setText(u"Zoë/Ng"_s);
    fields.at(1)->setText(u"s42"_s);
    EXPECT_EQ(dialog->suggestedFileName(), u"Zoë Ng - Raft.txt"_s);
    EXPECT_FALSE(dialog->saveAs(home.filePath(u"no/folder.txt"_s)));
    ASSERT_TRUE(dialog->saveAs(home.filePath(u"results"_s)));

    QFile file(home.filePath(u"results.txt"_s));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const grading::Submission read = grading::parseResults(file.readAll().toStdString()).submission;
    EXPECT_EQ(read.student, (grading::Student{"Zoë/Ng", "s42"}));
    ASSERT_EQ(read.lessons.size(), 1U);
    EXPECT_EQ(read.lessons[0].progress.attemptsAt(firstQuestion()).first.given, "1");
    const auto* again = window::openHandIn(panel().shelf(), panel().lesson(), window.get());
    EXPECT_EQ(again->findChildren<QLineEdit*>().at(1)->text(), u"s42"_s);
}

}  // namespace
}  // namespace lockstep::testing

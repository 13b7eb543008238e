// SPDX-License-Identifier: GPL-3.0-or-later
#include <QFile>
#include <QLineEdit>

#include "grading/results_file.h"
#include "window/dialogs/export_dialog.h"
#include "window/hand_in/hand_in_dialog.h"
#include "window/lesson/panel.h"
#include "window/lesson/report.h"
#include "window/opened_window.h"
#include "window/presenting/presenting.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class HandIn : public OpenedWindow {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        ASSERT_EQ(panel().openLesson(u"raft/election"_s), QString());
    }

    window::LessonPanel& panel() { return window->lessonPanel(); }
    lesson::Progress saved() { return panel().shelf().progressOf(*panel().lesson()); }
    lesson::PieceKey firstQuestion() { return panel().lesson()->outline.asked.front().place; }
    window::StopPlayer& presentFirstQuestion() {
        window->presenting().presentLesson(*panel().lesson());
        window::StopPlayer& player = window->presenting().wall()->player();
        while (!player.stop()->ask)
            player.goTo(player.number() + 1);
        return player;
    }
    window::HandInDialog* openDialog() {
        Q_EMIT panel().report().handInAsked();
        settle();
        return window->findChild<window::HandInDialog*>();
    }
};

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

TEST_F(HandIn, ExportingAllSlidesRevealsEveryQuestion) {
    window->presenting().exportRun();
    auto* dialog = window->findChild<window::ExportDialog*>();
    ASSERT_NE(dialog, nullptr);
    dialog->extents()->setCurrentText(u"Current step"_s);
    Q_EMIT dialog->saved(u"step.png"_s);
    EXPECT_THAT(saved().attempted(), ::testing::IsEmpty());
    dialog->extents()->setCurrentText(u"All slides"_s);
    Q_EMIT dialog->saved(u"slides.pdf"_s);
    for (const lesson::AskedMark& asked : panel().lesson()->outline.asked)
        EXPECT_EQ(saved().attemptsAt(asked.place).wasRevealed, !asked.isGoal);
}

TEST_F(HandIn, NeedsANameThenSavesTheAnswersAndRemembersTheStudent) {
    lesson::Progress before = saved();
    lesson::Progress progress = before;
    progress.submit(firstQuestion(), {lesson::AnswerState::wrong, "1", {}});
    ASSERT_EQ(panel().shelf().keep(*panel().lesson(), before, progress), QString());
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <fstream>
#include <memory>
#include <string>

#include "samples.h"
#include "support/forfeit.h"
#include "support/paths.h"
#include "window/call_later.h"
#include "window/quiz/quiz_dialog.h"

namespace lockstep::window {
namespace {

using namespace Qt::StringLiterals;
using testing::answerForfeit;
using testing::Forfeit;

class QuizDialogTest : public ::testing::Test {
protected:
    void SetUp() override {
        const std::string path = folder_.filePath(u"week1.md"_s).toStdString();
        std::ofstream(path) << testing::sampleLesson;
        std::ofstream(folder_.filePath(u"practice.md"_s).toStdString()) << testing::samplePractice;
        std::string error;
        lesson_ = session::LessonShelf::open(path, error);
        ASSERT_TRUE(lesson_) << error;
        dialog_ =
            std::make_unique<QuizDialog>(look_, catalog_, figures_, shelf_,
                                         QuizSelection{nullptr, lesson_}, folder_.path(), nullptr);
        dialog_->setAttribute(Qt::WA_DeleteOnClose, false);
        dialog_->show();
    }

    template <class Widget>
    Widget& field(const QString& name) {
        for (Widget* widget : dialog_->findChildren<Widget*>()) {
            if (widget->accessibleName() == name || widget->property("text") == name)
                return *widget;
        }
        qFatal("The dialog has no field named %s", qPrintable(name));
    }

    QTemporaryDir folder_;
    Look look_;
    Catalog catalog_ = allTopics();
    figures::FigureCatalog figures_ = figures::allFigures();
    session::LessonShelf shelf_{folder_.filePath(u"progress"_s).toStdString(),
                                {},
                                session::LessonShelf::Listing::frontMatter};
    std::shared_ptr<const session::ShelfLesson> lesson_;
    std::unique_ptr<QuizDialog> dialog_;
};

TEST_F(QuizDialogTest, AnExamComesWithItsKeyAndReplacesFilesOnlyOnRequest) {
    const std::string key = folder_.filePath(u"class-week1-exam-key.pdf"_s).toStdString();
    std::ofstream(key) << "old";
    const QSignalSpy exported(dialog_.get(), &QuizDialog::exported);
    field<QComboBox>(u"Format"_s).setCurrentText(u"Printed exam (PDF)"_s);
    field<QSpinBox>(u"Variants"_s).setValue(2);
    field<QPushButton>(u"Export"_s).click();
    EXPECT_EQ(testing::readFile(key), "old");
    EXPECT_TRUE(exported.isEmpty());

    field<QPushButton>(u"Replace"_s).click();
    answerForfeit(*dialog_, Forfeit::accept);
    ASSERT_EQ(exported.size(), 1);
    EXPECT_EQ(exported.front().at(0).toString(), folder_.filePath(u"class-week1-exam.pdf"_s));
    EXPECT_THAT(exported.front().at(1).toString().toStdString(),
                ::testing::HasSubstr("2 versions of an exam with 7 questions"));
    EXPECT_TRUE(testing::readFile(key).starts_with("%PDF"));
    EXPECT_FALSE(dialog_->isVisible());
    EXPECT_EQ(shelf_.progressOf(*lesson_).attempted().size(), 6U) << "the answers were revealed";
}

TEST_F(QuizDialogTest, CancelStopsTheExportAndKeepsTheDialogOpen) {
    const QString path = folder_.filePath(u"canvas.zip"_s);
    field<QLineEdit>(u"File"_s).setText(path);
    EXPECT_EQ(field<QComboBox>(u"Format"_s).currentText(), u"Canvas (QTI 1.2)"_s);
    QPushButton& cancel = field<QPushButton>(u"Cancel"_s);
    window::callQueued(&cancel, [&cancel] { cancel.click(); });
    field<QPushButton>(u"Export"_s).click();
    answerForfeit(*dialog_, Forfeit::accept);
    EXPECT_FALSE(QFile::exists(path));
    EXPECT_TRUE(dialog_->isVisible());
    EXPECT_TRUE(shelf_.progressOf(*lesson_).attempted().empty());

    field<QPushButton>(u"Export"_s).click();
    answerForfeit(*dialog_, Forfeit::accept);
    EXPECT_TRUE(QFile::exists(path));
}

TEST_F(QuizDialogTest, DecliningToGiveUpPointsWritesAndLosesNothing) {
    field<QPushButton>(u"Export"_s).click();
    EXPECT_EQ(answerForfeit(*dialog_, Forfeit::cancel), "Export the quiz and give up 6 points?");
    EXPECT_FALSE(QFile::exists(field<QLineEdit>(u"File"_s).text()));
    EXPECT_TRUE(shelf_.progressOf(*lesson_).attempted().empty());
}

TEST_F(QuizDialogTest, VariableQuestionsCostNothingAndEachExportHasANewSeed) {
    field<QPushButton>(u"Select none"_s).click();
    field<QListWidget>(u"Questions"_s).item(6)->setCheckState(Qt::Checked);
    field<QComboBox>(u"Answer key"_s).setCurrentText(u"Spreadsheet (CSV)"_s);
    field<QLineEdit>(u"Points"_s).setText(u"2.5"_s);
    const auto keyOf = [&](const QString& name) {
        field<QLineEdit>(u"File"_s).setText(folder_.filePath(name + u".xml"_s));
        field<QPushButton>(u"Export"_s).click();
        return testing::readFile(folder_.filePath(name + u"-key.csv"_s).toStdString());
    };
    const std::string first = keyOf(u"first"_s);
    ASSERT_THAT(first, ::testing::ContainsRegex(",2.5,[0-9]{15}\n"));
    EXPECT_NE(keyOf(u"second"_s), first);
    field<QLineEdit>(u"Seed"_s).setText(QString::fromStdString(first).trimmed().section(u',', -1));
    EXPECT_EQ(keyOf(u"repeated"_s), first);
    EXPECT_TRUE(shelf_.progressOf(*lesson_).attempted().empty());
}

TEST_F(QuizDialogTest, AnExamWithARandomSeedNeedsAKey) {
    field<QLineEdit>(u"File"_s).setText(folder_.filePath(u"exam.pdf"_s));
    field<QPushButton>(u"Export"_s).click();
    EXPECT_THAT(dialog_->findChild<QLabel*>(u"error"_s)->text().toStdString(),
                ::testing::HasSubstr("Choose an answer key"));
}

}  // namespace
}  // namespace lockstep::window

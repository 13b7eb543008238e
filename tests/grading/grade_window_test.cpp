// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/grade/grade_window.h"

#include <gmock/gmock.h>

#include <QApplication>
#include <QComboBox>
#include <QDropEvent>
#include <QFileDialog>
#include <QLineEdit>
#include <QMimeData>
#include <QPointer>
#include <QSettings>
#include <QTabWidget>
#include <QTest>
#include <QTextEdit>

#include "grading/sample_class.h"
#include "window/grade/grade_table.h"
#include "window/widgets/banner.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;
using ::testing::HasSubstr;
using window::GradeTable;

class GradingWindow : public ::testing::Test, protected SampleClass {
protected:
    enum class Tab { students, resolve, summary, warnings };

    GradingWindow() {
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope,
                           QString::fromStdString(folder.path("settings")));
        owner.resize(1366, 768);
        owner.show();
        screen = window::GradeWindow::open(look, catalog, shelf, {}, &owner);
    }

    static void settle() {
        QApplication::processEvents();
        QApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    template <class Widget>
    Widget* named(const QString& name) const {
        for (Widget* widget : screen->findChildren<Widget*>())
            if (widget->isVisible() && widget->accessibleName() == name) return widget;
        throw std::runtime_error("no widget named " + name.toStdString());
    }
    QPushButton* button(const QString& label) const {
        for (QPushButton* found : screen->findChildren<QPushButton*>())
            if (found->isVisible() && found->text().remove(u'&') == label) return found;
        throw std::runtime_error("no button labeled " + label.toStdString());
    }
    void press(const QString& label) const {
        button(label)->click();
        settle();
    }
    std::string textOf(const QString& name) const {
        return screen->findChild<QLabel*>(name)->text().toStdString();
    }
    std::string error() const { return screen->findChild<window::Banner*>()->text().toStdString(); }
    void show(Tab tab) const {
        screen->findChild<QTabWidget*>()->setCurrentIndex(static_cast<int>(tab));
    }

    void drop(const std::vector<std::string>& paths) const {
        QList<QUrl> urls;
        for (const std::string& path : paths)
            urls << QUrl::fromLocalFile(QString::fromStdString(path));
        QMimeData data;
        data.setUrls(urls);
        QDragEnterEvent enter({5, 5}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(screen, &enter);
        QDropEvent event({5, 5}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(screen, &event);
    }
    void wait() const {
        ASSERT_TRUE(QTest::qWaitFor([&] { return !screen->isGrading(); }, 120'000));
    }
    void grade(const std::vector<std::string>& paths) const {
        drop(paths);
        press(u"Grade"_s);
        wait();
    }
    std::string acceptFileDialog() const {
        auto* dialog = screen->findChild<QFileDialog*>();
        if (!dialog) return "no file dialog";
        const std::string path = dialog->selectedFiles().value(0).toStdString();
        static_cast<QDialog*>(dialog)->accept();
        settle();
        return contentOf(path);
    }
    std::string commandOutput(std::vector<std::string> more) const {
        more.insert(more.begin(), {"grade", course, download, "-o", folder.path("command.csv")});
        EXPECT_EQ(lockstep(more).status, 1);
        return contentOf(folder.path("command.csv"));
    }

    const Catalog catalog = allTopics();
    session::LessonShelf shelf{
        folder.path("progress"), {}, session::LessonShelf::Listing::frontMatter};
    window::Look look;
    QWidget owner;
    QPointer<window::GradeWindow> screen;
};

TEST_F(GradingWindow, SavesTheSameBytesAsTheCommand) {
    EXPECT_FALSE(button(u"Grade"_s)->isEnabled());
    grade({download, course});
    press(u"Save grades…"_s);
    EXPECT_EQ(acceptFileDialog(), commandOutput({}));

    grade({roster});
    named<QComboBox>(u"Column"_s)->setEditText(u"Homework é"_s);
    named<QLineEdit>(u"Points"_s)->setText(u"many"_s);
    EXPECT_FALSE(button(u"Save grades…"_s)->isEnabled());
    named<QLineEdit>(u"Points"_s)->setText(u"12.5"_s);
    press(u"Save grades…"_s);
    press(u"Save anyway"_s);
    EXPECT_EQ(acceptFileDialog(),
              commandOutput({"--roster", roster, "--column", "Homework é", "--points", "12.5"}));
    EXPECT_EQ(contentOf(roster), rosterWith("", "", ""));
}

TEST_F(GradingWindow, AsksForTheMaximumThatARosterLacks) {
    grade({course, download, folder.write("plain.csv", "Name,ID\nAda Lovelace,1001\n")});
    EXPECT_FALSE(button(u"Save grades…"_s)->isEnabled());
    named<QLineEdit>(u"Points"_s)->setText(u"100"_s);
    EXPECT_TRUE(button(u"Save grades…"_s)->isEnabled());
}

TEST_F(GradingWindow, ResolvingUpdatesTheTotalsTheChartAndTheFile) {
    grade({course, download, roster});
    show(Tab::summary);
    const QWidget* chart = named<QWidget>(u"Score distribution"_s);
    EXPECT_TRUE(chart->accessibleDescription().contains(u"30 to 40: 2"_s));
    press(u"Save grades…"_s);
    press(u"Resolve first"_s);
    EXPECT_FALSE(button(u"Assign"_s)->isEnabled());
    auto* students = named<GradeTable>(u"Students to assign to"_s);
    students->selectRow(1);
    press(u"Assign"_s);
    EXPECT_FALSE(button(u"Assign"_s)->isEnabled());
    named<QLineEdit>(u"Find the student"_s)->setText(u"nunez jose"_s);
    EXPECT_EQ(students->model()->rowCount(), 1);
    QTest::keyClick(students, Qt::Key_Down);
    QTest::keyClick(students, Qt::Key_Return);
    EXPECT_THAT(textOf(u"totals"_s), HasSubstr("3 students graded"));
    press(u"Undo decision"_s);
    EXPECT_THAT(textOf(u"totals"_s), HasSubstr("1 submission needs a decision"));
    press(u"Leave out"_s);
    show(Tab::summary);
    EXPECT_TRUE(chart->accessibleDescription().contains(u"30 to 40: 1"_s));
    press(u"Save grades…"_s);
    EXPECT_EQ(acceptFileDialog(), rosterWith("0", "10", ""));
    EXPECT_TRUE(screen->close());
}

TEST_F(GradingWindow, ASortedRowOpensItsOwnSubmission) {
    grade({course, download});
    auto* table = named<GradeTable>(u"Students"_s);
    table->sortByColumn(3, Qt::DescendingOrder);
    EXPECT_EQ(table->keys().back(), 0U);
    table->sortByColumn(0, Qt::DescendingOrder);
    table->selectRow(0);
    QTest::keyClick(table, Qt::Key_Return);
    EXPECT_EQ(named<GradeTable>(u"Submissions to resolve"_s)->selectedKey(), 2U);
    show(Tab::warnings);
    EXPECT_TRUE(named<QTextEdit>(u"Warnings"_s)->toPlainText().contains(u"\n<b>essay.pdf"_s));
}

TEST_F(GradingWindow, AsksBeforeClosingWithOutdatedGrades) {
    grade({course, download, roster});
    show(Tab::resolve);
    press(u"Leave out"_s);
    EXPECT_FALSE(screen->close());
    press(u"Cancel"_s);
    drop({folder.write("class.xlsx", "PK\x03\x04")});
    press(u"Grade"_s);
    wait();
    EXPECT_THAT(error(), HasSubstr("as CSV"));
    press(u"Back to results"_s);
    EXPECT_THAT(textOf(u"totals"_s), HasSubstr("1 submission left out"));
    EXPECT_FALSE(owner.close());
    press(u"Close without saving"_s);
    EXPECT_FALSE(owner.isVisible());
}

TEST_F(GradingWindow, DecisionsComeBackAfterARelaunchAndFollowTheirStudents) {
    const auto relaunch = [this] {
        delete screen;
        screen = window::GradeWindow::open(look, catalog, shelf, {}, &owner);
    };
    grade({course, download, roster});
    show(Tab::resolve);
    named<GradeTable>(u"Students to assign to"_s)->selectRow(1);
    press(u"Assign"_s);
    press(u"Leave out"_s);
    named<QLineEdit>(u"Points"_s)->setText(u"30"_s);
    relaunch();
    const auto title = lesson::readLesson("week1.md", sampleLesson).lesson.meta.title;
    press(u"Continue grading “%1”"_s.arg(QString::fromStdString(title)));
    wait();
    EXPECT_EQ(named<QLineEdit>(u"Points"_s)->text(), u"30"_s);
    press(u"Save grades…"_s);
    EXPECT_EQ(acceptFileDialog(), rosterWith("0", "10", ""));

    relaunch();
    std::filesystem::rename(download, folder.path("again"));
    const std::string header = "Name;ID;Week 1 (30 pts)\r\n";
    grade({course, folder.path("again"),
           folder.write("sorted.csv", header + "Wei Chen;1003;\r\nWei Chen;1002;\r\n"
                                               "Ada Lovelace;1001;\r\n")});
    press(u"Save grades…"_s);
    EXPECT_EQ(acceptFileDialog(),
              header + "Wei Chen;1003;10\r\nWei Chen;1002;\r\nAda Lovelace;1001;0\r\n");
}

TEST_F(GradingWindow, GradingAgainKeepsDecisionsAndAsksBeforeDroppingOne) {
    grade({course, download, roster});
    show(Tab::resolve);
    press(u"Leave out"_s);
    named<QLineEdit>(u"Points"_s)->setText(u"12"_s);
    grade({roster});
    EXPECT_THAT(textOf(u"totals"_s), HasSubstr("1 submission left out"));
    EXPECT_EQ(named<QLineEdit>(u"Points"_s)->text(), u"12"_s);
    handIn("2.txt", {"Wei Chen"}, "1", 60);
    grade({roster});
    EXPECT_THAT(textOf(u"totals"_s), HasSubstr("1 submission left out"));
    press(u"Use the new results"_s);
    EXPECT_THAT(textOf(u"totals"_s), HasSubstr("2 submissions need a decision"));
}

TEST_F(GradingWindow, CanBeCanceledOrClosedWhileGrading) {
    drop({course, download});
    button(u"Grade"_s)->click();
    button(u"Cancel"_s)->click();
    wait();
    EXPECT_EQ(screen->findChild<QTabWidget*>(), nullptr);
    button(u"Grade"_s)->click();
    EXPECT_TRUE(screen->isGrading());
    screen->close();
    settle();
    EXPECT_TRUE(screen.isNull());
}

TEST_F(GradingWindow, SuggestsTheLastPackOnlyIfNoCourseIsSelected) {
    const auto* courses = named<QComboBox>(u"Course"_s);
    screen->suggestPack(QString::fromStdString(folder.path("deleted")));
    EXPECT_EQ(error(), "");
    const QString pack =
        QString::fromStdString(folder.write("course.md", "---\ntitle: CS 451\n---\n"));
    screen->suggestPack(pack);
    EXPECT_THAT(courses->currentText().toStdString(), HasSubstr("CS 451"));
    drop({course});
    screen->suggestPack(pack);
    EXPECT_EQ(courses->currentText(), u"week1.md"_s);
}

TEST_F(GradingWindow, ExplainsAWrongCourse) {
    named<QComboBox>(u"Course"_s)->setCurrentIndex(0);
    named<QComboBox>(u"Lesson"_s)->setCurrentIndex(1);
    grade({download});
    EXPECT_THAT(error(), HasSubstr("no results files"));
    EXPECT_TRUE(named<QTextEdit>(u"Warnings"_s)->toPlainText().contains(u"Week 1"_s));
}

}  // namespace
}  // namespace lockstep::testing

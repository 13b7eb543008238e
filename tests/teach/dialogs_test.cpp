// SPDX-License-Identifier: GPL-3.0-or-later
#include <QPointer>

#include "teach/teacher_files.h"
#include "window/lesson/panel.h"
#include "window/lesson/shelf.h"
#include "window/opened_window.h"
#include "window/teach/built_in_picker.h"
#include "window/teach/pack_dialog.h"
#include "window/teach/publish_dialog.h"

namespace lockstep::testing {
namespace {

class TeachDialogs : public OpenedWindow, protected TeacherFiles {
protected:
    void TearDown() override { window.reset(); }

    // Waits for a usable widget whose text contains `text`.
    template <class Widget>
    Widget* waitFor(const char* text) {
        Widget* found = nullptr;
        const auto search = [&] {
            for (Widget* widget : window->findChildren<Widget*>()) {
                if (widget->isVisible() && widget->isEnabled() &&
                    (widget->text() + widget->accessibleName()).contains(QString::fromUtf8(text)))
                    found = widget;
            }
            return found != nullptr;
        };
        return QTest::qWaitFor(search, 30'000) ? found : nullptr;
    }
    bool shows(const char* text) { return waitFor<QLabel>(text) != nullptr; }
    void press(const char* text) {
        auto* button = waitFor<QAbstractButton>(text);
        ASSERT_NE(button, nullptr) << text;
        button->click();
        settle();
    }
    window::PackDialog* editPack() {
        press("Teach");
        press("New course pack");
        auto* dialog = window->findChild<window::PackDialog*>();
        if (dialog) dialog->load(QString::fromStdString(path("p")));
        return dialog;
    }
    window::PublishDialog* startPublishing(const std::string& source) {
        auto* dialog = new window::PublishDialog(window->look(), shelf, home.path(),
                                                 path(programInCheckout), window.get());
        dialog->form().chooseFiles({QString::fromStdString(source)});
        dialog->show();
        press("Publish");
        return dialog;
    }

    window::LessonShelf shelf{home.path()};
};

TEST_F(TeachDialogs, CollectsAFolderAndContinuesToPublishing) {
    writeLesson("p/week2.md");
    writeLesson("p/week10.md");
    auto* dialog = editPack();
    ASSERT_TRUE(shows("No problems in 2 lessons"));
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral(" 1: Intro"));
    press("Move down");
    dialog->addFiles({QString::fromStdString(writeLesson("bad.md", "![A chart](missing.png)"))});
    ASSERT_TRUE(shows("1 error"));
    press("Publish");
    ASSERT_TRUE(shows("Fix the errors"));
    press("Remove");
    press("Add built-in");
    QTreeWidgetItem* item = dialog->findChild<QTreeWidget*>()->topLevelItem(0)->child(0);
    const std::string id = item->data(0, Qt::UserRole).toString().toStdString();
    item->setCheckState(0, Qt::Checked);
    press("Add");
    ASSERT_TRUE(shows("No problems in 3 lessons"));
    EXPECT_FALSE(has("p/course.md"));
    press("Publish");
    ASSERT_TRUE(shows("Destination"));
    EXPECT_THAT(read("p/course.md"), HasSubstr("  - week10.md\n  - week2.md\n  - " + id));
    EXPECT_EQ(lesson::readPack(path("p")).pack.id, "p-1");
    EXPECT_FALSE(has("p/bad.md"));
    EXPECT_THAT(window->findChild<window::PublishForm*>()->sources(),
                ElementsAre(fs::canonical(path("p")).string()));
}

TEST_F(TeachDialogs, AsksBeforeDiscardingAPack) {
    writeLesson("p/a.md");
    const QPointer<QDialog> dialog = editPack();
    ASSERT_TRUE(shows("No problems"));
    press("Close");
    press("Cancel");
    ASSERT_TRUE(dialog && dialog->isVisible());
    press("Close");
    press("Discard");
    EXPECT_TRUE(!dialog || !dialog->isVisible());
    EXPECT_FALSE(has("p/course.md"));
    const window::LessonShelf& own = window->lessonPanel().shelf();
    EXPECT_TRUE(teach::PackAutosave(own.files(), own.progressFolder()).list().empty());
}

TEST_F(TeachDialogs, AnUnsavedPackComesBackAfterACrashOrLater) {
    writeLesson("p/a.md");
    auto* dialog = editPack();
    ASSERT_TRUE(shows("No problems in 1 lesson"));
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral(" 2"));
    writeImage("elsewhere/chart.png", Qt::red);
    dialog->addFiles(
        {QString::fromStdString(writeLesson("elsewhere/b.md", "![A chart](chart.png)"))});
    ASSERT_TRUE(shows("No problems in 2 lessons"));
    open();
    press("Teach");
    press("Return to your unsaved pack");
    ASSERT_TRUE(shows("Restored your unsaved changes"));
    press("Close");
    press("Finish later");
    press("Return to your unsaved pack");
    ASSERT_TRUE(shows("No problems in 2 lessons"));
    press("Publish");
    ASSERT_TRUE(shows("Destination"));
    EXPECT_EQ(lesson::readPack(path("p")).pack.course.title, "p 2");
    EXPECT_TRUE(has("p/b.md") && has("p/chart.png"));
    const window::LessonShelf& own = window->lessonPanel().shelf();
    EXPECT_TRUE(teach::PackAutosave(own.files(), own.progressFolder()).list().empty());
}

TEST_F(TeachDialogs, BuildsThePlayerAndWritesWhatTheCommandWrites) {
    writeCheckout();
    startPublishing(writeLesson("a.md", "Text.\n\n```notes\nSecret.\n```"));
    ASSERT_TRUE(shows("Emscripten from conda-forge"));
    EXPECT_FALSE(has(checkout + "build/web"));
    press("Build and publish");
    ASSERT_TRUE(shows("Published 1 lesson"));
    run("lockstep publish a.md --player player -o site");
    EXPECT_EQ(run("diff -r site a-site").status, 0);

    makePlayerOutdated();
    write("a-scorm.zip", "mine");
    for (const char* label :
         {"Publish another format", "SCORM package", "Include speaker notes", "Publish"})
        press(label);
    EXPECT_EQ(read("a-scorm.zip"), "mine");
    press("Replace");
    press("Use the old player");
    ASSERT_TRUE(shows("With speaker notes"));
    run("lockstep publish a.md --player player --notes --scorm -o b.zip");
    EXPECT_EQ(run("cmp a-scorm.zip b.zip").status, 0);
}

TEST_F(TeachDialogs, CancelingOrQuittingStopsEveryProcessOfTheBuild) {
    writeCheckout("echo '[3/8] Building'; sleep 100");
    auto* dialog = startPublishing(writeLesson("a.md"));
    // Each process of the build holds this lock.
    const std::string takeLock = "flock -w 30 \"" + checkout + "build/.lock\" true";
    press("Build and publish");
    ASSERT_TRUE(shows("3 of 8"));
    press("Cancel");
    ASSERT_TRUE(shows("Canceled"));
    EXPECT_EQ(run(takeLock).status, 0);
    press("Build and publish");
    ASSERT_TRUE(shows("3 of 8"));
    delete dialog;
    EXPECT_EQ(run(takeLock).status, 0);
    EXPECT_FALSE(has("a-site"));
}

TEST_F(TeachDialogs, ExplainsEachReasonForNotPublishing) {
    const auto* dialog = startPublishing(writeLesson("a.md", "![A chart](i.png)"));
    ASSERT_TRUE(shows("not installed"));
    writeCheckout("true", false);
    press("Publish");
    ASSERT_TRUE(shows("found 1 error"));
    writeImage("i.png", Qt::red);
    press("Publish");
    ASSERT_TRUE(shows("needs micromamba"));
    writeCheckout("echo 'a.cpp: error: disk full'; false");
    press("Try again");
    press("Build and publish");
    ASSERT_TRUE(shows("web.build.log"));
    EXPECT_THAT(dialog->findChild<QPlainTextEdit*>()->toPlainText().toStdString(),
                HasSubstr("disk full"));
    EXPECT_FALSE(has("a-site"));
}

}  // namespace
}  // namespace lockstep::testing

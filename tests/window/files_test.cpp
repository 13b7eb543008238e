// SPDX-License-Identifier: GPL-3.0-or-later
#include <QAbstractItemView>
#include <QClipboard>
#include <QFile>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QTimer>
#include <functional>

#include "session/library/progress_archive.h"
#include "support/paths.h"
#include "window/export/export_dialog.h"
#include "window/learn/learn_page.h"
#include "window/lesson/panel.h"
#include "window/lesson_steps.h"
#include "window/opened_window.h"
#include "window/runs/run_files.h"
#include "window/runs/run_opening.h"
#include "window/widgets/banner.h"
#include "window/widgets/toggle_switch.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class Files : public OpenedWindow {
protected:
    QString path(const QString& name) const { return home.filePath(name); }

    QString write(const QString& name, const QByteArray& bytes) {
        QFile file(path(name));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(bytes);
        return path(name);
    }

    // What Ctrl+S does, whichever window a dialog has left active.
    void save() { window->commands().find(u"save"_s)->trigger(); }

    QByteArray read(const QString& name) {
        QFile file(path(name));
        EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << name.toStdString();
        return file.readAll();
    }
};

// Picks a file in the dialog that is about to open, as a hand does that types its name; looks about
// before.
void pickSoon(const QString& path, const std::function<void()>& look = {}) {
    auto* timer = new QTimer;
    QObject::connect(timer, &QTimer::timeout, [timer, path, look] {
        auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
        if (!dialog) return;
        timer->deleteLater();
        if (look) look();
        auto* name = dialog->findChild<QLineEdit*>();
        name->setText(path);
        QTest::keyClick(name, Qt::Key_Return);
    });
    timer->start(20);
}

TEST_F(Files, TheRuleThatAScriptBreaksIsInSight) {
    ASSERT_TRUE(window->files().open(
        write(u"broken.lockstep"_s, "topic raft\nservers 5\nflaw leaves-at-once\n")));
    EXPECT_EQ(workspace().actionBar().flawsButton()->text(), u"1 rule broken"_s);
    const auto last = static_cast<qsizetype>(session().topic().flaws.size() - 1);
    EXPECT_TRUE(flawsMenu()->actions().at(last)->isChecked());
}

// Its last step alone uses up the budget of the linearizability search.
QByteArray difficultHistory() {
    QByteArray text;
    for (int i = 1; i <= 40; ++i)
        text +=
            QByteArray::number(i) + " :invoke :append " + QByteArray(qsizetype{2} * i, 'a') + '\n';
    return text + "0 :invoke :read nil\n0 :ok :read " + QByteArray(801, 'a') + '\n';
}

TEST_F(Files, ADifficultHistoryShowsProgressAndCanBeCanceled) {
    enter();
    const std::uint64_t before = digest();
    // A fast machine would finish the import within the default limits.
    window->files().opening().setPatience(-1);
    window->files().opening().setShortRunTime(0);
    ASSERT_TRUE(window->files().open(write(u"history.txt"_s, difficultHistory())));
    auto* note = window->findChild<window::CatchingUpNote*>();
    ASSERT_NE(note, nullptr);
    ASSERT_TRUE(note->isVisible());
    EXPECT_EQ(note->stopButton()->text(), u"Cancel"_s);
    click(note->stopButton());
    EXPECT_FALSE(note->isVisible());
    EXPECT_FALSE(window->files().opening().isImporting());
    EXPECT_EQ(digest(), before);
}

TEST_F(Files, ASavedRunOpensToTheSameState) {
    enter();
    elect();
    session().act(u"crash S2"_s);
    const std::uint64_t saved = digest();
    ASSERT_TRUE(window->files().saveAs(path(u"mine.lockstep"_s)));
    session().run().goTo(0);
    ASSERT_TRUE(window->files().open(path(u"mine.lockstep"_s)));
    EXPECT_EQ(digest(), saved);
    EXPECT_FALSE(window->isOnStartPage());
    EXPECT_TRUE(window::Settings().recentFiles().front().endsWith(u"mine.lockstep"_s));
}

class ProgressFiles : public Files {
protected:
    const window::LessonShelf& shelf() { return window->lessonPanel().shelf(); }
    lesson::Progress saved() { return shelf().progressOf(*shelf().find(election)); }

    void choose(const QString& command, const QString& file) {
        pickSoon(file);
        window->commands().find(command)->trigger();
        settle();
    }
    void importReleasedProgress() {
        const session::LessonShelf released(sourceFolder() / "tests/compat/0.3.0/home/progress");
        imported = released.progressOf(*shelf().find(election));
        const std::string archive = session::exportProgress(released);
        choose(u"importProgress"_s, write(u"in.txt"_s, QByteArray::fromStdString(archive)));
    }
    void expectImportedAnswers() {
        readToTask(window->lessonPanel().page());
        EXPECT_EQ(window->lessonPanel().page().screen(), LessonScreenKind::feedback);
        EXPECT_EQ(saved().answers, imported.answers);
    }

    const QString election = u"raft/election"_s;
    lesson::Progress imported;
};

TEST_F(ProgressFiles, AreImportedAndExportedOnTheLearnPage) {
    window->showLessons();
    importReleasedProgress();
    EXPECT_TRUE(window->banner().isVisible());
    EXPECT_EQ(window->banner().text(), u"Imported your progress in 3 lessons."_s);
    EXPECT_EQ(window->learnPage().overview().goOnButton()->text(), u"Continue"_s);
    choose(u"exportProgress"_s, path(u"out"_s));
    EXPECT_EQ(window->banner().text(), u"Progress exported to out.txt."_s);
    EXPECT_EQ(read(u"out.txt"_s).toStdString(), session::exportProgress(shelf()));
}

TEST_F(ProgressFiles, CarryTheStudentsNameToADeviceWithoutOne) {
    for (const char* name : {"Ada", "Grace"}) {
        const std::string archive = session::exportProgress(shelf(), name, "1001");
        choose(u"importProgress"_s, write(u"in.txt"_s, QByteArray::fromStdString(archive)));
    }
    choose(u"exportProgress"_s, path(u"out"_s));
    EXPECT_EQ(read(u"out.txt"_s).toStdString(), session::exportProgress(shelf(), "Ada", "1001"));
}

TEST_F(ProgressFiles, AnOpenLessonShowsTheImportedAnswers) {
    ASSERT_EQ(window->lessonPanel().openLesson(election), QString());
    window->enterWorkspace();
    importReleasedProgress();
    expectImportedAnswers();
}

TEST_F(ProgressFiles, ALessonThatWasLeftShowsTheImportedAnswersOnReturn) {
    ASSERT_EQ(window->lessonPanel().openLesson(election), QString());
    enter("ring");
    importReleasedProgress();
    EXPECT_EQ(session().topic().id, "ring");
    session().lesson().returnToPage();
    settle();
    expectImportedAnswers();
}

TEST_F(ProgressFiles, OtherFilesAreRefusedByName) {
    choose(u"importProgress"_s, write(u"notes.txt"_s, "hello\n"));
    EXPECT_TRUE(window->banner().text().startsWith(u"notes.txt: This is not a progress file."_s));
    ASSERT_TRUE(QFile::resize(write(u"huge.txt"_s, {}), qint64{1} << 30));
    choose(u"importProgress"_s, path(u"huge.txt"_s));
    EXPECT_TRUE(window->banner().text().startsWith(u"huge.txt: This file is larger than 8 MB"_s));
    EXPECT_TRUE(shelf().startedLessons().empty());
}

TEST_F(Files, RowsComeFromAFileAndGoIntoOne) {
    enter("shard");
    pickSoon(write(u"rows.csv"_s, "key,value\nfoo,1\n\"a b\",2\n"));
    window->commands().find(u"loadRows"_s)->trigger();
    EXPECT_EQ(fact("value.foo"), "1");
    EXPECT_TRUE(window->banner().text().contains(u"rows.csv"_s));
    for (const QString& name : {u"saved.csv"_s, u"saved.sqlite"_s}) {
        pickSoon(path(name));
        window->commands().find(u"saveRows"_s)->trigger();
        session().run().goTo(0);
        EXPECT_NE(fact("value.foo"), "1");
        ASSERT_TRUE(window->rows().load(path(name))) << window->banner().text().toStdString();
        EXPECT_EQ(fact("value.foo"), "1");
    }
}

TEST_F(Files, RowsThatAreWrongChangeNothing) {
    enter("shard");
    const std::uint64_t before = digest();
    EXPECT_FALSE(window->rows().load(write(u"half.csv"_s, "key,value\nfoo,1\nbar\n")));
    EXPECT_TRUE(window->banner().text().startsWith(u"half.csv:3:1: "_s))
        << window->banner().text().toStdString();
    EXPECT_FALSE(window->rows().load(write(u"none.csv"_s, "key,value\nfoo,1\nbar,none\n")));
    EXPECT_TRUE(window->banner().text().startsWith(u"none.csv:3:1: "_s))
        << window->banner().text().toStdString();
    EXPECT_FALSE(window->rows().load(write(u"foreign.db"_s, QByteArray(5000, 'x'))));
    EXPECT_FALSE(window->rows().load(path(u"missing.csv"_s)));
    EXPECT_FALSE(window->banner().text().contains(u'\n'));
    EXPECT_EQ(digest(), before);
    EXPECT_FALSE(window->rows().save(u"/nowhere/at/all.csv"_s));
}

TEST_F(Files, WithoutRowsTheMenuIsGreyAndSaysWhy) {
    enter();
    const QAction* save = entry(barMenu(u"File"_s, u"Table rows"_s), u"Export rows…"_s);
    ASSERT_NE(save, nullptr);
    EXPECT_FALSE(save->isEnabled());
    EXPECT_TRUE(save->text().contains(u"stores no rows"_s)) << save->text().toStdString();
}

TEST_F(Files, AScriptIsARun) {
    const QString file = write(u"script.lockstep"_s,
                               "topic raft\nservers 3\nrun until count(S*.role "
                               "= leader) = 1\ncrash S1\n");
    ASSERT_TRUE(window->files().open(file));
    EXPECT_EQ(session().timeline().setup().serverCount(), 3u);
    EXPECT_EQ(fact("S1.role"), "down");
}

TEST_F(Files, WhatIsWrongGetsOneLineWithItsPlace) {
    EXPECT_FALSE(window->files().open(write(u"bad.lockstep"_s, "topic raft\nfrobnicate S1\n")));
    EXPECT_TRUE(window->banner().isVisibleTo(window.get()));
    EXPECT_TRUE(window->banner().text().startsWith(u"bad.lockstep:2:1: "_s))
        << window->banner().text().toStdString();
    EXPECT_FALSE(window->banner().text().contains(u'\n'));
    EXPECT_FALSE(window->files().open(path(u"missing.lockstep"_s)));
    EXPECT_TRUE(window->banner().text().contains(u"missing.lockstep"_s));
    EXPECT_FALSE(window->files().open(write(u"noise.lockstep"_s, QByteArray(1000, '\xff'))));
    EXPECT_FALSE(window->files().open(write(u"empty.lockstep"_s, {})));
    EXPECT_TRUE(window->isOnStartPage());
}

TEST_F(Files, ARefusedLineShowsHowFarItCame) {
    EXPECT_TRUE(window->files().open(
        write(u"half.lockstep"_s, "topic raft\ntimeout S1\nrestart S1\ncrash S2\n")));
    EXPECT_TRUE(window->banner().text().startsWith(u"half.lockstep:3:1: "_s))
        << window->banner().text().toStdString();
    EXPECT_EQ(step(), 1u);
}

TEST_F(Files, ASavedRunIsSavedThereAgain) {
    enter();
    elect();
    ASSERT_TRUE(window->files().saveAs(path(u"mine.lockstep"_s)));
    // As it is opened by the next one as well.
    ASSERT_TRUE(window->files().open(path(u"mine.lockstep"_s)));
    session().act(u"crash S2"_s);
    key(Qt::Key_S, Qt::ControlModifier);
    EXPECT_EQ(read(u"mine.lockstep"_s), window::sessionOf(session().timeline()));
    // An older release has its own number in the first line; the rest is the same.
    QByteArray older = read(u"mine.lockstep"_s);
    older.replace(0, older.indexOf('\n'), "# Recorded by Lockstep 0.1.0.");
    write(u"mine.lockstep"_s, older);
    ASSERT_TRUE(window->files().open(path(u"mine.lockstep"_s)));
    session().act(u"crash S3"_s);
    key(Qt::Key_S, Qt::ControlModifier);
    EXPECT_EQ(read(u"mine.lockstep"_s), window::sessionOf(session().timeline()));
}

TEST_F(Files, WhatSomebodyWroteIsNeverWrittenOver) {
    const QByteArray scripts[] = {
        "# Lecture 3. Pause before the crash and ask the room.\ntopic raft\nservers 5\nseed 7\n\n"
        "note \"Who will lead?\"\nrun until leaders != none\nexpect count(S*.role = leader) = 1\n"
        "crash S2\nprint S*.term\n",
        // What comes after a line that is refused has not played.
        "topic raft\nservers 3\nseed 7\n\nrun until leaders != none\nrestart S1\ncrash S2\n"};
    for (const QByteArray& script : scripts) {
        const QString lecture = write(u"lecture.lockstep"_s, script);
        ASSERT_TRUE(window->files().open(lecture));
        pickSoon(path(u"run.lockstep"_s));
        save();
        EXPECT_EQ(read(u"lecture.lockstep"_s), script);
        EXPECT_EQ(read(u"run.lockstep"_s), window::sessionOf(session().timeline()));
        // From here on the run has a file of its own.
        session().act(u"crash S3"_s);
        save();
        EXPECT_EQ(read(u"lecture.lockstep"_s), script);
        EXPECT_EQ(read(u"run.lockstep"_s), window::sessionOf(session().timeline()));
        ASSERT_TRUE(QFile::remove(path(u"run.lockstep"_s)));
    }
}

// The log of another program: a run to step through, which is saved elsewhere.
TEST_F(Files, ALogOpensAsARunAndStaysAsItIs) {
    const QByteArray log = "sent\r\nann {\"ann\":1}\r\nseen\r\nben {\"ann\":1, \"ben\":1}\r\n";
    ASSERT_TRUE(window->files().open(write(u"server.log"_s, log)));
    EXPECT_EQ(step(), 2u);
    pickSoon(path(u"run.lockstep"_s));
    save();
    EXPECT_EQ(read(u"server.log"_s), log);
    EXPECT_EQ(read(u"run.lockstep"_s), window::sessionOf(session().timeline()));
    const QString broken = write(u"broken.log"_s, "sent\nann {\"ann\":1}\nann {\"ann\":5}\n");
    EXPECT_FALSE(window->files().open(broken));
    EXPECT_TRUE(window->banner().text().startsWith(u"broken.log:3:1: "_s));
}

TEST_F(Files, WhatSomebodyChangedSinceIsNotWrittenOver) {
    enter();
    elect();
    ASSERT_TRUE(window->files().saveAs(path(u"mine.lockstep"_s)));
    const QByteArray changed = read(u"mine.lockstep"_s) + "# Ask the room here.\n";
    write(u"mine.lockstep"_s, changed);
    QString said;
    pickSoon(path(u"other.lockstep"_s), [&] { said = window->banner().text(); });
    save();
    EXPECT_TRUE(said.startsWith(u"mine.lockstep was not overwritten because it has changed"_s))
        << said.toStdString();
    EXPECT_EQ(read(u"mine.lockstep"_s), changed);
    EXPECT_EQ(read(u"other.lockstep"_s), window::sessionOf(session().timeline()));
}

TEST_F(Files, SavingKeepsLinksAndWhoMayRead) {
    enter();
    ASSERT_TRUE(window->files().saveAs(path(u"target.lockstep"_s)));
    const auto mine = QFileDevice::ReadOwner | QFileDevice::WriteOwner;
    ASSERT_TRUE(QFile::setPermissions(path(u"target.lockstep"_s), mine));
    ASSERT_TRUE(QFile::link(path(u"target.lockstep"_s), path(u"link.lockstep"_s)));
    ASSERT_TRUE(window->files().open(path(u"link.lockstep"_s)));
    session().act(u"crash S2"_s);
    key(Qt::Key_S, Qt::ControlModifier);
    EXPECT_TRUE(QFileInfo(path(u"link.lockstep"_s)).isSymLink());
    EXPECT_EQ(read(u"target.lockstep"_s), window::sessionOf(session().timeline()));
    EXPECT_EQ(QFile::permissions(path(u"target.lockstep"_s)) &
                  (QFileDevice::ReadGroup | QFileDevice::ReadOther),
              QFileDevice::Permissions());
}

TEST_F(Files, AFolderThatIsNotThereIsSaid) {
    enter();
    EXPECT_FALSE(window->files().saveAs(path(u"nowhere/run.lockstep"_s)));
    EXPECT_TRUE(window->banner().text().contains(u"run.lockstep"_s));
}

TEST_F(Files, ALessonFileOpensInThePanel) {
    EXPECT_FALSE(window->files().open(write(u"broken.md"_s, "---\ntitle: x\n")));
    EXPECT_FALSE(window->banner().text().isEmpty());
    // The keys are at its first question.
    const auto lesson = sourceFolder() / "lessons/raft/pre-vote.md";
    EXPECT_TRUE(window->files().open(QString::fromStdString(lesson.string())));
    EXPECT_TRUE(window->lessonPanel().isAncestorOf(window->focusWidget()));
}

TEST_F(Files, TheRunIsCopiedAsTextThatPlays) {
    enter();
    elect();
    const std::uint64_t here = digest();
    key(Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
    const QByteArray text = QApplication::clipboard()->text().toUtf8();
    const window::OpenedRun run = window::openRun(text, u"clipboard"_s, catalog);
    ASSERT_TRUE(run.timeline) << run.fault.toStdString();
    EXPECT_EQ(run.timeline->world().digest(), here);
}

void choose(QComboBox* formats, exporting::Format format) {
    formats->setCurrentIndex(formats->findData(QString::number(static_cast<int>(format))));
}

bool isChosen(const QComboBox* formats, exporting::Format format) {
    return formats->currentData().toInt() == static_cast<int>(format);
}

TEST_F(Files, ThePictureIsOnTheClipboardAsShapesToo) {
    enter();
    key(Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
    const QMimeData* data = QApplication::clipboard()->mimeData();
    EXPECT_TRUE(data->hasImage());
    EXPECT_TRUE(data->data(u"image/svg+xml"_s).contains("aria-label=\"S1\""));
}

TEST_F(Files, EachMilestoneBecomesASlide) {
    enter();
    elect();
    const Step here = session().timeline().step();
    key(Qt::Key_E, Qt::ControlModifier);
    auto* dialog = window->findChild<window::ExportDialog*>();
    ASSERT_NE(dialog, nullptr);
    choose(dialog->formats(), exporting::Format::pptx);
    dialog->extents()->setCurrentIndex(2);
    dialog->path()->setText(path(u"slides.pptx"_s));
    click(dialog->saveButton());
    EXPECT_TRUE(read(u"slides.pptx"_s).startsWith("PK")) << dialog->fault().toStdString();
    EXPECT_EQ(session().timeline().step(), here) << "the run on screen stays where it is";
}

TEST_F(Files, TheExportFormRestoresOldChoicesAndKeepsStepsWithinTheRun) {
    enter();
    elect();
    QStringList stored = u"3 100 2 3 0 1 1 1"_s.split(u' ');
    window::Settings().setExportChoices(stored);
    key(Qt::Key_E, Qt::ControlModifier);
    auto* dialog = window->findChild<window::ExportDialog*>();
    EXPECT_EQ(dialog->choices(), stored << u"1"_s << u"0"_s);
    auto* first = dialog->findChild<QLineEdit*>(u"from"_s);
    ASSERT_NE(first, nullptr);
    QTest::keyClicks(first, u"99999"_s);
    Q_EMIT first->editingFinished();
    EXPECT_EQ(first->text(), QString::number(session().timeline().stepCount()));
    dialog->extents()->setCurrentIndex(0);
    EXPECT_FALSE(first->isVisible());
}

TEST_F(Files, TheFormatListWorksFromTheKeyboard) {
    enter();
    key(Qt::Key_E, Qt::ControlModifier);
    auto* dialog = window->findChild<window::ExportDialog*>();
    ASSERT_NE(dialog, nullptr);
    ASSERT_TRUE(QTest::qWaitForWindowActive(dialog));
    dialog->formats()->setFocus();
    QTest::keyClick(dialog->formats(), Qt::Key_Space);
    QWidget* list = dialog->formats()->view();
    ASSERT_TRUE(QTest::qWaitFor([&] { return list->isVisible(); }));
    QTest::keyClick(list, Qt::Key_Home);
    QTest::keyClick(list, Qt::Key_Return);
    EXPECT_TRUE(isChosen(dialog->formats(), exporting::Format::pptx));
    EXPECT_TRUE(dialog->path()->text().endsWith(u".pptx"_s));
}

TEST_F(Files, ThePictureIsCopiedAndExported) {
    enter();
    key(Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
    EXPECT_FALSE(QApplication::clipboard()->image().isNull());
    key(Qt::Key_E, Qt::ControlModifier);
    auto* dialog = window->findChild<window::ExportDialog*>();
    ASSERT_NE(dialog, nullptr);
    choose(dialog->formats(), exporting::Format::png);
    EXPECT_TRUE(dialog->path()->text().endsWith(u".png"_s));
    dialog->path()->setText(path(u"nowhere/picture.png"_s));
    click(dialog->saveButton());
    EXPECT_FALSE(dialog->fault().isEmpty());
    dialog->path()->setText(path(u"picture.png"_s));
    click(dialog->saveButton());
    EXPECT_TRUE(QFile::exists(path(u"picture.png"_s)));
    EXPECT_FALSE(QImage(path(u"picture.png"_s)).isNull());
}

TEST_F(Files, TheNextPictureIsOfferedAsTheLastWasSaved) {
    enter();
    ASSERT_TRUE(QDir(home.path()).mkdir(u"slides"_s));
    const auto dialog = [&] { return window->findChild<window::ExportDialog*>(); };
    key(Qt::Key_E, Qt::ControlModifier);
    ASSERT_NE(dialog(), nullptr);
    dialog()->path()->setText(path(u"slides/one.png"_s));
    click(dialog()->saveButton());
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    ASSERT_EQ(dialog(), nullptr);
    session().run().step();
    key(Qt::Key_E, Qt::ControlModifier);
    ASSERT_NE(dialog(), nullptr);
    EXPECT_EQ(dialog()->path()->text(), path(u"slides/raft-step-1.png"_s));
    EXPECT_TRUE(isChosen(dialog()->formats(), exporting::Format::png));
}

TEST_F(Files, TheEndingThatIsTypedSaysTheFormat) {
    enter();
    key(Qt::Key_E, Qt::ControlModifier);
    auto* dialog = window->findChild<window::ExportDialog*>();
    ASSERT_NE(dialog, nullptr);
    ASSERT_TRUE(isChosen(dialog->formats(), exporting::Format::svg));
    dialog->path()->setText(path(u"typed.png"_s));
    EXPECT_TRUE(isChosen(dialog->formats(), exporting::Format::png));
    EXPECT_EQ(dialog->path()->text(), path(u"typed.png"_s));
    // An ending that says nothing stays in the name.
    dialog->path()->setText(path(u"figure.2"_s));
    click(dialog->saveButton());
    EXPECT_FALSE(QImage(path(u"figure.2.png"_s)).isNull());
}

TEST_F(Files, TheExportDialogAsksAboutEveryNumberedFile) {
    write(u"frame-2.png"_s, "mine");
    enter();
    key(Qt::Key_E, Qt::ControlModifier);
    auto* dialog = window->findChild<window::ExportDialog*>();
    ASSERT_NE(dialog, nullptr);
    dialog->path()->setText(path(u"frame-%d.png"_s));
    click(dialog->saveButton());
    EXPECT_TRUE(dialog->fault().startsWith(u"frame-2.png already exists"_s));
}

TEST_F(Files, APictureThatIsThereIsReplacedWhenThatIsAskedFor) {
    const QString file = write(u"mine.png"_s, "mine");
    enter();
    key(Qt::Key_E, Qt::ControlModifier);
    auto* dialog = window->findChild<window::ExportDialog*>();
    ASSERT_NE(dialog, nullptr);
    dialog->path()->setText(file);
    click(dialog->saveButton());
    EXPECT_TRUE(QImage(file).isNull());
    EXPECT_EQ(dialog->saveButton()->text(), u"Replace"_s);
    // Another name is another question.
    dialog->path()->setText(path(u"other.png"_s));
    EXPECT_EQ(dialog->saveButton()->text(), u"Save"_s);
    dialog->path()->setText(file);
    click(dialog->saveButton());
    EXPECT_TRUE(QImage(file).isNull());
    click(dialog->saveButton());
    EXPECT_FALSE(QImage(file).isNull());
}

}  // namespace
}  // namespace lockstep::testing

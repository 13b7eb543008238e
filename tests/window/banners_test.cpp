// SPDX-License-Identifier: GPL-3.0-or-later
// Every kind of message is raised as the first one after a launch, on every screen. The checks look
// only at what is painted.
#include <QDir>
#include <QMessageBox>
#include <QScrollArea>
#include <QScrollBar>
#include <QSplitterHandle>
#include <QToolButton>
#include <map>
#include <set>

#include "window/author/author.h"
#include "window/builder/figure_screens.h"
#include "window/compare/compare_mode.h"
#include "window/course_actions.h"
#include "window/grade/grade_inputs.h"
#include "window/grade/grade_window.h"
#include "window/painted_text.h"
#include "window/presenting/wall_words.h"
#include "window/real_input.h"
#include "window/sections/sections.h"
#include "window/study/page.h"
#include "window/widgets/save_warning.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

// The part of a widget that its ancestors do not clip, in the window.
QRect unclippedArea(const QWidget& widget) {
    QRect area = widget.window()->rect();
    // A splitter's handle is a thin line with a transparent margin for the pointer.
    if (qobject_cast<const QSplitterHandle*>(&widget))
        area &= widget.contentsRect().translated(widget.mapTo(widget.window(), QPoint()));
    for (const QWidget* part = &widget; !part->isWindow(); part = part->parentWidget())
        area &= QRect(part->mapTo(widget.window(), QPoint()), part->size());
    return area;
}

bool hasInk(const QImage& picture, const QRect& area) {
    std::set<int> shades;
    for (int y = area.top(); y <= area.bottom(); ++y) {
        for (int x = area.left(); x <= area.right(); ++x)
            shades.insert(qGray(picture.pixel(x, y)));
    }
    return !shades.empty() && *shades.rbegin() - *shades.begin() > 100;
}

class Banners : public RealInput {
protected:
    static void settleLayout() {
        settle();
        settle();
    }
    // Returns the button that closes the message, or null after a failure.
    static QToolButton* expectReadable(QWidget& top, const QString& text) {
        SCOPED_TRACE(text.left(80).toStdString());
        settleLayout();
        const std::vector<PaintedRun> runs = findPainted(top, text);
        const QWidget* label = runs.empty() ? nullptr : top.childAt(runs.front().bounds.center());
        if (!label) {
            ADD_FAILURE() << "it is not painted";
            return nullptr;
        }
        const QImage picture = top.grab().toImage();
        for (const PaintedRun& run : runs) {
            const bool isInside = unclippedArea(*label).contains(run.bounds.adjusted(1, 1, -1, -1));
            EXPECT_TRUE(isInside) << "cut off: " << run.text.toStdString();
            EXPECT_TRUE(isInside && hasInk(picture, run.bounds)) << run.text.toStdString();
            EXPECT_GE(run.bounds.height(), 13);
        }
        const QWidget& row = *label->parentWidget();
        EXPECT_EQ(unclippedArea(row).size(), row.size());
        // On the projector, a banner lies over the slide's title. That test checks the diagram.
        const auto* slide = top.findChild<window::PresentationText*>();
        for (const QWidget* other : top.findChildren<QWidget*>()) {
            if (slide && slide->parentWidget()->isAncestorOf(other)) continue;
            const bool isRelated = other->isAncestorOf(&row) || row.isAncestorOf(other);
            // The announcer is a single transparent pixel for screen readers.
            if (isRelated || !other->isVisible() || other->window() != &top ||
                other->objectName() == u"announcer")
                continue;
            EXPECT_FALSE(unclippedArea(*other).intersects(unclippedArea(row)))
                << "it overlaps a " << other->metaObject()->className();
        }
        auto* close = row.findChild<QToolButton*>();
        EXPECT_NE(close, nullptr);
        return close;
    }
    void expectReadableAndClose(QWidget& top, const QString& text) {
        QToolButton* close = expectReadable(top, text);
        ASSERT_NE(close, nullptr);
        clickOn(close);
        settleLayout();
        EXPECT_TRUE(findPainted(top, text).empty()) << "still there: " << text.toStdString();
    }
    void relaunch() {
        window.reset();
        QFile::remove(runsFolder());
        open();
    }
    static QString runsFolder() { return window::Settings::dataFolder() + u"/runs"_s; }
    void failToAutosave() {
        if (!QFileInfo(runsFolder()).isFile()) {
            window->lastRuns().keeper().keepNow();
            ASSERT_TRUE(QDir().mkpath(runsFolder()));
            ASSERT_TRUE(QDir(runsFolder()).removeRecursively());
            ASSERT_TRUE(QFile(runsFolder()).open(QIODevice::WriteOnly));
        }
        session().act(u"timeout S1"_s);
        window->lastRuns().keeper().keepNow();
    }
    bool checkSaved() { return window->findChild<window::SaveWarning*>()->check(); }
    void openScreen(const std::string& name);

    const QString longName = u"a_long_name_without_a_space"_s.repeated(8);
    const QString markup = u"<b>R&D</b> &amp; <img src=x>: "_s + u"many words "_s.repeated(40) +
                           longName + u"\nA second line."_s;
    const QString notSaved =
        u"Before you quit, fix the problem or save your work on another drive."_s;
};

void Banners::openScreen(const std::string& name) {
    using Study = session::StudyAction;
    const std::map<std::string, std::function<void()>> screens{
        {"start", [this] { window->goHome(); }},
        {"topics", [this] { window->sections().showSandbox(); }},
        {"present", [this] { window->sections().showPresent(); }},
        {"teach", [this] { window->sections().showTeach(); }},
        {"courses", [this] { window->showLessons(); }},
        {"course", [this] { window->showLessons(u"raft"_s); }},
        {"sandbox", [] {}},
        {"setUp", [this] { window->commands().find(u"setUp"_s)->trigger(); }},
        {"lesson", [this] { openLesson(fillPage); }},
        {"practice",
         [this] {
             window->courses().study({Study::Kind::practice, "raft"});
         }},
        {"exam",
         [this] {
             window->courses().study({Study::Kind::practice, "raft"});
             window->studyPage().controller().startExam({{"raft"}}, 1);
         }},
        {"compare", [this] { window->compareMode().enter(); }},
        {"gallery", [this] { window->figureScreens().showGallery(); }},
        {"builder", [this] { window->figureScreens().makeFigure(); }},
        {"editor", [this] { window->author().addStop(); }}};
    screens.at(name)();
    settleLayout();
}

class BannerOnScreen : public Banners, public ::testing::WithParamInterface<const char*> {};

TEST_P(BannerOnScreen, TheFirstMessageIsReadableCoversNothingAndCloses) {
    const auto latest = [this] { return QStringList{window->banner().text()}; };
    const std::map<std::string, std::function<QStringList()>> kinds{
        {"a mistake in a file",
         [&] {
             window->files().open(writeFile("typo.lockstep", "topic raft\ncrsh S1\n"));
             EXPECT_TRUE(window->banner().text().contains(u"typo.lockstep:2:1: "_s));
             return latest();
         }},
        {"a failed save",
         [&] {
             EXPECT_FALSE(window->files().saveAs(home.filePath(longName + u"/run.lockstep"_s)));
             EXPECT_TRUE(window->banner().text().contains(longName));
             return latest();
         }},
        {"a notice",
         [&] {
             EXPECT_TRUE(window->files().saveAs(home.filePath(u"run.lockstep"_s)));
             return QStringList{u"Saved as run.lockstep."_s};
         }},
        {"not saved", [&] { return checkSaved() ? QStringList() : QStringList{notSaved}; }},
        {"several at once", [&] {
             const QStringList all{markup, u"A file is damaged."_s, u"A run was autosaved."_s};
             window->banner().complain(all[0]);
             window->banner().complain(all[1]);
             window->lastRuns().offer().inform(all[2], u"Restore"_s);
             return all;
         }}};
    for (const auto& [kind, raise] : kinds) {
        SCOPED_TRACE(kind);
        relaunch();
        enter();
        if (kind == "not saved") failToAutosave();
        openScreen(GetParam());
        const QStringList messages = raise();
        EXPECT_FALSE(messages.isEmpty());
        for (const QString& message : messages)
            expectReadableAndClose(*window, message);
    }
}

INSTANTIATE_TEST_SUITE_P(Each, BannerOnScreen,
                         ::testing::Values("start", "topics", "present", "teach", "courses",
                                           "course", "sandbox", "setUp", "lesson", "practice",
                                           "exam", "compare", "gallery", "builder", "editor"),
                         [](const auto& screen) { return std::string(screen.param); });

TEST_F(Banners, AFileThatFailsAtLaunchIsExplained) {
    window->lastRuns().begin(writeFile("typo.lockstep", "topic raft\ncrsh S1\n"));
    expectReadableAndClose(*window,
                           u"typo.lockstep:2:1: "_s + window->banner().text().section(u": "_s, 1));
}

TEST_F(Banners, AScreenWithoutAStatusLineShowsTheSessionsMessages) {
    session().tell(markup);
    expectReadableAndClose(*window, markup);
}

TEST_F(Banners, TheyFollowTheWindowsSizeAndTextSize) {
    const QString message = home.filePath(longName) + u": No space left on device"_s;
    window->banner().complain(message);
    for (const QSize size : {QSize(640, 400), QSize(1920, 1080), QSize(800, 600)}) {
        window->resize(size);
        expectReadable(*window, message);
    }
    window->look().setTextSize(1.5);
    expectReadableAndClose(*window, message);
}

TEST_F(Banners, NoMessageIsLostBeforeTheUserHasSeenIt) {
    const QStringList all{u"First error."_s, u"Second error."_s, u"First notice."_s,
                          u"Second notice."_s};
    for (const QString& message : all) {
        message.contains(u"error"_s) ? window->banner().complain(message)
                                     : window->banner().inform(message);
        settleLayout();
    }
    window->lastRuns().begin(writeFile("good.lockstep", "topic raft\n"));
    ASSERT_TRUE(window->isInWorkspace());
    for (const QString& message : all)
        expectReadable(*window, message);

    press(Qt::Key_Shift);
    window->banner().inform(u"Third notice."_s);
    expectReadable(*window, all[0]);
    EXPECT_TRUE(findPainted(*window, all[2]).empty());
    window->goHome();
    expectReadable(*window, u"Third notice."_s);
    EXPECT_TRUE(findPainted(*window, all[0]).empty());
}

TEST_F(Banners, AClosedSaveWarningStaysClosedButQuittingStillAsks) {
    enter();
    failToAutosave();
    ASSERT_FALSE(checkSaved());
    expectReadableAndClose(*window, notSaved);
    failToAutosave();
    EXPECT_FALSE(checkSaved());
    EXPECT_FALSE(window->close());
    click(buttonIn(window->findChild<QMessageBox*>(), u"Cancel"_s));
    settleLayout();
    EXPECT_TRUE(findPainted(*window, notSaved).empty());
    EXPECT_EQ(window->banner().text(), QString());

    ASSERT_TRUE(QFile::remove(runsFolder()));
    ASSERT_TRUE(QTest::qWaitFor([this] { return checkSaved(); }));
    failToAutosave();
    ASSERT_FALSE(checkSaved());
    expectReadable(*window, notSaved);
}

TEST_F(Banners, OnTheProjectorTheyNeitherCoverNorResizeTheDiagram) {
    enter("raft");
    window->presenting().presentRun();
    ASSERT_TRUE(QTest::qWaitForWindowActive(audience()));
    audience()->hideMessage();
    settleLayout();
    const QRect diagram = unclippedArea(audience()->view());
    const QString message = u"There is no slide 99."_s;
    audience()->shownSession().tell(message);
    const QToolButton* close = expectReadable(*audience(), message);
    ASSERT_NE(close, nullptr);
    EXPECT_EQ(unclippedArea(audience()->view()), diagram);
    EXPECT_FALSE(unclippedArea(*close->parentWidget()).intersects(diagram));

    // A message that needs more than the title's space scrolls.
    audience()->shownSession().tell(markup);
    settleLayout();
    const auto* area = audience()->findChild<QScrollArea*>(u"notices"_s);
    ASSERT_NE(area, nullptr);
    EXPECT_EQ(unclippedArea(audience()->view()), diagram);
    EXPECT_FALSE(unclippedArea(*area).intersects(diagram));
    area->verticalScrollBar()->triggerAction(QAbstractSlider::SliderToMaximum);
    const std::vector<PaintedRun> end = findPainted(*audience(), u"A second line."_s);
    ASSERT_FALSE(end.empty());
    EXPECT_TRUE(unclippedArea(*area).contains(end.back().bounds.adjusted(1, 1, -1, -1)));
}

TEST_F(Banners, APresentationShowsThemOverTheTitleOrOnlyToThePresenter) {
    window->presenting().presentLesson(*lessons().shelf().find(u"raft/lecture"_s));
    ASSERT_TRUE(QTest::qWaitForWindowActive(audience()));
    expectReadableAndClose(*audience(), u"Use the arrow keys or a clicker."_s);
    EXPECT_EQ(audience()->player().view().number, 0) << "closing it is no click on the slide";
    const QString twoLines = u"<b>R&D</b> &amp; <img src=x>\nA second line."_s;
    audience()->shownSession().tell(twoLines);
    expectReadableAndClose(*audience(), twoLines);
    typeText("12");
    expectReadableAndClose(*audience(), u"Go to slide 12 (Enter)"_s);

    press(Qt::Key_N);
    typedIn = window->presenting().presenter();
    activate();
    audience()->shownSession().tell(markup);
    EXPECT_TRUE(findPainted(*audience(), markup).empty());
    expectReadableAndClose(*typedIn, markup);
}

TEST_F(Banners, TheGradingWindowHasThemToo) {
    window->courses().grade();
    auto* grading = window->findChild<window::GradeWindow*>();
    ASSERT_TRUE(grading && QTest::qWaitForWindowExposed(grading));
    typedIn = grading;
    Q_EMIT grading->findChild<window::GradeInputs*>()->failed(markup);
    expectReadableAndClose(*grading, markup);
}

}  // namespace
}  // namespace lockstep::testing

// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox's screen: its limits, its row of controls, Inspect, and a reloaded sandbox file.
#include <QDir>
#include <QLineEdit>
#include <QSaveFile>

#include "window/lesson/panel.h"
#include "window/opened_window.h"
#include "window/panels/settings_panel.h"
#include "window/panels/transport_bar.h"
#include "window/widgets/banner.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class StageScreen : public OpenedWindow {
protected:
    void start(const std::string& topic) {
        window->startTopic(*catalog.find(topic));
        settle();
    }
    void pressNext() {
        click(cueControls().nextButton());
        settle();
    }
    const drawing::Figure& figure() { return *workspace().stage().stage()->figure(); }
    void activate(const char* link) {
        workspace().stage().stage()->activate(
            QString::fromStdString(drawing::ItemId(figures::cueCardId, link).key()));
        settle();
    }

    // The callout's links count, but the controls on the diagram's nodes do not.
    int countControls() {
        int count = 0;
        for (const QWidget* widget : window->centralWidget()->findChildren<QWidget*>()) {
            const bool isControl = widget->inherits("QAbstractButton") ||
                                   widget->inherits("QAbstractSlider") ||
                                   widget->inherits("QComboBox") || widget->inherits("QLineEdit");
            count += isControl && widget->isVisible();
        }
        for (const char* link : {"why", "try"})
            count += findMark(figure(), drawing::ItemId(figures::cueCardId, link).key()) != nullptr;
        return count;
    }
    QStringList words() {
        QStringList texts;
        for (const QWidget* widget : window->centralWidget()->findChildren<QWidget*>())
            if (widget->isVisible()) texts << widget->property("text").toString();
        for (const drawing::Mark& mark : figure().marks)
            for (const drawing::Part& part : mark.parts)
                if (const auto* text = std::get_if<drawing::Text>(&part.shape))
                    texts << QString::fromStdString(text->words);
        return texts.join(u' ').simplified().split(u' ').filter(QRegularExpression(u"\\w"_s));
    }
    QRect placeOf(const QWidget* widget) {
        return {widget->mapTo(window.get(), QPoint()), widget->size()};
    }
};

TEST_F(StageScreen, EveryTopicOpensWithinTheLimits) {
    for (const auto& topic : catalog.topics()) {
        SCOPED_TRACE(topic->info().id);
        start(topic->info().id);
        EXPECT_LE(countControls(), 16);
        EXPECT_LE(words().size(), 90) << words().join(u' ').toStdString();
        const QSize diagram = workspace().stage().stage()->size();
        EXPECT_EQ(diagram.width(), window->width());
        EXPECT_GE(2 * diagram.height(), window->height());
    }
}

TEST_F(StageScreen, NextNamesTheOfferedActionAndNothingMoves) {
    start("raft");
    const std::vector<const QWidget*> parts{cueControls().backButton(), cueControls().progress(),
                                            cueControls().nextButton(), cueControls().playButton(),
                                            workspace().stage().stage()};
    std::vector<QRect> places;
    for (const QWidget* part : parts)
        places.push_back(placeOf(part));
    EXPECT_FALSE(cueControls().backButton()->isEnabled());
    int offers = 0;
    for (int cue = 2, count = cueControls().progress()->maximum(); cue <= count; ++cue) {
        pressNext();
        EXPECT_EQ(cueControls().progress()->value(), cue);
        EXPECT_EQ(QString::fromStdString(figure().title), sentence());
        for (std::size_t i = 0; i < parts.size(); ++i)
            EXPECT_EQ(placeOf(parts[i]), places[i]) << cue;
        const std::string& offer = session().presenter().cue()->options.offer;
        offers += !offer.empty();
        EXPECT_THAT(cueControls().nextButton()->text().toStdString(), ::testing::StartsWith(offer));
    }
    EXPECT_GT(offers, 0);
    pressNext();
    EXPECT_EQ(session().sandbox().scenario(), 1U);
}

TEST_F(StageScreen, ARestingWindowStopsLayingItselfOut) {
    struct Counter final : QObject {
        bool eventFilter(QObject*, QEvent* event) override {
            requests += event->type() == QEvent::LayoutRequest;
            return false;
        }
        int requests = 0;
    } counter;
    qApp->installEventFilter(&counter);
    const auto expectRest = [&](const char* screen) {
        for (int turn = 0; turn < 5; ++turn)
            settle();
        counter.requests = 0;
        settle();
        EXPECT_EQ(counter.requests, 0) << screen;
    };
    expectRest("start page");
    start("raft");
    expectRest("sandbox");
    openInspect();
    expectRest("Inspect");
}

TEST_F(StageScreen, AClickOnADotGoesToItsSentence) {
    start("raft");
    pressNext();
    pressNext();
    const QString third = sentence();
    window::CueProgress* dots = cueControls().progress();
    for (const int cue : {6, 3}) {
        QTest::mouseClick(dots, Qt::LeftButton, {}, {qRound(dots->placeOf(cue)), 8});
        settle();
        EXPECT_EQ(dots->value(), cue);
    }
    EXPECT_EQ(sentence(), third);
}

TEST_F(StageScreen, AnActionMakesTheRunTheUsersOwnUntilBack) {
    start("raft");
    pressNext();
    ASSERT_EQ(session().act(u"crash S3"_s), QString());
    settle();
    EXPECT_TRUE(window->header().chooser().text().endsWith(u"Your run"_s));
    for (int press = 0; press < 3 && !session().sandbox().followsScenario(); ++press)
        key(Qt::Key_Left);
    settle();
    EXPECT_TRUE(window->header().chooser().text().endsWith(
        QString::fromStdString(session().sandbox().example()->name)));
}

TEST_F(StageScreen, InspectOpensThePanelTheTimelineAndTheModes) {
    start("raft");
    for (const bool isOpen : {false, true, false}) {
        EXPECT_EQ(workspace().sidePanel().isVisible(), isOpen);
        EXPECT_EQ(workspace().transport().isVisible(), isOpen);
        EXPECT_EQ(buttonIn(&window->header(), u"Compare"_s) != nullptr, isOpen);
        EXPECT_EQ(window->header().inspectButton()->isChecked(), isOpen);
        click(window->header().inspectButton());
        settle();
    }
}

TEST_F(StageScreen, TheSettingsMenuChangesSettingsAndLeadsToTheModes) {
    enter("balance");
    QMenu* algorithms = entry(settingsMenu(), u"Algorithm"_s)->menu();
    entry(algorithms, u"Least connections"_s)->trigger();
    EXPECT_THAT(session().run().presentScenario().dials,
                ::testing::Contains(::testing::Field(&Setting::value, "least-connections")));
    enter("raft");
    entry(entry(settingsMenu(), u"Servers: 5"_s)->menu(), u"3"_s)->trigger();
    EXPECT_EQ(session().timeline().setup().serverCount(), 3U);
    entry(settingsMenu(), u"More settings"_s)->trigger();
    EXPECT_TRUE(workspace().settings().seed()->isVisible());
    entry(settingsMenu(), u"Set up"_s)->trigger();
    EXPECT_TRUE(session().isSettingUp());
    session().setUp().cancel();
    entry(settingsMenu(), u"Compare"_s)->trigger();
    EXPECT_FALSE(window->isInWorkspace());
}

TEST_F(StageScreen, WhyLeadsToTheLesson) {
    enter();
    key(Qt::Key_Right);
    activate("why");
    ASSERT_TRUE(session().presenter().isWhyOpen());
    activate("lesson");
    EXPECT_TRUE(session().lesson().isOnPage());
    EXPECT_EQ(session().topic().id, "raft");
}

TEST_F(StageScreen, ASandboxFileIsReloadedAtTheSameCue) {
    const lesson::Sandbox builtIn = lesson::builtInSandbox("raft");
    const QString path = home.filePath(u"raft/sandbox.yaml"_s);
    QDir(home.path()).mkdir(u"raft"_s);
    const auto save = [&](const QByteArray& note) {
        QSaveFile file(path);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(
            "scenarios:\n  - id: mine\n    name: Mine\n    description: A test.\n    script: |\n"
            "      topic raft\n      note \"One.\"\n      timeout S1\n      note " +
            note + '\n');
        ASSERT_TRUE(file.commit());
    };
    save("\"Two.\"");
    ASSERT_TRUE(window->files().open(path)) << window->banner().text().toStdString();
    settle();
    EXPECT_EQ(sentence(), u"One."_s);
    pressNext();
    save("\"Three.\"");
    EXPECT_TRUE(QTest::qWaitFor([&] { return sentence() == u"Three."_s; }));
    save("\"Four.");
    EXPECT_TRUE(QTest::qWaitFor([&] { return window->banner().text().contains(u".yaml:9:"_s); }))
        << window->banner().text().toStdString();
    EXPECT_EQ(sentence(), u"Three."_s);
    save("\"Five.\"");
    EXPECT_TRUE(QTest::qWaitFor([&] { return sentence() == u"Five."_s; }));
    EXPECT_EQ(window->banner().text(), QString());
    lesson::replaceBuiltInSandbox("raft", builtIn);
}

}  // namespace
}  // namespace lockstep::testing

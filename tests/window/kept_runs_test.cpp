// SPDX-License-Identifier: GPL-3.0-or-later
// Runs that were left, closed or cut short: each is there again.
#include <gmock/gmock.h>

#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTimeZone>
#include <filesystem>

#include "session/run/timed_replay.h"
#include "support/unprivileged.h"
#include "window/runs/last_runs.h"
#include "window/runs/run_files.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;
using window::AutosavedRun;
using window::AutosaveStore;
using window::RunKeeper;

// A window without anything to look at.
struct Place {
    Place(const Catalog& catalog, const QString& folder)
        : session(catalog), keeper(session, folder, [this] { return around; }) {}

    void start(std::uint64_t seed, const char* topic = "raft") {
        Scenario scenario;
        scenario.topic = topic;
        scenario.seed = seed;
        ASSERT_EQ(session.run().start(scenario), "");
    }
    std::uint64_t digest() const { return session.timeline().world().digest(); }

    window::Session session;
    RunKeeper::Context around;
    RunKeeper keeper;
};

class AutosaveStoreTest : public ::testing::Test {
protected:
    QString folder() const { return home.filePath(u"data/runs"_s); }
    std::unique_ptr<Place> open() { return std::make_unique<Place>(catalog, folder()); }

    // What the next start of the program has on screen.
    std::unique_ptr<Place> openAgain() {
        auto place = open();
        const auto last = place->keeper.takeOver();
        if (last && !last->kept.isEmpty()) place->keeper.bringBack(last->kept);
        return place;
    }

    QTemporaryDir home;
    const Catalog catalog = allTopics();
};

TEST_F(AutosaveStoreTest, TheRunBeforeComesBackAndSoDoesTheOneAfter) {
    auto place = open();
    place->start(3);
    ASSERT_EQ(place->session.act(u"crash S2"_s), QString());
    const std::uint64_t first = place->digest();
    place->start(4, "ring");
    ASSERT_EQ(place->session.act(u"add x"_s), QString());
    const std::uint64_t second = place->digest();
    ASSERT_TRUE(place->keeper.bringBackLast());
    EXPECT_EQ(place->digest(), first);
    ASSERT_TRUE(place->keeper.bringBackLast());
    EXPECT_EQ(place->digest(), second);
    // Each is kept once, and the one on screen is not offered.
    ASSERT_EQ(place->keeper.runs().size(), 1u);
    EXPECT_EQ(place->keeper.runs().front().topic, u"raft"_s);
}

// An hour of play takes seconds to play again.
class ALongRun : public AutosaveStoreTest {
protected:
    void SetUp() override {
        auto before = open();
        before->start(3);
        before->session.run().change([](Timeline& run) { run.runUntil(Time{4'000'000'000}); });
        left = before->digest();
        before->keeper.keepNow();
        before.reset();
        place = open();
        // However quickly it opens.
        place->keeper.opening().setPatience(-1);
        const auto last = place->keeper.takeOver();
        ASSERT_TRUE(last);
        place->keeper.bringBack(last->kept);
    }

    std::uint64_t left = 0;
    std::unique_ptr<Place> place;
};

TEST_F(ALongRun, ShowsAtOnceHowItBeginsAndCatchesUpBehindThePicture) {
    ASSERT_TRUE(place->keeper.opening().isCatchingUp());
    EXPECT_EQ(place->session.timeline().stepCount(), 0u);
    EXPECT_TRUE(QTest::qWaitFor([&] { return place->digest() == left; }, 60'000));
    EXPECT_FALSE(place->keeper.opening().isCatchingUp());
}

TEST_F(ALongRun, IsWholeAtTheNextStartWhenTheWindowIsClosedMeanwhile) {
    ASSERT_TRUE(place->keeper.opening().isCatchingUp());
    place->keeper.keepNow();
    place.reset();
    const auto next = openAgain();
    EXPECT_TRUE(QTest::qWaitFor([&] { return next->digest() == left; }, 60'000));
}

TEST_F(ALongRun, IsOfferedToWhoeverHasGoneOnToAnother) {
    QSignalSpy offered(&place->keeper, &RunKeeper::left);
    place->start(4, "ring");
    offered.clear();
    EXPECT_TRUE(QTest::qWaitFor([&] { return offered.count() > 0; }, 60'000));
    EXPECT_EQ(place->session.topic().id, "ring");
    ASSERT_TRUE(place->keeper.bringBackLast());
    EXPECT_EQ(place->digest(), left);
}

TEST_F(AutosaveStoreTest, ARunIsThereAfterTheNextStartWithItsBranches) {
    std::uint64_t left = 0;
    {
        auto place = open();
        place->start(3);
        for (int i = 0; i < 6; ++i)
            ASSERT_TRUE(place->session.run().step());
        place->session.run().goTo(2);
        ASSERT_EQ(place->session.act(u"crash S2"_s), QString());
        left = place->digest();
        ASSERT_EQ(place->session.run().restart([](Scenario& scenario) { scenario.seed = 9; }), "");
        place->keeper.keepNow();
    }
    auto place = openAgain();
    EXPECT_EQ(place->session.timeline().setup().scenario.seed, 9u);
    ASSERT_TRUE(place->keeper.bringBackLast());
    EXPECT_EQ(place->digest(), left);
    EXPECT_EQ(place->session.timeline().branches().size(), 2u);
}

TEST_F(AutosaveStoreTest, ATopicResumesAfterARelaunch) {
    auto place = open();
    place->start(3);
    ASSERT_EQ(place->session.act(u"crash S2"_s), QString());
    const std::uint64_t digest = place->digest();
    place->start(4, "ring");
    place->keeper.keepNow();
    place.reset();
    place = openAgain();
    EXPECT_FALSE(place->keeper.resume(*catalog.find("paxos")));
    ASSERT_TRUE(place->keeper.resume(*catalog.find("raft")));
    EXPECT_EQ(place->digest(), digest);
}

TEST_F(AutosaveStoreTest, TinkeringWithScenariosDoesNotPushOutRealWork) {
    auto place = open();
    place->start(3);
    for (const QString& line : {u"crash S2"_s, u"timeout S1"_s})
        ASSERT_EQ(place->session.act(line), QString());
    for (std::size_t i = 0; i < 25; ++i) {
        ASSERT_EQ(place->session.sandbox().openTopic(*catalog.find("paxos")), "");
        place->session.run().goToTip();
        ASSERT_EQ(place->session.act(u"latency %1 ms"_s.arg(i + 1)), QString());
    }
    const auto runs = place->keeper.runs();
    ASSERT_EQ(runs.size(), 25U);
    EXPECT_EQ(runs.back().topic, u"raft"_s);
}

TEST_F(AutosaveStoreTest, WhatHadNotBegunIsNotKept) {
    auto place = open();
    QSignalSpy left(&place->keeper, &RunKeeper::left);
    place->start(1);
    place->start(2);
    ASSERT_EQ(place->session.run().restart([](Scenario& scenario) { scenario.seed = 9; }), "");
    EXPECT_EQ(left.count(), 0);
    EXPECT_TRUE(place->keeper.runs().empty());
    EXPECT_FALSE(place->keeper.bringBackLast());
}

TEST_F(AutosaveStoreTest, AProgramThatIsKilledLosesNothingThatWasKept) {
    auto place = open();
    place->start(3);
    ASSERT_EQ(place->session.act(u"crash S2"_s), QString());
    const std::uint64_t digest = place->digest();
    place->keeper.keepNow();
    // Nothing is said at the end, as when the power fails.
    place.reset();
    place = openAgain();
    ASSERT_TRUE(place->session.hasRun());
    EXPECT_EQ(place->digest(), digest);
}

// It is written beside the window, which plays on.
TEST_F(AutosaveStoreTest, ALongRunIsKeptAsItWasAtThatMoment) {
    auto place = open();
    place->start(3);
    constexpr int steps = 60'000;
    place->session.run().advance(std::chrono::hours(1), steps);
    const std::uint64_t digest = place->digest();
    place->keeper.keep();
    place->session.run().advance(std::chrono::hours(1), steps);
    place.reset();
    place = openAgain();
    ASSERT_TRUE(place->session.hasRun());
    // A slow build is still replaying in the background.
    ASSERT_TRUE(QTest::qWaitFor([&] { return !place->keeper.opening().isCatchingUp(); }, 60'000));
    EXPECT_EQ(place->session.timeline().stepCount(), Step{steps});
    EXPECT_EQ(place->digest(), digest);
}

TEST_F(AutosaveStoreTest, TwoWindowsLeaveEachOtherAlone) {
    auto one = open();
    auto other = open();
    one->start(3);
    other->start(4);
    ASSERT_EQ(one->session.act(u"crash S1"_s), QString());
    ASSERT_EQ(other->session.act(u"crash S2"_s), QString());
    const std::uint64_t first = one->digest();
    const std::uint64_t second = other->digest();
    one->keeper.keepNow();
    other->keeper.keepNow();
    // A third finds nothing that has no window.
    EXPECT_FALSE(openAgain()->session.hasRun());
    one.reset();
    other.reset();
    auto next = openAgain();
    ASSERT_TRUE(next->session.hasRun());
    EXPECT_EQ(next->digest(), second);
    ASSERT_TRUE(next->keeper.bringBackLast());
    EXPECT_EQ(next->digest(), first);
}

TEST_F(AutosaveStoreTest, ARunThatAnotherWindowTookIsStillAtHandWhereItWasLeft) {
    auto one = open();
    one->start(3);
    ASSERT_EQ(one->session.act(u"crash S1"_s), QString());
    const std::uint64_t digest = one->digest();
    one->start(4);
    one->keeper.keepNow();
    auto other = open();
    ASSERT_TRUE(other->keeper.bringBackLast());
    EXPECT_EQ(other->digest(), digest);
    other->keeper.keepNow();
    EXPECT_TRUE(other->keeper.runs().empty());
    ASSERT_TRUE(one->keeper.bringBackLast());
    EXPECT_EQ(one->digest(), digest);
}

TEST_F(AutosaveStoreTest, WhatOpensInPartStaysKept) {
    const QString kept = folder() + u"/left-20260101T000000000-1-1.lockstep"_s;
    QDir().mkpath(folder());
    QFile file(kept);
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("topic raft\n\ntimeout S1\nrestart S1\ncrash S2\n");
    file.close();
    auto place = open();
    QSignalSpy failed(&place->keeper, &RunKeeper::failed);
    place->keeper.bringBack(kept);
    EXPECT_EQ(failed.count(), 1);
    EXPECT_EQ(place->session.timeline().step(), 1u);
    place->keeper.keepNow();
    EXPECT_TRUE(QFile::exists(kept));
}

TEST_F(AutosaveStoreTest, NoRunIsDeletedToMakeRoom) {
    AutosaveStore runs(window::makeBackgroundFiles(), folder());
    const QDateTime now = QDateTime::currentDateTimeUtc();
    for (int number = 0; number < 60; ++number) {
        AutosavedRun run;
        run.topic = number == 0 ? u"paxos"_s : u"raft"_s;
        run.seed = static_cast<qulonglong>(number);
        run.inLesson = number > 55;
        run.when = now.addSecs(number);
        const std::string text = "topic " + run.topic.toStdString() + "\nseed " +
                                 std::to_string(number) + "\n\nstep 3\n";
        runs.add(run, [text] { return text; });
    }
    const std::vector<AutosavedRun> left = runs.list();
    ASSERT_EQ(left.size(), 60U);
    EXPECT_EQ(left.front().seed, 59U);
    EXPECT_EQ(runs.list(1, AutosaveStore::Kind::resumable).at(0).seed, 55U);
    EXPECT_EQ(runs.latestOfTopics().at("raft").seed, 55U);
    EXPECT_EQ(runs.latestOfTopics().at("paxos").kept, left.back().kept);
}

TEST_F(AutosaveStoreTest, RunsThatDifferOnlyAtTheEndOfALongHeaderAreBothKept) {
    AutosaveStore runs(window::makeBackgroundFiles(), folder());
    for (const char* last : {"1", "2", "2"}) {
        AutosavedRun run;
        run.topic = u"raft"_s;
        run.when = QDateTime::currentDateTimeUtc();
        std::string text = "topic raft\n";
        while (text.size() < 100'000)
            text += "given S1 term=1\n";
        runs.add(run, [text = text + "given S2 term=" + last + "\n\n"] { return text; });
    }
    EXPECT_EQ(runs.list().size(), 2U);
}

TEST_F(AutosaveStoreTest, OfTooMuchOutputTheBeginningAndEveryActionAreKept) {
    AutosaveStore runs(window::makeBackgroundFiles(), folder());
    std::string text = "topic maelstrom\nprogram own\n";
    for (int line = 0; text.size() < 17'000'000; ++line)
        text += "given n0 id=" + std::to_string(line / 7) + " out=" + std::string(9000, 'x') + '\n';
    AutosavedRun run;
    run.topic = u"maelstrom"_s;
    run.hasProgramOutput = true;
    const QString kept = runs.add(run, [&] { return text + "\nstep 9\ncrash n1\n"; });
    const QByteArray saved = runs.load(kept).value().recording;
    EXPECT_LE(saved.size(), 16 << 20);
    EXPECT_GT(saved.size(), 15 << 20);
    EXPECT_EQ(saved.count("\ngiven ") % 7, 0);
    EXPECT_TRUE(saved.endsWith("x\n\nstep 9\ncrash n1\n"));
}

TEST_F(AutosaveStoreTest, AnActionWhilePlayingIsSavedWithoutWaitingForTheInterval) {
    auto place = open();
    place->start(3);
    place->session.run().advance(std::chrono::hours(9), 100'000);
    place->session.playback().play();
    place->keeper.keepNow();
    for (QTimer* timer : place->keeper.findChildren<QTimer*>())
        if (!timer->isSingleShot()) timer->stop();
    ASSERT_EQ(place->session.act(u"crash S2"_s), QString());
    EXPECT_TRUE(QTest::qWaitFor(
        [&] {
            // Further edits must not postpone the save.
            place->session.run().relabel("S1", "Paris");
            QString ignored;
            return window::readRunFile(folder() + u"/open-1.lockstep"_s, ignored)
                .contains("\ncrash S2\n");
        },
        10'000));
}

TEST_F(AutosaveStoreTest, AChangedScenarioKeepsItsNameAndChart) {
    auto place = open();
    session::SandboxController* sandbox = &place->session.sandbox();
    ASSERT_EQ(sandbox->openTopic(*catalog.find("balance")), "");
    ASSERT_EQ(sandbox->openScenario(2), "");
    place->session.run().step();
    ASSERT_EQ(place->session.act(u"crash A"_s), QString());
    const lesson::Sandbox::Example* scenario = sandbox->example();
    const auto panels = sandbox->panels();
    for (int launch = 0; launch < 2; ++launch) {
        place->keeper.keepNow();
        place.reset();
        place = openAgain();
        sandbox = &place->session.sandbox();
        EXPECT_EQ(sandbox->example(), scenario);
        EXPECT_EQ(sandbox->panels(), panels);
        EXPECT_FALSE(sandbox->isUnchangedScenario(place->session.timeline()));
    }
}

TEST_F(AutosaveStoreTest, AReadOnlyFolderRestoresItsRunsAndReportsThatItCannotSave) {
    auto place = open();
    place->start(2);
    ASSERT_EQ(place->session.act(u"crash S1"_s), QString());
    place->start(3);
    ASSERT_EQ(place->session.act(u"crash S2"_s), QString());
    const std::uint64_t digest = place->digest();
    place->keeper.keepNow();
    // A window that is killed leaves its lock behind.
    const QString lock = folder() + u"/open-1.lock"_s;
    ASSERT_TRUE(QFile::copy(lock, lock + u".copy"_s));
    place.reset();
    ASSERT_TRUE(QFile::rename(lock + u".copy"_s, lock));
    namespace fs = std::filesystem;
    const auto setPermissions = [&](fs::perms permissions) {
        fs::permissions(home.path().toStdString(), permissions);
        for (const auto& entry : fs::recursive_directory_iterator(home.path().toStdString()))
            fs::permissions(entry.path(), permissions);
    };
    setPermissions(fs::perms{0555});
    {
        const Unprivileged user;
        place = openAgain();
        EXPECT_TRUE(place->session.hasRun() && place->digest() == digest);
        place->keeper.keepNow();
        EXPECT_THAT(place->session.retrySaving().toStdString(),
                    ::testing::HasSubstr("Permission denied"));
        // A run that is left meanwhile stays in the list, although it is only in memory.
        place->start(4);
        EXPECT_EQ(place->keeper.runs().size(), 2U);
    }
    setPermissions(fs::perms{0755});
    EXPECT_EQ(place->session.retrySaving(), QString());
}

TEST_F(AutosaveStoreTest, TheSameRunByTheClockIsKeptOnce) {
    auto place = open();
    for (int times = 1; times <= 3; ++times) {
        place->start(7);
        for (int i = 0; i < 3 * times; ++i)
            ASSERT_TRUE(place->session.run().step());
    }
    place->start(8);
    ASSERT_EQ(place->keeper.runs().size(), 1u);
    EXPECT_EQ(place->keeper.runs().front().steps, 9u);
}

TEST_F(AutosaveStoreTest, AFullDiskIsSaidAndTheOlderStateStays) {
    auto place = open();
    place->start(3);
    ASSERT_EQ(place->session.act(u"crash S2"_s), QString());
    place->keeper.keepNow();
    // Where a folder stands nothing can be written.
    const QString open = folder() + u"/open-1.lockstep"_s;
    ASSERT_TRUE(QFile::rename(open, open + u".older"_s));
    ASSERT_TRUE(QDir().mkpath(open));
    ASSERT_EQ(place->session.act(u"crash S1"_s), QString());
    place->keeper.keepNow();
    EXPECT_TRUE(place->session.retrySaving().contains(open));
    ASSERT_TRUE(QDir().rmdir(open));
    EXPECT_EQ(place->session.retrySaving(), QString());
    QFile saved(open);
    ASSERT_TRUE(saved.open(QIODevice::ReadOnly));
    EXPECT_TRUE(saved.readAll().contains("crash S1"));
}

TEST(AutosavedRunText, TheCountIncludesServersThatHaveJoined) {
    const Catalog catalog = allTopics();
    const auto replay = session::replayScript("topic ring\nservers a b c\nadd d\nadd e\n", catalog,
                                              std::chrono::minutes(1));
    ASSERT_TRUE(replay.timeline);
    EXPECT_EQ(window::describe(*replay.timeline, {}).servers, 5);
}

TEST(AutosavedRunText, ARunSaysWhatItIs) {
    const Catalog catalog = allTopics();
    AutosavedRun run;
    run.topic = u"raft"_s;
    run.servers = 5;
    run.step = 41;
    run.steps = 41;
    EXPECT_EQ(window::inWords(run, catalog), u"Raft, 5 servers, step 41"_s);
    run.steps = 120;
    run.file.path = "/lectures/third.lockstep";
    EXPECT_EQ(window::inWords(run, catalog), u"third, Raft, 5 servers, step 41 of 120"_s);
    const QDateTime now(QDate(2026, 3, 5), QTime(14, 30));
    EXPECT_EQ(window::whenInWords(now.addSecs(-3600), now), u"1:30 PM"_s);
    EXPECT_EQ(window::whenInWords(now.addDays(-2), now), u"Mar 3, 2:30 PM"_s);
    EXPECT_EQ(window::whenInWords(now.addYears(-1), now), u"Mar 5, 2025, 2:30 PM"_s);
}

TEST(AutosavedRunText, WhatIsWrittenIsReadAgain) {
    AutosavedRun run;
    run.recording = "# Recorded by Lockstep 0.2.0.\ntopic raft\nservers 3\nseed 2\n\ncrash S1\n";
    run.topic = u"raft"_s;
    run.seed = 2;
    run.servers = 3;
    run.step = 1;
    run.steps = 4;
    run.byHand = true;
    run.when = QDateTime(QDate(2026, 3, 5), QTime(14, 30, 1, 250), QTimeZone::utc());
    run.file = {"/a folder/two\nlines & more.lockstep", "0123"};
    run.lesson = u"raft/election"_s;
    run.inLesson = true;
    const QByteArray text = window::writeKept(run);
    const AutosavedRun again = window::readKept(text);
    EXPECT_EQ(window::writeKept(again), text);
    EXPECT_EQ(again.file, run.file);
    EXPECT_EQ(again.when, run.when);
    EXPECT_EQ(again.recording, run.recording);
    EXPECT_TRUE(again.inLesson && again.byHand);
    // It is a script as well.
    EXPECT_TRUE(window::openRun(text, u"kept"_s, allTopics()).timeline);
    // The head alone says what there is to say of older ones.
    const AutosavedRun older = window::readKept(run.recording);
    EXPECT_EQ(older.topic, u"raft"_s);
    EXPECT_EQ(older.servers, 3);
    EXPECT_TRUE(older.byHand);
}

}  // namespace
}  // namespace lockstep::testing

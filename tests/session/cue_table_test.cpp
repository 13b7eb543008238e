// SPDX-License-Identifier: GPL-3.0-or-later
// Which cues a run has, without playback.
#include <gmock/gmock.h>

#include "session/staged.h"

namespace lockstep::testing {
namespace {

using session::Cue;
using Source = Cue::Source;
using Cues = std::vector<Cue>;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const std::string election = "topic raft\nservers 5\nseed 7\nlatency 10 ms\ntimeout S1\n";
const std::string twoLeaders =
    "topic raft\nservers 4\nflaw half-quorum\npartition S1 S2 | S3 S4\ntimeout S1\ntimeout S3\n"
    "run 40 ms\n";

Cues compileCues(const Timeline& run, const lesson::Sandbox& content,
                 const session::PlacedNotes& notes, Step first, Step last) {
    session::CueTable table(run, content, notes);
    const std::span<const session::Cue> cues = table.between(first, last);
    return {cues.begin(), cues.end()};
}

Cues cuesOf(const Timeline& run, const lesson::Sandbox& content) {
    return compileCues(run, content, session::notesOf(run), 0, run.stepCount());
}

Cues cuesOf(const std::string& script, std::string_view yaml = "servers-label: Servers") {
    // A cue refers to its situation in the content.
    static std::deque<lesson::Sandbox> contents;
    return cuesOf(Lab(script).timeline(), contents.emplace_back(sandboxOf(yaml)));
}

std::vector<std::string> sentencesFrom(const Cues& cues, Source source) {
    std::vector<std::string> sentences;
    for (const Cue& cue : cues)
        if (cue.source == source) sentences.push_back(cue.sentence);
    return sentences;
}

Cues cuesAbout(Cues cues, std::string_view eventId) {
    std::erase_if(cues,
                  [&](const Cue& cue) { return !cue.event || cue.event->kind->id != eventId; });
    return cues;
}

TEST(CompileCues, ChangesNothingAndIgnoresThePositionInTheRun) {
    const Lab lab(election + "run 600 ms\ncrash S1\nrun 1 s");
    Timeline& run = lab.timeline();
    const std::string topic = "raft";
    const lesson::Sandbox& content = lesson::builtInSandbox(topic);
    const Step recorded = run.stepCount();
    const std::string table = cueTableText(cuesOf(run, content));
    EXPECT_THAT(table, HasSubstr("S1 crashes"));
    run.seek(17);
    const std::uint64_t digest = run.world().digest();
    EXPECT_EQ(cueTableText(cuesOf(run, content)), table);
    compileCues(run, content, {}, recorded, recorded + 500);
    EXPECT_EQ(std::tuple(run.step(), run.stepCount(), run.world().digest()),
              std::tuple(17U, recorded, digest));
}

TEST(CompileCues, GivesAStepTheSameCueHoweverItIsReached) {
    for (const char* script :
         {"topic raft\nservers 5\nloss 30%\nrun 1 s\ncrash S2\nrun 2 s\npartition S1 | S3\nrun 1 s",
          "topic paxos\nbackoff on\nloss 20%\npropose P1 x\npropose P2 y\nrun 2 s",
          "topic balance\nservice 100 ms\narrivals 20\nrun 2 s\nslow S1 x10\nrun 4 s",
          "topic breaker\narrivals 10\nrun 2 s\ndown\nrun 6 s\nup\nrun 6 s"}) {
        const Lab lab(script);
        const Timeline& run = lab.timeline();
        const lesson::Sandbox& content = lesson::builtInSandbox(run.topic().info().id);
        const Cues whole = cuesOf(run, content);
        ASSERT_GT(whole.size(), 2U) << script;
        Cues walked;
        session::CueTable table(run);
        for (Step step = 0; step <= run.stepCount(); ++step)
            std::ranges::copy(table.between(step, step), std::back_inserter(walked));
        EXPECT_EQ(cueTableText(walked), cueTableText(whole));
        for (const Cue& cue : whole)
            EXPECT_THAT(
                sentencesFrom(compileCues(run, content, {}, cue.step, cue.step), cue.source),
                Contains(cue.sentence));
    }
}

TEST(CompileCues, FindsTheCuesOfAnActionAfterALongJump) {
    const Lab lab(election + "run 60 s");
    const Step before = lab.timeline().step();
    ASSERT_GT(before, 6000U);
    Lab continued(election + "run 60 s\ncrash S1\nrun 1 s");
    session::CueTable walked(continued.timeline());
    for (Step step = 0; step < before; step += 1000)
        walked.between(step, step);
    const Step end = continued.timeline().stepCount();
    session::CueTable jumped(continued.timeline());
    EXPECT_THAT(cueTableText(jumped.between(before, end)), HasSubstr("S1 crashes"));
    EXPECT_EQ(cueTableText(jumped.between(before, end)), cueTableText(walked.between(before, end)));
}

TEST(CompileCues, KeepsItsCuesInOrder) {
    const Cues cues = cuesOf("topic raft\nservers 9\nloss 30%\nrun 3 s");
    EXPECT_TRUE(std::ranges::is_sorted(
        cues, {}, [](const Cue& cue) { return std::pair(cue.step, cue.time); }));
}

TEST(CueTable, FollowsTheRunToAnotherBranchAndToNewLabels) {
    Lab lab(election + "run 300 ms");
    Timeline& run = lab.timeline();
    session::CueTable table(run);
    const auto text = [&] { return cueTableText(table.between(0, run.stepCount())); };
    const std::string original = text();
    lab.plays("go 1\ncrash S1\nrun 1 s");
    EXPECT_THAT(text(), HasSubstr("S1 crashes"));
    run.relabel("S1", "Oslo");
    EXPECT_THAT(text(), HasSubstr("Oslo crashes"));
    run.relabel("S1", "");
    run.switchTo(0, 0);
    EXPECT_EQ(text(), original);
}

TEST(CuePriorities, ASituationReplacesTheEventThatBeginsIt) {
    const std::string script = election + "settle";
    EXPECT_EQ(cuesAbout(cuesOf(script), "raft.leader_elected").at(0).source, Source::event);
    const Cues told = cuesAbout(cuesOf(script, R"yaml(
situations:
  - {id: led, after: raft.leader_elected, say: "<leaders> is in charge."}
)yaml"),
                                "raft.leader_elected");
    ASSERT_EQ(told.size(), 1U);
    EXPECT_EQ(told[0].sentence, "S1 is in charge.");
}

TEST(CuePriorities, AViolationReplacesASituationAndInterruptsAnAnswer) {
    const Cues cues = cuesOf(twoLeaders, R"yaml(
situations:
  - {id: two, after: raft.leader_elected, if: "count(*.role = leader) = 2", say: Two lead.}
answers:
  - {after: raft.election_started, wait-ms: 35, say: Time is up.}
)yaml");
    EXPECT_THAT(sentencesFrom(cues, Source::violation), ElementsAre(HasSubstr("violated")));
    EXPECT_THAT(sentencesFrom(cues, Source::situation), IsEmpty());
    EXPECT_THAT(sentencesFrom(cues, Source::answer), IsEmpty());
}

TEST(CuePriorities, NothingIsToldBetweenNotesUnlessTheFirstAsksForIt) {
    const auto between = [](const std::string& option) {
        return cuesOf("topic raft\nnote \"Before.\" " + option +
                      "\ntimeout S1\nrun until leaders != none\nnote \"After.\"");
    };
    EXPECT_EQ(between("at S1").size(), 2U);
    const Cues automatic = between("auto");
    EXPECT_GT(automatic.size(), 2U);
    EXPECT_THAT(cuesAbout(automatic, "raft.leader_elected"), IsEmpty());
    EXPECT_EQ(automatic.back().sentence, "After.");
    EXPECT_THAT(automatic.back().subjects, Contains("S1")) << "from the cue that it replaces";
}

TEST(CueWaves, ParallelMessagesAreOneCue) {
    const Cues votes = cuesAbout(cuesOf(election + "settle", R"yaml(
events:
  - {event: raft.vote_granted, tell: always, say: "{all} vote."}
)yaml"),
                                 "raft.vote_granted");
    ASSERT_EQ(votes.size(), 1U);
    EXPECT_EQ(votes[0].sentence, "S2, S3, S4 and S5 vote.");
}

TEST(CueWaves, ACueAboutSendingRestsWithItsMessagesInFlight) {
    const Cue asks = cuesAbout(cuesOf(election + "run 30 ms"), "raft.election_started").at(0);
    EXPECT_EQ(asks.time, std::chrono::milliseconds(5));
    EXPECT_FALSE(asks.isBeforeSending);
    EXPECT_TRUE(
        cuesAbout(cuesOf(election + "settle"), "raft.leader_elected").at(0).isBeforeSending);
}

TEST(CueWaves, ARepeatedEventIsToldTwice) {
    const Cues cues = cuesOf("topic raft\nservers 3\ncrash S2\ncrash S3\nrun 2 s");
    EXPECT_EQ(cuesAbout(cues, "raft.election_started").size(), 2U);
    EXPECT_EQ(cuesAbout(cues, "server.crashed").size(), 1U) << "both crash at the same instant";
}

TEST(CueAnswers, WaitUntilTheirConditionHoldsAndSayNothingElse) {
    const Lab lab(election + "run 100 ms\ncrash S1\nrun 1 s");
    const lesson::Sandbox content = sandboxOf(raftScenarios);
    const Step crash = lab.timeline().find("server.crashed", 1);
    const Step elected = lab.timeline().find("raft.leader_elected", 2);
    const Cues cues = compileCues(lab.timeline(), content, {}, crash, elected);
    ASSERT_EQ(cues.size(), 2U);
    EXPECT_EQ(cues[0].source, Source::action);
    EXPECT_EQ(cues[1].sentence, lab.fact("leaders") + " has taken over.");
    EXPECT_EQ(cues[1].step, elected);
}

TEST(CueAnswers, ComeAtOnceWithoutAWaitAndGiveUpAfterIt) {
    const Cues cues =
        cuesOf(election + "run 100 ms\ncrash S2\nrun 1 ms\ncrash S3\nrun 1 ms\ncrash S1\nrun 3 s",
               raftScenarios);
    EXPECT_THAT(sentencesFrom(cues, Source::answer),
                ElementsAre("Nothing changes.", "Nothing changes.", "Nobody has taken over."));
    const auto late = std::ranges::find(cues, "Nobody has taken over.", &Cue::sentence);
    ASSERT_NE(late, cues.end());
    EXPECT_GE(late->time, std::chrono::milliseconds(2102));
}

TEST(CueAnswers, ComeWhenTheRunFallsIdleBeforeTheirWaitIsOver) {
    EXPECT_THAT(
        sentencesFrom(cuesOf("topic raft\nservers 1\ncrash S1", raftScenarios), Source::answer),
        ElementsAre("Nobody has taken over."));
}

TEST(CueAnswers, NameTheWatchedFactThatChangedMost) {
    const std::string pool = "topic balance\nservers a b\narrivals 10\nservice 100 ms\nrun 1 s\n";
    const char* yaml = R"yaml(
answers:
  - after: server.slowed
    wait-ms: 4000
    watch: queue.*
    say: ["The queue of {name} {changed} from {before} to {after}.", No queue has changed.]
    at: "{item}"
)yaml";
    const Cues cues = cuesOf(pool + "slow b x10\nrun 5 s", yaml);
    const auto answer = std::ranges::find(cues, Source::answer, &Cue::source);
    ASSERT_NE(answer, cues.end());
    Lab lab(pool + "slow b x10\nrun 5 s");
    lab.timeline().seek(answer->step);
    EXPECT_EQ(answer->sentence, "The queue of b rose from 0 to " + lab.fact("queue.b") + '.');
    EXPECT_EQ(answer->subjects.front(), "b");
    EXPECT_THAT(
        sentencesFrom(cuesOf("topic balance\nservers a b\nslow b x10", yaml), Source::answer),
        ElementsAre("No queue has changed."));
}

}  // namespace
}  // namespace lockstep::testing

// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/alert.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "support/lab.h"

namespace lockstep::observe {
namespace {

using std::chrono::hours;
using std::chrono::minutes;
using std::chrono::seconds;
using testing::Lab;

// Ten requests a second, of which a share fails from some time on.
class Traffic {
public:
    explicit Traffic(AlertRule rule) { settings.rule = rule; }

    void run(Duration lasts, std::uint32_t failing) {
        for (const Time end = now + lasts; now < end;) {
            now += seconds(1);
            owed += 10 * failing;
            const std::uint64_t bad = owed / 1'000'000;
            owed %= 1'000'000;
            tally.add(now, 10, bad);
            evaluate(alerts, tally, now, settings, false);
        }
    }

    AlertSettings settings;
    Tally tally;
    Alerts alerts;
    Time now{};
    std::uint64_t owed = 0;
};

// Google's SRE workbook, chapter 5: (1 - SLO) / error ratio x window x burn rate.
TEST(ObserveAlert, IfEverythingFailsTheFirstPageComesAfter52Seconds) {
    Traffic traffic(AlertRule::burnRate);
    traffic.run(hours(6), 0);
    const Time failing = traffic.now;
    traffic.run(minutes(5), 1'000'000);
    ASSERT_TRUE(traffic.alerts.page.fired);
    EXPECT_NEAR(static_cast<double>((*traffic.alerts.page.fired - failing).count()) / 6e7, 0.864,
                0.02);
}

TEST(ObserveAlert, ABurnRateOf14SpendsTwoPercentInAnHourAndAllIn50Hours) {
    Traffic traffic(AlertRule::burnRate);
    traffic.run(hours(1), 14'400);
    EXPECT_NEAR(budgetLeft(traffic.tally, traffic.now, traffic.settings), 980'000, 100);
    traffic.run(hours(49), 14'400);
    EXPECT_NEAR(budgetLeft(traffic.tally, traffic.now, traffic.settings), 0, 500);
}

TEST(ObserveAlert, AllOfTheBudgetIsGoneIn43MinutesOfNothingButErrors) {
    Traffic traffic(AlertRule::burnRate);
    traffic.run(minutes(43), 1'000'000);
    EXPECT_GT(budgetLeft(traffic.tally, traffic.now, traffic.settings), 0U);
    traffic.run(minutes(1), 1'000'000);
    EXPECT_EQ(budgetLeft(traffic.tally, traffic.now, traffic.settings), 0U);
}

TEST(ObserveAlert, EveryAlertFiresBeforeItsWindowHasFilled) {
    for (const AlertRule rule : {AlertRule::burnRate, AlertRule::threshold}) {
        Traffic traffic(rule);
        traffic.settings.window = hours(36);
        traffic.run(minutes(1), 1'000'000);
        EXPECT_EQ(traffic.alerts.page.fired, firstEvaluation);
        EXPECT_EQ(traffic.alerts.ticket.firing, rule == AlertRule::burnRate);
    }
    Traffic sixHourRule(AlertRule::burnRate);
    sixHourRule.run(minutes(10), 7'000);
    EXPECT_TRUE(sixHourRule.alerts.page.firing);
    Traffic ticketOnly(AlertRule::burnRate);
    ticketOnly.run(minutes(10), 2'000);
    EXPECT_FALSE(ticketOnly.alerts.page.fired);
    EXPECT_TRUE(ticketOnly.alerts.ticket.firing);
}

// The thresholds apply to the run so far: 0.6% of ten minutes is 3.6 s.
TEST(ObserveAlert, AnOutageInTheFirstHourIsComparedWithTheRunSoFar) {
    Traffic traffic(AlertRule::burnRate);
    traffic.run(minutes(10), 0);
    traffic.run(seconds(3), 1'000'000);
    EXPECT_FALSE(traffic.alerts.page.firing);
    traffic.run(seconds(1), 1'000'000);
    EXPECT_TRUE(traffic.alerts.page.firing);
}

TEST(ObserveAlert, AnyOutagePagesInTheFirstMinute) {
    for (const char* outage : {"crash front", "crash cart", "errors pay 100 %", "cut front-pay"}) {
        Lab lab("topic observe\nalert burn-rate\narrivals 1\nrun 1 s");
        lab.plays(std::string(outage) + "\nrun 30 s");
        EXPECT_EQ(lab.fact("page"), "firing") << outage;
    }
}

TEST(ObserveAlert, AnErrorIsNoticedWithoutFurtherRequests) {
    Lab early("topic observe\nerrors pay 100 %\nrequest\nrun 9 s");
    EXPECT_EQ(early.fact("page"), "quiet");
    early.plays("run 1 s\nexpect page = firing\nrun 70 s\nexpect page = quiet");

    Lab crashed("topic observe\nrun 5 min\nrequest\ncrash front\nrun 20 s");
    EXPECT_EQ(crashed.fact("page"), "firing");
}

TEST(ObserveAlert, APendingAlertFiresOrResetsWithoutFurtherRequests) {
    const std::string head = "topic observe\nerrors pay 100 %\nhold 2 min\n";
    Lab fires(head + "window 10 min\nrun 20 min\nrequest\nrun 3 min");
    EXPECT_EQ(fires.fact("page"), "firing");
    Lab resets(head + "window 1 min\nrun 20 min\nrequest\nrun 10 min\nrequest\nrun 1 s");
    EXPECT_EQ(resets.fact("fired.page"), "none");
}

TEST(ObserveAlert, EachBurnRateHasItsAlert) {
    Traffic slow(AlertRule::burnRate);
    slow.run(hours(80), 2'000);
    EXPECT_FALSE(slow.alerts.page.firing);
    EXPECT_TRUE(slow.alerts.ticket.firing);
    Traffic quicker(AlertRule::burnRate);
    quicker.run(hours(8), 7'000);
    EXPECT_TRUE(quicker.alerts.page.firing) << "above 6 for six hours";
    Traffic fine(AlertRule::burnRate);
    fine.run(hours(80), 900);
    EXPECT_FALSE(fine.alerts.ticket.firing);
}

// The short window ends an alarm soon after its cause.
TEST(ObserveAlert, AnAlarmEndsWithItsCause) {
    Traffic traffic(AlertRule::burnRate);
    traffic.run(hours(2), 0);
    traffic.run(minutes(10), 1'000'000);
    EXPECT_TRUE(traffic.alerts.page.firing);
    traffic.run(minutes(31), 0);
    EXPECT_FALSE(traffic.alerts.page.firing);
}

TEST(ObserveAlert, AThresholdFlapsAndALongHoldSleeps) {
    Traffic nervous(AlertRule::threshold);
    nervous.settings.window = seconds(10);
    int pages = 0;
    for (int i = 0; i < 20; ++i) {
        const bool fired = nervous.alerts.page.firing;
        nervous.run(seconds(60), i % 2 == 0 ? 30'000 : 0);
        pages += !fired && nervous.alerts.page.firing ? 1 : 0;
    }
    EXPECT_GT(pages, 3);
    Traffic sleepy(AlertRule::threshold);
    sleepy.settings.hold = hours(2);
    sleepy.run(hours(1), 1'000'000);
    EXPECT_FALSE(sleepy.alerts.page.firing);
    EXPECT_EQ(budgetLeft(sleepy.tally, sleepy.now, sleepy.settings), 0U);
}

TEST(ObserveAlert, TheBurnRateDoesBestOnIncidentsThatNobodyHasSeen) {
    AlertSettings burnRate;
    burnRate.rule = AlertRule::burnRate;
    AlertSettings nervous;
    nervous.threshold = 1'000;
    AlertSettings sleepy;
    sleepy.hold = hours(3);
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
        const Score best = tryOut(burnRate, false, Random(seed));
        EXPECT_EQ(best.incidents, 4U);
        EXPECT_EQ(best.found, 4U);
        EXPECT_LE(best.falsePages, 1U);
        EXPECT_GT(tryOut(nervous, false, Random(seed)).falsePages, 10U);
        EXPECT_LT(tryOut(sleepy, false, Random(seed)).found, best.found);
    }
}

TEST(ObserveAlert, ASteadyTallyCountsLikeATally) {
    Tally tally;
    SteadyTally steady(100);
    for (int interval = 1; interval <= 20; ++interval) {
        const Time now = evaluationInterval * interval;
        tally.add(now, 100, interval % 7);
        steady.addInterval(interval % 7);
        for (Time from = seconds(-25); from <= now + seconds(25); from += seconds(5))
            ASSERT_EQ(steady.since(from), tally.since(from)) << from.count();
    }
}

TEST(ObserveAlert, AScoreDoesNotDependOnEarlierTests) {
    AlertSettings sleepy;
    sleepy.hold = hours(3);
    const Score first = tryOut(sleepy, false, Random(77));
    EXPECT_NE(tryOut({}, false, Random(77)), first);
    EXPECT_NE(tryOut(sleepy, false, Random(78)), first);
    EXPECT_EQ(tryOut(sleepy, false, Random(77)), first);
}

TEST(ObserveAlert, TheScoreIsReadAsFacts) {
    Lab lab("topic observe\nalert burn-rate");
    EXPECT_EQ(lab.fact("score.found"), "none");
    lab.plays("try-out");
    EXPECT_EQ(lab.fact("score.incidents"), "4");
    EXPECT_NE(lab.fact("score.delay"), "none");
}

}  // namespace
}  // namespace lockstep::observe

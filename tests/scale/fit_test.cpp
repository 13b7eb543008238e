// SPDX-License-Identifier: GPL-3.0-or-later
// The laws as formulas, and the curve that is nearest to measurements.
#include "scale/fit.h"

#include <gmock/gmock.h>

#include "kernel/random.h"
#include "scale/cisco.h"

namespace lockstep::scale {
namespace {

std::optional<Law> fittedTo(const std::vector<Measured>& points) { return fitLaw(points).law; }

// Amdahl: of a job that is 90 % parallel, two workers do 1.82 times as much.
TEST(Law, WithoutCoherencyIsAmdahls) {
    const Law law{0.1, 0, 1};
    EXPECT_NEAR(throughputOf(law, 2), 1.82, 0.005);
    EXPECT_NEAR(throughputOf(law, 8), 4.71, 0.005);
    EXPECT_NEAR(throughputOf(law, 1e9), 10, 0.001);
    EXPECT_EQ(peakOf(law), std::nullopt);
}

TEST(Law, IsHighestAtItsPeak) {
    const Law law{0.05, 0.001, 100};
    const double peak = *peakOf(law);
    EXPECT_NEAR(peak, std::sqrt(0.95 / 0.001), 1e-9);
    EXPECT_GT(throughputOf(law, peak), throughputOf(law, peak - 1));
    EXPECT_GT(throughputOf(law, peak), throughputOf(law, peak + 1));
}

// Each server does 10 a second and is busy for 90 % of the time.
TEST(ErlangC, MoreWorkersInOneLineWaitLess) {
    EXPECT_NEAR(*meanWait({9, 10, 1}), 0.9, 1e-9);
    EXPECT_NEAR(*meanWait({18, 10, 2}), 0.426, 0.001);
    EXPECT_NEAR(*meanWait({36, 10, 4}), 0.197, 0.001);
    EXPECT_NEAR(*meanWait({90, 10, 10}), 0.0669, 0.001);
    EXPECT_EQ(meanWait({10, 10, 1}), std::nullopt);
    // With one worker whoever finds it busy waits.
    EXPECT_NEAR(*mustWait({7, 10, 1}), 0.7, 1e-9);
}

TEST(Fit, FindsWhatUsl4jFindsInCiscosMeasurements) {
    const auto law = fittedTo(ciscosMeasurements());
    ASSERT_TRUE(law);
    EXPECT_NEAR(law->contention, 0.02671591, 1e-7);
    EXPECT_NEAR(law->coherency, 7.690945e-4, 1e-9);
    EXPECT_NEAR(law->one, 995.6486, 1e-3);
    EXPECT_NEAR(*peakOf(*law), 35.6, 0.05);
}

// From the law's own curve the law comes back, whatever it is.
TEST(Fit, FindsTheLawThatMadeThePoints) {
    Random random(7);
    for (int i = 0; i < 200; ++i) {
        const Law law{static_cast<double>(random.below(900)) / 1000,
                      static_cast<double>(random.below(100)) / 1e5,
                      1 + static_cast<double>(random.below(100'000)) / 10};
        std::vector<Measured> points;
        for (int load = 1; load <= 64; load *= 2)
            points.push_back({double(load), throughputOf(law, load)});
        const auto found = fittedTo(points);
        ASSERT_TRUE(found);
        EXPECT_NEAR(found->contention, law.contention, 1e-6) << i;
        EXPECT_NEAR(found->coherency, law.coherency, 1e-8) << i;
        EXPECT_NEAR(found->one / law.one, 1, 1e-6) << i;
    }
}

double errorOf(const std::vector<Measured>& points, const Law& law) {
    double sum = 0;
    for (const Measured& point : points) {
        const double off = point.throughput - throughputOf(law, point.load);
        sum += off * off;
    }
    return sum;
}

// Measurements that grow faster than the law can would want it below 0.
TEST(Fit, NeverHasACoherencyBelowZero) {
    Random random(3);
    for (int i = 0; i < 100; ++i) {
        std::vector<Measured> points;
        for (int load = 1; load <= 20; ++load) {
            const double noise = 0.9 + static_cast<double>(random.below(200)) / 1000;
            points.push_back({double(load), noise * 100 * load});
        }
        const auto law = fittedTo(points);
        ASSERT_TRUE(law);
        EXPECT_GE(law->coherency, 0);
        EXPECT_GE(law->contention, 0);
        // No law near it is nearer to the points.
        const double error = errorOf(points, *law);
        for (const double off : {-1e-4, 1e-4}) {
            const double contention = std::max(0.0, law->contention + off);
            EXPECT_LE(error, errorOf(points, {contention, law->coherency, law->one}));
            EXPECT_LE(error, errorOf(points, {law->contention, law->coherency, law->one + off}));
            const double coherency = std::max(0.0, law->coherency + off / 100);
            EXPECT_LE(error, errorOf(points, {law->contention, coherency, law->one}));
        }
    }
}

TEST(Fit, NeedsThreeLoads) {
    EXPECT_EQ(fittedTo({{1, 10}, {2, 18}, {2, 19}}), std::nullopt);
    EXPECT_EQ(fittedTo({{1, 0}, {2, 0}, {3, 0}}), std::nullopt);
    EXPECT_TRUE(fittedTo({{1, 10}, {2, 18}, {4, 30}}));
}

TEST(Fit, FindsTheSameLawInThousandsOfRepeatedPoints) {
    const std::vector<Measured> amdahl{{1, 10}, {2, 17}, {4, 29}, {8, 48}, {16, 80}};
    for (const auto& few : {ciscosMeasurements(), amdahl}) {
        std::vector<Measured> many;
        for (int i = 0; i < 999; ++i)
            many.insert(many.end(), few.begin(), few.end());
        const Law law = *fittedTo(many);
        EXPECT_NEAR(law.contention, fittedTo(few)->contention, 1e-6);
        EXPECT_NEAR(law.coherency, fittedTo(few)->coherency, 1e-8);
    }
}

TEST(Fit, IgnoresZerosAndSaysSo) {
    std::vector<Measured> points = ciscosMeasurements();
    EXPECT_EQ(fitLaw(points).note, "");
    points.insert(points.begin(), {{1, 0}, {2, 0}});
    points.push_back({32, 0});
    const Fit fit = fitLaw(points);
    EXPECT_EQ(fit.law, fittedTo(ciscosMeasurements()));
    EXPECT_THAT(fit.note, ::testing::HasSubstr("3 measurements"));
    points.push_back({64, 0});
    EXPECT_THAT(fitLaw(points).note, ::testing::HasSubstr("collapse"));
}

TEST(Fit, RefusesMeasurementsThatTheLawCannotDescribe) {
    const std::vector<Measured> cases[] = {{{2, 0}, {6, 0}, {8, 0}, {10, 4.6}, {10, 4.8}},
                                           {{2, 0.01}, {6, 0.02}, {8, 0.1}, {10, 4.6}},
                                           {{1, 10}, {2, 40}, {3, 90}, {4, 160}},
                                           {{1, 50}, {2, 5}, {3, 90}, {4, 10}, {5, 70}}};
    for (const auto& points : cases) {
        const Fit fit = fitLaw(points);
        EXPECT_EQ(fit.law, std::nullopt) << points[1].throughput;
        EXPECT_NE(fit.note, "");
    }
}

TEST(Fit, KeepsContentionInItsRangeDespiteNoise) {
    const Fit linear = fitLaw({{1, 99}, {2, 201}, {4, 405}, {8, 812}});
    ASSERT_TRUE(linear.law);
    EXPECT_EQ(linear.law->contention, 0);
    EXPECT_NEAR(linear.law->one, 101, 1);
    EXPECT_NE(linear.note, "");
    const Fit flat = fitLaw({{1, 104}, {2, 100}, {4, 99}, {8, 99}});
    ASSERT_TRUE(flat.law);
    EXPECT_EQ(flat.law->contention, 1);
}

}  // namespace
}  // namespace lockstep::scale

// SPDX-License-Identifier: GPL-3.0-or-later
// Confidence intervals for the mean or median of a metric over seeds.
#pragma once

#include <cstddef>
#include <vector>

namespace lockstep::experiment {

enum class Statistic { median, mean };

// Requires at least one value.
double centerOf(std::vector<double> values, Statistic statistic);

struct Interval {
    double estimate = 0;
    double low = 0;
    double high = 0;

    bool excludesZero() const { return low > 0 || high < 0; }
    Interval negated() const { return {-estimate, -high, -low}; }
};

// One value for each seed, in the order of the seeds.
class Sample {
public:
    Sample(std::vector<double> values, Statistic statistic);

private:
    friend class Estimator;

    double center_;
    // The values for a mean, or the medians of bootstrap resamples. Samples of
    // equal size resample the same seeds, which keeps their runs paired.
    std::vector<double> draws_;
};

// Makes a family of intervals that all hold together with 95% confidence, by
// the Bonferroni correction.
//
// A mean gets Student's t interval. A median gets the union of two bootstrap
// intervals: the percentile interval, which alone is too narrow for few seeds,
// and t standard errors, which alone is too narrow for tied values.
class Estimator {
public:
    // Requires at least two seeds, and samples of that size and statistic.
    Estimator(Statistic statistic, std::size_t seeds, std::size_t familySize);

    Interval center(const Sample& sample) const;
    // The first one's center minus the second one's.
    Interval difference(const Sample& first, const Sample& second) const;

private:
    Interval around(double estimate, std::vector<double> draws) const;

    Statistic statistic_;
    double tail_;  // the chance of missing on one side
    double criticalValue_;
};

const char* methodName(Statistic statistic);

}  // namespace lockstep::experiment

// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/statistics.h"

#include <algorithm>
#include <boost/math/distributions/students_t.hpp>
#include <cmath>
#include <cstdint>
#include <functional>
#include <numeric>

#include "kernel/random.h"

namespace lockstep::experiment {
namespace {

constexpr double errorRate = 0.05;
constexpr std::size_t resamples = 1000;

double meanOf(const std::vector<double>& values) {
    return std::accumulate(values.begin(), values.end(), 0.0) /
           static_cast<double>(values.size());
}

double studentQuantile(std::size_t degreesOfFreedom, double upperTail) {
    namespace policies = boost::math::policies;
    using NeverThrows =
        policies::policy<policies::domain_error<policies::ignore_error>,
                         policies::pole_error<policies::ignore_error>,
                         policies::overflow_error<policies::ignore_error>,
                         policies::evaluation_error<policies::ignore_error>,
                         policies::rounding_error<policies::ignore_error>,
                         policies::promote_double<false>>;
    const boost::math::students_t_distribution<double, NeverThrows> student(
        static_cast<double>(degreesOfFreedom));
    return quantile(complement(student, upperTail));
}

// Counts how often each rank is drawn, so that no resample has to be sorted.
std::vector<double> resampledMedians(const std::vector<double>& values) {
    constexpr int randomBits = 32;
    const std::size_t size = values.size();
    std::vector<double> sorted = values;
    std::sort(sorted.begin(), sorted.end());
    std::vector<std::size_t> ranks(size);
    for (std::size_t i = 0; i < size; ++i)
        ranks[i] = std::lower_bound(sorted.begin(), sorted.end(), values[i]) -
                   sorted.begin();
    Random random;
    std::vector<std::uint32_t> counts(size);
    std::vector<double> medians(resamples);
    for (double& median : medians) {
        std::fill(counts.begin(), counts.end(), 0);
        for (std::size_t i = 0; i < size; ++i)
            ++counts[ranks[((random.next() >> randomBits) * size) >>
                           randomBits]];
        std::size_t rank = 0;
        std::size_t passed = counts[0];
        for (const std::size_t middle : {(size - 1) / 2, size / 2}) {
            while (passed <= middle)
                passed += counts[++rank];
            median += sorted[rank] / 2;
        }
    }
    return medians;
}

}  // namespace

double centerOf(std::vector<double> values, Statistic statistic) {
    if (statistic == Statistic::mean) return meanOf(values);
    std::sort(values.begin(), values.end());
    return (values[(values.size() - 1) / 2] + values[values.size() / 2]) / 2;
}

Sample::Sample(std::vector<double> values, Statistic statistic)
    : center_(centerOf(values, statistic)),
      draws_(statistic == Statistic::mean ? std::move(values)
                                          : resampledMedians(values)) {}

Estimator::Estimator(Statistic statistic, std::size_t seeds,
                     std::size_t familySize)
    : statistic_(statistic),
      tail_(errorRate / 2 /
            static_cast<double>(std::max<std::size_t>(familySize, 1))),
      criticalValue_(studentQuantile(seeds - 1, tail_)) {}

Interval Estimator::center(const Sample& sample) const {
    return around(sample.center_, sample.draws_);
}

Interval Estimator::difference(const Sample& first,
                               const Sample& second) const {
    std::vector<double> draws(first.draws_.size());
    std::transform(first.draws_.begin(), first.draws_.end(),
                   second.draws_.begin(), draws.begin(), std::minus<>());
    return around(first.center_ - second.center_, std::move(draws));
}

Interval Estimator::around(double estimate, std::vector<double> draws) const {
    const auto count = static_cast<double>(draws.size());
    const double mean = meanOf(draws);
    double squares = 0;
    for (const double draw : draws)
        squares += (draw - mean) * (draw - mean);
    double margin = criticalValue_ * std::sqrt(squares / (count - 1));
    if (statistic_ == Statistic::mean) {
        margin /= std::sqrt(count);
        return {estimate, estimate - margin, estimate + margin};
    }
    const auto tailEnd =
        draws.begin() + static_cast<std::ptrdiff_t>(std::ceil(tail_ * count));
    std::partial_sort(draws.begin(), tailEnd, draws.end());
    const double low = std::min(estimate - margin, *std::prev(tailEnd));
    std::partial_sort(draws.begin(), tailEnd, draws.end(), std::greater<>());
    return {estimate, low, std::max(estimate + margin, *std::prev(tailEnd))};
}

const char* methodName(Statistic statistic) {
    return statistic == Statistic::mean
               ? "paired t with Bonferroni correction"
               : "paired bootstrap with Bonferroni correction";
}

}  // namespace lockstep::experiment

// SPDX-License-Identifier: GPL-3.0-or-later
#include "scale/fit.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

#include "base/message.h"
#include "base/stable_sort.h"
#include "base/text.h"

namespace lockstep::scale {
namespace {

using Points = std::vector<Measured>;
using Row = std::array<double, 3>;

constexpr double infinite = std::numeric_limits<double>::infinity();

// The sum of squares; infinite if the law makes no sense somewhere.
double errorOf(const Points& points, const Law& law) {
    double sum = 0;
    for (const Measured& point : points) {
        if (stretch(law, point.load) <= 0) return infinite;
        const double off = point.throughput - throughputOf(law, point.load);
        sum += off * off;
    }
    return sum;
}

// With the other two given, the best lambda is known.
Law withBestLambda(const Points& points, Law law) {
    double product = 0;
    double square = 0;
    law.one = 1;
    for (const Measured& point : points) {
        const double curve = throughputOf(law, point.load);
        product += point.throughput * curve;
        square += curve * curve;
    }
    law.one = square > 0 ? product / square : 0;
    return law;
}

// What a step of Gauss and Newton solves: matrix times step is the slope.
struct Normal {
    std::array<Row, 3> matrix{};
    Row slope{};
};

Normal normalOf(const Points& points, const Law& law) {
    Normal normal;
    for (const Measured& point : points) {
        const double n = point.load;
        const double x = throughputOf(law, n);
        const double s = stretch(law, n);
        const Row by{n / s, -x * (n - 1) / s, -x * n * (n - 1) / s};
        for (std::size_t i = 0; i < 3; ++i) {
            normal.slope[i] += by[i] * (point.throughput - x);
            for (std::size_t j = 0; j < 3; ++j)
                normal.matrix[i][j] += by[i] * by[j];
        }
    }
    return normal;
}

// By elimination; the first `size` unknowns, the others are 0.
Row solved(Normal normal, std::size_t size) {
    auto& [matrix, slope] = normal;
    for (std::size_t i = 0; i < size; ++i) {
        std::size_t pivot = i;
        for (std::size_t row = i + 1; row < size; ++row) {
            if (std::abs(matrix[row][i]) > std::abs(matrix[pivot][i]))
                pivot = row;
        }
        std::swap(matrix[i], matrix[pivot]);
        std::swap(slope[i], slope[pivot]);
        if (matrix[i][i] == 0) return {};
        for (std::size_t row = i + 1; row < size; ++row) {
            const double factor = matrix[row][i] / matrix[i][i];
            for (std::size_t k = i; k < size; ++k)
                matrix[row][k] -= factor * matrix[i][k];
            slope[row] -= factor * slope[i];
        }
    }
    Row step{};
    for (std::size_t i = size; i-- > 0;) {
        double rest = slope[i];
        for (std::size_t k = i + 1; k < size; ++k)
            rest -= matrix[i][k] * step[k];
        step[i] = rest / matrix[i][i];
    }
    return step;
}

// The coefficients that may change. Lambda always can.
struct Unknowns {
    bool contention = true;
    bool coherency = true;
};

// [least-squares]
// Improves an initial guess by damped least squares (Levenberg 1944, Marquardt
// 1963). The steps grow while they reduce the error, and shrink otherwise. If
// coherency is fixed at 0, only two parameters remain.
Law refined(const Points& points, Law law, Unknowns free, int steps) {
    const std::size_t unknowns = free.coherency ? 3 : 2;
    if (!free.coherency) law.coherency = 0;
    double error = errorOf(points, law);
    double damping = 1e-3;
    for (int i = 0; i < steps && damping < 1e15; ++i) {
        Normal normal = normalOf(points, law);
        for (std::size_t k = 0; k < unknowns; ++k)
            normal.matrix[k][k] *= 1 + damping;
        if (!free.contention) {
            normal.matrix[1] = {0, 1, 0};
            normal.slope[1] = 0;
        }
        const Row step = solved(normal, unknowns);
        const Law next{law.contention + (free.contention ? step[1] : 0),
                       std::max(0.0, law.coherency + step[2]),
                       law.one + step[0]};
        const double nextError = errorOf(points, next);
        if (nextError < error) {
            law = next;
            error = nextError;
            damping = std::max(damping / 10, 1e-12);
        } else {
            damping *= 10;
        }
    }
    return law;
}
// [least-squares]

bool hasThreeLoads(const Points& points) {
    std::vector<double> loads;
    for (const Measured& point : points) {
        if (std::find(loads.begin(), loads.end(), point.load) == loads.end())
            loads.push_back(point.load);
        if (loads.size() == 3) return true;
    }
    return false;
}

// From several guesses, for a curve may have more than one valley.
Law bestOfGuesses(const Points& points, std::optional<double> fixed) {
    Law best;
    double least = infinite;
    const auto look = [&](Law guess, bool coherent) {
        guess.contention = fixed.value_or(guess.contention);
        const Law law = refined(points, withBestLambda(points, guess),
                                {!fixed, coherent}, 500);
        const double error = errorOf(points, law);
        if (error >= least) return;
        least = error;
        best = law;
    };
    const double widest =
        std::max_element(points.begin(), points.end(), [](auto& a, auto& b) {
            return a.load < b.load;
        })->load;
    for (const double contention : {0.0, 0.02, 0.2, 0.8}) {
        look({contention, 0, 1}, false);
        // As much as puts the peak there.
        for (const double peak : {0.3, 1.0, 3.0}) {
            const double at = std::max(1.0, peak * widest);
            look({contention, (1 - contention) / (at * at), 1}, true);
        }
    }
    return best;
}

// The means of so many groups of neighbouring loads.
Points condensed(Points points, std::size_t groups) {
    stableSort(points, [](auto& a, auto& b) { return a.load < b.load; });
    Points means(groups);
    for (std::size_t group = 0; group < groups; ++group) {
        const std::size_t first = points.size() * group / groups;
        const std::size_t end = points.size() * (group + 1) / groups;
        const auto count = static_cast<double>(end - first);
        for (std::size_t i = first; i < end; ++i) {
            means[group].load += points[i].load / count;
            means[group].throughput += points[i].throughput / count;
        }
    }
    // The law has to make sense at both ends.
    means.push_back(points.front());
    means.push_back(points.back());
    return means;
}

// Contention is free unless it is given.
Law bestLaw(const Points& points, std::optional<double> contention) {
    constexpr std::size_t fewPoints = 256;
    if (points.size() <= fewPoints) return bestOfGuesses(points, contention);
    // A few points find the valley, and all of them its bottom.
    const Law near = bestOfGuesses(condensed(points, fewPoints), contention);
    const Law with = refined(points, near, {!contention, true}, 40);
    const Law without = refined(points, near, {!contention, false}, 40);
    return errorOf(points, with) < errorOf(points, without) ? with : without;
}

Fit fitPositive(const Points& points) {
    if (!hasThreeLoads(points)) {
        return {{},
                "There are too few measurements to fit a curve; measure at "
                "least three different loads."};
    }
    const auto count = static_cast<double>(points.size());
    double mean = 0;
    for (const Measured& point : points)
        mean += point.throughput / count;
    double spread = 0;
    for (const Measured& point : points)
        spread += (point.throughput - mean) * (point.throughput - mean);
    // Whether the typical error exceeds this fraction of the mean throughput.
    const auto isOffBy = [&](const Law& law, double fraction) {
        return !(std::sqrt(errorOf(points, law) / count) <= fraction * mean);
    };

    const Law free = bestLaw(points, {});
    Fit fit{free, {}};
    Law& law = *fit.law;
    law.contention = std::clamp(free.contention, 0.0, 1.0);
    constexpr double roundingError = 1e-6;
    if (std::abs(law.contention - free.contention) > roundingError) {
        // Noise alone can push the contention slightly out of its range.
        law = bestLaw(points, law.contention);
        fit.note = text::message(
            "The best fit has an impossible contention, so the contention is "
            "held at {limit}%.",
            {{"limit", free.contention < 0 ? 0 : 100}});
        if (free.contention < 0 && isOffBy(law, 0.05) &&
            errorOf(points, law) > 2 * errorOf(points, free)) {
            return {{},
                    "Throughput grows faster than the load, which would need a "
                    "negative contention; remove any measurements from the "
                    "warm-up."};
        }
    }
    if (isOffBy(law, 0.2) && !(errorOf(points, law) < spread / 2)) {
        return {{},
                "The measurements do not follow a scalability curve; check the "
                "columns, and measure each load in a steady state."};
    }
    return fit;
}

}  // namespace

Fit fitLaw(const Points& points) {
    Points positive = points;
    const std::size_t zeros = std::erase_if(
        positive, [](const Measured& one) { return one.throughput <= 0; });
    Fit fit = fitPositive(positive);
    if (zeros == 0) return fit;
    if (!fit.note.empty()) fit.note += ' ';
    const auto byLoad = [](const Measured& a, const Measured& b) {
        return a.load < b.load;
    };
    const bool collapses =
        !positive.empty() &&
        byLoad(*std::max_element(positive.begin(), positive.end(), byLoad),
               *std::max_element(points.begin(), points.end(), byLoad));
    fit.note += text::message(
        collapses
            ? "The fit ignores {zeros} with zero throughput, so it misses the "
              "collapse at the highest load."
            : "The fit ignores {zeros} with zero throughput, as in a warm-up.",
        {{"zeros", text::count(zeros, "measurement")}});
    return fit;
}

}  // namespace lockstep::scale

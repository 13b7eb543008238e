// SPDX-License-Identifier: GPL-3.0-or-later
// The latency histogram, with the true 95th percentile and the estimate from its buckets.
#include "figures/kit/value_table.h"
#include "figures/observe/scene.h"

namespace lockstep::figures::observe {
namespace {

std::string bucketRange(Duration lower, Duration upper) {
    if (upper == shop::Histogram::anyTime) return "over " + toMilliseconds(lower) + " ms";
    return toMilliseconds(lower) + "–" + toMilliseconds(upper) + " ms";
}

void addPercentile(Figure& figure, const shop::Service& service, const Rect& line) {
    const auto estimate = service.shown.quantile(95);
    const auto exact = service.sorted.percentile(95);
    const bool isWide = line.width > 330;
    const Phrase actual =
        "True p95: " + revealing("SERVER.PERCENTILE", exact ? shortTime(*exact) : "–", "?");
    const Phrase estimated =
        (isWide ? "Dashboard p95: " : "Estimate: ") +
        (estimate ? revealing("SERVER.shown.PERCENTILE", shortTime(*estimate), "?") : "–");
    Mark& mark = addMark(figure, "p95", Role::note, {line.x, line.center().y},
                         actual + ". " + estimated + '.');
    // With only bucket counts, hiding the estimate leaves nothing but the label "p95", which would
    // mislead in a question about another percentile.
    if (estimate && !exact) mark.reveals = "SERVER.shown.PERCENTILE";
    const double textSize = isWide ? size::body : size::small;
    mark.label("p95", actual, {}, textSize, Weight::semibold, Ink::text, Anchor::start);
    mark.label("shown", estimated, {line.width, 0}, textSize, Weight::semibold, Ink::accent,
               Anchor::end);
}

}  // namespace

void addHistogram(Figure& figure, const shop::World& world, const Rect& area) {
    constexpr double padding = 10;
    constexpr double footerHeight = 26;
    const auto& buckets = world.services[0].shown.buckets();
    addCard(addMark(figure, "metrics", Role::decoration, Layer::backdrop), area,
            "Requests per latency bucket");
    std::uint64_t maxCount = 1;
    for (const auto& bucket : buckets)
        maxCount = std::max(maxCount, bucket.count);
    ValueTable table{.noun = "bucket"};
    Duration lower{};
    for (const auto& bucket : buckets) {
        const std::string range = bucketRange(lower, bucket.bound);
        const double share = static_cast<double>(bucket.count) / static_cast<double>(maxCount);
        table.rows.push_back(
            {{"bucket", bucket.bound.count()}, range, std::to_string(bucket.count)});
        table.rows.back().meter = Meter{share, Ink::follower};
        table.rows.back().description =
            text::count(bucket.count, "request") + " took " + range + '.';
        lower = bucket.bound;
    }
    addTable(figure, table,
             {area.x + 4, area.y + cardTitleHeight + 2, area.width - 8,
              area.height - cardTitleHeight - footerHeight});
    addPercentile(
        figure, world.services[0],
        {area.x + padding, area.bottom() - footerHeight, area.width - 2 * padding, footerHeight});
}

}  // namespace lockstep::figures::observe

// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text.h"
#include "experiment/conclusion.h"

namespace lockstep::experiment {
namespace {

void writeInterval(script::JsonWriter& json, const ResultTable& table,
                   std::size_t condition, const Interval& interval) {
    constexpr int places = 6;
    json.key("value");
    table.comparesValues() || table.plan.factors.empty()
        ? json.literal("null")
        : json.text(table.plan.factors.front().values[condition]);
    json.key("estimate").literal(text::decimal(interval.estimate, places));
    json.key("low").literal(text::decimal(interval.low, places));
    json.key("high").literal(text::decimal(interval.high, places));
}

}  // namespace

void writeConclusion(script::JsonWriter& json, const ResultTable& table,
                     const Analysis& analysis, const Conclusion& conclusion) {
    const std::vector<std::string>& names = table.contenders();
    json.key("headline").text(conclusion.headline);
    json.key("detail").text(conclusion.detailText(analysis));
    json.key("winner");
    analysis.winner ? json.text(names[*analysis.winner]) : json.literal("null");
    json.key("measure").text(table.measure().id);
    json.key("statistic")
        .text(table.statistic == Statistic::mean ? "mean" : "median");
    json.key("method").text(methodName(table.statistic));
    json.key("seeds").number(static_cast<std::int64_t>(table.plan.seeds));
    json.key("ranking").beginArray();
    for (const auto& [contender, place] : analysis.ranking) {
        json.beginObject().key("lane").text(names[contender]);
        json.key("place").number(static_cast<std::int64_t>(place)).endObject();
    }
    json.endArray().key("intervals").beginArray();
    for (const Contrast& contrast : analysis.contrasts) {
        json.beginObject().key("lane").text(names[contrast.ahead]);
        json.key("minus").text(names[contrast.behind]);
        writeInterval(json, table, contrast.condition, contrast.difference);
        json.key("clear")
            .boolean(analysis.isValid() &&
                     contrast.outcome == Contrast::Outcome::leads)
            .endObject();
    }
    json.endArray().key("estimates").beginArray();
    for (const auto& [contender, condition, interval] : analysis.estimates) {
        json.beginObject().key("lane").text(names[contender]);
        writeInterval(json, table, condition, interval);
        json.key("growing")
            .boolean(table.cellFor(contender, condition).isGrowing)
            .endObject();
    }
    json.endArray().key("warnings").beginArray();
    for (const Warning& warning : analysis.warnings)
        json.text(asSentence(warning.text));
    json.endArray();
}

}  // namespace lockstep::experiment

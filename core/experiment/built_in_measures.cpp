// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/built_in_measures.h"

#include <algorithm>
#include <map>

#include "table/records.h"

namespace lockstep::experiment {
namespace {

// By topic id.
constexpr std::pair<std::string_view, std::string_view> measureTables[] = {
#include "measure_tables.inc"
};

// `words` names the enumerators after the first, which is the default.
template <class Enum>
Enum enumeratorNamed(std::string_view word,
                     std::initializer_list<std::string_view> words) {
    const auto* found = std::find(words.begin(), words.end(), word);
    return static_cast<Enum>(found == words.end() ? 0
                                                  : found - words.begin() + 1);
}

Measure readMeasure(std::map<std::string, std::string> row,
                    const TopicInfo& topic) {
    using Kind = Measure::Kind;
    Measure measure{
        .id = row["id"],
        .label = row["label"],
        .kind = enumeratorNamed<Kind>(
            row["kind"], {"sum", "max", "events", "time-while", "time-until",
                          "time-to-settle", "longest-gap"}),
        .source = row["source"].empty() ? row["id"] : row["source"],
        .condition = row["condition"],
        .better = enumeratorNamed<Measure::Better>(row["better"],
                                                   {"lower", "higher"}),
        .role = enumeratorNamed<Measure::Role>(
            row["role"], {"latency", "backlog", "requests", "open", "lost",
                          "queued", "dead"}),
        .column = row["column"],
        .description = row["description"],
        .span =
            enumeratorNamed<Measure::Span>(row["span"], {"total", "latest"})};
    if (row["kind"] == "share") {
        measure.unit = Measure::Unit::share;
    } else if (!measure.followsSteps()) {
        measure.unit = measureNamed(measure.source, {}, topic).unit;
    } else if (measure.kind != Kind::events) {
        measure.unit = Measure::Unit::time;
    }
    return measure;
}

std::vector<Measure> readMeasures(const TopicInfo& topic) {
    std::vector<table::Record> records;
    table::TableFault ignored;  // the tests check the built-in files
    for (const auto& [id, csv] : measureTables)
        if (id == topic.id)
            table::readRecords(csv, {}, csv.size(), records, ignored);
    std::vector<Measure> measures;
    for (std::size_t line = 1; line < records.size(); ++line) {
        std::map<std::string, std::string> row;
        for (std::size_t i = 0; i < records[line].cells.size(); ++i)
            row[records.front().cells.at(i)] = records[line].cells[i];
        measures.push_back(readMeasure(std::move(row), topic));
    }
    if (topic.network || measures.empty()) {
        measures.push_back({.id = "messages-sent",
                            .label = "messages sent",
                            .kind = Measure::Kind::messages,
                            .better = Measure::Better::lower,
                            .column = "Messages",
                            .span = Measure::Span::total});
    }
    measures.push_back({.id = "invariants-violated",
                        .label = "violated invariants",
                        .kind = Measure::Kind::violations,
                        .source = "broken",
                        .better = Measure::Better::lower});
    return measures;
}

}  // namespace

const std::vector<Measure>& builtInMeasures(const TopicInfo& topic) {
    thread_local std::map<std::string, std::vector<Measure>> parsed;
    const auto [entry, isNew] = parsed.try_emplace(topic.id);
    if (isNew) entry->second = readMeasures(topic);
    return entry->second;
}

}  // namespace lockstep::experiment

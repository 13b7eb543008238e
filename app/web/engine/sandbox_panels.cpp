// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/sandbox_panels.h"

#include <algorithm>

#include "figures/chart.h"
#include "session/sandbox/sandbox_rules.h"
#include "session/sandbox/sandbox_visibility.h"
#include "web/engine/settings.h"

namespace lockstep::web {

namespace {

constexpr std::size_t chartColumns = 100;

msg::Chart chartMessage(const figures::Chart& chart) {
    std::vector<msg::ChartLine> lines;
    for (const figures::ChartLine& line : chart.lines) {
        std::vector<std::pair<double, double>> points;
        for (const figures::ChartPoint& point : line.points)
            points.push_back({point.time, point.value});
        lines.push_back(
            {.name = line.server.empty() || line.name == line.server || line.gauge.empty()
                         ? line.name
                         : line.gauge + ": " + line.server,
             .ink = drawing::nameOf(line.ink),
             .now = line.now,
             .isDots = line.dots,
             .points = std::move(points)});
    }
    std::vector<msg::ChartBand> bands;
    for (const figures::ChartBand& band : chart.bands) {
        bands.push_back({.name = band.name,
                         .ink = drawing::nameOf(band.ink.soft()),
                         .from = band.from,
                         .until = band.until});
    }
    return {.title = chart.title,
            .unit = chart.unit,
            .isBars = chart.bars,
            .across = chart.across,
            .isLogarithmic = chart.logarithmic,
            .from = chart.from,
            .until = chart.until,
            .present = chart.present,
            .least = chart.least,
            .most = chart.most,
            .lines = std::move(lines),
            .bands = std::move(bands)};
}

}  // namespace

std::vector<msg::Rule> rulesPanel(const Stage& stage) {
    const lesson::Sandbox& content = stage.sandbox.content();
    std::vector<msg::Rule> rules;
    for (const lesson::Sandbox::Rule& rule : content.rules) {
        std::vector<msg::RuleLine> lines;
        for (const lesson::Sandbox::Line& line : rule.lines)
            lines.push_back(
                {.text = line.text, .isStruckOut = session::isStruckOut(line, stage.timeline())});
        rules.push_back({.title = rule.title, .code = rule.code.name, .lines = std::move(lines)});
        if (!session::isRuleShown(rule, stage.timeline())) rules.back().isHidden = true;
    }
    return rules;
}

std::vector<msg::ActiveLine> activeRuleLines(const Stage& stage) {
    std::vector<msg::ActiveLine> lines;
    for (const session::ActiveLine& active :
         session::activeLines(stage.sandbox.content(), stage.timeline()))
        lines.push_back({.rule = active.rule,
                         .line = active.line,
                         .actor = active.actor,
                         .values = active.values});
    return lines;
}

msg::Settings settingsPanel(const Stage& stage, const session::SettingList& list) {
    using session::SettingGroup;
    msg::Settings panel;
    for (const session::SettingRow& row : list.rows) {
        const SettingGroup group = row.groupAt(stage.timeline());
        if (group == SettingGroup::hidden) continue;
        (group == SettingGroup::main ? panel.main : panel.advanced)
            .push_back(settingMessage(row.dial, row.text, stage.timeline(),
                                      stage.sandbox.noteOnSetting(row.dial)));
    }
    const Scenario& scenario = stage.timeline().setup().scenario;
    panel.seed = std::to_string(scenario.seed);
    if (list.serverCount != SettingGroup::hidden) {
        panel.servers = {.count = stage.sandbox.serverCount(),
                         .fewest = stage.topic().fewestServers,
                         .most = stage.topic().mostServers};
    }
    return panel;
}

std::vector<msg::Invariant> invariantsPanel(const Stage& stage) {
    const Timeline& timeline = stage.timeline();
    const std::vector<Break> violations = timeline.breaks();
    std::vector<msg::Invariant> invariants;
    for (const InvariantSpec& spec : stage.topic().invariants) {
        const std::size_t index = invariants.size();
        msg::Invariant invariant{.title = spec.title, .claim = spec.claim, .source = spec.source};
        const auto found =
            std::find_if(violations.begin(), violations.end(), [&](const Break& one) {
                return one.invariant == static_cast<int>(index) && one.step <= timeline.step();
            });
        if (found != violations.end()) {
            invariant.violation = {.step = found->step, .explanation = found->explanation};
        } else if (const char* reason = timeline.whyNotMade(index)) {
            invariant.exemption = reason;
        }
        invariants.push_back(std::move(invariant));
    }
    return invariants;
}

std::vector<msg::Chart> chartsPanel(const Stage& stage) {
    std::vector<msg::Chart> charts;
    for (const figures::ChartSpec& spec :
         figures::chartsOf(stage.topic(), stage.topicFigures().charts)) {
        const figures::Chart chart = figures::chartOf(stage.timeline(), spec, chartColumns);
        if (!chart.lines.empty()) charts.push_back(chartMessage(chart));
    }
    return charts;
}

}  // namespace lockstep::web

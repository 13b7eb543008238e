// SPDX-License-Identifier: GPL-3.0-or-later
// The form for the settings that a figure's run starts with.
#include <algorithm>
#include <charconv>
#include <utility>

#include "builder/run_edits.h"
#include "builder/text_forms.h"
#include "script/beside.h"
#include "session/sandbox/sandbox_settings.h"

namespace lockstep::builder {
namespace {

// The settings that have an effect in some frame, starting with those that the figure sets.
std::vector<session::SettingRow> figureSettings(const Document& document) {
    Timeline& run = *document.run;
    const TopicInfo& topic = run.topic().info();
    const session::SettingList all = session::listSettings(lesson::builtInSandbox(topic.id), run);
    std::vector<bool> hasEffect(topic.dials.size());
    for (const Frame& frame : document.frames) {
        lesson::moveTo(run, frame.at);
        for (const session::SettingRow& row : all.rows)
            if (row.groupAt(run) != session::SettingGroup::hidden) hasEffect[row.dial] = true;
    }
    const std::vector<Setting>& header = run.setup().scenario.dials;
    std::vector<session::SettingRow> rows;
    std::ptrdiff_t inHeader = 0;
    for (const session::SettingRow& row : all.rows) {
        const DialInfo& dial = topic.dials[row.dial];
        if (!hasEffect[row.dial] || isOfServer(dial.kind)) continue;
        const bool isSet = std::any_of(header.begin(), header.end(),
                                       [&](const Setting& one) { return one.name == dial.name; });
        rows.insert(isSet ? rows.begin() + inHeader++ : rows.end(), row);
    }
    return rows;
}

std::string readTypedWeight(const std::string& typed, std::int64_t& weight) {
    constexpr std::int64_t maxWeight = 1'000'000;
    const char* end = typed.data() + typed.size();
    const auto result = std::from_chars(typed.data(), end, weight);
    if (result.ec == std::errc() && result.ptr == end && weight > 0 && weight <= maxWeight)
        return {};
    return "enter a whole number from 1 to 1000000";
}

}  // namespace

figures::Form settingsForm(BuilderController& controller) {
    const Timeline& run = *controller.document().run;
    const Setup& setup = run.setup();
    using Kind = figures::FormField::Kind;
    std::vector<figures::FormField> fields;
    const std::size_t weights = hasServerWeights(run.topic().info()) ? setup.serverCount() : 0;
    for (std::size_t i = 0; i < weights; ++i) {
        const ScenarioServer& server = setup.scenario.servers[i];
        fields.push_back(
            {"Weight of " + setup.label(server.name), Kind::text, std::to_string(server.weight)});
    }
    std::vector<const DialInfo*> dials;
    for (const session::SettingRow& row : figureSettings(controller.document())) {
        const DialInfo& dial = *dials.emplace_back(&run.topic().info().dials[row.dial]);
        fields.push_back(
            {row.text.label, Kind::text, toText(dial, run.start().dial(row.dial), &setup)});
        if (dial.kind != DialKind::choice) continue;
        figures::FormField& list = fields.back();
        list.kind = Kind::list;
        for (std::size_t i = 0; i < dial.choices.size(); ++i)
            list.choices.push_back({dial.choices[i], row.text.choices[i].label});
        if (std::count(dial.choices.begin(), dial.choices.end(), list.value) == 0)
            list.choices.push_back({list.value, list.value});
    }
    const auto apply = [&controller, &setup, weights, dials,
                        fields](const figures::FormValues& values) {
        Scenario header = setup.scenario;
        bool hasChanged = false;
        for (std::size_t i = 0; i < fields.size(); ++i) {
            if (values[i] == fields[i].value) continue;
            hasChanged = true;
            std::string error;
            if (i < weights) {
                error = readTypedWeight(values[i], header.servers[i].weight);
            } else if (const DialInfo& dial = *dials[i - weights];
                       const auto value = parseDial(dial, values[i], error, &setup)) {
                header =
                    script::withDial(std::move(header), dial.name, toText(dial, *value, &setup));
                continue;
            }
            if (!error.empty()) return fields[i].label + ": " + error;
        }
        return hasChanged ? controller.restartWith(header) : std::string();
    };
    figures::Form form = editorForm("Settings", fields, apply,
                                    "These apply from the start of the run, on every branch.");
    form.isWide = true;
    return form;
}

}  // namespace lockstep::builder

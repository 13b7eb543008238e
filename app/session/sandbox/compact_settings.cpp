// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/sandbox/compact_settings.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "session/sandbox/setting_scale.h"

namespace lockstep::session {
namespace {

// 1, 2 or 5 times a power of ten.
bool isRoundPreset(std::int64_t value) {
    while (value >= 10 && value % 10 == 0)
        value /= 10;
    return value <= 2 || value == 5;
}

std::vector<DialValue> presetValues(const Timeline& timeline, const SettingId& setting) {
    constexpr std::size_t shortList = 10;
    const DialInfo& info = timeline.topic().info().dials[setting.dial];
    const DialValue start = setting.atStart(timeline);
    std::vector<DialValue> values{start, setting.current(timeline)};
    std::string ignored;
    if (const auto usual = parseDial(info, info.defaultText, ignored)) values.push_back(*usual);
    if (info.kind == DialKind::amount) {
        for (std::size_t choice = 0; choice < info.choices.size(); ++choice) {
            for (const char* amount : {"3", "5", "10"}) {
                const DialValue kind{static_cast<std::int64_t>(choice)};
                if (const auto value = readChoiceOrAmount(info, kind, amount, ignored))
                    values.push_back(*value);
            }
        }
        return values;
    }
    if (info.kind == DialKind::choice || hasStepper(info)) {
        const bool isChoice = info.kind == DialKind::choice;
        const std::int64_t last = isChoice ? std::ssize(info.choices) - 1 : info.most.low;
        for (std::int64_t value = isChoice ? 0 : info.least.low; value <= last; ++value)
            values.push_back({value, value});
        return values;
    }
    if (!hasSlider(info)) return values;
    const bool isSpread = info.kind == DialKind::range && start.high > start.low;
    const std::vector<std::int64_t> stops = sliderStops(timeline, setting);
    for (const std::int64_t stop : stops) {
        if (stops.size() > shortList && !isRoundPreset(stop)) continue;
        values.push_back({stop, isSpread && stop > 0 ? std::min(2 * stop, info.most.low) : stop});
    }
    return values;
}

std::string presetLabel(const TopicInfo& topic, const DialInfo& dial, DialValue value) {
    if (!value.isSet()) return labelFromName(dial.unset);
    if (dial.kind != DialKind::range || value.low == value.high)
        return valueLabel(topic, dial, toText(dial, value));
    const bool isInSeconds = value.low >= 1'000'000;
    const std::int64_t unit = isInSeconds ? 1'000'000 : 1000;
    return text::fixedPoint(value.low, unit) + "–" + text::fixedPoint(value.high, unit) +
           (isInSeconds ? " s" : " ms");
}

}  // namespace

CompactSettings compactSettings(const SettingList& list, const Timeline& timeline) {
    CompactSettings compact{list.serverCount == SettingGroup::main, {}};
    const std::size_t room = compact.hasServerCount ? 2 : 3;
    for (std::size_t i = 0; i < list.rows.size() && compact.rows.size() < room; ++i) {
        const SettingRow& row = list.rows[i];
        if (row.group == SettingGroup::main && row.groupAt(timeline) == SettingGroup::main)
            compact.rows.push_back(i);
    }
    return compact;
}

bool hasStepper(const DialInfo& dial) {
    constexpr std::int64_t largestStepped = 20;
    return dial.kind == DialKind::number && dial.unset.empty() && dial.most.low <= largestStepped;
}

bool hasPresets(const DialInfo& dial) {
    return dial.kind == DialKind::amount || (hasSlider(dial) && !hasStepper(dial));
}

std::vector<SettingPreset> settingPresets(const Timeline& timeline, const SettingId& setting) {
    const TopicInfo& topic = timeline.topic().info();
    std::vector<SettingPreset> presets;
    for (const DialValue& value : presetValues(timeline, setting)) {
        const auto next = std::find_if(presets.begin(), presets.end(), [&](const auto& other) {
            return std::pair(other.value.low, other.value.high) >= std::pair(value.low, value.high);
        });
        if (next == presets.end() || next->value != value)
            presets.insert(next, {presetLabel(topic, topic.dials[setting.dial], value), value});
    }
    return presets;
}

}  // namespace lockstep::session

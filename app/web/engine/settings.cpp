// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/settings.h"

#include <algorithm>

#include "session/setting_scale.h"
#include "session/task_text.h"

namespace lockstep::web {

namespace {

bool hasSlider(const DialInfo& dial) {
    const bool isNumeric = dial.kind == DialKind::range || dial.kind == DialKind::duration ||
                           dial.kind == DialKind::percent || dial.kind == DialKind::number ||
                           dial.kind == DialKind::decimal;
    return isNumeric && dial.least.low >= 0 && dial.least.low < dial.most.low;
}

// The other end of a range keeps its value, unless the moved end passes it.
DialValue movedValue(const Json& request, const Stage& stage) {
    const std::size_t index = request.at("dial");
    const DialInfo& dial = stage.topic().dials.at(index);
    const std::int64_t moved = session::sliderValue(dial, request.at("position"));
    const DialValue now = stage.timeline().world().dial(index);
    if (dial.kind != DialKind::range) return {moved, moved};
    return request.at("handle") == 0 ? DialValue{moved, std::max(moved, now.high)}
                                     : DialValue{std::min(moved, now.low), moved};
}

}  // namespace

Json settingJson(std::size_t dial, const session::SettingText& text, const Timeline& timeline) {
    const DialInfo& info = timeline.topic().info().dials[dial];
    const DialValue value = timeline.world().dial(dial);
    Json choices = Json::array();
    for (std::size_t i = 0; info.kind == DialKind::choice && i < info.choices.size(); ++i) {
        choices.push_back({{"value", info.choices[i]},
                           {"label", text.choices[i].label},
                           {"description", text.choices[i].description}});
    }
    Json positions = Json::array();
    if (hasSlider(info)) {
        positions.push_back(value.isSet() ? session::sliderPosition(info, value.low) : 0.0);
        if (info.kind == DialKind::range)
            positions.push_back(session::sliderPosition(info, value.high));
    }
    const std::int64_t values = info.most.low - info.least.low;
    return {{"dial", dial},
            {"label", text.label},
            {"help", text.tooltip},
            {"value", toText(info, value, &timeline.setup())},
            {"choices", choices},
            {"positions", positions},
            {"notches",
             info.kind == DialKind::number ? std::clamp<std::int64_t>(2 * values, 1, 100) : 100}};
}

void addSettingCommands(Screen& screen, Context& context, Stage& stage) {
    const auto change = [&context, &stage](std::size_t dial, DialValue value) {
        if (value == stage.timeline().world().dial(dial)) return;
        context.tell(stage.sandbox.changeSetting(dial, value));
    };
    screen.commands["typeSetting"] = [&context, &stage, change](const Json& request) {
        const std::size_t index = request.at("dial");
        const DialInfo& dial = stage.topic().dials.at(index);
        std::string typed = request.at("text");
        if (dial.kind != DialKind::text) typed = session::withDecimalPoint(typed);
        std::string error;
        const auto value = parseDial(dial, typed, error, &stage.timeline().setup());
        value ? change(index, *value) : context.tell(error);
    };
    screen.commands["slideSetting"] = [&stage, change](const Json& request) {
        change(request.at("dial"), movedValue(request, stage));
    };
    screen.queries["sliderText"] = [&stage](const Json& request) -> Json {
        return toText(stage.topic().dials.at(request.at("dial")), movedValue(request, stage),
                      &stage.timeline().setup());
    };
}

}  // namespace lockstep::web

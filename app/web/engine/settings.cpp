// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/settings.h"

#include <memory>
#include <string>

#include "session/sandbox/setting_scale.h"

namespace lockstep::web {

namespace {

// JavaScript cannot hold DialValue::unset, and no slider has negative values.
constexpr std::int64_t unsetStop = -1;

Json stopJson(std::int64_t stop) { return stop == DialValue::unset ? unsetStop : stop; }

}  // namespace

Json settingJson(std::size_t dial, const session::SettingText& text, const Timeline& timeline,
                 const std::string& note) {
    const DialInfo& info = timeline.topic().info().dials[dial];
    const DialValue value = timeline.world().dial(dial);
    const bool hasAmount = info.kind == DialKind::amount;
    const bool hasList = hasAmount || info.kind == DialKind::choice;
    Json choices = Json::array();
    for (std::size_t i = 0; hasList && i < info.choices.size(); ++i) {
        choices.push_back({{"value", info.choices[i]},
                           {"label", text.choices[i].label},
                           {"description", text.choices[i].description}});
    }
    Json stops = Json::array();
    Json handles = Json::array();
    if (session::hasSlider(info)) {
        for (const std::int64_t stop : session::sliderStops(timeline, dial))
            stops.push_back(stopJson(stop));
        handles.push_back(stopJson(value.low));
        if (info.kind == DialKind::range) handles.push_back(stopJson(value.high));
    }
    return {{"dial", dial},
            {"label", text.label},
            {"help", text.tooltip},
            {"value", hasAmount ? info.choices[static_cast<std::size_t>(value.low)]
                                : toText(info, value, &timeline.setup())},
            {"amount", hasAmount ? session::amountText(info, value) : std::string()},
            {"note", note},
            {"choices", choices},
            {"stops", stops},
            {"handles", handles}};
}

void addSettingCommands(Screen& screen, Context& context, Stage& stage) {
    const auto error = std::make_shared<std::string>();
    screen.commands["typeSetting"] = [&context, &stage, error](const Json& request) {
        const std::size_t index = request.at("dial");
        if (index >= stage.topic().dials.size()) return;
        *error = stage.sandbox.typeSetting(index, request.at("text"));
        context.tell(*error);
    };
    screen.queries["settingError"] = [error](const Json&) -> Json { return *error; };
    screen.commands["slideSetting"] = [&context, &stage](const Json& request) {
        const std::size_t index = request.at("dial");
        const DialInfo& dial = stage.topic().dials.at(index);
        const std::int64_t stop = request.at("stop");
        const DialValue value = session::withHandleAt(dial, stage.timeline().world().dial(index),
                                                      request.at("handle") == 1,
                                                      stop == unsetStop ? DialValue::unset : stop);
        context.tell(stage.sandbox.dragSetting(index, value));
    };
    screen.commands["releaseSlider"] = [&stage](const Json&) { stage.sandbox.endDrag(); };
}

}  // namespace lockstep::web

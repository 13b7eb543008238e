// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/sandbox/scenario_screen.h"

#include <algorithm>

namespace lockstep::session {
namespace {

using lesson::Sandbox;

void chooseActions(const Sandbox::Example& scenario, Sandbox& content) {
    std::vector<Sandbox::Button> chosen = scenario.actions;
    for (Sandbox::Button& usual : content.actions) {
        const auto own = std::find_if(chosen.begin(), chosen.end(), [&](const auto& one) {
            return one.line.empty() && one.verb.name == usual.verb.name;
        });
        usual.isInMenu = own == chosen.end();
        if (usual.isInMenu) {
            usual.defaults.isQuick = usual.defaults.rotates = false;
            chosen.push_back(usual);
        } else if (own->label.empty()) {
            *own = usual;
        }
    }
    content.actions = std::move(chosen);
}

void chooseSettings(const Sandbox::Example& scenario, Sandbox& content) {
    content.showsServerCount = false;
    for (Sandbox::Control& control : content.settings)
        control.isMain = false;
    // A name such as "users.arrivals" gets a copy of the control that all owners share.
    for (const lesson::Reference& setting : scenario.settings) {
        if (content.find(setting.name)) continue;
        if (const auto* shared = content.find(setting.name.substr(setting.name.find('.') + 1))) {
            content.settings.push_back(*shared);
            content.settings.back().setting = setting;
        }
    }
    auto next = content.settings.begin();
    for (const lesson::Reference& setting : scenario.settings) {
        if (setting.name == lesson::serverCountSetting) content.showsServerCount = true;
        const auto found = std::find_if(next, content.settings.end(), [&](const auto& one) {
            return one.setting.name == setting.name;
        });
        if (found == content.settings.end()) continue;
        found->isMain = true;
        std::rotate(next++, found, found + 1);
    }
}

}  // namespace

Sandbox contentFor(const Sandbox::Example& scenario, Sandbox content) {
    if (!scenario.actions.empty()) chooseActions(scenario, content);
    if (!scenario.settings.empty()) chooseSettings(scenario, content);
    return content;
}

}  // namespace lockstep::session

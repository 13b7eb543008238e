// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/runs/recorded_copy.h"

#include <string>
#include <string_view>
#include <vector>

#include "nodes/program.h"
#include "script/player.h"
#include "script/reader.h"
#include "script/recording.h"

namespace lockstep::window {

bool hasProgramAttached(const Timeline& timeline) {
    return nodes::usesOwnProgram(timeline) && nodes::isAttached(timeline);
}

std::shared_ptr<Timeline> recordedCopyOf(const Timeline& timeline) {
    std::vector<Fault> faults;  // stays empty, because this run has been played before
    std::shared_ptr<Timeline> copy =
        Timeline::start(timeline.topic(), timeline.setup().scenario, faults);
    // The header, which holds the nodes' outputs, ends at the first empty line.
    const std::string text = script::snapshotSession(timeline)();
    const std::string_view body = std::string_view(text).substr(text.find("\n\n"));
    script::Listener listener;
    if (const auto commands = script::readCommands(body, *copy, faults))
        script::Player(*copy, listener).play(*commands);
    return copy;
}

}  // namespace lockstep::window

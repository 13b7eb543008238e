// SPDX-License-Identifier: GPL-3.0-or-later
// The step of the earlier frame that leads to this one, so that a topic can mark what has changed
// since. It is stored as the view's selection, which a frame has no other use for.
#pragma once

#include <optional>

#include "figures/panel.h"
#include "kernel/moment.h"

namespace lockstep::figures {

inline void setPreviousFrame(ViewState& view, std::optional<Step> step) {
    view.selected = step ? drawing::ItemId("previous-frame", *step) : drawing::ItemId();
}

inline std::optional<Step> previousFrame(const ViewState& view) {
    if (view.selected.kind() != "previous-frame") return std::nullopt;
    return static_cast<Step>(view.selected.number().value_or(0));
}

}  // namespace lockstep::figures

// SPDX-License-Identifier: GPL-3.0-or-later
// What can be clicked in the builder's preview, and the menus that it opens.
#pragma once

#include "builder/text_forms.h"

namespace lockstep::builder {

// Valid until the document changes.
struct Target {
    enum class Kind { heading, item, callout, caption };

    Kind kind = Kind::item;
    std::size_t frame = 0;
    std::size_t index = 0;  // of the frame's item or callout
    drawing::Rect area = {};
    std::string description = {};
    std::string placeholder = {};  // of an empty caption
};

// In reading order.
std::vector<Target> targetsOf(const BuilderController& controller);
// The smallest target at this point of the figure, or null.
const Target* targetAt(const std::vector<Target>& targets, const Composition& composition,
                       drawing::Point point);
// The nearest target in this direction, or else `from`.
const Target& neighborOf(const std::vector<Target>& targets, const Target& from,
                         drawing::Point direction);

// Selects the target's frame. The first entry is the default: it edits text or highlights an item.
figures::Form targetMenu(BuilderController& controller, const Target& target);
// For the selected frame.
figures::Form frameMenu(BuilderController& controller);

}  // namespace lockstep::builder

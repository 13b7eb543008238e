// SPDX-License-Identifier: GPL-3.0-or-later
// Turns clicks and keys in the builder's preview into edits, menus and forms.
#pragma once

#include "builder/key_press.h"
#include "builder/targets.h"

namespace lockstep::builder {

// What the front end should open: a menu, a form or neither.
struct Popup {
    std::shared_ptr<const figures::Form> form = {};
    std::optional<Target> target = {};
};

// Points are in the figure's coordinates. Targets are valid until the document changes.
class PreviewInput {
public:
    enum class Activation { click, quick, fullMenu };

    explicit PreviewInput(BuilderController& controller);
    PreviewInput(const PreviewInput&) = delete;
    PreviewInput& operator=(const PreviewInput&) = delete;

    const std::vector<Target>& targets() const { return targets_; }
    const Target* targetUnder(drawing::Point point) const;
    // Null unless the keyboard is in use.
    const Target* focused() const { return focused_; }
    void takeFocus();
    void clearFocus() { focused_ = nullptr; }

    // A click beside every target selects its frame.
    Popup click(drawing::Point point, Activation how);
    // Returns nothing for a key that the preview does not use.
    std::optional<Popup> pressKey(const KeyPress& key);

private:
    void refresh();
    Popup activate(const Target& target, Activation how);

    BuilderController& controller_;
    std::vector<Target> targets_;
    const Target* focused_ = nullptr;
    session::Lifetime lifetime_;
};

}  // namespace lockstep::builder

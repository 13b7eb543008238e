// SPDX-License-Identifier: GPL-3.0-or-later
#include "builder/preview_input.h"

#include <map>
#include <utility>

namespace lockstep::builder {

PreviewInput::PreviewInput(BuilderController& controller) : controller_(controller) {
    controller.changed.subscribe(lifetime_, [this] { refresh(); });
    refresh();
}

void PreviewInput::refresh() {
    const std::vector<Target> previous = std::exchange(targets_, targetsOf(controller_));
    const Target* old = std::exchange(focused_, nullptr);
    for (const Target& target : targets_) {
        if (old && target.kind == old->kind && target.frame == old->frame &&
            target.index == old->index)
            focused_ = &target;
    }
}

const Target* PreviewInput::targetUnder(drawing::Point point) const {
    return targetAt(targets_, controller_.composition(), point);
}

void PreviewInput::takeFocus() {
    if (!focused_ && !targets_.empty()) focused_ = &targets_.front();
}

Popup PreviewInput::activate(const Target& target, Activation how) {
    figures::Form menu = targetMenu(controller_, target);
    if (how == Activation::fullMenu) {
        for (figures::Form::Button& entry : frameMenu(controller_).buttons)
            menu.buttons.push_back(std::move(entry));
    } else if (target.kind != Target::Kind::item) {
        return {menu.buttons.front().press().form, target};
    } else if (how == Activation::quick) {
        menu.buttons.front().press();
        return {};
    }
    return {figures::showForm(std::move(menu)).form, target};
}

Popup PreviewInput::click(drawing::Point point, Activation how) {
    clearFocus();
    if (const Target* target = targetUnder(point)) return activate(*target, how);
    const auto& frames = controller_.composition().frames;
    for (std::size_t i = 0; i < frames.size(); ++i)
        if (contains(frames[i].area, point)) controller_.select(i);
    return {};
}

std::optional<Popup> PreviewInput::pressKey(const KeyPress& key) {
    static const std::map<std::string, drawing::Point> directions{{"ArrowLeft", {-1, 0}},
                                                                  {"ArrowRight", {1, 0}},
                                                                  {"ArrowUp", {0, -1}},
                                                                  {"ArrowDown", {0, 1}}};
    static const std::map<std::string, Activation> activations{
        {"Enter", Activation::click},
        {" ", Activation::quick},
        {"ContextMenu", Activation::fullMenu}};
    if (targets_.empty()) return std::nullopt;
    if (directions.contains(key.name)) {
        if (focused_) focused_ = &neighborOf(targets_, *focused_, directions.at(key.name));
    } else if (activations.contains(key.name)) {
        if (focused_) return activate(*focused_, activations.at(key.name));
    } else if (key.name == "PageUp") {
        // The page keys also reach parts that lie on top of each other.
        if (focused_ && focused_ != &targets_.front()) --focused_;
    } else if (key.name == "PageDown") {
        takeFocus();
        if (focused_ != &targets_.back()) ++focused_;
    } else {
        return std::nullopt;
    }
    takeFocus();
    return Popup{};
}

}  // namespace lockstep::builder

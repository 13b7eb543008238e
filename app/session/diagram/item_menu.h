// SPDX-License-Identifier: GPL-3.0-or-later
// The menus of the diagram's servers, links, messages and background.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "kernel/offers.h"
#include "session/diagram/diagram_scene.h"

namespace lockstep::session {

// What an item of the diagram stands for.
struct MarkMeaning {
    enum class Kind { nothing, server, link, message };
    Kind kind = Kind::nothing;
    ServerId a;
    ServerId b;
    MessageId message = 0;
};
MarkMeaning meaningOf(const drawing::ItemId& item, const Setup& setup);

// The mark with this key. For a server, link or message that is not drawn, it has only an id.
drawing::Mark markWithKey(const DiagramScene& scene, const std::string& key);

struct MenuContext {
    std::vector<std::string> selectedServers;
    std::function<figures::Response(const Offer&)> respond;
    bool isLesson = false;  // the menu must not give an answer away
};
bool hasMenu(const DiagramScene& scene, const drawing::Mark& mark);
// Any mark without a menu of its own gets that of the background.
figures::Form menuFor(const DiagramScene& scene, const drawing::Mark& mark,
                      const figures::Control& control, const MenuContext& context);

// Separates these servers from all others. Returns nothing if either side would be empty.
std::optional<Action> isolate(const std::vector<std::string>& servers, const Timeline& timeline);
// Why there is nothing to heal; empty if there is.
std::string healRefusal(const Timeline& timeline);
// Its refusal is a whole sentence, for the status line.
Offer healOffer(const Timeline& timeline);

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// The actions for a server, link or message in the diagram, and the prompt for their arguments.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "drawing/item_id.h"
#include "kernel/offers.h"
#include "kernel/timeline.h"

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

struct ItemMenu {
    std::string title;  // a message's has a line for each field
    std::vector<Offer> offers;
    std::vector<Offer> networkOffers;  // to isolate the server or the selection, and to heal
};
// Returns nothing if there are no actions.
std::optional<ItemMenu> menuFor(const drawing::ItemId& item,
                                const std::vector<std::string>& selectedServers,
                                const Timeline& timeline);

// Separates these servers from all others. Returns nothing if either side would be empty.
std::optional<Action> isolate(const std::vector<std::string>& servers, const Timeline& timeline);
// Why there is nothing to heal; empty if there is.
std::string healRefusal(const Timeline& timeline);
// Its refusal is a whole sentence, for the status line.
Offer healOffer(const Timeline& timeline);

struct Prompt {
    std::string title;        // "S1: Send a request"
    std::string placeholder;  // "Key, number"
    std::string suggestion;   // so that Enter alone does something sensible; may be empty
};
// Requires an offer with open arguments.
Prompt promptFor(const Offer& offer, const Timeline& timeline);

}  // namespace lockstep::session

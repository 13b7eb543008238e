// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

#include "kernel/topic.h"

namespace lockstep {

// An action that is offered at a server, a link or a message, or at none of
// them: what a menu shows.
struct Offer {
    std::string label;  // "Crash"
    Action action{};
    // Arguments that the user is to fill in, as places in the verb's shape.
    std::vector<std::size_t> open = {};
    std::string refusal = {};  // why not now; empty if possible
};

// The servers that a menu may list.
std::vector<ServerId> serversInUse(const AnyWorld& world,
                                   const TopicInfo& topic);

std::vector<Offer> offersAtServer(const AnyWorld& world, const TopicInfo& topic,
                                  ServerId server);
// What concerns no one server: the topic's verbs without one, and healing.
std::vector<Offer> offersAtWorld(const AnyWorld& world, const TopicInfo& topic);
std::vector<Offer> offersAtLink(const AnyWorld& world, ServerId from,
                                ServerId to);
std::vector<Offer> offersAtMessage(const AnyWorld& world, MessageId message);

// Where all that an offer leaves open is another server: one for each there
// is, labelled with its name. Empty for any other offer.
std::vector<Offer> offersByServer(const Offer& offer, const AnyWorld& world,
                                  const TopicInfo& topic);

// A partition whose sides are left open.
Offer partitionOffer(const AnyWorld& world);

// The action that parts these groups of servers from each other.
Action partition(const std::vector<std::vector<ServerId>>& groups,
                 const Setup& setup);

}  // namespace lockstep

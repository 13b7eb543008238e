// SPDX-License-Identifier: GPL-3.0-or-later
// Requests that need one of the first caller's threads but never call the
// dependency. They show how a slow dependency harms unrelated work.
#pragma once

#include "breaker/topic.h"

namespace lockstep::breaker {

// Schedules the next checkout, if there are any.
void scheduleCheckout(World& world);

std::vector<DeclaredVerb<World>> checkoutVerbs();
void addCheckoutFacts(FactTable<World>& facts);
void addCheckoutEvents(TopicInfo& about);

}  // namespace lockstep::breaker

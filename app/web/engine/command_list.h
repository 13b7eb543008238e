// SPDX-License-Identifier: GPL-3.0-or-later
// Adapts the shared command table to the browser.
#pragma once

#include "web/codec/handlers.h"

namespace lockstep::web {

void addCommandQueries(Queries& queries);

}  // namespace lockstep::web

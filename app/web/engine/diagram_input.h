// SPDX-License-Identifier: GPL-3.0-or-later
// Passes the page's pointer, keyboard and form events to a session::DiagramController.
#pragma once

#include "web/engine/stage.h"

namespace lockstep::web {

struct DiagramRequests {
    std::map<std::string, Json (*)(Stage&, const Json& request)> queries;
    std::map<std::string, void (*)(Stage&, const Json& request)> commands;
};

DiagramRequests diagramRequests();

}  // namespace lockstep::web

// SPDX-License-Identifier: GPL-3.0-or-later
// Passes the page's pointer, keyboard and form events to a session::DiagramController.
#pragma once

#include "web/engine/stage.h"

namespace lockstep::web {

struct DiagramRequests {
    Handlers<false, Stage&> queries;
    Handlers<true, Stage&> commands;
};

DiagramRequests diagramRequests();

}  // namespace lockstep::web

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "web/engine/context.h"
#include "web/messages/figures.h"

namespace lockstep::web {

// A still figure as the contents of an <svg> element. It has no ids, so a page can show many.
msg::StillPicture stillPicture(const drawing::Figure& figure, theme::Palette palette);

}  // namespace lockstep::web

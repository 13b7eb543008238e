// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "window/session.h"

namespace lockstep::window {

class LessonPage;

// What the screen keeps back until the page's open question is answered.
session::Withheld withheldOn(const LessonPage& page);

}  // namespace lockstep::window

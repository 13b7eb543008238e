// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>
#include <cstddef>
#include <functional>

#include "session/library/forfeit.h"

namespace lockstep::window {

// Calls `proceed` at once if no points are at stake. Otherwise it opens a modal question and
// returns, and `proceed` is called only if the user agrees while `parent` still exists.
void confirmForfeit(QWidget& parent, session::RevealingAction action, std::size_t points,
                    const std::function<void()>& proceed);

}  // namespace lockstep::window

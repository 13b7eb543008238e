// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include "window/look.h"

namespace lockstep::window {

// How a column with a lesson's page looks: as the window does, with larger words where it is wide.
// From now on the column's style sheet follows that. The column owns the look.
const Look& readingLookOf(QWidget& column, const Look& window);

}  // namespace lockstep::window

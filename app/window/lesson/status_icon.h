// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPainter>

#include "window/look.h"

namespace lockstep::window {

// A green disk with a check mark, or a red one with a cross.
void paintStatusIcon(QPainter& painter, const Look& look, const QRectF& place, bool isGood);
// An arrow in a hollow circle.
void paintArrowIcon(QPainter& painter, const QRectF& place, const QColor& color);

}  // namespace lockstep::window

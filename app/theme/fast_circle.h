// SPDX-License-Identifier: GPL-3.0-or-later
// Paints circles and arcs on screen from each pixel's distance to their center, which is several
// times as fast as flattening them into a path. The painter is as for strokeFast().
#pragma once

#include <QPainter>

#include "drawing/figure.h"

namespace lockstep::theme {

// Like drawEllipse() without a pen.
void fillCircleFast(QPainter& painter, const drawing::Circle& circle, const QColor& color);
// Like strokePath() with round caps.
void strokeArcFast(QPainter& painter, const drawing::Arc& arc, const QColor& color, double width);

}  // namespace lockstep::theme

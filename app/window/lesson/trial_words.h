// SPDX-License-Identifier: GPL-3.0-or-later
// What differs between two worlds that are seen side by side, in words and as servers to be ringed.
#pragma once

#include <QString>
#include <QStringList>

#include "lesson/side_by_side.h"

namespace lockstep::window {

// "The newest term that S3 knows: 1 on the left, 2 on the right."
QString inWords(const lesson::Contrast& contrast);

// The servers that it is about, in the picture on the left or on the right.
QStringList serversIn(const lesson::Contrast& contrast, bool onTheRight);

// The flaws and dials that the steps after `start` set, up to `last`. Requires that each sets one.
QString settingsOf(const Timeline& run, Step start, Step last);

}  // namespace lockstep::window

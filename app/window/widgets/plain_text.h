// SPDX-License-Identifier: GPL-3.0-or-later
// Names, keys, values and messages are shown as they were typed. Qt reads text that looks like
// markup as HTML, and an & on a button or in a menu as a key's mark; here that is undone.
#pragma once

#include <QString>

namespace lockstep::window {

// From now on every label and every tooltip of the program shows its text as it is, unless it is
// made rich with setTextFormat(). Calling it again does nothing.
void keepTextPlain();

// For a button, a tab or a menu's entry: R&D keeps its &.
QString withoutKey(const QString& text);

// For QToolTip::showText().
QString tipText(const QString& text);

// A number as most of the world types it, "2,5 %", as the program reads it: "2.5 %". A comma that
// may stand between thousands, "1,000", stays.
QString withDecimalPoint(const QString& text);

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// The title, subtitle and terms of a lesson as Qt strings.
#pragma once

#include <QString>
#include <QStringList>

#include "window/lesson/shelf.h"

namespace lockstep::window {

QString titleOf(const ShelfLesson& lesson);
QString subtitleOf(const ShelfLesson& lesson);
QStringList termsOf(const ShelfLesson& lesson);

}  // namespace lockstep::window

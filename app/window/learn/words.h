// SPDX-License-Identifier: GPL-3.0-or-later
// The title, subtitle and terms of a lesson as Qt strings.
#pragma once

#include <QString>
#include <QStringList>
#include <memory>

#include "window/lesson/shelf.h"

namespace lockstep::window {

QString titleOf(const ShelfLesson& lesson);
QString subtitleOf(const ShelfLesson& lesson);
QStringList termsOf(const ShelfLesson& lesson);
// The lesson or lecture whose picture stands for the course. Null if a pack has neither.
std::shared_ptr<const ShelfLesson> coverOf(const ShelfCourse& course);

}  // namespace lockstep::window

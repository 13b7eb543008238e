// SPDX-License-Identifier: GPL-3.0-or-later
// A lesson report as a PDF file.
#pragma once

#include <QByteArray>

#include "session/lesson/lesson_report.h"

namespace lockstep::window {

// A4 pages, with text that can be searched and copied.
QByteArray toPdf(const session::Report& report);

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// The editor's widgets for questions that students answer in the diagram.
#pragma once

#include <QWidget>

#include "window/author/editor.h"

namespace lockstep::window::author {

// The solved sheet, without the topic's diagram.
QWidget* makeSheetPreview(const Editor& editor, const exercises::Sheet& sheet, QWidget* parent);

// Lists the computed answers, each with a check box that asks for it. Requires a sheet.
QWidget* makeBlankList(Editor& editor, const authoring::Stop::Question& question, std::size_t index,
                       QWidget* parent);

}  // namespace lockstep::window::author

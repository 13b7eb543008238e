// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the builder's menus and forms. Both hold the keyboard, so the document cannot change
// while they are open. Rectangles are global.
#pragma once

#include <QMenu>

#include "builder/targets.h"
#include "window/look.h"

namespace lockstep::window {

// Enter or a click elsewhere submits it, and Esc cancels it. It covers `over`.
void openTextForm(const builder::TextForm& form, const QRect& over, const Look& look,
                  QWidget* parent);

// Forms open at `over`.
void addBuilderEntries(QMenu& menu, const std::vector<builder::MenuEntry>& entries,
                       const QRect& over, const Look& look, QWidget* parent);
// It deletes itself when it closes.
QMenu* makeTemporaryMenu(QWidget* parent);

}  // namespace lockstep::window

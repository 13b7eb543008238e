// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QKeyEvent>
#include <QKeySequence>
#include <string_view>

#include "session/presentation/presentation_keys.h"

namespace lockstep::window {

// The keypad's Enter counts as Return.
inline Qt::Key mainKeyOf(const QKeyEvent& key) {
    return key.key() == Qt::Key_Enter ? Qt::Key_Return : static_cast<Qt::Key>(key.key());
}

// See session::clickerCommand().
inline std::string_view clickerCommandOf(const QKeyEvent& key) {
    const QKeySequence keys(QKeyCombination(key.modifiers() & ~Qt::KeypadModifier, mainKeyOf(key)));
    return session::clickerCommand(keys.toString().toStdString());
}

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lesson/sandbox.h"
#include "window/widgets/dial_editor.h"

namespace lockstep::window {

// An editor for one of a goal's settings, with the sandbox's labels in place of script names.
DialEditor* makeSettingEditor(const Look& look, const DialInfo& dial, const lesson::Sandbox& labels,
                              QWidget* parent);

}  // namespace lockstep::window

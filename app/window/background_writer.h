// SPDX-License-Identifier: GPL-3.0-or-later
// The desktop's side of io::SavedFiles: a thread that writes, and locks between windows.
#pragma once

#include <memory>

#include "io/saved_files.h"

namespace lockstep::window {

// The result writes on its own thread, and needs the event loop of the calling one.
std::shared_ptr<io::SavedFiles> makeBackgroundFiles();

}  // namespace lockstep::window

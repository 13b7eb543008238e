// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <span>

#include "catalog/embedded.h"

namespace lockstep::nodes {

// The build generates this function. Paths are relative to resources/nodes.
std::span<const EmbeddedFile> embeddedStarters();

}  // namespace lockstep::nodes

// SPDX-License-Identifier: GPL-3.0-or-later
// The starter nodes that students copy and edit (resources/nodes, without the solutions).
#pragma once

#include <optional>
#include <string>

namespace lockstep::nodes {

// Writes README.md, python/ and javascript/ into `folder`, which is created if necessary. If any
// of the files already exists, it writes nothing. Returns a one-line error, or nothing on success.
[[nodiscard]] std::optional<std::string> writeStarters(const std::string& folder);

}  // namespace lockstep::nodes

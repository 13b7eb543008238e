// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>

#include "publish/site.h"

namespace lockstep::publish {

// A zip archive of the files in their order. The same files always give the same bytes. Returns
// nothing if they exceed the format's limits of 65,535 files and 4 GB.
//
// This uses only zlib. exporting::zipped would load Qt and OpenSSL into every `lockstep` command.
std::optional<std::string> zipSite(const SiteFiles& files);

}  // namespace lockstep::publish

// SPDX-License-Identifier: GPL-3.0-or-later
// Scripts that come from links and files, and from the worker that searches for violations.
#pragma once

#include <memory>

#include "web/engine/context.h"

namespace lockstep::web {

// Plays a script that anyone could have written, within limits on its steps and time. Returns null
// and sets `error` if that fails.
std::shared_ptr<Timeline> playUntrusted(const std::string& source, const Catalog& catalog,
                                        std::string& error);

// Plays one of this browser's autosaves, however long that takes. If a command is refused, the run
// ends there, with a warning. Returns null and sets `error` if the script cannot be read.
std::shared_ptr<OpenedRun> playSavedRun(const std::string& source, const msg::SavedRun& saved,
                                        const Catalog& catalog, std::string& error);

// Plays a file from the module's file system. Returns null and sets `error` if that fails.
std::shared_ptr<OpenedRun> playRunFile(const std::string& path, const std::string& name,
                                       const Catalog& catalog, std::string& error);

// What `lockstep run` prints for a script.
std::string transcriptOf(const std::string& source, const Catalog& catalog);

// Searches from the end of the request's script. This blocks, so it is called in a worker.
msg::ViolationResult searchForViolation(
    const request::FindViolation& request, const Catalog& catalog,
    const std::function<void(const std::string&)>& reportProgress);

}  // namespace lockstep::web

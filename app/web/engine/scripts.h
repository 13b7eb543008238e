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

// A run that the user has opened from a link or a file.
struct OpenedRun {
    std::shared_ptr<Timeline> timeline;
    std::string fileName = {};  // empty for a link
    std::string warning = {};
    bool isChanged = false;  // the user has acted in it
};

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

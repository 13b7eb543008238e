// SPDX-License-Identifier: GPL-3.0-or-later
// The course packs that the user has opened. Each is copied to a subfolder of `packsFolder`, which
// is "packs" in the data folder. Link lockstep_packs.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "lesson/pack.h"

namespace lockstep::packs {

// Whether `path` is for installPack(): a folder, a course.md or a zip file.
bool isPackPath(const std::string& path);

// Copies a pack into `packsFolder`, replacing an older copy with the same id, and returns the copy
// for LessonShelf::addPack(). If the pack is unsafe or has errors, returns nothing, sets `error` to
// one line and leaves the older copy alone.
std::optional<lesson::Pack> installPack(const std::string& path,
                                        const std::filesystem::path& packsFolder,
                                        std::string& error);

// In the order of their ids.
std::vector<lesson::Pack> installedPacks(const std::filesystem::path& packsFolder);

// Deletes the installed copy, but not the progress. Returns an error, which is empty on success.
std::string uninstallPack(const std::string& id, const std::filesystem::path& packsFolder);

}  // namespace lockstep::packs

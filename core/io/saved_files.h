// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "io/atomic_write.h"

namespace lockstep::io {

// The files that the program saves by itself. Contents that cannot be written
// stay in memory, where every read finds them, until flush() succeeds.
class SavedFiles {
public:
    using Path = std::filesystem::path;
    // Combines the contents in memory with what another process has written
    // since the file held `base`.
    using Merge = std::function<std::string(const std::string& base,
                                            const std::string& ours,
                                            const std::string& theirs)>;

    // Empty if there is no such file.
    std::string read(const Path& file) const;
    bool exists(const Path& file) const;
    std::set<Path> list(const Path& folder) const;
    // Only for sorting. Files in memory are newer than any on disk.
    std::filesystem::file_time_type lastWritten(const Path& file) const;

    // Creates the folder if necessary. Without `merge`, a later flush replaces
    // whatever is on disk by then.
    std::optional<WriteError> write(const Path& file, std::string bytes,
                                    Merge merge = {});
    void remove(const Path& file);
    // Drops the contents in memory, and leaves the disk alone.
    void discardUnsaved(const Path& file) { unsaved_.erase(file); }

    bool hasUnsaved() const { return !unsaved_.empty(); }
    // Writes what is in memory. Returns an error if anything remains there.
    std::optional<WriteError> flush();

private:
    struct Unsaved {
        std::string bytes;
        std::string base;  // what was on disk when the write failed
        Merge merge;
        std::int64_t serial = 0;
    };

    std::map<Path, Unsaved> unsaved_;
    std::int64_t failedWrites_ = 0;
};

}  // namespace lockstep::io

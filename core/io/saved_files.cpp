// SPDX-License-Identifier: GPL-3.0-or-later
#include "io/saved_files.h"

#include <limits>
#include <system_error>
#include <utility>

#include "io/read_file.h"

namespace lockstep::io {

namespace {

namespace fs = std::filesystem;

std::string readSavedFile(const fs::path& file) {
    constexpr std::size_t maxBytes = std::size_t{64} << 20;
    return readFile(file.string(), maxBytes).bytes;
}

std::optional<WriteError> writeSavedFile(const fs::path& file,
                                         const std::string& bytes) {
    std::error_code error;
    fs::create_directories(file.parent_path(), error);
    if (error) return WriteError{file.string(), error.message()};
    return writeFile(file.string(), bytes);
}

}  // namespace

std::string SavedFiles::read(const Path& file) const {
    const auto found = unsaved_.find(file);
    if (found == unsaved_.end()) return readSavedFile(file);
    const Unsaved& ours = found->second;
    const std::string theirs = ours.merge ? readSavedFile(file) : "";
    if (theirs.empty() || theirs == ours.base) return ours.bytes;
    return ours.merge(ours.base, ours.bytes, theirs);
}

bool SavedFiles::exists(const Path& file) const {
    std::error_code ignored;
    return unsaved_.contains(file) || fs::exists(file, ignored);
}

std::set<fs::path> SavedFiles::list(const Path& folder) const {
    std::set<Path> files;
    std::error_code error;
    for (fs::directory_iterator at(folder, error), end; !error && at != end;
         at.increment(error))
        files.insert(at->path());
    for (const auto& entry : unsaved_) {
        if (entry.first == folder / entry.first.filename())
            files.insert(entry.first);
    }
    return files;
}

fs::file_time_type SavedFiles::lastWritten(const Path& file) const {
    using Ticks = fs::file_time_type::duration;
    const auto found = unsaved_.find(file);
    std::error_code ignored;
    if (found == unsaved_.end()) return fs::last_write_time(file, ignored);
    return fs::file_time_type::max() -
           Ticks(std::numeric_limits<int>::max() - found->second.serial);
}

std::optional<WriteError> SavedFiles::write(const Path& file, std::string bytes,
                                            Merge merge) {
    auto failure = writeSavedFile(file, bytes);
    if (!failure) {
        unsaved_.erase(file);
        return std::nullopt;
    }
    std::string base = merge ? readSavedFile(file) : "";
    unsaved_[file] = {std::move(bytes), std::move(base), std::move(merge),
                      ++failedWrites_};
    return failure;
}

void SavedFiles::remove(const Path& file) {
    discardUnsaved(file);
    std::error_code ignored;
    fs::remove(file, ignored);
}

std::optional<WriteError> SavedFiles::flush() {
    // In the original order, so that the newest file stays the newest.
    std::map<std::int64_t, Path> files;
    for (const auto& [file, unsaved] : unsaved_)
        files.emplace(unsaved.serial, file);
    std::optional<WriteError> remaining;
    for (const auto& [serial, file] : files) {
        auto failure = writeSavedFile(file, read(file));
        if (failure) {
            remaining = std::move(failure);
        } else {
            unsaved_.erase(file);
        }
    }
    return remaining;
}

}  // namespace lockstep::io

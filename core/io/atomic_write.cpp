// SPDX-License-Identifier: GPL-3.0-or-later
#include "io/atomic_write.h"

#include <atomic>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <deque>
#include <filesystem>

#include "base/message.h"
#include "io/input_guard.h"
#include "io/output_guard.h"
#include "platform/platform.h"

namespace lockstep::io {
namespace {

namespace fs = std::filesystem;

// What a path refers to after following symbolic links.
struct Target {
    fs::path path;
    int descriptor = -1;  // set for /dev/stdout and /dev/fd/N
    fs::file_status status;

    bool isStream() const { return descriptor >= 0 || fs::is_other(status); }
};

fs::path folderOf(const fs::path& path) {
    return path.has_parent_path() ? path.parent_path() : fs::path(".");
}

// Returns N if the path is /dev/fd/N under any name, and -1 otherwise.
int descriptorNamedBy(const fs::path& path) {
    const std::string name = path.filename().string();
    const char* end = name.data() + name.size();
    int descriptor = -1;
    if (std::from_chars(name.data(), end, descriptor).ptr != end) return -1;
    std::error_code ignored;
    return fs::equivalent(folderOf(path), "/dev/fd", ignored) ? descriptor : -1;
}

// Links are followed one at a time because the last one may be dangling, and
// because /dev/stdout must not resolve to the file that it is redirected to.
Target resolve(const std::string& path) {
    constexpr int maxLinks = 40;
    Target target;
    target.path = path;
    for (int i = 0; i < maxLinks; ++i) {
        target.descriptor = descriptorNamedBy(target.path);
        if (target.descriptor >= 0) break;
        std::error_code notALink;
        const fs::path next = fs::read_symlink(target.path, notALink);
        if (notALink) break;
        target.path = folderOf(target.path) / next;
    }
    return target;
}

// Fills in the target's status. Returns why it cannot be written, or "".
std::string inspect(Target& target, std::optional<std::string_view> bytes) {
    if (target.path.empty()) return "the file name is empty";
    if (target.descriptor >= 0) return {};
    std::error_code error;
    target.status = fs::status(target.path, error);
    if (error && error != std::errc::no_such_file_or_directory)
        return error.message();
    if (fs::is_directory(target.status)) return "it is a folder";
    if (target.isStream()) return {};
    if (isGuardedInput(target.path.string()))
        return "that is an input file; choose another name";
    if (fs::exists(target.status)) {
        // The mode is checked too, because root may write anything.
        const fs::perms write = target.status.permissions() & fs::perms{0222};
        if (write == fs::perms::none || !platform::isWritable(target.path))
            return "it is read-only";
    }
    if (OutputGuard::protects(target.path.string(), bytes)) {
        return "it exists and is not an earlier output of this kind; choose "
               "another name, or delete it first";
    }
    const std::string folder = folderOf(target.path).string();
    if (platform::isWritable(folder)) return {};
    return fs::exists(folder, error)
               ? text::message("the folder {folder} is read-only",
                               {{"folder", folder}})
               : text::message("the folder {folder} does not exist",
                               {{"folder", folder}});
}

// A write in two phases, each of which returns 0 or errno. The temporary file
// is deleted unless commit() succeeds.
class PendingWrite {
public:
    PendingWrite(Target target, std::string_view bytes)
        : target_(std::move(target)), bytes_(bytes) {}
    ~PendingWrite() {
        std::error_code ignored;
        if (!temporary_.empty()) fs::remove(temporary_, ignored);
    }
    PendingWrite(const PendingWrite&) = delete;
    PendingWrite& operator=(const PendingWrite&) = delete;

    int prepare() {
        if (target_.isStream()) return 0;
        static std::atomic<unsigned> counter{0};
        for (;;) {
            const fs::path path =
                folderOf(target_.path) /
                (".lockstep-" + std::to_string(counter++) + ".tmp");
            const int error =
                platform::writeNewFile(path, bytes_, target_.path);
            if (error == 0) temporary_ = path;
            if (error != EEXIST) return error;
        }
    }

    int commit() {
        if (target_.isStream())
            return platform::writeDevice(target_.path, target_.descriptor,
                                         bytes_);
        std::error_code error;
        fs::rename(temporary_, target_.path, error);
        if (!error) temporary_.clear();
        return error.default_error_condition().value();
    }

private:
    Target target_;
    std::string_view bytes_;
    fs::path temporary_;
};

}  // namespace

std::string WriteError::message() const {
    return text::message("{file}: cannot be written: {reason}",
                         {{"file", path}, {"reason", reason}});
}

std::optional<WriteError> writeFile(const std::string& path,
                                    std::string_view bytes) {
    return writeFiles({FileContents{path, bytes}});
}

std::optional<WriteError> writeFiles(const std::vector<FileContents>& files) {
    std::deque<PendingWrite> writes;
    for (const FileContents& file : files) {
        Target target = resolve(file.path);
        const std::string reason = inspect(target, file.bytes);
        if (!reason.empty()) return WriteError{file.path, reason};
        writes.emplace_back(std::move(target), file.bytes);
        if (const int error = writes.back().prepare())
            return WriteError{file.path, std::strerror(error)};
    }
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (const int error = writes[i].commit())
            return WriteError{files[i].path, std::strerror(error)};
    }
    return std::nullopt;
}

std::optional<WriteError> checkWritable(const std::string& path) {
    Target target = resolve(path);
    const std::string reason = inspect(target, std::nullopt);
    if (reason.empty()) return std::nullopt;
    return WriteError{path, reason};
}

}  // namespace lockstep::io

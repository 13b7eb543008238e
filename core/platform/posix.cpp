// SPDX-License-Identifier: GPL-3.0-or-later
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

#include "platform/platform.h"

namespace lockstep::platform {
namespace {

int writeAll(int descriptor, std::string_view bytes) {
    while (!bytes.empty()) {
        const ssize_t written = ::write(descriptor, bytes.data(), bytes.size());
        if (written < 0 && errno == EINTR) continue;
        if (written < 0) return errno;
        bytes.remove_prefix(static_cast<std::size_t>(written));
    }
    return 0;
}

// Some file systems, such as FAT, have no owners or modes, and only root may
// give a file away. Neither is a reason to fail the write.
void copyPermissions(int descriptor, const struct stat& from) {
    if (::fchown(descriptor, from.st_uid, from.st_gid) != 0) {
        [[maybe_unused]] const int ignored =
            ::fchown(descriptor, static_cast<uid_t>(-1), from.st_gid);
    }
    ::fchmod(descriptor, from.st_mode & 07777);
}

}  // namespace

bool isWritable(const fs::path& path) {
    return ::access(path.c_str(), W_OK) == 0;
}

int writeNewFile(const fs::path& path, std::string_view bytes,
                 const fs::path& model) {
    struct stat status {};
    const bool hasModel = ::stat(model.c_str(), &status) == 0;
    // Unlike mkstemp(), this lets the umask set the mode of a new file.
    const int flags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC;
    const int descriptor = ::open(path.c_str(), flags, hasModel ? 0600 : 0666);
    if (descriptor < 0) return errno;
    int error = writeAll(descriptor, bytes);
    if (hasModel) copyPermissions(descriptor, status);
    if (error == 0 && ::fsync(descriptor) != 0 && errno != EINVAL)
        error = errno;
    if (::close(descriptor) != 0 && error == 0) error = errno;
    if (error != 0) ::unlink(path.c_str());
    return error;
}

int writeDevice(const fs::path& path, int descriptor, std::string_view bytes) {
    if (descriptor >= 0) return writeAll(descriptor, bytes);
    descriptor = ::open(path.c_str(), O_WRONLY | O_CLOEXEC);
    if (descriptor < 0) return errno;
    const int error = writeAll(descriptor, bytes);
    return ::close(descriptor) != 0 && error == 0 ? errno : error;
}

int writeStream(std::FILE* stream, std::string_view bytes) {
    return writeAll(::fileno(stream), bytes);
}

bool isTerminal(std::FILE* stream) { return ::isatty(::fileno(stream)) != 0; }

void ignoreWriteSignals() {
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
}

std::vector<int> quitSignals() { return {SIGINT, SIGTERM, SIGHUP}; }

fs::path executablePath() {
    std::error_code ignored;
    return fs::read_symlink("/proc/self/exe", ignored);
}

int replaceProcess(const fs::path& program, char** arguments) {
    ::execv(program.c_str(), arguments);
    return errno;
}

}  // namespace lockstep::platform

// SPDX-License-Identifier: GPL-3.0-or-later
// The fallback in standard C++, which cannot sync a file to disk, keep its
// owner, detect a terminal or replace a process.
#include <cerrno>

#include "platform/platform.h"

namespace lockstep::platform {
namespace {

// The standard does not require stdio to set errno.
int lastError() { return errno != 0 ? errno : EIO; }

int writeAndClose(std::FILE* file, std::string_view bytes) {
    const int error = writeStream(file, bytes);
    return std::fclose(file) != 0 && error == 0 ? lastError() : error;
}

}  // namespace

bool isWritable(const fs::path& path) {
    std::error_code error;
    const fs::perms mode = fs::status(path, error).permissions();
    return !error && (mode & fs::perms::owner_write) != fs::perms::none;
}

int writeNewFile(const fs::path& path, std::string_view bytes,
                 const fs::path& model) {
    std::FILE* file = std::fopen(path.string().c_str(), "wbx");
    if (file == nullptr) return lastError();
    std::error_code ignored;
    const fs::file_status status = fs::status(model, ignored);
    if (fs::exists(status))
        fs::permissions(path, status.permissions(), ignored);
    const int error = writeAndClose(file, bytes);
    if (error != 0) fs::remove(path, ignored);
    return error;
}

int writeDevice(const fs::path& path, int, std::string_view bytes) {
    std::FILE* file = std::fopen(path.string().c_str(), "ab");
    return file == nullptr ? lastError() : writeAndClose(file, bytes);
}

int writeStream(std::FILE* stream, std::string_view bytes) {
    const std::size_t size = bytes.size();
    if (size != 0 && std::fwrite(bytes.data(), 1, size, stream) != size)
        return lastError();
    return std::fflush(stream) == 0 ? 0 : lastError();
}

bool isTerminal(std::FILE*) { return false; }
void ignoreWriteSignals() {}
std::vector<int> quitSignals() { return {SIGINT, SIGTERM}; }
fs::path executablePath() { return {}; }
int replaceProcess(const fs::path&, char**) { return ENOSYS; }

}  // namespace lockstep::platform

// SPDX-License-Identifier: GPL-3.0-or-later
#include "io/read_file.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "io/input_guard.h"

namespace lockstep::io {

ReadResult readFile(const std::string& path, std::size_t maxBytes) {
    noteInput(path);
    return inspectFile(path, maxBytes);
}

ReadResult inspectFile(const std::string& path, std::size_t maxBytes) {
    const bool isStdin = path == "-";
    std::FILE* file = isStdin ? stdin : std::fopen(path.c_str(), "rb");
    if (file == nullptr) return {{}, std::strerror(errno)};
    ReadResult result;
    std::array<char, 65'536> buffer{};
    while (maxBytes > 0 && !std::feof(file) && !std::ferror(file)) {
        const std::size_t count = std::fread(
            buffer.data(), 1, std::min(buffer.size(), maxBytes), file);
        result.bytes.append(buffer.data(), count);
        maxBytes -= count;
    }
    if (std::ferror(file)) {
        result.error = errno == EISDIR ? "it is a folder; specify a file"
                                       : std::strerror(errno);
    }
    if (!isStdin) std::fclose(file);
    return result;
}

}  // namespace lockstep::io

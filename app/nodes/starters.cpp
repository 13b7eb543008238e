// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodes/starters.h"

#include <filesystem>
#include <system_error>
#include <vector>

#include "base/message.h"
#include "io/atomic_write.h"
#include "nodes/starter_files.h"

namespace lockstep::nodes {

std::optional<std::string> writeStarters(const std::string& folder) {
    namespace fs = std::filesystem;
    if (folder.empty()) return "the path is empty; specify a folder such as my-nodes";
    std::error_code code;
    std::vector<io::FileContents> files;
    for (const EmbeddedFile& file : embeddedStarters()) {
        const fs::path path = fs::path(folder) / file.path;
        if (fs::exists(fs::symlink_status(path, code))) {
            return text::message("{path} already exists; choose a new or empty folder",
                                 {{"path", path.string()}});
        }
        files.push_back({path.string(), file.bytes});
    }
    for (const io::FileContents& file : files) {
        const fs::path parent = fs::path(file.path).parent_path();
        fs::create_directories(parent, code);
        if (code) return io::WriteError{parent.string(), code.message()}.message();
    }
    if (const auto failure = io::writeFiles(files)) return failure->message();
    return std::nullopt;
}

}  // namespace lockstep::nodes

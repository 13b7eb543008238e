// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "io/atomic_write.h"
#include "io/document_format.h"

namespace lockstep::io {

// One autosaved file as it was found on disk. Use it only on the worker of a
// SavedFiles, which has locked the folder.
class StoredDocument {
public:
    StoredDocument(std::filesystem::path file, const DocumentFormat& format);

    const std::string& contents() const { return decoded_.contents; }
    bool isDamaged() const {
        return decoded_.state == DecodedDocument::State::damaged;
    }
    // What the user must be told about the file. Empty if it is intact.
    std::string report() const;

    // Keeps a copy first if the file is damaged or from a newer version. Empty
    // contents delete the file. A file that could not be read is never changed.
    [[nodiscard]] std::optional<WriteError> replace(
        const std::string& contents) const;

    static bool isCopy(const std::filesystem::path& file);

private:
    std::filesystem::path copyPath() const;

    std::filesystem::path file_;
    const DocumentFormat& format_;
    std::string bytes_;
    std::string readError_;
    DecodedDocument decoded_;
};

}  // namespace lockstep::io

// SPDX-License-Identifier: GPL-3.0-or-later
// The autosaves of documents that are edited as a whole, such as figures and comparisons.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "io/saved_files.h"

namespace lockstep::session {

struct Draft {
    std::filesystem::path file;
    std::string title;
    std::string origin;  // what was edited; see draftOrigin()
    std::string text;
};

// Identifies a file or a run in a particular state. A draft is restored only onto the same state.
std::string draftOrigin(std::string_view name, std::string_view contents);
// A draft's title and origin are comments before its text. Returns the text.
std::string_view draftText(std::string_view contents);

// The drafts of one kind. The files and the format must outlive it.
struct DraftFolder {
    io::SavedFiles* files = nullptr;
    std::filesystem::path folder;
    const io::DocumentFormat* format = nullptr;
    std::string extension;  // with its dot

    // Newest first.
    std::vector<std::filesystem::path> listFiles() const;
    std::vector<Draft> list() const;
    std::optional<Draft> read(const std::filesystem::path& file) const;
    std::optional<Draft> findLatest(const std::string& origin) const;
};

// Autosaves one open document. It writes only to a file that it has created itself, so two windows
// that edit the same draft each keep their own version.
class DraftWriter {
public:
    // Returns the document's text, possibly on another thread. If that is empty, nothing changes.
    using Text = std::function<std::string()>;

    explicit DraftWriter(DraftFolder folder) : folder_(std::move(folder)) {}

    // The next save() takes the place of this draft, unless another window has changed it by then.
    void continueFrom(const Draft& draft) { earlier_ = draft; }
    void save(const std::string& title, const std::string& origin, Text text);
    void discard();
    // Where the document is autosaved. Empty if it is not.
    std::filesystem::path file() const { return earlier_ ? earlier_->file : own_; }

private:
    DraftFolder folder_;
    std::filesystem::path own_;
    std::optional<Draft> earlier_;
};

}  // namespace lockstep::session

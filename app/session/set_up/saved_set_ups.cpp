// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/set_up/saved_set_ups.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.h"

namespace lockstep::session {
namespace {

constexpr io::DocumentFormat setUpFormat{
    "set-up", "Set up draft", 1, [](std::string_view text) -> std::optional<std::string> {
        if (!text.starts_with("topic ") && text.find("\ntopic ") == std::string_view::npos)
            return "";
        return io::keepCompleteLines(text);
    }};

// Up to 0.6.0, a file held one draft, and the desktop app put the comments of a run above it.
std::vector<std::string> draftsIn(std::string_view text) {
    std::vector<std::string> drafts;
    while (!text.empty()) {
        const std::string_view line =
            text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1);
        text.remove_prefix(line.size());
        if (drafts.empty() && line.starts_with("# kept ")) continue;
        if (drafts.empty() || line.starts_with(SavedSetUps::draftMark)) drafts.emplace_back();
        drafts.back() += line;
    }
    return drafts;
}

}  // namespace

SavedSetUps::SavedSetUps(io::SavedFiles& files, std::filesystem::path prefix, std::string suffix)
    : files_(&files), prefix_(std::move(prefix)), suffix_(std::move(suffix)) {}

std::filesystem::path SavedSetUps::fileOf(const std::string& topic) const {
    return std::filesystem::path(prefix_).concat(topic + suffix_);
}

std::vector<std::string> SavedSetUps::load(const std::string& topic) const {
    return draftsIn(files_->read(fileOf(topic), setUpFormat));
}

void SavedSetUps::resume(const std::string& topic, std::string draft) {
    own_[topic] = std::move(draft);
}

void SavedSetUps::save(const std::string& topic, const std::string& draft) {
    const std::string replaced = std::exchange(own_[topic], draft);
    files_->update(fileOf(topic), setUpFormat, [replaced, draft](const std::string& contents) {
        std::vector<std::string> drafts{draft};
        for (const std::string& other : draftsIn(contents)) {
            if (other == replaced || other == draft) continue;
            // 0.5.0 wrote no mark.
            drafts.push_back(other.starts_with(draftMark) ? other
                                                          : std::string(draftMark) + "0\n" + other);
        }
        return text::join(drafts, "");
    });
}

}  // namespace lockstep::session

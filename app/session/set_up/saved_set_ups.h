// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps each topic's Set up drafts from one launch to the next. A window replaces only the
// draft that it saved or resumed, so two windows keep each other's work.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "io/saved_files.h"

namespace lockstep::session {

class SavedSetUps {
public:
    // Every draft is a script that begins with this.
    static constexpr std::string_view draftMark = "# draft ";

    // A topic's file is `prefix`, the topic's id and `suffix`. `files` must outlive this object.
    SavedSetUps(io::SavedFiles& files, std::filesystem::path prefix, std::string suffix = {});

    // The newest comes first.
    std::vector<std::string> load(const std::string& topic) const;
    // The next save replaces this draft. If it is empty, the next save adds one.
    void resume(const std::string& topic, std::string draft);
    void save(const std::string& topic, const std::string& draft);

private:
    std::filesystem::path fileOf(const std::string& topic) const;

    io::SavedFiles* files_;
    std::filesystem::path prefix_;
    std::string suffix_;
    std::map<std::string, std::string> own_;
};

}  // namespace lockstep::session

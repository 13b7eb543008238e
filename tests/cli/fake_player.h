// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <filesystem>
#include <string>

#include "cli/process.h"

namespace lockstep::testing {

inline std::string fakeStandalonePage(const std::string& lessonsJson) {
    return R"(<html><script type="application/json" id="lessons.json">)" + lessonsJson +
           R"(</script><script>const empty = {"files":[]};</script></html>)";
}

// Writes a minimal browser player to the subfolder "player".
inline void writeFakePlayer(const Folder& folder) {
    const std::string noLessons = R"({"files":[]})";
    std::filesystem::create_directories(folder.path("player/site/assets"));
    folder.write("player/site/index.html", "<html></html>");
    folder.write("player/site/sw.js", "");
    folder.write("player/site/lessons.json", noLessons);
    folder.write("player/site/assets/app-1.js", "first version");
    folder.write("player/standalone.html", fakeStandalonePage(noLessons));
}

}  // namespace lockstep::testing

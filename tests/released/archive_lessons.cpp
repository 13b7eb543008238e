// SPDX-License-Identifier: GPL-3.0-or-later
// Adds this version's lessons to lessons/*/released.txt. Run it from the root of the repository as
// the last step before a release.
#include <iostream>

#include "io/atomic_write.h"
#include "lesson/reader.h"
#include "released/archive.h"
#include "script/recording.h"

int main() {
    using namespace lockstep;
    const Catalog catalog = allTopics();
    const std::string version = script::programVersion();
    std::map<std::filesystem::path, std::string> archives;
    for (const lesson::LessonFile& file : lesson::embeddedLessonFiles()) {
        const lesson::Lesson played = lesson::readLesson(file).lesson;
        std::vector<lesson::Release> releases = lesson::releasesOf(played.meta.id);
        if (!releases.empty() && releases.back().version == version) releases.pop_back();
        releases.push_back(released::describeRelease(version, played, file.text, catalog));
        archives[file.folder / "released.txt"] += released::writeReleases(releases);
    }
    for (const auto& [path, lessons] : archives) {
        if (const auto failure = io::writeFile(path.string(), released::archiveHeader + lessons)) {
            std::cerr << failure->message() << '\n';
            return 1;
        }
    }
}

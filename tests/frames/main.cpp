// SPDX-License-Identifier: GPL-3.0-or-later
// audit_frames FOLDER [FILE or TOPIC...] prints each fault, and saves its picture in FOLDER.
#include <filesystem>
#include <iostream>
#include <span>

#include "base/precondition.h"
#include "frames/sources.h"
#include "io/atomic_write.h"

namespace lockstep::frames {
namespace {

Sources sourcesNamed(std::span<char* const> names) {
    Sources sources;
    const auto addTopic = [&](const std::string& topic) {
        const Sources own = everythingOf(topic);
        sources.insert(sources.end(), own.begin(), own.end());
    };
    for (const std::string name : names)
        topics().find(name) ? addTopic(name) : sources.push_back(fileSource(name));
    for (const auto& topic : topics().topics())
        if (names.empty()) addTopic(topic->info().id);
    return sources;
}

int run(const std::filesystem::path& folder, std::span<char* const> names) {
    std::filesystem::create_directories(folder);
    std::size_t faults = 0;
    std::size_t frames = 0;

    for (const Source& source : sourcesNamed(names)) {
        frames += audit(source, [&](const Frame* frame, const Finding& finding) {
            const std::filesystem::path picture = folder / (std::to_string(++faults) + ".svg");
            std::cout << describe(source, frame, finding);
            if (frame && !io::writeFile(picture.string(), pictureOf(*frame)))
                std::cout << " [" << picture.string() << ']';
            std::cout << '\n' << std::flush;
        });
    }
    std::cout << "Frames checked: " << frames << ". Faults: " << faults << ".\n";
    return faults == 0 ? 0 : 1;
}

}  // namespace
}  // namespace lockstep::frames

int main(int count, char** arguments) {
    if (count < 2) {
        std::cerr << "usage: audit_frames FOLDER [FILE or TOPIC...]\n";
        return 2;
    }
    lockstep::checksPreconditions = true;
    return lockstep::frames::run(arguments[1], {arguments + 2, arguments + count});
}

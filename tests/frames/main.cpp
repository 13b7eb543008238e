// SPDX-License-Identifier: GPL-3.0-or-later
// audit_frames FOLDER [FILE or TOPIC...] prints each fault, and saves its picture in FOLDER.
// A name that ends with a slash selects built-in sources: "scenario/raft/" or "actions/".
#include <filesystem>
#include <iostream>
#include <map>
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
    for (const std::string name : names) {
        if (name.ends_with('/')) {
            for (const std::string& topic : topicIds())
                for (Source& source : everythingOf(topic))
                    if ((source.name + '/').starts_with(name)) sources.push_back(std::move(source));
        } else {
            topics().find(name) ? addTopic(name) : sources.push_back(fileSource(name));
        }
    }
    for (const auto& topic : topics().topics())
        if (names.empty()) addTopic(topic->info().id);
    return sources;
}

int run(const std::filesystem::path& folder, std::span<char* const> names) {
    std::filesystem::create_directories(folder);
    std::size_t faults = 0;
    std::size_t frames = 0;
    std::map<Check, std::size_t> counts;

    for (const Source& source : sourcesNamed(names)) {
        frames += audit(source, [&](const Frame* frame, const Finding& finding) {
            const std::filesystem::path picture = folder / (std::to_string(++faults) + ".svg");
            ++counts[finding.check];
            std::cout << describe(source, frame, finding);
            if (frame && !io::writeFile(picture.string(), pictureOf(*frame)))
                std::cout << " [" << picture.string() << ']';
            std::cout << '\n' << std::flush;
        });
    }
    for (const auto& [check, count] : counts)
        std::cout << nameOf(check) << ": " << count << '\n';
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

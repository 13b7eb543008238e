// SPDX-License-Identifier: GPL-3.0-or-later
#include "catalog/embedded.h"

#include <algorithm>
#include <string>

namespace lockstep {
namespace {

std::string_view find(std::span<const EmbeddedFile> files,
                      std::string_view path) {
    const auto found = std::find_if(
        files.begin(), files.end(),
        [&](const EmbeddedFile& file) { return file.path == path; });
    return found == files.end() ? std::string_view() : found->bytes;
}

}  // namespace

std::string_view embeddedSource(std::string_view path) {
    return find(embeddedSources(), path);
}

std::string_view embeddedLesson(std::string_view path) {
    return find(embeddedLessons(), path);
}

EmbeddedFile sourceOfRule(std::string_view link) {
    const std::size_t hash = std::min(link.find('#'), link.size());
    const std::string file =
        "core/topics/" + std::string(link.substr(0, hash)) + '.';
    const std::string topic = file.substr(0, file.rfind('/') + 1);
    const std::string mark =
        "// [" + std::string(link.substr(std::min(hash + 1, link.size()))) +
        "]\n";
    for (const std::string& start : {file, topic}) {
        for (const EmbeddedFile& source : embeddedSources()) {
            if (source.path.substr(0, start.size()) == start &&
                source.bytes.find(mark) != std::string_view::npos) {
                return source;
            }
        }
    }
    return {};
}

}  // namespace lockstep

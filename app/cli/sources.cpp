// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/sources.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "base/message.h"
#include "cli/console.h"
#include "cli/moments.h"
#include "lesson/course.h"
#include "packs/unpack.h"
#include "script/text.h"

namespace lockstep::cli {
namespace {

LessonSource sourceOfPack(const std::string& argument, lesson::Pack pack) {
    LessonSource source{argument, pack.file.embedded};
    source.lessons = pack.lessons;
    source.practice = pack.practice;
    if (!source.isBuiltIn) source.glossaries = pack.glossaries;
    source.pack = std::move(pack);
    return source;
}

std::optional<LessonSource> sourceOfReading(const std::string& argument,
                                            lesson::PackReading reading) {
    if (reading.errors.empty()) return sourceOfPack(argument, std::move(reading.pack));
    complain(lesson::toText(reading.errors.front()));
    return std::nullopt;
}

std::optional<LessonSource> openZipSource(const std::string& path) {
    std::string error;
    const packs::TemporaryFolder folder = unzipPack(path, error);
    if (!folder) {
        complain(error);
        return std::nullopt;
    }
    auto source = sourceOfReading(path, lesson::readPack(*folder, path));
    if (source) source->temporaryFolder = folder;
    return source;
}

std::optional<LessonSource> openBuiltInSource(const std::string& name) {
    if (auto file = lesson::embeddedLessonFile(name))
        return LessonSource{name, true, {}, {std::move(*file)}};
    if (auto course = lesson::builtInPack(name)) return sourceOfPack(name, std::move(*course));
    for (lesson::LessonFile& file : lesson::embeddedPracticeFiles()) {
        if (file.name == "lessons/" + name + ".md")
            return LessonSource{name, true, {}, {}, {std::move(file)}};
    }
    return std::nullopt;
}

void reportMissingSource(std::string_view command, const std::string& name) {
    if (isUnknownLessonId(command, name)) return;
    std::vector<std::string> topics;
    for (const lesson::Course& course : lesson::embeddedCourses())
        topics.push_back(course.topic);
    complainOf(
        command,
        text::message(
            "no file, folder or built-in course named {name}{hint}",
            {{"name", script::shown(name)},
             {"hint", script::didYouMean(name, topics, "run 'lockstep topics' for a list")}}));
}

}  // namespace

bool isZipPath(const std::string& path) {
    std::error_code ignored;
    return packs::hasZipExtension(path) && !std::filesystem::is_directory(path, ignored);
}

std::shared_ptr<std::filesystem::path> unzipPack(const std::string& path, std::string& error) {
    auto files = readZipFile(path, packs::packExtensions, error);
    return files ? packs::unpackPack(path, std::move(*files), error) : nullptr;
}

std::optional<LessonSource> openSource(std::string_view command, const std::string& argument) {
    if (isZipPath(argument)) return openZipSource(argument);
    if (const auto folder = lesson::packFolderOf(argument))
        return sourceOfReading(argument, lesson::readPack(*folder));
    lesson::OpenedPaths opened = lesson::openPaths({argument});
    const bool hasContent = !opened.lessons.empty() || !opened.practice.empty();
    if (hasContent && opened.unreadable.empty()) {
        return LessonSource{argument,
                            false,
                            {},
                            std::move(opened.lessons),
                            std::move(opened.practice),
                            std::move(opened.glossaries)};
    }
    if (auto builtIn = hasContent ? std::nullopt : openBuiltInSource(argument)) return builtIn;
    std::error_code ignored;
    const std::filesystem::path path(argument);
    if (!path.has_extension() && path.is_relative() && !exists(path, ignored)) {
        reportMissingSource(command, argument);
    } else if (!opened.unreadable.empty()) {
        complain(opened.unreadable.front());
    } else {
        complainOf(command, text::message("{file} is not a lesson; specify a lesson file or a "
                                          "folder of lessons",
                                          {{"file", argument}}));
    }
    return std::nullopt;
}

std::optional<std::vector<LessonSource>> openSources(std::string_view command,
                                                     const std::vector<std::string>& arguments) {
    std::vector<LessonSource> sources;
    for (const std::string& argument : arguments) {
        auto source = openSource(command, argument);
        if (!source) return std::nullopt;
        sources.push_back(std::move(*source));
    }
    return sources;
}

}  // namespace lockstep::cli

// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep publish [LESSON|FOLDER…] -o FOLDER|FILE.zip|FILE.html [--scorm] [--player FOLDER]
#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "base/message.h"
#include "base/text.h"
#include "cli/arguments.h"
#include "cli/console.h"
#include "cli/lesson_check.h"
#include "cli/sources.h"
#include "cli/specs.h"
#include "exporting/zip.h"
#include "io/atomic_write.h"
#include "kernel/suggestion.h"
#include "lesson/reader.h"
#include "platform/platform.h"
#include "publish/site_folder.h"
#include "publish/site_lessons.h"
#include "publish/site_scorm.h"
#include "script/text.h"

namespace lockstep::cli {
namespace {

namespace fs = std::filesystem;

enum class SiteFormat { folder, zip, html, scorm };

struct SiteOutput {
    std::string path;
    SiteFormat format;
};

struct SiteInputs {
    std::vector<LessonSource> opened;  // keeps the files of zipped packs on disk
    publish::SiteSources sources;
    std::vector<std::string> paths;  // the arguments that are not built-in ids
};

int refusePublishing(const std::string& reason) {
    complainOf("publish", reason);
    return unreadable;
}

std::optional<SiteOutput> parseSiteOutput(const std::string& path, bool isScorm) {
    const std::string extension = inSmallLetters(fs::path(path).extension().string());
    if (isScorm) {
        if (extension == ".zip") return SiteOutput{path, SiteFormat::scorm};
        refusePublishing(text::message("a SCORM package is a zip file, not {file}; use -o FILE.zip",
                                       {{"file", script::shown(path)}}));
        return std::nullopt;
    }
    if (extension == ".zip") return SiteOutput{path, SiteFormat::zip};
    if (extension == ".html" || extension == ".htm") return SiteOutput{path, SiteFormat::html};
    // A folder may have a dot in its name, but these were meant as files.
    const auto otherFormats = wordsOf(".7z .gz .md .pdf .pptx .tar .tgz .xz");
    if (!path.empty() && std::count(otherFormats.begin(), otherFormats.end(), extension) == 0)
        return SiteOutput{path, SiteFormat::folder};
    refusePublishing(
        text::message("cannot publish to {file}; give -o a folder, FILE.zip or FILE.html",
                      {{"file", script::shown(path)}}));
    return std::nullopt;
}

std::optional<fs::path> findPlayer(const std::optional<std::string>& given) {
    if (given) {
        if (publish::isPlayer(*given)) return fs::path(*given);
        refusePublishing(
            text::message("{folder} is not a browser player; --player needs a folder that contains "
                          "site/index.html and standalone.html",
                          {{"folder", *given}}));
        return std::nullopt;
    }
    const fs::path program = platform::executablePath();
    // In a checkout, the program is build/release/app/lockstep.
    for (const char* relative : {LOCKSTEP_INSTALLED_PLAYER, "../../web/player"}) {
        fs::path folder = (program.parent_path() / relative).lexically_normal();
        if (!program.empty() && publish::isPlayer(folder)) return folder;
    }
    refusePublishing(
        "the browser player is not installed; install a release package, or run app/package --web "
        "in a source checkout and use --player build/web/player");
    return std::nullopt;
}

std::optional<SiteInputs> openSiteInputs(const std::vector<std::string>& names) {
    auto opened = openSources("publish", names);
    if (!opened) return std::nullopt;
    SiteInputs inputs{std::move(*opened), {}, {}};
    publish::SiteSources& sources = inputs.sources;
    sources.glossaries = lesson::embeddedGlossaries();
    const auto append = [](auto& all, const auto& more) {
        all.insert(all.end(), more.begin(), more.end());
    };
    for (const LessonSource& source : inputs.opened) {
        if (!source.isBuiltIn) inputs.paths.push_back(source.argument);
        if (source.pack) {
            sources.courses.push_back(*source.pack);
            continue;
        }
        append(sources.lessons, source.lessons);
        append(sources.practice, source.practice);
        append(sources.glossaries, source.glossaries);
    }
    if (names.empty() || !sources.lessons.empty() || !sources.courses.empty()) return inputs;
    refusePublishing(text::message(
        "{file} is not a lesson; specify a lesson file, a folder of lessons or a course pack",
        {{"file", names.front()}}));
    return std::nullopt;
}

// Whether `path` is `folder` or lies inside it, after following symbolic links.
bool isWithin(const fs::path& path, const fs::path& folder) {
    std::error_code ignored;
    const auto resolved = [&](const fs::path& one) {
        return fs::weakly_canonical(fs::absolute(one, ignored), ignored);
    };
    const fs::path relative = resolved(path).lexically_relative(resolved(folder));
    return !relative.empty() && *relative.begin() != "..";
}

std::string checkSiteOutput(const SiteOutput& output, const SiteInputs& inputs,
                            const fs::path& player) {
    if (isWithin(output.path, player) || isWithin(player, output.path)) {
        return text::message("{output} overlaps the player in {player}; choose a different -o",
                             {{"output", output.path}, {"player", player.string()}});
    }
    for (const LessonSource& source : inputs.opened) {
        if (source.isBuiltIn) continue;
        for (const lesson::LessonFile& file : source.lessons) {
            if (file.embedded || source.temporaryFolder || !isWithin(file.name, output.path))
                continue;
            return text::message("{output} contains the lesson {file}; choose a different -o",
                                 {{"output", output.path}, {"file", file.name}});
        }
        if (source.pack && isWithin(source.argument, output.path)) {
            return text::message(
                "{output} would replace the course pack {pack}; choose a different -o",
                {{"output", output.path}, {"pack", source.argument}});
        }
    }
    if (output.format == SiteFormat::folder) return publish::checkSiteFolder(output.path);
    const auto error = io::checkWritable(output.path);
    return error ? error->message() : std::string();
}

// The checker compares the ids of files with each other, but it does not see built-in lessons.
bool checkBuiltInIds(const std::vector<lesson::LessonFile>& lessons) {
    std::map<std::string, const lesson::LessonFile*> owners;
    for (const lesson::LessonFile& file : lessons) {
        const std::string id = lesson::readLesson(file).lesson.meta.id;
        const auto [owner, isNew] = owners.try_emplace(id, &file);
        if (isNew) continue;
        const lesson::LessonFile& other = file.embedded ? *owner->second : file;
        return complainOf(
            "publish",
            other.embedded
                ? text::message("the lesson {id} is listed twice; remove one", {{"id", id}})
                : text::message("{file} has the same id as the built-in lesson {id}; publish only "
                                "one of them, or change the id",
                                {{"file", other.name}, {"id", id}}));
    }
    return true;
}

bool checkCourseIds(const std::vector<lesson::Pack>& courses) {
    std::set<std::string> ids;
    for (const lesson::Pack& pack : courses) {
        if (ids.insert(pack.id).second) continue;
        return complainOf(
            "publish", text::message("two courses have the id {id}; publish only one of them, or "
                                     "change the id in course.md",
                                     {{"id", pack.id}}));
    }
    return true;
}

// Returns an error message, which is empty on success.
std::string writeSite(const SiteOutput& output, const fs::path& player,
                      const publish::SiteContent& content, const publish::ScormTitle& title) {
    // Finish the write even after Ctrl+C, so that no temporary files are left behind.
    const platform::StopRequest deferredSignals(platform::quitSignals());
    std::string error;
    std::optional<std::string> bytes;
    if (output.format == SiteFormat::html) {
        bytes = publish::buildStandalonePage(player, content, error);
    } else if (output.format == SiteFormat::scorm) {
        bytes = publish::buildScormPackage(player, content, title, error);
    } else if (auto files = publish::buildSite(player, content, error)) {
        if (output.format == SiteFormat::folder)
            return publish::writeSiteFolder(output.path, *files);
        files->push_back(publish::manifestOf(*files));
        bytes = exporting::zipped(*files);
        if (!bytes) error = "the site is too large for a zip file; publish it to a folder";
    }
    if (!bytes) return error;
    const auto failure = io::writeFile(output.path, *bytes);
    return failure ? failure->message() : std::string();
}

std::string publishedMessage(const SiteOutput& output, std::size_t lessonCount) {
    const char* format = "Published {lessons} to {output}; upload this folder to any web server\n";
    if (output.format == SiteFormat::zip) {
        format = "Published {lessons} to {output}; unzip it on any web server\n";
    } else if (output.format == SiteFormat::scorm) {
        format =
            "Published {lessons} to {output}; add it to your learning platform as a SCORM "
            "package\n";
    } else if (output.format == SiteFormat::html) {
        format = "Published {lessons} to {output}; open this file in a browser, or share it\n";
    }
    const std::string lessons =
        lessonCount == 0 ? "the built-in courses" : text::count(lessonCount, "lesson");
    return text::message(format, {{"lessons", lessons}, {"output", output.path}});
}

}  // namespace

int publishSite(const Words& words) {
    const auto arguments = Arguments::read(words, "publish");
    if (!arguments) return unreadable;
    const auto output =
        parseSiteOutput(arguments->value("-o").value_or(""), arguments->has("--scorm"));
    if (!output) return unreadable;
    const auto player = findPlayer(arguments->value("--player"));
    if (!player) return unreadable;
    const auto inputs = openSiteInputs(arguments->rest());
    if (!inputs) return unreadable;

    // Checking the lessons takes the longest, so every other reason to refuse comes first.
    std::string error = checkSiteOutput(*output, *inputs, *player);
    if (!error.empty()) return refusePublishing(error);
    const publish::SiteSources& sources = inputs->sources;
    const auto content = publish::collectContent(sources, error);
    if (!content) return refusePublishing(error);
    const std::vector<lesson::Lesson> lessons = publish::publishedLessons(sources);
    if (output->format == SiteFormat::scorm) error = publish::checkScormLimits(lessons);
    if (!error.empty()) return refusePublishing(error);
    if (!checkCourseIds(sources.courses)) return failed;
    if (!inputs->paths.empty()) {
        const int status = checkAndReport(inputs->paths, false).exitCode();
        if (status != succeeded) return status;
    }
    if (!checkBuiltInIds(sources.lessons)) return failed;

    error = writeSite(*output, *player, *content, publish::scormTitleOf(sources.courses, lessons));
    if (!error.empty()) return refusePublishing(error);
    Output console;
    console.write(publishedMessage(*output, lessons.size()));
    return console.finish(succeeded);
}

}  // namespace lockstep::cli

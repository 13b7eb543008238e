// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/files.h"

#include <algorithm>
#include <fstream>
#include <set>
#include <system_error>

#include "base/message.h"
#include "catalog/embedded.h"
#include "kernel/suggestion.h"
#include "lesson/limits.h"

namespace lockstep::lesson {

namespace fs = std::filesystem;

namespace {

constexpr std::uintmax_t longestImage = 32 << 20;
constexpr std::size_t mostFiles = 10000;

bool isGlossary(const fs::path& path) {
    return path.filename() == "glossary.md";
}

bool isCourse(const fs::path& path) { return path.filename() == "course.md"; }

bool isSandbox(const fs::path& path) {
    return path.filename() == "sandbox.yaml";
}

bool isLesson(const fs::path& path) {
    return hasLessonEnding(path.string()) && path.stem() != "README" &&
           path.filename() != "misconceptions.md" &&
           path.filename() != "syllabus.md" && !isGlossary(path) &&
           !isCourse(path);
}

// Reads a regular file, but never a pipe or a device, which could be endless.
// It stops one byte past `most`, which is enough for the caller to refuse it.
std::optional<std::string> readAll(const fs::path& path, std::uintmax_t most,
                                   std::string& why) {
    std::error_code error;
    const fs::file_status status = fs::status(path, error);
    if (!fs::exists(status)) {
        why = "no such file";
        return {};
    }
    if (!fs::is_regular_file(status)) {
        why = "not a regular file";
        return {};
    }
    const std::uintmax_t size = std::min(fs::file_size(path, error), most + 1);
    std::ifstream stream(path, std::ios::binary);
    std::string text;
    text.resize(error ? 0 : static_cast<std::size_t>(size));
    stream.read(text.data(), static_cast<std::streamsize>(text.size()));
    if (error || !stream) {
        why = "the file cannot be read";
        return {};
    }
    return text;
}

void openOne(const fs::path& path, OpenedPaths& opened) {
    std::string why;
    auto text = readAll(path, maxLessonBytes, why);
    if (!text) {
        opened.unreadable.push_back(text::message(
            "{path}: {reason}; specify a lesson file or a folder of lessons",
            {{"path", path.string()}, {"reason", why}}));
        return;
    }
    LessonFile file{
        path.string(), std::move(*text), false,
        path.has_parent_path() ? path.parent_path() : fs::path(".")};
    auto& list = isGlossary(path)  ? opened.glossaries
                 : isCourse(path)  ? opened.courses
                 : isSandbox(path) ? opened.sandboxes
                                   : opened.lessons;
    list.push_back(std::move(file));
}

// Links to folders are not followed, so that a walk ends.
void openFolder(const fs::path& folder, OpenedPaths& opened) {
    std::error_code error;
    fs::recursive_directory_iterator walk(folder, error);
    std::vector<fs::path> found;
    while (!error && walk != fs::recursive_directory_iterator() &&
           found.size() <= mostFiles) {
        const fs::path& path = walk->path();
        if (isLesson(path) || isGlossary(path) || isCourse(path) ||
            isSandbox(path)) {
            found.push_back(path);
        }
        walk.increment(error);
    }
    if (error) {
        opened.unreadable.push_back(text::message(
            "{folder}: the folder cannot be read; check its permissions",
            {{"folder", folder.string()}}));
    }
    if (found.size() > mostFiles) {
        opened.unreadable.push_back(
            text::message("{folder}: the folder exceeds the limit of 10,000 "
                          "lesson files; choose a smaller folder",
                          {{"folder", folder.string()}}));
        return;
    }
    std::sort(found.begin(), found.end());
    const auto lessons = std::count_if(found.begin(), found.end(), isLesson);
    if (lessons == 0 && !error) {
        opened.unreadable.push_back(
            text::message("{folder}: no lessons in this folder; lesson files "
                          "have the extension .md",
                          {{"folder", folder.string()}}));
    }
    for (const fs::path& path : found)
        openOne(path, opened);
}

void openGlossaryIn(const fs::path& folder, OpenedPaths& opened) {
    const bool isOpen = std::any_of(
        opened.glossaries.begin(), opened.glossaries.end(),
        [&](const LessonFile& file) { return file.folder == folder; });
    const fs::path path = folder / "glossary.md";
    std::error_code error;
    if (!isOpen && fs::is_regular_file(path, error)) openOne(path, opened);
}

std::vector<LessonFile> embeddedThat(bool (*fits)(const fs::path&)) {
    std::vector<LessonFile> files;
    for (const EmbeddedFile& file : embeddedLessons()) {
        const fs::path path(file.path);
        if (!fits(path)) continue;
        files.push_back(
            {path.string(), std::string(file.bytes), true, path.parent_path()});
    }
    return files;
}

}  // namespace

bool hasLessonEnding(std::string_view path) {
    return inSmallLetters(path).ends_with(".md");
}

std::vector<LessonFile> embeddedLessonFiles() { return embeddedThat(isLesson); }

std::vector<std::string> embeddedLessonIds() {
    std::vector<std::string> ids;
    for (const EmbeddedFile& file : embeddedLessons()) {
        const fs::path path(file.path);
        if (!isLesson(path)) continue;
        ids.push_back(
            (path.parent_path().filename() / path.stem()).generic_string());
    }
    return ids;
}

std::optional<LessonFile> embeddedLessonFile(const std::string& id) {
    const std::string name = "lessons/" + id + ".md";
    const std::string_view text = embeddedLesson(name);
    if (text.data() == nullptr || !isLesson(name)) return std::nullopt;
    return LessonFile{name, std::string(text), true,
                      fs::path(name).parent_path()};
}

std::vector<LessonFile> embeddedGlossaries() {
    return embeddedThat(isGlossary);
}

std::vector<LessonFile> embeddedCourseFiles() { return embeddedThat(isCourse); }

std::vector<LessonFile> embeddedSandboxFiles() {
    return embeddedThat(isSandbox);
}

OpenedPaths openPaths(const std::vector<std::string>& paths) {
    OpenedPaths opened;
    for (const std::string& name : paths) {
        const fs::path path(name);
        std::error_code error;
        if (fs::is_directory(path, error)) {
            openFolder(path, opened);
        } else {
            openOne(path, opened);
        }
    }
    std::set<fs::path> folders;
    for (const LessonFile& lesson : opened.lessons)
        folders.insert(lesson.folder);
    for (const fs::path& folder : folders)
        openGlossaryIn(folder, opened);
    return opened;
}

std::optional<std::string> readImage(const LessonFile& lesson,
                                     const std::string& path,
                                     std::string& why) {
    if (lesson.embedded) {
        const fs::path whole = (lesson.folder / path).lexically_normal();
        const std::string_view bytes = embeddedLesson(whole.string());
        if (bytes.data() != nullptr) return std::string(bytes);
        why = "no such file; put the file in the lesson's folder";
        return {};
    }
    std::error_code error;
    const fs::path folder = fs::weakly_canonical(lesson.folder, error);
    const fs::path whole = fs::weakly_canonical(lesson.folder / path, error);
    const auto [end, rest] =
        std::mismatch(folder.begin(), folder.end(), whole.begin(), whole.end());
    if (error || end != folder.end() || rest == whole.end()) {
        why = "the file is outside the lesson's folder; move it there";
        return {};
    }
    auto bytes = readAll(whole, longestImage, why);
    if (bytes && bytes->size() <= longestImage) return bytes;
    why = bytes ? "the file exceeds the limit of 32 MB; scale it down"
                : text::message("{reason}; put the file in the lesson's folder",
                                {{"reason", why}});
    return {};
}

}  // namespace lockstep::lesson

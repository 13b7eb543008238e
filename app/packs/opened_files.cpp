// SPDX-License-Identifier: GPL-3.0-or-later
#include "packs/opened_files.h"

#include <set>
#include <system_error>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "deck_import/convert.h"
#include "kernel/hash.h"
#include "lesson/images.h"
#include "lesson/limits.h"
#include "lesson/referenced_file.h"
#include "packs/install.h"
#include "packs/selection.h"
#include "packs/templates.h"

namespace lockstep::packs {
namespace {

namespace fs = std::filesystem;

// The lesson, its glossary and its images. Those that were not selected come from the earlier copy,
// so an edited lesson can be opened by itself.
std::vector<ArchiveFile> filesOfLesson(const lesson::LessonFile& file, const fs::path& earlier) {
    std::vector<ArchiveFile> files{{fs::path(file.name).filename().string(), file.text}};
    const std::string source = searchableText(file.text);
    std::set<std::string> taken;
    for (const fs::path& folder : {file.folder, earlier}) {
        std::error_code code;
        for (fs::recursive_directory_iterator at(folder, code), end; !code && at != end;
             at.increment(code)) {
            const std::string path = at->path().lexically_relative(folder).generic_string();
            const bool isUsed = path == "glossary.md" || isImageNamedIn(source, path);
            if (!isUsed || taken.contains(path)) continue;
            lesson::ReferencedFile used =
                lesson::readReferencedFile(folder, path, lesson::maxImageBytes);
            if (!used.isRead()) continue;
            taken.insert(path);
            files.push_back({path, std::move(used.bytes)});
        }
    }
    return files;
}

std::string imageWarning(const session::ShelfLessons& lessons) {
    std::size_t count = 0;
    for (const auto& entry : lessons) {
        lesson::Lesson copy = entry->lesson;
        count += lesson::loadImages(copy, entry->file).size();
    }
    if (count == 0) return {};
    return text::message(
        "{images} cannot be shown. Open the folder that holds both the lesson and its images, "
        "which must be PNG, JPEG or SVG files of at most {limit} MB.",
        {{"images", text::count(count, "image")}, {"limit", lesson::maxImageBytes >> 20}});
}

}  // namespace

std::string withoutFolder(std::string error, const fs::path& folder) {
    const std::string prefix = folder.string() + '/';
    for (auto at = error.find(prefix); at != std::string::npos; at = error.find(prefix, at))
        error.erase(at, prefix.size());
    return error;
}

OpenResult OpenedFiles::open(const fs::path& selection) {
    return openPaths(selection, pathsToOpen(selection), {}, {});
}

OpenResult OpenedFiles::reopenDeck(const fs::path& selection, const std::string& deck,
                                   deck_import::Tool tool, const std::string& topic) {
    return openPaths(selection, {(selection / deck).string()}, tool, topic);
}

OpenResult OpenedFiles::openPaths(const fs::path& selection, const std::vector<std::string>& paths,
                                  std::optional<deck_import::Tool> tool, const std::string& topic) {
    OpenResult result;
    for (const std::string& path : paths) {
        std::string error;
        const OpenedFile file = isPackPath(path) ? openPack(path, error)
                                : deck_import::isDeckFile(path)
                                    ? openDeck(selection, path, tool, topic, error)
                                    : openLesson(path, error);
        if (!error.empty()) {
            result.errors.push_back(withoutFolder(error, selection));
            if (path == selection / "course.md")
                result.advice =
                    "A browser can read only the files that you select. To open a course pack, "
                    "choose its folder or zip file.";
            continue;
        }
        const bool isUpdate = !files_.insert_or_assign(file.key(), file).second;
        result.notice =
            isUpdate || file.kind == OpenedFile::Kind::course
                ? installedNotice(file.title, isUpdate)
                : text::message("Added “{title}” to your files.", {{"title", file.title}});
        // A warning of several lines fits only in the list of files.
        if (!file.warning.empty() && file.warning.find('\n') == std::string::npos)
            result.notice += ' ' + file.warning;
        result.opened.push_back(file);
    }
    if (result.opened.size() > 1)
        result.notice = text::message("Opened {count} files.", {{"count", result.opened.size()}});
    return result;
}

OpenedFile OpenedFiles::openPack(const std::string& path, std::string& error) {
    auto pack = installPack(path, folder_ / "packs", error);
    if (!pack) return {};
    OpenedFile file{OpenedFile::Kind::course, pack->id, pack->course.title, pack->file.folder};
    if (const auto earlier = files_.find(file.key()); earlier != files_.end()) {
        file.hiddenPack = earlier->second.hiddenPack;
    } else if (const session::ShelfCourse* published = shelf_.findCourse(file.id)) {
        file.hiddenPack = published->pack;
    }
    shelf_.addPack(std::move(*pack));
    const session::ShelfCourse& course = *shelf_.findCourse(file.id);
    session::ShelfLessons all = course.lessons;
    all.insert(all.end(), course.lectures.begin(), course.lectures.end());
    file.warning = imageWarning(all);
    return file;
}

OpenedFile OpenedFiles::openDeck(const fs::path& selection, const std::string& path,
                                 std::optional<deck_import::Tool> tool, const std::string& topic,
                                 std::string& error) {
    const fs::path lecture = fs::path(path + ".converted") / fs::path(path).filename();
    std::error_code ignored;
    fs::remove_all(lecture.parent_path(), ignored);
    std::vector<std::string> notices;
    if (!writeTemplate({TemplateKind::lecture, lecture.string(), topic, path, tool}, error,
                       &notices))
        return {};
    OpenedFile file = openLesson(lecture.string(), error);
    file.warning = withoutFolder(text::join(notices, "\n"), fs::path(path).parent_path());
    file.deck = fs::path(path).lexically_relative(selection).generic_string();
    file.tool = tool ? *tool : deck_import::toolOfDeck(path);
    return file;
}

OpenedFile OpenedFiles::openLesson(const std::string& path, std::string& error) {
    const auto original = session::LessonShelf::open(path, error);
    if (!original) return {};
    const lesson::Meta& meta = original->lesson.meta;
    const fs::path folder = folder_ / "lessons" / std::to_string(Digest().add(meta.id).value());
    error = replaceFolder(folder, filesOfLesson(original->file, folder));
    if (!error.empty()) return {};
    const auto copy =
        session::LessonShelf::open((folder / fs::path(path).filename()).string(), error);
    if (!copy) return {};
    shelf_.addOpened(copy);
    return {meta.isLecture ? OpenedFile::Kind::lecture : OpenedFile::Kind::lesson, meta.id,
            meta.title, folder, imageWarning({copy})};
}

std::string OpenedFiles::remove(const std::string& key) {
    const auto entry = files_.extract(key);
    if (!entry) return {};
    const OpenedFile& file = entry.mapped();
    if (file.kind != OpenedFile::Kind::course) {
        shelf_.removeOpened(file.id);
    } else if (file.hiddenPack) {
        shelf_.addPack(*file.hiddenPack);
    } else {
        shelf_.removePack(file.id);
    }
    std::error_code ignored;
    fs::remove_all(file.folder, ignored);
    return removedNotice(file.title);
}

}  // namespace lockstep::packs

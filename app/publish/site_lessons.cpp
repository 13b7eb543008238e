// SPDX-License-Identifier: GPL-3.0-or-later
#include "publish/site_lessons.h"

#include <map>
#include <set>
#include <variant>

#include "base/message.h"
#include "lesson/images.h"
#include "lesson/link.h"
#include "lesson/reader.h"

namespace lockstep::publish {
namespace {

namespace fs = std::filesystem;

// Lists a lesson's images without loading them, so that loading can stop at the size limit.
struct ImageFinder {
    std::set<std::string> paths;

    void operator()(const lesson::Prose& prose) { search(prose.nodes); }
    void operator()(const lesson::Notes& notes) { search(notes.nodes); }
    void operator()(const lesson::Play&) {}
    void operator()(const lesson::Goal& goal) {
        search(goal.text);
        for (const auto& hint : goal.hints)
            search(hint);
    }
    void operator()(const lesson::Ask& ask) {
        for (const auto* nodes : {&ask.text, &ask.hint, &ask.otherwise, &ask.explain})
            search(*nodes);
        for (const lesson::Choice& choice : ask.choices) {
            search(choice.text);
            search(choice.feedback);
        }
    }

    void search(const std::vector<lesson::Node>& nodes) {
        for (const lesson::Node& image : lesson::imagesIn(nodes)) {
            lesson::Faults ignored;
            if (lesson::checkImagePath(image.target, image.place, ignored))
                paths.insert(image.target);
        }
    }
};

std::set<std::string> imagePathsOf(const lesson::LessonFile& file) {
    const lesson::Reading reading = lesson::readLesson(file.name, file.text);
    ImageFinder finder;
    for (const lesson::Page& page : reading.lesson.pages) {
        for (const lesson::Piece& piece : page.pieces)
            std::visit(finder, piece);
    }
    return std::move(finder.paths);
}

// The same for every spelling of a folder. Only built-in folders have a relative path here.
fs::path sourceFolderOf(const lesson::LessonFile& file) {
    std::error_code ignored;
    return file.embedded ? file.folder : fs::canonical(file.folder, ignored);
}

// Each function that adds files returns false after an error.
class LessonCollector {
public:
    explicit LessonCollector(std::string& error) : error_(error) {}

    bool addLesson(const lesson::LessonFile& file) {
        if (!lesson::hasLessonEnding(file.name)) {
            error_ = text::message("{file} is not a lesson; lesson files have the extension .md",
                                   {{"file", file.name}});
            return false;
        }
        directories_.try_emplace(sourceFolderOf(file), std::to_string(directories_.size()));
        return add(file, fs::path(file.name).filename(), file.text);
    }

    bool addGlossary(const lesson::LessonFile& file) {
        return !directories_.contains(sourceFolderOf(file)) || add(file, "glossary.md", file.text);
    }

    bool addImagesOf(const lesson::LessonFile& file) {
        for (const std::string& path : imagePathsOf(file)) {
            if (added_.contains(sitePath(file, path))) continue;
            std::string ignored;
            auto bytes = lesson::readImage(file, path, ignored);
            if (bytes && !add(file, path, std::move(*bytes))) return false;
        }
        return true;
    }

    SiteFiles takeFiles() { return std::move(files_); }

private:
    std::string sitePath(const lesson::LessonFile& owner, const fs::path& name) const {
        return (directories_.at(sourceFolderOf(owner)) / name).lexically_normal().generic_string();
    }

    bool add(const lesson::LessonFile& owner, const fs::path& name, std::string bytes) {
        std::string path = sitePath(owner, name);
        if (!added_.insert(path).second) return true;
        const std::string source = (owner.folder / name).lexically_normal().string();
        if (path.find("..") != std::string::npos) {
            error_ = text::message("{file}: a published file name cannot contain '..'; rename it",
                                   {{"file", source}});
            return false;
        }
        totalBytes_ += bytes.size();
        if (totalBytes_ > maxSiteLessonMegabytes << 20) {
            error_ = text::message(
                "the lessons and their images exceed the limit of {limit} MB at {file}; scale the "
                "images down or publish fewer lessons",
                {{"limit", maxSiteLessonMegabytes}, {"file", source}});
            return false;
        }
        files_.push_back({std::move(path), std::move(bytes)});
        return true;
    }

    std::string& error_;
    std::map<fs::path, fs::path> directories_;  // by source folder
    std::set<std::string> added_;
    SiteFiles files_;
    std::size_t totalBytes_ = 0;
};

}  // namespace

std::optional<SiteFiles> collectLessonFiles(const std::vector<lesson::LessonFile>& lessons,
                                            const std::vector<lesson::LessonFile>& glossaries,
                                            std::string& error) {
    LessonCollector collector(error);
    for (const lesson::LessonFile& file : lessons) {
        if (!collector.addLesson(file)) return std::nullopt;
    }
    for (const lesson::LessonFile& file : glossaries) {
        if (!collector.addGlossary(file)) return std::nullopt;
    }
    for (const lesson::LessonFile& file : lessons) {
        if (!collector.addImagesOf(file)) return std::nullopt;
    }
    return collector.takeFiles();
}

}  // namespace lockstep::publish

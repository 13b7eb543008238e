// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the user's lessons and course packs. src/teach/files/protocol.ts describes the requests.
#include <algorithm>
#include <filesystem>
#include <memory>

#include "authoring/run_lecture.h"
#include "base/text.h"
#include "lesson/reader.h"
#include "packs/install.h"
#include "packs/opened_files.h"
#include "packs/selection.h"
#include "packs/templates.h"
#include "session/library/shelf_text.h"
#include "slides/diagram_check.h"
#include "web/engine/stage.h"
#include "web/teaching/export_files.h"
#include "web/teaching/teaching.h"

namespace lockstep::web {
namespace {

constexpr const char* selectionFolder = "/selected-files";

Json filesToCopyJson(const Json& request) {
    std::vector<packs::SelectedFile> selection;
    for (const Json& file : request.at("files"))
        selection.push_back(
            {file.at("path").get<std::string>(), file.at("size").get<std::uint64_t>()});
    std::string error;
    Json files = Json::array();
    for (const packs::SelectedFile& file : packs::filesToCopy(selection, selectionFolder, error))
        files.push_back({{"path", file.path}, {"size", file.size}});
    return {{"files", files}, {"error", error}};
}

std::string describeOwnCourse(const session::ShelfCourse& course) {
    std::string line = "Course pack";
    if (!course.lessons.empty()) line += " · " + text::count(course.lessons.size(), "lesson");
    if (!course.lectures.empty()) line += " · " + text::count(course.lectures.size(), "lecture");
    return line;
}

std::string describeOwnLesson(const session::ShelfLesson& entry) {
    return std::filesystem::path(entry.file.name).filename().string() + " · " +
           session::durationOf(entry);
}

Json ownFileJson(const packs::OpenedFile& file, const session::LessonShelf& shelf) {
    using Kind = packs::OpenedFile::Kind;
    const bool isCourse = file.kind == Kind::course;
    return {{"key", file.key()},
            {"kind", isCourse                     ? "course"
                     : file.kind == Kind::lecture ? "lecture"
                                                  : "lesson"},
            {"id", file.id},
            {"title", file.title},
            {"line", isCourse ? describeOwnCourse(*shelf.findCourse(file.id))
                              : describeOwnLesson(*shelf.find(file.id))},
            {"warning", file.warning},
            {"removalQuestion", packs::removalQuestion(file.title)}};
}

Json openResultJson(const packs::OpenResult& result, const session::LessonShelf& shelf) {
    Json opened = Json::array();
    for (const packs::OpenedFile& file : result.opened) {
        Json& entry = opened.emplace_back(ownFileJson(file, shelf));
        entry["folder"] = file.folder.string();
        for (const auto& copy : std::filesystem::recursive_directory_iterator(file.folder)) {
            if (copy.is_regular_file())
                entry["paths"].push_back(copy.path().lexically_relative(file.folder).string());
        }
    }
    return {{"opened", opened},
            {"errors", result.errors},
            {"advice", result.advice},
            {"notice", result.notice}};
}

// A starter for each topic of a built-in course, followed by copies of the course's lectures.
Json lectureTemplatesJson(const Context& context) {
    Json groups = Json::array();
    for (const session::ShelfCourse& course : context.shelf.courses()) {
        if (course.pack) continue;
        Json options = Json::array();
        options.push_back(
            {{"id", course.key()}, {"label", course.name() + ": starter with a poll"}});
        for (const std::string& id : course.course.otherTopics) {
            if (const TopicInterface* topic = context.catalog.find(id))
                options.push_back(
                    {{"id", id}, {"label", topic->info().title + ": starter with a poll"}});
        }
        for (const auto& lecture : course.lectures) {
            const lesson::Meta& meta = lecture->lesson.meta;
            options.push_back({{"id", meta.id}, {"label", "Copy of “" + meta.title + "”"}});
        }
        groups.push_back({{"name", course.name()}, {"options", options}});
    }
    return groups;
}

Json newLectureJson(const Json& request) {
    const std::string id = request.at("id");
    const bool isCopy = id.find('/') != std::string::npos;
    std::string name = "my-" + id + ".md";
    std::replace(name.begin(), name.end(), '/', '-');
    std::string error;
    const auto path = packs::writeTemplate(
        {packs::TemplateKind::lecture, "/new/" + name, isCopy ? "" : id, isCopy ? id : ""}, error);
    if (!path) return {{"error", error}};
    return {{"name", name}, {"text", takeExportFile(*path)}};
}

Json lectureOfRunJson(const Timeline& run, const Catalog& catalog) {
    std::string error;
    const std::string lecture = authoring::lectureOfRun(run, catalog, error);
    if (!error.empty()) return {{"error", error}};
    return {{"name", "my-" + run.topic().info().id + "-run.md"}, {"text", lecture}};
}

Json topicReferenceJson(const TopicInfo& topic) {
    Json actions = Json::array();
    const auto add = [](Json& list, const std::string& name, const std::string& meaning) {
        list.push_back({{"name", name}, {"meaning", meaning}});
    };
    for (const VerbSpec& verb : topic.verbs)
        if (!verb.unlisted) add(actions, verb.name + (' ' + verb.arguments), verb.summary);
    add(actions, "step 3", "Plays the next three steps.");
    add(actions, "run 500 ms", "Runs the simulation for this long.");
    if (topic.machines) add(actions, "crash S, restart S", "Crashes or restarts a server.");
    if (topic.network) {
        add(actions, "deliver TYPE FROM->TO, drop TYPE FROM->TO",
            "Delivers or drops the oldest such message. Types: " +
                text::join(topic.messageKinds, ", ") + '.');
        add(actions, "partition S1 S2 | S3, heal", "Splits or restores the network.");
    }
    Json facts = Json::array();
    for (const FactSpec& fact : topic.facts)
        add(facts, fact.name, fact.meaning.text());
    return {{"actions", actions}, {"facts", facts}};
}

// What `lockstep check` reports about the lessons, errors first.
Json checkOwnFileJson(const packs::OpenedFile& file, const Context& context) {
    const lesson::CheckResult result = lesson::check(
        {file.folder.string()}, slides::checkOptions(false, context.catalog, context.figures),
        context.catalog);
    Json lines = Json::array();
    for (const auto* problems : {&result.faults, &result.warnings}) {
        for (lesson::FileFault problem : *problems) {
            problem.fault.message.insert(0, problems == &result.faults ? "error: " : "warning: ");
            lines.push_back(packs::withoutFolder(toText(problem), file.folder));
        }
    }
    return lines;
}

}  // namespace

void addOwnFiles(Extension extension) {
    session::LessonShelf& shelf = extension.context.shelf;
    const auto files = std::make_shared<packs::OpenedFiles>(shelf, "/opened");
    Queries& queries = extension.queries;
    queries["clearSelection"] = [](const Json&) -> Json {
        std::error_code ignored;
        std::filesystem::remove_all(selectionFolder, ignored);
        return selectionFolder;
    };
    queries["lectureTemplates"] = [extension](const Json&) {
        return lectureTemplatesJson(extension.context);
    };
    queries["newLecture"] = [extension](const Json& request) {
        if (request.contains("id")) return newLectureJson(request);
        return lectureOfRunJson(extension.screen->stages().at(0)->shownTimeline(),
                                extension.context.catalog);
    };
    queries["topicReference"] = [extension](const Json& request) {
        const std::string id = request.at("id");
        const auto lecture = lesson::embeddedLessonFile(id);
        const TopicInterface* topic = extension.context.catalog.find(
            lecture ? lesson::readLesson(*lecture).lesson.meta.topic : id);
        return topic ? topicReferenceJson(topic->info()) : Json();
    };
    queries["checkOwnFile"] = [files, extension](const Json& request) {
        const auto found = files->byKey().find(request.at("key").get<std::string>());
        if (found == files->byKey().end()) return Json::array();
        return checkOwnFileJson(found->second, extension.context);
    };
    queries["filesToCopy"] = filesToCopyJson;
    queries["openSelection"] = [files, &shelf](const Json&) {
        return openResultJson(files->open(selectionFolder), shelf);
    };
    queries["ownFiles"] = [files, &shelf](const Json&) {
        Json list = Json::array();
        for (const auto& [key, file] : files->byKey())
            list.push_back(ownFileJson(file, shelf));
        return list;
    };
    queries["removeOwnFile"] = [files](const Json& request) -> Json {
        return files->remove(request.at("key"));
    };
}

}  // namespace lockstep::web

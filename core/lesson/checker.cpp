// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/checker.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "lesson/course_checker.h"
#include "lesson/excellence.h"
#include "lesson/images.h"
#include "lesson/reader.h"
#include "lesson/rehearsal.h"
#include "lesson/sandbox_checker.h"
#include "script/compare.h"
#include "script/text.h"

namespace lockstep::lesson {

namespace {

// A lesson's id is where it lies, so that a link to it finds it.
void checkId(const LessonFile& file, const Lesson& lesson, Faults& faults) {
    const std::string& id = lesson.meta.id;
    std::string path = '/' + file.name;
    if (hasLessonEnding(path)) path.resize(path.size() - 3);
    if (id.empty() || path.ends_with('/' + id)) return;
    const std::size_t slash = id.rfind('/');
    const std::string name =
        slash == std::string::npos ? id : id.substr(slash + 1);
    // A file on its own may lie anywhere; its name says enough.
    if (path.ends_with('/' + name)) return;
    faults.add({1, 1},
               text::message("the file name does not match the id {id}; rename "
                             "the file to {name}.md",
                             {{"id", script::shown(id)}, {"name", name}}));
}

void checkMeta(const LessonFile& file, const Lesson& lesson,
               const Surroundings& around, Faults& faults) {
    checkId(file, lesson, faults);
    const std::string& topic = lesson.meta.topic;
    if (!topic.empty() && !around.catalog.find(topic)) {
        std::vector<std::string> topics;
        for (const auto& known : around.catalog.topics()) {
            topics.push_back(known->info().id);
        }
        faults.add(
            {1, 1},
            text::message(
                "unknown topic {name}{hint}",
                {{"name", script::shown(topic)},
                 {"hint", script::didYouMean(
                              topic, topics,
                              text::message(
                                  "expected {topics}",
                                  {{"topics", text::list(topics, "or")}}))}}));
    }
    for (const std::string& term : lesson.meta.terms) {
        if (around.glossary.find(term)) continue;
        faults.add(lesson.meta.termsPlace, around.glossary.whyNotFound(term));
    }
    for (const std::string& need : lesson.meta.needs) {
        if (around.lessonIds.count(need) > 0) continue;
        faults.add({1, 1},
                   text::message("the prerequisite {id} does not exist; use "
                                 "the id of an existing lesson",
                                 {{"id", script::shown(need)}}));
    }
}

void addGlossary(const LessonFile& file, Surroundings& around,
                 std::vector<FileFault>& told) {
    Faults faults;
    around.glossary.add(Glossary::read(file.text, faults));
    for (const Fault& fault : faults.sorted()) {
        told.push_back({file.name, fault});
    }
}

void checkFile(const LessonFile& file, const Surroundings& around,
               const CheckOptions& options, CheckResult& result) {
    std::vector<Fault> found = checkLesson(file, around, options);
    Faults warnings;
    if (found.empty() && options.checkDiagrams) {
        Faults errors;
        options.checkDiagrams(readLesson(file.name, file.text).lesson, errors,
                              warnings);
        found = errors.sorted();
    }
    for (Fault& fault : found)
        result.faults.push_back({file.name, std::move(fault)});
    for (Fault& fault : warnings.sorted())
        result.warnings.push_back({file.name, std::move(fault)});
}

}  // namespace

Surroundings embeddedSurroundings(const Catalog& catalog) {
    Surroundings around{catalog, embeddedGlossary(), {}};
    for (const LessonFile& file : embeddedLessonFiles()) {
        around.lessonIds.insert(
            readLesson(file.name, file.text).lesson.meta.id);
    }
    return around;
}

std::vector<Fault> checkLesson(const LessonFile& file,
                               const Surroundings& around,
                               const CheckOptions& options) {
    Reading reading = readLesson(file.name, file.text);
    Faults faults;
    for (const Fault& fault : loadImages(reading.lesson, file))
        faults.add(fault.place, fault.message);
    for (const Fault& fault : reading.faults)
        faults.add(fault.place, fault.message);
    const Lesson& lesson = reading.lesson;
    if (lesson.pages.empty()) return faults.sorted();
    checkMeta(file, lesson, around, faults);
    const Observed observed = rehearse(lesson, around, faults);
    if (options.strict) {
        checkExcellence(lesson, observed, around.catalog, faults);
    }
    return faults.sorted();
}

CheckResult check(const std::vector<std::string>& paths,
                  const CheckOptions& options, const Catalog& catalog) {
    OpenedPaths opened;
    if (paths.empty()) {
        opened.lessons = embeddedLessonFiles();
        opened.glossaries = embeddedGlossaries();
        opened.courses = embeddedCourseFiles();
        opened.sandboxes = embeddedSandboxFiles();
    } else {
        opened = openPaths(paths);
    }
    CheckResult result;
    result.unreadable = std::move(opened.unreadable);
    result.lessons = opened.lessons.size();
    Surroundings around = embeddedSurroundings(catalog);
    for (const LessonFile& glossary : opened.glossaries) {
        addGlossary(glossary, around, result.faults);
    }
    checkCourses(opened.courses, catalog, result.faults);
    checkSandboxes(opened.sandboxes, catalog, result.faults);
    KindsByTopic kinds;
    std::map<std::string, std::string> owners;  // id to file
    for (const LessonFile& file : opened.lessons) {
        const Lesson lesson = readLesson(file.name, file.text).lesson;
        addKinds(lesson, kinds);
        const std::string& id = lesson.meta.id;
        around.lessonIds.insert(id);
        const auto [owner, isNew] = owners.try_emplace(id, file.name);
        if (!isNew && !id.empty()) {
            result.faults.push_back(
                {file.name,
                 {{1, 1},
                  text::message(
                      "the id {id} is already used by {owner}; give each "
                      "lesson a unique id",
                      {{"id", script::shown(id)}, {"owner", owner->second}})}});
        }
    }
    if (options.strict) checkVariety(opened.courses, kinds, result.faults);
    for (const LessonFile& file : opened.lessons) {
        checkFile(file, around, options, result);
    }
    return result;
}

}  // namespace lockstep::lesson

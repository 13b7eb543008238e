// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/library/shelf_text.h"

#include <set>

#include "base/message.h"
#include "base/text.h"

namespace lockstep::session {

namespace {

std::string minutesText(int minutes) {
    if (minutes < 100) return text::message("{minutes} min", {{"minutes", minutes}});
    return text::message("{hours} h {minutes} min",
                         {{"hours", minutes / 60}, {"minutes", minutes % 60}});
}

std::string describeCompletion(const lesson::Progress& progress) {
    const FirstTries tries = firstTriesIn(progress);
    if (tries.asked == 0) return "Completed";
    return text::message("Completed · {correct} of {asked} on the first try",
                         {{"correct", tries.correct}, {"asked", tries.asked}});
}

}  // namespace

FirstTries firstTriesIn(const lesson::Progress& progress) {
    FirstTries tries;
    for (const lesson::PieceKey& place : progress.attempted()) {
        ++tries.asked;
        if (progress.attemptsAt(place).isRightFirstTry()) ++tries.correct;
    }
    return tries;
}

std::string durationOf(const ShelfLesson& lesson) {
    return minutesText(lesson.lesson.meta.minutes);
}

std::string lineOf(const ShelfLesson& lesson, const lesson::Progress& progress) {
    const std::size_t pages = lesson.lesson.pages.size();
    if (pages == 0) return durationOf(lesson);  // only its front matter is known
    const std::string status = progress.done ? describeCompletion(progress)
                               : progress.started()
                                   ? text::message("Page {page} of {pages}",
                                                   {{"page", progress.page + 1}, {"pages", pages}})
                                   : text::count(pages, "page");
    return durationOf(lesson) + " · " + status;
}

std::string lineOf(const ShelfCourse& course, int done) {
    std::vector<std::string> parts{text::count(course.lessons.size(), "lesson"),
                                   minutesText(course.minutes())};
    if (done > 0) parts.push_back(text::message("{done} completed", {{"done", done}}));
    return text::join(parts, " · ");
}

std::string needsOf(const ShelfLesson& lesson, const LessonShelf& shelf) {
    std::vector<std::string> titles;
    for (const std::string& id : lesson.lesson.meta.needs) {
        const auto need = shelf.find(id);
        if (!need) continue;
        titles.push_back("“" + need->lesson.meta.title +
                         (shelf.progressOf(*need).done ? "” ✓" : "”"));
    }
    if (titles.empty()) return {};
    return text::message("Builds on {lessons}", {{"lessons", text::join(titles, ", ")}});
}

double shareDone(const ShelfLesson& lesson, const lesson::Progress& progress) {
    if (progress.done) return 1;
    if (!progress.started()) return 0;
    std::set<std::size_t> jumpedOver;
    for (const lesson::AskedMark& asked : lesson.outline.asked) {
        if (!asked.isGoal && asked.place.first < progress.furthest &&
            progress.attemptsAt(asked.place).isEmpty())
            jumpedOver.insert(asked.place.first);
    }
    return static_cast<double>(progress.furthest + 1 - jumpedOver.size()) /
           static_cast<double>(lesson.lesson.pages.size() + 1);
}

CourseProgress progressIn(const ShelfCourse& course, const LessonShelf& shelf) {
    CourseProgress total;
    for (const auto& listed : course.lessons) {
        const lesson::Progress progress = shelf.progressOf(*listed);
        if (!progress.started()) continue;
        total.share += shareDone(*shelf.find(listed->lesson.meta.id), progress);
        if (progress.done) ++total.done;
    }
    if (!course.lessons.empty()) total.share /= static_cast<double>(course.lessons.size());
    return total;
}

std::string lineOf(const lesson::SearchHit& hit, const LessonShelf& shelf) {
    using lesson::SearchKind;
    const bool hasPages = hit.kind == SearchKind::lesson || hit.kind == SearchKind::lecture;
    const auto found = hasPages ? shelf.find(hit.id) : nullptr;
    const ShelfCourse* course =
        found ? shelf.courseOf(found->lesson) : shelf.findCourse(hit.course);
    std::string line = lesson::searchKindLabel(hit.kind);
    if (found) line += " · " + durationOf(*found);
    if (!course) return line;
    return hit.kind == SearchKind::course ? line + " · " + lineOf(*course, 0)
                                          : course->name() + " · " + line;
}

std::vector<std::string> excerptPieces(const lesson::SearchHit& hit) {
    std::vector<std::string> pieces;
    std::size_t done = 0;
    for (const lesson::SearchHit::Highlight& highlight : hit.highlights) {
        pieces.push_back(hit.excerpt.substr(done, highlight.start - done));
        pieces.push_back(hit.excerpt.substr(highlight.start, highlight.size));
        done = highlight.start + highlight.size;
    }
    pieces.push_back(hit.excerpt.substr(done));
    return pieces;
}

}  // namespace lockstep::session

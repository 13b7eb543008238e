// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/study/set_list.h"

#include <algorithm>
#include <array>
#include <chrono>

#include "base/message.h"
#include "base/text.h"
#include "session/study/set_store.h"
#include "session/study/study_summary.h"

namespace lockstep::session {

namespace {

// Empty if the day is unknown, or if the clock must have been wrong.
std::string describeSetDay(lesson::Day day, lesson::Day today) {
    constexpr std::array months{"January",   "February", "March",    "April",
                                "May",       "June",     "July",     "August",
                                "September", "October",  "November", "December"};
    if (day == 0 || day > today) return {};
    if (today - day <= 1) return day == today ? "Today" : "Yesterday";
    const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
    return text::message("{month} {day}, {year}",
                         {{"month", months.at(static_cast<unsigned>(date.month()) - 1)},
                          {"day", static_cast<unsigned>(date.day())},
                          {"year", static_cast<int>(date.year())}});
}

std::string describeSubject(const SkillBook& book, const ProblemSet& set) {
    constexpr std::size_t maxNamed = 2;
    if (const exercises::Role* role = set.isRole ? findRole(set.target) : nullptr)
        return role->title;
    if (!set.target.empty() && !set.entries.front().skillText.empty())
        return set.entries.front().skillText;
    if (set.courses.size() > maxNamed) return text::count(set.courses.size(), "course");
    std::vector<std::string> names;
    for (const std::string& key : set.courses) {
        const ShelfCourse* course = book.shelf().findCourse(key);
        names.push_back(course ? course->name() : key == separateLessonsKey ? "Your lessons" : key);
    }
    return text::list(names, "and");
}

SetRow rowOfSet(const SkillBook& book, const ProblemSet& set) {
    const char* title =
        set.isExam ? "Unfinished exam: {subject}" : "Unfinished practice: {subject}";
    if (set.isFinished) title = set.isExam ? "Exam: {subject}" : "Practice: {subject}";
    SetRow row{text::message(title, {{"subject", describeSubject(book, set)}}), {}, set.action()};
    std::vector<std::string> details;
    if (set.isFinished) {
        details = {describeResult(set)};
        row.open.label = "View results";
    } else {
        details = {text::message("Problem {number} of {count}",
                                 {{"number", set.current + 1}, {"count", set.plannedCount()}}),
                   describeTimeLeft(set)};
        row.open.label = set.isExam ? "Resume exam" : "Resume practice";
    }
    details.push_back(describeSetDay(set.day, book.today()));
    std::erase(details, "");
    row.detail = text::join(details, " · ");
    return row;
}

std::vector<SetRow> recentRowsOf(const SkillBook& book, const std::vector<ProblemSet>& sets,
                                 const std::string& course) {
    // The exam dialog lists all exams, and starting the same practice again resumes it.
    std::size_t examsLeft = 2;
    std::size_t practiceLeft = 1;
    bool hasSeenResults = false;
    const auto isMistake = [](const SetEntry& one) {
        return one.isSubmitted && one.creditPercent < 100;
    };
    std::vector<SetRow> rows;
    for (const ProblemSet& set : sets) {
        if (!set.covers(course)) continue;
        std::size_t& left = set.isExam ? examsLeft : practiceLeft;
        if (!set.isFinished && left > 0 && (set.isExam || set.hasWork())) {
            --left;
            rows.push_back(rowOfSet(book, set));
        } else if (set.isFinished && !hasSeenResults) {
            hasSeenResults = true;
            if (set.day != book.today() ||
                std::none_of(set.entries.begin(), set.entries.end(), isMistake))
                continue;
            rows.push_back(rowOfSet(book, set));
            rows.back().open.label = "Review mistakes";
        }
    }
    return rows;
}

}  // namespace

ExamHistory listExams(const SkillBook& book, const std::string& course) {
    std::vector<ProblemSet> sets = listSets(book.shelf());
    std::stable_partition(sets.begin(), sets.end(), [&](const ProblemSet& set) {
        return !set.isFinished && set.covers(course);
    });
    ExamHistory history;
    for (const ProblemSet& set : sets)
        if (set.isExam)
            (set.isFinished ? history.finished : history.unfinished).push_back(rowOfSet(book, set));
    return history;
}

std::vector<SetRow> listRecentSets(const SkillBook& book, const std::string& course) {
    return recentRowsOf(book, listSets(book.shelf()), course);
}

std::shared_ptr<const ShelfLesson> findLatestLesson(const LessonShelf& shelf) {
    std::shared_ptr<const ShelfLesson> latest;
    for (const auto& one : shelf.startedLessons()) {
        const bool isLater = !latest || shelf.lastOpened(*one) >= shelf.lastOpened(*latest);
        if (isLater && shelf.progressOf(*one).started()) latest = one;
    }
    return latest;
}

std::optional<SetRow> takeSetToContinue(const LessonShelf& shelf, std::vector<SetRow>& recent) {
    auto latest = recent.end();
    auto latestTime = std::filesystem::file_time_type::min();
    for (auto row = recent.begin(); row != recent.end(); ++row) {
        const std::optional<ProblemSet> set = findSet(shelf, row->open);
        if (!set || set->isFinished || lastSaved(shelf, *set) <= latestTime) continue;
        latest = row;
        latestTime = lastSaved(shelf, *set);
    }
    if (latest == recent.end()) return std::nullopt;
    const auto lastLesson = findLatestLesson(shelf);
    if (lastLesson && shelf.lastOpened(*lastLesson) > latestTime) return std::nullopt;
    SetRow row = std::move(*latest);
    recent.erase(latest);
    return row;
}

void addSavedSets(const SkillBook& book, CourseStudy& study) {
    const std::vector<ProblemSet> sets = listSets(book.shelf());
    study.recent = recentRowsOf(book, sets, study.key);
    for (const bool isExam : {true, false}) {
        const auto last = std::find_if(sets.begin(), sets.end(), [&](const ProblemSet& set) {
            return set.isExam == isExam && set.isFinished && set.covers(study.key);
        });
        const auto isLast = [&](const SetRow& row) { return row.open.setId == last->id; };
        if (last == sets.end() || std::any_of(study.recent.begin(), study.recent.end(), isLast))
            continue;
        study.others.push_back(last->action());
        study.others.back().label = isExam ? "Last exam’s results" : "Last practice results";
    }
}

}  // namespace lockstep::session

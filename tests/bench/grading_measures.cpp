// SPDX-License-Identifier: GPL-3.0-or-later
#include <string>
#include <vector>

#include "base/text.h"
#include "core_measures.h"
#include "grading/class_summary.h"
#include "grading/gradebook.h"
#include "grading/simulated_student.h"
#include "lesson/pack.h"

namespace lockstep::bench {

Row gradingAClass() {
    const Catalog catalog = allTopics();
    const auto openCourse = [&] {
        grading::Grader grader(catalog);
        const lesson::Pack course = lesson::builtInPack("raft").value_or(lesson::Pack());
        for (const lesson::LessonFile& file : course.lessons)
            grader.addLesson(file);
        return grader;
    };
    const grading::Grader keys = openCourse();
    std::vector<grading::Submission> students(120);
    for (const grading::GradedLesson& graded : keys.lessons()) {
        const lesson::Progress perfect = testing::perfectProgress(graded, catalog);
        for (std::size_t at = 0; at < students.size(); ++at) {
            students[at].student.name = "Student " + std::to_string(at);
            students[at].lessons.push_back({graded.outline, testing::variedProgress(perfect, at)});
        }
    }
    std::vector<std::string> files;
    files.reserve(students.size());
    for (const grading::Submission& student : students)
        files.push_back(grading::writeResults(student));

    const double began = processorSeconds();
    grading::Grader grader = openCourse();
    grading::Gradebook gradebook(grader);
    for (const std::string& file : files)
        gradebook.addFile("results.txt", file);
    const auto entries = gradebook.finish();
    grading::gradesCsv(grader.lessons(), entries, {});
    grading::classSummary(grader.lessons(), entries);
    return {"Grading 120 results files for the Raft course",
            processorSeconds() - began,
            Wanted::below,
            5,
            "s",
            text::count(entries.size(), "student") + ", " +
                text::count(grader.lessons().size(), "lesson")};
}

}  // namespace lockstep::bench

// SPDX-License-Identifier: GPL-3.0-or-later
// Several windows on one progress folder. A window that is no longer used has in effect crashed.
#pragma once

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <list>
#include <string>

#include "session/study/set_list.h"
#include "study/student.h"
#include "support/paths.h"

namespace lockstep::session {

class StudyWindows : public ::testing::Test {
protected:
    using Kind = StudyAction::Kind;

    Student& launch() { return windows_.emplace_back(1); }
    // Its changes reach the disk at shelf.files().finish().
    Student& launchWithSlowDisk() { return windows_.emplace_back(1, heldFiles()); }
    Student& otherDevice() { return windows_.emplace_back(2); }

    void write(const std::string& name, const std::string& contents) {
        std::filesystem::create_directories((first.folder / name).parent_path());
        std::ofstream(first.folder / name, std::ios::binary) << contents;
    }
    std::string read(const std::string& name) const {
        return testing::readFile(first.folder / name);
    }
    // In the progress folder of release 0.6.0.
    static std::string released(const std::string& name) {
        return testing::readFile(testing::sourceFolder() / "tests/compat/0.6.0/home/progress" /
                                 name);
    }

    static void answer(Student& student, bool isCorrect = true) {
        student.page.skipAnimation();
        student.submit(isCorrect ? student.solution() : student.mistake());
        if (!student.study.set().isExam) student.page.advance();
    }
    static void finishExam(Student& student) { student.study.start({Kind::finishExam}, 0); }
    static std::size_t countAnswers(Student& student) {
        std::size_t count = 0;
        for (const SkillProgress& skill : student.book.skillsOfAll(student.book.startedCourses()))
            count += skill.history.size();
        return count;
    }
    static void skipTo(Student& student, lesson::AskKind kind) {
        while (student.study.problem() && student.study.problem()->ask().kind != kind) {
            student.page.skipAnimation();
            student.page.reveal();
            student.page.skipAnimation();
            student.page.advance();
        }
        ASSERT_TRUE(student.study.problem());
        student.page.skipAnimation();
    }

private:
    std::list<Student> windows_;

protected:
    Student& first = launch();
};

}  // namespace lockstep::session

// SPDX-License-Identifier: GPL-3.0-or-later
// A simulated student, who answers through the same controllers as a front end.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "exercises/checking.h"
#include "practice/functions.h"
#include "session/study/study_controller.h"
#include "session/study/study_plan.h"

namespace lockstep::session {

// Writes only when the test waits for it. That spares a long test the disk, and lets two windows
// change a file without seeing each other.
class HeldWorker final : public io::SavedFiles::Worker {
public:
    void start(io::SavedFiles::Task work, io::SavedFiles::Task done) override {
        work_ = std::move(work);
        done_ = std::move(done);
    }
    void wait() override {
        std::exchange(work_, {})();
        std::exchange(done_, {})();
    }
    std::shared_ptr<void> lock(const std::filesystem::path&) override { return nullptr; }

private:
    io::SavedFiles::Task work_;
    io::SavedFiles::Task done_;
};

inline std::shared_ptr<io::SavedFiles> heldFiles() {
    return std::make_shared<io::SavedFiles>(std::make_unique<HeldWorker>());
}

class Student {
public:
    // Students with the same seed share their progress folder, like two windows.
    explicit Student(std::uint64_t seed, std::shared_ptr<io::SavedFiles> files = nullptr)
        : folder(std::filesystem::temp_directory_path() /
                 ("lockstep-student-" + std::to_string(getpid()) + '-' + std::to_string(seed))),
          random(seed),
          shelf(folder, std::move(files), LessonShelf::Listing::frontMatter) {}
    Student(const Student&) = delete;
    Student& operator=(const Student&) = delete;
    ~Student() {
        for (const std::filesystem::path& file : shelf.files().list(folder))
            shelf.files().discardUnsaved(file);
        shelf.files().finish();
        std::error_code ignored;
        std::filesystem::remove_all(folder, ignored);
    }

    lesson::Answer solution() const {
        const lesson::Ask& ask = study.problem()->ask();
        const lesson::AnswerKey& key = study.problem()->key;
        if (key.sheet) return {{}, encode(*key.sheet, solutionOf(*key.sheet))};
        if (ask.kind == lesson::AskKind::number) return {{}, key.value};
        if (ask.kind == lesson::AskKind::order) return {key.order, {}};
        for (const lesson::Target& target : page.task().targets())
            if (grade(ask, key, {{}, target.name}).right) return {{}, target.name};
        lesson::Answer answer;
        for (std::size_t at = 0; at < key.right.size(); ++at)
            if (key.right[at]) answer.picked.push_back(at);
        return answer;
    }

    // Picks among the options, and types small numbers, which are the most common answers.
    lesson::Answer guess() {
        const lesson::Ask& ask = study.problem()->ask();
        if (const auto& sheet = study.problem()->key.sheet) {
            exercises::Values values;
            for (const exercises::Item& item : sheet->items) {
                values.push_back(std::to_string(random.below(8)));
                if (!item.options.empty())
                    values.back() = item.options[random.below(item.options.size())].value;
                if (sheet->isMarking) values.back() = random.below(2) == 0 ? "yes" : "";
            }
            return {{}, encode(*sheet, values)};
        }
        if (ask.kind == lesson::AskKind::number) return {{}, std::to_string(random.below(8))};
        const std::vector<lesson::Target>& targets = page.task().targets();
        if (!targets.empty()) return {{}, targets[random.below(targets.size())].name};
        std::vector<std::size_t> order = practice::permutation(ask.choices.size(), random);
        if (ask.kind != lesson::AskKind::order)
            order.resize(ask.kind == lesson::AskKind::some ? 1 + random.below(order.size()) : 1);
        return {order, {}};
    }

    lesson::Answer mistake() {
        lesson::Answer answer = guess();
        while (study.problem()->creditFor(toText(answer)) == 1)
            answer = guess();
        return answer;
    }

    void enter(const lesson::Answer& answer) {
        if (const auto work = page.task().work()) {
            const exercises::Values values = decode(*work->sheet, answer.typed);
            for (std::size_t at = 0; at < values.size(); ++at)
                page.setValue(at, work->sheet->isMarking && values[at] != "yes" ? "" : values[at]);
            return page.pick(TaskState::noItems);
        }
        if (study.problem()->ask().kind == lesson::AskKind::number) page.type(answer.typed);
        for (const std::size_t choice : answer.picked)
            page.pick(choice);
        for (const lesson::Target& target : page.task().targets())
            if (target.name == answer.typed) page.pickItem(target.mark);
    }

    // Stays on the feedback, unless this is an exam.
    void submit(const lesson::Answer& answer) {
        asked.push_back(study.entry());
        enter(answer);
        page.submit();
        page.reveal();
        page.skipAnimation();
    }

    // The answer of a student who follows a wrong rule, and makes no other mistake.
    lesson::Answer followRule(const std::string& rule) const {
        const practice::Problem& problem = *study.problem();
        const auto wrong = problem.wrongAnswers.find(rule);
        return wrong == problem.wrongAnswers.end() ? solution()
                                                   : answerFrom(problem.ask(), wrong->second);
    }

    bool seesRefutation() const { return study.showsPage() && !study.problem(); }
    void skipRefutation() {
        while (seesRefutation())
            page.advance();
    }

    // Stops at the results, or at the refutation of a wrong rule.
    void answerAll(const std::function<lesson::Answer()>& choose) {
        skipRefutation();
        while (study.problem()) {
            page.skipAnimation();
            submit(choose());
            if (!page.defersFeedback()) page.advance();
        }
        if (!seesRefutation()) study.start({StudyAction::Kind::finishExam}, 0);
    }

    void completeLesson(const std::string& id, bool isCorrect) {
        const auto shown = shelf.find(id);
        lesson::Progress before;
        lesson::Progress progress;
        progress.done = true;
        for (const lesson::AskedMark& task : shown->outline.asked) {
            if (task.isGoal) continue;
            progress.submit(
                task.place,
                {isCorrect ? lesson::AnswerState::right : lesson::AnswerState::wrong, "0", {}});
        }
        shelf.keep(*shown, before, progress);
    }

    std::vector<std::string> skillsIn(const std::string& course, practice::SkillState state) {
        std::vector<std::string> ids;
        for (const SkillProgress& skill : book.skillsOf(course))
            if (skill.mastery.state == state) ids.push_back(skill.skill.id);
        return ids;
    }

    const std::filesystem::path folder;
    Random random;
    lesson::Day today = 21000;
    const Catalog catalog = allTopics();
    LessonShelf shelf;
    SkillBook book{shelf, [this] { return today; }};
    Simulation simulation{catalog};
    PageController page{simulation, [] { return true; }};
    StudyController study{page, book};
    std::vector<SetEntry> asked;
};

}  // namespace lockstep::session

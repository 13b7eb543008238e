// SPDX-License-Identifier: GPL-3.0-or-later
#include "saving/editing_window.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <QMessageBox>
#include <QTest>
#include <functional>
#include <iostream>
#include <map>

#include "base/text.h"
#include "exercises/checking.h"
#include "session/study/set_store.h"
#include "session/study/skill_log.h"
#include "window/author/author.h"
#include "window/author/editor.h"
#include "window/builder/builder_page.h"
#include "window/builder/figure_screens.h"
#include "window/compare/compare_mode.h"
#include "window/lesson/page.h"
#include "window/lesson/panel.h"
#include "window/main_window.h"
#include "window/runs/last_runs.h"
#include "window/study/page.h"

namespace lockstep::testing {

namespace {

using namespace Qt::StringLiterals;

// Each edit adds to the newest version of its document, so all earlier words must survive it. It
// returns what the saved document must then contain.
class EditingWindow {
public:
    EditingWindow(std::size_t side, std::uint64_t seed) : side_(side), random_(seed) {
        window_.look().setReducedMotion(true);
        window_.lastRuns().begin({});
    }

    std::string edit(const std::string& kind, const std::string& word) {
        using Edit = std::string (EditingWindow::*)(const std::string&);
        const std::map<std::string, Edit> edits{{"run", &EditingWindow::editRun},
                                                {"figure", &EditingWindow::editFigure},
                                                {"lecture", &EditingWindow::editLecture},
                                                {"comparison", &EditingWindow::editComparison},
                                                {"lesson", &EditingWindow::editLesson},
                                                {"skill", &EditingWindow::editSkill},
                                                {"exam", &EditingWindow::editExam},
                                                {"practice", &EditingWindow::editPractice}};
        std::string proof = std::invoke(edits.at(kind), this, word);
        EXPECT_FALSE(files().flush());
        EXPECT_THAT(files().takeReports(), ::testing::IsEmpty());
        return proof;
    }

private:
    io::SavedFiles& files() { return *window_.session().savedFiles(); }
    session::LessonShelf& shelf() { return window_.lessonPanel().shelf(); }
    session::StudyController& study() { return window_.studyPage().controller(); }
    void resume(const char* topic) {
        window_.author().suspend();
        window_.goHome();
        window_.startTopic(*catalog_.find(topic));
        EXPECT_TRUE(
            QTest::qWaitFor([&] { return !window_.lastRuns().keeper().opening().isCatchingUp(); }));
    }

    std::string editRun(const std::string& word) {
        resume("raft");
        EXPECT_EQ(window_.session().act(QString::fromStdString("request S1 " + word + "=1")),
                  QString());
        window_.lastRuns().keeper().keep();
        return word;
    }

    std::string editFigure(const std::string& word) {
        const auto saved = window::figureDrafts(files()).listFiles();
        window::FigureScreens& screens = window_.figureScreens();
        // The other window may have replaced the draft since it was listed.
        if (saved.empty() || !screens.open({{}, QString::fromStdString(saved.front().string())})) {
            EXPECT_TRUE(screens.open({"raft/figure-8-logs"}));
        }
        window::BuilderPage& page = *screens.builderPage();
        page.controller().edit([&](builder::Document& figure) { figure.altText += ' ' + word; });
        page.files().autosave();
        return word;
    }

    std::string editLecture(const std::string& word) {
        window::Author& author = window_.author();
        if (!author.hasDocument()) {
            author.offerRecovery();
            for (QMessageBox* offer : window_.findChildren<QMessageBox*>())
                offer->defaultButton()->click();
        }
        if (!author.hasDocument()) {
            resume("paxos");
            author.addStop();
        }
        EXPECT_TRUE(author.editor().apply([&](authoring::Document& lecture) {
            return lecture.setNotes(0, text::join(lecture.stop(0).notes, " ") + ' ' + word);
        }));
        author.keepNow();
        return word;
    }

    std::string editComparison(const std::string& word) {
        resume("ring");
        window_.compareMode().enter();
        EXPECT_EQ(window_.compareMode().controller().edit(
                      [&](experiment::Experiment& next) { next.description += ' ' + word; }),
                  "");
        return word;
    }

    std::string editLesson(const std::string& word) {
        const auto shown = shelf().find(editedLesson);
        lesson::Progress before = shelf().progressOf(*shown);
        lesson::Progress progress = before;
        std::vector<lesson::PieceKey> questions;
        for (const lesson::AskedMark& task : shown->outline.asked)
            if (!task.isGoal) questions.push_back(task.place);
        const lesson::PieceKey place = questions.at(side_);
        const std::string note = progress.answers[place].note + ' ' + word;
        progress.submit(place, {lesson::AnswerState::wrong, "0", {}});
        progress.answers[place].note = note;
        EXPECT_EQ(shelf().keep(*shown, before, progress), "");
        return word;
    }

    std::string editSkill(const std::string& word) {
        const lesson::Day today = window_.studyPage().book().today();
        appendEvidence(shelf(), editedSkill,
                       {{.day = today, .source = "competing-candidates", .id = word}}, today);
        return word;
    }

    void enterAnswer() {
        session::PageController& page = window_.studyPage().page().controller();
        page.skipAnimation();
        while (page.screen() != session::PageController::Screen::question) {
            page.advance();
            page.skipAnimation();
        }
        if (const auto work = page.task().work()) {
            const exercises::Values values = solutionOf(*work->sheet);
            for (std::size_t at = 0; at < values.size(); ++at)
                page.setValue(at, work->sheet->isMarking && values[at] != "yes" ? "" : values[at]);
            page.pick(session::TaskState::noItems);
        } else if (study().problem()->ask().kind == lesson::AskKind::number) {
            page.type("7");
        } else if (!page.task().hasAnswer()) {
            page.pick(0);
        }
    }

    std::string editExam(const std::string& /*word*/) {
        constexpr std::size_t problemsPerWindow = 3;
        study().start({session::StudyAction::Kind::openExam, "raft"}, random_.next());
        const std::size_t index = 2 * random_.below(problemsPerWindow) + side_;
        study().explain(index);
        enterAnswer();
        EXPECT_TRUE(study().entry().hasWork());
        return fmt::format("{}/{}/draft", study().set().id, index);
    }

    std::string editPractice(const std::string& /*word*/) {
        session::PageController& page = window_.studyPage().page().controller();
        study().start({session::StudyAction::Kind::role, {}, "paxos/acceptor"}, random_.next());
        while (study().problem() && study().entry().isSubmitted) {
            page.reveal();
            page.skipAnimation();
            page.advance();
        }
        if (!study().problem()) return editPractice({});
        enterAnswer();
        page.submit();
        page.reveal();
        EXPECT_GT(study().set().countSubmitted(), 0U);
        return fmt::format("{}/{}/submitted", study().set().id, study().set().countSubmitted());
    }

    const Catalog catalog_ = allTopics();
    const figures::FigureCatalog figures_ = figures::allFigures();
    window::MainWindow window_{catalog_, figures_};
    std::size_t side_;
    Random random_;
};

}  // namespace

void editDocuments(std::size_t side, std::uint64_t seed) {
    EditingWindow window(side, seed);
    for (std::string kind, word; std::cin >> kind >> word;) {
        const std::string proof = window.edit(kind, word);
        std::cout << "saved " << kind << ' ' << proof << '\n' << std::flush;
    }
}

}  // namespace lockstep::testing

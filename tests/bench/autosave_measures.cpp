// SPDX-License-Identifier: GPL-3.0-or-later
#include "autosave_measures.h"

#include <QElapsedTimer>
#include <QTemporaryDir>
#include <algorithm>

#include "builder/gallery.h"
#include "session/compare/compare_controller.h"
#include "session/compare/comparison_drafts.h"
#include "session/study/set_store.h"
#include "session/study/skill_log.h"
#include "window/author/author.h"
#include "window/author/editor.h"
#include "window/builder/builder_page.h"
#include "window/builder/figure_screens.h"
#include "window/lesson/panel.h"
#include "window/main_window.h"
#include "window/runs/last_runs.h"
#include "window/study/page.h"

namespace lockstep::bench {
namespace {

// Elapsed time, because waiting for the disk or a lock would delay a frame too.
class AutosaveTimer {
public:
    explicit AutosaveTimer(window::MainWindow& window) : files_(*window.session().savedFiles()) {}

    void time(const std::function<void()>& autosave) {
        files_.finish();
        QElapsedTimer elapsed;
        elapsed.start();
        autosave();
        slowestMs_ = std::max(slowestMs_, static_cast<double>(elapsed.nsecsElapsed()) / 1e6);
        ++count_;
    }
    void repeat(const std::function<void(int)>& edit, const std::function<void()>& autosave) {
        constexpr int repetitions = 20;
        for (int number = 0; number < repetitions; ++number) {
            edit(number);
            time(autosave);
        }
    }
    void addRow(const std::string& what) {
        constexpr double targetMs = 4;
        rows.push_back({"Autosave: " + what, std::exchange(slowestMs_, 0), Wanted::below, targetMs,
                        "ms", "the slowest of " + std::to_string(std::exchange(count_, 0))});
    }

    std::vector<Row> rows;

private:
    io::SavedFiles& files_;
    double slowestMs_ = 0;
    int count_ = 0;
};

void timeDocuments(window::MainWindow& window, AutosaveTimer& timer) {
    window.startTopic(*window.catalog().find("raft"), false);
    session::Run& run = window.session().run();
    run.act("crash S2");
    run.change([](Timeline& timeline) { timeline.runUntil(std::chrono::minutes(5)); });
    timer.repeat([&](int) { run.step(); }, [&] { window.lastRuns().keeper().keep(); });
    timer.addRow("a Raft run of five minutes");

    window.author().edit(lesson::embeddedLessonFile("raft/full-lecture").value(), 0);
    timer.repeat(
        [&](int number) {
            window.author().editor().apply([&](authoring::Document& lecture) {
                return lecture.setNotes(0, std::to_string(number));
            });
        },
        [&] { window.author().keepNow(); });
    timer.addRow("the Raft lecture");
    window.author().suspend();

    for (const builder::GalleryEntry& entry : builder::gallery()) {
        window.figureScreens().open({entry.id});
        window::BuilderPage& page = *window.figureScreens().builderPage();
        page.controller().edit([](builder::Document& figure) { figure.title += '!'; });
        timer.time([&] { page.files().autosave(); });
    }
    timer.addRow("each figure of the gallery");

    window.startTopic(*window.catalog().find("balance"), false);
    // A controller without a page, so that the time does not include drawing the lanes again.
    const QTemporaryDir folder;
    session::CompareController comparison(window.catalog());
    comparison.autosaveIn(
        session::comparisonDrafts(*window.session().savedFiles(), folder.path().toStdWString()));
    comparison.openRun(window.session().timeline());
    timer.repeat([](int) {}, [&] { comparison.edit([](auto& next) { next.description += '!'; }); });
    window.session().savedFiles()->finish();
    timer.addRow("a comparison");
}

void timeProgress(window::MainWindow& window, AutosaveTimer& timer) {
    const session::LessonShelf& shelf = window.lessonPanel().shelf();
    const auto shown = shelf.find("raft/election");
    lesson::Progress before;
    lesson::Progress progress;
    timer.repeat([&](int) { progress.submit(shown->outline.asked.front().place, {}); },
                 [&] { shelf.keep(*shown, before, progress); });
    timer.addRow("a lesson's progress");

    constexpr int answersPerYear = 365;
    session::SkillBook& book = window.studyPage().book();
    int answers = 0;
    const auto answer = [&] {
        const practice::Evidence evidence{
            .day = book.today(), .source = "votes", .id = std::to_string(++answers)};
        appendEvidence(shelf, "raft/count-votes", {evidence}, book.today());
    };
    while (answers < answersPerYear)
        answer();
    timer.repeat([](int) {}, answer);
    timer.addRow("a skill with a year of answers");

    Random random;
    session::ProblemSet exam =
        createExam(book, {.courses = {"raft"}, .length = session::ExamLength::thorough}, random);
    timer.repeat([&](int number) { exam.moveTo(static_cast<std::size_t>(number % 2)); },
                 [&] { saveSet(shelf, exam); });
    timer.addRow("an exam or practice set");
}

}  // namespace

std::vector<Row> autosaveDelays(const Catalog& catalog, const figures::FigureCatalog& figures) {
    window::MainWindow window(catalog, figures);
    window.lastRuns().begin({});
    AutosaveTimer timer(window);
    timeDocuments(window, timer);
    timeProgress(window, timer);
    return timer.rows;
}

}  // namespace lockstep::bench

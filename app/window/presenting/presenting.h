// SPDX-License-Identifier: GPL-3.0-or-later
// Presents a lecture, lesson or run, and opens the presenter view.
#pragma once

#include <QObject>
#include <QPointer>
#include <map>
#include <memory>
#include <optional>

#include "window/export/export_dialog.h"
#include "window/lesson/shelf.h"
#include "window/presenting/presenter_window.h"
#include "window/presenting/wall.h"

namespace lockstep::window {

class Banner;
class LessonPanel;
class NextAsker;
class Settings;

class Presenting final : public QObject {
    Q_OBJECT

public:
    // The parts of the main window that a presentation starts from.
    struct Parts {
        QWidget& window;
        Session& session;
        const figures::FigureCatalog& figures;
        const Look& look;
        Settings& settings;
        Banner& banner;
        LessonPanel& lessons;
        NextAsker& asker;
        StageView& stage;
        std::function<bool()> isRunShown;
    };

    explicit Presenting(Parts parts);
    ~Presenting() override;

    // What is on screen: the page of a lesson, or a run. Where nothing is, it asks.
    void start();
    void presentRun();
    // Records the answers that it shows, and asks first if that can cost points. Without a page,
    // the presentation resumes where the presenter left it.
    void presentLesson(const ShelfLesson& lesson, std::optional<std::size_t> page = {});
    // For a lesson that the user is editing. It neither asks nor records anything.
    void presentDraft(const ShelfLesson& lesson, std::optional<std::size_t> page = {});
    // Rounds of "You are the node" as polls. The first one can be given.
    void presentPoll(const exercises::Role& role, const lesson::Lesson* firstRound = nullptr);
    void end();
    // Opens the export dialog for the run or the lesson on screen.
    void exportRun();
    void exportLesson(const ShelfLesson& lesson);

    // Null while nothing is presented.
    PresentationWindow* audienceWindow() const { return audience_; }
    PresenterWindow* presenter() const { return presenter_.get(); }

Q_SIGNALS:
    void choiceRequested();

private:
    struct Bookmark {
        session::PresentationProgress progress;
        std::optional<std::size_t> pageOnScreen;  // in the main window, when the presenter left
    };

    std::shared_ptr<const ShelfLesson> lessonOnScreen() const;
    // `shown` is the lesson that is exported, if any.
    void openExport(ExportSource source, const ShelfLesson* shown = nullptr, bool isGraded = true);
    void openLesson(const ShelfLesson& lesson, std::optional<std::size_t> page, bool isGraded);
    std::size_t pointsAtStake(const ShelfLesson& lesson) const;
    void watchForAnswers(const ShelfLesson& shown);
    void open(Session& session, NextAsker& asker, session::Presentation talk);
    void openInOwnSession(session::Presentation talk);
    void place();
    void finish();

    Parts parts_;
    std::map<std::string, Bookmark> bookmarks_;
    // Of a lecture: the run and the lesson that are open in the window stay as they are.
    std::unique_ptr<Session> session_;
    std::unique_ptr<NextAsker> asker_;
    QPointer<PresentationWindow> audience_;
    std::unique_ptr<PresenterWindow> presenter_;
    std::unique_ptr<QObject> awake_;
};

}  // namespace lockstep::window

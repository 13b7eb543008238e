// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/window_commands.h"

#include <algorithm>

#include "session/diagram/item_menu.h"
#include "window/author/author.h"
#include "window/builder/figure_screens.h"
#include "window/comparison.h"
#include "window/course_actions.h"
#include "window/dialogs/export_dialog.h"
#include "window/dialogs/help_pages.h"
#include "window/lesson/page.h"
#include "window/lesson/panel.h"
#include "window/manual/manual_window.h"
#include "window/next/asker.h"
#include "window/panels/action_bar.h"
#include "window/panels/action_line.h"
#include "window/panels/code_panel.h"
#include "window/panels/explore_page.h"
#include "window/panels/header_bar.h"
#include "window/panels/log_panel.h"
#include "window/panels/status_line.h"
#include "window/panels/transport_bar.h"
#include "window/presenting/presenting.h"
#include "window/program/program_actions.h"
#include "window/runs/last_runs.h"
#include "window/runs/row_files.h"
#include "window/runs/run_files.h"
#include "window/stage_view.h"
#include "window/widgets/banner.h"
#include "window/widgets/sheet.h"
#include "window/workspace.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

WindowCommands::WindowCommands(const Parts& parts)
    : Commands(&parts.window),
      parts_(parts),
      session_(parts.session),
      look_(parts.look),
      workspace_(parts.workspace),
      lessons_(parts.lessons),
      sheets_(parts.sheets),
      author_(parts.author) {
    addRunCommands();
    addActCommands();
    addViewCommands();
    addLookCommands();
    addLessonCommands();
    addTeachCommands();
    addFileCommands();
    addHelpCommands();
    addRefusals();
    allowLessonKeys();
    workInSetUp({u"setUp"_s, u"undo"_s, u"redo"_s, u"rename"_s, u"world"_s, u"legend"_s, u"fit"_s,
                 u"zoomIn"_s, u"zoomOut"_s, u"save"_s, u"saveAs"_s, u"copyText"_s, u"export"_s,
                 u"copyImage"_s, u"makeFigure"_s});
    parts_.header.menuButton()->setMenu(makeMenu([this] { return !workspace_.isHidden(); }));
    connect(&workspace_.actionBar(), &ActionBar::searchRequested, this,
            &WindowCommands::openSearch);
}

void WindowCommands::addRunCommands() {
    Session& s = session_;
    beginGroup(tr("Run"), true);
    add(u"play"_s, tr("Play or pause"), {u"Space"_s}, [&s] { s.playback().toggle(); });
    add(u"step"_s, tr("Step"), {u"Right"_s, u"."_s, u"PgDown"_s}, [&s] { s.run().step(); });
    add(u"back"_s, tr("Step back"), {u"Left"_s, u","_s, u"PgUp"_s}, [&s] { s.run().back(); });
    add(u"next"_s, tr("Next milestone"), {u"]"_s, u"Ctrl+Right"_s},
        [&s] { s.run().nextMilestone(); });
    add(u"previous"_s, tr("Previous milestone"), {u"["_s, u"Ctrl+Left"_s},
        [&s] { s.run().previousMilestone(); });
    add(u"start"_s, tr("Go to start"), {u"Home"_s}, [&s] { s.run().goToStart(); });
    add(u"end"_s, tr("Go to end"), {u"End"_s}, [&s] { s.run().goToTip(); });
    add(u"faster"_s, tr("Faster"), {u"+"_s, u"="_s}, [&s] { s.playback().faster(); });
    add(u"slower"_s, tr("Slower"), {u"-"_s}, [&s] { s.playback().slower(); });
    add(u"pace"_s, tr("Switch between Guided and Steady"), {u"Shift+G"_s},
        [&s] { s.playback().togglePace(); });
    add(u"why"_s, tr("Why did this happen?"), {u"Y"_s},
        [&s] { s.playback().explain(s.lesson().view()); });
    add(u"branches"_s, tr("Branches"), {u"B"_s}, [this] { workspace_.status().openBranches(); });
    NextAsker& asker = parts_.asker;
    QAction* ask = add(u"askNext"_s, tr("Quiz me as I go"), {u"Q"_s}, [&asker] { asker.toggle(); });
    ask->setCheckable(true);
    connect(&asker, &NextAsker::changed, ask, [&asker, ask] { ask->setChecked(asker.isOn()); });
    workspace_.transport().addSwitch(ask, tr("Quiz me"));
}

void WindowCommands::addActCommands() {
    DiagramInput& input = workspace_.stage().input();
    beginGroup(tr("Actions"), true);
    add(u"setUp"_s, tr("Switch between Set up and Run"), {u"T"_s},
        [&input] { input.toggleSetUp(); });
    add(u"undo"_s, tr("Undo"), {u"Ctrl+Z"_s}, [this] { session_.diagram().undo(); });
    add(u"redo"_s, tr("Redo in Set up"), {u"Ctrl+Shift+Z"_s}, [this] {
        if (session_.isSettingUp()) session_.setUp().redo();
    });
    add(u"rename"_s, tr("Rename"), {u"F2"_s}, [&input] { input.renameSelection(); });
    add(u"type"_s, tr("Type an action"), {u"A"_s}, [this] { workspace_.actionLine().open(); });
    add(u"menu"_s, tr("Actions for selection"), {u"Return"_s},
        [&input] { input.openMenuOfSelection(); });
    add(u"world"_s, tr("Cluster actions"), {u"W"_s}, [&input] { input.openClusterMenu(); });
    add(u"partition"_s, tr("Partition the network…"), {u"K"_s}, [&input] { input.partition(); });
    add(u"part"_s, tr("Isolate selected servers"), {u"X"_s},
        [&input] { input.isolateSelection(); });
    add(u"heal"_s, tr("Heal the network"), {u"H"_s}, [&input] { input.heal(); });
    add(u"search"_s, tr("Find a violation"), {u"E"_s}, [this] { openSearch(false); });
    for (int i = 0; i < 9; ++i) {
        add(u"server%1"_s.arg(i + 1), tr("Actions for server %1").arg(i + 1),
            {QString::number(i + 1)}, [this, &input, i] {
                // The choices of a question that waits have these numbers too.
                const auto choice = static_cast<std::size_t>(i);
                if (!parts_.asker.answer(choice)) input.openServer(i);
            });
    }
}

void WindowCommands::addViewCommands() {
    Workspace& w = workspace_;
    const auto addTab = [&](const QString& id, const QString& words, const QString& key, auto tab) {
        add(id, words, {key}, [&w, tab] { w.showTab(tab); });
    };
    beginGroup(tr("View"), true);
    add(u"legend"_s, tr("Legend"), {u"L"_s},
        [this] { toggleLegend(sheets_, look_, parts_.figures, session_); });
    add(u"protocol"_s, tr("Protocol summary"), {u"P"_s}, [this] { toggleProtocol(); });
    add(u"dials"_s, tr("Advanced settings"), {u"D"_s}, [&w] { w.toggleAdvancedSettings(); });
    addTab(u"rules"_s, tr("Rules"), u"Alt+0"_s, Workspace::Tab::rules);
    addTab(u"code"_s, tr("C++"), u"Alt+1"_s, Workspace::Tab::code);
    addTab(u"state"_s, tr("State"), u"Alt+2"_s, Workspace::Tab::state);
    addTab(u"log"_s, tr("Log"), u"Alt+3"_s, Workspace::Tab::log);
    add(u"searchLog"_s, tr("Search the log"), {u"Ctrl+F"_s}, [&w] {
        w.showTab(Workspace::Tab::log);
        w.log().search()->setFocus();
    });
    add(u"spaceTime"_s, tr("Space-time diagram"), {u"S"_s},
        [&w] { w.setSpaceTimeShown(!w.isSpaceTimeShown()); });
    add(u"charts"_s, tr("Charts"), {u"G"_s}, [&w] { w.setChartsShown(!w.areChartsShown()); });
    add(u"compare"_s, tr("Compare runs…"), {u"C"_s}, [this] { parts_.comparison.choose(); });
    add(u"left"_s, tr("Lesson text"), {u"F8"_s}, [&w] { w.toggleLeft(); });
    add(u"right"_s, tr("Side panel"), {u"F9"_s}, [&w] { w.toggleRight(); });
    add(u"fit"_s, tr("Zoom to fit"), {u"F"_s, u"0"_s}, [&w] { w.stage().stage()->zoomToFit(); });
    add(u"zoomIn"_s, tr("Zoom in"), {u"Z"_s}, [&w] { w.stage().stage()->zoomIn(); });
    add(u"zoomOut"_s, tr("Zoom out"), {u"Shift+Z"_s}, [&w] { w.stage().stage()->zoomOut(); });
    add(u"tableBack"_s, tr("Scroll table backward"), {u"Shift+Left"_s},
        [&w] { w.stage().scrollTable(-1); });
    add(u"tableOn"_s, tr("Scroll table forward"), {u"Shift+Right"_s},
        [&w] { w.stage().scrollTable(1); });
}

void WindowCommands::addLookCommands() {
    beginGroup(tr("View"), false);
    add(u"nextArea"_s, tr("Next pane"), {u"F6"_s}, [this] { Q_EMIT paneRequested(1); });
    add(u"previousArea"_s, tr("Previous pane"), {u"Shift+F6"_s},
        [this] { Q_EMIT paneRequested(-1); });
    add(u"larger"_s, tr("Increase text size"), {u"Ctrl++"_s, u"Ctrl+="_s},
        [this] { changeTextSize(0.1); });
    add(u"smaller"_s, tr("Decrease text size"), {u"Ctrl+-"_s}, [this] { changeTextSize(-0.1); });
    add(u"usualText"_s, tr("Reset text size"), {u"Ctrl+0"_s},
        [this] { changeTextSize(1 - look_.textSize()); });
    add(u"theme"_s, tr("Next theme"), {u"Ctrl+T"_s}, [this] { chooseTheme(look_.nextChoice()); });
    addSubmenu(tr("Theme"), [this](QMenu& menu) {
        const std::pair<QString, theme::Choice> all[] = {
            {tr("System default"), theme::Choice::system},
            {tr("Light"), theme::Choice::light},
            {tr("Dark"), theme::Choice::dark},
            {tr("Projector"), theme::Choice::projector},
            {tr("Print"), theme::Choice::print}};
        for (const auto& [words, choice] : all) {
            connect(menu.addAction(words), &QAction::triggered, this,
                    [this, chosen = choice] { chooseTheme(chosen); });
        }
    });
    QAction* motion = add(u"motion"_s, tr("Reduce motion"), {u"Ctrl+M"_s}, [this] {
        look_.setReducedMotion(!look_.reducedMotion());
        parts_.settings.setReducedMotion(look_.reducedMotion());
    });
    motion->setCheckable(true);
    const auto check = [this, motion] { motion->setChecked(look_.reducedMotion()); };
    connect(&look_, &Look::changed, motion, check);
    check();
}

void WindowCommands::chooseTheme(theme::Choice choice) {
    look_.setChoice(choice);
    parts_.settings.setThemeChoice(choice);
}

void WindowCommands::changeTextSize(double by) {
    const double before = look_.textSize();
    look_.setTextSize(before + by);
    parts_.settings.setTextSize(look_.textSize());
    if (by > 0 && look_.textSize() == before)
        parts_.banner.inform(before < Look::largestText
                                 ? tr("Enlarge the window to increase the text size further.")
                                 : tr("Text is already at the maximum size (300%)."));
}

// --- Lessons ------------------------------------------------------------------------------------

void WindowCommands::addLessonCommands() {
    beginGroup(tr("Learn and present"), false);
    add(u"lessons"_s, tr("All lessons"), {u"Ctrl+L"_s},
        [this] { Q_EMIT navigationRequested(Destination::lessons); });
    add(u"review"_s, tr("Review"), {u"Ctrl+R"_s},
        [this] { Q_EMIT navigationRequested(Destination::review); });
    add(u"practice"_s, tr("Practice…"), {}, [this] { parts_.courses.practice(); });
    add(u"roles"_s, tr("You are the node…"), {}, [this] { parts_.courses.chooseRole(); });
    add(u"beliefs"_s, tr("Common misconceptions"), {},
        [this] { Q_EMIT navigationRequested(Destination::misconceptions); });
    beginGroup(tr("Learn and present"), true);
    add(u"return"_s, tr("Leave or resume lesson"), {u"R"_s}, [this] { switchLessonAndOwnRun(); });
    add(u"workshop"_s, tr("Toggle sandbox"), {u"O"_s}, [this] { workspace_.toggleSandbox(); });
    beginGroup(tr("Learn and present"), false);
    add(u"present"_s, tr("Start/stop presenting"), {u"F5"_s},
        [this] { author_.isEditing() ? author_.present() : parts_.presenting.start(); });
    add(u"home"_s, tr("Start page"), {u"Alt+Home"_s},
        [this] { Q_EMIT navigationRequested(Destination::home); });
}

QString WindowCommands::switchRefusal() const {
    return session_.lesson().isOpen() ? QString() : tr("no lesson is open");
}

void WindowCommands::switchLessonAndOwnRun() {
    if (const QString why = switchRefusal(); !why.isEmpty()) {
        session_.tell(why.left(1).toUpper() + why.mid(1) + u'.');
        return;
    }
    const bool onPage = lessons_.isAncestorOf(parts_.window.focusWidget());
    if (!session_.lesson().hasLeft() && onPage && session_.lesson().hasOwnRun()) {
        session_.lesson().resumeOwnRun();
        return;
    }
    // From the stage, where a goal was reached, to what comes next.
    if (session_.lesson().hasLeft()) session_.lesson().returnToPage();
    workspace_.showLesson();
    lessons_.focusPage();
}

void WindowCommands::addTeachCommands() {
    CourseActions& courses = parts_.courses;
    beginGroup(tr("Teach"), false);
    add(u"newLecture"_s, tr("New lecture…"), {},
        [this] { Q_EMIT navigationRequested(Destination::newLecture); });
    add(u"copyLesson"_s, tr("Copy a built-in lesson…"), {},
        [&courses] { courses.chooseLessonToCopy(); });
    add(u"openForEditing"_s, tr("Open for editing…"), {}, [this] { author_.chooseAndOpenFile(); });
    add(u"resumeEditing"_s, tr("Return to the editor"), {}, [this] {
        author_.hasDocument() ? author_.resume()
                              : parts_.banner.inform(tr("No document is open in the editor."));
    });
    add(u"newPack"_s, tr("New course pack…"), {}, [&courses] { courses.editPack(); });
    add(u"collectFolder"_s, tr("Course pack from a folder…"), {},
        [&courses] { courses.chooseFolderToCollect(); });
    add(u"editPack"_s, tr("Edit a course pack…"), {}, [&courses] { courses.choosePackToEdit(); });
    add(u"publish"_s, tr("Publish…"), {}, [&courses] { courses.openPublishing(); });
    add(u"grade"_s, tr("Grade submissions…"), {}, [&courses] { courses.grade(); });
    add(u"exportQuiz"_s, tr("Export quiz…"), {}, [&courses] { courses.exportQuiz(); });
    beginGroup(tr("Teach"), true);
    add(u"editLesson"_s, tr("Edit this lesson"), {}, [&courses] { courses.editLessonOnScreen(); });
    add(u"addStop"_s, tr("Add stop"), {u"Ctrl+Return"_s}, [this] { addStop(); });
    add(u"closeEditor"_s, tr("Close the editor"), {}, [this] {
        if (author_.hasDocument()) author_.close();
    });
    refuse({u"editLesson"_s}, [&courses] {
        return courses.hasLessonOnScreen() ? QString() : tr("no lesson is open");
    });
    refuse({u"resumeEditing"_s, u"closeEditor"_s},
           [this] { return author_.hasDocument() ? QString() : tr("no document is open"); });
    refuse({u"addStop"_s}, [this] {
        return workspace_.face() == Workspace::Face::lesson ? tr("open the sandbox first")
                                                            : QString();
    });
}

// A student who presses Ctrl+Enter to submit an answer should not end up in the editor.
void WindowCommands::addStop() {
    if (workspace_.face() != Workspace::Face::lesson) author_.addStop();
}

// --- Files --------------------------------------------------------------------------------------

void WindowCommands::addFileCommands() {
    FileActions& files = parts_.files;
    RowFiles& rows = parts_.rows;
    LastRuns& runs = parts_.lastRuns;
    beginGroup(tr("File"), false);
    add(u"new"_s, tr("New run"), {u"Ctrl+N"_s},
        [this] { Q_EMIT navigationRequested(Destination::newRun); });
    add(u"open"_s, tr("Open…"), {u"Ctrl+O"_s}, [&files] { files.chooseAndOpen(); });
    add(u"openPack"_s, tr("Open course pack…"), {}, [&files] { files.packs().chooseAndOpen(); });
    addSubmenu(tr("Recent files"), [&files](QMenu& menu) { files.fillRecent(menu); });
    add(u"bringBack"_s, tr("Restore previous run"), {u"U"_s}, [&runs] { runs.bringBackLast(); });
    addSubmenu(tr("Recent runs"), [&runs](QMenu& menu) { runs.fillMenu(menu); });
    ProgramActions& program = parts_.program;
    add(u"runProgram"_s, tr("Run my program…"), {},
        [&program] { program.openDialog(ProgramAction::run); });
    beginGroup(tr("File"), true);
    add(u"save"_s, tr("Save"), {u"Ctrl+S"_s},
        [this, &files] { author_.isEditing() ? author_.save() : files.save(); });
    add(u"saveAs"_s, tr("Save as…"), {u"Ctrl+Shift+S"_s},
        [this, &files] { author_.isEditing() ? author_.saveAs() : files.chooseAndSave(); });
    add(u"loadRows"_s, tr("Import rows…"), {}, [&rows] { rows.chooseAndLoad(); });
    add(u"saveRows"_s, tr("Export rows…"), {}, [&rows] { rows.chooseAndSave(); });
    add(u"copyText"_s, tr("Copy as script"), {u"Ctrl+Shift+T"_s}, [&files] { files.copyAsText(); });
    add(u"export"_s, tr("Export…"), {u"Ctrl+E"_s}, [this] {
        if (author_.isEditing()) return author_.exportSlides();
        parts_.presenting.exportRun();
        if (auto* dialog = parts_.window.findChild<ExportDialog*>())
            dialog->offerBuilder(find(u"makeFigure"_s));
    });
    add(u"copyImage"_s, tr("Copy as image"), {u"Ctrl+Shift+C"_s},
        [this] { copyPicture(workspace_.stage(), parts_.banner); });
    QAction* figure = add(u"makeFigure"_s, tr("Make a figure"), {u"Ctrl+Shift+F"_s},
                          [this] { parts_.figureScreens.makeFigure(); });
    connect(parts_.header.figureButton(), &QPushButton::clicked, figure, &QAction::trigger);
    beginGroup(tr("File"), false);
    add(u"gallery"_s, tr("Figure gallery"), {u"Ctrl+G"_s},
        [this] { parts_.figureScreens.showGallery(); });
    add(u"handIn"_s, tr("Hand in…"), {}, [this] { parts_.courses.handIn(); });
    add(u"exportProgress"_s, tr("Export progress…"), {}, [&files] { files.exportProgress(); });
    add(u"importProgress"_s, tr("Import progress…"), {}, [&files] { files.importProgress(); });
    add(u"quit"_s, tr("Quit"), {u"Ctrl+Q"_s}, [this] { parts_.window.close(); });
}

void WindowCommands::addHelpCommands() {
    beginGroup(tr("Help"), false);
    add(u"manual"_s, tr("User manual"), {u"Shift+F1"_s}, [this] { showManual(); });
    add(u"keys"_s, tr("Keyboard shortcuts"), {u"?"_s, u"F1"_s}, [this] { toggleKeys(); });
    add(u"openMenu"_s, tr("Menu"), {u"F10"_s}, [this] { parts_.header.menuButton()->showMenu(); });
    // Another sheet, and how all looks.
    workOverSheet({u"legend"_s, u"protocol"_s, u"keys"_s, u"larger"_s, u"smaller"_s, u"usualText"_s,
                   u"theme"_s, u"motion"_s, u"quit"_s, u"manual"_s});
}

void WindowCommands::allowLessonKeys() {
    allowInLesson({u"fit"_s, u"zoomIn"_s, u"legend"_s, u"workshop"_s, u"return"_s},
                  [] { return true; });
    // A goal can be reached by typing actions.
    allowInLesson({u"type"_s},
                  [this] { return lessons_.page().screen() == LessonPage::Screen::goal; });
    // The autosave notice names this command's key.
    allowInLesson({u"bringBack"_s}, [this] { return parts_.lastRuns.offer().isVisible(); });
}

void WindowCommands::addRefusals() {
    const auto unless = [this](const QString& why, const QStringList& ids,
                               const std::function<bool()>& possible) {
        refuse(ids, [why, possible] { return possible() ? QString() : why; });
    };
    Session& s = session_;
    unless(tr("already at the start"), {u"back"_s, u"previous"_s, u"start"_s},
           [&s] { return s.timeline().step() > 0; });
    unless(tr("not available here"), {u"setUp"_s},
           [this] { return workspace_.stage().input().canSetUp(); });
    unless(tr("already at the end"), {u"end"_s}, [&s] { return !s.timeline().atTip(); });
    unless(tr("this run has only one branch"), {u"branches"_s},
           [&s] { return s.timeline().branches().size() > 1; });
    unless(tr("this topic sends no messages"), {u"partition"_s, u"part"_s, u"spaceTime"_s},
           [&s] { return s.topic().network; });
    unless(tr("this topic has no charts"), {u"charts"_s},
           [&s] { return !s.topic().gauges.empty(); });
    unless(tr("not available for this run"), {u"search"_s}, [this] {
        return ExplorePage::refusal(session_).isEmpty() || parts_.program.isInNodesTopic();
    });
    unless(tr("this topic stores no rows"), {u"loadRows"_s, u"saveRows"_s},
           [this] { return parts_.rows.canHaveRows(); });
    refuse({u"heal"_s}, [this] {
        return QString::fromStdString(session::healRefusal(parts_.session.timeline()));
    });
    refuse({u"return"_s, u"workshop"_s, u"left"_s}, [this] { return switchRefusal(); });
}

void WindowCommands::showManual() {
    auto* manual = parts_.window.findChild<ManualWindow*>();
    if (!manual) manual = new ManualWindow(look_, u":/manual"_s, &parts_.window);
    manual->show();
    manual->raise();
    manual->activateWindow();
}

// --- Sheets -------------------------------------------------------------------------------------

void WindowCommands::toggleKeys() {
    if (sheets_.close(tr("Keyboard shortcuts"))) return;
    const int columns = std::clamp((parts_.window.width() - 100) / look_.pixels(320), 1, 3);
    const KeyRows presenting{tr("While presenting"),
                             {{tr("Next or previous slide"), u"PgDown   PgUp"_s},
                              {tr("Black screen on or off"), u".   B"_s},
                              {tr("Presentation shortcuts"), u"?"_s}}};
    sheets_.open(tr("Keyboard shortcuts"), u"?"_s, makeKeyList(look_, *this, columns, presenting),
                 400 * columns);
}

void WindowCommands::toggleProtocol() {
    ProtocolLinks links;
    links.showCode = [this](const QString& code) {
        sheets_.close();
        workspace_.showCode(code);
    };
    links.goTo = [this](Step step) {
        sheets_.close();
        session_.run().goTo(step);
    };
    window::toggleProtocol(sheets_, session_, links);
}

void WindowCommands::openSearch(bool atOnce) {
    // The explorer cannot copy a process, so the user's programs have a search of their own.
    if (ProgramActions& program = parts_.program; program.isInNodesTopic())
        return program.openDialog(ProgramAction::search);
    const QString refusal = ExplorePage::refusal(session_);
    if (!refusal.isEmpty()) {
        session_.tell(refusal);
        return;
    }
    session_.playback().pause();
    auto* page = new ExplorePage(session_, look_);
    connect(page, &ExplorePage::found, this, [this](const std::shared_ptr<Timeline>& run) {
        sheets_.close();
        session_.run().adopt(run, {});
        Q_EMIT navigationRequested(Destination::workspace);
    });
    sheets_.open(tr("Find a violation"), {}, page, 720)->focusFirst();
    if (atOnce) page->start();
}

}  // namespace lockstep::window

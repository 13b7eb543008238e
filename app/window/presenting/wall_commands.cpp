// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/wall_commands.h"

#include <QApplication>
#include <QKeyEvent>

#include "window/dialogs/help_pages.h"
#include "window/next/asker.h"
#include "window/panels/action_line.h"
#include "window/panels/code_panel.h"
#include "window/presenting/wall.h"
#include "window/presenting/wall_cover.h"
#include "window/presenting/wall_words.h"
#include "window/stage_view.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr Qt::Key spotlightKey = Qt::Key_M;
constexpr double zoomStep = 0.1;

}  // namespace

PresentationCommands::PresentationCommands(PresentationWindow& audience, Session& session,
                                           NextAsker& asker, const figures::FigureCatalog& figures)
    : Commands(&audience),
      audience_(audience),
      session_(session),
      asker_(asker),
      figures_(figures) {
    addShowCommands();
    addCoverCommands();
    addActCommands();
    addNumbers();
    addViewCommands();
    workInSetUp({u"setUp"_s, u"undo"_s, u"redo"_s, u"rename"_s, u"world"_s, u"legend"_s, u"fit"_s,
                 u"zoomIn"_s, u"zoomOut"_s, u"notes"_s, u"end"_s, u"larger"_s, u"smaller"_s,
                 u"usualText"_s, u"keys"_s});
    qApp->installEventFilter(this);
}

PresentationCommands::~PresentationCommands() = default;

void PresentationCommands::shareWith(QWidget* window) {
    for (const Command& command : all())
        window->addAction(command.action);
}

QAction* PresentationCommands::addOnce(const QString& id, const QString& words,
                                       const QStringList& keys, std::function<void()> work) {
    QAction* action = add(id, words, keys, std::move(work));
    action->setAutoRepeat(false);
    return action;
}

void PresentationCommands::addShowCommands() {
    StopPlayer& player = audience_.player();
    Session& s = session_;
    beginGroup(tr("Presentation"), true);
    addOnce(u"forward"_s, tr("Next slide"), {u"PgDown"_s}, [this, &player] {
        if (!audience_.words().turnPage(1)) player.forward();
    });
    addOnce(u"back"_s, tr("Previous slide"), {u"PgUp"_s}, [this, &player] {
        if (!audience_.words().turnPage(-1)) player.back();
    });
    add(u"step"_s, tr("Step"), {u"Right"_s}, [&] { player.step(); });
    add(u"stepBack"_s, tr("Step back"), {u"Left"_s, u","_s}, [&] { player.stepBack(); });
    addOnce(u"play"_s, tr("Play or pause"), {u"Space"_s}, [&] { player.togglePlay(); });
    addOnce(u"first"_s, tr("Go to start"), {u"Home"_s},
            [&] { player.hasStops() ? player.goTo(0) : s.run().goToStart(); });
    addOnce(u"last"_s, tr("Go to end"), {u"End"_s}, [&] {
        player.hasStops() ? player.goTo(static_cast<int>(player.presentation().stops.size()) - 1)
                          : s.run().goToTip();
    });
    addOnce(u"startOver"_s, tr("Start over and clear the votes"), {u"Ctrl+Home"_s},
            [&] { player.startOver(); });
    add(u"next"_s, tr("Next milestone"), {u"]"_s}, [&s] { s.run().nextMilestone(); });
    add(u"previous"_s, tr("Previous milestone"), {u"["_s}, [&s] { s.run().previousMilestone(); });
    add(u"faster"_s, tr("Faster"), {u"+"_s, u"="_s}, [&s] { s.playback().faster(); });
    add(u"slower"_s, tr("Slower"), {u"-"_s}, [&s] { s.playback().slower(); });
    addOnce(u"askNext"_s, tr("Ask the audience to predict"), {u"Q"_s}, [this] { asker_.toggle(); });
    addOnce(u"notes"_s, tr("Presenter view"), {u"N"_s}, [this] { Q_EMIT notesAsked(); });
    addOnce(u"copySlide"_s, tr("Copy slide"), {u"Ctrl+C"_s}, [this] { audience_.copySlide(); });
    addOnce(u"export"_s, tr("Export slides…"), {u"Ctrl+E"_s}, [this] { Q_EMIT exportAsked(); });
    addOnce(u"end"_s, tr("End presentation"), {u"Esc"_s, u"F5"_s}, [this] { audience_.escape(); });
}

void PresentationCommands::addCoverCommands() {
    StopPlayer& player = audience_.player();
    PresentationOverlay& cover = audience_.cover();
    beginGroup(tr("Screen tools"), false);
    addOnce(u"black"_s, tr("Black screen on or off"), {u"."_s, u"B"_s},
            [&] { player.setBlack(!player.view().isBlack); });
    addOnce(u"freeze"_s, tr("Freeze the audience's screen"), {u"I"_s},
            [this] { audience_.toggleFreeze(); });
    addOnce(u"spotlight"_s, tr("Spotlight (hold)"), {QKeySequence(spotlightKey).toString()},
            [&] { cover.setSpotlight(true); });
    addOnce(u"pen"_s, tr("Pen (clears on the next slide)"), {u"D"_s},
            [&] { cover.setPen(!cover.hasPen()); });
}

void PresentationCommands::addActCommands() {
    DiagramInput& input = audience_.view().input();
    beginGroup(tr("Actions"), true);
    addOnce(u"setUp"_s, tr("Switch between Set up and Run"), {u"T"_s},
            [&input] { input.toggleSetUp(); });
    addOnce(u"settings"_s, tr("Settings"), {u"O"_s}, [this] { audience_.toggleSettings(); });
    add(u"undo"_s, tr("Undo"), {u"Ctrl+Z"_s}, [this] { session_.diagram().undo(); });
    add(u"redo"_s, tr("Redo in Set up"), {u"Ctrl+Shift+Z"_s}, [this] {
        if (session_.isSettingUp()) session_.setUp().redo();
    });
    add(u"rename"_s, tr("Rename"), {u"F2"_s}, [&input] { input.renameSelection(); });
    addOnce(u"type"_s, tr("Type an action"), {u"A"_s}, [this] { audience_.actionLine().open(); });
    addOnce(u"world"_s, tr("Cluster actions"), {u"W"_s}, [&input] { input.openClusterMenu(); });
    addOnce(u"partition"_s, tr("Partition the network…"), {u"K"_s},
            [&input] { input.partition(); });
    addOnce(u"part"_s, tr("Isolate selected servers"), {u"X"_s},
            [&input] { input.isolateSelection(); });
    addOnce(u"heal"_s, tr("Heal the network"), {u"H"_s}, [&input] { input.heal(); });
}

// A digit counts votes on a question, answers a prediction, or else selects a server.
void PresentationCommands::addNumbers() {
    for (int digit = 1; digit <= 9; ++digit) {
        add(u"server%1"_s.arg(digit), tr("Actions for server %1").arg(digit),
            {QString::number(digit)}, [this, digit] { press(digit); });
    }
    add(u"server0"_s, {}, {u"0"_s}, [this] { press(0); });
    add(u"menu"_s, tr("Actions for selection"), {u"Return"_s}, [this] {
        StopPlayer& player = audience_.player();
        player.votes() ? player.nextVotes() : audience_.view().input().openMenuOfSelection();
    });
    add(u"erase"_s, tr("Correct a vote count"), {u"Backspace"_s},
        [this] { audience_.player().eraseVotes(); });
}

void PresentationCommands::press(int digit) {
    if (audience_.player().votes()) return audience_.player().typeVotes(digit);
    if (digit == 0 || asker_.answer(static_cast<std::size_t>(digit - 1))) return;
    audience_.view().input().openServer(digit - 1);
}

void PresentationCommands::addViewCommands() {
    StageView& view = audience_.view();
    beginGroup(tr("View"), true);
    const auto sheets = [this]() -> Sheets& { return audience_.sheets(); };
    addOnce(u"legend"_s, tr("Legend"), {u"L"_s},
            [=, this] { toggleLegend(sheets(), audience_.look(), figures_, session_); });
    addOnce(u"protocol"_s, tr("Protocol summary"), {u"P"_s}, [=, this] {
        ProtocolLinks links;
        links.showCode = [=, this](const QString& rule) {
            auto* code = new CodePanel(session_, audience_.look());
            code->setMinimumHeight(audience_.height() * 2 / 3);
            sheets().open(tr("Code for the current rule"), {}, code, 1100);
            code->showRule(rule);
        };
        links.goTo = [=, this](Step step) {
            sheets().close();
            session_.run().goTo(step);
        };
        window::toggleProtocol(sheets(), session_, links);
    });
    addOnce(u"spaceTime"_s, tr("Space-time diagram"), {u"S"_s},
            [this] { audience_.toggleSpaceTime(); });
    addOnce(u"charts"_s, tr("Next chart"), {u"G"_s}, [this] { audience_.showNextChart(); });
    add(u"fit"_s, tr("Zoom to fit"), {u"F"_s}, [&] { view.stage()->zoomToFit(); });
    add(u"zoomIn"_s, tr("Zoom in"), {u"Z"_s}, [&] { view.stage()->zoomIn(); });
    add(u"zoomOut"_s, tr("Zoom out"), {u"Shift+Z"_s}, [&] { view.stage()->zoomOut(); });
    add(u"larger"_s, tr("Increase text size"), {u"Ctrl++"_s, u"Ctrl+="_s},
        [this] { audience_.changeZoom(zoomStep); });
    add(u"smaller"_s, tr("Decrease text size"), {u"Ctrl+-"_s},
        [this] { audience_.changeZoom(-zoomStep); });
    add(u"usualText"_s, tr("Reset text size"), {u"Ctrl+0"_s}, [this] { audience_.changeZoom(0); });
    addOnce(u"keys"_s, tr("Keyboard shortcuts"), {u"?"_s, u"F1"_s}, [this] { toggleKeys(); });
}

// Where the teacher looks: the room has no use for it.
void PresentationCommands::toggleKeys() {
    Sheets& sheets = audience_.sheets();
    if (sheets.close(tr("Keyboard shortcuts"))) return;
    constexpr int columns = 2;
    sheets.open(tr("Keyboard shortcuts"), u"?"_s,
                makeKeyList(audience_.look(), *this, columns,
                            {tr("Audience polls"),
                             {{tr("Enter a vote count"), u"0 … 9"_s},
                              {tr("Next choice, then the second vote"), u"Enter"_s}}}),
                1600);
}

bool PresentationCommands::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyRelease && audience_.cover().hasSpotlight()) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (key->key() == spotlightKey && !key->isAutoRepeat())
            audience_.cover().setSpotlight(false);
    }
    return Commands::eventFilter(watched, event);
}

}  // namespace lockstep::window

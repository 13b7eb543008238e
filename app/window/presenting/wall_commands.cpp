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

PresentationCommands::PresentationCommands(PresentationWindow& audience, Session& session,
                                           NextAsker& asker, const figures::FigureCatalog& figures)
    : Commands(&audience),
      audience_(audience),
      session_(session),
      asker_(asker),
      figures_(figures) {
    Handlers handlers = windowHandlers();
    handlers.merge(viewHandlers());
    for (const auto& group :
         session::presentationKeys(session::FrontEnd::desktop, audience.mode())) {
        beginGroup(QString::fromStdString(group.title), true);
        for (const session::PresentationKey& command : group.commands)
            addCommand(command, handlers[command.id]);
    }
    qApp->installEventFilter(this);
}

PresentationCommands::~PresentationCommands() = default;

void PresentationCommands::shareWith(QWidget* window) {
    for (const Command& command : all())
        window->addAction(command.action);
}

void PresentationCommands::addCommand(const session::PresentationKey& command,
                                      std::function<void()> work) {
    const auto run = [this, command, work = std::move(work)] {
        if (audience_.numbers().takeCommand(command.id, command.digit)) return;
        audience_.hideMessage();
        if (command.digit > 0) return audience_.view().input().openServer(command.digit - 1);
        work ? work() : void(audience_.words().runCommand(command.id));
    };
    const QString id = QString::fromStdString(command.id);
    QStringList keys;
    for (const std::string& key : command.keys)
        keys << QString::fromStdString(key);
    add(id, QString::fromStdString(command.label), keys, run)
        ->setAutoRepeat(command.has(session::PresentationKey::repeats));
    if (command.has(session::PresentationKey::worksInSetUp)) workInSetUp({id});
}

PresentationCommands::Handlers PresentationCommands::windowHandlers() {
    PresentationOverlay& cover = audience_.cover();
    DiagramInput& input = audience_.view().input();
    return {{"askNext", [this] { asker_.toggle(); }},
            {"notes", [this] { Q_EMIT notesAsked(); }},
            {"copySlide", [this] { audience_.copySlide(); }},
            {"export", [this] { Q_EMIT exportAsked(); }},
            {"end", [this] { audience_.escape(); }},
            {"freeze", [this] { audience_.toggleFreeze(); }},
            {"spotlight", [&] { cover.setSpotlight(true); }},
            {"pen", [&] { cover.setPen(!cover.hasPen()); }},
            {"setUp", [&] { input.toggleSetUp(); }},
            {"settings", [this] { audience_.toggleSettings(); }},
            {"rename", [&] { input.renameSelection(); }},
            {"type", [this] { audience_.actionLine().open(); }},
            {"world", [&] { input.openClusterMenu(); }},
            {"partition", [&] { input.partition(); }},
            {"part", [&] { input.isolateSelection(); }},
            {"heal", [&] { input.heal(); }},
            {"menu", [&] { input.openMenuOfSelection(); }}};
}

PresentationCommands::Handlers PresentationCommands::viewHandlers() {
    StageView& view = audience_.view();
    return {{"legend",
             [this] { toggleLegend(audience_.sheets(), audience_.look(), figures_, session_); }},
            {"protocol", [this] { toggleProtocolSummary(); }},
            {"spaceTime", [this] { audience_.toggleSpaceTime(); }},
            {"charts", [this] { audience_.showNextChart(); }},
            {"fit", [&] { view.stage()->zoomToFit(); }},
            {"zoomIn", [&] { view.stage()->zoomIn(); }},
            {"zoomOut", [&] { view.stage()->zoomOut(); }},
            {"larger", [this] { audience_.changeZoom(slides::zoomStep); }},
            {"smaller", [this] { audience_.changeZoom(-slides::zoomStep); }},
            {"usualText", [this] { audience_.changeZoom(0); }},
            {"keys", [this] { toggleKeys(); }}};
}

void PresentationCommands::toggleProtocolSummary() {
    ProtocolLinks links;
    links.showCode = [this](const QString& rule) {
        auto* code = new CodePanel(session_, audience_.look());
        code->setMinimumHeight(audience_.height() * 2 / 3);
        audience_.sheets().open(tr("Code for the current rule"), {}, code, 1100);
        code->showRule(rule);
    };
    links.goTo = [this](Step step) {
        audience_.sheets().close();
        session_.run().goTo(step);
    };
    toggleProtocol(audience_.sheets(), session_, links);
}

// Where the teacher looks: the room has no use for it.
void PresentationCommands::toggleKeys() {
    Sheets& sheets = audience_.sheets();
    if (sheets.close(tr("Keyboard shortcuts"))) return;
    constexpr int columns = 2;
    const session::PresentationKeyGroup numbers = session::numberKeys();
    std::vector<std::pair<QString, QString>> rows;
    for (const session::PresentationKey& row : numbers.commands)
        rows.emplace_back(QString::fromStdString(row.label),
                          QString::fromStdString(row.keys.front()));
    sheets.open(tr("Keyboard shortcuts"), u"?"_s,
                makeKeyList(audience_.look(), *this, columns,
                            {QString::fromStdString(numbers.title), rows}),
                1600);
}

bool PresentationCommands::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyRelease && audience_.cover().hasSpotlight()) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (key->key() == find(u"spotlight"_s)->shortcut()[0].key() && !key->isAutoRepeat())
            audience_.cover().setSpotlight(false);
    }
    if (event->type() == QEvent::MouseButtonPress) audience_.numbers().cancel();
    if (event->type() == QEvent::ShortcutOverride && audience_.numbers().isTyping()) {
        // The number has the keyboard, so the focused widget cannot claim Enter or a digit.
        event->ignore();
        return true;
    }
    return Commands::eventFilter(watched, event);
}

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/wall_commands.h"
#include "window/widgets/clicker_keys.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QLineEdit>

#include "window/dialogs/help_pages.h"
#include "window/next/asker.h"
#include "window/panels/action_line.h"
#include "window/panels/code_panel.h"
#include "window/presenting/slide_list.h"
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
         session::presentationKeys(session::FrontEnd::desktop, audience.player().mode())) {
        beginGroup(QString::fromStdString(group.title), true);
        for (const session::PresentationKey& command : group.commands)
            addCommand(command, handlers[command.id]);
    }
    // A focused widget could take these keys from a shortcut, so eventFilter() handles them.
    for (const QString& id : {u"forward"_s, u"back"_s})
        find(id)->setShortcuts(QList<QKeySequence>());
    qApp->installEventFilter(this);
}

PresentationCommands::~PresentationCommands() = default;

void PresentationCommands::shareWith(QWidget* window) {
    presenter_ = window;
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
    const auto togglePrediction = [this] {
        audience_.player().beginWhatIf();
        asker_.toggle();
    };
    return {{"forward", [this] { move("forward"); }},
            {"back", [this] { move("back"); }},
            {"askNext", togglePrediction},
            {"notes", [this] { Q_EMIT notesAsked(); }},
            {"copySlide", [this] { audience_.copySlide(); }},
            {"export", [this] { Q_EMIT exportAsked(); }},
            {"end", [this] { audience_.escape(); }},
            {"freeze", [this] { audience_.toggleFreeze(); }},
            {"spotlight", [&] { cover.setSpotlight(true); }},
            {"pen", [&] { cover.setPen(!cover.hasPen()); }},
            {"setUp", [&] { input.toggleSetUp(); }},
            {"whatIf", [this] { audience_.toggleWhatIf(); }},
            {"rename", [&] { input.renameSelection(); }},
            {"type", [this] { audience_.actionLine().open(); }},
            {"world", [&] { input.openClusterMenu(); }},
            {"partition", [&] { input.partition(); }},
            {"part", [&] { input.isolateSelection(); }},
            {"heal", [&] { input.heal(); }}};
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

// --- The clicker --------------------------------------------------------------------------------

void PresentationCommands::move(std::string_view id) {
    isTabbing_ = false;
    audience_.closeTools();
    audience_.words().runCommand(id);
}

// A menu belongs to the window that opened it, but a dialog does not.
bool PresentationCommands::isInPresentation(const QWidget& widget) const {
    const QWidget* window = widget.window();
    while (window->windowType() == Qt::Popup && window->parentWidget())
        window = window->parentWidget()->window();
    return window == &audience_ || window == presenter_;
}

// A control keeps Left and Right only while they lead somewhere in it, so it cannot trap a clicker.
bool PresentationCommands::belongsToFocus(const QWidget& window, int key) const {
    if (key == Qt::Key_PageUp || key == Qt::Key_PageDown) return false;
    const QWidget* focus = window.focusWidget();
    const auto* field = qobject_cast<const QAbstractSpinBox*>(focus)
                            ? focus->findChild<QLineEdit*>()
                            : qobject_cast<const QLineEdit*>(focus);
    if (field && !field->isVisible()) field = nullptr;
    const bool isPopup = window.windowType() == Qt::Popup;
    const bool isSetUp = session_.isSettingUp();
    if (key != Qt::Key_Left && key != Qt::Key_Right) {
        const bool isSlide = audience_.player().mode() == session::PresentationMode::slide;
        const bool hasSheet = audience_.sheets().current() != nullptr;
        const bool isUsed =
            key != Qt::Key_Backspace && (key != Qt::Key_Space || focus != audience_.view().stage());
        return field || isPopup || isSetUp || (isTabbing_ && isUsed && (!isSlide || hasSheet));
    }
    const bool isRight = key == Qt::Key_Right;
    if (isSetUp) return field || isPopup || !audience_.view().stage()->focusedMark().isEmpty();
    if (field)
        return field->hasSelectedText() ||
               field->cursorPosition() != (isRight ? field->text().size() : 0);
    const auto* menu = qobject_cast<const QMenu*>(&window);
    if (!menu) return false;
    return isRight ? menu->activeAction() && menu->activeAction()->menu()
                   : qobject_cast<const QMenu*>(menu->parentWidget()) != nullptr;
}

bool PresentationCommands::takeClickerKey(const QWidget& receiver, const QKeyEvent& key) {
    if (!isInPresentation(receiver)) return false;
    if (key.key() == Qt::Key_Tab || key.key() == Qt::Key_Backtab) isTabbing_ = true;
    const std::string_view id = clickerCommandOf(key);
    slides::NumberInput& numbers = audience_.numbers();
    if (audience_.slideList().isVisible() && audience_.slideList().takeKey(key.key())) return true;
    if (id.empty() || (!numbers.isTyping() && belongsToFocus(*receiver.window(), mainKeyOf(key))))
        return false;
    // A key that is held down must not rush through the polls.
    if (key.isAutoRepeat() || numbers.takeCommand(id, -1)) return true;
    audience_.hideMessage();
    move(id);
    return true;
}

bool PresentationCommands::eventFilter(QObject* watched, QEvent* event) {
    auto* widget = qobject_cast<QWidget*>(watched);
    if (widget && event->type() == QEvent::KeyPress &&
        takeClickerKey(*widget, *static_cast<QKeyEvent*>(event)))
        return true;
    if (event->type() == QEvent::KeyRelease && audience_.cover().hasSpotlight()) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (key->key() == find(u"spotlight"_s)->shortcut()[0].key() && !key->isAutoRepeat())
            audience_.cover().setSpotlight(false);
    }
    if (event->type() == QEvent::MouseButtonPress) {
        // A press reaches the native window before the widget.
        if (widget && !audience_.slideList().isAncestorOf(widget)) audience_.numbers().cancel();
        isTabbing_ = false;
        // The click that closes a menu must not also go forward.
        if (QWidget* popup = QApplication::activePopupWidget(); popup && isInPresentation(*popup))
            popup->setAttribute(Qt::WA_NoMouseReplay);
    }
    if (event->type() == QEvent::ShortcutOverride && audience_.numbers().isTyping()) {
        // The number has the keyboard, so the focused widget cannot claim Enter or a digit.
        event->ignore();
        return true;
    }
    return Commands::eventFilter(watched, event);
}

}  // namespace lockstep::window

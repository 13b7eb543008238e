// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/diagram_input.h"

#include <QLineEdit>
#include <QScreen>
#include <algorithm>
#include <utility>

#include "session/diagram/item_menu.h"
#include "window/forms/form_view.h"

namespace lockstep::window {

namespace {

Qt::CursorShape cursorShapeOf(figures::Cursor cursor) {
    switch (cursor) {
        case figures::Cursor::arrow: break;
        case figures::Cursor::hand: return Qt::PointingHandCursor;
        case figures::Cursor::grab: return Qt::OpenHandCursor;
        case figures::Cursor::grabbing: return Qt::ClosedHandCursor;
        case figures::Cursor::text: return Qt::IBeamCursor;
        case figures::Cursor::add: return Qt::DragCopyCursor;
        case figures::Cursor::cross: return Qt::CrossCursor;
        case figures::Cursor::sideways: return Qt::SizeHorCursor;
    }
    return Qt::ArrowCursor;
}

bool respondsToInput(const session::DiagramController& diagram) {
    return diagram.isInteractive() || diagram.takesAnswers();
}

bool erasesCell(const QKeyEvent& key) {
    return key.key() == Qt::Key_Backspace || key.key() == Qt::Key_Delete;
}

}  // namespace

DiagramInput::DiagramInput(Session& session, const figures::FigureCatalog& figures,
                           stage::Stage& stage, FormView& forms,
                           std::function<bool(const QString&)> takesClick)
    : session_(session),
      figures_(figures),
      stage_(stage),
      forms_(forms),
      takesClick_(std::move(takesClick)) {
    stage_.setInputHandler(this);
    forms_.setStage(stage_);
    connect(&stage_, &stage::Stage::activated, this, &DiagramInput::click);
    connect(&stage_, &stage::Stage::contextRequested, this, &DiagramInput::openMenu);
    connect(&stage_, &stage::Stage::groundClicked, this, [this](drawing::Point at) {
        session_.setFocusServer({});
        if (!pressClosedField_) activate({}, at).click({}, at);
    });
    connect(&stage_, &stage::Stage::selectionChanged, this, [this] {
        const auto selected = selectedServers();
        if (!session_.isSettingUp())
            session_.setFocusServer(selected.size() == 1 ? QString::fromStdString(selected.front())
                                                         : QString());
    });
}

DiagramInput::~DiagramInput() { stage_.setInputHandler(nullptr); }

session::DiagramController& DiagramInput::activate(const QString& markId, At at) {
    const QRect place = at ? stage_.toGlobal({at->x, at->y, 0, 0}) : stage_.globalRectOf(markId);
    return forms_.activate(
        at || !place.isNull() ? place.center() : stage_.mapToGlobal(stage_.rect().center()), true);
}

std::optional<stage::Target> DiagramInput::targetAt(drawing::Point at, double slop) const {
    if (!forms_.isActive() || !respondsToInput(session_.diagram())) return {};
    const auto hover = session_.diagram().hover(at, slop);
    return stage::Target{QString::fromStdString(hover.item), cursorShapeOf(hover.cursor),
                         QString::fromStdString(hover.hint)};
}

std::optional<stage::InputHandler::Marks> DiagramInput::focusableMarks() const {
    if (!forms_.isActive() || !respondsToInput(session_.diagram())) return {};
    return session_.diagram().focusableMarks();
}

bool DiagramInput::press(drawing::Point at, double slop) {
    pressClosedField_ = forms_.hasJustClosed() || forms_.widget();
    return activate({}, at).press(at, slop);
}

bool DiagramInput::takesKey(const drawing::Mark& mark, const QKeyEvent& key) const {
    const bool isAnswerKey = key.key() == Qt::Key_Space || key.key() == Qt::Key_Minus ||
                             key.key() == Qt::Key_BracketLeft;
    if (session_.diagram().takesAnswers() && isAnswerKey) return true;
    if (!session_.diagram().isCell(mark.id.key()))
        return key.key() == Qt::Key_K && mark.role == drawing::Role::event;
    return erasesCell(key) || (!key.text().isEmpty() && key.text().front().isLetterOrNumber());
}

void DiagramInput::pressKey(const QString& markId, const QKeyEvent& key) {
    session::DiagramController& diagram = activate(markId);
    if (key.key() == Qt::Key_Space) return diagram.click(markId.toStdString());
    if (diagram.isCell(markId.toStdString())) {
        diagram.editCell(markId.toStdString());
        if (auto* field = qobject_cast<QLineEdit*>(forms_.widget()))
            field->insert(erasesCell(key) ? QString() : key.text());
        return;
    }
    diagram.openMenu(markId.toStdString());
    const session::OpenForm* menu = diagram.form();
    for (std::size_t i = 0; menu && i < menu->form.buttons.size(); ++i)
        if (menu->form.buttons[i].key == key.key()) return diagram.pressButton(i);
}

void DiagramInput::focusServerOf(const QString& markId) {
    if (session_.isSettingUp()) return;
    const Setup& setup = session_.timeline().setup();
    const session::MarkMeaning meaning = session::meaningOf(stage_.itemOf(markId), setup);
    if (meaning.kind == session::MarkMeaning::Kind::server)
        session_.setFocusServer(QString::fromStdString(setup.name(meaning.a)));
}

void DiagramInput::click(const QString& markId, At at) {
    if (takesClick_(markId)) return;
    // A selection's outline would look like a marked item.
    if (session_.diagram().takesAnswers()) stage_.clearSelection();
    const QStringList selection = stage_.selection();
    if (selection.size() > 1 && selection.contains(markId)) return openMenu(markId, at);
    focusServerOf(markId);
    const auto position = [this] {
        return std::pair(session_.timeline().step(), session_.playback().mode());
    };
    const auto before = position();
    activate(markId, at).click(markId.toStdString(), at);
    const session::DiagramController& diagram = session_.diagram();
    // The click has done its action, and a focus ring would compete with the callout's subject.
    if (at && !diagram.form() && position() != before) stage_.setFocusedMark({});
    // After a click on "+", typing edits the new cell.
    if (session_.isSettingUp() && !diagram.form() && diagram.isCell(markId.toStdString()))
        stage_.setFocusedMark(markId);
}

void DiagramInput::openMenu(const QString& markId, At at) {
    if (!session_.hasRun()) return;
    focusServerOf(markId);
    activate(markId, at).openMenu(markId.toStdString(), at, selectedServers());
    // A presentation and a goal have no Set up switch.
    auto* menu = qobject_cast<QMenu*>(forms_.widget());
    if (!menu || !markId.isEmpty() || session_.isSettingUp() || !offersSetUp || !canSetUp()) return;
    menu->addSeparator();
    menu->addAction(tr("Set up the starting state"), this, &DiagramInput::toggleSetUp);
    menu->move(menu->x(),
               std::min(menu->y(), menu->screen()->availableGeometry().bottom() - menu->height()));
}

void DiagramInput::openClusterMenu() {
    stage_.clearSelection();
    openMenu({});
}

std::vector<std::string> DiagramInput::selectedServers() const {
    std::vector<std::string> names;
    for (const QString& markId : stage_.selection()) {
        const drawing::ItemId item = stage_.itemOf(markId);
        if (item.kind() == "server") names.emplace_back(item.name());
    }
    return names;
}

QString DiagramInput::requireSelection() {
    QString markId =
        stage_.focusedMark().isEmpty() ? stage_.selection().value(0) : stage_.focusedMark();
    if (markId.isEmpty())
        session_.tell(
            tr("Nothing is selected. Press Tab to select a server or a message, or Ctrl+click a "
               "server."));
    return markId;
}

void DiagramInput::openServer(int index) {
    const AnyWorld& world = session_.timeline().world();
    if (index >= static_cast<int>(world.serverCount()))
        return session_.tell(tr("There is no server %1 in this run.").arg(index + 1));
    const QString name =
        QString::fromStdString(world.setup().name({static_cast<std::uint16_t>(index)}));
    stage_.setSelection({keyOfServer(name)});
    session_.setFocusServer(name);
    openMenu(keyOfServer(name));
}

void DiagramInput::openMenuOfSelection() {
    const QString markId = requireSelection();
    if (session_.diagram().takesAnswers()) return click(markId, {});
    if (!markId.isEmpty() && !takesClick_(markId)) openMenu(markId);
}

void DiagramInput::renameSelection() {
    const QString markId = requireSelection();
    if (markId.isEmpty()) return;
    session::DiagramController& diagram = activate(markId);
    const std::string item = markId.toStdString();
    diagram.isCell(item) ? diagram.editCell(item) : diagram.rename(item);
}

void DiagramInput::isolateSelection() {
    std::vector<std::string> servers = selectedServers();
    if (servers.empty()) servers = {session_.focusServer().toStdString()};
    if (const auto action = session::isolate(servers, session_.timeline()))
        return activate().perform({{}, *action});
    session_.tell(
        tr("First select the servers to isolate. Hold Ctrl, and click them or drag around them."));
}

void DiagramInput::partition() {
    if (!session_.topic().network) return session_.tell(tr("This topic has no network."));
    activate().perform(partitionOffer(session_.timeline().world()));
}

void DiagramInput::heal() { activate().perform(session::healOffer(session_.timeline())); }

bool DiagramInput::canSetUp() const {
    const auto* topic = session_.hasRun() ? figures_.find(session_.topic().id) : nullptr;
    return topic && (session_.isSettingUp() || session_.setUp().canOpen(*topic));
}

void DiagramInput::toggleSetUp() {
    if (!canSetUp()) return session_.tell(tr("Set up is not available here."));
    stage_.setFocus();  // submits an in-place field
    activate().closeForm();
    session::SetUpController& setUp = session_.setUp();
    if (!setUp.isOpen()) return setUp.open(*figures_.find(session_.topic().id));
    setUp.switchToRun();
}

}  // namespace lockstep::window

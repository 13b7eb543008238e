// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/author/editor.h"

#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <algorithm>
#include <utility>

#include "window/panels/header_bar.h"
#include "window/panels/timeline_strip.h"
#include "window/stage_view.h"
#include "window/widgets/banner.h"
#include "window/workspace.h"

namespace lockstep::window::author {

using authoring::RunPath;

Editor::Editor(const Author::Parts& parts) : parts_(parts) {
    constexpr int locateMilliseconds = 250;
    locateTimer_.setSingleShot(true);
    locateTimer_.setInterval(locateMilliseconds);
    connect(&locateTimer_, &QTimer::timeout, this, &Editor::locateStops);
    connect(&parts_.session, &Session::moved, this, &Editor::followRun);
    connect(&parts_.session, &Session::runChanged, this, [this] {
        if (isActive_ && panelsTopic_ != &parts_.session.topic()) takeDefaultPanels();
        locateStops();
    });
    connect(&parts_.session, &Session::lessonChanged, this, [this] {
        if (parts_.session.lesson().isOnPage()) setActive(false);
    });
    connect(&parts_.workspace.strip(), &TimelineStrip::stopClicked, this, &Editor::select);
    parts_.workspace.stage().setEditorPicker(
        [this](const QString& markId) { return takeClick(markId); });
    qApp->installEventFilter(this);
}

void Editor::open(std::string_view bytes) {
    document_.emplace(
        parts_.session.catalog(), [this](const Timeline& run) { return panelsOf(run); }, bytes);
    tool_ = Tool::act;
    locateStops();
    Q_EMIT changed();
}

void Editor::close() {
    setActive(false);
    document_.reset();
    Q_EMIT changed();
}

void Editor::setActive(bool active) {
    parts_.session.setRunBorrowed(this, active);
    if (active == isActive_) return;
    Session& session = parts_.session;
    StageView& stage = parts_.workspace.stage();
    if (active && session.lesson().showsPage()) {
        // A lesson may hold its run back for a question, so the editor works on a copy.
        session.run().adopt(authoring::replay(currentMoment(), session.catalog()), {});
    }
    isActive_ = active;
    tool_ = Tool::act;
    if (active) {
        session.playback().pause();
        takeDefaultPanels();
    } else {
        stage.setEditorView(std::nullopt);
        parts_.workspace.strip().setStopFlags(std::nullopt);
    }
    locateStops();
    parts_.header.setEditing(active);
    parts_.workspace.setEditing(active);
}

// --- Editing ------------------------------------------------------------------------------------

bool Editor::report(const Document::Error& error) {
    parts_.banner.dismiss(lastError_);
    lastError_ = QString::fromStdString(error);
    if (!error.empty()) parts_.banner.complain(lastError_);
    return error.empty();
}

bool Editor::apply(const Edit& edit) {
    if (!document_) return false;
    const bool isDone = report(edit(*document_));
    document_->endTyping();
    locateStops();
    Q_EMIT changed();
    return isDone;
}

void Editor::type(const Edit& edit) {
    if (!document_ || !report(edit(*document_))) return;
    if (hasStops()) emphasis_ = document_->stop(document_->selected()).emphasis;
    updateView();
    Q_EMIT typed();
}

bool Editor::applyAndShow(const Edit& edit) {
    const bool isDone = apply(edit);
    if (isDone) showSelected();
    return isDone;
}

void Editor::select(std::size_t stop) {
    if (!hasStops()) return;
    if (stop != document_->selected()) {
        document_->select(stop);
        locateStops();
        Q_EMIT changed();
    }
    showSelected();
    if (isActive_ && parts_.workspace.isRightShown()) parts_.workspace.showInspector();
}

void Editor::addStop() {
    const RunPath moment = currentMoment();
    if (!applyAndShow([&](Document& lesson) { return lesson.addStop(moment, existingPanels()); }))
        return;
    parts_.workspace.showInspector();
    parts_.session.tell(tr("Added stop %1.").arg(document_->selected() + 1));
    Q_EMIT stopAdded();
}

void Editor::addSlides(const std::vector<authoring::NewSlide>& slides, std::size_t index) {
    // The sandbox stays where it is, because the author may be on the way to the next stop.
    parts_.session.playback().pause();
    if (!apply([&](Document& lesson) { return lesson.addSlides(slides, index); })) return;
    parts_.workspace.showInspector();
    parts_.session.tell(slides.size() == 1 ? tr("Added a slide.")
                                           : tr("Added %1 slides.").arg(slides.size()));
    Q_EMIT selectionShown();
    Q_EMIT stopAdded();
}

void Editor::useCurrentMoment() {
    const RunPath moment = currentMoment();
    applyAndShow([&](Document& lesson) { return lesson.setMoment(moment, existingPanels()); });
}

void Editor::duplicateStop() {
    if (hasStops()) applyAndShow(&Document::duplicateStop);
}

void Editor::removeStop() {
    if (!hasStops()) return;
    const std::size_t number = document_->selected() + 1;
    if (applyAndShow(&Document::removeStop))
        parts_.session.tell(tr("Deleted stop %1. Press Ctrl+Z to undo.").arg(number));
}

void Editor::moveStop(std::size_t to) {
    if (hasStops()) applyAndShow([to](Document& lesson) { return lesson.moveStop(to); });
}

void Editor::undo() {
    if (!document_->canUndo()) return parts_.session.tell(tr("There is nothing to undo."));
    applyAndShow([](Document& lesson) {
        lesson.undo();
        return Document::Error();
    });
}

void Editor::redo() {
    if (!document_->canRedo()) return parts_.session.tell(tr("There is nothing to redo."));
    applyAndShow([](Document& lesson) {
        lesson.redo();
        return Document::Error();
    });
}

std::vector<authoring::Proposal> Editor::proposals(bool inDiagram) {
    parts_.session.playback().pause();
    return document_->proposals(authoring::pathToTip(parts_.session.timeline()), inDiagram);
}

// --- The sandbox --------------------------------------------------------------------------------

// Playback may have paused between two steps, with messages partway along their links.
RunPath Editor::currentMoment() {
    parts_.session.playback().pause();
    RunPath moment = authoring::pathOf(parts_.session.timeline());
    moment.time = std::max(moment.time, parts_.session.run().shownTime());
    return moment;
}

void Editor::showSelected() {
    if (!hasStops()) return;
    bool hasLiveStop = false;
    for (std::size_t stop = 0; stop < document_->size(); ++stop)
        hasLiveStop = hasLiveStop || !document_->isStatic(stop);
    if (hasLiveStop) showMoment();
    Q_EMIT selectionShown();
}

void Editor::showMoment() {
    Session& session = parts_.session;
    const std::size_t selected = document_->selected();
    const RunPath& moment = document_->moment(selected);
    if (moment.header.empty()) return;
    session.playback().pause();
    const bool isOwnRun = session.hasRun() && !session.lesson().showsPage();
    const RunPath onScreen = isOwnRun ? authoring::pathToTip(session.timeline()) : RunPath();
    if (onScreen.continues(moment)) {
        session.run().change([&](Timeline& run) { authoring::seek(run, moment); });
    } else {
        auto run = authoring::replay(document_->sceneEnd(selected), session.catalog());
        if (!run) return;
        authoring::seek(*run, moment);
        // A run that the lesson contains does not need an autosave of its own.
        bool isInLesson = false;
        for (std::size_t stop = 0; stop < document_->size(); ++stop)
            isInLesson = isInLesson || document_->sceneEnd(stop).continues(onScreen);
        isInLesson ? session.run().exchange(std::move(run), {})
                   : session.run().adopt(std::move(run), {});
    }
    wasAtStop_ = false;
    locateStops();
}

bool Editor::isAtStop() const {
    if (!isActive_ || !hasStops() || isOnBranch_.size() != document_->size()) return false;
    const std::size_t selected = document_->selected();
    return isOnBranch_[selected] &&
           parts_.session.timeline().step() == document_->moment(selected).steps();
}

void Editor::followRun() {
    if (!isActive_) return;
    if (parts_.session.timeline().branch() != locatedBranch_) return locateStops();
    if (!locateTimer_.isActive()) locateTimer_.start();
    if (isAtStop() == wasAtStop_) return;
    updateView();
    Q_EMIT viewChanged();
}

void Editor::locateStops() {
    locateTimer_.stop();
    isOnBranch_.clear();
    if (!isActive_ || !document_) return;
    const Timeline& run = parts_.session.timeline();
    locatedBranch_ = run.branch();
    // No stop lies beyond the limit, and replaying a much longer run would slow down playback.
    const bool isTooLong = run.stepCount() > 2 * authoring::maxSceneSteps;
    const RunPath branch = isTooLong ? RunPath() : authoring::pathToTip(run);
    std::vector<TimelineStrip::StopFlag> flags;
    for (std::size_t stop = 0; stop < document_->size(); ++stop) {
        const RunPath& moment = document_->moment(stop);
        isOnBranch_.push_back(!document_->isStatic(stop) && branch.continues(moment));
        if (isOnBranch_.back())
            flags.push_back({stop, moment.steps(), stop == document_->selected()});
    }
    parts_.workspace.strip().setStopFlags(std::move(flags));
    emphasis_ = hasStops() ? document_->stop(document_->selected()).emphasis : lesson::Emphasis();
    wasAtStop_ = false;
    updateView();
    Q_EMIT viewChanged();
}

void Editor::updateView() {
    if (!isActive_) return;
    const bool isHere = isAtStop();
    if (isHere && !wasAtStop_) {
        panels_ = document_->stop(document_->selected()).panels;
        if (panels_.empty()) panels_ = panelsOf(parts_.session.timeline());
    }
    wasAtStop_ = isHere;
    if (!isHere) tool_ = Tool::act;
    lesson::View view;
    for (const std::string& panel : panels_)
        view.panels.push_back({panel, {}});
    if (isHere) view.emphasis = emphasis_;
    parts_.workspace.stage().setEditorView(std::move(view));
}

// --- Panels and emphasis ------------------------------------------------------------------------

std::vector<std::string> Editor::panelsOf(const Timeline& run, bool withExtras) const {
    std::vector<std::string> names;
    if (const figures::TopicFigures* topic = parts_.figures.find(run.topic().info().id))
        for (const figures::Panel& panel : topic->diagram(run.moment(), {}).panels)
            if (withExtras || panel.kind != figures::PanelKind::extra) names.push_back(panel.name);
    return names;
}

std::vector<std::string> Editor::availablePanels() const {
    return panelsOf(parts_.session.timeline(), true);
}

std::vector<std::string> Editor::existingPanels() const {
    const std::vector<std::string> available = availablePanels();
    std::vector<std::string> existing = panels_;
    std::erase_if(existing, [&](const std::string& name) {
        return std::count(available.begin(), available.end(), name) == 0;
    });
    return existing;
}

// Starts with the panels that the plain sandbox shows.
void Editor::takeDefaultPanels() {
    StageView& stage = parts_.workspace.stage();
    stage.setEditorView(std::nullopt);
    panelsTopic_ = &parts_.session.topic();
    panels_ = stage.shownPanels();
}

void Editor::showPanel(const std::string& name, bool shown) {
    std::vector<std::string> wanted = existingPanels();
    std::erase(wanted, name);
    if (shown) wanted.push_back(name);
    if (wanted.empty()) {
        parts_.session.tell(tr("A stop needs at least one panel."));
    } else if (isAtStop()) {
        apply([&](Document& lesson) { return lesson.setPanels(wanted); });
    } else {
        panels_ = std::move(wanted);
    }
    updateView();
    Q_EMIT viewChanged();
}

void Editor::setTool(Tool tool) {
    if (tool != Tool::act && !isAtStop()) showSelected();
    tool_ = isAtStop() ? tool : Tool::act;
    if (tool_ != Tool::act) {
        parts_.workspace.stage().stage()->setFocus();
        parts_.session.tell(tool_ == Tool::highlight
                                ? tr("Click items in the diagram to highlight them. Press Esc "
                                     "when you are done.")
                                : tr("Click the item that the callout should point to."));
    }
    Q_EMIT viewChanged();
}

void Editor::toggleHighlight(const std::string& item) {
    const drawing::Figure* figure = parts_.workspace.stage().stage()->figure();
    const drawing::Mark* mark = figure ? figures::findItem(*figure, item) : nullptr;
    std::vector<std::string> items;
    // A hand-written file may use another name for the same item.
    for (const lesson::Reference& old : emphasis_.highlights) {
        const bool isSame = mark ? figures::findItem(*figure, old.name) == mark : old.name == item;
        if (!isSame) items.push_back(old.name);
    }
    if (items.size() == emphasis_.highlights.size()) items.push_back(item);
    apply([&](Document& lesson) { return lesson.setHighlights(items); });
}

bool Editor::takeClick(const QString& markId) {
    if (!isActive_ || tool_ == Tool::act) return false;
    const drawing::ItemId id = parts_.workspace.stage().stage()->itemOf(markId);
    if (id.empty()) return true;
    const std::string item = id.kind() == "server" ? std::string(id.shortKey()) : id.key();
    if (tool_ == Tool::highlight) {
        toggleHighlight(item);
        return true;
    }
    tool_ = Tool::act;
    const std::string text = tr("Look here").toStdString();
    if (apply([&](Document& lesson) { return lesson.addCallout(item, text); })) {
        parts_.workspace.showInspector();
        Q_EMIT calloutAdded();
    }
    return true;
}

// Takes the undo keys away from the sandbox, where they step back, and from the editor's fields,
// which share the document's history.
bool Editor::eventFilter(QObject* watched, QEvent* event) {
    const bool isPress = event->type() == QEvent::KeyPress;
    if (!isActive_ || (!isPress && event->type() != QEvent::ShortcutOverride)) return false;
    if (parts_.session.isSettingUp()) return false;
    const auto* widget = qobject_cast<QWidget*>(watched);
    if (!widget || widget->window() != &parts_.window || !parts_.workspace.isVisible())
        return false;
    if (qobject_cast<const QLineEdit*>(widget) && !widget->property("editsLesson").toBool())
        return false;
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool isUndo = key->matches(QKeySequence::Undo);
    const bool isRedo = key->matches(QKeySequence::Redo) ||
                        key->keyCombination() == (Qt::CTRL | Qt::Key_Y) ||
                        key->keyCombination() == (Qt::CTRL | Qt::SHIFT | Qt::Key_Z);
    const bool endsTool = key->key() == Qt::Key_Escape && tool_ != Tool::act;
    if (!isUndo && !isRedo && !endsTool) return false;
    event->accept();
    if (isPress) isUndo ? undo() : isRedo ? redo() : setTool(Tool::act);
    return true;
}

}  // namespace lockstep::window::author

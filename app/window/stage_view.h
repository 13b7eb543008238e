// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the session on a stage: builds the figure at each step, and moves it during playback.
#pragma once

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>
#include <array>
#include <functional>
#include <memory>
#include <optional>

#include "figures/catalog.h"
#include "publish/screen_view.h"
#include "session/stage/panel_choice.h"
#include "slides/slide.h"
#include "stage/stage.h"
#include "window/diagram_input.h"
#include "window/look.h"
#include "window/session.h"

class QMenu;

namespace lockstep::window {

using ScreenView = publish::ScreenView;

class StageView final : public QWidget {
    Q_OBJECT

public:
    // Without `forms`, the diagram has no controls and takes only answers.
    StageView(Session& session, const Look& look, const figures::FigureCatalog& figures,
              FormView* forms, QWidget* parent = nullptr);

    stage::Stage* stage() { return stage_; }
    // Asked first what a click on a mark means: a lesson's question may take it.
    void setClickTaker(std::function<bool(const QString& markId)> taker) {
        clickTaker_ = std::move(taker);
    }
    // Requires `forms`.
    DiagramInput& input() { return *input_; }
    // Scrolls a table that is longer than its room, so many columns to the right.
    void scrollTable(int columns);

    std::optional<drawing::Figure> figureFor(drawing::Size size, bool caption) const;
    // The current step as the stage shows it, for an export. Requires a run.
    slides::Slide slide() const;
    // For Copy and Export. Requires a run.
    ScreenView screenView() const;
    // Lets another diagram, while it is open, take this one's place in screenView().
    void setScreenViewOverride(std::function<void(ScreenView&)> replace) {
        replaceScreenView_ = std::move(replace);
    }
    drawing::Size roomForFigure() const;
    // In a presentation, the diagram has this size, in its own units, and may leave out panels.
    // `live` replaces the topic's own figures.
    void setPresentationRoom(drawing::Size size,
                             const std::shared_ptr<const figures::TopicFigures>& live = {});

    // The sandbox leaves out optional panels that would make text too small, unless the user
    // chooses them. The choice lasts until the topic changes. Set up and a lesson's page have their
    // own choices.
    void setSandbox(bool isSandbox);
    std::vector<PanelChoice::Entry> panels() const;
    void showPanel(const std::string& name, bool shown);
    void resetPanels();
    bool hasChosenPanels() const { return !panelChoices_[mode()].isAutomatic() && !editorView_; }
    // Adds a switch for each panel.
    void addPanelActions(QMenu& menu);

    // While a lesson is being edited, the diagram shows this view of a stop instead.
    void setEditorView(std::optional<lesson::View> view);
    // Gets each click before the other takers, and returns true to consume it.
    void setEditorPicker(std::function<bool(const QString& markId)> picker) {
        editorPicker_ = std::move(picker);
    }

Q_SIGNALS:
    // For adding entries to the context menu.
    void menuOpening(QMenu& menu);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    enum Mode : std::uint8_t { sandboxMode, lessonMode, setUpMode, modeCount };

    Mode mode() const;
    // The topic and the view of the picture on screen, before the user's choice of panels.
    std::pair<figures::TopicFigures, figures::View> automaticPicture() const;
    std::vector<std::string> shownPanels() const;
    std::pair<figures::TopicFigures, figures::View> picture() const;
    drawing::Figure asShown(drawing::Figure figure) const;
    void openMenu(const QString& markId, std::optional<drawing::Point> at);
    void connectInput();
    const figures::TopicFigures* topicFigures() const;
    std::shared_ptr<const drawing::Figure> build();
    void display(std::shared_ptr<const drawing::Figure> figure, bool tween);
    void refresh(bool tween);
    void noticeFigureChange();
    void light(const QString& markId);
    void applyLook();
    void applyTopicPace();
    void moved(session::Move move);
    void startTransition();
    void rebuild(bool tween);
    void pointAt(const QStringList& markIds);
    bool isTaken(const QString& markId) const;
    const figures::ReservedSpace& roomOfPage() const;
    figures::ViewState viewState() const;
    figures::View viewFor(drawing::Size size, bool caption) const;
    figures::View viewWithChosenPanels(drawing::Size size, bool caption) const;

    Session& session_;
    const Look& look_;
    const figures::FigureCatalog& figures_;
    FormView* forms_;
    stage::Stage* stage_;
    std::unique_ptr<DiagramInput> input_;
    QTimer dragFrame_;
    QElapsedTimer sinceDragFrame_;
    std::function<bool(const QString&)> clickTaker_;
    std::function<bool(const QString&)> editorPicker_;
    std::optional<lesson::View> editorView_;
    bool stale_ = true;
    QTimer transition_;
    const TopicInfo* topic_ = nullptr;  // of the run on screen
    std::optional<drawing::Size> presentationRoom_;
    std::shared_ptr<const figures::TopicFigures> liveFigures_;
    bool isSandbox_ = false;
    std::array<PanelChoice, modeCount> panelChoices_;
    std::function<void(ScreenView&)> replaceScreenView_;
    std::uint32_t tableFirst_ = 0;  // as ViewState has it
    drawing::ItemId pointed_;       // the same
    // The room that a lesson's page needs, and the page that it was measured on.
    mutable figures::ReservedSpace room_;
    mutable session::LessonFlow::PlayedPage measured_;
};

}  // namespace lockstep::window

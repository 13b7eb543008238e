// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the cursor and a viewport into the frame on screen: its panels, its scale, the space that
// it reserves, and the callout. Every front end and the frame audit get their pictures from here.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "session/lesson/lesson_flow.h"
#include "session/stage/cue_frame.h"
#include "session/stage/panel_choice.h"

namespace lockstep::session {

struct DiagramScene;
struct Simulation;

struct Viewport {
    drawing::Size pixels;
    double textSize = 1;    // the user's choice
    double themeScale = 1;  // the projector's theme has larger text
    // On a slide, `pixels` is the diagram's area in its own units, and the text size is fixed.
    bool isSlide = false;
};

class Presenter {
public:
    explicit Presenter(Simulation& simulation);
    Presenter(const Presenter&) = delete;
    Presenter& operator=(const Presenter&) = delete;
    ~Presenter();

    // The catalog must outlive the presenter. It also gives playback each topic's speed.
    void useFigures(const figures::FigureCatalog& figures);
    // Null without a run, or for a topic without a picture.
    const figures::TopicFigures* topic() const;

    // These require a topic. Input refers to the frame that was built last.
    std::shared_ptr<const drawing::Figure> frame(const Viewport& viewport);
    // The same for a second display of the run, which takes no input.
    drawing::Figure passiveFrame(const Viewport& viewport);
    // The diagram's part of that frame, without the callout.
    figures::View view(const Viewport& viewport) const;

    // False while a lesson's own text has the floor, in Set up and in the lesson editor.
    bool speaks() const;
    // What the callout says now. Null while the picture moves, and unless it speaks().
    const Cue* cue() const;
    // "Why?" adds the reason and the rule to the callout, until the next cue.
    bool isWhyOpen() const;
    void toggleWhy();
    // A presentation's slide has either its own text or a cue, whose sentence is empty on the way.
    void showSlide(std::optional<Cue> cue);
    // In a "what if", the diagram keeps the slide's area, and the callout has the rest of the
    // frame.
    void leaveSlide(drawing::Size keptArea = {});
    // Its answer, for a screen reader. Empty unless it is open.
    std::string reason() const;

    // --- Panels. Optional ones that would make the text too small are left out, unless the user
    // chooses them. The sandbox, a lesson's page and Set up each have their own choice.
    std::vector<PanelChoice::Entry> panels(const Viewport& viewport) const;
    std::vector<std::string> shownPanels(const Viewport& viewport) const;
    void showPanel(const std::string& name, bool shown);
    // Where few fit: shows this one, and then as many of the others as still do.
    void preferPanel(std::string name);
    void resetPanels();
    bool hasChosenPanels() const;

    // --- What the front end knows. It builds a new frame after changing any of these.
    drawing::ItemId pointed;  // by the mouse or the keyboard focus
    std::string selectedServer;
    std::uint32_t firstColumn = 0;  // see ViewState
    std::vector<std::string> highlights;
    // While a lesson is being edited, the diagram shows this view of a stop instead.
    std::optional<lesson::View> editorView;
    bool collectsClaims = false;  // for the frame audit
    // False where the callout has no links, as on a projector.
    bool hasLinks = true;

    Notifier<Presenter> changed;  // build a new frame
    // With a lesson's id, or else a topic's, for its course.
    Notifier<Presenter, const std::string&> lessonRequested;

    // SceneBuilder calls this last.
    void finishScene(DiagramScene& scene);

private:
    enum Context : std::uint8_t { sandbox, lessonPage, setUp, contextCount };

    Context context() const;
    void noticeRun();
    const figures::ReservedSpace& spaceOfPage() const;
    figures::View automaticView(const Viewport& viewport) const;
    std::string panelWithEmphasis(figures::View view) const;
    NoteOptions shownNote() const;
    figures::CueCard card(const Cue& shown, figures::Controls* controls);
    void addWhy(figures::CueCard& card, figures::Controls& controls);
    void addCard(drawing::Figure& figure, figures::Controls* controls);

    Simulation& simulation_;
    const figures::FigureCatalog* figures_ = nullptr;
    PanelChoice choices_[contextCount];
    std::string preferredPanel_;
    Viewport viewport_;  // of the frame that was built last
    std::unique_ptr<SecondLane> lane_;
    bool isOnSlide_ = false;
    std::optional<Cue> slideCue_;
    drawing::Size keptArea_;

    // A cue is known by its position and its sentence.
    using CueKey = std::tuple<int, Step, std::string>;
    std::optional<CueKey> whyOpenAt_;
    // The callout stays where it is for as long as its cue and the layout do.
    struct PlacedCard {
        CueKey cue;
        drawing::Size size;
        bool isOpen = false;
        drawing::Rect place;
    };
    std::optional<PlacedCard> placed_;

    mutable LessonFlow::PlayedPage measuredPage_;
    mutable figures::ReservedSpace pageSpace_;
    mutable RunSpace runSpace_;
    // The item, step and width for which panelWithEmphasis() found `emphasizedPanel_`.
    mutable std::tuple<std::string, Step, double> emphasis_;
    mutable std::string emphasizedPanel_;
};

}  // namespace lockstep::session

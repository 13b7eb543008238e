// SPDX-License-Identifier: GPL-3.0-or-later
// A presentation in the browser.
#pragma once

#include <optional>
#include <set>

#include "session/sandbox/prediction_controller.h"
#include "slides/live_deck.h"
#include "slides/number_input.h"
#include "slides/slide_links.h"
#include "web/engine/sandbox_screen.h"

namespace lockstep::web {

class PresentScreen final : public Screen {
public:
    // The sandbox supplies the diagram and the "what if" controls. It needs a run if there are no
    // stops. `source` is null unless a lesson or lecture is presented.
    PresentScreen(Context& context, std::unique_ptr<SandboxScreen> sandbox,
                  session::Presentation presentation,
                  std::shared_ptr<const session::ShelfLesson> source);

    const session::PresentationController& player() const { return player_; }
    const slides::LiveDeck& deck() const { return deck_; }
    // Returns an error message if there is no such slide.
    std::string openLinkedSlide(const std::string& name, const msg::PresentationBookmark& saved);

    msg::ViewUpdate view() override;
    std::vector<Stage*> stages() override { return {&stage_}; }
    bool isAnimating() const override { return player_.isAnimating(); }
    bool tick(double seconds) override;

private:
    void addRequests();
    void runCommand(const std::string& id);
    bool runViewCommand(const std::string& id);
    void openServerMenu(int number);
    void togglePrediction();
    void changeNetwork(const std::string& id);
    void toggleSetUp();
    void escape();
    void returnToSlide();
    void showDiagram();
    void layOut();
    void recordAnswer();
    std::vector<msg::PollChoice> choicesMessage() const;
    // Where the live diagram is, unless it is hidden.
    std::optional<drawing::Rect> diagramArea() const;
    msg::Exported exportSlide(const request::ExportSlide& request);
    msg::SlidePicture pictureOf(const drawing::Figure& figure) const;
    msg::PresenterDetails presenterDetails();

    Context& context_;
    std::unique_ptr<SandboxScreen> sandbox_;
    Stage& stage_;
    session::PresentationController player_;
    session::PredictionController prediction_;
    slides::LiveDeck deck_;
    slides::NumberInput numbers_{deck_, player_, prediction_, stage_.run};
    slides::LiveDeck::Options options_;
    std::shared_ptr<const session::ShelfLesson> source_;
    std::optional<slides::SlideLinks> links_;  // of `source_`; other slides only have numbers
    std::set<lesson::PieceKey> recorded_;
    msg::SandboxControls sandboxControls_{};
    drawing::Figure page_;
    // The page asks for pictures only when these change, since they can hold large images.
    int pageVersion_ = 0;
    int slideVersion_ = 0;
    bool needsLayout_ = true;
    bool showsPanel_ = false;
    bool showsLegend_ = false;
    bool hasPresenterView_ = false;
};

msg::Votes votesMessage(const session::Votes& votes);

}  // namespace lockstep::web

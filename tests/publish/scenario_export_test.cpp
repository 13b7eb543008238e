// SPDX-License-Identifier: GPL-3.0-or-later
// "All slides" of the run in the sandbox.
#include "publish/export_choices.h"
#include "session/every_scenario.h"
#include "session/playback/cue_table.h"
#include "slides/cue_slides.h"

namespace lockstep::testing {
namespace {

class ScenarioExport : public EveryScenario {
protected:
    std::vector<slides::Slide> allSlides() {
        publish::ExportSource source(catalog, slides::slideOnScreen(simulation), std::nullopt);
        publish::ExportChoices choices = defaultChoices(source);
        choices.extent = publish::Extent::stops;
        return chosenSlides(source, choices);
    }
};

TEST_F(ScenarioExport, GivesExactlyItsCuesOnItsOwnPanels) {
    forEachScenario([this] {
        const session::PlacedNotes& notes = run.cues().notes();
        if (notes.empty()) return;
        const std::vector<slides::Slide> slides = allSlides();
        ASSERT_EQ(slides.size(), notes.size());
        for (std::size_t i = 0; i < notes.size(); ++i) {
            EXPECT_EQ(slides[i].title, session::withoutEmphasis(notes[i].note.text));
            EXPECT_EQ(slides[i].notes, notes[i].note.options.reason);
            std::vector<std::string> panels;
            for (const lesson::Reference& panel : slides[i].view.panels)
                panels.push_back(panel.name);
            EXPECT_EQ(panels, simulation.sandbox.panels());
        }
    });
}

TEST_F(ScenarioExport, GivesTheUsersOwnRunOnceTheyLeaveIt) {
    open("raft");
    ASSERT_EQ(simulation.sandbox.act("crash S5"), "");
    const std::vector<slides::Slide> slides = allSlides();
    ASSERT_FALSE(slides.empty());
    EXPECT_LE(slides.size(), slides::maxKeySlides);
    EXPECT_NE(slides.back().title.find("S5"), std::string::npos) << slides.back().title;
}

}  // namespace
}  // namespace lockstep::testing

// SPDX-License-Identifier: GPL-3.0-or-later
// A scenario's run that was saved as a script gets its notes back only while they are true.
#include "script/recording.h"
#include "session/every_scenario.h"
#include "session/playback/cue_table.h"
#include "session/stage/stage_bar.h"
#include "support/lab.h"

namespace lockstep::testing {
namespace {

class RestoredScenario : public EveryScenario {
protected:
    void reopen(const std::string& script) {
        const auto lab = std::make_shared<Lab>(script);
        const std::shared_ptr<Timeline> timeline(lab, &lab->timeline());
        simulation.sandbox.restoreScenario(timeline,
                                           simulation.sandbox.scenarioIdOf(run.timeline()));
        run.adopt(timeline, {});
    }
    std::string sentence() const {
        const session::Cue* cue = simulation.playback.cue();
        return cue != nullptr ? cue->sentence : "";
    }
};

TEST_F(RestoredScenario, ShowsTheSameNoteOfEveryScenario) {
    forEachScenario([this] {
        const std::size_t count = run.cues().notes().size();
        if (count == 0) return;
        const std::size_t middle = count / 2;
        simulation.playback.jumpTo(session::cueOfNote(run.cues().notes(), middle));
        const std::string before = sentence();
        reopen(script::writeSession(run.timeline()));
        session::restoreNote(simulation, middle);
        EXPECT_EQ(run.cues().notes().size(), count);
        EXPECT_EQ(session::shownNote(simulation), middle);
        EXPECT_EQ(sentence(), before);
    });
}

TEST_F(RestoredScenario, KeepsItsNotesBesideTheUsersOwnBranch) {
    open("raft");
    const std::size_t count = run.cues().notes().size();
    ASSERT_EQ(simulation.sandbox.act("crash S5"), "");
    reopen(script::writeSession(run.timeline()));
    EXPECT_EQ(run.cues().notes().size(), count);
    EXPECT_EQ(session::runTitle(simulation), "Your run");
}

TEST_F(RestoredScenario, HasNoNotesInARunWithOtherSteps) {
    open("raft");
    reopen(script::writeHead(run.timeline().setup().scenario) + "crash S1\nrun 60 s\n");
    EXPECT_TRUE(run.cues().notes().empty());
    EXPECT_NE(simulation.sandbox.example(), nullptr);
}

}  // namespace
}  // namespace lockstep::testing

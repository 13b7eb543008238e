// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "every_scenario.h"
#include "session/sandbox/compact_settings.h"
#include "session/sandbox/current_rule.h"

namespace lockstep::testing {
namespace {

class SidePanelModel : public EveryScenario {
protected:
    std::vector<std::string> highlightedValues() const {
        std::vector<std::string> values;
        for (const auto& line : session::currentRule(simulation).lines)
            if (line.isHighlighted) values.push_back(line.values);
        return values;
    }
};

TEST_F(SidePanelModel, TheRuleFollowsTheCue) {
    open("raft", "first-election");
    EXPECT_TRUE(highlightedValues().empty());
    stepTo("raft.leader_elected");
    const session::RuleView elected = session::currentRule(simulation);
    EXPECT_EQ(elected.heading, "S3 is running this rule");
    EXPECT_THAT(highlightedValues(), ::testing::ElementsAre("3 of 5"));
    simulation.playback.next();
    EXPECT_TRUE(highlightedValues().empty()) << "nothing is told during a motion";
    stepTo("raft.reply_heard");
    EXPECT_NE(session::currentRule(simulation).title, elected.title);
}

TEST_F(SidePanelModel, AFlawStrikesOutItsLineUnlessAQuestionIsOpen) {
    open("raft", "first-election");
    ASSERT_EQ(run.act("flaw counts-no-votes on"), "");
    stepTo("raft.leader_elected");
    const session::RuleView broken = session::currentRule(simulation);
    for (const auto& line : broken.lines)
        EXPECT_EQ(line.isStruckOut, line.isHighlighted);
    simulation.flow.openPage("Page", run.sharedTimeline());
    lesson::View asking;
    asking.isAsking = true;
    simulation.flow.setView(asking);
    for (const auto& line : session::currentRule(simulation, broken.index).lines)
        EXPECT_FALSE(line.isStruckOut || line.isHighlighted);
}

TEST_F(SidePanelModel, EveryScenarioShowsOneShortRule) {
    forEachScenario([&] {
        do {
            const session::RuleView rule = session::currentRule(simulation);
            ASSERT_NE(rule.title, "");
            ASSERT_LE(rule.lines.size(), 7U);
            ASSERT_LE(highlightedValues().size(), 1U);
        } while (run.timeline().step() < 20 && run.step());
    });
}

TEST_F(SidePanelModel, AtMostThreeSettingsAreInViewAndTheirPresetsAreValid) {
    forEachScenario([&] {
        const Timeline& timeline = run.timeline();
        const auto list = session::listSettings(simulation.sandbox.content(), timeline);
        const auto compact = session::compactSettings(list, timeline);
        EXPECT_LE(compact.rows.size() + compact.hasServerCount, 3U);
        for (const std::size_t row : compact.rows) {
            const SettingId& setting = list.rows[row].setting;
            const DialInfo& info = timeline.topic().info().dials[setting.dial];
            if (!session::hasPresets(info)) continue;
            int current = 0;
            for (const auto& preset : session::settingPresets(timeline, setting)) {
                std::string error;
                EXPECT_TRUE(parseDial(info, toText(info, preset.value), error)) << error;
                current += preset.value == setting.current(timeline);
            }
            EXPECT_EQ(current, 1) << info.name;
        }
    });
}

}  // namespace
}  // namespace lockstep::testing

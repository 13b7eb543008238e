// SPDX-License-Identifier: GPL-3.0-or-later
// Positions on the hash ring: in scripts, by gestures during a run, and in Set up.
#include <gmock/gmock.h>

#include "drawing/bounds.h"
#include "driver.h"
#include "script/reader.h"
#include "script/recording.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;

const char* const placedRing =
    "topic ring\nservers a b\nhash number\nring-size 128\ngiven a at=10,70\ngiven b "
    "at=40\nkey-positions x=30 y=60 z=120\n";

drawing::Point onRing(Driver& user, double position, const char* track = "ring-track") {
    const drawing::Mark& mark = *findMark(user.figure(), track);
    return onCircle(mark.place, std::get<drawing::Circle>(mark.parts[0].shape).radius,
                    position / 128 * 360);
}

TEST(RingPositions, ANameBeyondTheSizeWrapsWithAWarning) {
    const std::string header = "topic ring\nservers n20 n112\nhash number\nvnodes 1\nkeys k5\n";
    Driver user(header);
    std::vector<Fault> errors;
    EXPECT_EQ(user.fact("owner.k5"), "n112");
    EXPECT_THAT(script::readScript(header, user.run.catalog(), errors)->remarks,
                ::testing::ElementsAre(HasSubstr("n112 wraps around to position 12")));
    user.openSetUp();
    user.click("problem/fix");
    EXPECT_EQ(user.fact("dial.ring-size"), "128");
    EXPECT_EQ(user.fact("owner.k5"), "n20");
    EXPECT_TRUE(script::readScript(user.header(), user.run.catalog(), errors)->remarks.empty());
}

TEST(RingPositions, InvalidOnesAreRefused) {
    Driver user(placedRing);
    for (const char* line : {"given a at=100", "given a at=1,", "given a at=100%",
                             "given a at=1.234%", "given a at=5 at.1=6", "given a x=1",
                             "key-positions x", "key-positions x=1 x=2", "ring-size 1"}) {
        std::vector<Fault> errors;
        ASSERT_FALSE(script::readScript(std::string("topic ring\nservers a\n") + line,
                                        user.run.catalog(), errors))
            << line;
        EXPECT_EQ(errors[0].place.line, 3) << line;
    }
    for (const char* line : {"move a 128", "move a 5 point=2", "move c 5", "add-at a 5",
                             "add-at c auto", "weight a 2"})
        EXPECT_NE(user.run.act(std::string(line)), "") << line;
    EXPECT_EQ(Driver(std::string(placedRing) + "move b 50%").fact("positions.b"), "64");
}

TEST(RingGestures, AddMoveAndLookUp) {
    Driver user(placedRing);
    user.clickAt(onRing(user, 124));
    EXPECT_EQ(user.fact("positions.c"), "124");
    EXPECT_EQ(user.fact("moved.keys"), "z");
    const drawing::Point to = onRing(user, 64);
    user.dragAlong({user.centerOf("point/b/0"), onRing(user, 50), to}, false);
    EXPECT_EQ(findMark(user.figure(), "key/y")->description.text, "y belongs to b.");
    EXPECT_EQ(user.fact("owner.y"), "a");
    user.diagram.release(to);
    EXPECT_EQ(user.fact("owner.y"), "b");
    EXPECT_EQ(user.timeline().step(), 2U);
    user.click("key/y");
    EXPECT_EQ(user.fact("lookups.b"), "1");
    user.diagram.click("point/a/1");
    user.press("Move this point…");
    user.fill("Position", "128");
    EXPECT_THAT(user.submit(), HasSubstr("0 to 127"));
    user.fill("Position", "35");
    EXPECT_EQ(user.submit(), "");
    EXPECT_EQ(user.fact("positions.a"), "10 35");
    EXPECT_EQ(Driver(script::writeRecording(user.timeline())).fact("digest"), user.fact("digest"));
    user.openSetUp();
    user.setUp.startFrom(1);
    EXPECT_EQ(user.fact("positions.a"), "10 35");
    EXPECT_EQ(user.fact("owner.z"), "c");
}

TEST(RingGestures, TheFirstExperimentMovesKeysWhereverTheUserClicks) {
    const std::string scenario = Driver("topic ring").sandbox.content().scenarios[0].script.text;
    EXPECT_NE(Driver(scenario + "\nadd E").fact("moved"), "0");
    for (int position = 0; position < 128; position += 4) {
        Driver user(scenario);
        user.diagram.click("ring-track", onRing(user, position));
        EXPECT_EQ(user.fact("points.E"), "3");
        EXPECT_NE(user.fact("moved"), "0") << position;
    }
}

TEST(RingGestures, SchemesWithoutARingHaveNoPositions) {
    for (const std::string scheme : {"mod", "jump", "rendezvous", "maglev"}) {
        Driver user("topic ring\nservers a b\nkeys 6\ntable-size 13\nscheme " + scheme);
        EXPECT_FALSE(user.has("point/a/0"));
        user.click("key/k1");
        EXPECT_EQ(user.fact("lookups"), "1");
        user.openSetUp();
        user.click("add-node");
        user.click("add-key");
        EXPECT_EQ(user.fact("servers"), "a b c");
        EXPECT_EQ(user.textOf("owners/k7"), user.fact("owner.k7"));
    }
}

TEST(RingSetUp, BuildsARingOf128PositionsWithCityNames) {
    Driver user("topic ring");
    user.openSetUp();
    user.click("clear");
    user.click("ring-size");
    user.press("128");
    user.dragTo("point/A/0", onRing(user, 16));
    for (const int position : {45, 80, 112})
        user.clickAt(onRing(user, position));
    for (const int position : {30, 100, 120})
        user.clickAt(onRing(user, position, "key-track"));
    EXPECT_EQ(user.type("point-name/A/0", "New York"), "");
    EXPECT_EQ(user.type("server-name/D", "São Paulo"), "");
    EXPECT_EQ(user.type("key-label/k3", "cart"), "");
    EXPECT_EQ(user.textOf("owners/k2"), "São Paulo");
    EXPECT_EQ(user.textOf("owners/k3"), "New York");
    user.click("replicas/more");
    user.setUp.runFromHere();
    Driver saved(user.header());
    EXPECT_EQ(saved.textOf("point-name/D/0"), "São Paulo 112");
    EXPECT_EQ(saved.fact("owners.k3"), "A B");
    EXPECT_EQ(saved.fact("position.k1"), "30");
}

TEST(RingSetUp, ExplainsCollisionsAndScalesPositionsThatDoNotFit) {
    Driver user(placedRing);
    user.openSetUp();
    EXPECT_EQ(user.type("positions/b", "40, 70"), "");
    EXPECT_THAT(user.textOf("problem"), HasSubstr("a and b collide at position 70"));
    user.click("problem/fix");
    EXPECT_EQ(user.fact("positions.b"), "40 71");
    user.dragTo("key/x", onRing(user, 90));
    user.click("remove-key/y");
    user.click("remove-server/b");
    EXPECT_EQ(user.type("ring-size", "64"), "");
    EXPECT_EQ(user.fact("positions.a"), "5 35");
    EXPECT_EQ(user.fact("position.x"), "45");
    EXPECT_EQ(user.fact("keys.a"), "2");
}

}  // namespace
}  // namespace lockstep::testing

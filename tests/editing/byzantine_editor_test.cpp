// SPDX-License-Identifier: GPL-3.0-or-later
#include <gtest/gtest.h>

#include "driver.h"

namespace lockstep::testing {
namespace {

TEST(ByzantineDiagram, ChoosesATraitorAndItsLies) {
    Driver user("topic byzantine\norder attack");
    user.click("turn/C");
    EXPECT_EQ(user.fact("traitors"), "C");
    user.click("tell/C-L2");
    user.press("Say retreat");
    EXPECT_EQ(user.textOf("packet/1"), "attack");
    EXPECT_EQ(user.textOf("packet/2"), "retreat");
    user.click("packet/1");
    user.press("Say retreat");
    EXPECT_EQ(user.textOf("packet/1"), "retreat");
    EXPECT_EQ(user.textOf("tell/C-L1"), "truth");
}

TEST(ByzantineDiagram, AHiddenTraitorLeavesNoRed) {
    Driver user("topic byzantine\ngiven L3 tells=L2:retreat\norder attack\nsettle");
    user.view.hiddenFacts = {"traitors"};
    EXPECT_EQ(user.textOf("note/L3-L2"), "retreat");
    EXPECT_FALSE(user.has("tell/L3-L2"));
    for (const drawing::Mark& mark : user.figure().marks) {
        for (const drawing::Part& part : mark.parts)
            EXPECT_NE(part.style.fill.ink.meaning, drawing::Meaning::no) << mark.id.key();
    }
}

TEST(ByzantineDiagram, SpaceTimeShowsTheMessageAsReceived) {
    Driver user("topic byzantine\ntraitor C\norder attack\nlie C L2 retreat\nsettle");
    user.view.panels = {"space-time"};
    const drawing::Mark* arrow = findMark(user.figure(), "message/2");
    ASSERT_NE(arrow, nullptr);
    EXPECT_TRUE(arrow->description.text.starts_with("retreat")) << arrow->description.text;
}

TEST(ByzantineDiagram, SetUpCanLieToTheClient) {
    Driver user("topic byzantine\nprotocol pbft");
    user.openSetUp();
    user.click("given/R1/tells");
    user.fill("To R2", "y,z");
    EXPECT_NE(user.submit(), "");
    user.fill("To R2", "y");
    user.fill("To client", "99");
    EXPECT_EQ(user.submit(), "");
    EXPECT_EQ(user.fact("traitors"), "R1");
    EXPECT_EQ(user.textOf("given/R1/tells"), "R2:y, client:99");
    user.click("given/R1/tells");
    user.fill("To R2", "truth");
    EXPECT_EQ(user.submit(), "");
    EXPECT_EQ(user.textOf("given/R1/tells"), "client:99");
}

TEST(ByzantineDiagram, MakingATraitorLoyalClearsItsLies) {
    Driver user("topic byzantine\ngiven L3 tells=L2:retreat\ngiven C tells=L1:attack");
    user.openSetUp();
    EXPECT_EQ(user.type("given/L3/traitor", "no"), "");
    EXPECT_EQ(user.fact("traitors"), "C");
    EXPECT_EQ(user.textOf("given/C/tells"), "L1:attack");
}

}  // namespace
}  // namespace lockstep::testing

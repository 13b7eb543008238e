// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/diagram/message_labels.h"

#include <gmock/gmock.h>

#include "driver.h"
#include "session/sandbox/sandbox_actions.h"

namespace lockstep::testing {
namespace {

TEST(MessageLabels, TellMessagesOnOneLinkApart) {
    const Driver user(
        "topic snapshot\nservers A B\ntransfer A B 5\ntransfer A B 7\ntransfer A B 5\n"
        "transfer B A 5");
    std::vector<std::string> labels;
    for (const auto& message : session::labelMessages(user.timeline().world()))
        labels.push_back(message.label);
    EXPECT_THAT(labels, ::testing::ElementsAre(
                            "Transfer, A → B (amount 5, 1 of 2)", "Transfer, A → B (amount 7)",
                            "Transfer, A → B (amount 5, 2 of 2)", "Transfer, B → A"));
}

TEST(MessageLabels, BroadcastDoesNotCallAnArrivalADelivery) {
    Driver user("topic broadcast\nservers A B\nbroadcast A");
    user.openMenu("packet/1");
    EXPECT_THAT(user.buttons(), ::testing::Contains("Receive now"));
    EXPECT_THAT(user.buttons(), ::testing::Not(::testing::Contains("Deliver now")));
}

TEST(MessageLabels, TheTransferMenuSaysThatItListsSenders) {
    const Driver user("topic snapshot\nservers A B");
    const auto actions =
        session::listActions(lesson::builtInSandbox("snapshot"), user.timeline().topic().info());
    EXPECT_EQ(session::offersFor(actions.at(1), user.timeline()).at(0).label, "From A");
}

}  // namespace
}  // namespace lockstep::testing

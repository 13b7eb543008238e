// SPDX-License-Identifier: GPL-3.0-or-later
// A Raft run with its playback and lesson flow.
#pragma once

#include <gtest/gtest.h>

#include "catalog/catalog.h"
#include "session/lesson/lesson_flow.h"
#include "session/playback/playback.h"

namespace lockstep::testing {

class Running : public ::testing::Test {
protected:
    void SetUp() override {
        run.message.subscribe([this](const std::string& text) { messages.push_back(text); });
        Scenario scenario;
        scenario.topic = catalog.find("raft")->info().id;
        ASSERT_EQ(run.start(scenario), "");
    }

    std::string fact(const char* name) const {
        const session::FactRow* row = run.facts()->find(name);
        return row ? row->value : "no such fact";
    }

    // Steps until a leader is elected.
    void elect() {
        while (run.timeline().find("raft.leader_elected", 1) == 0)
            ASSERT_TRUE(run.step());
    }

    std::shared_ptr<Timeline> newTimeline() const {
        Scenario scenario;
        scenario.topic = "raft";
        std::vector<Fault> faults;
        return Timeline::start(*catalog.find("raft"), scenario, faults);
    }

    const Catalog catalog = allTopics();
    session::Run run{catalog};
    session::Playback playback{run};
    session::LessonFlow flow{run};
    std::vector<std::string> messages;
};

}  // namespace lockstep::testing

// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that the tests of several topics' sheets share.
#pragma once

#include <gtest/gtest.h>

#include "asked.h"
#include "base/text.h"
#include "exercises/registry.h"
#include "exercises/runs.h"

namespace lockstep::exercises::checks {

inline std::string answers(const testing::AskedSheet& asked) {
    if (!asked.sheet) return asked.error;
    Values values;
    for (const Item& item : asked.sheet->items)
        if (!item.isGiven) values.push_back(item.answer);
    return text::join(values, " ");
}

inline Check checkBlanks(const Sheet& sheet, const Values& blanks) {
    Values values;
    std::size_t next = 0;
    for (const Item& item : sheet.items)
        values.push_back(item.isGiven ? "" : blanks.at(next++));
    return check(sheet, values);
}

inline Consequence consequenceOf(const testing::AskedSheet& asked, const Values& values) {
    return asked.sheet->consequence(*asked.run, values, testing::catalog());
}

// Otherwise, some of the harm would come from the override itself.
inline void expectCorrectOverridesAreHarmless(const std::string& topic) {
    Random random(7);
    for (const Role& role : allExercises().roles) {
        if (role.topic != topic) continue;
        for (std::size_t at = 0; at < 4 * role.rules.size(); ++at) {
            const auto round = role.generate(at / 4, random, testing::catalog());
            if (!round) continue;
            const auto asked = testing::askSheet(round->header, round->setup,
                                                 "kind: fill\nexercise: node", round->outcome);
            ASSERT_TRUE(asked.sheet) << asked.error;
            const Consequence result = consequenceOf(asked, solutionOf(*asked.sheet));
            SCOPED_TRACE(round->header + round->setup + result.script);
            EXPECT_FALSE(result.isHarmful) << result.summary;
            EXPECT_TRUE(runCommands(result.script, *asked.run));
            EXPECT_EQ(asked.run->brokenSoFar(), 0U);
        }
    }
}

}  // namespace lockstep::exercises::checks

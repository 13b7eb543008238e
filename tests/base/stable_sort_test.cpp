// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/stable_sort.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <memory>

namespace lockstep {
namespace {

TEST(StableSort, AgreesWithTheStandardLibraryOnEveryShortListWithTies) {
    constexpr int keys = 4;
    const auto byKey = [](const auto& a, const auto& b) { return a.first < b.first; };
    for (int length = 0, lists = 1; length <= 7; ++length, lists *= keys) {
        for (int list = 0; list < lists; ++list) {
            std::vector<std::pair<int, int>> items;
            for (int i = 0, digits = list; i < length; ++i, digits /= keys)
                items.emplace_back(digits % keys, i);
            std::vector<std::pair<int, int>> expected = items;
            std::stable_sort(expected.begin(), expected.end(), byKey);
            stableSort(items, byKey);
            ASSERT_EQ(items, expected);
        }
    }
}

TEST(StableSort, SortsALongListOfElementsThatCannotBeCopied) {
    constexpr int count = 1000;
    constexpr int stride = 617;  // coprime with the count, so each number occurs once
    std::vector<std::unique_ptr<int>> items;
    items.reserve(count);
    for (int i = 0; i < count; ++i)
        items.push_back(std::make_unique<int>(i * stride % count));
    stableSort(items, [](const auto& a, const auto& b) { return *a < *b; });
    for (int i = 0; i < count; ++i)
        ASSERT_EQ(*items[i], i);
}

}  // namespace
}  // namespace lockstep

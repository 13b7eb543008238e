// SPDX-License-Identifier: GPL-3.0-or-later
#include "drawing/legible.h"

#include <gtest/gtest.h>

namespace lockstep::drawing {
namespace {

Figure figureWith(std::vector<Mark> marks) {
    Figure figure;
    figure.size = {400, 200};
    figure.marks = std::move(marks);
    return figure;
}

Mark wordsAt(const std::string& words, Point at) {
    Mark mark;
    mark.id = words.c_str();
    mark.write("words", words, at, size::small, Weight::regular, Ink::text);
    return mark;
}

double sizeOf(const Figure& figure, std::size_t mark, std::size_t part = 0) {
    return std::get<Text>(figure.marks[mark].parts[part].shape).size;
}

TEST(Legible, WordsGrowWhereThereIsRoom) {
    const Figure large = withLargeWords(figureWith({wordsAt("four picks", {20, 100})}), 18);
    EXPECT_EQ(sizeOf(large, 0), 18);
}

TEST(Legible, WhatIsLargeEnoughStays) {
    const Figure figure = figureWith({wordsAt("four picks", {20, 100})});
    EXPECT_EQ(withLargeWords(figure, size::small), figure);
}

TEST(Legible, TheyDoNotTouchTheirNeighbours) {
    const Figure large = withLargeWords(
        figureWith({wordsAt("four picks", {20, 100}), wordsAt("next", {80, 100})}), 18);
    EXPECT_LT(sizeOf(large, 0), 18);
    EXPECT_EQ(sizeOf(large, 1), 18) << "which has room to the right";
}

TEST(Legible, AFrameGrowsWithItsWords) {
    Mark chip;
    chip.add("frame", Box{{-30, -9, 60, 18}, 9}, Style{Ink::panel, Ink::line});
    chip.label("words", "term 1", {}, size::small, Weight::regular, Ink::text);
    chip.place = {200, 100};
    const Figure large = withLargeWords(figureWith({chip}), 18);
    EXPECT_EQ(sizeOf(large, 0, 1), 18);
    EXPECT_GT(std::get<Box>(large.marks[0].parts[0].shape).rect.width, 70);
}

TEST(Legible, WordsStayInTheThingTheyStandIn) {
    Mark server;
    server.role = Role::node;
    server.add("shape", Circle{{}, 20}, Style{Ink::panel, Ink::line});
    server.label("words", "leader", {}, size::small, Weight::regular, Ink::text);
    server.place = {200, 100};
    EXPECT_LT(sizeOf(withLargeWords(figureWith({server}), 18), 0, 1), 14);
}

}  // namespace
}  // namespace lockstep::drawing

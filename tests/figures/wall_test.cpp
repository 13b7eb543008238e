// SPDX-License-Identifier: GPL-3.0-or-later
// At each stop of each lecture the picture can be read from the last row: no word is under 18
// points, covers another, or leaves the wall.
#include <gtest/gtest.h>

#include "drawing/bounds.h"
#include "drawing/motion.h"
#include "figures/view.h"
#include "lesson/reader.h"
#include "lesson/stops.h"
#include "support/paths.h"

namespace lockstep {
namespace {

std::string flawsOnTheWall(const drawing::Figure& figure) {
    std::string flaws;
    std::vector<std::pair<std::string, drawing::Rect>> seen;
    const drawing::Figure still = drawing::at(figure, figure.time);
    for (const drawing::Mark& mark : still.marks) {
        for (const drawing::Part& part : mark.parts) {
            const auto* text = std::get_if<drawing::Text>(&part.shape);
            if (!text || text->words.empty()) continue;
            const std::string name = mark.id.key() + " '" + text->words + "'";
            if (text->size < drawing::size::small * figures::slideMinScale - 0.01)
                return name + " is too small";
            if (text->words.find("…") != std::string::npos) flaws += name + " is truncated\n";
            // Without the air above and below the letters.
            drawing::Rect rect = drawing::moved(drawing::boundsOf(part), mark.place);
            rect.y = mark.place.y + text->at.y - 0.72 * text->size;
            rect.height = 0.8 * text->size;
            if (!contains({0, 0, figure.size.width, figure.size.height}, rect))
                flaws += name + " leaves the picture\n";
            for (const auto& [other, place] : seen)
                if (overlap(rect, place)) flaws.append(name).append(" covers " + other + '\n');
            seen.emplace_back(name, rect);
        }
    }
    return flaws;
}

std::vector<std::string> allLectures() {
    std::vector<std::string> names{"system/demo"};
    const figures::FigureCatalog catalog = figures::allFigures();
    for (const figures::TopicFigures& topic : catalog.all()) {
        const std::string name = topic.topic + "/lecture";
        if (exists(testing::sourceFolder() / "lessons" / (name + ".md"))) names.push_back(name);
    }
    return names;
}

class OnTheWall : public ::testing::TestWithParam<std::string> {};

TEST_P(OnTheWall, EveryWordCanBeRead) {
    const std::string file = GetParam() + ".md";
    const auto reading =
        lesson::readLesson(file, testing::readFile(testing::sourceFolder() / "lessons" / file));
    const Catalog catalog = allTopics();
    const figures::FigureCatalog pictures = figures::allFigures();
    std::vector<Fault> faults;
    const auto stops = lesson::stopsOf(reading.lesson, catalog, faults);
    ASSERT_TRUE(reading.faults.empty() && faults.empty());
    ASSERT_FALSE(stops.empty());
    figures::View options{figures::slideDiagramSize, false};
    options.minScale = figures::slideMinScale;
    for (std::size_t i = 0; i < stops.size(); ++i) {
        const figures::TopicFigures& topic = *pictures.find(stops[i].run->topic().info().id);
        EXPECT_EQ(flawsOnTheWall(buildFigure(topic, lesson::momentOf(stops[i]), options)), "")
            << "stop " << i + 1;
    }
}

INSTANTIATE_TEST_SUITE_P(Lectures, OnTheWall, ::testing::ValuesIn(allLectures()),
                         [](const auto& lecture) {
                             std::string name = lecture.param;
                             name[name.find('/')] = '_';
                             return name;
                         });

}  // namespace
}  // namespace lockstep

// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the finished slide of every stop. Lectures must be legible throughout. In other lessons,
// whose simulations can be too large for a slide, the text beside the diagram must be.
#include <gmock/gmock.h>

#include "drawing/motion.h"
#include "drawing/slide_page.h"
#include "drawing/text_width.h"
#include "lesson/files.h"
#include "lesson/reader.h"
#include "slides/renderer.h"

namespace lockstep::slides {
namespace {

std::string legibilityFlaws(const drawing::Figure& slide, bool checksDiagram) {
    std::string flaws;
    std::vector<std::pair<std::string, drawing::Rect>> seen;
    const drawing::Figure still = at(slide, slide.time);
    for (const drawing::Mark& mark : still.marks) {
        const bool isBody = isSlideText(mark);
        if (!isBody && !checksDiagram) continue;
        for (const drawing::Part& part : mark.parts) {
            const auto* text = std::get_if<drawing::Text>(&part.shape);
            if (!text || text->words.empty()) continue;
            const std::string name = mark.id.key() + " '" + text->words + "'";
            const double points = text->size * drawing::pointsPerPixel;
            if (points < (isBody ? 18 : 16) - 0.01)
                return name + " has " + std::to_string(points) + " pt";
            if (!isBody && text->words.find("…") != std::string::npos)
                flaws += name + " is truncated\n";
            // The letters alone, without the space above and below them.
            const drawing::Rect line = moved(textRect(*text), mark.place);
            const drawing::Rect letters{line.x + 0.01, line.y + 0.08 * text->size,
                                        line.width - 0.02, 0.8 * text->size};
            if (!contains({0, 0, slide.size.width, slide.size.height}, letters))
                flaws += name + " leaves the slide\n";
            for (const auto& [other, area] : seen)
                if (overlap(letters, area)) flaws += name + " overlaps " + other + '\n';
            seen.emplace_back(name, letters);
        }
    }
    return flaws;
}

std::string withoutSpaces(std::string text) {
    std::erase_if(text, [](char letter) { return letter == ' ' || letter == '\n'; });
    return text;
}

std::string bodyText(const std::vector<drawing::Figure>& pages) {
    std::string all;
    for (const drawing::Figure& page : pages) {
        for (const drawing::Mark& mark : page.marks) {
            if (!isSlideText(mark)) continue;
            for (const drawing::Part& part : mark.parts)
                all += std::get<drawing::Text>(part.shape).words;
        }
    }
    return withoutSpaces(all);
}

// A page break or a list marker may come between two nodes, so each is looked for separately.
void expectShown(const std::vector<lesson::Node>& nodes, const std::string& body) {
    for (const lesson::Node& node : nodes) {
        if (node.kind == lesson::NodeKind::image) continue;
        EXPECT_THAT(body, ::testing::HasSubstr(withoutSpaces(node.text)));
        expectShown(node.children, body);
    }
}

class EveryStop : public ::testing::TestWithParam<std::string> {};

TEST_P(EveryStop, IsLegibleAndComplete) {
    const Catalog catalog = allTopics();
    const figures::FigureCatalog figures = figures::allFigures();
    int lectures = 0;
    for (const lesson::LessonFile& file : lesson::embeddedLessonFiles()) {
        if (file.folder.filename() != GetParam()) continue;
        const lesson::Lesson lesson = lesson::readLesson(file.name, file.text).lesson;
        std::vector<Fault> faults;
        const std::vector<Slide> slides = slidesOf(lesson::stopsOf(lesson, catalog, faults));
        Renderer renderer(figures, {.size = drawing::slideSize, .isSlide = true});
        renderer.prepare(slides);
        lectures += lesson.meta.isLecture ? 1 : 0;
        for (std::size_t i = 0; i < slides.size(); ++i) {
            SCOPED_TRACE(file.name + ", stop " + std::to_string(i + 1));
            const std::vector<drawing::Figure> pages = renderer.draw(slides[i]);
            for (const drawing::Figure& page : pages)
                EXPECT_EQ(legibilityFlaws(page, lesson.meta.isLecture), "");
            EXPECT_TRUE(!lesson.meta.isLecture || pages.size() == 1);
            for (const Block& block : slides[i].blocks)
                expectShown(block.nodes, bodyText(pages));
        }
    }
    EXPECT_GE(lectures, 1);
}

std::vector<std::string> topicIds() {
    std::vector<std::string> ids;
    const Catalog catalog = allTopics();
    for (const auto& topic : catalog.topics())
        ids.push_back(topic->info().id);
    return ids;
}

INSTANTIATE_TEST_SUITE_P(Topics, EveryStop, ::testing::ValuesIn(topicIds()),
                         [](const auto& topic) { return topic.param; });

TEST(TextColumn, BreaksAVeryLongWordAndKeepsEveryLetter) {
    lesson::Node word;
    word.text = std::string(3000, 'W');
    const auto pages = TextColumn().layOut({{Block::Kind::text, {word}}}, {440, 720}, false);
    EXPECT_GT(pages.size(), 1U);
    EXPECT_EQ(bodyText(pages), word.text);
    for (const drawing::Figure& page : pages)
        EXPECT_EQ(legibilityFlaws(page, true), "");
}

}  // namespace
}  // namespace lockstep::slides

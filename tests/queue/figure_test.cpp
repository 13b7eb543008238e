// SPDX-License-Identifier: GPL-3.0-or-later
// What the picture says of calls and messages.
#include <gmock/gmock.h>

#include <set>

#include "figures/view.h"
#include "support/lab.h"

namespace lockstep::queue {
namespace {

using ::testing::HasSubstr;
using testing::Lab;

drawing::Figure pictureOf(const Lab& lab) {
    static const figures::FigureCatalog catalog = figures::allFigures();
    return buildFigure(*catalog.find("queue"), lab.timeline().moment(), {{960, 640}, true});
}

std::string wordsIn(const drawing::Figure& figure, const std::string& id) {
    const drawing::Mark* mark = findMark(figure, id);
    std::string all;
    if (!mark) return all;
    for (const drawing::Part& part : mark->parts)
        if (const auto* text = std::get_if<drawing::Text>(&part.shape)) all += text->words + '\n';
    return all;
}

TEST(QueueFigure, TheSameWorkStandsInBothLanes) {
    Lab lab("topic queue\npublish\nrun 150 ms");
    const drawing::Figure figure = pictureOf(lab);
    EXPECT_EQ(findMark(figure, "call/1")->description.text, "Call 1 is worked on.");
    EXPECT_NE(findMark(figure, "thread/1/0"), nullptr) << "W1 waits for W2";
    EXPECT_THAT(wordsIn(figure, "queue"), HasSubstr("1 done"));
    EXPECT_THAT(wordsIn(figure, "server/W2"), HasSubstr("1 of 10 busy"));
}

TEST(QueueFigure, AMessageWhoseConsumerIsGoneIsStillHidden) {
    Lab lab("topic queue\nstyle queue\npublish\ncrash W1");
    const drawing::Figure figure = pictureOf(lab);
    EXPECT_EQ(findMark(figure, "message/1")->description.text,
              "Message 1 is hidden until its time is over.");
    EXPECT_EQ(findMark(figure, "server/W1")->description.text, "W1 is down.");
}

TEST(QueueFigure, ShowsRemappedKeysAndTheOrderViolation) {
    Lab lab("topic queue\nstyle queue\nconsumers 4\nkeys 12\narrivals 40\nrun 1 s\npartitions 4");
    const drawing::Figure figure = pictureOf(lab);
    EXPECT_TRUE(std::any_of(figure.marks.begin(), figure.marks.end(), [](const auto& mark) {
        return mark.description.text.ends_with("maps to another partition.");
    }));
    lab.plays("run 3 s");
    EXPECT_THAT(wordsIn(pictureOf(lab), "queue"), HasSubstr("out of order"));
}

TEST(QueueFigure, AClosedPartitionIsShownUntilItIsDrained) {
    Lab lab("topic queue\nstyle queue\nconsumers 1\npartitions 3\npublish\npublish\npublish");
    lab.plays("partitions 2");
    EXPECT_THAT(wordsIn(pictureOf(lab), "partition/P3"), HasSubstr("closed"));
    lab.plays("run 1 s");
    EXPECT_EQ(wordsIn(pictureOf(lab), "partition/P3"), "");
}

TEST(QueueFigure, NoTwoMarksHaveOneName) {
    Lab lab("topic queue\nreceives 2\nvisibility 1 s\nservice 3 s\npartitions 3\nconsumers 9");
    for (int i = 0; i < 60; ++i)
        lab.plays("publish\nrun 100 ms");
    std::set<std::string> ids;
    for (const drawing::Mark& mark : pictureOf(lab).marks)
        EXPECT_TRUE(ids.insert(mark.id.key()).second) << mark.id.key();
}

}  // namespace
}  // namespace lockstep::queue

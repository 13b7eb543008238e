// SPDX-License-Identifier: GPL-3.0-or-later
// On a small screen, on a large one, with words three times as large: nothing is cut, and what
// steps the run is in sight.
#include <QSlider>
#include <QTabBar>

#include "opened_window.h"
#include "window/columns.h"
#include "window/learn/learn_page.h"
#include "window/lesson_steps.h"
#include "window/panels/lesson_bar.h"
#include "window/panels/transport_bar.h"
#include "window/sections/sections.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

// Qt's own parts of its widgets, and the point that a screen reader is told from.
bool isInner(const QWidget* widget) {
    return widget->objectName().startsWith("qt_"_L1) || widget->objectName() == "announcer"_L1 ||
           widget->inherits("QScrollBar") || widget->inherits("QSplitterHandle") ||
           widget->inherits("QGraphicsView") || qobject_cast<QTabBar*>(widget->parentWidget()) ||
           // Without words of its own: what stands in it is looked at.
           (widget->metaObject() == &QWidget::staticMetaObject &&
            widget->accessibleName().isEmpty());
}

QString nameOf(const QWidget* widget) {
    QString words = widget->accessibleName();
    if (const auto* label = qobject_cast<const QLabel*>(widget)) words = label->text();
    if (const auto* button = qobject_cast<const QAbstractButton*>(widget)) words += button->text();
    return QString::fromLatin1(widget->metaObject()->className()) + u" “"_s + words.left(60) + u'”';
}

// What has less room than it takes, or reaches beyond what it stands in.
// With `spare` pixels less, the air in a button and below a line, no word is cut.
QStringList cutIn(const QWidget& window, int spare) {
    QStringList cut;
    for (const QWidget* widget : window.findChildren<QWidget*>()) {
        if (!widget->isVisible() || widget->window() != &window || isInner(widget)) continue;
        const QWidget* holder = widget->parentWidget();
        const QWidget* area = holder->parentWidget();
        const auto* scrolls = qobject_cast<const QAbstractScrollArea*>(area);
        const bool isScrolled = scrolls && scrolls->viewport() == holder;
        QRect room = holder->rect();
        if (isScrolled) room.setHeight(100'000);
        const QRect place =
            isScrolled ? QRect({widget->x(), 0}, widget->size()) : widget->geometry();
        if (!room.adjusted(-spare, -spare, spare, spare).contains(place)) {
            cut << nameOf(widget) + u" reaches %1 px beyond what it stands in"_s.arg(
                                        std::max({-place.left(), place.right() - room.right(),
                                                  place.bottom() - room.bottom()}));
        }
        QSize least = widget->minimumSizeHint();
        const auto* label = qobject_cast<const QLabel*>(widget);
        if (label && label->wordWrap())
            least = {0, label->text().isEmpty() ? 0 : label->heightForWidth(label->width())};
        const bool isTold = label || qobject_cast<const QAbstractButton*>(widget);
        if (isTold &&
            (widget->width() < least.width() - spare || widget->height() < least.height() - spare))
            cut << nameOf(widget) + u" has %1x%2 and takes %3x%4"_s.arg(widget->width())
                                        .arg(widget->height())
                                        .arg(least.width())
                                        .arg(least.height());
    }
    return cut;
}

struct Room {
    QSize window;
    double text;
};

void PrintTo(const Room& room, std::ostream* out) {
    *out << room.window.width() << 'x' << room.window.height() << " at " << room.text * 100 << " %";
}

class InARoom : public OpenedWindow, public ::testing::WithParamInterface<Room> {
protected:
    void SetUp() override {
        OpenedWindow::SetUp();
        window->resize(GetParam().window);
        window->look().setTextSize(GetParam().text);
        settle();
        ASSERT_EQ(window->size(), GetParam().window);
    }

    void expectWhole(const char* where) {
        settle();
        const QStringList cut = cutIn(*window, static_cast<int>(4 * window->look().textSize()));
        EXPECT_TRUE(cut.isEmpty()) << where << ":\n" << cut.join(u'\n').toStdString();
    }

    bool isInSight(QWidget& widget) {
        const QRect place(widget.mapTo(window.get(), QPoint()), widget.size());
        return widget.isVisible() && window->rect().contains(place);
    }
};

TEST_P(InARoom, TheStartPageAndTheLessonsAreWhole) {
    expectWhole("start page");
    window->showLessons();
    expectWhole("courses");
    window->showLessons(u"raft"_s);
    expectWhole("a course");
    window->sections().showSandbox();
    expectWhole("topics");
    window->sections().showPresent();
    expectWhole("lectures");
    window->sections().showTeach();
    expectWhole("teaching");
}

TEST_P(InARoom, ARunIsWholeAndCanBeStepped) {
    enter();
    elect();
    workspace().showPicture();
    expectWhole("picture");
    for (QPushButton* button : {cueControls().nextButton(), cueControls().playButton(),
                                workspace().actionBar().settingsButton()})
        EXPECT_TRUE(isInSight(*button));
    EXPECT_GE(workspace().stage().height(), window->height() / 4);
    openInspect();
    workspace().showPicture();
    expectWhole("timeline");
    EXPECT_TRUE(isInSight(*workspace().transport().stepButton()));
    for (const auto tab : {window::Workspace::Tab::rules, window::Workspace::Tab::code,
                           window::Workspace::Tab::state, window::Workspace::Tab::log}) {
        workspace().showTab(tab);
        expectWhole("code, state and log");
    }
    workspace().toggleAdvancedSettings();
    expectWhole("settings");
}

TEST_P(InARoom, ALessonIsWholeAndItsPictureToo) {
    ASSERT_EQ(window->lessonPanel().openLesson(u"raft/election"_s), QString());
    window->enterWorkspace();
    expectWhole("text");
    readToTask(window->lessonPanel().page());
    expectWhole("question");
    revealAnswer(window->lessonPanel().page());
    expectWhole("answer");
    workspace().showPicture();
    expectWhole("picture");
    EXPECT_TRUE(isInSight(*workspace().lessonBar().stepButton()));
    EXPECT_GE(workspace().stage().height(), window->height() / 4);
    openPageTitled(window->lessonPanel(), "Too many crashes");
    readToTask(window->lessonPanel().page());
    expectWhole("goal");
}

std::vector<Room> allRooms() {
    std::vector<Room> rooms;
    for (const QSize window : {QSize(820, 480), QSize(1366, 768), QSize(3840, 2160)})
        for (const double text : {1.0, 1.3, 1.5, 2.0, 2.5, 3.0})
            rooms.push_back({window, text});
    return rooms;
}

INSTANTIATE_TEST_SUITE_P(Rooms, InARoom, ::testing::ValuesIn(allRooms()));

// Words in the picture, in pixels on the screen.
double smallestWords(stage::Stage& stage) {
    double smallest = 1000;
    for (const drawing::Mark& mark : stage.figure()->marks)
        for (const drawing::Part& part : mark.parts)
            if (const auto* text = std::get_if<drawing::Text>(&part.shape))
                smallest = std::min(smallest, text->size * stage.zoom());
    return smallest;
}

class LargerText : public OpenedWindow {};

TEST_F(LargerText, MakesThePicturesWordsLargerToo) {
    enter();
    elect();
    stage::Stage& stage = *workspace().stage().stage();
    double before = smallestWords(stage);
    for (const double size : {1.5, 2.0, 3.0}) {
        window->look().setTextSize(size);
        QTest::qWait(60);
        EXPECT_GT(smallestWords(stage), before * 1.2) << size;
        before = smallestWords(stage);
    }
}

TEST_F(LargerText, StopsWhereTheWindowHasNoRoom) {
    window->resize(820, 480);
    window->look().setTextSize(3);
    EXPECT_DOUBLE_EQ(window->look().textSize(), 2);
    window->resize(1366, 768);
    EXPECT_DOUBLE_EQ(window->look().textSize(), 3) << "and comes back with the room";
}

}  // namespace
}  // namespace lockstep::testing

// SPDX-License-Identifier: GPL-3.0-or-later
// The program for whoever has no mouse, or does not see it: a lesson from its first page to its
// report by keys alone, what is read aloud on the way, and the tree that a screen reader walks.
#include <QAccessible>
#include <QTextBrowser>

#include "opened_window.h"
#include "window/lesson/report.h"
#include "window/lesson_steps.h"
#include "window/panels/action_line.h"
#include "window/panels/header_bar.h"
#include "window/panels/lesson_bar.h"
#include "window/panels/settings_panel.h"
#include "window/panels/transport_bar.h"
#include "window/widgets/dial_editor.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

// What a screen reader reads aloud without being asked. None runs here, and so Qt tells nobody: the
// words are read where it would find them.
class Heard final : public QObject {
public:
    Heard() { qApp->installEventFilter(this); }
    QString take() { return std::exchange(words_, {}).join(u' '); }

    bool eventFilter(QObject* object, QEvent* event) override {
        if (event->type() != QEvent::WindowTitleChange || object->objectName() != "announcer"_L1)
            return false;
        const QAccessibleInterface* told = QAccessible::queryAccessibleInterface(object);
        EXPECT_EQ(told->role(), QAccessible::Notification);
        const QString words = told->text(QAccessible::Name);
        if (!words.isEmpty()) words_ << words;
        return false;
    }

private:
    QStringList words_;
};

class Listening : public OpenedWindow {
protected:
    window::LessonPanel& lessons() { return window->lessonPanel(); }
    window::LessonPage& page() { return lessons().page(); }

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
        QTest::keyClick(QApplication::focusWidget(), key, modifiers);
        QCoreApplication::processEvents();
    }
    void type(const QString& words) { QTest::keyClicks(QApplication::focusWidget(), words); }

    // All that was read aloud since it was asked last.
    QString said() {
        // Short waits, so that one slow repaint on a busy machine cannot use up the whole time.
        for (int i = 0; i < 15; ++i)
            QTest::qWait(10);
        return heard_.take();
    }

    static QAccessibleInterface* tree(QWidget* widget) {
        return QAccessible::queryAccessibleInterface(widget);
    }

    Heard heard_;
};

// Whoever comes to it hears what it is.
void expectIsToldOf(QWidget* widget) {
    const QAccessibleInterface* told = QAccessible::queryAccessibleInterface(widget);
    ASSERT_NE(told, nullptr);
    EXPECT_NE(told->role(), QAccessible::NoRole) << widget->metaObject()->className();
    EXPECT_FALSE(told->text(QAccessible::Name).isEmpty()) << widget->metaObject()->className();
}

class ALessonByKeyboard : public Listening {
protected:
    // From the title down to the question, past each paragraph.
    void readOn() {
        EXPECT_EQ(QApplication::focusWidget()->property("role"), u"title"_s);
        QSet<QWidget*> reached;
        for (int stop = 0; stop < 60; ++stop) {
            expectIsToldOf(QApplication::focusWidget());
            reached.insert(QApplication::focusWidget());
            press(Qt::Key_Tab);
            if (!page().isAncestorOf(QApplication::focusWidget())) break;
        }
        for (QWidget* text : page().findChildren<QTextBrowser*>())
            EXPECT_TRUE(reached.contains(text) || !text->isVisible())
                << text->accessibleName().toStdString();
        page().focusTitle();
    }

    void answer(window::LessonAskCard& card) {
        // From what is read to what is asked.
        press(Qt::Key_Return);
        ASSERT_TRUE(card.isAncestorOf(QApplication::focusWidget()));
        if (qobject_cast<QLineEdit*>(QApplication::focusWidget())) {
            type(u"3"_s);
            press(Qt::Key_Return);
            return;
        }
        auto* choice = qobject_cast<QAbstractButton*>(QApplication::focusWidget());
        ASSERT_NE(choice, nullptr);
        if (choice->group()) {
            EXPECT_EQ(tree(choice)->role(), QAccessible::RadioButton);
            press(Qt::Key_Return);
            press(Qt::Key_Return);
            return;
        }
        // Several: each in its turn, then the button below them.
        for (int stop = 0; stop < 20 && !page().footer().primary()->hasFocus(); ++stop) {
            auto* one = qobject_cast<window::LessonChoice*>(QApplication::focusWidget());
            if (one && !one->isChecked()) press(Qt::Key_Space);
            press(Qt::Key_Tab);
        }
        press(Qt::Key_Return);
    }

    void watch() {
        for (int turn = 0; turn < 400 && page().isWatching(); ++turn) {
            session().run().goToTip();
            QTest::qWait(5);
        }
        QTest::qWait(60);
        EXPECT_TRUE(QTest::qWaitFor([this] { return !page().controller().ignoresContinue(); }));
    }

    // As its solution has it, line by line.
    void reach(window::LessonGoalCard& card, const lesson::Goal& goal) {
        workspace().stage().stage()->setFocus();
        press(Qt::Key_A);
        ASSERT_TRUE(workspace().actionLine().field()->hasFocus());
        for (const QString& line :
             QString::fromStdString(goal.solution.text).split(u'\n', Qt::SkipEmptyParts)) {
            workspace().actionLine().field()->setText(line.trimmed());
            press(Qt::Key_Return);
        }
        press(Qt::Key_Escape);
        EXPECT_TRUE(card.isReached()) << goal.solution.text;
        EXPECT_TRUE(said().contains(u"Goal reached."_s));
        lessons().focusTitle();
    }
};

TEST_F(ALessonByKeyboard, FromTheFirstPageToTheReport) {
    window->startPage().learnDoor()->setFocus();
    press(Qt::Key_Return);
    press(Qt::Key_Return);  // "Start here"
    ASSERT_TRUE(session().lesson().isOpen());
    int answered = 0;
    for (int screen = 0; screen < 100 && !isOnLastScreen(lessons()); ++screen) {
        SCOPED_TRACE("page " + std::to_string(lessons().pageNumber() + 1));
        watch();
        EXPECT_TRUE(page().isAncestorOf(QApplication::focusWidget()));
        lessons().focusTitle();
        readOn();
        if (page().screen() == LessonScreenKind::question) {
            said();
            answer(*page().askCard());
            watch();
            ASSERT_EQ(page().screen(), LessonScreenKind::feedback);
            // An announcement is a single line, even if the feedback has two paragraphs.
            EXPECT_THAT(
                said().toStdString(),
                ::testing::HasSubstr(page().feedbackCard()->summary().simplified().toStdString()));
            ++answered;
        } else if (page().screen() == LessonScreenKind::goal) {
            const lesson::Page& written = lessons().lesson()->lesson.pages[lessons().pageNumber()];
            reach(*page().goalCard(), *lesson::goalAt(written, *page().task()));
        }
        // After an answer, the focus is on Continue already.
        if (page().screen() != LessonScreenKind::feedback) press(Qt::Key_Return);
        ASSERT_TRUE(page().footer().primary()->hasFocus());
        press(Qt::Key_Return);
    }
    EXPECT_GE(answered, 3);
    ASSERT_TRUE(lessons().showsReport());
    EXPECT_EQ(QApplication::focusWidget(), lessons().report().title());
    EXPECT_TRUE(said().contains(u" of "_s)) << "the score";
}

TEST_F(Listening, EachSentenceIsReadAloudOnce) {
    window->startTopic(*catalog.find("raft"));
    settle();
    EXPECT_THAT(said().toStdString(), ::testing::HasSubstr(sentence().toStdString()));
    for (const Qt::KeyboardModifier modifier :
         {Qt::NoModifier, Qt::NoModifier, Qt::ShiftModifier}) {
        press(Qt::Key_Right, modifier);
        EXPECT_EQ(said(), sentence());
        // New frames of the same cue say nothing.
        Q_EMIT workspace().stage().stage()->hovered(u"server/S2"_s);
        workspace().toggleRight();
        session().playback().pause();
        EXPECT_EQ(said(), QString());
    }
    press(Qt::Key_Left);
    said();
    press(Qt::Key_Y);
    ASSERT_FALSE(session().presenter().reason().empty());
    EXPECT_EQ(said().toStdString(), session().presenter().reason());
}

TEST_F(Listening, ABrokenPromiseIsReadAloud) {
    ASSERT_EQ(lessons().openLesson(u"raft/election"_s), QString());
    window->enterWorkspace();
    while (session().timeline().breaks().empty() && !isOnLastScreen(lessons()))
        passScreen(page());
    const Step broken = session().timeline().breaks().front().step;
    session().run().goTo(broken - 1);
    said();
    session().run().goTo(broken);
    const session::Cue* cue = session().playback().cue();
    ASSERT_EQ(cue->source, session::Cue::Source::violation);
    EXPECT_THAT(said().toStdString(), ::testing::HasSubstr(cue->plainSentence()));
}

TEST_F(Listening, WhatIsSaidInPassingIsReadAloud) {
    enter();
    said();
    session().tell(u"Nothing is due."_s);
    EXPECT_EQ(said(), u"Nothing is due."_s);
}

TEST_F(Listening, SlidersSayWhatTheyAreAndWhereTheyStand) {
    enter();
    workspace().toggleAdvancedSettings();
    auto* latency = workspace().settings().editor(u"latency"_s);
    ASSERT_NE(latency, nullptr);
    auto* slider = latency->findChild<window::RangeSlider*>();
    ASSERT_NE(slider, nullptr);
    QAccessibleInterface* told = tree(slider);
    EXPECT_EQ(told->role(), QAccessible::Slider);
    ASSERT_NE(told->valueInterface(), nullptr);
    const double before = told->valueInterface()->currentValue().toDouble();
    EXPECT_GT(before, 0);
    EXPECT_FALSE(told->text(QAccessible::Value).isEmpty());
    slider->setFocus();
    press(Qt::Key_Right);
    EXPECT_GT(told->valueInterface()->currentValue().toDouble(), before);
    EXPECT_EQ(tree(workspace().transport().speedButton())->role(), QAccessible::ButtonMenu);
}

TEST_F(Listening, ATextThatBeginsWithALinkLetsTheKeyboardGoBack) {
    std::vector<lesson::Node> nodes(1);
    nodes[0].kind = lesson::NodeKind::paragraph;
    nodes[0].children.resize(1);
    nodes[0].children[0].kind = lesson::NodeKind::link;
    nodes[0].children[0].link = lesson::LinkKind::show;
    nodes[0].children[0].target = "S1";
    nodes[0].children[0].children.resize(1);
    nodes[0].children[0].children[0].kind = lesson::NodeKind::text;
    nodes[0].children[0].children[0].text = "S1 leads.";
    QWidget place;
    auto* column = new QVBoxLayout(&place);
    auto* before = new QPushButton(u"Before"_s, &place);
    const auto nowhere = [](lesson::LinkKind, const QString&) {};
    QWidget* texts[] = {new window::LessonText(nodes, window->look(), nowhere, &place),
                        window::lessonLabel(nodes, window->look(), nowhere, &place)};
    for (QWidget* widget : std::initializer_list<QWidget*>{before, texts[0], texts[1]})
        column->addWidget(widget);
    place.show();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&place));
    texts[1]->setFocus(Qt::TabFocusReason);
    int presses = 0;
    while (!before->hasFocus() && ++presses < 8)
        press(Qt::Key_Backtab, Qt::ShiftModifier);
    EXPECT_TRUE(before->hasFocus());
}

TEST_F(Listening, AfterAHintTheKeyboardStandsOnTheHint) {
    ASSERT_EQ(lessons().openLesson(u"raft/election"_s), QString());
    window->enterWorkspace();
    readToTask(page());
    window::LessonAskCard* card = page().askCard();
    QPushButton* hint = nullptr;
    for (auto* button : card->findChildren<QPushButton*>())
        if (button->text() == u"Hint"_s) hint = button;
    ASSERT_NE(hint, nullptr);
    hint->setFocus();
    press(Qt::Key_Return);
    EXPECT_TRUE(qobject_cast<QLabel*>(QApplication::focusWidget()));
    press(Qt::Key_Return);
    EXPECT_EQ(page().screen(), LessonScreenKind::question)
        << "it leads to the choices, and skips nothing";
    EXPECT_TRUE(card->isAncestorOf(QApplication::focusWidget()));
}

TEST_F(Listening, OneKeyGoesFromAreaToAreaAndBack) {
    enter();
    openInspect();
    workspace().stage().stage()->setFocus();
    QWidget* const stage = QApplication::focusWidget();
    QSet<QWidget*> met;
    int presses = 0;
    do {
        press(Qt::Key_F6);
        met.insert(QApplication::focusWidget());
    } while (QApplication::focusWidget() != stage && ++presses < 12);
    EXPECT_EQ(QApplication::focusWidget(), stage);
    EXPECT_GE(met.size(), 5) << "head, dials, picture, steps, code";
    EXPECT_LE(met.size(), 7);
    press(Qt::Key_F6);
    press(Qt::Key_F6, Qt::ShiftModifier);
    EXPECT_EQ(QApplication::focusWidget(), stage);
}

}  // namespace
}  // namespace lockstep::testing

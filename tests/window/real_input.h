// SPDX-License-Identifier: GPL-3.0-or-later
// Sends clicks and keys through the window system, which decides who gets them, as for a user.
#pragma once

#include <QFile>
#include <QScrollArea>
#include <QWindow>

#include "window/lesson/page.h"
#include "window/lesson/panel.h"
#include "window/opened_window.h"
#include "window/presenting/presenting.h"
#include "window/widgets/banner.h"
#include "window/widgets/entry_button.h"

namespace lockstep::testing {

class RealInput : public OpenedWindow {
protected:
    // The pages of the lesson that openLesson() opens.
    enum Page : std::size_t { clickPage, numberPage, fillPage, markPage, goalPage, pageCount };

    window::LessonPanel& lessons() { return window->lessonPanel(); }
    window::LessonPage& page() { return lessons().page(); }
    window::PresentationWindow* audience() { return window->presenting().audienceWindow(); }
    stage::Stage& diagram() { return *workspace().stage().stage(); }

    // Without a window manager, no window becomes active again when a popup closes.
    void activate() {
        settle();
        QApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QWidget* front = audience() ? static_cast<QWidget*>(audience()) : window.get();
        if (typedIn) front = typedIn;
        if (QApplication::activePopupWidget()) return;
        if (QApplication::focusWindow() != front->windowHandle()) {
            front->activateWindow();
            settle();
        }
        // Qt ignores a request for the window that it believes has the focus already.
        QT_WARNING_PUSH
        QT_WARNING_DISABLE_DEPRECATED
        if (!QApplication::activeWindow()) QApplication::setActiveWindow(front);
        QT_WARNING_POP
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        activate();
        QWidget* target = QApplication::activePopupWidget();
        if (!target) target = QApplication::activeWindow();
        ASSERT_NE(target, nullptr);
        QTest::keyClick(target->windowHandle(), key, modifiers);
        activate();
    }
    // Digits, lowercase letters and spaces. A newline is Enter.
    void typeText(std::string_view text) {
        for (const char letter : text)
            press(letter == '\n' ? Qt::Key_Return : QTest::asciiToKey(letter));
    }
    void clickAt(QWidget* widget, QPoint at, bool isDouble = false) {
        activate();
        QWindow* handle = widget->window()->windowHandle();
        const QPoint place = widget->mapTo(widget->window(), at);
        isDouble ? QTest::mouseDClick(handle, Qt::LeftButton, {}, place)
                 : QTest::mouseClick(handle, Qt::LeftButton, {}, place);
        activate();
    }
    void clickOn(QWidget* widget, bool isDouble = false) {
        ASSERT_TRUE(widget && widget->isVisible());
        for (QWidget* outer = widget->parentWidget(); outer; outer = outer->parentWidget())
            if (auto* area = qobject_cast<QScrollArea*>(outer))
                area->ensureWidgetVisible(widget, 0, 0);
        clickAt(widget, widget->rect().center(), isDouble);
    }
    void clickMark(stage::Stage& stage, const QString& mark) {
        activate();
        QWidget* canvas = stage.viewport();
        clickAt(canvas, canvas->mapFromGlobal(stage.globalRectOf(mark).center()));
    }
    void closePopups() {
        for (int depth = 0; depth < 4 && QApplication::activePopupWidget(); ++depth)
            press(Qt::Key_Escape);
    }
    void newRun(const std::string& topic) {
        press(Qt::Key_N, Qt::ControlModifier);
        chooseTopic(topic);
    }
    void chooseTopic(const std::string& topic) {
        ASSERT_NE(window->sheet(), nullptr);
        const QString title = QString::fromStdString(catalog.find(topic)->info().title);
        for (auto* card : window->sheet()->findChildren<window::EntryButton*>()) {
            if (card->accessibleName() != title) continue;
            card->setFocus();
            return press(Qt::Key_Return);
        }
        FAIL() << "no card for " << topic;
    }
    // The latest one on the start page, or null.
    QPushButton* recentRun() {
        for (auto* button : window->startPage().findChildren<QPushButton*>())
            if (button->isVisible() && button->accessibleName().startsWith(u"Restore"))
                return button;
        return nullptr;
    }

    QString writeFile(const char* name, const QByteArray& text) const {
        QFile file(home.filePath(QString::fromLatin1(name)));
        if (!file.exists() && file.open(QIODevice::WriteOnly)) file.write(text);
        return file.fileName();
    }
    // One task on each page, all on the same kind of run as the sandbox's.
    QString lessonFile() const {
        const auto pageWith = [](const QByteArray& title, const QByteArray& task) {
            return "\n## " + title + "\n\n```lockstep\ntopic raft\nservers 3\n```\n\n" + task;
        };
        const auto ask = [](const QByteArray& fields) {
            return "```ask\ntext: S2 times out.\n" + fields + "\n```\n\n```do\ntimeout S2\n```\n";
        };
        return writeFile(
            "tasks.md",
            "---\ntitle: Tasks\ntopic: raft\n---\n" +
                pageWith("Click", ask("kind: click\notherwise: No.\nchoices:\n"
                                      "  - {value: S2, when: S2.term = 1, feedback: Yes.}")) +
                pageWith("Number", ask("kind: number\nanswer: S2.term\notherwise: No.")) +
                pageWith("Fill", ask("kind: fill\nitems:\n"
                                     "  - {id: a, row: Term, column: S1, answer: S1.term}\n"
                                     "  - {id: b, row: Term, column: S2, answer: S2.term}")) +
                pageWith("Mark", ask("kind: mark\nitems:\n"
                                     "  - {id: a, row: Leads, column: S1, answer: S1.term > 5}\n"
                                     "  - {id: b, row: Leads, column: S2, answer: S2.term > 5}")) +
                pageWith("Goal",
                         "```goal\ntext: Stop all servers.\nconditions:\n  - text: All are down\n"
                         "    when: count(S*.role = down) = 3\n"
                         "solution: |\n  crash S1\n  crash S2\n  crash S3\n```\n"));
    }
    void openLesson(std::size_t number) {
        ASSERT_TRUE(window->files().open(lessonFile())) << window->banner().text().toStdString();
        lessons().openPage(number);
        page().endWatching();
        activate();
    }

    QWidget* typedIn = nullptr;  // another window that has the keyboard
};

}  // namespace lockstep::testing

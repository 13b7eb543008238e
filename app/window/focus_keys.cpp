// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/focus_keys.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSlider>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QShortcutEvent>
#include <QTextEdit>
#include <algorithm>
#include <functional>

#include "window/commands.h"
#include "window/lesson/choice.h"
#include "window/lesson/page.h"
#include "window/lesson/text.h"
#include "window/panels/code_panel.h"
#include "window/panels/settings_panel.h"
#include "window/widgets/dial_editor.h"
#include "window/widgets/sheet.h"
#include "window/workspace.h"

namespace lockstep::window {

namespace {

bool isEnterKey(int key) { return key == Qt::Key_Return || key == Qt::Key_Enter; }

bool isValueField(const QWidget* widget) {
    return qobject_cast<const QLineEdit*>(widget) ||
           qobject_cast<const QAbstractSpinBox*>(widget) ||
           qobject_cast<const QComboBox*>(widget) || qobject_cast<const QAbstractSlider*>(widget) ||
           qobject_cast<const RangeSlider*>(widget);
}

bool isSetting(const QWidget* widget) {
    for (; widget && !widget->isWindow(); widget = widget->parentWidget()) {
        if (qobject_cast<const SettingsPanel*>(widget) || qobject_cast<const DialEditor*>(widget))
            return true;
    }
    return false;
}

// Keys that a widget with the focus means for itself.
bool wantsKey(const QWidget* widget, int key) {
    const bool across = key == Qt::Key_Left || key == Qt::Key_Right;
    const bool along = key == Qt::Key_Up || key == Qt::Key_Down || key == Qt::Key_PageUp ||
                       key == Qt::Key_PageDown || key == Qt::Key_Home || key == Qt::Key_End;
    const bool enter = isEnterKey(key);
    const bool digit = key >= Qt::Key_0 && key <= Qt::Key_9;
    if (isValueField(widget) && (enter || digit)) return true;
    if (const auto* button = qobject_cast<const QAbstractButton*>(widget)) {
        return key == Qt::Key_Space || enter || (across && button->group());
    }
    if (qobject_cast<const QComboBox*>(widget)) return key == Qt::Key_Space || across || along;
    if (qobject_cast<const QAbstractSlider*>(widget)) return across || along;
    if (qobject_cast<const RangeSlider*>(widget)) return across || along || key == Qt::Key_Space;
    // An open drop-down list selects its entry when it sees the ShortcutOverride event itself.
    if (qobject_cast<const QComboBox*>(widget->window()->parentWidget())) return false;
    if (qobject_cast<const QAbstractItemView*>(widget)) return along || enter;
    // Reading along in the code is no reason to lose the keys that step.
    if (qobject_cast<const CodeView*>(widget)) return false;
    if (qobject_cast<const QTextEdit*>(widget) || qobject_cast<const QPlainTextEdit*>(widget))
        return along || enter;
    // To a link in it, or on to what is to be done.
    if (qobject_cast<const ReadLabel*>(widget)) return enter;
    return false;
}

// Anywhere else, Copy takes the diagram.
bool copiesText(const QObject* widget) {
    if (const auto* label = qobject_cast<const QLabel*>(widget)) return label->hasSelectedText();
    return qobject_cast<const QTextEdit*>(widget) || qobject_cast<const QPlainTextEdit*>(widget) ||
           qobject_cast<const QAbstractItemView*>(widget);
}

// A control that was clicked has done its work, and the space bar plays again.
bool leavesSpace(const QObject* clicked) {
    if (qobject_cast<const RangeSlider*>(clicked)) return true;
    return qobject_cast<const QAbstractButton*>(clicked) &&
           !qobject_cast<const LessonChoice*>(clicked);
}

// The field of the open number question, if this key press is a digit that would miss it.
QLineEdit* answerFieldFor(const QKeyEvent& key, const QWidget& receiver,
                          const std::vector<LessonPage*>& pages) {
    // Some keyboard layouts type digits with Shift.
    const bool isPlain = !(key.modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier));
    if (!isPlain || key.key() < Qt::Key_0 || key.key() > Qt::Key_9) return nullptr;
    if (isValueField(&receiver)) return nullptr;
    for (LessonPage* page : pages) {
        if (page->window() != receiver.window() || !page->askCard()) continue;
        // Beside another run, the digits belong to that run.
        if (!page->controller().isHere() && !page->isAncestorOf(&receiver)) continue;
        auto* field = page->askCard()->findChild<QLineEdit*>();
        if (field && field->isVisible() && field->isEnabled()) return field;
    }
    return nullptr;
}

bool containsWidget(const QWidget* area, const QWidget* widget) {
    return widget && (widget == area || area->isAncestorOf(widget));
}

// The widget that last had the focus in an area, or else the first that accepts it. May be null.
QWidget* focusTargetIn(QWidget* area) {
    const auto acceptsFocus = [area](const QWidget* widget) {
        return containsWidget(area, widget) && (widget->focusPolicy() & Qt::TabFocus) != 0 &&
               widget->isVisible() && widget->isEnabled();
    };
    if (QWidget* last = area->focusWidget(); acceptsFocus(last)) return last;
    QWidget* widget = area;
    do {
        if (acceptsFocus(widget)) return widget;
        widget = widget->nextInFocusChain();
    } while (widget != area);
    return nullptr;
}

}  // namespace

void focusNextArea(const std::vector<QWidget*>& areas, int by,
                   const std::function<void(QWidget*)>& bringForward) {
    const auto count = static_cast<int>(areas.size());
    const auto here = std::find_if(areas.begin(), areas.end(), [](const QWidget* area) {
        return containsWidget(area, QApplication::focusWidget());
    });
    int at = here == areas.end() ? (by > 0 ? -1 : 0) : static_cast<int>(here - areas.begin());
    for (int tried = 0; tried < count; ++tried) {
        at = (at + by + count) % count;
        QWidget* area = areas[static_cast<std::size_t>(at)];
        bringForward(area);
        if (QWidget* target = focusTargetIn(area)) return target->setFocus(Qt::TabFocusReason);
    }
}

FocusKeys::FocusKeys(const Commands& commands, const Sheets& sheets, Workspace& workspace,
                     std::vector<LessonPage*> pages)
    : commands_(commands), sheets_(sheets), workspace_(workspace), pages_(std::move(pages)) {
    qApp->installEventFilter(this);
}

// A stray letter must not take a student away from a question.
bool FocusKeys::isIgnoredShortcut(const QKeySequence& keys) const {
    const bool isLesson = workspace_.isVisible() ? workspace_.face() == Workspace::Face::lesson
                                                 : std::any_of(pages_.begin(), pages_.end(),
                                                               std::mem_fn(&QWidget::isVisible));
    return isLesson && !sheets_.current() && commands_.isIgnoredInLesson(keys);
}

// Returns true if the key has been handled.
bool FocusKeys::pressEnter(QWidget& widget, const QKeyEvent& key) {
    // After a setting is entered, the keys control the run again.
    if (isValueField(&widget) && isSetting(&widget))
        FocusReturn::returnFrom(widget, /*isByMouse=*/&widget == clicked_);
    auto* button = qobject_cast<QAbstractButton*>(&widget);
    if (!button || button->window() != workspace_.window()) return false;
    // Holding the key would select the first choice of the next question, and then submit it.
    const auto holdsButton = [button](LessonPage* page) { return page->isAncestorOf(button); };
    if (key.isAutoRepeat() && std::any_of(pages_.begin(), pages_.end(), holdsButton)) return true;
    // Enter presses a button as Space does, and answers with a choice that is taken already.
    const bool isConfirmed = std::any_of(pages_.begin(), pages_.end(), [button](LessonPage* page) {
        return page->confirm(*button);
    });
    if (!isConfirmed) button->click();
    return true;
}

bool FocusKeys::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::FocusIn && watched->isWidgetType()) {
        const auto reason = static_cast<QFocusEvent*>(event)->reason();
        // A menu or another window only borrows the focus.
        if (reason != Qt::PopupFocusReason && reason != Qt::ActiveWindowFocusReason)
            clicked_ = reason == Qt::MouseFocusReason ? watched : nullptr;
    }
    if (event->type() == QEvent::Shortcut && watched->parent() == workspace_.window() &&
        isIgnoredShortcut(static_cast<QShortcutEvent*>(event)->key()))
        return true;
    const bool isKey =
        event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (isKey && watched->isWidgetType() && !sheets_.current()) {
        auto* key = static_cast<QKeyEvent*>(event);
        if (QLineEdit* field = answerFieldFor(*key, *static_cast<QWidget*>(watched), pages_)) {
            if (event->type() == QEvent::KeyPress) {
                field->setFocus();
                field->insert(key->text());
            }
            event->accept();
            return true;
        }
    }
    const bool listens =
        watched == QApplication::focusWidget() || watched == QApplication::activePopupWidget();
    if (event->type() == QEvent::ShortcutOverride && listens) {
        auto* key = static_cast<QKeyEvent*>(event);
        const bool plain = (key->modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier;
        const bool plays = key->key() == Qt::Key_Space && !sheets_.current() &&
                           watched == clicked_ && leavesSpace(watched);
        const bool copies = key->matches(QKeySequence::Copy) && copiesText(watched);
        if (copies || (plain && !plays && wantsKey(static_cast<QWidget*>(watched), key->key()))) {
            event->accept();
            return true;
        }
        // Enter closes a drop-down list, and must not also trigger the window's shortcut.
        const QWidget* owner = static_cast<QWidget*>(watched)->window()->parentWidget();
        if (isEnterKey(key->key()) && qobject_cast<const QComboBox*>(owner)) event->accept();
    }
    if (event->type() == QEvent::KeyPress && watched->isWidgetType()) {
        auto& widget = *static_cast<QWidget*>(watched);
        const auto& key = *static_cast<QKeyEvent*>(event);
        if (isEnterKey(key.key())) return pressEnter(widget, key);
    }
    return QObject::eventFilter(watched, event);
}

}  // namespace lockstep::window

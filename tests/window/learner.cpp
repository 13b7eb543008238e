// SPDX-License-Identifier: GPL-3.0-or-later
#include "learner.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QMenu>

#include "diagrams/sheets/sheet.h"
#include "script/actions/action_text.h"
#include "script/actions/setting_id.h"
#include "session/diagram/action_form.h"
#include "session/diagram/message_labels.h"
#include "window/lesson/task_bar.h"
#include "window/panels/header_bar.h"
#include "window/runs/run_files.h"
#include "window/widgets/dial_editor.h"

namespace lockstep::testing {

using namespace Qt::StringLiterals;

void Learner::watch() {
    page().endWatching();
    settle();
    while (page().task() && page().screen() == LessonScreenKind::text)
        press(page().footer().primary());
}

// Within a group of choices the arrows go on.
void Learner::tabTo(QWidget* widget) {
    const auto* wanted = qobject_cast<QAbstractButton*>(widget);
    for (int stop = 0; stop < 300 && window->focusWidget() != widget; ++stop) {
        QWidget* here = window->focusWidget() ? window->focusWidget() : window.get();
        const auto* button = qobject_cast<QAbstractButton*>(here);
        const bool isNear =
            wanted && button && wanted->group() && wanted->group() == button->group();
        if (here == page().footer().primary() && widget == page().footer().secondary()) {
            // Going forward would pass every message in the diagram, and there can be a thousand.
            QTest::keyClick(here, Qt::Key_Backtab);
        } else if (!isNear) {
            QTest::keyClick(here, Qt::Key_Tab);
        } else if (wanted->y() != button->y()) {
            QTest::keyClick(here, wanted->y() > button->y() ? Qt::Key_Down : Qt::Key_Up);
        } else {
            QTest::keyClick(here, wanted->x() > button->x() ? Qt::Key_Right : Qt::Key_Left);
        }
    }
    EXPECT_TRUE(window->focusWidget() == widget)
        << "no key leads to " << widget->accessibleName().toStdString();
}

void Learner::press(QAbstractButton* button) {
    ASSERT_TRUE(button && button->isVisible() && button->isEnabled()) << "no such button";
    const QString name = button->text();
    if (hasMouse) {
        click(button);
    } else {
        tabTo(button);
        QTest::keyClick(button, Qt::Key_Space);
    }
    settle();
    // Qt hands the focus of what vanishes to the window's first button, which leaves the lesson.
    EXPECT_FALSE(window->header().isAncestorOf(window->focusWidget()))
        << "the keyboard has lost its place after " << name.toStdString();
}

void Learner::write(QLineEdit* field, const QString& text) {
    if (field->window() == window.get()) hasMouse ? click(field) : tabTo(field);
    QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
    QTest::keyClicks(field, text);
}

// Its middle may be empty or covered, so places around that are tried as well.
void Learner::clickMark(const QString& markId, const std::function<bool()>& isTaken) {
    stage::Stage& stage = *workspace().stage().stage();
    QRect box = stage.globalRectOf(markId);
    // A server on a hash ring may be drawn only as its points, which come after its arcs.
    for (const drawing::Mark& mark : stage.figure()->marks)
        if (mark.of.key() == markId.toStdString() && stage.itemOf(markId).empty())
            box = stage.globalRectOf(QString::fromStdString(mark.id.key()));
    for (const int down : {5, 3, 7, 1, 9}) {
        for (const int across : {5, 3, 7, 1, 9}) {
            const QPoint place =
                box.topLeft() + QPoint(box.width() * across, box.height() * down) / 10;
            QTest::mouseClick(stage.viewport(), Qt::LeftButton, {},
                              stage.viewport()->mapFromGlobal(place));
            if (isTaken()) return;
            if (QWidget* menu = QApplication::activePopupWidget()) menu->close();
        }
    }
    ADD_FAILURE() << markId.toStdString() << " cannot be clicked";
}

void Learner::fillSheet(const std::string& answer) {
    const session::TaskState& task = page().controller().task();
    const auto sheet = task.work()->sheet;
    const exercises::Values values = exercises::decode(*sheet, answer);
    stage::Stage* stage = workspace().stage().stage();
    for (std::size_t at = 0; at < values.size(); ++at) {
        if (values[at].empty()) continue;
        const QString blank = QString::fromStdString(figures::blankId(at).key());
        if (hasMouse) {
            clickMark(blank, [&] { return form() || !task.work()->values[at].empty(); });
        } else if (!form()) {
            for (int stop = 0; stop < 300 && stage->focusedMark() != blank; ++stop)
                QTest::keyClick(window->focusWidget(), Qt::Key_Tab);
            QTest::keyClick(stage, Qt::Key_Space);
        }
        if (!sheet->isMarking) {
            auto* field = qobject_cast<QLineEdit*>(form());
            ASSERT_NE(field, nullptr) << sheet->items[at].label;
            field->insert(QString::fromStdString(values[at]));  // keyClicks() takes only ASCII
            QTest::keyClick(field, Qt::Key_Return);
            if (hasMouse && form()) QTest::keyClick(form(), Qt::Key_Escape);
        }
        settle();
        EXPECT_EQ(task.work()->values[at], values[at]) << sheet->items[at].label;
    }
    if (task.offersNone()) press(page().askCard()->findChild<window::LessonChoice*>());
}

void Learner::give(const lesson::Ask& ask, const lesson::Answer& answer) {
    window::LessonAskCard& card = *page().askCard();
    const QString typed = QString::fromStdString(answer.typed);
    if (lesson::hasSheet(ask.kind)) fillSheet(answer.typed);
    if (ask.kind == lesson::AskKind::number) write(card.findChild<QLineEdit*>(), typed);
    for (const lesson::Target& target : lesson::targetsOf(ask, session().timeline())) {
        if (target.name != answer.typed) continue;
        const auto isTaken = [&] { return card.answer().typed == answer.typed; };
        if (hasMouse) clickMark(QString::fromStdString(target.mark), isTaken);
        const std::string label = session().timeline().setup().label(target.name);
        for (QPushButton* button : card.findChildren<QPushButton*>()) {
            if (button->accessibleName().toStdString() == label && !isTaken()) press(button);
        }
    }
    const auto shown = page().controller().task().choiceOrder();
    const auto choices = card.findChildren<window::LessonChoice*>();
    for (const std::size_t choice : answer.picked)
        press(choices[std::find(shown.begin(), shown.end(), choice) - shown.begin()]);
    press(page().footer().primary());
}

void Learner::carryOut(const QString& line) {
    SCOPED_TRACE(line.toStdString());
    window::TaskBar& bar = workspace().taskBar();
    if (line == u"settle"_s) return press(bar.button(u"Let all messages arrive"_s));
    if (line == u"go 0"_s) return press(bar.button(u"Go to start"_s));
    if (line.startsWith(u"run "_s) || line.startsWith(u"step "_s) ||
        line.startsWith(u"expect "_s)) {
        EXPECT_FALSE(window::runLine(session(), line).failed);
        return;
    }
    const Timeline& run = session().timeline();
    Fault fault;
    const auto written = parseAction(line.toStdString(), session().topic(), run.setup(), fault);
    ASSERT_TRUE(written) << fault.message;
    const auto action = resolve(*written, run.world(), fault.message);
    ASSERT_TRUE(action) << fault.message;
    if (action->verb == Verb::setDial) return turnDial(*action);
    const Step before = step();
    QPushButton* asking = line.contains(u' ') ? bar.button(bar.labelOf(*action) + u"…"_s) : nullptr;
    press(asking ? asking : bar.button(bar.labelOf(*action)));
    if (bar.isAsking()) chooseWhom(*action);
    if (form()) fillIn(*action);
    EXPECT_GT(step(), before) << "nothing happened";
}

void Learner::turnDial(const Action& action) {
    const SettingChange change =
        settingChangeOf(action, session().topic(), session().timeline().setup());
    const std::string& text = change.value;
    const QString value = QString::fromStdString(text);
    const auto* editor = workspace().taskBar().editor(
        QString::fromStdString(change.setting.name(session().topic())));
    ASSERT_TRUE(editor && editor->isVisible());
    if (auto* field = editor->findChild<QLineEdit*>()) {
        write(field, value);
        QTest::keyClick(field, Qt::Key_Return);
    } else if (auto* box = editor->findChild<QComboBox*>()) {
        if (!hasMouse) tabTo(box);
        const std::vector<std::string>& choices = editor->dial().choices;
        const auto wanted = std::find(choices.begin(), choices.end(), text) - choices.begin();
        const int way = static_cast<int>(wanted) - box->currentIndex();
        for (int turn = 0; turn < std::abs(way); ++turn)
            QTest::keyClick(box, way > 0 ? Qt::Key_Down : Qt::Key_Up);
    } else {
        press(editor->findChild<QAbstractButton*>());
    }
}

void Learner::choose(const std::string& label) {
    window::TaskBar& bar = workspace().taskBar();
    const QString text = QString::fromStdString(label);
    const QPushButton* more = bar.button(u"More"_s);
    if (bar.button(text) || !more) return press(bar.button(text));
    QAction* action = entry(more->menu(), text);
    ASSERT_NE(action, nullptr) << label;
    action->trigger();
    settle();
}

void Learner::chooseWhom(const Action& action) {
    const auto& setup = session().timeline().setup();
    if (action.verb <= Verb::delay) {
        for (const auto& message : session::labelMessages(session().timeline().world()))
            if (message.id == action.n) choose(message.label);
    } else {
        // The bar skips the first question if only one node can act.
        const window::TaskBar& bar = workspace().taskBar();
        const QPushButton* actor = bar.button(QString::fromStdString(setup.label(action.a)));
        if (actor ? actor->isEnabled() : bar.button(u"More"_s) != nullptr)
            choose(setup.label(action.a));
        if (workspace().taskBar().isAsking()) choose(setup.label(action.b));
    }
}

void Learner::fillIn(const Action& action) {
    const figures::FormValues values =
        session::formValuesFor(action, session().timeline(), &session().diagram().form()->form);
    const auto editors = form()->findChildren<QWidget*>(u"field"_s);
    ASSERT_EQ(static_cast<std::size_t>(editors.size()), values.size());
    for (std::size_t i = 0; i < values.size(); ++i) {
        const figures::FormField field = session().diagram().form()->form.fields[i];
        const QWidget* editor = editors[static_cast<qsizetype>(i)];
        if (field.value == values[i]) continue;
        if (auto* text = editor->findChild<QLineEdit*>()) {
            write(text, QString::fromStdString(values[i]));
            if (values[i].empty()) QTest::keyClick(text, Qt::Key_Delete);
            continue;
        }
        const auto choice = std::find_if(field.choices.begin(), field.choices.end(),
                                         [&](const auto& one) { return one.value == values[i]; });
        ASSERT_TRUE(field.choices.empty() || choice != field.choices.end()) << values[i];
        const auto index = static_cast<int>(choice - field.choices.begin());
        if (auto* list = editor->findChild<QComboBox*>()) {
            QTest::keyClick(list, Qt::Key_Home);
            for (int row = 0; row < index; ++row)
                QTest::keyClick(list, Qt::Key_Down);
        } else {
            QTest::keyClick(editor->findChildren<QAbstractButton*>().at(index), Qt::Key_Space);
        }
    }
    hasMouse ? click(form()->findChild<QPushButton*>(u"submit"_s))
             : QTest::keyClick(form(), Qt::Key_Return);
    ASSERT_EQ(form(), nullptr) << session().diagram().form()->error;
    window->activateWindow();
    settle();
}

}  // namespace lockstep::testing

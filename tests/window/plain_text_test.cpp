// SPDX-License-Identifier: GPL-3.0-or-later
// Whatever people call their servers, keys and values: it is read as it was typed, everywhere.
#include <QAbstractButton>
#include <QAbstractItemView>
#include <QFile>
#include <QHelpEvent>
#include <QLabel>
#include <QTextDocument>
#include <QToolTip>

#include "window/opened_window.h"
#include "window/panels/action_line.h"
#include "window/panels/status_line.h"
#include "window/widgets/plain_text.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

const QStringList names{u"R&D"_s, u"<b>x</b>"_s, u"a&amp;b"_s, u"%1"_s, u"wow!"_s};

// What is read of a button or an entry: && is an &, and an & alone marks a key.
QString readOf(QString text) {
    return text.replace(u"&&"_s, u"\x1"_s).remove(u'&').replace(u'\x1', u'&');
}

QString readOf(const QLabel& label) {
    const bool isRich = label.textFormat() == Qt::RichText ||
                        (label.textFormat() == Qt::AutoText && Qt::mightBeRichText(label.text()));
    if (!isRich) return label.text();
    QTextDocument document;
    document.setHtml(label.text());
    return document.toPlainText();
}

class PlainText : public OpenedWindow {
protected:
    // A script as a user opens it.
    void openScript(const QString& text) {
        const QString path = home.filePath(u"R&D <b>run.lockstep"_s);
        QFile file(path);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text.toUtf8());
        file.close();
        ASSERT_TRUE(window->files().open(path));
        session().playback().pause();
        QApplication::processEvents();
    }

    // Everything that can be read in the window now.
    QStringList visibleTexts() const {
        QStringList texts;
        for (const QWidget* widget : QApplication::allWidgets()) {
            if (!widget->isVisible()) continue;
            if (const auto* label = qobject_cast<const QLabel*>(widget)) {
                texts << readOf(*label);
            } else if (const auto* button = qobject_cast<const QAbstractButton*>(widget)) {
                texts << readOf(button->text());
            }
        }
        return texts;
    }

    // The tooltip of this place, as it is read.
    static QString tipAt(QWidget& widget, QPoint place) {
        QToolTip::hideText();
        QHelpEvent event(QEvent::ToolTip, place, widget.mapToGlobal(place));
        QApplication::sendEvent(&widget, &event);
        for (const QWidget* one : QApplication::topLevelWidgets()) {
            const auto* label = qobject_cast<const QLabel*>(one);
            if (label && label->windowType() == Qt::ToolTip && label->isVisible()) {
                return readOf(*label);
            }
        }
        return {};
    }
    static QString tipOf(QWidget& widget) { return tipAt(widget, widget.rect().center()); }
};

TEST_F(PlainText, MenusKeepEachLetterOfAName) {
    openScript(
        u"topic raft\nservers \"R&D\" \"<b>x</b>\" \"a&amp;b\" \"%1\" \"wow!\"\nseed 7\n"
        "run until leaders != none\n"_s);
    for (const QString& name : names) {
        const auto menu = menuFor(u"server/"_s + name, {name});
        ASSERT_NE(menu, nullptr) << name.toStdString();
        QStringList entries;
        for (const QAction* action : menu->actions())
            entries << readOf(action->text());
        EXPECT_TRUE(entries.contains(u"Isolate %1"_s.arg(name))) << name.toStdString();
    }
    session().diagram().closeForm();
    click(workspace().actionBar().button("crash"));
    QStringList targets;
    for (const QAction* action : QApplication::activePopupWidget()->actions())
        targets << readOf(action->text());
    QStringList expected = names;
    expected.move(names.indexOf(targets.front().chopped(u" (leader)"_s.size())), 0);
    expected.front() += u" (leader)"_s;
    EXPECT_EQ(targets, expected);
}

TEST_F(PlainText, LabelsAndTooltipsReadNoMarkup) {
    openScript(
        u"topic raft\nservers \"R&D\" \"<b>x</b>\" \"a&amp;b\"\nseed 7\n"
        "run until leaders != none\n"_s);
    session().setFocusServer(u"<b>x</b>"_s);
    session().act(u"timeout \"<b>x</b>\""_s);
    QApplication::processEvents();
    session().tell(u"<b>x</b>"_s);
    EXPECT_TRUE(visibleTexts().contains(u"<b>x</b>"_s)) << "the header's status";

    window::ActionLine& line = workspace().actionLine();
    line.open();
    line.field()->setText(u"crash <i>nobody</i>"_s);
    QTest::keyClick(line.field(), Qt::Key_Return);
    EXPECT_TRUE(line.answer().contains(u"<i>nobody</i>"_s)) << line.answer().toStdString();
    EXPECT_TRUE(visibleTexts().contains(line.answer()));

    int tips = 0;
    for (QWidget* widget : QApplication::allWidgets()) {
        if (!widget->isVisible() || widget->toolTip().isEmpty()) continue;
        EXPECT_EQ(tipOf(*widget), widget->toolTip());
        ++tips;
    }
    EXPECT_GT(tips, 10);
}

TEST_F(PlainText, TablesAndTheirTooltipsShowValuesAsTheyAre) {
    openScript(
        u"topic shard\nservers 3\nput \"<h1>BIG</h1>\" \"<u>v</u>\"\nput R&D &amp;\n"
        "put wow! =3\nsettle\n"_s);
    int read = 0;
    for (const auto tab : {window::Workspace::Tab::state, window::Workspace::Tab::log}) {
        workspace().showTab(tab);
        QApplication::processEvents();
        for (auto* view : workspace().findChildren<QAbstractItemView*>()) {
            if (!view->isVisible() || !view->model()) continue;
            for (int row = 0; row < view->model()->rowCount(); ++row) {
                const QModelIndex index = view->model()->index(row, 0);
                const QString tip = index.data(Qt::ToolTipRole).toString();
                if (!Qt::mightBeRichText(tip)) continue;
                view->scrollTo(index);
                EXPECT_EQ(tipAt(*view->viewport(), view->visualRect(index).center()), tip);
                ++read;
            }
        }
    }
    EXPECT_GT(read, 0);
}

TEST_F(PlainText, TheStagesTooltipsTellTheNamesToo) {
    openScript(u"topic raft\nservers \"<b>x</b>\" \"R&D\" b\nseed 7\nstep 3\n"_s);
    stage::Stage& stage = *workspace().stage().stage();
    for (const QString& name : {u"<b>x</b>"_s, u"R&D"_s}) {
        const QRect place = stage.globalRectOf(u"server/"_s + name);
        ASSERT_FALSE(place.isNull());
        const QString tip =
            tipAt(*stage.viewport(), stage.viewport()->mapFromGlobal(place.center()));
        EXPECT_TRUE(tip.contains(name)) << tip.toStdString();
    }
}

TEST(TextForQt, IsReadAsItWasWritten) {
    for (const QString& text : names + QStringList{u"<qt>a</qt>\nb  c"_s, u"a < b && c > d"_s}) {
        EXPECT_EQ(readOf(window::withoutKey(text)), text);
        QTextDocument document;
        document.setHtml(window::tipText(text));
        const bool isRich = Qt::mightBeRichText(window::tipText(text));
        const QString read = isRich ? document.toPlainText() : window::tipText(text);
        EXPECT_EQ(read.simplified(), text.simplified());
    }
}

TEST(DecimalComma, IsReadAsThePointThatTheProgramWrites) {
    const std::pair<QString, QString> typed[] = {
        {u"2,5 %"_s, u"2.5 %"_s}, {u"1,5..2,25 ms"_s, u"1.5..2.25 ms"_s},
        {u"0,125"_s, u"0.125"_s}, {u"1,000 ms"_s, u"1,000 ms"_s},
        {u"1,2,3"_s, u"1,2,3"_s}, {u"S1,2 1,05"_s, u"S1,2 1.05"_s},
        {u"2.5 %"_s, u"2.5 %"_s}, {u"12,000,000"_s, u"12,000,000"_s}};
    for (const auto& [text, read] : typed)
        EXPECT_EQ(window::withDecimalPoint(text), read) << text.toStdString();
}

}  // namespace
}  // namespace lockstep::testing

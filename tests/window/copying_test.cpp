// SPDX-License-Identifier: GPL-3.0-or-later
// Copy and Export give what is on screen.
#include <QClipboard>
#include <QFile>

#include "export_steps.h"
#include "window/export/export_dialog.h"
#include "window/opened_window.h"
#include "window/panels/space_time_view.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

class Copying : public OpenedWindow {
protected:
    static QByteArray clipboardSvg() {
        return QApplication::clipboard()->mimeData()->data(u"image/svg+xml"_s);
    }
    QByteArray copied() {
        key(Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
        return clipboardSvg();
    }
    QByteArray exported(const QString& name) {
        key(Qt::Key_E, Qt::ControlModifier);
        auto* dialog = window->findChild<window::ExportDialog*>();
        QFile file(home.filePath(name));
        dialog->path()->setText(file.fileName());
        dialog->saveButton()->click();
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    void enterWithLog() {
        enter();
        ASSERT_EQ(session().act(u"request %1 x=7"_s.arg(leader())), QString());
    }
    static double clipboardArea() {
        const QImage image = QApplication::clipboard()->image();
        return 1.0 * image.width() / image.dotsPerMeterX() * image.height() / image.dotsPerMeterY();
    }
    bool shows(const char* item) {
        const window::ScreenView view = workspace().stage().screenView();
        return findMark(view.figure, item) != nullptr;
    }
};

TEST_F(Copying, AnyPanelButTheLastCanBeTurnedOffAndStaysOffInASlide) {
    enterWithLog();
    EXPECT_TRUE(copied().contains("\"leader"));
    entry(panelsMenu(), u"Cluster"_s)->trigger();
    EXPECT_FALSE(entry(panelsMenu(), u"Logs"_s)->isEnabled());
    EXPECT_FALSE(copied().contains("\"leader"));
    const QByteArray slide = exported(u"logs.html"_s);
    EXPECT_TRUE(slide.contains(">S5<"));
    EXPECT_FALSE(slide.contains(">leader"));
}

TEST_F(Copying, TheContextMenuCopiesOnePanelCropped) {
    enterWithLog();
    copied();
    const double whole = clipboardArea();
    workspace().stage().stage()->requestMenu(u"log/header"_s);
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_TRUE(menu && entry(menu, u"Copy Logs panel"_s));
    entry(menu, u"Copy Logs panel"_s)->trigger();
    menu->close();
    EXPECT_LT(clipboardArea(), whole / 2);
    EXPECT_TRUE(clipboardSvg().contains("\"S5\""));
    EXPECT_FALSE(clipboardSvg().contains("\"leader"));
}

TEST_F(Copying, TheContextMenuExportsOnePanelThroughTheExportDialog) {
    enterWithLog();
    workspace().stage().stage()->requestMenu(u"log/header"_s);
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_TRUE(menu && entry(menu, u"Export Logs panel…"_s));
    entry(menu, u"Export Logs panel…"_s)->trigger();
    menu->close();
    QFile file(home.filePath(u"logs.html"_s));
    exportTo(file.fileName());
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QByteArray page = file.readAll();
    EXPECT_TRUE(page.contains(">S5<"));
    EXPECT_FALSE(page.contains(">leader"));
}

TEST_F(Copying, TheOpenSpaceTimeDiagramIsExportedWithItsFilter) {
    enter();
    elect();
    workspace().setSpaceTimeShown(true);
    settle();
    EXPECT_TRUE(shows("event/1"));
    EXPECT_FALSE(shows("narration"));
    QMenu* filter = workspace().spaceTime().filter()->menu();
    Q_EMIT filter->aboutToShow();
    entry(filter, u"S5"_s)->trigger();
    const QByteArray svg = exported(u"messages.svg"_s);
    EXPECT_TRUE(svg.contains(">S4<"));
    EXPECT_FALSE(svg.contains(">S5<"));
}

TEST_F(Copying, SetUpIsCopiedWithoutItsButtons) {
    for (const char* topic : {"raft", "clocks", "balance"}) {
        enter(topic);
        workspace().stage().input().toggleSetUp();
        settle();
        EXPECT_TRUE(findMark(*workspace().stage().stage()->figure(), "add-node")) << topic;
        EXPECT_FALSE(shows("add-node")) << topic;
        EXPECT_TRUE(copied().contains("The starting state")) << topic;
        workspace().stage().input().toggleSetUp();
    }
}

}  // namespace
}  // namespace lockstep::testing

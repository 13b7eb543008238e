// SPDX-License-Identifier: GPL-3.0-or-later
// How the window presents files from other programs.
#include "script/importing.h"
#include "window/opened_window.h"
#include "window/panels/action_bar.h"
#include "window/panels/log_panel.h"
#include "window/panels/settings_panel.h"
#include "window/runs/row_files.h"
#include "window/runs/run_files.h"
#include "window/widgets/banner.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

const std::string foreignFiles[] = {
    "alice {\"alice\":1}\nsends\nbob {\"alice\":1, \"bob\":1}\nreceives\n",
    "{:process 0, :type :invoke, :f :write, :value 1}\n"
    "{:process 0, :type :ok, :f :write, :value 1}\n",
    "load,throughput\n1,100\n2,190\n4,350\n8,600\n",
    R"({"resourceSpans":[{"resource":{"attributes":[{"key":"service.name",
        "value":{"stringValue":"web"}}]},"scopeSpans":[{"spans":[{"name":"page",
        "traceId":"0123456789abcdef0123456789abcdef","spanId":"0123456789abcdef",
        "startTimeUnixNano":"1000000","endTimeUnixNano":"9000000"}]}]}]})"};

class ImportedRuns : public OpenedWindow {
protected:
    void openText(const std::string& text) {
        QFile file(home.filePath(u"input"_s));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(QByteArray::fromStdString(text));
        file.close();
        ASSERT_TRUE(window->files().open(file.fileName()));
        settle();
    }

    // How many of the simulation's three panels are on screen.
    int simulationPanels() {
        const QTabWidget* tabs = workspace().tabs();
        const bool offersRules =
            tabs->isVisible() &&
            tabs->isTabVisible(static_cast<int>(window::Workspace::Tab::rules));
        return workspace().settings().isVisible() + offersRules +
               workspace().actionBar().isVisible();
    }
};

TEST_F(ImportedRuns, OpenWithoutTheSimulationsPanels) {
    openInspect();
    for (const std::string& text : foreignFiles) {
        SCOPED_TRACE(text);
        std::vector<Fault> faults;
        // The same holds for the script that `lockstep import` writes.
        for (const auto& input : {text, script::importText(text, catalog, faults).value_or("")}) {
            openText(input);
            EXPECT_EQ(step(), session().timeline().stepCount());
            EXPECT_EQ(simulationPanels(), 0);
            EXPECT_GT(workspace().stage().width(), window->width() * 9 / 10);
            workspace().toggleRight();
            EXPECT_TRUE(workspace().log().isVisible());
            EXPECT_EQ(simulationPanels(), 0);
            openText("topic raft\n");
            EXPECT_EQ(simulationPanels(), 3);
        }
    }
}

TEST_F(ImportedRuns, DoNotChangeTheSavedLayout) {
    openInspect();
    openText(foreignFiles[0]);
    window->close();
    window.reset();
    open();
    openText("topic raft\n");
    EXPECT_EQ(simulationPanels(), 3);
}

TEST_F(ImportedRuns, NeverReplaceTheFileThatTheyCameFrom) {
    const QString path = home.filePath(u"input"_s);
    QString ignored;
    openText(foreignFiles[2]);
    EXPECT_FALSE(window->files().saveAs(path));
    EXPECT_EQ(window::readRunFile(path, ignored).toStdString(), foreignFiles[2]);
    EXPECT_TRUE(window->files().saveAs(home.filePath(u"run.lockstep"_s)));
    EXPECT_TRUE(window->files().open(home.filePath(u"run.lockstep"_s)));
    settle();
    EXPECT_TRUE(window->files().saveAs(home.filePath(u"run.lockstep"_s)));
}

TEST_F(ImportedRuns, ExportedRowsDoNotReplaceTheImportedTable) {
    openText("topic shard\n");
    QFile table(home.filePath(u"people.csv"_s));
    ASSERT_TRUE(table.open(QIODevice::WriteOnly));
    table.write("key,value,city\na,1,Oslo\n");
    table.close();
    ASSERT_TRUE(window->rows().load(table.fileName()));
    EXPECT_FALSE(window->rows().save(table.fileName()));
    QString ignored;
    EXPECT_TRUE(window::readRunFile(table.fileName(), ignored).contains("Oslo"));
}

TEST_F(ImportedRuns, OpeningAnotherKindOfFileSaysWhatItIs) {
    QFile file(home.filePath(u"deck.pptx"_s));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("PK\x03\x04 ppt/presentation.xml");
    for (const qint64 size : {100, 17 << 20}) {
        ASSERT_TRUE(file.resize(size));
        window->banner().complain(u"nothing yet"_s);
        window->files().open(file.fileName());
        settle();
        EXPECT_TRUE(window->banner().text().contains(u"PowerPoint"_s)) << size;
    }
}

}  // namespace
}  // namespace lockstep::testing

// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that resources/manual/keyboard.md lists every shortcut of the window and the presentation.
#include <algorithm>
#include <fstream>

#include "support/paths.h"
#include "window/lesson/panel.h"
#include "window/opened_window.h"
#include "window/presenting/presenting.h"
#include "window/presenting/wall_commands.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;

using Keys = OpenedWindow;

// "| Step | `→` `.` `PgDown` |"
std::string rowOf(const window::Command& command) {
    // Nine servers, one row.
    if (command.id == "server1"_L1) {
        const std::string modifier = command.keys.chopped(1).toStdString();
        return "| Actions for servers 1–9 | `" + modifier + "1` … `" + modifier + "9` |";
    }
    QStringList keys;
    for (const QString& key : command.keys.split(u' ', Qt::SkipEmptyParts))
        keys << u'`' + key + u'`';
    return (u"| "_s + command.words + u" | "_s + keys.join(u' ') + u" |"_s).toStdString();
}

TEST_F(Keys, StandInTheManualAsTheWindowHasThem) {
    std::ifstream page(sourceFolder() / "resources/manual/keyboard.md");
    std::vector<std::string> written;
    for (std::string line; std::getline(page, line);) {
        if (line.rfind("| ", 0) == 0 && line.find(" | `") != std::string::npos)
            written.push_back(line);
    }
    window->presenting().presentLesson(*window->lessonPanel().shelf().find(u"raft/lecture"_s));
    ASSERT_NE(window->presenting().audienceWindow(), nullptr);
    std::vector<std::string> there;
    for (const window::Commands* commands : std::initializer_list<const window::Commands*>{
             &window->commands(), &window->presenting().audienceWindow()->commands()}) {
        for (const window::Command& command : commands->all()) {
            const bool isFurtherServer =
                command.id.startsWith("server"_L1) && command.id != "server1"_L1;
            const bool isListed = std::count(there.begin(), there.end(), rowOf(command)) > 0;
            if (!command.keys.isEmpty() && !command.words.isEmpty() && !isFurtherServer &&
                !isListed)
                there.push_back(rowOf(command));
        }
    }
    EXPECT_THAT(written, ::testing::ElementsAreArray(there));
}

}  // namespace
}  // namespace lockstep::testing

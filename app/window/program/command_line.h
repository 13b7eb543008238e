// SPDX-License-Identifier: GPL-3.0-or-later
// Converts between the command that the user types and a program's arguments. No shell is involved.
#pragma once

#include <QString>
#include <string>
#include <vector>

namespace lockstep::window {

// Replaces a leading ~ with the home folder.
QString withHomeFolder(const QString& path);

// Double quotes keep words together.
std::vector<std::string> splitCommandLine(const QString& line);

// The command that runs this file from its own folder, with an interpreter in front if the file is
// not executable. Empty if no interpreter fits, as for source code that has to be compiled.
QString commandLineFor(const QString& path);

}  // namespace lockstep::window

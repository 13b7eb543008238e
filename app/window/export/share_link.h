// SPDX-License-Identifier: GPL-3.0-or-later
// Links that open a run or a comparison in the browser version.
#pragma once

#include <QString>
#include <string>

namespace lockstep::window {

class Banner;
class Settings;

struct SharedFile {
    QString route;  // "run" or "compare"
    std::string text;
    QString query = {};
};

// The address at which the browser version at `site` opens the file. Empty if it is too long.
QString linkTo(const SharedFile& file, const QString& site);

// Asks for the site's address, and puts the link on the clipboard.
void copyLinkTo(const SharedFile& file, Settings& settings, Banner& banner);

}  // namespace lockstep::window

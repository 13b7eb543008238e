// SPDX-License-Identifier: GPL-3.0-or-later
// Saves, shares and exports the open comparison.
#pragma once

#include <QMenu>

#include "session/compare/compare_controller.h"
#include "window/settings.h"
#include "window/widgets/banner.h"
#include "window/widgets/picture_menu.h"

namespace lockstep::window {

// Errors go to the banner.
class CompareFiles final : public QObject {
public:
    CompareFiles(session::CompareController& controller, Settings& settings, Banner& banner)
        : controller_(controller), settings_(settings), banner_(banner) {}

    bool open(const QString& path);
    // Asks for a name unless the comparison's file can be replaced without losing anything.
    void save();
    void saveAs(const QString& path);
    void chooseAndSave();
    void copyLink();
    void chooseLaneFile(std::size_t lane);
    Picture chartPicture() const;
    // The link, the lesson block and the CSV file.
    void addExports(QMenu& menu);

private:
    QString currentPath() const { return QString::fromStdString(controller_.file().path); }
    QString baseName() const;
    QString askWhereToSave(const QString& filter, const QString& extension) const;
    bool write(const QString& path, const std::string& bytes);

    session::CompareController& controller_;
    Settings& settings_;
    Banner& banner_;
};

}  // namespace lockstep::window

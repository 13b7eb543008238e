// SPDX-License-Identifier: GPL-3.0-or-later
// A searchable list of all commands, including the current topic's actions, flaws and scenarios.
#pragma once

#include <QLineEdit>
#include <QTreeWidget>
#include <vector>

#include "window/commands.h"
#include "window/look.h"
#include "window/widgets/sheet.h"

namespace lockstep::window {

class CommandSearch final : public QWidget {
public:
    // Create it before its sheet opens, because a sheet disables most commands.
    CommandSearch(const Commands& commands, const Look& look, Sheets& sheets);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Entry {
        QString label;
        QString place;  // its menu
        QString keys;
        QString synonyms;
        QAction* action = nullptr;  // null if it is not available
        bool needsQuery = false;    // shown only as the result of a search
    };

    void addList(const QMenu& list, const Entry& parent, const QString& prefix);
    void showMatches();
    void run(const QTreeWidgetItem* item);

    Sheets& sheets_;
    std::vector<Entry> entries_;
    QLineEdit* query_;
    QTreeWidget* results_;
};

}  // namespace lockstep::window

// SPDX-License-Identifier: GPL-3.0-or-later
// A grid of cards for a page or a sheet. Any open sheet closes before a card's action runs.
#pragma once

#include <functional>
#include <utility>

#include "window/widgets/entry_button.h"
#include "window/widgets/grouped_grid.h"
#include "window/widgets/roles.h"
#include "window/widgets/sheet.h"

namespace lockstep::window {

class ActionGrid final : public QWidget {
public:
    ActionGrid(const Look& look, Sheets& sheets, int columns, int minCardWidth = 220)
        : look_(look),
          sheets_(sheets),
          grid_(new GroupedGrid(look, {minCardWidth, columns}, this)) {
        columnIn(this)->addWidget(grid_);
    }

    void beginGroup(const QString& heading, bool fillsRow = false) {
        grid_->beginGroup(heading, fillsRow);
    }
    EntryButton* add(const QString& title, const QString& description,
                     std::function<void()> action) {
        auto* card = new EntryButton(look_, title, description, grid_);
        grid_->addCard(card);
        onClick(card, std::move(action));
        return card;
    }
    // The action is queued, so it may delete the grid.
    void onClick(const QAbstractButton* button, std::function<void()> action) {
        connect(
            button, &QAbstractButton::clicked, &sheets_,
            [&sheets = sheets_, work = std::move(action)] {
                sheets.close();
                work();
            },
            Qt::QueuedConnection);
    }

private:
    const Look& look_;
    Sheets& sheets_;
    GroupedGrid* grid_;
};

}  // namespace lockstep::window

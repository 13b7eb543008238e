// SPDX-License-Identifier: GPL-3.0-or-later
// The titles of a presentation's slides. It never takes the focus, so that a clicker keeps working.
#pragma once

#include <QListWidget>

#include "slides/live_deck.h"

namespace lockstep::window {

class SlideList final : public QListWidget {
    Q_OBJECT

public:
    SlideList(slides::LiveDeck& deck, QWidget* parent);

    void refresh();
    // Up and Down select an entry, and Enter opens it. Returns false for any other key.
    bool takeKey(int key);

Q_SIGNALS:
    void chosen();

private:
    void open(int row);

    slides::LiveDeck& deck_;
    std::vector<slides::SlideEntry> entries_;
};

}  // namespace lockstep::window

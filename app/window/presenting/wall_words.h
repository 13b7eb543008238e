// SPDX-License-Identifier: GPL-3.0-or-later
// The presented slide. The live diagram is a child widget.
#pragma once

#include <QWidget>
#include <optional>

#include "slides/live_deck.h"
#include "window/look.h"
#include "window/presenting/stop_player.h"
#include "window/session.h"

namespace lockstep::window {

class PresentationText final : public QWidget, public slides::LiveDeck {
    Q_OBJECT

public:
    PresentationText(StopPlayer& player, Session& session, const Look& look,
                     const figures::FigureCatalog& figures, QWidget* parent);

    void refresh(const Options& options);
    // The slide's whole text, for screen readers.
    QString words() const;
    QRect toWidget(const drawing::Rect& area) const;
    // Marks an area of the slide on screen, but not in copies of it.
    void setOutline(std::optional<drawing::Rect> area);

Q_SIGNALS:
    void pageTurned();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QTransform slideTransform() const;

    Session& session_;
    const Look& look_;
    std::optional<drawing::Rect> outline_;
};

}  // namespace lockstep::window

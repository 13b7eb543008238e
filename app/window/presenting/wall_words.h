// SPDX-License-Identifier: GPL-3.0-or-later
// The text of the presented slide, laid out exactly as in exported slides.
#pragma once

#include <QWidget>

#include "slides/text_column.h"
#include "window/look.h"
#include "window/presenting/stop_player.h"
#include "window/session.h"

namespace lockstep::window {

class PresentationText final : public QWidget {
    Q_OBJECT

public:
    PresentationText(const StopPlayer& player, Session& session, const Look& look,
                     QWidget* parent = nullptr);

    // Screen pixels per slide pixel.
    void setScale(double scale);
    // The slide's whole text, for screen readers.
    QString words() const { return QString::fromStdString(slides::plainText(slide_.blocks)); }
    // Whether the slide has no diagram.
    bool wantsAll() const { return slide_.isTextOnly; }

    // A long text has several pages. False if there is no page in that direction.
    bool turnPage(int by);
    const drawing::Figure& page() const { return pages_[page_]; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();

    const StopPlayer& player_;
    Session& session_;
    const Look& look_;
    double scale_ = 1;
    slides::Slide slide_;
    slides::TextColumn column_;
    std::vector<drawing::Figure> pages_;
    std::size_t page_ = 0;
};

}  // namespace lockstep::window

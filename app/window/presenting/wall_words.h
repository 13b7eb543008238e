// SPDX-License-Identifier: GPL-3.0-or-later
// The presented slide, laid out exactly as in exports. The live diagram is a child widget.
#pragma once

#include <QWidget>

#include "slides/renderer.h"
#include "window/look.h"
#include "window/presenting/stop_player.h"
#include "window/session.h"

namespace lockstep::window {

class PresentationText final : public QWidget {
    Q_OBJECT

public:
    // What the presenter has changed about the slide.
    struct Options {
        double zoom = 1;
        bool needsWidth = false;                // for the space-time diagram
        bool needsColumn = false;               // for a panel that takes the text's place
        std::optional<std::size_t> chart = {};  // drawn in the diagram's place
    };

    PresentationText(const StopPlayer& player, Session& session, const Look& look,
                     const figures::FigureCatalog& figures, QWidget* parent);

    void refresh(const Options& options);
    // The slide's whole text, for screen readers.
    QString words() const { return QString::fromStdString(slides::plainText(slide_.blocks)); }
    bool hasDiagram() const { return slide_.hasDiagram(); }
    const slides::Placement& placement() const { return placement_; }
    QRect toWidget(const drawing::Rect& area) const;
    // Moves the slide out of this many pixels at the right edge, without changing its layout.
    void setMenuWidth(int pixels);

    // A long text has several pages. False if there is no page in that direction.
    bool turnPage(int by);
    const drawing::Figure& page() const { return pages_[page_]; }

    std::vector<figures::ChartSpec> charts() const;
    // Has no marks unless a chart is shown.
    const drawing::Figure& chart() const { return chart_; }

    // The number on a stop's first page. One past the last stop, it is one past the last page.
    std::size_t numberOf(std::size_t stop) const;
    // Of the page on screen, or 0 before the first stop.
    std::size_t number() const;
    // The page that comes next, with its diagram.
    std::optional<drawing::Figure> drawNext();

Q_SIGNALS:
    void pageTurned();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void arrangeNewStops();
    slides::Slide currentSlide() const;
    drawing::Figure drawChart(const figures::ChartSpec& spec) const;
    QTransform slideTransform() const;

    const StopPlayer& player_;
    Session& session_;
    const Look& look_;
    const figures::FigureCatalog& figures_;
    slides::Renderer renderer_;
    std::vector<slides::Slide> deck_;  // on the runs of Presentation::ahead
    slides::Slide slide_;
    slides::Placement placement_;
    drawing::Figure chart_;
    std::vector<drawing::Figure> pages_;
    int menuWidth_ = 0;
    std::size_t page_ = 0;
};

}  // namespace lockstep::window

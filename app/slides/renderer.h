// SPDX-License-Identifier: GPL-3.0-or-later
// Draws slides as figures, so that nothing shifts from one to the next unless it really moves.
#pragma once

#include <map>

#include "figures/view.h"
#include "slides/text_column.h"

namespace lockstep::slides {

// At this scale, a diagram's smallest text is as large as a slide's smallest body text.
inline constexpr double slideDiagramScale =
    minBodyPoints / drawing::pointsPerPixel / drawing::size::small;

struct Layout {
    drawing::Size size{960, 640};
    // True: the slide's text, or on a picture its caption. False: only the diagram.
    bool text = true;
    bool tables = true;
    bool crop = false;           // removes the empty space around a picture
    bool keepsTextSize = false;  // by leaving out optional panels
    bool isSlide = false;        // as in the presentation; the size is at least drawing::slideSize
};

class Renderer {
public:
    Renderer(const figures::FigureCatalog& figures, Layout layout, ImageDecoder decode = {})
        : figures_(figures), layout_(layout), column_(std::move(decode)) {}

    // Measures everything that will be drawn.
    void prepare(const std::vector<Slide>& slides);
    // One figure, or several if the slide's text does not fit on one page. Moves the slide's run.
    std::vector<drawing::Figure> draw(const Slide& slide);

    // Only the diagram of a slide that has text, and the names of its panels.
    drawing::Figure drawBesideText(const Slide& slide) const;
    std::vector<std::string> panelsBesideText(const Slide& slide) const;

private:
    double diagramScale() const { return layout_.isSlide ? slideDiagramScale : 1; }
    drawing::Size sizeBesideText() const;
    // Also moves the slide's run to its position.
    figures::View viewOf(const Slide& slide, drawing::Size size) const;
    drawing::Figure drawDiagram(const Slide& slide, drawing::Size size) const;
    std::vector<drawing::Figure> drawUncropped(const Slide& slide);

    const figures::FigureCatalog& figures_;
    Layout layout_;
    TextColumn column_;
    std::map<const Timeline*, std::vector<double>> reserved_;
    drawing::Rect painted_;  // by any of the slides
};

}  // namespace lockstep::slides

// SPDX-License-Identifier: GPL-3.0-or-later
// Lays out everything on a slide except its diagram: the title, text, images, footer and number.
#pragma once

#include "slides/text_column.h"

namespace lockstep::slides {

class PageLayout {
public:
    explicit PageLayout(drawing::Size page, ImageDecoder decode = {})
        : page_(page), column_(std::move(decode)) {}

    drawing::Size size() const { return page_; }
    void resize(drawing::Size page) { page_ = page; }

    // At least one page. `zoom` scales the body text.
    std::vector<drawing::Figure> layOut(const Slide& slide, const Placement& placement,
                                        double zoom = 1);
    std::size_t pageCount(const Slide& slide, const Placement& placement);
    // Without shrinking the text, which should not be the price of a larger diagram.
    std::size_t fullSizePageCount(const Slide& slide, const Placement& placement);
    // Only the text's images, for a picture that is not a slide. Empty if there are none.
    std::vector<drawing::Figure> layOutImages(const Slide& slide, const drawing::Rect& area);

    double bodyHeight(const Slide& slide, double width);
    // Across the page, or 0 if the slide has no question.
    double questionHeight(const Slide& slide);

private:
    drawing::Rect captionArea(const Slide& slide);
    std::vector<drawing::Figure> layOutCover(const Slide& slide);
    std::vector<drawing::Figure> layOutFullImage(const Slide& slide);
    std::vector<drawing::Figure> layOutPoll(const std::vector<Block>& blocks,
                                            const drawing::Rect& area, double points);
    std::vector<drawing::Figure> layOutSideImage(std::vector<Block> blocks,
                                                 const drawing::Rect& area,
                                                 const ColumnStyle& style, bool isLeft);
    std::vector<drawing::Figure> layOutBody(const Slide& slide, const std::vector<Block>& blocks,
                                            drawing::Rect area, const ColumnStyle& style);
    drawing::Figure layOutAroundStage(const Slide& slide);
    std::vector<drawing::Figure> layOutContent(const Slide& slide, const Placement& placement,
                                               double zoom, bool mayShrink);

    drawing::Size page_;
    TextColumn column_;
};

}  // namespace lockstep::slides

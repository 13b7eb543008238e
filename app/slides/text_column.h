// SPDX-License-Identifier: GPL-3.0-or-later
// Lays out a slide's text: beside the diagram, or across the page if there is none.
#pragma once

#include <functional>
#include <map>

#include "slides/slide.h"

namespace lockstep::slides {

// The diagram's share of a slide's width.
inline constexpr double diagramShare = 21.0 / 32;
inline constexpr double minBodyPoints = 18;

// Decodes an image file; null if it cannot be decoded.
using ImageDecoder = std::function<std::shared_ptr<const drawing::Bitmap>(const std::string&)>;

class TextColumn {
public:
    explicit TextColumn(ImageDecoder decode = {}) : decode_(std::move(decode)) {}

    // The text at the largest size that fits, in pixels of drawing::slideSize. What does not fit
    // at the smallest size continues on further pages, so there is at least one.
    std::vector<drawing::Figure> layOut(const std::vector<Block>& blocks, drawing::Size column,
                                        bool fillsPage);
    // Decodes each file once. Null for an image that is missing or damaged.
    std::shared_ptr<const drawing::Bitmap> bitmapOf(const lesson::Node& image);

private:
    ImageDecoder decode_;
    std::map<std::shared_ptr<const std::string>, std::shared_ptr<const drawing::Bitmap>> bitmaps_;
};

// The blocks as plain text, one per line, for screen readers.
std::string plainText(const std::vector<Block>& blocks);

}  // namespace lockstep::slides

// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/image_column.h"

#include <algorithm>

#include "theme/bitmaps.h"

namespace lockstep::slides {
namespace {

constexpr double columnShare = 0.36;
constexpr double imageMargin = 12;
// Sharp in its column even on a 4K projector.
constexpr QSize largestBitmap(1600, 1600);

}  // namespace

void ImageColumn::prepare(const std::vector<lesson::Node>& images) {
    for (const lesson::Node& node : images) {
        if (node.image && !bitmaps_.contains(node.image))
            bitmaps_[node.image] = theme::scaledBitmap(*node.image, largestBitmap);
    }
}

std::shared_ptr<const drawing::Bitmap> ImageColumn::bitmapOf(const lesson::Node& image) const {
    const auto found = bitmaps_.find(image.image);
    return found == bitmaps_.end() ? nullptr : found->second;
}

double ImageColumn::width(const std::vector<lesson::Node>& images, drawing::Size page) const {
    double widest = 0;
    for (const lesson::Node& node : images) {
        if (const auto bitmap = bitmapOf(node))
            widest = std::max(widest, bitmap->size.width + 2 * imageMargin);
    }
    return std::min(widest, page.width * columnShare);
}

void ImageColumn::append(drawing::Figure& figure, const std::vector<lesson::Node>& images,
                         double width) const {
    const double rowHeight = figure.size.height / static_cast<double>(images.size());
    const double margin = std::min(imageMargin, std::min(width, rowHeight) / 4);
    for (std::size_t row = 0; row < images.size(); ++row) {
        const auto bitmap = bitmapOf(images[row]);
        if (!bitmap) continue;
        const drawing::Size size = bitmap->size;
        const double scale = std::min(
            {1.0, (width - 2 * margin) / size.width, (rowHeight - 2 * margin) / size.height});
        drawing::Mark mark;
        mark.id = {"image", row + 1, images[row].target};
        mark.description = images[row].text;
        mark.place = {figure.size.width + width / 2, (static_cast<double>(row) + 0.5) * rowHeight};
        const drawing::Box box{drawing::around({}, {size.width * scale, size.height * scale}), 0};
        mark.add("image", box, {}).bitmap = bitmap;
        figure.marks.push_back(std::move(mark));
    }
    figure.size.width += width;
}

}  // namespace lockstep::slides

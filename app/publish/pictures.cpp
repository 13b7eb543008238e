// SPDX-License-Identifier: GPL-3.0-or-later
#include "publish/pictures.h"

#include <algorithm>

#include "base/message.h"
#include "builder/named_items.h"
#include "drawing/slide_page.h"
#include "figures/picture.h"
#include "slides/placement.h"

namespace lockstep::publish {

double resolutionFor(const drawing::Figure& figure) {
    return std::max(figure.size.width, figure.size.height) < 640 ? 2 * pictureResolution
                                                                 : pictureResolution;
}

DocumentPictures picturesOf(const builder::Document& document, const figures::TopicFigures& topic,
                            exporting::Format format, std::optional<drawing::Size> size,
                            bool crop) {
    DocumentPictures pictures;
    if (format == exporting::Format::png && !size)
        pictures.scale = slides::roomFor(document.size).dots;
    const auto draw = [&](bool isSolution) {
        builder::Composition composition = compose(document, topic, {isSolution, size});
        if (pictures.warning.empty()) pictures.warning = warningsOf(composition);
        return crop && size ? figures::cropped(composition.figure) : std::move(composition.figure);
    };
    pictures.figure = draw(false);
    if (document.isWorksheet) pictures.solution = draw(true);
    return pictures;
}

std::vector<drawing::Figure> lecturePictures(builder::Document document,
                                             const figures::TopicFigures& topic) {
    const drawing::Rect body = slides::bodyArea(drawing::slideSize);
    const drawing::Size size{body.width, body.height};
    document.size = slides::Use::slide;
    std::vector<drawing::Figure> pictures{compose(document, topic, {false, size}).figure};
    if (document.isWorksheet) {
        drawing::Figure& solution =
            pictures.emplace_back(compose(document, topic, {true, size}).figure);
        solution.title = text::message("{title} (solution)", {{"title", solution.title}});
    }
    return pictures;
}

}  // namespace lockstep::publish

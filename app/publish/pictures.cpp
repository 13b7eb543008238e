// SPDX-License-Identifier: GPL-3.0-or-later
#include "publish/pictures.h"

#include <algorithm>

#include "builder/document_file.h"
#include "builder/named_items.h"
#include "exporting/file_options.h"
#include "figures/picture.h"

namespace lockstep::publish {

std::string solutionFile(std::string path) {
    const std::size_t last = path.find_last_of("./");
    return path.insert(last != path.npos && path[last] == '.' ? last : path.size(), solutionSuffix);
}

bool isFigureFile(const std::string& path) {
    return '.' + exporting::extensionOfFile(path) == builder::figureExtension;
}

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

}  // namespace lockstep::publish

// SPDX-License-Identifier: GPL-3.0-or-later
#include "exporting/series.h"

#include "exporting/formats.h"

namespace lockstep::exporting {

std::unique_ptr<Series> makeSeries(Format format, const SeriesOptions& options) {
    switch (format) {
        case Format::svg:
        case Format::png: return nullptr;
        case Format::pdf: return makePages(options);
        case Format::pptx: return makePptx(options);
        case Format::html: return makeWebPage(options);
        case Format::gif: return makeGif(options);
        case Format::mp4: return makeMp4(options);
    }
    return nullptr;
}

bool hasMotion(Format format) {
    return format == Format::html || format == Format::gif || format == Format::mp4;
}

}  // namespace lockstep::exporting

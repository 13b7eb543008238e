// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the SVG writer to Qt and HarfBuzz.
#include <hb-subset.h>

#include <memory>

#include "exporting/formats.h"
#include "theme/figure_painter.h"

namespace lockstep::exporting {
namespace {

template <auto destroy>
struct Destroyer {
    template <class T>
    void operator()(T* object) const {
        destroy(object);
    }
};

using Blob = std::unique_ptr<hb_blob_t, Destroyer<hb_blob_destroy>>;
using FontFace = std::unique_ptr<hb_face_t, Destroyer<hb_face_destroy>>;
using SubsetInput = std::unique_ptr<hb_subset_input_t, Destroyer<hb_subset_input_destroy>>;

std::string fontSubset(drawing::Face face, drawing::Weight weight,
                       const std::set<char32_t>& letters) {
    const QByteArray font = theme::fontFile(face, weight);
    if (font.isEmpty()) return {};
    const Blob bytes(hb_blob_create(font.constData(), static_cast<unsigned>(font.size()),
                                    HB_MEMORY_MODE_READONLY, nullptr, nullptr));
    const FontFace whole(hb_face_create(bytes.get(), 0));
    const SubsetInput input(hb_subset_input_create_or_fail());
    if (!input) return {};
    hb_set_t* wanted = hb_subset_input_unicode_set(input.get());
    for (const char32_t letter : letters)
        hb_set_add(wanted, letter);
    hb_subset_input_set_flags(input.get(), HB_SUBSET_FLAGS_NO_HINTING);
    const FontFace part(hb_subset_or_fail(whole.get(), input.get()));
    if (!part) return {};
    const Blob result(hb_face_reference_blob(part.get()));
    unsigned length = 0;
    const char* data = hb_blob_get_data(result.get(), &length);
    return {data, length};
}

drawing::Path fromQtPath(const QPainterPath& path) {
    const auto point = [&](int i) {
        return drawing::Point{path.elementAt(i).x, path.elementAt(i).y};
    };
    drawing::Path result;
    for (int i = 0; i < path.elementCount(); ++i) {
        if (path.elementAt(i).isMoveTo()) result.moveTo(point(i));
        if (path.elementAt(i).isLineTo()) result.lineTo(point(i));
        if (path.elementAt(i).isCurveTo()) result.curveTo(point(i), point(i + 1), point(i + 2));
    }
    return result;
}

}  // namespace

SvgHooks qtSvgHooks(const theme::Theme& theme, bool outlines) {
    SvgHooks hooks;
    hooks.subset = fontSubset;
    hooks.arcCurves = [](const drawing::Arc& arc) { return fromQtPath(theme::pathOf(arc)); };
    if (outlines)
        hooks.outlines = [theme](const drawing::Text& text) {
            return fromQtPath(theme::outlinesOf(text, theme));
        };
    return hooks;
}

QByteArray toSvg(const drawing::Figure& figure, const ExportOptions& options) {
    const theme::Theme theme = theme::makeTheme(options.theme);
    return QByteArray::fromStdString(
        svgDocument(figure, {theme.kind}, qtSvgHooks(theme, options.outlines),
                    options.scale * options.larger, options.transparent));
}

}  // namespace lockstep::exporting

// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/teaching/export_files.h"

#include <zlib.h>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <utility>

#include "catalog/embedded.h"
#include "publish/pictures.h"
#include "theme/font_files.h"

namespace lockstep {
std::span<const EmbeddedFile> embeddedFonts();  // generated for lockstep_font_data
}

namespace lockstep::web {

namespace {

std::string bundledFont(std::string_view name) {
    for (const EmbeddedFile& file : embeddedFonts())
        if (file.path == name) return theme::withoutLigatures(std::string(file.bytes));
    return {};
}

std::string pngNumber(std::uint64_t number) {
    std::string bytes;
    for (const int shift : {24, 16, 8, 0})
        bytes += static_cast<char>(number >> shift & 0xFF);
    return bytes;
}

std::string pngChunk(const char* type, const std::string& data) {
    const std::string body = type + data;
    return pngNumber(data.size()) + body +
           pngNumber(crc32_z(0, reinterpret_cast<const Bytef*>(body.data()), body.size()));
}

// A canvas writes no description, and no resolution, which decides the size in a document.
std::string withPngMetadata(std::string png, const msg::Raster& raster) {
    constexpr std::size_t headerLength = 33;  // the signature and the IHDR chunk
    const std::string dotsPerMeter =
        pngNumber(static_cast<std::uint64_t>(std::lround(96 * raster.pixelRatio / 0.0254)));
    const auto textChunk = [](const char* keyword, const std::string& value) {
        return pngChunk("iTXt", keyword + std::string(5, '\0') + value);
    };
    return png.insert(headerLength, pngChunk("pHYs", dotsPerMeter + dotsPerMeter + '\1') +
                                        textChunk("Title", raster.title) +
                                        textChunk("Description", raster.description));
}

}  // namespace

exporting::Format writerFormat(msg::ExportFormat format) {
    using Chosen = msg::ExportFormat;
    if (format == Chosen::pptx) return exporting::Format::pptx;
    if (format == Chosen::pdf) return exporting::Format::pdf;
    const bool isSvg = format == Chosen::svg || format == Chosen::svgOffice;
    return isSvg ? exporting::Format::svg : exporting::Format::png;
}

std::string writeExportFile(std::string_view bytes) {
    for (int number = 0;; ++number) {
        std::string path = "/export-" + std::to_string(number);
        if (std::filesystem::exists(path)) continue;
        std::ofstream(path, std::ios::binary) << bytes;
        return path;
    }
}

std::string takeExportFile(const std::string& path) {
    std::string bytes(static_cast<std::size_t>(std::filesystem::file_size(path)), '\0');
    std::ifstream(path, std::ios::binary)
        .read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    std::filesystem::remove(path);
    return bytes;
}

void addExportFileQueries(Queries& queries) {
    queries.on<request::DescribePng>([](const auto& request) {
        return writeExportFile(withPngMetadata(takeExportFile(request.path), request.raster));
    });
    queries.on<request::ZipFiles>([](const auto& request) {
        std::vector<exporting::ZipEntry> entries;
        for (const msg::NamedPath& file : request.files)
            entries.push_back({file.name, takeExportFile(file.path)});
        return writeExportFile(exporting::zipped(entries).value_or(""));
    });
}

exporting::SvgHooks ExportFiles::hooks() {
    exporting::SvgHooks result;
    if (options_.format == msg::ExportFormat::pdf)
        return result;  // printed with the page's own fonts
    result.subset = [](drawing::Face face, drawing::Weight weight,
                       const std::set<char32_t>& letters) {
        return exporting::fontSubset(bundledFont(theme::fontFileName(face, weight)), letters);
    };
    if (options_.format == msg::ExportFormat::svg) return result;
    // Bitmaps use outlines too, because Safari draws an SVG image before its fonts have loaded.
    result.outlines = [this](const drawing::Text& text) {
        const char* name = theme::fontFileName(text.face, text.weight);
        if (!fonts_.contains(name)) fonts_.emplace(name, bundledFont(name));
        return fonts_.at(name).outlinesOf(text);
    };
    return result;
}

void ExportFiles::addPicture(const drawing::Figure& figure, const std::string& baseName) {
    const exporting::Format format = writerFormat(options_.format);
    const double scale = options_.scale * options_.larger;
    if (format == exporting::Format::pptx) {
        exporting::PptxWriter writer({options_.palette, figure.title, true, scale});
        writer.add({figure, figure.title, {}});
        return addPptx(writer, baseName);
    }
    const bool isPng = format == exporting::Format::png;
    msg::ExportedFile& file = files_.emplace_back();
    file.name = baseName + (isPng ? ".png" : ".svg");
    file.type = "image/svg+xml";
    file.path = writeExportFile(
        svgDocument(figure, options_.palette, hooks(), scale, options_.transparent));
    if (!isPng) return;
    file.raster = {.width = std::lround(figure.size.width * scale),
                   .height = std::lround(figure.size.height * scale),
                   .background = options_.transparent
                                     ? "transparent"
                                     : options_.palette.rgba(drawing::Ink::ground).hex(),
                   .pixelRatio = options_.scale,
                   .title = figure.title,
                   .description = figure.description.text};
}

void ExportFiles::addPptx(exporting::PptxWriter& writer, const std::string& baseName) {
    files_.push_back(
        {.name = baseName + ".pptx",
         .type = "application/vnd.openxmlformats-officedocument.presentationml.presentation",
         .path = writeExportFile(writer.finish())});
}

msg::Exported ExportFiles::take() { return {.files = std::exchange(files_, {})}; }

msg::Exported exportDocument(const builder::Document& document, const figures::TopicFigures& topic,
                             const std::string& baseName, msg::ExportFormat format) {
    const auto pictures = publish::picturesOf(document, topic, writerFormat(format));
    if (format == msg::ExportFormat::clipboard)
        return exportFigure(pictures.figure, document.theme, baseName, format);
    ExportFiles files({format, {document.theme}, pictures.scale});
    files.addPicture(pictures.figure, baseName);
    if (pictures.solution) files.addPicture(*pictures.solution, baseName + publish::solutionSuffix);
    return files.take();
}

msg::Exported exportFigure(const drawing::Figure& figure, theme::Kind theme,
                           const std::string& baseName, msg::ExportFormat format) {
    const bool isBitmap = writerFormat(format) == exporting::Format::png;
    ExportFiles files({format, {theme}, isBitmap ? publish::resolutionFor(figure) : 1});
    files.addPicture(figure, baseName);
    return files.take();
}

}  // namespace lockstep::web

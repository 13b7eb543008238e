// SPDX-License-Identifier: GPL-3.0-or-later
#include "publish/save_document.h"

#include "builder/document_file.h"
#include "exporting/figure_batch.h"
#include "publish/pictures.h"

namespace lockstep::publish {

using namespace Qt::StringLiterals;

bool isDocumentPath(const QString& path) {
    return path.endsWith(QLatin1String(builder::figureExtension), Qt::CaseInsensitive);
}

QString solutionPath(const QString& path) {
    const qsizetype dot = path.lastIndexOf(u'.');
    return QString(path).insert(dot > path.lastIndexOf(u'/') ? dot : path.size(),
                                QLatin1String(solutionSuffix));
}

exporting::Result saveDocument(const builder::Document& document,
                               const figures::TopicFigures& topic, const DocumentOutput& output,
                               std::string* warning) {
    if (isDocumentPath(output.path)) {
        const std::string text = writeDocument(document);
        const std::string error = builder::checkSavedDocument(document, text);
        if (error.empty())
            return exporting::writeFile(output.path, QByteArray::fromStdString(text));
        return {u"%1: not saved, because it could not be opened again: %2"_s.arg(
            output.path, QString::fromStdString(error))};
    }
    const auto format = exporting::formatOf(output.path);
    if (!format || isVideo(*format)) {
        return {
            u"%1: a figure is a still image; use the file extension .svg, .pdf, .png, .pptx "
            u"or .html"_s.arg(output.path)};
    }
    exporting::ExportOptions file;
    file.format = *format;
    file.theme = document.theme;
    const DocumentPictures pictures =
        picturesOf(document, topic, *format, output.size, output.crop);
    if (warning && warning->empty()) *warning = pictures.warning;
    file.path = output.path;
    file.scale = output.scale.value_or(pictures.scale);
    file.transparent = output.transparent;
    file.outlines = output.outlines;
    exporting::FigureBatch batch;
    if (const auto added = batch.add(pictures.figure, file); !added) return added;
    if (pictures.solution) {
        file.path = solutionPath(output.path);
        if (const auto added = batch.add(*pictures.solution, file); !added) return added;
    }
    return batch.write();
}

}  // namespace lockstep::publish

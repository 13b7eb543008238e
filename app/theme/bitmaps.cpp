// SPDX-License-Identifier: GPL-3.0-or-later
#include "theme/bitmaps.h"

#include <QBuffer>
#include <QImageReader>

namespace lockstep::theme {

namespace {

const char* formatOf(const std::string& file) {
    return file.starts_with("\xff\xd8") ? "jpeg" : "png";
}

}  // namespace

QImage decodeImage(const std::string& file, QSize limit) {
    // Qt's default is too small for the largest image that a lesson may have.
    constexpr int allocationMegabytes = 512;
    QImageReader::setAllocationLimit(allocationMegabytes);
    QByteArray bytes = QByteArray::fromRawData(file.data(), static_cast<qsizetype>(file.size()));
    QBuffer buffer(&bytes);
    QImageReader reader(&buffer, formatOf(file));
    reader.setAutoDetectImageFormat(false);
    reader.setAutoTransform(true);
    // The reader scales first and rotates afterward.
    if (reader.transformation().testFlag(QImageIOHandler::TransformationRotate90))
        limit.transpose();
    const QSize size = reader.size();
    if (size.width() > limit.width() || size.height() > limit.height())
        reader.setScaledSize(size.scaled(limit, Qt::KeepAspectRatio).expandedTo({1, 1}));
    return reader.read();
}

std::shared_ptr<const drawing::Bitmap> scaledBitmap(const std::string& file, QSize limit) {
    constexpr int jpegQuality = 90;
    constexpr int defaultQuality = -1;
    const QImage image = decodeImage(file, limit);
    const std::string format = formatOf(file);
    QBuffer encoded;
    encoded.setData(QByteArray::fromStdString(file));
    // Compressing a PNG again takes far longer than decoding it.
    const bool isUnchanged =
        format == "png" && QImageReader(&encoded, "png").size() == image.size();
    if (!isUnchanged) {
        encoded.close();
        encoded.setData(QByteArray());
        if (!image.save(&encoded, format.c_str(), format == "jpeg" ? jpegQuality : defaultQuality))
            return nullptr;
    }
    const QSizeF size = image.size();
    return std::make_shared<const drawing::Bitmap>(
        drawing::Bitmap{encoded.data().toStdString(), format, {size.width(), size.height()}});
}

}  // namespace lockstep::theme

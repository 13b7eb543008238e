// SPDX-License-Identifier: GPL-3.0-or-later
// Decodes and scales the PNG and JPEG files in lessons.
#pragma once

#include <QImage>
#include <memory>
#include <string>

#include "drawing/figure.h"

namespace lockstep::theme {

// The image, upright and scaled down to fit `limit`. Null if the file cannot be decoded.
QImage decodeImage(const std::string& file, QSize limit);
// The same as a file again, ready to be embedded in another.
std::shared_ptr<const drawing::Bitmap> scaledBitmap(const std::string& file, QSize limit);

}  // namespace lockstep::theme

// SPDX-License-Identifier: GPL-3.0-or-later
// Encodes, stores and copies a lesson's image files.
#pragma once

#include <QImage>
#include <QString>
#include <string>

#include "authoring/document.h"

namespace lockstep::window::author {

// Wider than a 1080p projector, and small enough for a long deck to be published.
inline constexpr int slideImagePixels = 2560;

// PNG, or JPEG for a photo. A very large image is scaled down.
std::string encodeImage(QImage image);
// A PNG or JPEG file of ordinary size stays as it is, and any other image is converted.
std::string readImageFile(const QString& path, QString& error);
// Returns the new file's path inside `folder`. Different images never get the same path.
std::string storeImage(const QString& folder, const QString& name, const std::string& bytes,
                       QString& error);
// Copies the document's images that are in `from`, but never replaces a file. Returns the first
// error, or an empty string.
QString copyImages(const authoring::Document& document, const QString& from, const QString& to);
// The same for the glossary, if the document links to a term. Both paths are lesson files.
QString copyGlossary(const authoring::Document& document, const QString& from, const QString& to);

}  // namespace lockstep::window::author

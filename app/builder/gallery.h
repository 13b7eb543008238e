// SPDX-License-Identifier: GPL-3.0-or-later
// The standard figures, which are built in from resources/gallery.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lockstep::builder {

struct GalleryEntry {
    std::string id;  // "raft/figure-8-logs"; never the id of a lesson
    std::string topic;
    std::string title;
    std::string altText;
    std::string keywords;
    std::string text;  // for readDocument()
};

// In the order of the courses. Plays no script.
const std::vector<GalleryEntry>& gallery();
const GalleryEntry* findFigure(std::string_view id);
// The best matches first; everything for an empty query.
std::vector<const GalleryEntry*> searchGallery(std::string_view query);

}  // namespace lockstep::builder

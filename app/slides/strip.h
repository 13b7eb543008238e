// SPDX-License-Identifier: GPL-3.0-or-later
// Some moments of a run beside each other on one page, numbered and with their words: for a paper
// or a handout.
#pragma once

#include <string>
#include <vector>

#include "drawing/figure.h"

namespace lockstep::slides {

struct StripGrid {
    std::size_t columns = 1;
    std::size_t rows = 1;
    drawing::Size picture;   // the space for each
    double titleHeight = 0;  // above each picture
};

// Divides a page among pictures with these titles. The height is an upper limit; 0 means none.
StripGrid gridOf(drawing::Size page, const std::vector<std::string>& titles);

struct StripPicture {
    drawing::Figure figure;
    std::string title;
};
drawing::Figure stripOf(const std::vector<StripPicture>& pictures, const StripGrid& grid);

// So many of them, evenly, with the first and the last.
std::vector<std::size_t> spreadOver(std::size_t all, std::size_t wanted);

}  // namespace lockstep::slides
